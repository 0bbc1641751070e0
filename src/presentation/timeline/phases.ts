/**
 * Divides a run into phases: something fails, the cluster detects it, waits, fails the roles over, and they are
 * available again. Each further action starts this sequence again. `story.ts` puts the phases into words.
 */

import { isRebalancing } from '../../analysis/result/moved';
import type { RunPosition } from '../../protocol/timeline';
import { countWhile } from '../../run/columns';
import { isAvailable } from '../../run/outages';
import { actionBehind, eventOf, type Run, type TraceEvent } from '../../run/trace';
import type { RuleId } from '../../simulation/rules';
import { memoize } from '../../util/memoize';

/** In the order in which they follow an action. */
const kinds = ['action', 'detected', 'waits', 'moves', 'outcome'] as const;
type Stage = (typeof kinds)[number];

/**
 * `repairs`: a pool rebuilds a drive or repairs the data on a node. That can end in any of the other phases. `result`: the
 * end of a run in which the load balancer moves roles after the outcome.
 */
export type PhaseKind = Stage | 'repairs' | 'result';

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

/** Whether an event chooses a node for a role, or gives the role to it. */
export function isMove(event: TraceEvent): boolean {
  return event.code === 'placed' || isOwnerChange(event);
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
function earliestKind(event: TraceEvent, previous: TraceEvent | undefined, action_ms: number): Stage {
  const { kind, to, time_ms } = event;
  if (kind === 'placement' || to === 'online_pending' || isOwnerChange(event)) return 'moves';
  if (time_ms <= action_ms) return 'action';
  if (detectionRules.has(event.details?.rule) || isNewPrimary(event)) return 'detected';
  const isLate = time_ms - (previous?.time_ms ?? 0) >= minWait_ms;
  return isLate && kind !== 'membership' && to !== 'failed' ? 'waits' : 'detected';
}

/**
 * Returns the position at which the outcome begins: the loss of quorum, the guests that have booted, or the last instant.
 * There is none if an action or a rebalancing follows before anything is available again.
 */
function outcomeStart(events: readonly TraceEvent[], isLast: boolean): number {
  const quorum = events.findLastIndex(({ kind, subject }) => kind === 'quorum' && subject.kind === 'cluster');
  if (events[quorum] && isClusterStop(events[quorum])) return quorum;
  // A member that has booted rejoins its guest cluster in the same instant.
  const hasBooted = events.findLast(({ to }) => to === 'serving')?.time_ms === events.at(-1)?.time_ms;
  if (!isLast && !hasBooted && !isAvailable(events.at(-1)?.to ?? null)) return events.length;
  const beforeGuests = events.findLastIndex(({ kind, to }) => kind !== 'workload' || to !== 'serving');
  const end_ms = events.at(-1)?.time_ms;
  const beforeEnd = events.findLastIndex(({ time_ms }) => time_ms !== end_ms);
  return beforeEnd < 0 ? events.length : Math.min(beforeGuests, beforeEnd) + 1;
}

/** Whether an event only continues a start that an earlier action has caused. */
function continuesEarlierStart({ events }: Run, episode: Range, { id, to, cause }: TraceEvent): boolean {
  const isNextLayer = to === 'online_pending' && eventOf(events, cause ?? 0)?.to === 'online';
  const isStarting = isNextLayer || to === 'online' || to === 'starting' || to === 'serving';
  return episode.first > 1 && isStarting && (actionBehind(events, id)?.id ?? 0) < episode.first;
}

/** The events of a phase while they are collected. */
interface Part {
  readonly kind: Stage;
  readonly events: TraceEvent[];
}

/** Returns the last move among some events. A move after a retry period only counts if an outage ends after it. */
function lastMoveIn(run: Run, episode: Range, events: readonly TraceEvent[]): TraceEvent | undefined {
  const moves = events.filter(isMove);
  const first = moves.find((move) => !isRebalancing(run, move))?.id ?? Infinity;
  const retry = events.find(({ id, details }) => id > first && details?.rule === ('retry-series' satisfies RuleId));
  if (!retry) return moves.at(-1);
  const ends = run.outages.flatMap(({ ended }) => (ended !== null && ended <= episode.last ? ended : []));
  return moves.findLast(({ id }) => id < retry.id || ends.some((end) => end > id));
}

/** A move is shown once all roles have their new nodes, while they are still starting. */
function phaseOfPart(run: Run, episode: Range, { kind, events }: Part): Phase {
  const isShown = (event: TraceEvent): boolean => kind === 'outcome' || !continuesEarlierStart(run, episode, event);
  const best = kind === 'moves' ? lastMoveIn(run, episode, events) : events.findLast(isShown);
  const shown = best ?? events.find((event) => event.kind !== 'action');
  const last = events.at(-1)?.id ?? episode.last;
  const stop = events.findLast(({ time_ms }) => time_ms === shown?.time_ms)?.id ?? last;
  return { kind, first: events[0]?.id ?? episode.first, last, stop, episode };
}

/**
 * Whether an event begins a phase although the cluster had got further: another node is missed, a resiliency period ends,
 * or the next move is made by another party. The parties are the hosts, the guests and the load balancer.
 */
function beginsAgain(run: Run, part: Part, event: TraceEvent, kind: Stage): boolean {
  if (part.kind !== 'waits' && part.kind !== 'moves') return false;
  if (event.code === 'removed') return event.time_ms !== part.events.at(-1)?.time_ms;
  if (event.code === 'resiliency_ended') return kind === 'waits';
  if (event.kind !== 'placement') return false;
  const before = part.events.findLast((other) => other.kind === 'placement') ?? part.events[0];
  if (!before || isRebalancing(run, before) !== isRebalancing(run, event)) return true;
  const isOtherCluster = (before.subject.cluster === undefined) !== (event.subject.cluster === undefined);
  const hasWaited = eventOf(run.events, event.cause ?? 0)?.code === 'resiliency_ended';
  return before.time_ms < event.time_ms && (isOtherCluster || hasWaited);
}

const failingVerbs: ReadonlySet<unknown> = new Set(['fail', 'crash', 'isolate', 'disconnect']);

/** Divides the actions of an episode and the reactions to them. */
function partsOf(run: Run, episode: Range, events: readonly TraceEvent[]): readonly Part[] {
  const action = events.findLast(({ kind }) => kind === 'action');
  const outcome = outcomeStart(events, events.at(-1)?.id === run.events.length);
  const kindOf = (event: TraceEvent, index: number): Stage => {
    if (event.id <= (action?.id ?? 0)) return 'action';
    if (index >= outcome) return 'outcome';
    if (continuesEarlierStart(run, episode, event)) return 'action';
    return earliestKind(event, events[index - 1], action?.time_ms ?? 0);
  };
  const parts: Part[] = [];
  for (const [index, event] of events.entries()) {
    const kind = kindOf(event, index);
    const part = parts.at(-1);
    const isNew = !part || kinds.indexOf(kind) > kinds.indexOf(part.kind) || beginsAgain(run, part, event, kind);
    if (isNew) parts.push({ kind, events: [event] });
    else part.events.push(event);
  }
  // An action such as a move has no effect of its own: the next phase begins with it. A further failure keeps its phase.
  const isFurtherFailure = episode.first > 1 && failingVerbs.has(action?.action?.phrase.verb);
  const [own, next, ...later] = parts;
  if (isFurtherFailure || !next || !own?.events.every(({ kind }) => kind === 'action')) return parts;
  return [{ ...next, events: [...own.events, ...next.events] }, ...later];
}

function phasesOfEpisode(run: Run, episode: Range): readonly Phase[] {
  const events = run.events.slice(episode.first - 1, episode.last);
  const { last } = episode;
  const isLast = last === run.events.length;
  if (events.length === 0 || (!isLast && !events.some(({ kind }) => kind === 'action')))
    return [{ kind: 'action', ...episode, stop: last, episode }];
  const reactions = events.slice(0, events.findLastIndex((event) => !isRebalancing(run, event)) + 1);
  // The last event of the run is left for its result.
  const rebalancing = events.slice(reactions.length, isLast ? -1 : undefined);
  if (!rebalancing.some(isMove)) return partsOf(run, episode, events).map((part) => phaseOfPart(run, episode, part));
  const parts: readonly Part[] = [...partsOf(run, episode, reactions), { kind: 'moves', events: rebalancing }];
  const phases = parts.map((part) => phaseOfPart(run, episode, part));
  return isLast ? [...phases, { kind: 'result', first: last, last, stop: last, episode }] : phases;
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
  const all = ofEpisodes.flatMap((phase) => splitAtRepairs(run.events, phase));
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
