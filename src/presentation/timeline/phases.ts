/**
 * Divides a run into phases, such as: something fails, the cluster detects it, waits, fails the roles over, and they are
 * available again. A phase lasts as long as facts of its kind follow each other.
 */

import { isRebalancing } from '../../analysis/result/moved';
import type { Cluster } from '../../model/cluster';
import type { RunPosition } from '../../protocol/timeline';
import { countWhile } from '../../run/columns';
import { isPlanned, triggerOf } from '../../run/placements';
import type { Run, TraceEvent } from '../../run/trace';
import { groupBy } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { factKindOf, isOwnerChange, phaseOfFact, waitEndedBy, type WaitKind } from './event-facts';
import { outageEdges } from './outage-facts';
import { futileRetries } from './retries';

/**
 * `changes`: something changes in the infrastructure, such as a node that rejoins. `leaves`: a planned move begins.
 * `outcome`: services are back. `result`: the end of a run whose last facts have their own phase.
 */
export type PhaseKind =
  (typeof phaseOfFact)[keyof typeof phaseOfFact] | 'waits' | 'leaves' | 'retries' | 'rebalances' | 'outcome' | 'result';

/** A range of events, by their ids. */
export interface Phase {
  readonly kind: PhaseKind;
  readonly first: number;
  readonly last: number;
  /** The step after which all its facts have happened. Stepping by phase stops there. */
  readonly stop: number;
  /** The time at which a wait is shown. Its first event ends the wait, so its stop is the step before. */
  readonly waiting_ms?: number;
  /** The events from the action that led to this phase until the next action. */
  readonly episode: Range;
}

interface Range {
  readonly first: number;
  readonly last: number;
}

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

/** A phase while its events are collected. It ends where the next one begins. */
interface Draft {
  kind: PhaseKind;
  readonly first: number;
  stop: number;
  /** The time of its latest fact. */
  time_ms: number;
  /** More than a virtual machine or a workload is back in it. */
  hasServiceBack: boolean;
}

/** A shorter wait is not a phase of its own. */
const minWait_ms = 1000;

/** What happens this soon after a fact of its kind, or after a move, belongs to the same phase. */
const maxPause_ms = 20_000;

/** Virtual machines and their workloads share a phase if each has started this soon after the one before it. */
const maxStartGap_ms = 120_000;

/** These kinds begin a phase in the middle of an instant, after those that are listed for them. */
const followsAtOnce: Readonly<Partial<Record<PhaseKind, readonly PhaseKind[]>>> = {
  stops: ['action', 'detected', 'changes', 'leaves', 'moves', 'outcome'],
  moves: ['action', 'detected', 'stops', 'rebalances', 'retries'],
  leaves: ['detected', 'rebalances'],
  rebalances: ['action', 'detected', 'changes', 'stops', 'leaves', 'moves', 'retries', 'outcome'],
};

function bringsServiceBack(cluster: Cluster, run: Run, { id }: TraceEvent): boolean {
  const ended = outageEdges(run, cluster).ending.get(id) ?? [];
  return ended.some(({ subject }) => subject.kind !== 'virtual_machine' && subject.kind !== 'workload');
}

/** Collects the phases of one episode, instant by instant. */
class EpisodeDivider {
  readonly drafts: Draft[] = [];
  readonly #cluster: Cluster;
  readonly #run: Run;
  readonly #episode: Range;
  /** The latest decision about each role. */
  readonly #decisions = new Map<string, TraceEvent>();

  /** The reasons for which roles have moved so far. Each new one begins a phase. */
  readonly #moveReasons = new Set<string>();
  #lastArrival = 0;
  #lastWait: WaitKind | undefined;

  constructor(cluster: Cluster, run: Run, episode: Range) {
    this.#cluster = cluster;
    this.#run = run;
    this.#episode = episode;
  }

