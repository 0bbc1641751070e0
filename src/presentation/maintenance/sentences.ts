/** The sentences about a maintenance plan that the command line, the page and the script share. */
import { possibleHosts } from '../../analysis/capacity/chosen-hosts';
import { possibleFaults } from '../../analysis/failures/faults';
import { untestedAmong } from '../../analysis/failures/untested';
import { describeReason } from '../../analysis/failures/losses';
import type { Service, ServiceKind } from '../../analysis/failures/services';
import { describeByReason, describeDown, serviceNouns } from '../../analysis/failures/wording';
import type { InterruptionReason, OutagePeriod, PlannedOutage } from '../../analysis/maintenance/interruptions';
import { leavingNodes } from '../../analysis/maintenance/measures';
import type { Maintenance, MaintenanceStep, PlanObstacles } from '../../analysis/maintenance/plan';
import { roundUp } from '../../analysis/maintenance/plan-run';
import type { SaveTime } from '../../analysis/maintenance/save-time';
import type { SecondFailureRisk } from '../../analysis/maintenance/second-failure';
import type { MaintenanceMove } from '../../analysis/maintenance/step';
import { simulatorOf } from '../../analysis/result/result';
import { fabricBlocks } from '../../language/schema/fabric';
import type { Cluster } from '../../model/cluster';
import { formatRounded, formatRoundedUp } from '../../model/duration';
import type { Network } from '../../model/elements';
import { formatMemory, mbPerGb, runningMb } from '../../model/memory';
import { mirrorsOf } from '../../model/mirrors';
import { carriesHeartbeats } from '../../model/networks';
import { isPool } from '../../model/pools';
import { movableNames } from '../../model/reconnect';
import { availabilityGroupOf, hasAvailabilityGroup } from '../../model/replicas';
import { isStated } from '../../model/stated';
import { changingSubnet } from '../../model/subnet-changes';
import { hasDevices } from '../../model/ties';
import { machinesWithoutHost } from '../../model/unclustered';
import { hasLiveMigration, lacksDomainForLiveMigration } from '../../model/workgroup';
import type { Assumption } from '../../protocol/assumptions';
import { joinedLengths, joinOutages } from '../../run/joined-outages';
import { distinct, groupBy, present, unique } from '../../util/arrays';
import { formatCount, formatList, formatSome } from '../../util/text';
import { timings } from '../../simulation/rules';
import {
  assumed,
  atNewAddress,
  inOtherSubnet,
  designAssumptions,
  leftOut,
  loadBalancing,
  sameProcessors,
  shown,
  untestedFailures,
} from '../assumptions';
import type { MachineWord } from '../capacity/sentences';
import { losesGuestQuorum, obstaclesOf } from './obstacles';

export const megabitsPerGigabit = 1000;

/** Formats a duration without fractions of a second: fractions come from calculated migration times. */
export function formatSeconds(ms: number): string {
  return formatRounded(Math.round(ms / 1000) * 1000);
}

/** The same for an upper bound, which must not look shorter than it is. */
export function formatSecondsUp(ms: number): string {
  return formatRoundedUp(roundUp(Math.round(ms)));
}

/** Returns what makes a plan impossible, the gravest first, as sentences without a period. */
export function describeObstacles(plan: PlanObstacles): readonly string[] {
  return obstaclesOf(plan).map(({ text }) => text);
}

/** Interruptions with one explanation. */
export interface InterruptionGroup {
  readonly explanation: string;
  /** Whether they would move live with a higher priority. */
  readonly hasLowPriority: boolean;
  readonly interruptions: readonly PlannedOutage[];
}

