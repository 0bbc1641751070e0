import { writeName } from '../language/tokens';
import type { Cluster } from '../model/cluster';
import type { ClusterNode, Group } from '../model/elements';
import { machinesOf } from '../model/owners';
import type { TimedAction } from '../run/input';
import { endState } from '../run/state';
import type { ClusterState } from '../run/state';
import type { Run, Subject } from '../run/trace';
import type { Fault } from './fault';
import {
  leave,
  moveOneByOne,
  namesIn,
  outagesFrom,
  plannedAction,
  preemptedIn,
  quietAt,
} from './maintenance-departure';
import type { Departure, Situation } from './maintenance-departure';
import { benchOf, runOf } from './outcome';
import type { Bench } from './outcome';
import { pause_ms, riskOf, secondHostsIn } from './second-failure';
import type { Risk } from './second-failure';
import type { Progress } from './verify';

/** How hosts are updated: one after the other, each drained first and resumed afterwards. */
export interface MaintenanceRequest {
  /** Names of the hosts in their order; undefined: those with the fewest groups of high priority first. */
  readonly order: readonly string[] | undefined;
  /** Installing updates and restarting one host, ms. */
  readonly update_ms: number;
}

/** The maintenance of one host, in ms from the start of all. */
export interface MaintenanceStep extends Pick<Departure, 'moves' | 'stuck' | 'atShutdown' | 'movedFirst'> {
  readonly host: string;
  readonly from_ms: number;
  /** When its virtual machines have left it, and it is off. */
  readonly drained_ms: number;
  readonly resumed_ms: number;
  /** When its virtual machines are back. */
  readonly returned_ms: number;
  /** When its copies in storage pools are up to date again, too: only then may the next host be taken down. */
  readonly to_ms: number;
  /** Virtual machines that are stopped to free memory for those in `atShutdown`. */
  readonly preempted: readonly string[];
  /** Groups that are stopped before the drain, because others can move live only then, and start again when those are back. */
  readonly stoppedFirst: readonly string[];
  /** A second host whose failure is not survived while this one is off; undefined if there is a reserve for all. */
  readonly risk: Risk | undefined;
  /** The same while its copies in storage pools are brought up to date. */
  readonly repairRisk: Risk | undefined;
}

const reasons = ['stuck', 'preempted', 'saved'] as const;

/** How long a virtual machine is out of service for one reason during the maintenance of all hosts. */
export interface Interruption {
  readonly machine: string;
  readonly ms: number;
  /** During the maintenance of which hosts, and how long each time. */
  readonly during: readonly { readonly host: string; readonly ms: number }[];
  /**
   * `saved`: its priority is low, so a drain saves it instead of moving it live. `stuck`: a drain cannot move it. `preempted`: it is stopped to
   * free memory for others of higher priority.
   */
  readonly why: (typeof reasons)[number];
}

export interface Maintenance {
  /** What has decided the order: the request, the groups of high priority, or the file if all hosts have as many of them. */
  readonly orderedBy: 'request' | 'priority' | 'file';
  readonly steps: readonly MaintenanceStep[];
  /** In the order of the file; a virtual machine has an entry for each reason. */
  readonly interrupted: readonly Interruption[];
  /** How long groups without virtual machines, such as file servers, are offline because they move, in the order of the file. */
  readonly interruptedGroups: readonly { readonly group: string; readonly ms: number }[];
  /** Groups that are on another host at the end than at the start. */
  readonly displaced: readonly { readonly group: string; readonly host: string }[];
  /** The same as actions of a scenario. */
  readonly actions: readonly TimedAction[];
}

function hostsInOrder(
  { groups, nodes }: Cluster,
  order: MaintenanceRequest['order'],
  start: ClusterState,
): Pick<Maintenance, 'orderedBy'> & { readonly hosts: readonly ClusterNode[] } {
  if (order) return { orderedBy: 'request', hosts: order.flatMap((name) => nodes.get(name.toLowerCase()) ?? []) };
  const important = new Map<unknown, number>();
  for (const { name, values } of groups.all) {
    const owner = start.get('group', name, 'owner');
    if (values.priority === 'high') important.set(owner, (important.get(owner) ?? 0) + 1);
  }
  const countOn = ({ name }: ClusterNode): number => important.get(name) ?? 0;
  const hosts = nodes.all
    .filter(({ values }) => values.state === 'up')
    .toSorted((one, other) => countOn(one) - countOn(other));
  return { orderedBy: new Set(hosts.map(countOn)).size > 1 ? 'priority' : 'file', hosts };
}

