/** The breakpoints of a session. Each is looked up in the finished run, as the list of steps at which it stops. */

import { countUpTo } from '../../run/history';
import type { Subject } from '../../run/trace';
import { evaluate, formatValue, isTrue } from '../expression/evaluate';
import { parseExpression } from '../expression/parse';
import type { Recording } from '../playback';
import { dataTargetOf, describeWatched, exceptionFilterOf, watchedSteps, watchedAt, type WatchTarget } from './targets';

/** A step at which breakpoints stop, and these breakpoints. */
export interface BreakpointHit {
  readonly step: number;
  readonly bounds: readonly BoundBreakpoint[];
}

/** A message of a logpoint, and its step. */
export interface LoggedMessage {
  readonly step: number;
  readonly text: string;
}

/** The breakpoints of a session. They are kept when the run changes. */
export interface Breakpoints {
  /** Replaces the breakpoints of a group: a file, functions, data or filters. */
  set(group: string, request: readonly BreakpointRequest[]): readonly BoundBreakpoint[];
  /** Looks up all breakpoints in another run, and returns them. */
  bindTo(recording: Recording): readonly BoundBreakpoint[];
  /** Returns the nearest stop in one direction. */
  nearest(from: number, direction: 1 | -1): BreakpointHit | undefined;
  /** Returns the messages of logpoints after one step, up to another. */
  logged(after: number, to: number): readonly LoggedMessage[];
}

interface Kept {
  readonly id: number;
  readonly wanted: BreakpointRequest;
}

/** Starts without breakpoints. */
export function createBreakpoints(first: Recording): Breakpoints {
  const groups = new Map<string, readonly Kept[]>();
  let recording = first;
  let bound = new Map<string, readonly BoundBreakpoint[]>();
  let lastId = 0;

  const bindAll = (kept: readonly Kept[]): readonly BoundBreakpoint[] =>
    kept.map(({ wanted: request, id }) => bind(recording, request, id));
  const all = (): readonly BoundBreakpoint[] => [...bound.values()].flat();

  return {
    set: (group, list) => {
      const before = new Map((groups.get(group) ?? []).map(({ id, wanted: request }) => [JSON.stringify(request), id]));
      const kept = list.map((request) => ({
        wanted: request,
        id: before.get(JSON.stringify(request)) ?? (lastId += 1),
      }));
      groups.set(group, kept);
      const now = bindAll(kept);
      bound.set(group, now);
      return now;
    },
    bindTo: (next) => {
      recording = next;
      bound = new Map([...groups].map(([group, kept]) => [group, bindAll(kept)]));
      return all();
    },
    nearest: (from, direction) => {
      const stops = all().flatMap((one) => {
        const step = one.log ? undefined : nearestStep(one, from, direction);
        return step === undefined ? [] : [{ step, one }];
      });
      if (stops.length === 0) return undefined;
      const steps = stops.map(({ step }) => step);
      const step = direction > 0 ? Math.min(...steps) : Math.max(...steps);
      return { step, bounds: stops.filter((stop) => stop.step === step).map(({ one }) => one) };
    },
    logged: (after, to) =>
      all()
        .flatMap(({ log, steps }) =>
          log ? steps.filter((step) => step > after && step <= to).map((step) => ({ step, text: log(step) })) : [],
        )
        .sort((one, other) => one.step - other.step),
  };
}

/** Settings that every kind of breakpoint can have. */
export interface BreakpointOptions {
  readonly condition: string | undefined;
  readonly hitCondition: string | undefined;
  readonly logMessage: string | undefined;
}

/** A breakpoint as requested by the debug client. Lines count from 0. */
export type BreakpointRequest = BreakpointOptions &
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
export interface BoundBreakpoint {
  readonly id: number;
  readonly kind: BreakpointRequest['kind'];
  /** From 0; undefined if the breakpoint does not belong to a line. */
  readonly line: number | undefined;
  readonly verified: boolean;
  readonly message: string | undefined;
  /** In ascending order. */
  readonly steps: readonly number[];
  /** For a logpoint: the message to write instead of stopping. */
  readonly log: LogMessage | undefined;
  /** For a filter: the problem at a step. */
  readonly problemAt?: Aim['problemAt'];
}

interface Aim {
  readonly watched: WatchTarget | undefined;
  readonly line: number | undefined;
  readonly steps: readonly number[];
  readonly problemAt?: (step: number) => { readonly label: string; readonly text: string };
}

type Aimed = Aim | { readonly problem: string };

function atWatched(recording: Recording, watched: WatchTarget): Aim {
  return { watched, line: undefined, steps: watchedSteps(recording, watched) };
}

