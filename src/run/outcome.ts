/** What a run comes to: the outages of services, and whether expectations were met. */

import type { Place } from '../language/declaration';
import type { ExpectTerm, ExpectTime } from '../language/tree';
import type { Cluster } from '../model/cluster';
import { durationOf, formatDuration } from '../model/duration';
import { isOtherRole, type VirtualMachine } from '../model/elements';
import { shouldRun } from '../model/owners';
import { formatState } from '../util/text';
import type { EventLog } from './event-log';
import type { TimedExpectation } from './input';
import { at, createTable, type ClusterState } from './state';
import { findSubject, isIn, isOn, isOutOfReach, machineSubject, placeOf, stateOf } from './subjects';
import { subjectOf, type Outage, type StateValue, type Subject, type SubjectKind } from './trace';

/** A run from the state before the first event to its end. */
interface Story {
  readonly cluster: Cluster;
  readonly log: EventLog;
  readonly initial: ClusterState;
  readonly end_ms: number;
}

function shouldServe(cluster: Cluster, machine: VirtualMachine | undefined): boolean {
  if (machine?.values.state !== 'running') return false;
  if (machine.group === '') return machine.values.host !== undefined;
  const group = cluster.groups.get(machine.group);
  return group !== undefined && shouldRun(group);
}

/** Visits everything that can have an outage, with whether it should be available at the start. */
function eachServing(cluster: Cluster, call: (kind: SubjectKind, name: string, expected: boolean) => void): void {
  for (const machine of cluster.virtualMachines.all) {
    call('virtual_machine', machine.name, shouldServe(cluster, machine));
  }
  for (const { name, machine } of cluster.workloads.all) {
    call('workload', name, shouldServe(cluster, cluster.virtualMachines.get(machine)));
  }
  for (const { name } of cluster.guestClusters.all) call('guest_cluster', name, true);
  for (const { name } of cluster.nlbClusters.all) call('nlb_cluster', name, true);
  for (const group of cluster.groups.all) if (isOtherRole(group)) call('group', group.name, shouldRun(group));
}

/** Checks a state of something that can have an outage: groups are available while they are online. */
export function isAvailable(state: StateValue): boolean {
  return state === 'serving' || state === 'online';
}

/** Kinds of subjects that always have outages. */
const haveOutages: ReadonlySet<SubjectKind> = new Set<SubjectKind>([
  'virtual_machine',
  'workload',
  'guest_cluster',
  'nlb_cluster',
]);

const knownGaps = new WeakMap<ClusterState, readonly Subject[]>();

/** Returns what should be available at the start and is not; computed once for each initial state. */
function gapsAtStart(cluster: Cluster, initial: ClusterState): readonly Subject[] {
  const known = knownGaps.get(initial);
  if (known) return known;
  const gaps: Subject[] = [];
  eachServing(cluster, (kind, name, expected) => {
    if (expected && !isAvailable(initial.get(kind, name, 'state'))) gaps.push(subjectOf(kind, name));
  });
  knownGaps.set(initial, gaps);
  return gaps;
}

/** The beginning of an outage, and how many had begun before. */
interface Begun {
  readonly subject: Subject;
  readonly from_ms: number;
  readonly order: number;
  /** Whether clients only could not reach it, all the time. */
  isCutOff: boolean;
}

/** The open outage of a subject; undefined while it is available. */
interface Gap {
  readonly subject: Subject;
  open: Begun | undefined;
}

type Ordered = Omit<Outage, 'reason'> & Begun;

/** Written out, because there may be a hundred thousand, and objects made by spreading are slow to read. */
function endedAt({ subject, from_ms, order, isCutOff }: Begun, to_ms: number | null): Ordered {
  return { subject, from_ms, to_ms, order, isCutOff };
}

function hasOutages(cluster: Cluster, { kind, name }: Subject): boolean {
  if (kind !== 'group') return haveOutages.has(kind);
  const group = cluster.groups.get(name.toLowerCase());
  return group !== undefined && isOtherRole(group);
}

/**
 * Returns the outages of virtual machines, workloads, guest clusters, NLB clusters and groups without virtual machines,
 * in the order in which they began. What need not run at the start has no outage before it was available once.
 */
