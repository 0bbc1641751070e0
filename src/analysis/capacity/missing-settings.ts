/** Settings that some nodes lack. An answer corrects them, and buys no node in their place. */
import type { Cluster } from '../../model/cluster';
import { collectionOf } from '../../model/collection';
import type { ClusterNode, Network, Storage } from '../../model/elements';
import { lacksInstalled } from '../../model/installed';
import { adaptersOn, isConnected } from '../../model/networks';
import { isPool } from '../../model/pools';
import { storagesOf } from '../../model/replicas';
import { siteOf } from '../../model/sites';
import type { Ref } from '../../model/values';
import { hasSwitch } from '../../model/virtual-switches';
import { distinct } from '../../util/arrays';

export interface MissingSetting {
  readonly kind: 'feature' | 'virtual_switch' | 'network' | 'storage';
  readonly name: string;
  /** The names of the nodes that lack it. */
  readonly nodes: readonly string[];
}

/** Lists what nodes lack. A network or storage only counts if another node of the same site has it. */
export function missingSettings(cluster: Cluster): readonly MissingSetting[] {
  const { nodes, networks, storages, disks, virtualMachines } = cluster;
  const missing = (kind: MissingSetting['kind'], name: string, has: (node: ClusterNode) => boolean): MissingSetting => {
    const sites = new Set(nodes.all.filter(has).map((node) => siteOf(cluster, node)));
    const isLocal = kind === 'network' || kind === 'storage';
    const lacking = nodes.all.filter((node) => !has(node) && (!isLocal || sites.has(siteOf(cluster, node))));
    return { kind, name, nodes: lacking.map((node) => node.name) };
  };
  const switches = distinct(virtualMachines.all.flatMap(({ values }) => values.virtual_switches ?? []));
  // Without sites, only their storage tells the two sides of a replication apart.
  const sides = disks.all.flatMap((disk) =>
    disk.replica && cluster.sites.all.length === 0 ? storagesOf(cluster, disk) : [],
  );
  return [
    ...['failover_clustering', 'hyper_v'].map((name) =>
      missing('feature', name, (node) => !lacksInstalled(node, 'features', name)),
    ),
    ...switches.map((name) => missing('virtual_switch', name, (node) => hasSwitch(node, name))),
    ...networks.all.map((network) => missing('network', network.name, (node) => isConnected(node, network))),
    ...storages.all
      .filter((storage) => !isPool(storage) && !sides.includes(storage))
      .map(({ name, values }) =>
        missing('storage', name, (node) => values.nodes?.some(({ key }) => key === node.key) ?? true),
      ),
  ].filter((one) => one.nodes.length > 0);
}

function refTo({ name, key, declaration, block }: ClusterNode | Network): Ref {
  return { name, key, place: { declaration, span: block.header } };
}

/** A network is added to the adapters that are cabled to its switches. */
function correctedNode(cluster: Cluster, node: ClusterNode, settings: readonly MissingSetting[]): ClusterNode {
  const namesOf = (kind: MissingSetting['kind']): readonly string[] =>
    settings.flatMap((one) => (one.kind === kind && one.nodes.includes(node.name) ? one.name : []));
  const networks = cluster.networks.all.filter(({ name }) => namesOf('network').includes(name)).map(refTo);
  const adapters = node.adapters.map((adapter) => {
    const added = networks.filter(({ key }) =>
      cluster.nodes.all
        .flatMap((other) => adaptersOn(other, key))
        .some(({ values }) => values.switch?.key === adapter.values.switch?.key),
    );
    return { ...adapter, values: { ...adapter.values, networks: [...(adapter.values.networks ?? []), ...added] } };
  });
  const values = {
    ...node.values,
    features: node.values.features?.concat(namesOf('feature')),
    virtual_switches: node.values.virtual_switches?.concat(namesOf('virtual_switch')),
    networks: node.values.networks?.concat(networks),
  };
  return { ...node, adapters, values };
}

/** Returns the cluster in which the nodes have these settings. */
export function withSettings(cluster: Cluster, settings: readonly MissingSetting[] = []): Cluster {
  if (settings.length === 0) return cluster;
  const correctedStorage = (storage: Storage): Storage => {
    const names = settings.find(({ kind, name }) => kind === 'storage' && name === storage.name)?.nodes ?? [];
    const added = cluster.nodes.all.filter(({ name }) => names.includes(name)).map(refTo);
    return { ...storage, values: { ...storage.values, nodes: storage.values.nodes?.concat(added) } };
  };
  return {
    ...cluster,
    nodes: collectionOf(cluster.nodes.all.map((node) => correctedNode(cluster, node, settings))),
    storages: collectionOf(cluster.storages.all.map(correctedStorage)),
  };
}
