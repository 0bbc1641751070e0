/** The rule `storage/single-path`, explained in docs/rules/storage/single-path.md. */

import { blockHeaderOf, findingSubject, type Fix } from '../../../language/declaration';
import { writeName } from '../../../language/tokens';
import { Connectivity, switchesCarrying } from '../../../model/cabling';
import type { Cluster } from '../../../model/cluster';
import type { Adapter, ClusterNode, Network, Storage, Switch } from '../../../model/elements';
import { pathNetworksOf } from '../../../model/networks';
import { commonSwitch, isCablingValid, storagePathsOf, wrongCable } from '../../../model/single-paths';
import { siteOf } from '../../../model/sites';
import { setValueOf } from '../../edits/value-fixes';
import { elementsIn } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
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
      subjects: group.map(({ node }) => findingSubject(node)),
    })),
    ...cluster.switches.all.flatMap((one) => {
      const onSwitch = others.filter((paths) => commonSwitch(cluster, paths) === one);
      const nodes = onSwitch.map(({ node }) => node);
      if (nodes.length === 0) return [];
      return {
        message: `Switch ${one.name} carries all storage paths: if it fails or restarts, ${lose(formatNodes(nodes), nodes.length > 1)}.`,
        detail: 'Add a second switch.',
        place: blockHeaderOf(one),
        fixes: moveAdapter(
          cluster,
          storage,
          one,
          onSwitch.flatMap(({ adapters }) => adapters.slice(-1)),
        ),
      };
    }),
    ...onOneSwitch(
      cluster,
      storage,
      others.filter((paths) => !commonSwitch(cluster, paths)).map(({ node }) => node),
    ),
  ];
}

/** Returns the other switches of the same site to which nodes are connected. */
function switchesBeside(
  cluster: Cluster,
  current: Switch,
  networks: readonly Pick<Network, 'key'>[],
): readonly Switch[] {
  return switchesCarrying(cluster, networks).filter(
    (other) => other !== current && siteOf(cluster, other) === siteOf(cluster, current),
  );
}

/** Returns the other switches that could carry a path to a storage. Only iSCSI and SMB can use any switch. */
export function spareSwitchesFor(cluster: Cluster, { values }: Storage, current: Switch): readonly Switch[] {
  const isEthernet = values.kind === 'iscsi' || values.kind === 'smb';
  return switchesBeside(cluster, current, cluster.networks.all).filter(
    (other) => values.switches?.some(({ key }) => key === other.key) ?? isEthernet,
  );
}

/** Moves one adapter of each node, if all are written in one block. */
function moveAdapter(
  cluster: Cluster,
  storage: Storage,
  current: Switch,
  adapters: readonly Adapter[],
): readonly Fix[] {
  const [adapter] = adapters;
  if (!adapter || adapters.some(({ block }) => block !== adapter.block)) return [];
  return spareSwitchesFor(cluster, storage, current).map(({ name }) => setValueOf(adapter, 'switch', writeName(name)));
}

/** Reports a storage that lists one switch, although these nodes have their paths on several. */
function onOneSwitch(cluster: Cluster, storage: Storage, nodes: readonly ClusterNode[]): readonly Found[] {
  const [key, second] = new Set(storage.values.switches?.map((ref) => ref.key));
  const only = cluster.switches.get(key);
  if (!only || second !== undefined) return [];
  const without = new Connectivity(cluster, (part) => part === only);
  const cutOff = nodes.filter((node) => !without.reachesStorage(node, storage));
  if (cutOff.length === 0) return [];
  return [
    {
      message: `Storage ${storage.name} is only connected to switch ${only.name}, which carries all paths of ${formatNodes(cutOff)}.`,
      detail: 'If it fails or restarts, the nodes lose the storage. Connect the storage to a second switch.',
      place: writtenValueOf(storage, 'switches'),
      fixes: switchesBeside(cluster, only, pathNetworksOf(storage)).map(({ name }) =>
        setValueOf(storage, 'switches', `[${writeName(only.name)}, ${writeName(name)}]`),
      ),
    },
  ];
}