/** Adds how long groups are not online from a time on, ms, by name. */
function addOffline(sums: Map<string, number>, { events }: Run, from_ms: number): void {
  const since = new Map<string, number>();
  for (const { kind, subject, time_ms, from, to } of events) {
    if (kind !== 'group' || time_ms < from_ms) continue;
    const began = since.get(subject.name);
    if (from === 'online' && to !== 'online') since.set(subject.name, time_ms);
    else if (to === 'online' && began !== undefined) {
      sums.set(subject.name, (sums.get(subject.name) ?? 0) + time_ms - began);
      since.delete(subject.name);
    }
  }
}

/** How a host is updated and starts again, and its virtual machines return. */
interface Return extends Pick<MaintenanceStep, 'resumed_ms' | 'returned_ms' | 'to_ms'> {
  /** All since the start of the run. */
  readonly actions: readonly TimedAction[];
  readonly run: Run;
}

function comeBack(
  bench: Bench,
  { actions: before, drained_ms, stoppedFirst, movedFirst }: Departure,
  host: ClusterNode,
  update_ms: number,
): Return {
  const { boot_time } = host.values;
  // A host is off for a moment at least, however short the updates are.
  const resumed_ms = drained_ms + Math.max(update_ms, boot_time + pause_ms);
  const name = writeName(host.name);
  const start = plannedAction(resumed_ms - boot_time, `start node ${name}`);
  const resume = bench.cluster.profile.drains ? [plannedAction(resumed_ms, `resume node ${name} failback`)] : [];
  const returnOf = (actions: readonly TimedAction[], from_ms: number): Return => {
    const run = runOf(bench, actions);
    const returned_ms = quietAt(run, from_ms, ({ subject }) => subject.kind !== 'storage');
    return { actions, run, resumed_ms, returned_ms, to_ms: quietAt(run, from_ms) };
  };
  const back = returnOf([...before, start, ...resume], resumed_ms);
  const again_ms = back.returned_ms + pause_ms;
  if (movedFirst.length > 0) {
    const returning = movedFirst.map(({ group }) => ({ group, to: host.name }));
    return returnOf(moveOneByOne(bench, back.actions, again_ms, returning).actions, again_ms);
  }
  if (stoppedFirst.length === 0) return back;
  const starts = stoppedFirst.map((group) => plannedAction(again_ms, `online group ${writeName(group.name)}`));
  return returnOf([...back.actions, ...starts], again_ms);
}

/** Looks for a second host whose failure is not survived during the storage repair, the one that matters while the host is off first. */
function* repairRiskOf(
  bench: Bench,
  { actions, returned_ms, to_ms }: Return,
  host: ClusterNode,
  others: readonly Fault[],
  { host: suspect }: Pick<Risk, 'host'>,
): Generator<undefined, Omit<Risk, 'until_ms'> | undefined, undefined> {
  if (to_ms <= returned_ms + pause_ms) return undefined;
  const sorted = others.toSorted((one, other) => Number(other.name === suspect) - Number(one.name === suspect));
  return yield* riskOf(bench, { actions, at_ms: returned_ms + pause_ms, off: [] }, host, sorted);
}

/** The maintenance of one host, with times from the start of the plan. */
function stepOf(
  { name: host }: ClusterNode,
  { offset_ms, from_ms }: Situation,
  { moves, stuck, atShutdown, preempted, stoppedFirst, movedFirst, drained_ms }: Departure,
  { resumed_ms, returned_ms, to_ms }: Return,
  risk: Omit<Risk, 'until_ms'> | undefined,
  repairRisk: Omit<Risk, 'until_ms'> | undefined,
): MaintenanceStep {
  const until_ms = (repairRisk ? to_ms : resumed_ms) + offset_ms;
  return {
    host,
    from_ms: from_ms + offset_ms,
    drained_ms: drained_ms + offset_ms,
    resumed_ms: resumed_ms + offset_ms,
    returned_ms: returned_ms + offset_ms,
    to_ms: to_ms + offset_ms,
    ...{ moves, stuck, atShutdown, movedFirst },
    preempted: namesIn(preempted),
    stoppedFirst: stoppedFirst.map(({ name }) => name),
    risk: risk && { ...risk, until_ms },
    repairRisk: repairRisk && { ...repairRisk, until_ms },
  };
}

