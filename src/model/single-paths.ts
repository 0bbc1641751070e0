/** Finds the adapters and switches that alone carry the heartbeats of nodes, or all paths of a node to a storage. */
import { adaptersOf, Connectivity, farEnd, storagePaths, type CablingPart } from './cabling';
import type { Cluster } from './cluster';
import type { Adapter, ClusterNode, Network, Storage, Switch } from './elements';
import { mirrorOf } from './mirrors';
import { carries, carriesHeartbeats, isConnected, pathNetworksOf } from './networks';
import { siteOf } from './sites';

/** The adapters of a node that serve one purpose and have no alternative. */
interface AdapterPaths {
  readonly node: ClusterNode;
  /** The storage that they lead to; undefined for heartbeats. */
  readonly storage: Storage | undefined;
  readonly adapters: readonly Adapter[];
}

/** Returns the adapters with the heartbeats of each node. Nodes that also have a network without adapters are left out. */
export function heartbeatPathsOf({ nodes, networks }: Cluster): readonly AdapterPaths[] {
  const carriers = networks.all.filter(carriesHeartbeats);
  if (nodes.all.length < 2) return [];
  return nodes.all.flatMap((node) => {
    const adapters = node.adapters.filter((adapter) => carriers.some((network) => carries(adapter, network)));
    return adapters.length === 0 || hasOtherPath(node, carriers) ? [] : [{ node, storage: undefined, adapters }];
  });
}

/** Returns the adapters that lead from each node to a storage. Nodes that hold one of its arrays, or also have a network without adapters, are left out. */
export function storagePathsOf(cluster: Cluster, storage: Storage): readonly AdapterPaths[] {
  const arrays = mirrorOf(cluster, storage.key)?.arrays ?? [];
  return cluster.nodes.all.flatMap((node) => {
    if (arrays.some(({ place }) => place === node)) return [];
    const adapters = storagePaths(node, storage);
    return adapters.length === 0 || hasOtherPath(node, pathNetworksOf(storage)) ? [] : [{ node, storage, adapters }];
  });
}

function hasOtherPath(node: ClusterNode, networks: readonly Pick<Network, 'key'>[]): boolean {
  return networks.some((network) => !node.adapterNetworks.has(network.key) && isConnected(node, network));
}

/** Returns the switch that all adapters are connected to, if there is one. */
export function commonSwitch({ switches }: Cluster, { adapters }: AdapterPaths): Switch | undefined {
  const [key, ...others] = new Set(adapters.map(({ values }) => values.switch?.key));
  return others.length === 0 ? switches.get(key) : undefined;
}

/** Several adapters of a node on one switch, of which one could be on another switch. */
export interface MiscabledPaths extends AdapterPaths {
  readonly adapter: Adapter;
  readonly current: Switch;
  readonly proposed: Switch;
  /** The other nodes that have their adapter of this name on the proposed switch. */
  readonly models: readonly ClusterNode[];
}

/** Returns the wrong cables of a design, one for each node and purpose. */
export function miscabledPathsOf(cluster: Cluster): readonly MiscabledPaths[] {
  return [...heartbeatPathsOf(cluster), ...cluster.storages.all.flatMap((one) => storagePathsOf(cluster, one))].flatMap(
    (paths) => wrongCable(cluster, paths) ?? [],
  );
}

/**
 * Returns the cable to move if all paths are on one switch. An adapter that other nodes have on another switch is
 * preferred.
 */
export function wrongCable(cluster: Cluster, paths: AdapterPaths): MiscabledPaths | undefined {
  const current = paths.adapters.length > 1 ? commonSwitch(cluster, paths) : undefined;
  if (!current) return undefined;
  const site = siteOf(cluster, paths.node);
  const switches = cluster.switches.all.filter(
    (one) => one.key !== current.key && [site, undefined].includes(siteOf(cluster, one)),
  );
  const all = adaptersOf(cluster);
  const options = switches.flatMap((proposed) => {
    const connected = all.filter(({ values }) => values.switch?.key === proposed.key);
    const isFree = connected.length === 0 && isSpare(cluster, proposed, current);
    return paths.adapters
      .filter(({ values }) => isFree || values.networks?.every((one) => connected.some((other) => carries(other, one))))
      .map((adapter) => {
        const models = connected.flatMap(({ key, node }) =>
          key === adapter.key ? (cluster.nodes.get(node) ?? []) : [],
        );
        return { ...paths, adapter, current, proposed, models };
      });
  });
  const position = ({ adapter }: MiscabledPaths): number => paths.adapters.indexOf(adapter);
  return options.toSorted((a, b) => b.models.length - a.models.length || position(b) - position(a))[0];
}

/**
 * Checks whether a switch without adapters can be an alternative to `current`: it is not an uplink, and does not depend on
 * `current`.
 */
function isSpare({ switches }: Cluster, { key, values }: Switch, current: Switch): boolean {
  const isUplink = switches.all.some((one) => one.values.uplinks?.some((uplink) => uplink.key === key));
  return !isUplink && (values.uplinks?.some((uplink) => uplink.key !== current.key) ?? true);
}

/** Returns the pairs of nodes that exchange heartbeats only as long as a switch or adapter works. */
export function pairsSeparatedBy(
  cluster: Cluster,
  part: CablingPart,
  nodes: readonly ClusterNode[],
): readonly (readonly [ClusterNode, ClusterNode])[] {
  const carriers = cluster.networks.all.filter(carriesHeartbeats);
  const [whole, without] = [new Connectivity(cluster), new Connectivity(cluster, (one) => one === part)];
  const areJoined = (cabling: Connectivity, one: ClusterNode, other: ClusterNode): boolean =>
    carriers.some((network) => cabling.shareNetwork(one, other, network));
  return nodes.flatMap((one, index) =>
    part.kind === 'adapter' && part.node !== one.key
      ? []
      : (part.kind === 'adapter' ? nodes : nodes.slice(index + 1))
          .filter((other) => other !== one && !areJoined(without, one, other) && areJoined(whole, one, other))
          .map((other) => [one, other] as const),
  );
}

/** Returns the switches that have no path to the outside even while everything works. Their uplinks end in a loop. */
export function cutOffSwitches(cluster: Cluster): readonly Switch[] {
  const cabling = new Connectivity(cluster);
  return cluster.switches.all.filter((one) => cluster.switches.get(one.key) === one && !cabling.leadsOutside(one));
}

/** Checks whether every adapter has declared networks and a cable with two ends, and no uplinks form a loop. */
export function isCablingValid(cluster: Cluster): boolean {
  const isValid = (adapter: Adapter): boolean => hasKnownNetworks(cluster, adapter) && !!farEnd(cluster, adapter);
  return adaptersOf(cluster).every(isValid) && cutOffSwitches(cluster).length === 0;
}

/** Checks whether an adapter lists its networks, and all of them are declared. */
export function hasKnownNetworks({ networks }: Cluster, { values }: Adapter): boolean {
  return values.networks?.every(({ key }) => networks.get(key)) ?? false;
}
