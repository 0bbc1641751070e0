/** Queries about guest clusters, NLB clusters and guest operating systems. */

import { blockHeaderOf, type Place } from '../../language/declaration';
import type { BoundDeclaration } from '../../model/bind/declaration';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, GuestCluster, NlbCluster, VirtualMachine } from '../../model/elements';
import { startingNode } from '../../model/owners';
import type { Ref } from '../../model/values';
import { elementsIn } from './elements';
import { hasSyntaxErrors, isUnreadable, writtenValueOf } from './syntax';

/** A guest cluster or NLB cluster. */
export type GuestOrNlbCluster = GuestCluster | NlbCluster;

/** Returns the guest clusters and NLB clusters in a declaration whose members can be read. */
export function guestAndNlbClustersIn(bound: BoundDeclaration): readonly GuestOrNlbCluster[] {
  return [...elementsIn(bound, 'guest_cluster'), ...elementsIn(bound, 'nlb_cluster')].filter(
    (team) => !isUnreadable(team, 'members') && team.values.members !== undefined,
  );
}

/** Returns the name for members: nodes of a guest cluster, members of an NLB cluster. */
export function memberNoun({ kind }: GuestOrNlbCluster): 'node' | 'member' {
  return kind === 'guest_cluster' ? 'node' : 'member';
}

/** Returns the names of the members without duplicates. */
export function memberRefs(team: GuestOrNlbCluster): readonly Ref[] {
  return [...new Map((team.values.members ?? []).map((ref) => [ref.key, ref])).values()];
}

/** Returns the host of a virtual machine at the start of a run; undefined if the cluster selects it. */
export function initialHostOf(cluster: Cluster, machine: VirtualMachine): ClusterNode | undefined {
  const group = cluster.groups.get(machine.group);
  return group ? startingNode(cluster, group) : cluster.nodes.get(machine.values.host?.key);
}

/** Returns the place of the list of members. */
export function membersPlace(team: GuestOrNlbCluster): Place {
  return hasSyntaxErrors(team.declaration) ? blockHeaderOf(team) : writtenValueOf(team, 'members');
}

/** A guest operating system, as far as its name is known. */
export interface GuestSystem {
  readonly kind: 'server' | 'client' | 'other';
  /** Year of the corresponding Windows Server release; 0 for versions before Windows 2000 and for other systems. */
  readonly generation: number;
}

const linux = /linux|ubuntu|debian|centos|red ?hat|rhel|suse|sles/;

/** Checks whether a virtual machine runs Linux, by the name of its operating system. */
export function runsLinux({ values }: VirtualMachine): boolean {
  return values.guest_os !== undefined && linux.test(values.guest_os.toLowerCase());
}

interface Known {
  readonly name: RegExp;
  readonly kind: GuestSystem['kind'];
  /** Undefined if the name contains the year. */
  readonly generation?: number;
}

/**
 * Names of operating systems. The first match is used. Client versions have the year of the corresponding server
 * release.
 */
const known: readonly Known[] = [
  { name: linux, kind: 'other', generation: 0 },
  { name: /freebsd/, kind: 'other', generation: 0 },
  { name: /windows nt|\bnt ?4/, kind: 'server', generation: 0 },
  { name: /windows (?:3\.1|95|98|me)\b/, kind: 'client', generation: 0 },
  { name: /windows 2000 professional/, kind: 'client', generation: 2000 },
  { name: /windows (?:server )?(2000|2003|2008|2012|2016|2019|2022|2025)/, kind: 'server' },
  { name: /windows xp/, kind: 'client', generation: 2003 },
  { name: /windows (?:vista|7)\b/, kind: 'client', generation: 2008 },
  { name: /windows (?:8|8\.1)\b/, kind: 'client', generation: 2012 },
  { name: /windows (?:10|11)\b/, kind: 'client', generation: 2016 },
];

/** Finds the operating system for a name such as `Windows Server 2008 R2`; undefined if it is unknown. */
export function guestSystemOf(text: string): GuestSystem | undefined {
  const lower = text.toLowerCase().replaceAll(/[®™]|\s+/g, ' ');
  for (const { name, kind, generation } of known) {
    const found = name.exec(lower);
    if (found) return { kind, generation: generation ?? Number(found[1]) };
  }
  return undefined;
}