const explanations: Readonly<Record<InterruptionReason, string>> = {
  quorum: 'The cluster has no quorum meanwhile, and stops all its roles.',
  storage: 'The pool or Cluster Shared Volume with the data is offline meanwhile.',
  stuck: 'What a drain cannot move stops when its node shuts down, and starts again when a node can take it.',
  stopped: 'It could not run during the work, and is shut down before.',
  preempted: 'There is not enough memory for all roles.',
  other:
    'A resource fails, or something that it needs does, such as a file server or the path to its storage. Simulate the plan to see why.',
  replica: 'The Cluster Shared Volume with the data is unavailable until its replica has taken over.',
  reconnect: 'After a move to another subnet, clients need the reconnect_time to find the new address.',
  device: 'A virtual machine with an assigned device cannot move live: it is shut down, and starts on the other node.',
  restarted: 'A virtual machine cannot continue on other processors: it is shut down, and starts on the other node.',
  no_domain:
    'Live migration needs a domain controller, and none runs meanwhile. A virtual machine goes offline to move.',
  saved: 'A role with other resources than virtual machines and disks cannot move live: it goes offline to move.',
  member: 'A role of a guest cluster stops with its virtual machine.',
  moved: 'Roles without virtual machines cannot move live: they go offline, and come online on the other node.',
  // Last, so that it never explains an outage that the plan causes.
  not_running: 'The outage is there before the plan begins.',
};

function describePriority(priority: string): string {
  return `With priority = ${priority}, a drain takes a virtual machine offline to move it. With priority = medium, it moves live.`;
}

/** Checks whether a drain saves a virtual machine only because of its priority. */
export function isSavedForPriority(cluster: Cluster, interruption: PlannedOutage): boolean {
  const { why, service } = interruption;
  const priority = service.group?.values.priority;
  return (
    why === 'saved' &&
    cluster.profile.drains &&
    hasLiveMigration(cluster) &&
    (priority === 'low' || priority === 'no_auto_start')
  );
}

function describeStuck({ group, machine }: Service): string {
  if (!group) {
    return machine && hasDevices(machine)
      ? 'A virtual machine with an assigned device that is not clustered is shut down with its node, and starts when the node is back.'
      : 'A virtual machine that is not clustered is saved when its node shuts down, and restored when the node is back.';
  }
  return explanations.stuck;
}

/** Explains interruptions that have one cause. */
export function explanationOf(cluster: Cluster, alike: readonly [PlannedOutage, ...PlannedOutage[]]): string {
  const [interruption] = alike;
  const { why, staysDown, service } = interruption;
  if (staysDown) return `The outage does not end: ${describeReason(alike.flatMap(({ cause }) => cause ?? []))}.`;
  if (interruption.isSpareController)
    return 'A domain controller that is not clustered is off with its node. Another one serves meanwhile.';
  if (why === 'stuck') return describeStuck(service);
  if (why === 'member' && service.kind === 'nlb_cluster') return 'An NLB cluster stops if too few members are left.';
  if (why === 'member' && losesGuestQuorum(interruption))
    return 'A guest cluster loses quorum if too many members are interrupted together, or a member and its witness.';
  if (why === 'saved' && lacksDomainForLiveMigration(cluster))
    return 'Without a domain, live migration needs Windows Server 2025. A virtual machine goes offline to move.';
  if (why === 'saved' && !cluster.profile.drains)
    return 'This release cannot drain a node: roles that do not move live go offline, move, and come online again.';
  if (!isSavedForPriority(cluster, interruption)) return explanations[why];
  return describePriority(service.group?.values.priority ?? 'low');
}

/** Adds the lesser interruptions of a service to its gravest one. */
function combined([gravest, ...others]: readonly [PlannedOutage, ...PlannedOutage[]]): PlannedOutage {
  const all = [gravest, ...others];
  const periods = joinOutages(all.flatMap((outage) => outage.periods));
  if (gravest.staysDown) return { ...gravest, periods };
  const sum = (parts: readonly { readonly ms: number }[]): number => parts.reduce((total, { ms }) => total + ms, 0);
  const byHost = groupBy(
    all.flatMap(({ during }) => during),
    ({ host }) => host,
  );
  return { ...gravest, periods, ms: sum(all), during: [...byHost].map(([host, parts]) => ({ host, ms: sum(parts) })) };
}

