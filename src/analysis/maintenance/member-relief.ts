/** Takes the work off members of guest clusters and NLB clusters that are about to be interrupted. */
import { writeName } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group, GuestCluster, NlbCluster, VirtualMachine } from '../../model/elements';
import { membersOf } from '../../model/guest-clusters';
import { machinesOf } from '../../model/owners';
import { nameInSlot } from '../../run/input';
import { ownerOf, perform, type PlanRun } from './plan-run';

export type ClusterOfGuests = GuestCluster | NlbCluster;

/** `move_role`: within a guest cluster. `move_member`: to another host. These words are part of the JSON output. */
export type GuestStep =
  | { readonly action: 'move_role' | 'move_member'; readonly group: Group; readonly to: string }
  | { readonly action: 'drain_nlb_host' | 'start_nlb_host'; readonly member: string }
  | { readonly action: 'wait_for_witness'; readonly guest: string };

export interface GuestMeasures {
  /** The clusters that get steps. */
  readonly clusters: readonly ClusterOfGuests[];
  /** The members that the work interrupts without these steps, and the nodes to which it moves them. */
  readonly interrupted: readonly VirtualMachine[];
  readonly targets: ReadonlyMap<string, string>;
  /** The nodes that the plan takes down later. */
  readonly laterNodes: readonly ClusterNode[];
}

function actionOf(step: Exclude<GuestStep, { action: 'wait_for_witness' }>): string {
  if ('member' in step)
    return `${step.action === 'drain_nlb_host' ? 'drain' : 'start'} nlb_host ${writeName(step.member)}`;
  return `move group ${writeName(step.group.name)} to ${writeName(step.to)}${step.action === 'move_member' ? ' quick' : ''}`;
}

/** Performs steps one after the other, and returns them. */
export function performGuestSteps(run: PlanRun, steps: readonly GuestStep[]): readonly GuestStep[] {
  for (const step of steps) {
    if (step.action !== 'wait_for_witness') perform(run, [actionOf(step)]);
    run.wait();
  }
  return steps;
}

export function startsAfter(steps: readonly GuestStep[]): readonly GuestStep[] {
  return steps.flatMap((step) => (step.action === 'drain_nlb_host' ? { ...step, action: 'start_nlb_host' } : []));
}

export function rolesOn({ state }: PlanRun, guest: ClusterOfGuests, { name }: VirtualMachine): readonly Group[] {
  if (guest.kind === 'nlb_cluster') return [];
  return guest.groups.filter(
    (role) => ownerOf(state, role) === name && state.get('group', role.name, 'state') === 'online',
  );
}

/** Prefers a member whose node is not taken down later, so that a role moves only once. */
function moveRoles(
  cluster: Cluster,
  run: PlanRun,
  { clusters, laterNodes }: GuestMeasures,
  leaving: readonly VirtualMachine[],
): readonly GuestStep[] {
  const rankOf = ({ group, values }: VirtualMachine): number => {
    const role = cluster.groups.get(group);
    const node = role ? ownerOf(run.state, role).toLowerCase() : values.host?.key;
    return Number(laterNodes.some(({ key }) => key === node));
  };
  return clusters.flatMap((guest) => {
    const targets = membersOf(cluster, guest)
      .filter((member) => !leaving.includes(member))
      .toSorted((left, right) => rankOf(left) - rankOf(right));
    return leaving
      .flatMap((member) => rolesOn(run, guest, member))
      .flatMap((group) => {
        const to = targets.find(({ name }) => run.mayMove(group, name))?.name;
        return to === undefined ? [] : performGuestSteps(run, [{ action: 'move_role', group, to }]);
      });
  });
}

function isDrained({ actions }: PlanRun, { name }: VirtualMachine): boolean {
  const last = actions.findLast(
    ({ phrase }) => phrase.form.endsWith('nlb_host') && nameInSlot(phrase, 'VIRTUAL_MACHINE') === name,
  );
  return last?.phrase.verb === 'drain';
}

/** Drains only members whose NLB clusters all keep their minimum. */
function drainMembers(
  cluster: Cluster,
  run: PlanRun,
  { clusters }: GuestMeasures,
  leaving: readonly VirtualMachine[],
): readonly GuestStep[] {
  const canSpare = (nlb: NlbCluster): boolean => {
    const lost = membersOf(cluster, nlb).filter((member) => leaving.includes(member)).length;
    const present = Number(run.state.get('nlb_cluster', nlb.name, 'present'));
    return clusters.includes(nlb) && present - lost >= nlb.values.minimum;
  };
  const spare = leaving.filter((member) => {
    const own = cluster.nlbClusters.all.filter((nlb) => membersOf(cluster, nlb).includes(member));
    return own.length > 0 && own.every(canSpare) && !isDrained(run, member);
  });
  return performGuestSteps(
    run,
    spare.map(({ name }) => ({ action: 'drain_nlb_host', member: name })),
  );
}

/** Moves the roles of some members to the others, and drains them in NLB. Returns the steps. */
export function relieveMembers(
  cluster: Cluster,
  run: PlanRun,
  guests: GuestMeasures | undefined,
  leaving: readonly VirtualMachine[],
): readonly GuestStep[] {
  return guests ? [...moveRoles(cluster, run, guests, leaving), ...drainMembers(cluster, run, guests, leaving)] : [];
}

/** Performs a step. If it moves a member, the work is first taken off that member. Returns all that was done. */
export function performWithRelief(
  cluster: Cluster,
  run: PlanRun,
  guests: GuestMeasures | undefined,
  step: GuestStep,
): readonly GuestStep[] {
  const relief = step.action === 'move_member' ? relieveMembers(cluster, run, guests, machinesOf(step.group)) : [];
  return [...relief, ...performGuestSteps(run, [step, ...startsAfter(relief)])];
}
