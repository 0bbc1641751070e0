/** The steps for guest clusters and NLB clusters before the drain of a host, and when it is back. */
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, VirtualMachine } from '../../model/elements';
import { membersOf } from '../../model/guest-clusters';
import type { TraceEvent } from '../../run/trace';
import { distinct } from '../../util/arrays';
import { leavingNodes, type Measures } from './measures';
import {
  performWithRelief,
  relieveMembers,
  rolesOn,
  startsAfter,
  type ClusterOfGuests,
  type GuestMeasures,
  type GuestStep,
} from './member-relief';
import { isOn, machineNames, movesOf } from './moves';
import { eventsSince, ownerOf, type PlanRun } from './plan-run';
import type { GuestSteps, HostUpdate, MaintenanceMove } from './step';
import { risksGuestQuorum } from './switch-on';

export function guestsOf({ guestClusters, nlbClusters }: Cluster): readonly ClusterOfGuests[] {
  return [...guestClusters.all, ...nlbClusters.all];
}

function stopsMachine({ stops }: Measures, machine: VirtualMachine): boolean {
  return stops.some(({ target }) => (target.kind === 'group' ? target.key === machine.group : target === machine));
}

/** Checks whether an update or the cluster stops a virtual machine, or whether the update has it on its host and does not move it live. */
export function interruptsMachine(update: HostUpdate, machine: VirtualMachine): boolean {
  const { moves, stuck, preempted } = update;
  const { name } = machine;
  return (
    stuck.includes(name) ||
    preempted.some(({ key }) => key === machine.group) ||
    moves.some((move) => move.machine === name && move.mode !== 'live') ||
    stopsMachine(update.measures, machine)
  );
}

/** Checks whether a step takes work off a member of this cluster. */
export function relieves(cluster: Cluster, step: GuestStep, guest: ClusterOfGuests): boolean {
  if (guest.kind !== 'nlb_cluster') return step.action === 'move_role' && guest.groups.includes(step.group);
  return step.action === 'drain_nlb_host' && membersOf(cluster, guest).some(({ name }) => name === step.member);
}

/** `update`: the work on an element without steps for guests. */
export function guestMeasuresFor(
  cluster: Cluster,
  update: HostUpdate,
  laterNodes: readonly ClusterNode[],
): Omit<GuestMeasures, 'clusters'> {
  const members = distinct(guestsOf(cluster).flatMap((guest) => membersOf(cluster, guest)));
  return {
    interrupted: members.filter((member) => interruptsMachine(update, member)),
    targets: new Map(update.moves.map(({ machine, to }) => [machine, to])),
    laterNodes,
  };
}

function waitsForGuestWitnesses(events: readonly TraceEvent[]): readonly GuestStep[] {
  const returns = events.filter(
    ({ subject, from, to }) => subject.kind === 'witness' && from === 'failed' && to === 'online',
  );
  const guests = distinct(returns.flatMap(({ subject }) => subject.cluster ?? []));
  return guests.map((guest) => ({ action: 'wait_for_witness', guest }));
}

/** Without a failback, members would gather on the other hosts, and a later drain would interrupt them together. */
function movesBackOfMembers(cluster: Cluster, run: PlanRun, { host, moves }: HostUpdate): readonly GuestStep[] {
  const groups = guestsOf(cluster)
    .flatMap((guest) => membersOf(cluster, guest))
    .filter(({ name }) => moves.some(({ machine, mode }) => machine === name && mode !== 'live'))
    .flatMap(({ group }) => cluster.groups.get(group) ?? []);
  return distinct(groups)
    .filter((group) => ownerOf(run.state, group) !== host && run.mayMove(group, host))
    .map((group) => ({ action: 'move_member', group, to: host }));
}

/** A witness can vote much later than its server is back. The run waits for that, so the administrator has to wait too. */
export function withWitnessSteps(cluster: Cluster, run: PlanRun, update: HostUpdate): GuestSteps {
  const { from_ms, resumed_ms, noFailback, moves, guestSteps: steps } = update;
  const events = eventsSince(run, from_ms);
  const failbackInterrupts = cluster.profile.drains && !noFailback && moves.some(({ mode }) => mode !== 'live');
  const precedesFailback = ({ time_ms }: TraceEvent): boolean => failbackInterrupts && time_ms < resumed_ms;
  const movesBack =
    noFailback === 'guest_witness' && !risksGuestQuorum(cluster, cluster.guestClusters.all, update, events);
  return {
    ...steps,
    beforeFailback: waitsForGuestWitnesses(events.filter(precedesFailback)),
    after: [
      ...waitsForGuestWitnesses(events.filter((event) => !precedesFailback(event))),
      ...(movesBack ? movesBackOfMembers(cluster, run, update) : []),
      ...steps.after,
    ],
  };
}

/** Returns the members that will be interrupted, unless they have left the nodes already. */
function leavingMembers(
  cluster: Cluster,
  run: PlanRun,
  measures: Measures,
  guest: ClusterOfGuests,
): readonly VirtualMachine[] {
  return membersOf(cluster, guest).filter((member) => {
    const group = cluster.groups.get(member.group);
    const hasLeft =
      group && measures.guests?.targets.has(member.name) && !isOn(run.state, group, leavingNodes(measures));
    return stopsMachine(measures, member) || (!hasLeft && measures.guests?.interrupted.includes(member));
  });
}

/** Releases without a drain have no failback, so a plan can gather all members on one host. One then leaves first, to take over. */
function moveMemberAhead(
  cluster: Cluster,
  run: PlanRun,
  measures: Measures,
  guest: ClusterOfGuests,
): readonly GuestStep[] {
  const leaving = leavingMembers(cluster, run, measures, guest);
  if (cluster.profile.drains || leaving.length < Math.max(2, membersOf(cluster, guest).length)) return [];
  const member = leaving.find((machine) => rolesOn(run, guest, machine).length === 0);
  const group = cluster.groups.get(member?.group);
  const to = member && measures.guests?.targets.get(member.name);
  if (!member || !group || to === undefined || !run.mayMove(group, to)) return [];
  return performWithRelief(cluster, run, measures.guests, { action: 'move_member', group, to });
}

interface PreparedGuests {
  readonly guestSteps: GuestSteps;
  /** Those of the members that have left first. */
  readonly movesAhead: readonly MaintenanceMove[];
}

/** Performs the steps before the nodes are emptied. */
export function prepareGuests(cluster: Cluster, run: PlanRun, measures: Measures): PreparedGuests {
  const clusters = measures.guests?.clusters ?? [];
  const firstEvent = run.events.length;
  const ahead = clusters.flatMap((guest) => moveMemberAhead(cluster, run, measures, guest));
  const leaving = distinct(clusters.flatMap((guest) => leavingMembers(cluster, run, measures, guest)));
  const relief = relieveMembers(cluster, run, measures.guests, leaving);
  const moved = machineNames(ahead.flatMap((step) => (step.action === 'move_member' ? step.group : [])));
  return {
    guestSteps: { before: [...ahead, ...relief], beforeFailback: [], after: startsAfter(relief) },
    movesAhead: movesOf(cluster, run.state, run.events.slice(firstEvent), leavingNodes(measures), moved),
  };
}