  add(instant: readonly [TraceEvent, ...TraceEvent[]]): void {
    const start = instant[0].id;
    const lastAction = instant.findLast(({ kind }) => kind === 'action')?.id ?? 0;
    const first = this.#addWait(instant) ? start + 1 : start;
    let current: Draft | undefined;
    for (const event of instant) {
      if (event.kind === 'placement') this.#decisions.set(event.subject.name, event);
      const kind = event.id <= lastAction ? 'action' : this.#kindOf(event);
      if (kind === undefined) continue;
      const moveReason = this.#moveReasonOf(event);
      if (!current) current = this.#continued(kind, event, moveReason) ?? this.#begin(kind, first);
      else if (followsAtOnce[kind]?.includes(current.kind) && event.id > current.first) {
        current.stop = event.id - 1;
        current = this.#begin(kind, event.id);
      } else if (current.kind === 'changes' && kind !== 'detected') current.kind = kind;
      current.stop = start + instant.length - 1;
      current.time_ms = event.time_ms;
      current.hasServiceBack ||= bringsServiceBack(this.#cluster, this.#run, event);
      if (moveReason !== undefined) this.#moveReasons.add(moveReason);
      if (isOwnerChange(event)) this.#lastArrival = event.id;
    }
  }

  #begin(kind: PhaseKind, from: number): Draft {
    const first = this.drafts.length === 0 ? this.#episode.first : from;
    const draft = { kind, first, stop: first - 1, time_ms: 0, hasServiceBack: false };
    this.drafts.push(draft);
    return draft;
  }

  #latestBeforeOutcome(): Draft | undefined {
    return this.drafts.findLast(({ kind }) => kind !== 'outcome');
  }

  /** A wait takes the event that ends it, so the phase after it needs another one. */
  #addWait(instant: readonly [TraceEvent, ...TraceEvent[]]): boolean {
    const run = this.#run;
    const [end] = instant;
    const current = this.drafts.at(-1);
    const wait = waitEndedBy(run, end);
    if (!current || instant.length < 2 || wait === undefined) return false;
    const isShort = end.time_ms - (run.events[end.id - 2]?.time_ms ?? 0) < minWait_ms;
    const isRetry = futileRetries(run).has(end.id) || (current.kind === 'retries' && wait === 'retryPeriod');
    const isSameWait = wait === this.#lastWait && this.#latestBeforeOutcome()?.kind === 'waits';
    const hasEffect = instant.some((event) => this.#kindOf(event) !== undefined);
    if (isShort || isRetry || isSameWait || !hasEffect) return false;
    this.#lastWait = wait;
    this.#begin('waits', end.id);
    return true;
  }

  #kindOf(event: TraceEvent): PhaseKind | undefined {
    const run = this.#run;
    const fact = factKindOf(run, event);
    const { beginning, ending } = outageEdges(run, this.#cluster);
    if (fact === undefined && !beginning.has(event.id) && !ending.has(event.id)) return undefined;
    if (isRebalancing(run, event)) return 'rebalances';
    if (futileRetries(run).has(event.id)) return 'retries';
    if (fact === undefined) return ending.has(event.id) ? 'outcome' : 'detected';
    const decision = this.#decisionAbout(event);
    return decision?.time_ms === event.time_ms && isPlanned(decision) ? 'leaves' : phaseOfFact[fact];
  }

  #decisionAbout({ subject }: TraceEvent): TraceEvent | undefined {
    return subject.kind === 'group' ? this.#decisions.get(subject.name) : undefined;
  }

  #moveReasonOf(event: TraceEvent): string | undefined {
    const { subject } = event;
    const level = subject.cluster === undefined ? 'host' : 'guest';
    if (event.kind === 'resource' && event.to === 'failed') return `${level} resource failure`;
    const decision = this.#decisionAbout(event);
    const trigger = decision && triggerOf(decision);
    // A role that has waited gets its node when others have freed memory.
    return trigger === undefined || trigger === 'start' ? undefined : `${level} ${trigger}`;
  }

  /** Returns the phase that the first fact of an instant continues. Moves continue although some roles are back. */
  #continued(kind: PhaseKind, event: TraceEvent, moveReason: string | undefined): Draft | undefined {
    const current = this.drafts.at(-1);
    const isSoon = (draft: Draft): boolean => event.time_ms - draft.time_ms < maxPause_ms;
    if (kind === 'outcome') {
      if (current?.kind !== kind) return undefined;
      const maxGap_ms = current.hasServiceBack ? maxPause_ms : maxStartGap_ms;
      return event.time_ms - current.time_ms < maxGap_ms ? current : undefined;
    }
    if (kind === 'retries' || kind === 'rebalances') return current?.kind === kind ? current : undefined;
    if (current?.kind === kind && kind !== 'moves' && isSoon(current)) return current;
    if (kind === 'action' || kind === 'stops' || event.code === 'removed') return undefined;
    const moves = this.#latestBeforeOutcome();
    if (moves?.kind !== 'moves') return undefined;
    const hasArrival = this.#lastArrival >= moves.first;
    if (moveReason !== undefined && !this.#moveReasons.has(moveReason) && hasArrival) return undefined;
    // Further moves belong to the phase from the first arrival on, however long they take.
    const isFurtherMove = moveReason !== undefined && hasArrival;
    if (!isSoon(moves) && !isFurtherMove) return undefined;
    this.drafts.splice(this.drafts.lastIndexOf(moves) + 1);
    return moves;
  }
}

