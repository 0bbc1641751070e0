/**
 * Divides a run into phases: something fails, the cluster detects it, waits, fails the roles over, and they are
 * available again. Each further action starts this sequence again. `story.ts` puts the phases into words.
 */

import { isRebalancing } from '../../analysis/result/moved';
import type { RunPosition } from '../../protocol/timeline';
import { countWhile } from '../../run/columns';
import { isAvailable } from '../../run/outages';
import type { Run, TraceEvent } from '../../run/trace';
import type { RuleId } from '../../simulation/rules';
import { memoize } from '../../util/memoize';

/** In the order in which they follow an action. */
const kinds = ['action', 'detected', 'waits', 'moves', 'outcome'] as const;
/** `repairs`: a pool rebuilds a drive or repairs the data on a node. That can end in any of the other phases. */
export type PhaseKind = (typeof kinds)[number] | 'repairs';

/** A range of events, by their ids. */
export interface Phase {
  readonly kind: PhaseKind;
  readonly first: number;
  readonly last: number;
  /** The step that shows the phase best. Stepping by phase stops there. */
  readonly stop: number;
  /** The time at which a wait is shown. Its events end the wait, so its stop is the step before them. */
  readonly waiting_ms?: number;
  /** The events from the action that led to this phase until the next action. */
  readonly episode: Range;
}

interface Range {
  readonly first: number;
  readonly last: number;
}

/** More phases than this are folded, as far as that loses no move and no outcome. */
const maxPhases = 5;

/** A shorter time without events is not a phase of its own. */
const minWait_ms = 20_000;

/**
 * Actions at the same time belong together, unless the user has added one later. Events before the first action belong
 * to it, unless the cluster has rebalanced.
 */
function episodesOf({ events }: Run): readonly Range[] {
  const starts: number[] = [];
  let time_ms: number | undefined;
  for (const event of events) {
    if (event.kind !== 'action' || (event.time_ms === time_ms && !event.action?.apart)) continue;
    if (time_ms !== undefined) starts.push(event.id);
    else starts.push(1, ...(events.slice(0, event.id).some((one) => isRebalancing({ events }, one)) ? [event.id] : []));
    time_ms = event.time_ms;
  }
  if (starts.length === 0) starts.push(1);
  return starts.map((first, index) => ({ first, last: (starts[index + 1] ?? events.length + 1) - 1 }));
}

/** Whether an event gives a role another owner. */
export function isOwnerChange({ kind, changes }: TraceEvent): boolean {
  return kind === 'group' && changes.some(({ property, after }) => property === 'owner' && after !== null);
}

/** Whether an event reports that the host cluster has lost quorum. */
export function isClusterStop({ kind, subject, to }: TraceEvent): boolean {
  return kind === 'quorum' && subject.kind === 'cluster' && to === 'stopped';
}

/** Whether an event makes a replica the primary. */
export function isNewPrimary({ subject, to }: TraceEvent): boolean {
  return subject.kind === 'replica' && to === 'primary';
}

/** Events with these rules belong to the detection of a fault, however late they come. */
const detectionRules: ReadonlySet<unknown> = new Set<RuleId>([
  'witness-arbitration',
  'held-io',
  'machines-stop-with-cluster',
]);

/** Returns the earliest phase that an event can belong to. */
function earliestKind(event: TraceEvent, previous: TraceEvent | undefined, action_ms: number): (typeof kinds)[number] {
  const { kind, to, time_ms } = event;
  if (kind === 'placement' || to === 'online_pending' || isOwnerChange(event)) return 'moves';
  if (time_ms <= action_ms) return 'action';
  if (detectionRules.has(event.details?.rule) || isNewPrimary(event)) return 'detected';
  const isLate = time_ms - (previous?.time_ms ?? 0) >= minWait_ms;
  return isLate && kind !== 'membership' && to !== 'failed' ? 'waits' : 'detected';
}

