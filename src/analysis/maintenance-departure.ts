import { parseAction } from '../language/parser/parse';
import { writeName } from '../language/tokens';
import type { Cluster } from '../model/cluster';
import type { ClusterNode, Group, VirtualMachine } from '../model/elements';
import { machinesOf } from '../model/owners';
import type { TimedAction } from '../run/input';
import { endState } from '../run/state';
import type { ClusterState } from '../run/state';
import type { Run } from '../run/trace';
import { runOf, runs } from './outcome';
import type { Bench } from './outcome';
import { pause_ms } from './second-failure';

/** A virtual machine that leaves a host before it is updated. */
export interface MaintenanceMove {
  readonly machine: string;
  readonly to: string;
  /** `saved`: it is saved, moved and restored, and out of service meanwhile. */
  readonly mode: 'live' | 'saved';
  readonly ms: number;
}

/** An action as it is written in a scenario. */
export function plannedAction(time_ms: number, text: string): TimedAction {
  const { action } = parseAction(text).statement;
  if (!action) throw new Error(`Not an action: ${text}`);
  return { time_ms, phrase: action, text, place: undefined };
}

/** When a run becomes quiet, in whole seconds as a scenario has them; `isCounted`: only such events. */
export function quietAt(
  { events }: Run,
  from_ms: number,
  isCounted: (event: Run['events'][number]) => boolean = () => true,
): number {
  const last_ms = events.findLast(isCounted)?.time_ms ?? 0;
  return Math.max(from_ms, Math.ceil(last_ms / 1000) * 1000);
}

/** Durations of the live migrations that start from a time on, by group. */
function liveMigrations({ events }: Run, from_ms: number): ReadonlyMap<string, number> {
  const found = new Map<string, number>();
  for (const { kind, subject, time_ms, details } of events) {
    const duration = details?.['duration_ms'];
    if (kind === 'group' && time_ms >= from_ms && typeof duration === 'number') found.set(subject.name, duration);
  }
  return found;
}

/** How long virtual machines are out of service from a time on, ms, by name. */
export function outagesFrom({ outages }: Run, from_ms: number): ReadonlyMap<string, number> {
  const sums = new Map<string, number>();
  for (const { subject, from_ms: began, to_ms } of outages) {
    if (subject.kind !== 'virtual_machine' || began < from_ms) continue;
    sums.set(subject.name, (sums.get(subject.name) ?? 0) + (to_ms ?? began) - began);
  }
  return sums;
}

/** Running virtual machines on a host that are not clustered. */
function localMachines({ virtualMachines }: Cluster, { key }: ClusterNode): readonly VirtualMachine[] {
  return virtualMachines.all.filter(
    ({ group, values }) => group === '' && values.host?.key === key && values.state === 'running',
  );
}

function movesIn(
  before: ClusterState,
  run: Run,
  from_ms: number,
  groups: readonly Group[],
): readonly MaintenanceMove[] {
  const after = endState(run);
  const live = liveMigrations(run, from_ms);
  const outages = outagesFrom(run, from_ms);
  return groups.flatMap((group) => {
    const to = after.get('group', group.name, 'owner');
    // One that cannot be restored on the other host stays off.
    const running = machinesOf(group).filter(({ name }) => runs(before, name) && runs(after, name));
    if (typeof to !== 'string' || to === before.get('group', group.name, 'owner')) return [];
    return running.map(({ name }): MaintenanceMove => {
      const ms = live.get(group.name);
      return ms === undefined
        ? { machine: name, to, mode: 'saved', ms: outages.get(name) ?? 0 }
        : { machine: name, to, mode: 'live', ms };
    });
  });
}

/** Groups that others preempt from a time on. */
export function preemptedIn({ groups }: Cluster, { events }: Run, from_ms: number): readonly Group[] {
  const decisions = new Map(events.filter(({ kind }) => kind === 'placement').map((event) => [event.id, event]));
  const names = events.flatMap(({ kind, subject, cause, time_ms }) => {
    const decision = kind === 'group' && cause !== null && time_ms >= from_ms ? decisions.get(cause) : undefined;
    const isOther = decision?.details?.['rule'] === 'preempt-lowest-first' && decision.subject.name !== subject.name;
    return isOther ? [subject.name] : [];
  });
  return [...new Set(names)].flatMap((name) => groups.get(name.toLowerCase()) ?? []);
}

