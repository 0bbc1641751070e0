/** Reads the arguments of a launch request. */

import { isRecord, isStringList } from '../protocol/parse';
import { stopGranularities, type LaunchSettings } from '../protocol/simulation';

/** An error that the user can fix. The message is shown unchanged. */
export class DebugUserError extends Error {
  override readonly name: string = 'DebugUserError';
}

/** The errors are in the design, not in the request. They are listed in the Problems view. */
export class DesignError extends DebugUserError {
  override readonly name = 'DesignProblem';
}

function optionalText(value: unknown, name: string): string | undefined {
  if (value === undefined || value === '') return undefined;
  if (typeof value !== 'string') throw new DebugUserError(`“${name}” in the launch configuration must be text.`);
  return value;
}

function actionList(value: unknown, name: string): readonly string[] {
  if (value === undefined || isStringList(value)) return value ?? [];
  throw new DebugUserError(`“${name}” in the launch configuration must be a list such as ["0s fail node HostA"].`);
}

function optionalStep(value: unknown): number | undefined {
  if (value === undefined) return undefined;
  if (typeof value === 'number' && Number.isInteger(value) && value >= 0) return value;
  throw new DebugUserError('“startAt” in the launch configuration must be a number of events, such as 12.');
}

/** Parses the arguments of a launch request. Throws a DebugUserError if one is invalid. */
export function parseLaunch(given: unknown): LaunchSettings {
  const settings = isRecord(given) ? given : {};
  const program = optionalText(settings['program'], 'program');
  if (program === undefined)
    throw new DebugUserError('Set “program” in the launch configuration to a .hacluster file.');
  const { stopAt = 'event' } = settings;
  const granularity = stopGranularities.find((known) => known === stopAt);
  if (!granularity)
    throw new DebugUserError(`“stopAt” in the launch configuration must be one of ${stopGranularities.join(', ')}.`);
  return {
    program,
    scenario: optionalText(settings['scenario'], 'scenario'),
    faults: actionList(settings['faults'], 'faults'),
    injected: actionList(settings['injected'], 'injected'),
    until: optionalText(settings['until'], 'until'),
    stopAt: granularity,
    startAt: optionalStep(settings['startAt']),
    branchOf: optionalText(settings['branchOf'], 'branchOf'),
    trace: optionalText(settings['trace'], 'trace'),
    stopOnEntry: settings['stopOnEntry'] === true,
    noDebug: settings['noDebug'] === true,
  };
}