/** The cluster when the next host follows. */
function nextAfter(
  { offset_ms }: Situation,
  { actions, run, to_ms }: Return,
  { groups }: Cluster,
  start: ClusterState,
): Situation {
  const state = endState(run);
  const from_ms = to_ms + pause_ms;
  // Both states come from the same start, so only groups that one of the runs has changed can differ.
  const [now, before] = [state, start].map((one) => one.changedSince?.(run.initial));
  const declared = ({ kind, name }: Subject): readonly Group[] | Group =>
    (kind === 'group' ? groups.get(name.toLowerCase()) : undefined) ?? [];
  const changed = now && before ? [...now, ...before].flatMap(declared) : groups.all;
  const isAsAtStart = changed.every(
    ({ name }) => state.get('group', name, 'owner') === start.get('group', name, 'owner'),
  );
  // With every group back on its node, the next host finds everything as the first one did.
  return isAsAtStart
    ? { earlier: [], offset_ms: offset_ms + from_ms, from_ms: 0, state: start }
    : { earlier: actions, offset_ms, from_ms, state };
}

/** Adds how long virtual machines are out of service during the maintenance of one host, by reason and name. */
function addInterruptions(
  parts: Map<string, Interruption['during']>,
  cluster: Cluster,
  host: string,
  { stuck, stoppedFirst }: Departure,
  { run }: Return,
  from_ms: number,
): void {
  const preempted = new Set(namesIn([...stoppedFirst, ...preemptedIn(cluster, run, from_ms)]));
  for (const [machine, ms] of outagesFrom(run, from_ms)) {
    const why: Interruption['why'] = stuck.includes(machine) ? 'stuck' : preempted.has(machine) ? 'preempted' : 'saved';
    const key = `${why} ${machine}`;
    if (ms > 0) parts.set(key, [...(parts.get(key) ?? []), { host, ms }]);
  }
}

/** Adds the progress to a calculation. */
function* reporting<T>(
  work: Generator<undefined, T, undefined>,
  progress: Progress,
): Generator<Progress, T, undefined> {
  for (let next = work.next(); ; next = work.next()) {
    if (next.done) return next.value;
    yield progress;
  }
}

/**
 * Plans the maintenance of all hosts by simulating it: each is drained, updated and resumed, and its virtual machines return, before the
 * next one follows. `skipsSure` false: each pair of hosts is simulated, for comparison.
 */
export function* planMaintenance(
  cluster: Cluster,
  { order, update_ms }: MaintenanceRequest,
  skipsSure = true,
): Generator<Progress, Maintenance, undefined> {
  const bench = benchOf(cluster);
  const atRest = runOf(bench, []);
  const start = endState(atRest);
  const { hosts, orderedBy } = hostsInOrder(cluster, order, start);
  const secondHosts = yield* reporting(secondHostsIn(bench, atRest), { done: 0, total: hosts.length });
  const steps: MaintenanceStep[] = [];
  const actions: TimedAction[] = [];
  const outages = new Map<string, Interruption['during']>();
  const offline = new Map<string, number>();
  let now: Situation = { earlier: [], offset_ms: 0, from_ms: 0, state: start };
  for (const host of hosts) {
    const progress = { done: steps.length, total: hosts.length };
    yield progress;
    const { earlier, offset_ms, from_ms } = now;
    const departure = leave(bench, now, host);
    const others = secondHosts(host, skipsSure && earlier.length === 0, steps.at(-1)?.risk?.host);
    const away = {
      actions: departure.actions,
      at_ms: departure.drained_ms + pause_ms,
      off: [...departure.stuck, ...namesIn(departure.stoppedFirst)],
    };
    const risk = yield* reporting(riskOf(bench, away, host, others), progress);
    const back = comeBack(bench, departure, host, update_ms);
    const repairRisk = risk && (yield* reporting(repairRiskOf(bench, back, host, others, risk), progress));
    steps.push(stepOf(host, now, departure, back, risk, repairRisk));
    const added = back.actions.slice(earlier.length);
    actions.push(...added.map((action) => ({ ...action, time_ms: action.time_ms + offset_ms })));
    addInterruptions(outages, cluster, host.name, departure, back, from_ms);
    addOffline(offline, back.run, from_ms);
    now = nextAfter(now, back, cluster, start);
  }
  const interruptedGroups = cluster.groups.all.flatMap((group) => {
    const ms = machinesOf(group).length === 0 ? offline.get(group.name) : undefined;
    return ms === undefined ? [] : [{ group: group.name, ms }];
  });
  const interrupted = cluster.virtualMachines.all.flatMap(({ name: machine }) =>
    reasons.flatMap((why) => {
      const during = outages.get(`${why} ${machine}`);
      const ms = during?.reduce((sum, one) => sum + one.ms, 0) ?? 0;
      return during ? [{ machine, ms, during, why }] : [];
    }),
  );
  const displaced = cluster.groups.all.flatMap(({ name: group }) => {
    const host = now.state.get('group', group, 'owner');
    return typeof host === 'string' && host !== start.get('group', group, 'owner') ? [{ group, host }] : [];
  });
  return { orderedBy, steps, interrupted, interruptedGroups, displaced, actions };
}