/** Groups the interruptions of a plan by their explanation, the gravest first. Each service is listed once. */
export function groupInterruptions(cluster: Cluster, { interrupted }: Maintenance): readonly InterruptionGroup[] {
  const order = Object.keys(explanations);
  const rank = ({ why, staysDown }: PlannedOutage): number => (staysDown ? -1 : order.indexOf(why));
  const byService = groupBy(
    interrupted.toSorted((left, right) => rank(left) - rank(right)),
    ({ service }) => service,
  );
  const groups = groupBy([...byService.values()].map(combined), (one) => explanationOf(cluster, [one]));
  return [...groups].map(([explanation, interruptions]) => ({
    explanation: explanationOf(cluster, interruptions),
    hasLowPriority: explanation === describePriority('low'),
    interruptions,
  }));
}

export function formatTimes(count: number): string {
  return count === 2 ? 'twice' : `${count} times`;
}

/** Returns the longest of some lengths: `40 s`, or `up to 40 s` if they differ. */
function formatLongest(lengths_ms: readonly number[]): string {
  const longest_ms = lengths_ms.reduce((most, ms) => Math.max(most, ms), 0);
  const longest = formatSeconds(longest_ms);
  return lengths_ms.every((ms) => formatSeconds(ms) === longest) ? longest : `up to ${formatSecondsUp(longest_ms)}`;
}

/** Returns `twice 1 min 24 s`, from the periods of some subjects that are interrupted equally often. The last one may not end. */
export function formatLengths(...subjects: readonly (readonly OutagePeriod[])[]): string {
  const lengths = subjects.map(joinedLengths);
  if (lengths.flat().includes(Infinity)) return 'stays down';
  const length = formatLongest(lengths.flat());
  const count = lengths[0]?.length ?? 0;
  return count > 1 ? `${formatTimes(count)} ${length}` : length;
}

/**
 * Returns `is interrupted twice for 1 min 24 s`, from the lengths of the interruptions of each subject. It only says how
 * often if that holds for all.
 */
export function describeInterrupted(
  subjects: readonly (readonly number[])[],
  state: 'interrupted' | 'off' = 'interrupted',
): string {
  const predicate = `${subjects.length === 1 ? 'is' : 'are'} ${state}`;
  const length = formatLongest(subjects.flat());
  const [count = 1, otherCount] = distinct(subjects.map((lengths_ms) => lengths_ms.length));
  if (otherCount !== undefined) return `${predicate} for ${length} at a time`;
  return `${predicate}${count > 1 ? ` ${formatTimes(count)}` : ''} for ${length}`;
}

/** Returns `2 VMs, 1 other role and 1 guest cluster`. */
export function countServices(kinds: readonly ServiceKind[], machine: MachineWord, isMore = false): string {
  const hasMachines = kinds.includes('virtual_machine');
  const nouns = { ...serviceNouns, virtual_machine: machine, group: hasMachines && !isMore ? 'other role' : 'role' };
  return formatList(
    Object.entries(nouns).flatMap(([kind, noun]) => {
      const count = kinds.filter((one) => one === kind).length;
      return count > 0 ? formatCount(count, isMore ? `more ${noun}` : noun) : [];
    }),
  );
}

/** Names the guest clusters that lose quorum; undefined if none does. */
export function describeGuestQuorum({ interrupted }: Maintenance): string | undefined {
  const names = distinct(interrupted.filter(losesGuestQuorum).map(({ service }) => service.name));
  return names.length > 0 ? `${formatSome(names)} ${names.length === 1 ? 'loses' : 'lose'} quorum.` : undefined;
}

/** The run of a plan has no virtual machine without a host. Undefined if there is none, or no node is shut down. */
export function describeWithoutHost(cluster: Cluster, { steps, isPatchNight }: Maintenance): string | undefined {
  const names = machinesWithoutHost(cluster).map(({ name }) => name);
  const nodes = distinct(steps.flatMap(({ measures }) => leavingNodes(measures)));
  if (names.length === 0 || nodes.length === 0) return undefined;
  const when = nodes.length < possibleHosts(cluster).length ? 'if' : 'while';
  const [singular, plural] = isPatchNight ? ['restarts', 'restart'] : ['is off', 'are off'];
  const off = names.length === 1 ? `is off ${when} its node ${singular}` : `are off ${when} their nodes ${plural}`;
  return `${formatSome(names)} ${off}.`;
}

