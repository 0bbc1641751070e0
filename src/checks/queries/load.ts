/** Queries about the used and free memory of nodes at the start. */

import type { Edit } from '../../language/declaration';
import { writeName } from '../../language/tokens';
import type { DeclaredElements } from '../../model/bind/declaration';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group } from '../../model/elements';
import { machineMb, nodeMb } from '../../model/memory';
import { nodesThatCanTake, startingMachines } from '../../model/owners';
import { hasTies } from '../../model/ties';
import { memoize } from '../../util/memoize';
import { setAttribute } from '../edits/text';
import type { Checked } from '../facts/types';
import { hasSyntaxErrors } from './syntax';

/** Checks whether a node is up at the start, with a declared amount of memory. */
export function isUpAtStart({ values }: Pick<ClusterNode, 'values'>): boolean {
  return values.state === 'up' && values.memory !== undefined;
}

/** Returns the node that a declaration defines; undefined if an earlier one has the same name. */
export function declaredNodeOf(cluster: Cluster, declared: DeclaredElements['node']): ClusterNode | undefined {
  const node = cluster.nodes.get(declared.key);
  return node?.block === declared.block ? node : undefined;
}

/** Returns the memory in MB used by virtual machines that run on a node at the start. */
export function loadMb({ facts }: Checked, { key }: Pick<ClusterNode, 'key'>): number {
  return facts.loadMb(key)[0] ?? 0;
}

/** Returns the memory in MB that the virtual machines of a group use at the start. */
export const groupMbAtStart = memoize((group: Group): number =>
  startingMachines(group).reduce((total, machine) => total + machineMb(machine), 0),
);

/** Checks whether any virtual machine is on a node at the start. */
export function hostsAnything({ facts }: Checked, { key }: Pick<ClusterNode, 'key'>): boolean {
  return facts.hosts(key).length > 0;
}

/**
 * Returns the other nodes on which a group could start, the one with the most free memory first. `taken`: memory in MB
 * that is already planned for other groups. There are none for a group with a local TPM or a device: memory does not decide.
 */
export function nodesWithFreeMemory(
  design: Checked,
  group: Group,
  from: ClusterNode,
  taken: ReadonlyMap<ClusterNode, number>,
): readonly { readonly node: ClusterNode; readonly freeMb: number }[] {
  if (hasTies(group)) return [];
  return nodesThatCanTake(design.cluster, group)
    .filter((node) => node !== from && isUpAtStart(node))
    .map((node) => ({ node, freeMb: nodeMb(node) - loadMb(design, node) - (taken.get(node) ?? 0) }))
    .sort((one, other) => other.freeMb - one.freeMb);
}

/** Returns the edit that lets a group start on a node; undefined if its declaration has syntax errors. */
export function startOn(group: Group, node: ClusterNode): Edit | undefined {
  return hasSyntaxErrors(group.declaration) ? undefined : setAttribute(group, 'owner', writeName(node.name));
}