export function outagesOf({ cluster, log, initial }: Story): readonly Outage[] {
  const gaps: Gap[] = [];
  const gapsBySubject = createTable((subject) => {
    const gap: Gap = { subject, open: undefined };
    gaps.push(gap);
    return gap;
  });
  const all: Ordered[] = [];
  let order = 0;
  for (const subject of gapsAtStart(cluster, initial)) {
    gapsBySubject.of(subject).open = { subject, from_ms: 0, order, isCutOff: false };
    order += 1;
  }
  // Subjects that change often keep their number, which is faster to look up than a name.
  const known = new Map<number, Gap | null>();
  const gapOf = (subjectNumber: number): Gap | null => {
    const subject = log.subjectAt(subjectNumber);
    return subject && hasOutages(cluster, subject) ? gapsBySubject.of(subject) : null;
  };
  log.eachChangeOf(at.state, (time_ms, subjectNumber, before, after) => {
    const [wasAvailable, isNowAvailable] = [isAvailable(before), isAvailable(after)];
    if (!wasAvailable && !isNowAvailable && before !== 'cut_off') return;
    let gap = known.get(subjectNumber);
    if (gap === undefined) known.set(subjectNumber, (gap = gapOf(subjectNumber)));
    if (!gap) return;
    if (wasAvailable)
      gap.open = { subject: gap.subject, from_ms: time_ms, order: (order += 1), isCutOff: after === 'cut_off' };
    // Clients could not reach it, and then it stopped.
    if (gap.open && before === 'cut_off' && !isNowAvailable) gap.open.isCutOff = false;
    if (!isNowAvailable || !gap.open) return;
    if (gap.open.from_ms < time_ms) all.push(endedAt(gap.open, time_ms));
    gap.open = undefined;
  });
  for (const { open } of gaps) if (open) all.push(endedAt(open, null));
  return all
    .sort((one, other) => one.from_ms - other.from_ms || one.order - other.order)
    .map(({ subject, from_ms, to_ms, isCutOff }) =>
      isCutOff ? { subject, from_ms, to_ms, reason: 'cut_off' } : { subject, from_ms, to_ms },
    );
}

/** Returns the periods in which `serves` was false, for subjects without outages. */
function gapsOf(
  story: Story,
  serves: (state: ClusterState) => boolean,
): readonly { readonly from_ms: number; readonly to_ms: number | null }[] {
  const gaps: { from_ms: number; to_ms: number | null }[] = [];
  for (const { from_ms, state } of story.log.moments(story.initial)) {
    const last = gaps.at(-1);
    const open = last?.to_ms === null ? last : undefined;
    if (serves(state)) {
      if (open) open.to_ms = from_ms;
    } else if (!open) gaps.push({ from_ms, to_ms: null });
  }
  return gaps;
}

export interface Verdict {
  readonly text: string;
  readonly place: Place;
  readonly passed: boolean;
  /** What was found instead, or when it came true. */
  readonly detail: string;
  /** Simulated time in ms from which the verdict could not change any more. */
  readonly settled_ms: number;
  /** It held at the beginning of its period, and no longer at the end: a fault was detected in between. */
  readonly lapsed?: true;
}

/** A condition on a state, and a description of what was found. */
interface Claim {
  readonly holds: (state: ClusterState) => boolean;
  readonly tell: (state: ClusterState) => string;
}

type Judgement = Pick<Verdict, 'passed' | 'detail' | 'settled_ms' | 'lapsed'>;

function sameName(left: unknown, right: string): boolean {
  return typeof left === 'string' && left.toLowerCase() === right.toLowerCase();
}

function tellOf(cluster: Cluster, subject: Subject): Claim['tell'] {
  return (state) => {
    const word = formatState(String(stateOf(cluster, state, subject) ?? 'unknown'));
    const place = placeOf(cluster, state, subject);
    return place === null ? word : `${word} on ${String(place)}`;
  };
}

function claimOf(cluster: Cluster, term: ExpectTerm): Claim | undefined {
  if (term.kind === 'cluster') {
    const stateNow = (state: ClusterState): string => String(state.get('cluster', cluster.name, 'state'));
    return {
      holds: (state) => stateNow(state) === term.state.text,
      tell: (state) => `the cluster is ${stateNow(state)}`,
    };
  }
  if (term.kind !== 'state' && term.kind !== 'owned') return undefined;
  const subject = findSubject(cluster, term.subject);
  if (!subject) return undefined;
  if (term.kind === 'owned') {
    const ownerOf = (state: ClusterState): StateValue => placeOf(cluster, state, subject);
    return {
      holds: (state) => sameName(ownerOf(state), term.by.text),
      tell: (state) => `owned by ${String(ownerOf(state) ?? 'no node')}`,
    };
  }
  const { on } = term;
  return {
    holds: (state) =>
      isIn(cluster, state, subject, term.state.text) && (on === undefined || isOn(cluster, state, subject, on.text)),
    tell: tellOf(cluster, subject),
  };
}

interface Window {
  readonly from_ms: number;
  readonly to_ms: number;
}

function windowOf(time: ExpectTime | undefined, since: number, end: number): Window {
  if (!time) return { from_ms: end, to_ms: end };
  if (time.kind === 'always') return { from_ms: since, to_ms: Math.max(since, end) };
  const duration = durationOf(time.duration) ?? 0;
  return time.kind === 'at' ? { from_ms: duration, to_ms: duration } : { from_ms: since, to_ms: since + duration };
}