/** Maximum number of other critical nodes to name. */
const maxNamed = 3;

/** Returns `2 VMs stay down: no node has enough free memory`. */
export function describeSecondLosses({ lost, down, isAdditional, isLastNode }: SecondFailureRisk): string {
  const count = (services: readonly Service[]): string =>
    countServices(
      services.map(({ kind }) => kind),
      'VM',
      isAdditional,
    );
  if (isLastNode) return `${describeDown(down, lost, count)}: no node is left`;
  return describeByReason(lost, (services, why) => `${describeDown(services, lost, count)}: ${why}`).join('; ');
}

/** Says what happens if a second node fails during the maintenance of the first, and why, without a period. */
export function describeRisk(risk: SecondFailureRisk): string {
  const { host, others, needsWitness } = risk;
  const more =
    others.length > 0 ? `; ${others.length > maxNamed ? 'other nodes' : formatList(others)} must not fail either` : '';
  return `If ${host} fails meanwhile, ${describeSecondLosses(risk)}${more}${needsWitness ? '. The witness must not fail or restart either' : ''}`;
}

/** Returns the first of the fastest networks for live migrations. */
export function migrationNetwork({ networks }: Cluster): Network | undefined {
  return networks.all.filter(carriesHeartbeats).sort((left, right) => right.values.speed - left.values.speed)[0];
}

/** In Mbit/s. */
export function migrationSpeed(cluster: Cluster): number {
  return migrationNetwork(cluster)?.values.speed ?? fabricBlocks.network.attributes.speed.default;
}

function formatRate(mbPerSecond: number): string {
  return `${Number((mbPerGb / mbPerSecond).toPrecision(3))} s for each GB`;
}

/** Returns how fast live migrations are: `12.3 s for each GB`. */
function formatLiveRate(cluster: Cluster): string {
  return formatRate((timings.liveRate * migrationSpeed(cluster)) / megabitsPerGigabit / (1 + timings.liveRecopyShare));
}

const savedRate = `Saving and restoring take ${formatRate(timings.saveRate / 2)}, unless offline_time is set and offline_action is save.`;

/** Returns `saving A and restoring B take 3 min`. */
export function describeSaving({ saved, restored, ms }: SaveTime): string {
  const isSame = saved.length === restored.length && saved.every((name) => restored.includes(name));
  const parts = isSame
    ? ['saving', `restoring ${formatSome(saved)}`]
    : [
        ...(saved.length > 0 ? [`saving ${formatSome(saved)}`] : []),
        ...(restored.length > 0 ? [`restoring ${formatSome(restored)}`] : []),
      ];
  return `${formatList(parts)} ${parts.length === 1 ? 'takes' : 'take'} ${formatSeconds(ms)}`;
}

/** Lists what `verify` assumes for the loss of the same elements, and the rates behind the times of a plan. */
export function maintenanceAssumptions(cluster: Cluster, plan: Maintenance): readonly Assumption[] {
  const { steps, isAfterSettling, isPatchNight, untested } = plan;
  const allMoves = steps.flatMap(({ moves, atShutdown }) => [...moves, ...atShutdown]);
  const modes = new Set(allMoves.map(({ mode }) => mode));
  const moved = new Set(allMoves.flatMap(({ machine }) => cluster.virtualMachines.get(machine.toLowerCase()) ?? []));
  const live = {
    ...assumed(
      `Live migrations share a network of ${migrationSpeed(cluster) / megabitsPerGigabit} Gbit/s and take ${formatLiveRate(cluster)}.`,
    ),
    advice: 'Set speed in a network block to change this.',
  };
  const isSaved = steps.some(({ savingInDrain, savingInReturn }) => savingInDrain ?? savingInReturn);
  // Other work than the patch night also waits before the roles return.
  const mayWaitForData = steps.some(({ returned_ms, to_ms, measures }) =>
    isPatchNight ? to_ms > returned_ms : measures.element.kind !== 'cluster',
  );
  const triesNodes = steps.some(({ measures }) => !measures.stopsCluster);
  const kinds = distinct(steps.flatMap(({ measures }) => measures.element.fault?.kind ?? []));
  const all = [
    ...designAssumptions(cluster, kinds, 1),
    ...sameProcessors(cluster.nodes.all, [...moved]),
    ...inOtherSubnet(cluster, changingSubnet(cluster, [...moved])).map(shown),
    ...atNewAddress(cluster, movableNames(cluster)),
    ...(isAfterSettling && simulatorOf(cluster).isBalanced ? [loadBalancing] : []),
    ...(modes.has('live') ? [live] : []),
    ...(isSaved ? [assumed(savedRate)] : []),
    ...(mayWaitForData ? assumedRepairTimes(cluster, isPatchNight) : []),
    ...untestedFailures(
      distinct([...untested, ...(triesNodes ? untestedAmong(cluster, possibleFaults(cluster, ['node'])) : [])]),
    ),
    ...(triesNodes ? [secondFailuresLeftOut] : []),
  ];
  return unique(all, ({ text }) => text);
}

