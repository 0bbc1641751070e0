/**
 * The sentence above the Network view: which nodes one switch or adapter can cut off from clients, nodes or storage.
 * Without cabling, it says which networks clients and heartbeats use.
 */

import { Connectivity, storagePaths } from '../../../model/cabling';
import type { Cluster } from '../../../model/cluster';
import type { Adapter, ClusterNode, Network } from '../../../model/elements';
import { adaptersOn, carriesClients, carriesHeartbeats, isConnected } from '../../../model/networks';
import { networksBySwitch, ofClients } from '../../../model/virtual-switches';
import { groupBy } from '../../../util/arrays';
import { memoize } from '../../../util/memoize';
import { formatCount, formatList } from '../../../util/text';
import { cabledStorages } from '../../links';
import type { View } from '../input';

/** The connection of a node to the clients, to the other nodes or to a storage. */
interface Connection {
  readonly node: ClusterNode;
  readonly target: string;
  /** Empty if the design does not say which adapters carry it, or if a network without adapters carries it too. */
  readonly adapters: readonly Adapter[];
  works(connectivity: Connectivity): boolean;
}

function connectionsOf(cluster: Cluster, node: ClusterNode): readonly Connection[] {
  const others = cluster.nodes.all.filter((other) => other !== node);
  const over = (target: string, all: readonly Network[], works: (links: Connectivity, network: Network) => boolean) => {
    const networks = all.filter((network) => isConnected(node, network));
    const teams = networks.map(({ key }) => adaptersOn(node, key));
    const adapters = teams.some((team) => team.length === 0) ? [] : [...new Set(teams.flat())];
    const connection = {
      node,
      target,
      adapters,
      works: (links: Connectivity) => networks.some((one) => works(links, one)),
    };
    return all.length === 0 ? [] : [connection];
  };
  const networks = cluster.networks.all;
  return [
    ...over('the clients', networks.filter(carriesClients), (links, network) => links.reachesOutside(node, network)),
    ...over('the other nodes', others.length === 0 ? [] : networks.filter(carriesHeartbeats), (links, network) =>
      others.some((other) => links.shareNetwork(node, other, network)),
    ),
    ...cabledStorages(cluster).flatMap((storage) => {
      const adapters = storagePaths(node, storage);
      const works = (links: Connectivity): boolean => links.reachesStorage(node, storage);
      return adapters.length === 0 ? [] : [{ node, target: storage.name, adapters, works }];
    }),
  ];
}

/** Returns the subject of a sentence with its verb, such as "H3 depends" or "All 4 nodes depend". */
function nodesThat(connections: readonly Connection[], cluster: Cluster, singular: string, plural: string): string {
  const names = [...new Set(connections.map(({ node }) => node.name))];
  const verb = names.length === 1 ? singular : plural;
  const isAll = names.length === cluster.nodes.all.length;
  if (isAll && names.length === 2) return `Both nodes ${verb}`;
  return `${names.length <= 2 ? formatList(names) : `${isAll ? 'All ' : ''}${formatCount(names.length, 'node')}`} ${verb}`;
}

/** Names the first switch or adapter that alone carries a connection of a node, or says that there is none. */
export function summarizeCabling(cluster: Cluster): View['sentence'] {
  const connections = cluster.nodes.all.flatMap((node) => connectionsOf(cluster, node));
  const intact = new Connectivity(cluster);
  const missing = connections.filter((connection) => !connection.works(intact));
  const target = missing[0]?.target;
  if (target !== undefined) {
    const nodes = nodesThat(
      missing.filter((one) => one.target === target),
      cluster,
      'has',
      'have',
    );
    return { lead: `${nodes} no path to ${target}`, rest: '.' };
  }
  const weakPoints = [
    ...cluster.switches.all.map((failed) => {
      const without = new Connectivity(cluster, (device) => device === failed);
      return { name: `${failed.name} alone`, lost: connections.filter((connection) => !connection.works(without)) };
    }),
    { name: 'a single adapter', lost: connections.filter(({ adapters }) => adapters.length === 1) },
  ].filter(({ lost }) => lost.length > 0);
  const isComplete = connections.length > 0 && connections.every(({ adapters }) => adapters.length > 0);
  const [first] = weakPoints;
  if (!first && !isComplete)
    return { lead: 'Some networks have no adapters', rest: ', so their cables are not shown.' };
  if (!first) return { lead: 'Every node has two paths', rest: '; no single switch or adapter cuts off a node.' };
  const lead = `${nodesThat(first.lost, cluster, 'depends', 'depend')} on ${first.name}`;
  const others = new Set(weakPoints.flatMap(({ lost }) => lost).filter((one) => !first.lost.includes(one))).size;
  if (others > 0) return { lead, rest: `; ${formatCount(others, 'other connection')} can be cut by one failure too.` };
  const hasOthers = isComplete && first.lost.length < connections.length;
  return { lead, rest: hasOthers ? '; the nodes’ other connections have two paths.' : '.' };
}

/** Heartbeats need a second node on the network, unless they are routed between nodes that have no common network. */
function heartbeatNetworks(cluster: Cluster): readonly Network[] {
  const allowed = cluster.networks.all.filter(carriesHeartbeats);
  const isRouted = (node: ClusterNode, other: ClusterNode): boolean =>
    allowed.some((own) => isConnected(other, own)) &&
    !allowed.some((both) => isConnected(node, both) && isConnected(other, both));
  const nodes = cluster.nodes.all;
  if (nodes.length < 2) return allowed;
  return allowed.filter((network) => {
    const [first, second] = nodes.filter((node) => isConnected(node, network));
    return second ?? (first && nodes.some((other) => isRouted(first, other)));
  });
}

/** Returns the networks over which clients reach the cluster or its virtual machines. */
export const clientNetworksOf = memoize((cluster: Cluster): readonly Network[] => {
  const alike = groupBy(cluster.virtualMachines.all, ({ values }) => values.virtual_switches?.join('\n'));
  const ofMachines = [...alike.values()].flatMap(([machine]) => ofClients(networksBySwitch(cluster, machine)).flat());
  return cluster.networks.all.filter((network) => carriesClients(network) || ofMachines.includes(network));
});

/** Names the networks of clients and of heartbeats. */
export function summarizeNetworks(cluster: Cluster): View['sentence'] {
  if (cluster.networks.all.length === 0) return { lead: 'The design has no networks', rest: '.' };
  const namesOf = (some: readonly Network[]): string =>
    some.length > 3 ? formatCount(some.length, 'network') : formatList(some.map(({ name }) => name));
  const clients = clientNetworksOf(cluster);
  const heartbeats = heartbeatNetworks(cluster);
  const alone = (some: readonly Network[]): string => `${namesOf(some)}${some.length === 1 ? ' alone' : ''}`;
  return {
    lead: clients.length === 0 ? 'No network is for clients' : `Clients use ${alone(clients)}`,
    rest: heartbeats.length === 0 ? '; none carries heartbeats.' : `; heartbeats use ${alone(heartbeats)}.`,
  };
}