/** The cluster when the maintenance of a host begins. */
export interface Situation {
  /** What has changed the cluster since it was as at the start. Its runs begin at `offset_ms` of the plan. */
  readonly earlier: readonly TimedAction[];
  readonly offset_ms: number;
  /** When the maintenance begins in these runs. */
  readonly from_ms: number;
  readonly state: ClusterState;
}

/** How a host becomes empty and is shut down. Times since the start of the run. */
export interface Departure {
  readonly actions: readonly TimedAction[];
  readonly drained_ms: number;
  readonly moves: readonly MaintenanceMove[];
  /** Virtual machines that a drain cannot move, or that are not clustered. */
  readonly stuck: readonly string[];
  /** Those of them that the cluster moves when the host shuts down. The others are off while it restarts. */
  readonly atShutdown: readonly MaintenanceMove[];
  /** Groups that are stopped to free memory for them. */
  readonly preempted: readonly Group[];
  /** Groups that are stopped before the drain, because others can move live only then. They start again when those are back. */
  readonly stoppedFirst: readonly Group[];
  /** Groups that are moved live before the host stops, on releases without drains. They are moved back when it has started. */
  readonly movedFirst: readonly LiveMove[];
}

/** A group that is moved live, and the node it is moved to. */
export interface LiveMove {
  readonly group: string;
  readonly to: string;
}

/** Actions before a host is drained, and when they are over. */
interface Preparation extends Pick<Departure, 'actions' | 'stoppedFirst' | 'movedFirst'> {
  readonly end_ms: number;
}

/** Longer than any live migration. */
const apart_ms = 7 * 24 * 3_600_000;

/** Schedules live migrations one after the other: nodes that cannot be drained refuse a second one. Those that are impossible are left out. */
export function moveOneByOne(
  bench: Bench,
  earlier: readonly TimedAction[],
  from_ms: number,
  moves: readonly LiveMove[],
): Pick<Preparation, 'actions' | 'movedFirst' | 'end_ms'> {
  const moveAt = (time_ms: number, { group, to }: LiveMove): TimedAction =>
    plannedAction(time_ms, `move group ${writeName(group)} to ${writeName(to)} live`);
  const trial = runOf(bench, [...earlier, ...moves.map((move, index) => moveAt(from_ms + index * apart_ms, move))]);
  const durations = liveMigrations(trial, from_ms);
  const movedFirst = moves.filter(({ group }) => durations.has(group));
  const actions = [...earlier];
  let end_ms = from_ms;
  for (const move of movedFirst) {
    actions.push(moveAt(end_ms, move));
    end_ms += Math.ceil((durations.get(move.group) ?? 0) / 1000) * 1000 + pause_ms;
  }
  return { actions, movedFirst, end_ms };
}

/** Returns the names of the virtual machines in groups. */
export function namesIn(groups: readonly Group[]): readonly string[] {
  return groups.flatMap(machinesOf).map(({ name }) => name);
}

/** Stops groups, to free memory for a drain. */
function stopFirst(bench: Bench, { earlier, from_ms }: Situation, stoppedFirst: readonly Group[]): Preparation {
  const stops = stoppedFirst.map(({ name }) => plannedAction(from_ms, `offline group ${writeName(name)}`));
  const actions = [...earlier, ...stops];
  const stopping = new Set(stoppedFirst.flatMap(({ name, resources }) => [name, ...resources.map((one) => one.name)]));
  const stopped_ms = quietAt(runOf(bench, actions), from_ms, ({ subject }) => stopping.has(subject.name));
  return { actions, stoppedFirst, movedFirst: [], end_ms: stopped_ms + pause_ms };
}

const owned = new WeakMap<ClusterState, ReadonlyMap<unknown, readonly Group[]>>();