/** Lists the pools, virtual SANs and replicas that do not state how long they take to catch up. */
function assumedRepairTimes(cluster: Cluster, isPatchNight: boolean): readonly Assumption[] {
  const pools = cluster.storages.all.filter(isPool);
  const replicas = [
    ...cluster.disks.all.flatMap(({ replica }) => replica ?? []),
    ...cluster.groups.all.flatMap((group) => availabilityGroupOf(group)?.replicas ?? []),
  ];
  const virtualSans = mirrorsOf(cluster).flatMap(({ storage, isOnNodes }) => (isOnNodes ? storage : []));
  const arrays = mirrorsOf(cluster).flatMap(({ storage, isOnNodes }) => (isOnNodes || isPatchNight ? [] : storage));
  const repairs = [
    { what: 'the storage repair', elements: pools },
    { what: 'the synchronization of the virtual SAN', elements: virtualSans },
    { what: 'the synchronization of an array', elements: arrays },
    { what: 'the synchronization of a replica', elements: replicas },
  ];
  return repairs.flatMap(({ what, elements }) =>
    present(elements.find((element) => !isStated(cluster, element, 'repair_time'))).map(({ kind, values }) => ({
      ...assumed(
        `After ${isPatchNight ? 'a node returns' : 'the work'}, ${what} takes ${formatRounded(values.repair_time)}.`,
      ),
      advice: `Set repair_time in the ${kind} to change this.`,
    })),
  );
}

/** A plan only tries nodes as a second failure. */
const secondFailuresLeftOut = leftOut('Only nodes are tried as a second failure.');

/** Returns how much memory these moves transfer. */
function formatMoved({ virtualMachines }: Cluster, moves: readonly MaintenanceMove[]): string {
  const machines = moves.flatMap(({ machine }) => virtualMachines.get(machine.toLowerCase()) ?? []);
  return formatMemory(runningMb(machines));
}

/** Returns what leaves the nodes of a step: `3 VMs, 24 GB, 1 other role`; empty if nothing moves. */
export function formatLoad(cluster: Cluster, step: MaintenanceStep): string {
  const roles = step.roleMoves.length + step.rolesAtShutdown.length;
  const moves = [...step.moves, ...step.atShutdown];
  const load = [
    ...(moves.length > 0 ? [formatCount(moves.length, 'VM'), formatMoved(cluster, moves)] : []),
    ...(roles > 0 ? [formatCount(roles, moves.length > 0 ? 'other role' : 'role')] : []),
  ];
  return load.join(', ');
}

/** The services that move from a node to one target node. */
export interface DrainTarget {
  readonly host: string;
  readonly services: readonly { readonly name: string; readonly mode: MaintenanceMove['mode'] | 'offline' }[];
}

