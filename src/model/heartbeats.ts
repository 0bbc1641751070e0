/** The heartbeat settings between two nodes, and the time until a missing node is detected. */

import { clusterBlocks } from '../language/schema/cluster';
import { atVersion, isAtLeast } from '../language/schema/version';
import { memoize } from '../util/memoize';
import type { Cluster } from './cluster';
import { isVirtualMachine, attributeItemsOf, type ClusterNode, type Network } from './elements';
import { carriesClients, carriesHeartbeats, isConnected } from './networks';
import { areInDifferentSites } from './sites';
import { networksOfMachine } from './virtual-switches';

/** First release with separate heartbeat settings between sites. */
const firstWithSiteHeartbeats = '2016';

/**
 * 2012 R2 raises its heartbeat thresholds with the first clustered virtual machine. Until then it has those of 2012.
 */
const raisedWithMachines = { in: '2012R2', before: '2012' } as const;

interface Attachments {
  readonly heartbeats: readonly string[];
  /** The networks over which the node reaches a file share or cloud witness. */
  readonly witness: readonly string[];
}

function attachmentsOf(cluster: Cluster, node: ClusterNode): Attachments {
  const all = cluster.networks.all.filter((network) => isConnected(node, network));
  const keysOf = (networks: readonly Network[]): readonly string[] => networks.map(({ key }) => key);
  const clients = all.filter(carriesClients);
  return { heartbeats: keysOf(all.filter(carriesHeartbeats)), witness: keysOf(clients.length > 0 ? clients : all) };
}

const attachmentsByNode = memoize(
  (cluster: Cluster) => new Map(cluster.nodes.all.map((node) => [node.key, attachmentsOf(cluster, node)])),
);

const none: Attachments = { heartbeats: [], witness: [] };

/** Returns the keys of a node's networks, by their traffic. */
export function attachments(cluster: Cluster, node: ClusterNode): Attachments {
  return attachmentsByNode(cluster).get(node.key) ?? none;
}

/** Returns the keys of the networks that carry the heartbeats of a node by design. */
export function heartbeatNetworks(cluster: Cluster, node: ClusterNode): readonly string[] {
  return attachments(cluster, node).heartbeats;
}

/**
 * Returns the keys of the networks of a member of a guest cluster, on the host where it starts: those of its virtual
 * switches, or else those for clients.
 */
function networksOfMember({ hostNodeOf }: Cluster, host: Cluster, member: ClusterNode): readonly string[] {
  const machine = host.virtualMachines.get(member.key);
  if (!machine) return [];
  const stated = host.groups.get(machine.group)?.values.owner ?? machine.values.host;
  const node = hostNodeOf?.(machine) ?? host.nodes.get(stated?.key);
  if (!node) return [];
  const ofSwitches = networksOfMachine(host, machine);
  const networks = ofSwitches.length > 0 ? ofSwitches : host.networks.all.filter(carriesClients);
  return networks.filter((network) => isConnected(node, network)).map(({ key }) => key);
}

function subnetsOf(cluster: Cluster, node: ClusterNode): readonly string[] {
  return cluster.host ? networksOfMember(cluster, cluster.host, node) : heartbeatNetworks(cluster, node);
}

/** Checks whether two nodes share a network that carries heartbeats; networks that are not declared count as shared. */
function sharesSubnet(cluster: Cluster, left: ClusterNode, right: ClusterNode): boolean {
  const own = subnetsOf(cluster, left);
  const other = subnetsOf(cluster, right);
  return own.length === 0 || other.length === 0 || own.some((key) => other.includes(key));
}

/** How a missing node is detected: it misses `threshold` heartbeats that are `delay` ms apart. */
export interface Heartbeat {
  readonly delay: number;
  readonly threshold: number;
}

function clustersMachines({ groups }: Cluster): boolean {
  return groups.all.some(({ resources }) => resources.some(isVirtualMachine));
}

/**
 * Returns how many heartbeats can be missed. 2012 R2 uses the default of 2012 until a virtual machine is clustered, so
 * a cluster without virtual machines, or a guest cluster, never gets the higher one.
 */
function thresholdOf(cluster: Cluster, name: 'same_subnet_threshold' | 'cross_subnet_threshold'): number {
  const { settings, version } = cluster;
  const { default: byVersion } = clusterBlocks.cluster.attributes[name];
  const isGiven = settings !== undefined && attributeItemsOf(settings, name).length > 0;
  if (!isGiven && version === raisedWithMachines.in && !clustersMachines(cluster))
    return atVersion(byVersion, raisedWithMachines.before);
  return settings?.values[name] ?? atVersion(byVersion, version);
}

export type HeartbeatScope = 'same_subnet' | 'cross_subnet' | 'cross_site';

/**
 * Returns which heartbeat settings apply between two nodes: from 2016 on the cross-site settings if their sites differ;
 * otherwise the same-subnet settings if they share a cluster network, else the cross-subnet settings.
 */
export function heartbeatScope(cluster: Cluster, left: ClusterNode, right: ClusterNode): HeartbeatScope {
  if (isAtLeast(cluster.version, firstWithSiteHeartbeats) && areInDifferentSites(cluster, left, right))
    return 'cross_site';
  return sharesSubnet(cluster, left, right) ? 'same_subnet' : 'cross_subnet';
}

export function heartbeatBetween(cluster: Cluster, left: ClusterNode, right: ClusterNode): Heartbeat {
  const scope = heartbeatScope(cluster, left, right);
  const values = cluster.settings?.values;
  const defaults = clusterBlocks.cluster.attributes;
  if (scope === 'cross_site') {
    return {
      delay: values?.cross_site_delay ?? defaults.cross_site_delay.default,
      threshold: values?.cross_site_threshold ?? defaults.cross_site_threshold.default,
    };
  }
  if (scope === 'same_subnet') {
    return {
      delay: values?.same_subnet_delay ?? defaults.same_subnet_delay.default,
      threshold: thresholdOf(cluster, 'same_subnet_threshold'),
    };
  }
  return {
    delay: values?.cross_subnet_delay ?? defaults.cross_subnet_delay.default,
    threshold: thresholdOf(cluster, 'cross_subnet_threshold'),
  };
}

/** Returns the time in ms until a missing node is detected. */
export function detectionTime({ delay, threshold }: Heartbeat): number {
  return delay * threshold;
}

/** Returns whichever of two heartbeat settings detects a missing node sooner. */
export function fasterHeartbeat(left: Heartbeat | undefined, right: Heartbeat): Heartbeat {
  return left && detectionTime(left) <= detectionTime(right) ? left : right;
}
