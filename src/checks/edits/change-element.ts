/** The result of an edit that the user has asked for, and the change of a role's owner. */

import type { Edit } from '../../language/declaration';
import { writeName } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group, VirtualMachine } from '../../model/elements';
import { nodeMb } from '../../model/memory';
import { startingNode } from '../../model/owners';
import { unclusteredMb } from '../../model/unclustered';
import { groupMbAtStart } from '../queries/load';
import { setAttribute } from './text';

/** An edit that the user has asked for, or the reason why it is not possible. */
export type DesignEdit =
  | {
      /** What the edit does, as a sentence. */
      readonly summary: string;
      readonly edits: readonly Edit[];
      /** The element that was added. */
      readonly subject?: { readonly kind: 'node' | 'group' | 'disk'; readonly name: string };
      /** Ids of the new elements, such as `node:HV-03`. */
      readonly added?: readonly string[];
    }
  | { readonly refused: string };

/** Returns the nodes that are up, the one with the most free memory first. Groups that the cluster places by load do not count. */
export function nodesByFreeMemory(cluster: Cluster): { readonly node: ClusterNode; freeMb: number }[] {
  const usedMb = new Map<string | undefined, number>();
  for (const group of cluster.groups.all) {
    const key = startingNode(cluster, group)?.key;
    usedMb.set(key, (usedMb.get(key) ?? 0) + groupMbAtStart(group));
  }
  const outsideMb = unclusteredMb(cluster);
  return cluster.nodes.all
    .filter(({ values }) => values.state === 'up')
    .map((node) => ({ node, freeMb: nodeMb(node) - outsideMb(node) - (usedMb.get(node.key) ?? 0) }))
    .sort((one, other) => other.freeMb - one.freeMb);
}

/** Lets a role, or a virtual machine outside any group, start on another node. */
export function changeOwner(role: Group | VirtualMachine, node: ClusterNode): DesignEdit {
  const edit = setAttribute(role, role.kind === 'group' ? 'owner' : 'host', writeName(node.name));
  return { summary: `${role.name} now starts on ${node.name}.`, edits: [edit] };
}