/** Groups the moves of virtual machines and roles by their target. A role that clients can still use meanwhile counts as live. */
export function movesByTarget(
  { interrupted }: Maintenance,
  moves: readonly MaintenanceMove[],
  roles: MaintenanceStep['roleMoves'],
): readonly DrainTarget[] {
  const isInterrupted = (name: string): boolean => interrupted.some(({ service }) => service.group?.name === name);
  const all = [
    ...moves.map(({ machine, to, mode }) => ({ name: machine, to, mode })),
    ...roles.map(({ group, to }) => ({
      name: group,
      to,
      mode: isInterrupted(group) ? ('offline' as const) : ('live' as const),
    })),
  ];
  return [...new Set(all.map(({ to }) => to))].map((host) => ({ host, services: all.filter(({ to }) => to === host) }));
}

const orderTexts = {
  file: 'The nodes are in the order of the design.',
  priority: 'Nodes with the fewest roles of high priority come first.',
  replicas: 'Asynchronous replicas of availability groups come first, then synchronous ones, then the primary.',
} as const;

/** Says why the nodes are in this order; undefined if the user has chosen it. */
export function describeOrder({ orderedBy, steps }: Maintenance): string | undefined {
  if (orderedBy === 'request' || steps.length < 2) return undefined;
  return orderTexts[orderedBy];
}

/** Says which groups are not back on their node after the maintenance; undefined if all are. */
export function describeDisplaced({ displaced, isBalanced, steps }: Maintenance): string | undefined {
  if (displaced.length === 0) return undefined;
  const shown = displaced.slice(0, maxNamed).map(({ group, host }) => `${group} is on ${host}`);
  const rest = displaced.length - shown.length;
  const all = rest > 0 ? [...shown, `${formatCount(rest, 'other role')} on another node`] : shown;
  const untested = `moving ${displaced.length === 1 ? 'it' : 'them'} back was not simulated, and can cause an outage`;
  const guestRoles = steps
    .flatMap(({ guestSteps }) => guestSteps.before)
    .flatMap((step) => (step.action === 'move_role' ? step.group : []));
  const failedOver = new Set([
    ...steps.flatMap(({ failovers }) => failovers.map(({ group }) => group)),
    ...guestRoles.filter(hasAvailabilityGroup).map(({ name }) => name),
  ]);
  const warning = displaced.some(({ group }) => failedOver.has(group))
    ? ' Move availability groups only in SQL Server.'
    : '';
  // A role that could not be drained, or was preempted, does not return with the failback.
  const isOnlyBalanced =
    isBalanced &&
    displaced.every(({ host }) => steps.some((step) => step.host === host)) &&
    steps.every(({ noFailback, atShutdown, preempted }) => !noFailback && atShutdown.length + preempted.length === 0);
  return `Afterwards ${formatList(all)}: ${isOnlyBalanced ? 'the load balancer moves virtual machines too' : untested}.${warning}`;
}

/** Says which nodes are not in a patch night, and why; undefined if all are. */
export function describeLeftOut(
  { nodes }: Cluster,
  { steps, refusedDrains, isPatchNight }: Maintenance,
): string | undefined {
  if (!isPatchNight) return undefined;
  const left = nodes.all.filter(({ name }) => ![...steps, ...refusedDrains].some(({ host }) => host === name));
  if (left.length === 0) return undefined;
  const away = left
    .filter(({ values }) => values.state !== 'up')
    .map(({ name, values }) => `${name} is ${values.state}`);
  const names = formatList(left.map(({ name }) => name));
  return `Not in this plan: ${names}.${away.length > 0 ? ` ${formatList(away)}: resume or start it first.` : ''}`;
}

/** Names the time in which the data on a node that has returned is brought up to date; `repair` is the name for that of a pool. */
export function catchUpLabel(cluster: Cluster, repair: string): string {
  if (!hasReplicatedData(cluster)) return repair;
  return cluster.storages.all.some(isPool) ? `${repair} and synchronization` : 'synchronization';
}

/** Checks whether a design has replicas or a virtual SAN, which catch up after a node has returned. */
function hasReplicatedData(cluster: Cluster): boolean {
  const { groups, guestClusters, disks } = cluster;
  const roles = [...groups.all, ...guestClusters.all.flatMap((guest) => guest.groups)];
  return (
    roles.some(availabilityGroupOf) ||
    disks.all.some(({ replica }) => replica) ||
    mirrorsOf(cluster).some(({ isOnNodes }) => isOnNodes)
  );
}