/** The groups of a host, in the order of the file. Most hosts find the cluster in the same state, so it is read once. */
function groupsOn({ groups }: Cluster, state: ClusterState, host: ClusterNode): readonly Group[] {
  const known = owned.get(state);
  if (known) return known.get(host.name) ?? [];
  const byOwner = new Map<unknown, Group[]>();
  for (const group of groups.all) {
    const owner = state.get('group', group.name, 'owner');
    const own = byOwner.get(owner);
    if (own) own.push(group);
    else byOwner.set(owner, [group]);
  }
  owned.set(state, byOwner);
  return byOwner.get(host.name) ?? [];
}

function leaveAfter(
  bench: Bench,
  { from_ms, state }: Situation,
  host: ClusterNode,
  { actions: prepared, stoppedFirst, movedFirst, end_ms: drain_ms }: Preparation,
): Departure {
  const { cluster } = bench;
  // Before Windows Server 2012, nodes cannot be drained: stopping the cluster service moves the groups.
  const verb = cluster.profile.drains ? 'drain' : 'stop';
  const begun = [...prepared, plannedAction(drain_ms, `${verb} node ${writeName(host.name)}`)];
  const drain = runOf(bench, begun);
  const own = groupsOn(cluster, state, host).filter((group) => !stoppedFirst.includes(group));
  const moves = movesIn(state, drain, from_ms, own);
  const moved = new Set(moves.map(({ machine }) => machine));
  const staying = namesIn(own).filter((name) => runs(state, name) && !moved.has(name));
  const stuck = [...staying, ...localMachines(cluster, host).map(({ name }) => name)];
  const isOfHost = ({ subject }: Run['events'][number]): boolean =>
    subject.kind === 'node' && subject.name === host.name;
  // What cannot run elsewhere is tried there again and again: the plan does not wait for that.
  const empty_ms = quietAt(drain, drain_ms, staying.length > 0 ? isOfHost : undefined);
  const actions = [...begun, plannedAction(empty_ms, `shutdown node ${writeName(host.name)}`)];
  const found = { actions, moves, stuck, stoppedFirst, movedFirst };
  if (stuck.length === 0) return { ...found, atShutdown: [], preempted: [], drained_ms: empty_ms };
  // A host saves what is still on it before it is off.
  const shutdown = runOf(bench, actions);
  const atShutdown = movesIn(state, shutdown, from_ms, own).filter(({ machine }) => stuck.includes(machine));
  const preempted = preemptedIn(cluster, shutdown, from_ms);
  const drained_ms = quietAt(shutdown, empty_ms, isOfHost);
  return { ...found, atShutdown, preempted, drained_ms };
}

/** Simulates how a host is drained and shut down. */
export function leave(bench: Bench, now: Situation, host: ClusterNode): Departure {
  const { groups, profile } = bench.cluster;
  const nothing = { actions: now.earlier, stoppedFirst: [], movedFirst: [], end_ms: now.from_ms };
  const plain = leaveAfter(bench, now, host, nothing);
  if (!profile.drains && profile.liveMigration) {
    // The cluster would restore them there after it has saved them.
    const targets = new Map(plain.moves.map(({ machine, to }) => [machine, to]));
    const moves = groups.all.flatMap((group) => {
      const to = namesIn([group]).flatMap((name) => targets.get(name) ?? [])[0];
      return to === undefined ? [] : [{ group: group.name, to }];
    });
    const moved = moveOneByOne(bench, now.earlier, now.from_ms, moves);
    return moved.movedFirst.length > 0 ? leaveAfter(bench, now, host, { ...moved, stoppedFirst: [] }) : plain;
  }
  if (plain.preempted.length === 0) return plain;
  const state = endState(runOf(bench, plain.actions));
  // Those that find another host are stopped for a short time only.
  if (namesIn(plain.preempted).some((name) => runs(state, name))) return plain;
  // Virtual machines that would be saved, and take the memory of others, move live if those are stopped before.
  const prepared = leaveAfter(bench, now, host, stopFirst(bench, now, plain.preempted));
  return prepared.stuck.length < plain.stuck.length ? prepared : plain;
}