const roundTimes_ms = [3_600_000, 600_000, 60_000, 10_000];

/** Returns a round time near the middle of the wait before an event, at which an action can still change how it ends. */
function timeInWait({ events }: Run, id: number): number {
  const from_ms = events[id - 2]?.time_ms ?? 0;
  const half_ms = ((events[id - 1]?.time_ms ?? 0) - from_ms) / 2;
  const unit_ms = roundTimes_ms.find((round_ms) => round_ms <= half_ms) ?? 1;
  return Math.round((from_ms + half_ms) / unit_ms) * unit_ms;
}

function phasesOfEpisode(cluster: Cluster, run: Run, episode: Range): readonly Phase[] {
  const divider = new EpisodeDivider(cluster, run, episode);
  const events = run.events.slice(episode.first - 1, episode.last);
  // What happens before the action has no phase of its own.
  const from_ms = events.find(({ kind }) => kind === 'action')?.time_ms ?? 0;
  for (const [time_ms, instant] of groupBy(events, (event) => event.time_ms))
    if (time_ms >= from_ms) divider.add(instant);
  const { drafts } = divider;
  if (drafts.length === 0) return [{ kind: 'action', ...episode, stop: episode.last, episode }];
  return drafts.map(({ kind, first, stop }, index) => {
    const last = (drafts[index + 1]?.first ?? episode.last + 1) - 1;
    return { kind, first, last, stop, episode, ...(kind === 'waits' && { waiting_ms: timeInWait(run, first) }) };
  });
}

/** The panel shows the result at the last step. If that would hide the facts of the last phase, it gets its own. */
function withResult(phase: Phase): readonly Phase[] {
  const { kind, first, last, stop, episode } = phase;
  const isResult = kind === 'outcome' || kind === 'stops' || kind === 'changes' || first >= last;
  const isSeparate = stop < last || kind === 'retries' || kind === 'rebalances';
  if (isResult || !isSeparate) return [{ ...phase, stop: last }];
  return [
    { ...phase, last: last - 1, stop: Math.min(stop, last - 1) },
    { kind: 'result', first: last, last, stop: last, episode },
  ];
}

/** Returns the phases of a run: at least one. Each event is in exactly one, and the last stops at the end of the run. */
export const phasesOf = memoize((run: Run, cluster: Cluster): readonly Phase[] =>
  episodesOf(run)
    .flatMap((episode) => phasesOfEpisode(cluster, run, episode))
    .flatMap((phase) => (phase.last === run.events.length ? withResult(phase) : phase)),
);

/** Returns the first action of a run, if it is in its first phase and this is that phase. */
export function openingAction({ events }: Run, { first, stop }: Pick<Phase, 'first' | 'stop'>): TraceEvent | undefined {
  return first === 1 ? events.slice(0, stop).find(({ kind }) => kind === 'action') : undefined;
}

/** Returns the time at which the wait after a step is shown; undefined if none follows. */
export function waitingTimeAfter(cluster: Cluster, run: Run, step: number): number | undefined {
  return phasesOf(run, cluster).find(({ first }) => first === step + 1)?.waiting_ms;
}

/** Returns the stop of the next or previous phase; the end or the start of the run if there is none. */
export function phaseStop(cluster: Cluster, run: Run, from: RunPosition, direction: 1 | -1): RunPosition {
  const phases = phasesOf(run, cluster);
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
