import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group } from '../../model/elements';
import { possibleOwners } from '../../model/owners';
import { shortListOf } from '../../model/words';
import { figures } from '../figures';

/** The node of a group, and the node to which it fails over. */
interface Failover {
  readonly from: ClusterNode;
  readonly to: ClusterNode;
}

/**
 * Returns the failover to describe in a message: from the owner, or else the first preferred or possible owner, to
 * another possible owner.
 */
function failoverOf(cluster: Cluster, group: Group): Failover | undefined {
  const possible = possibleOwners(cluster, group);
  const { owner, preferred_owners: preferred } = group.values;
  const first = [owner, ...(preferred ?? [])].map((ref) => possible.find((node) => node.key === ref?.key));
  const from = first.find((node) => node !== undefined) ?? possible[0];
  const to = possible.find((node) => node !== from);
  return from && to ? { from, to } : undefined;
}

/** Returns `when HostA fails, VM2 will not start on HostB`, or `VM2 will not start` if there is no other node. */
export function failsToStart(cluster: Cluster, group: Group, name: string): string {
  const failover = failoverOf(cluster, group);
  return failover
    ? `if ${failover.from.name} fails, ${name} cannot start on ${failover.to.name}`
    : `${name} cannot start`;
}

/** Returns `A, B and C`. From a long list, only the first names and the number of the others. */
export function namesOfSome(elements: readonly { readonly name: string }[]): string {
  const most = figures.namesInSentence;
  const names = elements.map(({ name }) => name);
  return shortListOf(names, names.length <= most ? most : most - 1);
}
