/** Phrases and thresholds that several rules share. */

import type { Cluster } from '../model/cluster';
import type { ClusterNode, Group } from '../model/elements';
import { possibleOwners } from '../model/owners';
import { shortListOf } from '../util/text';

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

/** Returns `If HostA fails, VM2 cannot start on HostB.`, or `VM2 cannot start.` if there is no other node. */
export function describeFailedStart(cluster: Cluster, group: Group, name: string): string {
  const failover = failoverOf(cluster, group);
  return failover
    ? `If ${failover.from.name} fails, ${name} cannot start on ${failover.to.name}.`
    : `${name} cannot start.`;
}

/** Returns `A, B and C`. From a long list, only the first names and the number of the others. */
export function formatSomeNames(elements: readonly { readonly name: string }[]): string {
  const maxNames = ruleThresholds.namesInSentence;
  const names = elements.map(({ name }) => name);
  return shortListOf(names, names.length <= maxNames ? maxNames : maxNames - 1);
}

/**
 * Thresholds that several rules use, the same for every release. Shares are between 0 and 1. The pages of the rules
 * name their sources.
 */
export const ruleThresholds = {
  /** Memory usage above which the load balancer of Windows moves virtual machines away, in its most aggressive setting. */
  busyShare: 0.6,
  /** A node is far less loaded than another if it has less than this part of its load. Our own choice. */
  unevenPart: 0.5,
  /** Maximum number of hosts in an NLB cluster. */
  nlbHosts: 32,
  /** Minimum number of members with which a guest cluster or NLB cluster survives a failure. */
  fewestMembers: 2,
  /** Number of drive letters. */
  letters: 26,
  /** Drive letters that are never free for clustered volumes: A and B, and one for the DVD drive. */
  lettersTaken: 3,
  /** Maximum number of names in a sentence; the rest is only counted. */
  namesInSentence: 4,
  /** Maximum number of connected virtual machines that each get the same fix. With more, only one of them gets it. */
  machinesOfferedEach: 8,
} as const;