/**
 * Returns the position at which the outcome begins: the loss of quorum, the guests that have booted, or the last instant.
 * There is none if another action follows before anything is available again.
 */
function outcomeStart(events: readonly TraceEvent[], isLast: boolean): number {
  const quorum = events.findLastIndex(({ kind, subject }) => kind === 'quorum' && subject.kind === 'cluster');
  if (events[quorum] && isClusterStop(events[quorum])) return quorum;
  if (!isLast && !isAvailable(events.at(-1)?.to ?? null)) return events.length;
  const beforeGuests = events.findLastIndex(({ kind, to }) => kind !== 'workload' || to !== 'serving');
  const end_ms = events.at(-1)?.time_ms;
  const beforeEnd = events.findLastIndex(({ time_ms }) => time_ms !== end_ms);
  return beforeEnd < 0 ? events.length : Math.min(beforeGuests, beforeEnd) + 1;
}

/** A move is shown once all roles have their new owners, while they are still starting. */
function stopOfMove(events: readonly TraceEvent[]): number | undefined {
  const time_ms = (events.findLast(isOwnerChange) ?? events[0])?.time_ms;
  return events.findLast((event) => event.time_ms === time_ms)?.id;
}

const failingVerbs: ReadonlySet<unknown> = new Set(['fail', 'crash', 'isolate', 'disconnect']);

function phasesOfEpisode(run: Run, episode: Range): readonly Phase[] {
  const events = run.events.slice(episode.first - 1, episode.last);
  const action = events.findLast(({ kind }) => kind === 'action');
  if (!action && episode.last < run.events.length) return [{ kind: 'action', ...episode, stop: episode.last, episode }];
  // What the load balancer does afterwards is a part of the outcome.
  const reactions = action ? events.slice(0, events.findLastIndex((event) => !isRebalancing(run, event)) + 1) : events;
  const outcome = Math.max(
    outcomeStart(reactions, episode.last === run.events.length),
    action ? action.id - episode.first + 1 : 0,
  );
  const hostMove = events.find(({ kind, subject }) => kind === 'placement' && subject.cluster === undefined)?.id ?? 0;
  const parts = kinds.map((): TraceEvent[] => []);
  let rank = 0;
  events.forEach((event, index) => {
    const isReaction = event.id > (action?.id ?? 0);
    const earliest = isReaction ? earliestKind(event, events[index - 1], action?.time_ms ?? 0) : 'action';
    // A guest cluster fails over long before the cluster of its hosts does.
    const kind =
      earliest !== 'action' && event.subject.cluster !== undefined && event.id < hostMove ? 'detected' : earliest;
    rank = Math.max(rank, kinds.indexOf(index >= outcome ? 'outcome' : kind));
    parts[rank]?.push(event);
  });
  // An action such as a move has no effect of its own: the next phase begins with it. A further failure keeps its phase.
  const isFurtherFailure = episode.first > 1 && failingVerbs.has(action?.action?.phrase.verb);
  if (!isFurtherFailure && parts[0]?.every(({ kind }) => kind === 'action')) {
    parts.find((part, index) => index > 0 && part.length > 0)?.unshift(...parts[0].splice(0));
  }
  const phases = kinds.flatMap((kind, index): readonly Phase[] => {
    const part = parts[index] ?? [];
    const [first, last] = [part[0]?.id, part.at(-1)?.id];
    if (first === undefined || last === undefined) return [];
    return [{ kind, first, last, stop: (kind === 'moves' ? stopOfMove(part) : undefined) ?? last, episode }];
  });
  return phases.length > 0 ? phases : [{ kind: 'action', ...episode, stop: episode.last, episode }];
}

function isEndOfRepair({ kind, code }: TraceEvent): boolean {
  return kind === 'storage' && (code === 'rebuilt' || code === 'repaired');
}