/** Checks a condition during the window; `wanted` is the value to look for. */
function look(story: Story, { holds, tell }: Claim, window: Window, wanted: boolean): Judgement | undefined {
  for (const { from_ms, to_ms, state } of story.log.moments(story.initial)) {
    if (to_ms <= window.from_ms) continue;
    const isFound = holds(state) === wanted;
    // The first period with the wanted value decides, or else the last one of the window.
    if (!isFound && to_ms <= window.to_ms) continue;
    const until = Math.min(window.to_ms, Math.max(story.end_ms, window.from_ms));
    const settled_ms = isFound ? Math.max(from_ms, window.from_ms) : until;
    return { passed: isFound === wanted, detail: `${tell(state)} at ${formatDuration(settled_ms)}`, settled_ms };
  }
  return undefined;
}

function gapsFor(story: Story, subject: Subject): readonly Window[] {
  const { cluster } = story;
  const machine = machineSubject(cluster, subject);
  const own = machine ?? (haveOutages.has(subject.kind) ? subject : undefined);
  const group = subject.kind === 'group' ? cluster.groups.get(subject.name.toLowerCase()) : undefined;
  const machines = group?.resources.filter(({ kind }) => kind === 'virtual_machine') ?? [];
  const serves = (state: ClusterState): boolean => {
    if (machines.length > 0)
      return machines.every(({ name }) => state.get('virtual_machine', name, 'state') === 'serving');
    if (isOutOfReach(cluster, state, subject)) return false;
    const word = stateOf(cluster, state, subject);
    return word === 'online' || word === 'up' || word === 'paused';
  };
  const gaps = own
    ? outagesOf(story).filter((outage) => outage.subject.kind === own.kind && outage.subject.name === own.name)
    : gapsOf(story, serves);
  return gaps.map(({ from_ms, to_ms }) => ({ from_ms, to_ms: to_ms ?? Infinity }));
}

/** Returns the time in ms at which the outages, in their order, add up to `bound`. */
function timeReached(gaps: readonly { readonly from_ms: number; readonly length: number }[], bound: number): number {
  let left = bound;
  for (const { from_ms, length } of gaps) {
    if (length >= left) return from_ms + left;
    left -= length;
  }
  return 0;
}

function checkOutage(story: Story, term: ExpectTerm, window: Window, cut: boolean): Judgement | undefined {
  if (term.kind !== 'outage' && term.kind !== 'no_outage') return undefined;
  const subject = findSubject(story.cluster, term.subject);
  if (!subject) return undefined;
  const end = cut ? window.to_ms : Infinity;
  const gaps = gapsFor(story, subject)
    .filter(({ from_ms }) => from_ms < end)
    .map(({ from_ms, to_ms }) => ({ from_ms, length: Math.min(to_ms, end) - from_ms }));
  const total = gaps.reduce((sum, { length }) => sum + length, 0);
  const bound = term.kind === 'no_outage' ? 0 : (durationOf(term.below) ?? 0);
  const passed = term.kind === 'no_outage' ? total === 0 : total < bound;
  const detail =
    total === Infinity ? 'out of service until the end of the run' : `out of service for ${formatDuration(total)}`;
  const settled_ms = passed ? window.to_ms : timeReached(gaps, bound);
  return { passed, detail: total === 0 ? 'no outage' : detail, settled_ms };
}

/** Judges a condition `within` a time. Most faults are noticed later, so that one that held at once says little: its state at the end is added. */
function checkWithin(story: Story, claim: Claim, window: Window): Judgement | undefined {
  const first = look(story, claim, window, true);
  if (!first?.passed || first.settled_ms > window.from_ms) return first;
  const last = look(story, claim, { from_ms: window.to_ms, to_ms: window.to_ms }, false);
  return last?.passed === false ? { ...first, detail: `${first.detail}, but ${last.detail}`, lapsed: true } : first;
}

function checkTerm(story: Story, term: ExpectTerm, expectation: TimedExpectation, cut: boolean): Judgement | undefined {
  const { since_ms, statement } = expectation;
  const window = windowOf(statement.time, since_ms, story.end_ms);
  const claim = claimOf(story.cluster, term);
  // Its state at the end is unknown if the run was cut off earlier.
  const isWhole = !cut || story.end_ms >= window.to_ms;
  if (claim && isWhole && statement.time?.kind === 'within') return checkWithin(story, claim, window);
  if (claim) return look(story, claim, window, statement.time?.kind !== 'always');
  const timed = statement.time !== undefined && statement.time.kind !== 'always';
  return checkOutage(story, term, window, cut || timed);
}

/**
 * Judges an expectation: within a time, at a time, always, or at the end. `cut` is true if the run ended at a
 * given time: an open outage then counts up to it, and not indefinitely.
 */
export function checkExpectations(story: Story, expectation: TimedExpectation, cut: boolean): Verdict {
  const { statement, text, place, since_ms } = expectation;
  const judgement = statement.term && checkTerm(story, statement.term, expectation, cut);
  const unknown: Judgement = { passed: false, detail: 'the design has no such element', settled_ms: since_ms };
  return { text, place, ...(judgement ?? unknown) };
}
