/** `hacluster simulate`: prints one run as text or as JSON. */

import { findRecovery, type Recovery } from '../../analysis/recovery/recovery';
import { runResult, type Affected } from '../../analysis/result/result';
import { untestedScenario } from '../../analysis/result/untested';
import { locatorOf, type Diagnostic } from '../../interchange/diagnostics';
import { resultToJson, runToJson, type Locate } from '../../interchange/run-json';
import type { Cluster } from '../../model/cluster';
import { formatDuration, formatRounded } from '../../model/duration';
import { stepInstruction } from '../../presentation/recovery/recovery';
import { situationAfter } from '../../presentation/recovery/situation';
import { recoveryLines } from '../../presentation/recovery/text';
import { runAssumptions } from '../../presentation/result/assumptions';
import { describeResult } from '../../presentation/result/headline';
import { describeOutageRow, formatOutageTotal } from '../../presentation/result/reasons';
import { recoveryView } from '../../presentation/result/recovery';
import { describeUntestedScenario } from '../../presentation/result/untested';
import type { RunInput } from '../../run/input';
import type { Run, TraceEvent } from '../../run/trace';
import { simulate as run } from '../../simulation/simulate';
import { groupBy } from '../../util/arrays';
import { runToEnd } from '../../util/slices';
import { formatSome } from '../../util/text';
import { printedOutcome, formatJson, UsageError, type CommandOutcome, type SimulateCall } from '../call';
import { readSource, readToRun } from '../io/read';
import { inputOfActions, inputOfName, refuseProblems, withDesignErrors } from './common';
import { diagnosticLines } from './diagnostics';

const usage = 'Use --scenario NAME or --at "0s fail node NAME"';

/** Returns the scenario or the actions of the call, after checking their names against the design. */
function inputOf({ scenario, at, file }: SimulateCall, cluster: Cluster): RunInput {
  if (scenario !== undefined) return inputOfName(cluster, scenario, file);
  const input = inputOfActions(at, '--at');
  refuseProblems(cluster, input, file);
  return input;
}

function refused(call: SimulateCall, name: string, input: RunInput, errors: readonly Diagnostic[]): CommandOutcome {
  if (call.format === 'json')
    return printedOutcome(formatJson({ version: 1, scenario: input.scenario, events: [], errors }), false);
  const lines = [...diagnosticLines({ file: name, diagnostics: errors }), 'Not simulated: fix these errors first.', ''];
  return printedOutcome(lines.join('\n'), false);
}

export function simulateCommand(call: SimulateCall, stdin: Uint8Array): CommandOutcome {
  const { scenario, at, format, until, seed, file } = call;
  if (scenario === undefined && at.length === 0)
    throw new UsageError(`simulate needs a scenario or an action. ${usage}.`);
  if (scenario !== undefined && at.length > 0)
    throw new UsageError(`--scenario and --at cannot be combined. ${usage}.`);
  const { design, errors } = readToRun(readSource(file, stdin));
  const { cluster, documents } = design;
  const input = inputOf(call, cluster);
  if (errors.length > 0) return refused(call, documents[0]?.file ?? file, input, errors);
  refuseProblems(cluster, input, file);
  const result = run(cluster, { ...input, seed: seed ?? input.seed, until_ms: until });
  const isSuccess = result.verdicts.every(({ passed }) => passed);
  const text =
    format === 'json'
      ? runJson(cluster, result, locatorOf(documents))
      : withDesignErrors(runText(cluster, result), design);
  return printedOutcome(text, isSuccess);
}

function recoveryJson(cluster: Cluster, recovery: Recovery): object {
  const situation = situationAfter(cluster, recovery.run, recovery.restores);
  return {
    steps: recovery.steps.map((step) => ({
      action: step.action.text,
      time_ms: step.action.time_ms,
      commands: stepInstruction(situation, [step]).commands,
      data_loss: step.mayLoseData,
    })),
    restores: recovery.restores.map(({ name }) => name),
    stays_down: recovery.staysDown.map(({ name }) => name),
  };
}