/** Gives each rebuild or repair of a pool that ends in a phase a phase of its own, with the events of its last instant. */
function splitAtRepairs(events: readonly TraceEvent[], phase: Phase): readonly Phase[] {
  const { first, last, stop } = phase;
  const own = events.slice(first - 1, last);
  const end = own.find((event) => isEndOfRepair(event) && event.time_ms > (events[event.id - 2]?.time_ms ?? 0));
  if (!end || end.id === events.length) return [phase];
  const next = own.find(({ id, kind, time_ms }) => id > end.id && (kind !== 'storage' || time_ms > end.time_ms));
  // The last event of the run is left for its result.
  const repairEnd = Math.min(next ? next.id - 1 : last, events.length - 1);
  const before = end.id > first ? [{ ...phase, last: end.id - 1, stop: Math.min(stop, end.id - 1) }] : [];
  const repair: Phase = { ...phase, kind: 'repairs', first: end.id, last: repairEnd, stop: repairEnd };
  const after = { ...phase, first: repairEnd + 1, stop: stop > repairEnd ? stop : last };
  return [...before, repair, ...(repairEnd < last ? splitAtRepairs(events, after) : [])];
}

/** Adds the earliest phases of detection and waiting to the phase before them, until few enough are left. */
function folded(phases: readonly Phase[]): readonly Phase[] {
  const kept: Phase[] = [];
  let excess = phases.length - maxPhases;
  for (const phase of phases) {
    const before = kept.at(-1);
    const isMinor = (phase.kind === 'detected' || phase.kind === 'waits') && phase.last < phase.episode.last;
    if (excess > 0 && isMinor && before?.episode === phase.episode && before.kind !== 'repairs') {
      kept[kept.length - 1] = { ...before, last: phase.last };
      excess -= 1;
    } else kept.push(phase);
  }
  return kept;
}

const roundTimes_ms = [3_600_000, 600_000, 60_000, 10_000];

/** Sets the stop of a wait to a round time near its middle, at which an action can still change how it ends. */
function withStopInWait({ events }: Run, phase: Phase): Phase {
  const [before, end] = [events[phase.first - 2], events[phase.first - 1]];
  const isWait = phase.kind === 'waits' || phase.kind === 'repairs';
  if (!isWait || !before || !end || end.kind === 'action') return phase;
  const half_ms = (end.time_ms - before.time_ms) / 2;
  const unit_ms = roundTimes_ms.find((one) => one <= half_ms) ?? 1;
  return { ...phase, stop: before.id, waiting_ms: Math.round((before.time_ms + half_ms) / unit_ms) * unit_ms };
}

/** Returns the phases of a run: at least one. Each event is in exactly one, and the last stops at the end of the run. */
export const phasesOf = memoize((run: Run): readonly Phase[] => {
  const ofEpisodes = episodesOf(run).flatMap((episode) => phasesOfEpisode(run, episode));
  const all = folded(ofEpisodes.flatMap((phase) => splitAtRepairs(run.events, phase)));
  return all.map((phase) =>
    phase.last === run.events.length ? { ...phase, stop: phase.last } : withStopInWait(run, phase),
  );
});

/** Returns the time at which the wait after a step is shown; undefined if none follows. */
export function waitingTimeAfter(run: Run, step: number): number | undefined {
  return phasesOf(run).find(({ first }) => first === step + 1)?.waiting_ms;
}

/** Returns the stop of the next or previous phase; the end or the start of the run if there is none. */
export function phaseStop(run: Run, from: RunPosition, direction: 1 | -1): RunPosition {
  const phases = phasesOf(run);
  const stopAt = (index: number): RunPosition => ({
    step: phases[index]?.stop ?? (index < 0 ? 0 : run.events.length),
    isWaiting: phases[index]?.waiting_ms !== undefined,
  });
  const orderOf = ({ step, isWaiting }: RunPosition): number => 2 * step + (isWaiting ? 1 : 0);
  const passed = countWhile(
    phases.length,
    (index) => orderOf(stopAt(index)) <= orderOf(from) - (direction > 0 ? 0 : 1),
  );
  return stopAt(direction > 0 ? passed : passed - 1);
}