function aimOf(recording: Recording, request: BreakpointRequest): Aimed {
  switch (request.kind) {
    case 'line': {
      const found = watchedAt(recording, request.source, request.line);
      if (!found) return { problem: 'No element that changes in a simulation is declared here.' };
      const line = recording.design.locate(found.place)?.range.start.line ?? request.line;
      return { ...atWatched(recording, found.watched), line };
    }
    case 'function': {
      const [, kind, quoted, bare] = functionForm.exec(request.name) ?? [];
      const element = recording.declarations.named(quoted ?? bare ?? request.name.trim(), kind);
      if (!element) return { problem: `The design has no element “${request.name}”. Enter a name such as group VM2.` };
      return atWatched(recording, { kind: 'thing', subject: element.subject, property: undefined });
    }
    case 'data': {
      const point = dataTargetOf(request.dataId);
      if (!point || !recording.declarations.find(point.subject))
        return { problem: 'This element is no longer declared in the design.' };
      return atWatched(recording, { kind: 'thing', ...point });
    }
    case 'filter': {
      const filter = exceptionFilterOf(request.filter);
      if (!filter) return { problem: `“${request.filter}” is not a known breakpoint filter.` };
      const troubles = filter.find(recording).filter(({ step }) => step > 0);
      const steps = [...new Set(troubles.map(({ step }) => step))].sort((one, other) => one - other);
      const problemAt: Aim['problemAt'] = (at) => ({
        label: filter.label,
        text: troubles.flatMap(({ step, text }) => (step === at ? text : [])).join('; '),
      });
      return { watched: undefined, line: undefined, steps, problemAt };
    }
  }
}

const functionForm = /^\s*(?:([a-z_]+)\s+)?(?:"([^"]+)"|([A-Za-z_][A-Za-z0-9_-]*))\s*$/;

function remark(
  request: BreakpointRequest,
  { watched, line, steps }: Aim,
  left: readonly number[],
): string | undefined {
  const moved =
    request.kind === 'line' && watched && line !== undefined && line !== request.line
      ? [`Moved to the declaration of ${describeWatched(watched)}.`]
      : [];
  const never =
    left.length > 0 ? [] : [steps.length > 0 ? 'This run does not reach it again.' : 'It does not change in this run.'];
  const all = [...moved, ...(request.kind === 'filter' ? [] : never)];
  return all.length > 0 ? all.join(' ') : undefined;
}

/** Determines what a breakpoint watches, and the steps at which it stops. */
export function bind(recording: Recording, request: BreakpointRequest, id: number): BoundBreakpoint {
  const unbound = (message: string): BoundBreakpoint => ({
    id,
    kind: request.kind,
    line: request.kind === 'line' ? request.line : undefined,
    verified: false,
    message,
    steps: [],
    log: undefined,
  });
  const aim = aimOf(recording, request);
  if ('problem' in aim) return unbound(aim.problem);
  const { condition, hitCondition, logMessage } = request;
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
    kind: request.kind,
    line: aim.line,
    verified: true,
    message: remark(request, aim, steps),
    steps,
    log: logMessage === undefined ? undefined : logMessageOf(recording, logMessage, subject),
    problemAt: aim.problemAt,
  };
}

/** Returns the nearest step at which a breakpoint stops, in one direction. */
function nearestStep({ steps }: BoundBreakpoint, from: number, direction: 1 | -1): number | undefined {
  if (direction > 0) return steps[countUpTo(steps, from)];
  return steps[countUpTo(steps, from - 1) - 1];
}

/** Filters the steps at which a breakpoint stops, or contains the error in its condition. */
type StepFilter = ((steps: readonly number[]) => readonly number[]) | { readonly problem: string };

/**
 * Parses a condition, which is evaluated on the state after each step. Properties without a name belong to `subject`.
 * Unknown names are reported immediately; otherwise the breakpoint would silently never stop.
 */
function conditionFilter(recording: Recording, text: string, subject: Subject | undefined): StepFilter {
  const parsed = parseExpression(text);
  if ('problem' in parsed) return parsed;
  const at = (step: number): ReturnType<typeof evaluate> =>
    evaluate(recording.observe(step, subject), parsed.expression);
  const first = at(0);
  if ('problem' in first) return first;
  return (steps) =>
    steps.filter((step) => {
      const result = at(step);
      return 'value' in result && isTrue(result.value);
    });
}

const hitForm = /^\s*(==|=|>=|>|<=|<|%)?\s*(\d+)\s*$/;

const counts: Readonly<Record<string, (hit: number, request: number) => boolean>> = {
  '==': (hit, request) => hit === request,
  '=': (hit, request) => hit === request,
  '>=': (hit, request) => hit >= request,
  '>': (hit, request) => hit > request,
  '<=': (hit, request) => hit <= request,
  '<': (hit, request) => hit < request,
  '%': (hit, request) => request > 0 && hit % request === 0,
};

/**
 * Parses a hit count (`3`, `>= 3`, `% 2`). Hits are counted from the start of the run, so stepping back does not change
 * them.
 */
function hitCountFilter(text: string): StepFilter {
  const match = hitForm.exec(text);
  const holds = match && counts[match[1] ?? '=='];
  if (!holds) return { problem: `“${text}” is not a valid hit count. Enter a number such as 3, >= 3 or % 2.` };
  const request = Number(match[2]);
  return (steps) => steps.filter((_, index) => holds(index + 1, request));
}

/** Returns the message of a logpoint at a step. */
type LogMessage = (step: number) => string;

const braces = /\{([^{}]*)\}/g;

/** Replaces the expressions in braces by their values. Invalid expressions remain as written. */
function logMessageOf(recording: Recording, text: string, subject: Subject | undefined): LogMessage {
  return (step) =>
    text.replaceAll(braces, (written, inner: string) => {
      const parsed = parseExpression(inner);
      if ('problem' in parsed) return written;
      const result = evaluate(recording.observe(step, subject), parsed.expression);
      return 'value' in result ? formatValue(result.value) : written;
    });
}
