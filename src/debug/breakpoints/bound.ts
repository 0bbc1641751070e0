import { countUpTo } from '../../run/history';
import type { Recording } from '../recording';
import { conditionFilter, hitCountFilter } from './conditions';
import type { StepFilter } from './conditions';
import { dataPointOf } from './data';
import { filterOf } from './filters';
import { watchedAt } from './lines';
import { logMessageOf } from './log-message';
import type { LogMessage } from './log-message';
import { describeWatched, stepsOf } from './watched';
import type { Watched } from './watched';

/** Settings that every kind of breakpoint can have. */
export interface Refinement {
  readonly condition: string | undefined;
  readonly hitCondition: string | undefined;
  readonly logMessage: string | undefined;
}

/** A breakpoint as requested by the debug client. Lines count from 0. */
export type Wanted = Refinement &
  (
    | { readonly kind: 'line'; readonly source: string; readonly line: number }
    | { readonly kind: 'function'; readonly name: string }
    | { readonly kind: 'data'; readonly dataId: string }
    | { readonly kind: 'filter'; readonly filter: string }
  );

/**
 * A breakpoint that was looked up in a run: its actual line, the steps at which it stops, or the reason why it cannot
 * stop.
 */
export interface Bound {
  readonly id: number;
  readonly kind: Wanted['kind'];
  /** From 0; undefined if the breakpoint does not belong to a line. */
  readonly line: number | undefined;
  readonly verified: boolean;
  readonly message: string | undefined;
  /** In ascending order. */
  readonly steps: readonly number[];
  /** For a logpoint: the message to write instead of stopping. */
  readonly log: LogMessage | undefined;
  /** Describes a stop at this breakpoint. */
  readonly describe: (step: number) => string | undefined;
}

interface Aim {
  readonly watched: Watched | undefined;
  readonly line: number | undefined;
  readonly steps: readonly number[];
  readonly describe?: (step: number) => string | undefined;
}

type Aimed = Aim | { readonly problem: string };

function atWatched(recording: Recording, watched: Watched): Aim {
  return { watched, line: undefined, steps: stepsOf(recording, watched) };
}

function aimOf(recording: Recording, wanted: Wanted): Aimed {
  switch (wanted.kind) {
    case 'line': {
      const found = watchedAt(recording, wanted.source, wanted.line);
      if (!found) return { problem: 'No element that changes in a simulation is declared here.' };
      const line = recording.design.locate(found.place)?.range.start.line ?? wanted.line;
      return { ...atWatched(recording, found.watched), line };
    }
    case 'function': {
      const [, kind, quoted, bare] = functionForm.exec(wanted.name) ?? [];
      const element = recording.declarations.named(quoted ?? bare ?? wanted.name.trim(), kind);
      if (!element) return { problem: `The design has no element “${wanted.name}”. Enter a name such as group VM2.` };
      return atWatched(recording, { kind: 'thing', subject: element.subject, property: undefined });
    }
    case 'data': {
      const point = dataPointOf(wanted.dataId);
      if (!point || !recording.declarations.find(point.subject))
        return { problem: 'This element is no longer declared in the design.' };
      return atWatched(recording, { kind: 'thing', ...point });
    }
    case 'filter': {
      const filter = filterOf(wanted.filter);
      if (!filter) return { problem: `“${wanted.filter}” is not a known breakpoint filter.` };
      const troubles = filter.find(recording).filter(({ step }) => step > 0);
      const steps = [...new Set(troubles.map(({ step }) => step))].sort((one, other) => one - other);
      const describe = (at: number): string | undefined => {
        const text = troubles.filter(({ step }) => step === at).map((trouble) => trouble.text);
        return text.length > 0 ? `${filter.label}: ${text.join('; ')}` : undefined;
      };
      return { watched: undefined, line: undefined, steps, describe };
    }
  }
}

const functionForm = /^\s*(?:([a-z_]+)\s+)?(?:"([^"]+)"|([A-Za-z_][A-Za-z0-9_-]*))\s*$/;

function remark(wanted: Wanted, { watched, line, steps }: Aim, left: readonly number[]): string | undefined {
  const moved =
    wanted.kind === 'line' && watched && line !== undefined && line !== wanted.line
      ? [`Moved to the declaration of ${describeWatched(watched)}.`]
      : [];
  const never =
    left.length > 0 ? [] : [steps.length > 0 ? 'This run does not reach it again.' : 'It does not change in this run.'];
  const all = [...moved, ...(wanted.kind === 'filter' ? [] : never)];
  return all.length > 0 ? all.join(' ') : undefined;
}

/** Determines what a breakpoint watches, and the steps at which it stops. */
export function bind(recording: Recording, wanted: Wanted, id: number): Bound {
  const unbound = (message: string): Bound => ({
    id,
    kind: wanted.kind,
    line: wanted.kind === 'line' ? wanted.line : undefined,
    verified: false,
    message,
    steps: [],
    log: undefined,
    describe: () => undefined,
  });
  const aim = aimOf(recording, wanted);
  if ('problem' in aim) return unbound(aim.problem);
  const { condition, hitCondition, logMessage } = wanted;
  const subject = aim.watched?.kind === 'thing' ? aim.watched.subject : undefined;
  const sieves: readonly StepFilter[] = [
    ...(condition === undefined ? [] : [conditionFilter(recording, condition, subject)]),
    ...(hitCondition === undefined ? [] : [hitCountFilter(hitCondition)]),
  ];
  let steps = aim.steps;
  for (const filter of sieves) {
    if ('problem' in filter) return unbound(filter.problem);
    steps = filter(steps);
  }
  return {
    id,
    kind: wanted.kind,
    line: aim.line,
    verified: true,
    message: remark(wanted, aim, steps),
    steps,
    log: logMessage === undefined ? undefined : logMessageOf(recording, logMessage, subject),
    describe: aim.describe ?? ((): undefined => undefined),
  };
}

/** Returns the nearest step at which a breakpoint stops, in one direction. */
export function nearestStep({ steps }: Bound, from: number, direction: 1 | -1): number | undefined {
  if (direction > 0) return steps[countUpTo(steps, from)];
  return steps[countUpTo(steps, from - 1) - 1];
}
