/** Nodes on which a role cannot run because it has no IP address for their network. */

import type { Cluster } from '../../model/cluster';
import type { Group } from '../../model/elements';
import { carriesClients, isConnected, networkOfAddress } from '../../model/networks';
import { formatList, formatSome } from '../../util/text';
import type { OwnerCandidate } from './owners';

/**
 * Says which address a role lacks, and what to change. `excluded`: nodes that are not connected to the networks of its
 * addresses. Of several sites, one is named. Undefined if no such node has a network for clients.
 */
export function missingAddressOf(
  cluster: Cluster,
  group: Group,
  excluded: readonly OwnerCandidate[],
): { readonly problem: string; readonly remedy: string } | undefined {
  const nodes = excluded.flatMap(({ key }) => cluster.nodes.get(key) ?? []);
  const usable = cluster.networks.all.filter(
    (one) => carriesClients(one) && nodes.some((node) => isConnected(node, one)),
  );
  const used = usable.find((one) => group.resources.some((resource) => networkOfAddress(cluster, resource) === one));
  const [first] = usable;
  if (!first) return undefined;
  const network = used ?? first;
  const there = nodes.filter((node) => isConnected(node, network));
  const names = formatSome(there.map(({ name }) => name));
  if (used)
    return {
      problem: `${group.name} cannot run on ${names}, because it also needs an IP address outside ${used.name}`,
      remedy: 'join its addresses with “or” in depends_on',
    };
  const choices = usable.filter((one) => there.every((node) => isConnected(node, one))).map(({ name }) => name);
  return {
    problem: `${group.name} cannot run on ${names}, because it has no IP address in network ${formatList(choices, 'or')}`,
    remedy: 'add one, and join the addresses with “or” in depends_on',
  };
}

/** Like `missingAddressOf`, as one sentence or an empty text. */
export function describeMissingAddress(cluster: Cluster, group: Group, excluded: readonly OwnerCandidate[]): string {
  const missing = missingAddressOf(cluster, group, excluded);
  return missing ? `${missing.problem}: ${missing.remedy}.` : '';
}
