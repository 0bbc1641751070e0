/** The rule `network/single-path`, explained in docs/rules/network/single-path.md. */

import { findingSubject, blockHeaderOf } from '../../../language/declaration';
import { adaptersOf, farEnd, hasAdapters } from '../../../model/cabling';
import type { Cluster } from '../../../model/cluster';
import type { Adapter, ClusterNode, Network } from '../../../model/elements';
import { carriesHeartbeats, isConnected } from '../../../model/networks';
import { heartbeatPathsOf, isCablingValid, pairsSeparatedBy, wrongCable } from '../../../model/single-paths';
import { groupBy } from '../../../util/arrays';
import { setValueOf } from '../../edits/value-fixes';
import { formatSomeNames } from '../../phrases';
import { blockStorageOn } from '../../queries/network-uses';
import { networkLinksOf } from '../../queries/nodes';
import type { DesignRule, Found } from '../../rule';
import { mayMissSome } from '../../queries/unparsed';
import { byAdapterBlock, formatNodes, wrongCableFindings } from '../../single-path-findings';

/** Finds networks, adapters and switches whose failure separates nodes, because nothing else carries their heartbeats. */
export const singlePath: DesignRule = {
  code: 'network/single-path',
  severity: 'warning',
  checkAll: (design) => {
    const { cluster } = design;
    if (mayMissSome(design, 'network')) return [];
    const isCabled = hasAdapters(cluster) && isCablingValid(cluster);
    return [...singleNetworks(cluster), ...(isCabled ? singleParts(cluster) : [])];
  },
};

const partitioned = 'nodes without quorum stop all their roles';

/** Reports single networks without adapters. Networks with adapters are checked by their adapters and switches. */
function singleNetworks(cluster: Cluster): readonly Found[] {
  const cut = new Map<Network, Set<ClusterNode>>();
  const routed = new Set<Network>();
  const networks = cluster.networks.all.filter(carriesHeartbeats);
  for (const { nodes, carriers } of networkLinksOf(cluster)) {
    // Heartbeats between nodes without a common network are routed, over the networks of each.
    const isRouted = carriers.length === 0;
    const ends = isRouted
      ? nodes.map((node) => ({ node, own: networks.filter((one) => isConnected(node, one)) }))
      : [{ node: nodes[0], own: carriers }];
    if (ends.some(({ own }) => own.length === 0)) continue;
    for (const {
      node,
      own: [only, ...others],
    } of ends) {
      if (!only || others.length > 0 || node.adapterNetworks.has(only.key)) continue;
      cut.set(only, new Set([...(cut.get(only) ?? []), ...nodes]));
      if (isRouted) routed.add(only);
    }
  }
  // Routed subnets are parts of one path.
  const paths = groupBy(cut.keys(), (network) => routed.has(network) || network);
  return [...paths.values()].map((path) => {
    const [first, ...others] = path;
    const nodes = path.flatMap((network) => [...(cut.get(network) ?? [])]);
    const subject =
      others.length > 0 ? `${formatSomeNames(path)} are the only path` : `${first.name} is the only network`;
    return {
      message: `${subject} for heartbeats between ${formatNodes(nodes)}.`,
      detail: `If it fails, ${partitioned}. Add a second cluster network, or declare the redundant adapters and switches that carry it.`,
      place: blockHeaderOf(first),
      related: others.map((network) => ({
        place: blockHeaderOf(network),
        message: `${network.name} is here.`,
        canHide: true as const,
      })),
      fixes: cluster.networks.all
        .filter((network) => network.values.role === 'none' && !blockStorageOn(cluster, network))
        .filter((network) => others.length === 0 && nodes.every((node) => isConnected(node, network)))
        .map((network) => setValueOf(network, 'role', 'cluster')),
    };
  });
}

/** Reports wrong cables, then single adapters, then single switches. Later steps leave out the nodes of earlier ones. */
function singleParts(cluster: Cluster): readonly Found[] {
  const cables = heartbeatPathsOf(cluster).flatMap((paths) => wrongCable(cluster, paths) ?? []);
  const wellCabled = cluster.nodes.all.filter((node) => !cables.some((cable) => cable.node === node));
  const adapters = singleAdapters(cluster, wellCabled);
  const redundant = wellCabled.filter((node) => !adapters.some((one) => one.node === node));
  return [
    ...wrongCableFindings(cluster, cables, (nodes, isPlural) => `${nodes} ${isPlural ? 'are' : 'is'} isolated`),
    ...byAdapterBlock(adapters).map((group) => {
      const [{ adapter, others, isOnly }] = group;
      const nodes = formatNodes(group.map(({ node }) => node));
      const peers = isOnly || group.length > 1 ? '' : ` to ${formatNodes(others)}`;
      return {
        message: `${adapter.name} is the only adapter for heartbeats from ${nodes}${peers}.`,
        detail: `If it or its cable fails, ${partitioned}. Add a second adapter.`,
        place: blockHeaderOf(adapter),
        subjects: group.map(({ node }) => findingSubject(node)),
      };
    }),
    ...cluster.switches.all.flatMap((one) => {
      const nodes = pairsSeparatedBy(cluster, one, redundant).flat();
      if (nodes.length === 0) return [];
      return {
        message: `Switch ${one.name} is the only path for heartbeats between ${formatNodes(nodes)}.`,
        detail: `If it fails or restarts, ${partitioned}. Add a second switch, or a direct cable.`,
        place: blockHeaderOf(one),
      };
    }),
  ];
}

interface SingleAdapter {
  readonly adapter: Adapter;
  readonly node: ClusterNode;
  /** The nodes that `node` reaches only through the adapter. */
  readonly others: readonly ClusterNode[];
  /** Whether these are all other nodes. */
  readonly isOnly: boolean;
}

function singleAdapters(cluster: Cluster, nodes: readonly ClusterNode[]): readonly SingleAdapter[] {
  const found: SingleAdapter[] = [];
  for (const adapter of adaptersOf(cluster)) {
    const pairs = pairsSeparatedBy(cluster, adapter, nodes);
    const [node] = pairs[0] ?? [];
    const end = farEnd(cluster, adapter);
    // A direct cable is reported at one of its ends.
    const isReported = end?.kind === 'adapter' && found.some((one) => one.adapter === end.adapter);
    if (!node || isReported) continue;
    found.push({ adapter, node, others: pairs.map(([, other]) => other), isOnly: pairs.length === nodes.length - 1 });
  }
  return found;
}
