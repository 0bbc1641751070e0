/** Queries about the possible owners of groups, also in guest clusters. */

import type { Related } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
import type { Group, Resource } from '../../model/elements';
import { isConnected, networkOfAddress } from '../../model/networks';
import { ownerListsBy, ownerListsOf, type OwnerList } from '../../model/owners';
import type { Ref } from '../../model/values';
import { ofEach } from '../../util/arrays';
import { formatList } from '../../util/text';
import { writtenValueOf } from './syntax';

/** A node, or a virtual machine that is a member of a guest cluster. */
export interface OwnerCandidate {
  readonly name: string;
  readonly key: string;
}

/**
 * Returns the nodes, or the members of the guest cluster that contains the group; undefined if a member is not
 * declared.
 */
export function ownerCandidatesOf(cluster: Cluster, group: Group): readonly OwnerCandidate[] | undefined {
  if (group.guestCluster === undefined) return cluster.nodes.all;
  const members = cluster.guestClusters.get(group.guestCluster)?.values.members;
  const machines = members?.map((member) => cluster.virtualMachines.get(member.key));
  const declared = machines?.filter((machine) => machine !== undefined);
  return declared?.length === machines?.length ? declared : undefined;
}

/** Returns the possible owners of a group. Undefined if a list contains an undeclared name, which is reported there. */
export function possibleCandidates(cluster: Cluster, group: Group): readonly OwnerCandidate[] | undefined {
  const candidates = ownerCandidatesOf(cluster, group);
  const lists = ownerListsOf(group).map(({ owners }) => owners);
  if (lists.some((owners) => owners.some((owner) => !isDeclaredOwner(cluster, group, owner)))) return undefined;
  return candidates?.filter(({ key }) => lists.every((owners) => owners.some((owner) => owner.key === key)));
}

/** Possible owners of a group, those of them connected to the networks of its IP addresses, and the addresses that exclude others. */
interface ConnectedOwners {
  readonly possible: readonly OwnerCandidate[];
  readonly nodes: readonly OwnerCandidate[];
  readonly addresses: readonly Resource[];
}

/** Returns which possible owners are connected to the networks of the group's IP addresses. */
export function connectedOwners(cluster: Cluster, group: Group): ConnectedOwners {
  if (group.guestCluster !== undefined) return unrestricted;
  const lists = ownerListsBy(group, (resource) => {
    const network = networkOfAddress(cluster, resource);
    return network && cluster.nodes.all.filter((node) => isConnected(node, network));
  });
  if (lists.length === 0) return unrestricted;
  const possible = possibleCandidates(cluster, group) ?? [];
  const isIn = ({ owners }: (typeof lists)[number], key: string): boolean => owners.some((owner) => owner.key === key);
  const narrow = lists.filter((list) => possible.some(({ key }) => !isIn(list, key)));
  return {
    possible,
    nodes: possible.filter(({ key }) => lists.every((list) => isIn(list, key))),
    addresses: [...new Set(narrow.flatMap(({ resources }) => resources))],
  };
}

const unrestricted: ConnectedOwners = { possible: [], nodes: [], addresses: [] };

/** Checks whether the owner is declared: as a node or, for a group of a guest cluster, as any virtual machine. */
export function isDeclaredOwner(cluster: Cluster, group: Group, owner: Ref): boolean {
  const named = group.guestCluster === undefined ? cluster.nodes : cluster.virtualMachines;
  return named.get(owner.key) !== undefined;
}

/** Formats the resources that a list of possible owners belongs to. */
export function formatListResources({ resources }: OwnerList): string {
  return formatList(
    resources.map(({ name }) => name),
    'or',
  );
}

/** Describes where the possible owners of resources are listed. */
export function relatedLists(lists: readonly OwnerList[]): readonly Related[] {
  return ofEach(lists, (list) =>
    list.resources.map((resource) => ({
      place: writtenValueOf(resource, 'possible_owners'),
      message: `${resource.name} lists its possible owners here.`,
    })),
  );
}

/** Words that describe any computer. Virtual machines with these names need not have the same purpose. */
const genericNames: ReadonlySet<string> = new Set([
  'computer',
  'guest',
  'host',
  'machine',
  'new virtual machine',
  'server',
  'srv',
  'test',
  'virtual machine',
  'virtualmachine',
  'vm',
]);

/** A name with a number or letter at its end: `WEB-01`, `Web2`, `DC-A`, `Print Server (3)`. */
const numbered = /^(.*[a-z])[-_. ]*(?:\d+|\(\d+\)|[-_. ][a-z])$/;

/** Returns the part of a name that virtual machines with the same purpose have in common. Undefined if there is no such part. */
export function nameFamilyOf(key: string): string | undefined {
  const stem = numbered.exec(key)?.[1]?.trim();
  return stem === undefined || genericNames.has(stem) ? undefined : stem;
}
