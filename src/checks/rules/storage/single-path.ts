/** The rule `storage/single-path`, explained in docs/rules/storage/single-path.md. */

import { blockHeaderOf } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import type { Storage } from '../../../model/elements';
import { pathNetworksOf } from '../../../model/networks';
import { commonSwitch, isCablingValid, storagePathsOf, wrongCable } from '../../../model/single-paths';
import { elementsIn } from '../../queries/elements';
import type { DeclarationRule, Found } from '../../rule';
import { byAdapterBlock, formatNodes, wrongCableFindings } from '../../single-path-findings';

/** Finds adapters and switches that carry all paths of a node to a storage. */
export const storageSinglePath: DeclarationRule = {
  code: 'storage/single-path',
  severity: 'warning',
  about: ['storage'],
  oncePerPlace: true,
  check: (bound, { cluster }) =>
    elementsIn(bound, 'storage')
      .filter((storage) => hasDeclaredNetworks(cluster, storage) && isCablingValid(cluster))
      .flatMap((storage) => singlePaths(cluster, storage)),
};

function hasDeclaredNetworks({ networks }: Cluster, storage: Storage): boolean {
  const listed = pathNetworksOf(storage);
  return listed.length > 0 && listed.every(({ key }) => networks.get(key));
}

function singlePaths(cluster: Cluster, storage: Storage): readonly Found[] {
  const all = storagePathsOf(cluster, storage);
  const lose = (nodes: string, isPlural: boolean): string =>
    `${nodes} ${isPlural ? 'lose' : 'loses'} storage ${storage.name}`;
  const cables = all.flatMap((paths) => wrongCable(cluster, paths) ?? []);
  const singles = all.flatMap(({ node, adapters: [adapter, second] }) => (adapter && !second ? { node, adapter } : []));
  const others = all.filter(({ node, adapters }) => adapters.length > 1 && !cables.some((one) => one.node === node));
  return [
    ...wrongCableFindings(cluster, cables, lose),
    ...byAdapterBlock(singles).map((group) => ({
      message: `${group[0].adapter.name} is the only path from ${formatNodes(group.map(({ node }) => node))} to storage ${storage.name}.`,
      detail: 'If it or its cable fails, the node loses the storage. Add a second adapter on another switch.',
      place: blockHeaderOf(group[0].adapter),
    })),
    ...cluster.switches.all.flatMap((one) => {
      const nodes = others.filter((paths) => commonSwitch(cluster, paths) === one).map(({ node }) => node);
      if (nodes.length === 0) return [];
      return {
        message: `Switch ${one.name} carries all storage paths: if it fails or restarts, ${lose(formatNodes(nodes), nodes.length > 1)}.`,
        detail: 'Add a second switch.',
        place: blockHeaderOf(one),
      };
    }),
  ];
}