function runJson(cluster: Cluster, run: Run, locate: Locate): string {
  const result = runResult(cluster, run);
  const recovery = findRecovery(cluster, run);
  return formatJson({
    ...runToJson(cluster, run, locate),
    result: resultToJson(result, describeResult(cluster, run, recovery).headline),
    data_loss: [...new Set(result.dataLoss.map(({ subject }) => subject.name))],
    recovery: recovery ? recoveryJson(cluster, recovery) : null,
  });
}

function eventLines(events: readonly TraceEvent[]): readonly string[] {
  const times = events.map(({ time_ms }) => formatDuration(time_ms));
  const timeWidth = times.reduce((max, time) => Math.max(max, time.length), 0);
  const idWidth = String(events.at(-1)?.id ?? 0).length;
  return events.map(({ id, cause, text }, index) => {
    const because = cause === null ? '' : `  (because of ${cause})`;
    return `${(times[index] ?? '').padStart(timeWidth)}  ${String(id).padStart(idWidth)}  ${text}${because}`;
  });
}

/** Keeps the seconds after hours, too: a short outage would otherwise begin and end at the same time. */
function formatInstant(time_ms: number): string {
  return time_ms < 60_000 ? formatRounded(time_ms) : formatDuration(Math.round(time_ms / 1000) * 1000);
}

function describeOutages({ outages, outage_ms, isPartial }: Affected, reason: string): string {
  const periods = outages.map(
    ({ from_ms, to_ms }) => `from ${formatInstant(from_ms)}${to_ms === null ? '' : ` to ${formatInstant(to_ms)}`}`,
  );
  return `${formatOutageTotal(outage_ms, isPartial)}, ${formatSome(periods)}; ${reason}`;
}

function section(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : ['', title, ...lines];
}

/** Formats a run as text: the events, each with its number and that of its cause, then the result, outages, recovery, expectations and assumptions. */
function runText(cluster: Cluster, run: Run): string {
  const { input, events, verdicts, waiting, end_ms, bounded } = run;
  const { headline, sentence, notes } = describeResult(cluster, run, findRecovery(cluster, run));
  const { applications, affected, reasonOf } = runResult(cluster, run);
  const describe = (own: Affected, isOneOfSeveral = false): string => {
    const reason = reasonOf(own);
    // These reasons are predicates in the singular; the others are whole clauses.
    const each = isOneOfSeveral && (reason.kind === 'interrupted' || reason.kind === 'members') ? 'each ' : '';
    return describeOutages(own, each + describeOutageRow(run, own, reason));
  };
  const outageLines = (all: readonly Affected[]): readonly string[] =>
    [...groupBy(all, (own) => describe(own)).values()].map(
      (alike) => `  ${alike.map(({ subject }) => subject.name).join(', ')}: ${describe(alike[0], alike.length > 1)}`,
    );
  const untested = untestedScenario(cluster, run);
  const met = untested ? 'NOT TESTED' : 'passed';
  // The result already names the failures that are not tested.
  const why = untested?.kind === 'faults' ? undefined : describeUntestedScenario(cluster, run);
  const verdictLines = verdicts.flatMap(({ passed, text, detail, note }) => [
    `  ${passed ? met : 'FAILED'}: ${text} (${detail})`,
    ...(note === undefined ? [] : [`    ${note}`]),
  ]);
  return [
    input.scenario,
    ...eventLines(events),
    `${formatInstant(end_ms)}: ${bounded ? 'stopped after too many events' : 'the run ends'}.`,
    ...section(
      `${headline}.`,
      [sentence, ...notes.map(({ text }) => text)].map((text) => `  ${text}`),
    ),
    ...section('Applications:', outageLines(applications)),
    ...section('Outages:', outageLines(affected)),
    ...recoveryLines(runToEnd(recoveryView(cluster, run))),
    ...section(
      'Repeats indefinitely:',
      waiting.map((text) => `  ${text}`),
    ),
    ...section('Expected:', why === undefined ? verdictLines : [...verdictLines, `  ${why}`]),
    ...section(
      'Assumptions:',
      runAssumptions(cluster, run).map(({ text, page }) => `  ${text} See docs/${page}`),
    ),
    '',
  ].join('\n');
}
