import type { Place } from '../../language/finding';
import type { BoundDeclaration } from '../../model/bind/declaration';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, GuestCluster, NlbCluster, VirtualMachine } from '../../model/elements';
import { startingNode } from '../../model/start';
import type { Ref } from '../../model/values';
import { elementsIn } from '../names/elements';
import { headerOf, isBroken, isUnreadable, writtenValueOf } from '../names/written';

/** A guest cluster or NLB cluster. */
export type GuestTeam = GuestCluster | NlbCluster;

/** Returns the guest clusters and NLB clusters in a declaration whose members can be read. */
export function teamsIn(bound: BoundDeclaration): readonly GuestTeam[] {
  return [...elementsIn(bound, 'guest_cluster'), ...elementsIn(bound, 'nlb_cluster')].filter(
    (team) => !isUnreadable(team, 'members') && team.values.members !== undefined,
  );
}

/** Returns the name for members: nodes of a guest cluster, hosts of an NLB cluster. */
export function guestRoleOf({ kind }: GuestTeam): 'node' | 'host' {
  return kind === 'guest_cluster' ? 'node' : 'host';
}

/** Returns the names of the members without duplicates. */
export function memberRefs(team: GuestTeam): readonly Ref[] {
  return [...new Map((team.values.members ?? []).map((ref) => [ref.key, ref])).values()];
}

/** Returns the host of a virtual machine at the start of a run; undefined if the cluster selects it. */
export function startOf(cluster: Cluster, machine: VirtualMachine): ClusterNode | undefined {
  const group = cluster.groups.get(machine.group);
  return group ? startingNode(cluster, group) : cluster.nodes.get(machine.values.host?.key);
}

/** Returns the place of the list of members. */
export function membersPlace(team: GuestTeam): Place {
  return isBroken(team.declaration) ? headerOf(team) : writtenValueOf(team, 'members');
}
