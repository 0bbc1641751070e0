/** Questions about networks: which nodes can communicate, and which node has lost a network that clients need. */
import { fabricBlocks } from '../../language/schema/fabric';
import { isAtLeast } from '../../language/schema/version';
import type { Network } from '../../model/elements';
import { attachments, heartbeatNetworks } from '../../model/heartbeats';
import { isImpliedNetwork, describeNetwork } from '../../model/implied/network';
import { carriesClients, carriesHeartbeats, isConnected } from '../../model/networks';
import { ofClients } from '../../model/virtual-switches';
import type { Rejection } from '../../run/trace';
import { firstWithProtectedNetworks, type RuleId } from '../rules';
import type { Engine } from '../state/engine';
import type { GroupRun, MigrationLink, NodeRun, ResourceRun } from '../state/records';
import { lackSiteLink } from './links';
import { isUp } from './nodes';

/** Returns the key of a node's connection to a network in the table of faults. */
export function linkKey(node: string, network: string): string {
  return `${node} ${network}`;
}

/** Checks whether a network and the connection of the node to it work, whatever separates the node from others. */
function works({ faults }: Engine, { node }: NodeRun, network: string): boolean {
  if (faults.networks.has(network)) return false;
  const link = linkKey(node.key, network);
  return !faults.links.has(link) && faults.cabling.get(link) !== 'link';
}

/** Checks whether the switches of a node on a network still lead to the outside, if they did by design. */
function hasUplink({ faults: { cabling } }: Engine, { node }: NodeRun, network: string): boolean {
  return cabling.size === 0 || !cabling.has(linkKey(node.key, network));
}

/** Checks whether two nodes that are both on a network can communicate over it. */
export function shareNetwork(engine: Engine, left: NodeRun, right: NodeRun, key: string): boolean {
  if (!works(engine, left, key) || !works(engine, right, key)) return false;
  if (lackSiteLink(engine, left.node, right.node)) return false;
  const haveUplinks = hasUplink(engine, left, key) && hasUplink(engine, right, key);
  return haveUplinks || engine.infrastructure.connectivity.shareNetwork(left.node, right.node, { key });
}

/** Checks whether a node is connected to a network that works there, even if that leads nowhere. */
export function hasLink(engine: Engine, node: NodeRun, network: Network): boolean {
  const isIsolated = engine.faults.withoutNetworks.has(node.node.key) && carriesHeartbeats(network);
  return !isIsolated && isConnected(node.node, network) && works(engine, node, network.key);
}

/** Returns the fastest cluster network that two nodes can use; an undeclared one if there is none. */
export function linkBetween(engine: Engine, left: NodeRun, right: NodeRun): MigrationLink {
  const { networks } = engine.cluster;
  const other = heartbeatNetworks(engine.cluster, right.node);
  const shared = heartbeatNetworks(engine.cluster, left.node).filter(
    (key) => other.includes(key) && shareNetwork(engine, left, right, key),
  );
  const links = shared.map((network): MigrationLink => ({ network, speed: networks.get(network)?.values.speed ?? 0 }));
  const undeclared = { network: undefined, speed: fabricBlocks.network.attributes.speed.default };
  return links.toSorted((one, other) => other.speed - one.speed)[0] ?? undeclared;
}

/** Checks whether a node is disconnected from every cluster network. */
export function hasNoClusterNetwork(engine: Engine, node: NodeRun): boolean {
  if (engine.faults.withoutNetworks.has(node.node.key)) return true;
  const own = heartbeatNetworks(engine.cluster, node.node);
  return own.length > 0 && !own.some((network) => works(engine, node, network));
}

/** Checks whether there is any network fault at all. */
export function hasNetworkFaults({ faults }: Engine): boolean {
  return (
    faults.networks.size + faults.links.size + faults.cabling.size + faults.siteLinks.size > 0 ||
    faults.withoutNetworks.size > 0 ||
    faults.partitions.length > 0
  );
}

/**
 * Checks whether two running nodes can communicate: over a shared cluster network, or over routers if they share none
 * by design and each has a working network. A node without declared cluster networks is only affected by isolation,
 * partitions and the links between sites.
 */
export function canCommunicate(engine: Engine, left: NodeRun, right: NodeRun): boolean {
  if (left === right || !hasNetworkFaults(engine)) return true;
  const { faults, cluster } = engine;
  if (faults.withoutNetworks.has(left.node.key) || faults.withoutNetworks.has(right.node.key)) return false;
  if (arePartitioned(engine, left, right) || lackSiteLink(engine, left.node, right.node)) return false;
  const own = heartbeatNetworks(cluster, left.node);
  const other = heartbeatNetworks(cluster, right.node);
  if (own.length === 0 || other.length === 0) return true;
  const shared = own.filter((key) => other.includes(key));
  if (shared.length > 0) return shared.some((key) => shareNetwork(engine, left, right, key));
  return own.some((key) => isRouted(engine, left, key)) && other.some((key) => isRouted(engine, right, key));
}

/** Checks whether the cluster services of two running nodes can communicate. */
export function inContact(engine: Engine, left: NodeRun, right: NodeRun): boolean {
  return left === right || (!left.hasServiceCrashed && !right.hasServiceCrashed && canCommunicate(engine, left, right));
}

/** Checks whether a network works on a node and leads to the routers, which a direct cable does not. */
function isRouted(engine: Engine, node: NodeRun, key: string): boolean {
  return works(engine, node, key) && engine.infrastructure.connectivity.reachesOutside(node.node, { key });
}

/** Checks whether a partition separates two nodes. */
export function arePartitioned({ faults }: Engine, left: NodeRun, right: NodeRun): boolean {
  return faults.partitions.some((split) => separates(split.left, split.right, left.node.key, right.node.key));
}

/** Checks whether two nodes are on different sides of a partition. */
function separates(left: ReadonlySet<string>, right: ReadonlySet<string>, a: string, b: string): boolean {
  return (left.has(a) && right.has(b)) || (left.has(b) && right.has(a));
}

/**
 * Checks whether a node has a working network that `leadsThere`: one for clients, or any network if it has none of
 * these. An isolated node has lost all cluster networks.
 */
export function reachesOverClientNetwork(engine: Engine, node: NodeRun, leadsThere: (key: string) => boolean): boolean {
  const { cluster, faults } = engine;
  if (faults.withoutClients.has(node.node.key)) return false;
  const { heartbeats, witness } = attachments(cluster, node.node);
  const isolated = faults.withoutNetworks.has(node.node.key);
  if (witness.length === 0) return !isolated;
  return witness.some((key) => works(engine, node, key) && !(isolated && heartbeats.includes(key)) && leadsThere(key));
}

/** Checks whether a node reaches clients, and a witness that is not a disk. */
export function reachesOutside(engine: Engine, node: NodeRun): boolean {
  const { connectivity } = engine.infrastructure;
  return reachesOverClientNetwork(engine, node, (key) => connectivity.reachesOutside(node.node, { key }));
}

/** Checks whether a partition separates the node alone from the others on a network (rule `partition-cuts-off`). */
function isCutOffFrom(engine: Engine, node: NodeRun, network: Network): boolean {
  if (engine.faults.partitions.length === 0) return false;
  const others = engine.nodeList.filter((other) => other !== node && isConnected(other.node, network));
  return others.length > 1 && others.every((other) => arePartitioned(engine, node, other));
}

/** Why clients cannot reach a node over a network: it has lost the network, or the assumption that says so. */
type NetworkLoss = 'lost' | 'no-partner' | 'partition-cuts-off';

function lossOf(engine: Engine, node: NodeRun, network: Network): NetworkLoss | undefined {
  if (!hasNetworkFaults(engine)) return isConnected(node.node, network) ? undefined : 'lost';
  if (!hasLink(engine, node, network) || !hasUplink(engine, node, network.key)) return 'lost';
  return isCutOffFrom(engine, node, network) ? 'partition-cuts-off' : undefined;
}

/** Checks whether a node is connected to a network that works there. */
export function hasNetwork(engine: Engine, node: NodeRun, network: Network): boolean {
  return lossOf(engine, node, network) === undefined;
}

/**
 * Returns why an IP address in the network cannot be online on the node; undefined if it can. Besides the loss of the
 * network, there is one more case (rule `no-partner`): the node is alone in its client subnet, and all other nodes have
 * lost theirs. The cluster then cannot tell whose connection has failed.
 */
export function clientLoss(engine: Engine, node: NodeRun, network: Network): NetworkLoss | undefined {
  const loss = lossOf(engine, node, network);
  if (loss !== undefined || !hasNetworkFaults(engine)) return loss;
  const forClients = engine.cluster.networks.all.filter(carriesClients);
  const networksOf = (other: NodeRun): readonly Network[] => forClients.filter((one) => isConnected(other.node, one));
  const partners = engine.nodeList
    .filter((other) => other !== node && isUp(other) && inContact(engine, node, other))
    .filter((other) => networksOf(other).length > 0);
  const isShared = partners.some((other) => networksOf(other).some((one) => isConnected(node.node, one)));
  if (isShared || partners.length === 0) return undefined;
  const canConfirm = (other: NodeRun): boolean => networksOf(other).some((one) => hasNetwork(engine, other, one));
  return partners.some(canConfirm) ? undefined : 'no-partner';
}

/** Returns a client network of a node that has lost all of them; only in a design with adapters, or if it is isolated. */
function lostClientNetworks(engine: Engine, node: NodeRun): Network | undefined {
  if (!hasNetworkFaults(engine)) return undefined;
  const { hasAdapters, clientNetworks } = engine.structure.infrastructure;
  const networks =
    hasAdapters || engine.faults.withoutNetworks.has(node.node.key) ? clientNetworks[node.position] : undefined;
  return networks?.some((network) => hasNetwork(engine, node, network)) ? undefined : networks?.[0];
}

/** Returns the network whose faults decide for an IP address that has none of its own. */
export function networkOfUnplacedAddress(engine: Engine, node: NodeRun): Network | undefined {
  if (!hasNetworkFaults(engine)) return undefined;
  const networks = engine.structure.infrastructure.clientNetworks[node.position];
  return networks?.find(isImpliedNetwork) ?? lostClientNetworks(engine, node);
}

/**
 * Returns the first network of a virtual machine that the node has lost; `networks` are those of each of its virtual
 * switches. A switch is on the network that the node is connected to: switches in different sites may have the same
 * name. Nodes that never had the network are excluded by design (structure/groups.ts). Without a virtual
 * switch, a virtual machine uses the client networks of its node.
 */
export function firstLostNetwork(
  engine: Engine,
  networks: readonly (readonly Network[])[],
  node: NodeRun,
): Network | undefined {
  if (!hasNetworkFaults(engine)) return undefined;
  if (networks.length === 0) return lostClientNetworks(engine, node);
  const isLost = (network: Network): boolean => isConnected(node.node, network) && !hasNetwork(engine, node, network);
  for (const some of networks) {
    const lost = some.find(isLost);
    if (lost) return lost;
  }
  return undefined;
}

/** Checks whether clients may be unable to reach some node: after a network fault, or by design. */
export function mayLackClients(engine: Engine): boolean {
  return hasNetworkFaults(engine) || engine.structure.infrastructure.withoutClients.size > 0;
}

/** Checks whether some node is isolated, or has no client network by design. */
export function hasNodeWithoutClientNetworks({ faults, structure }: Engine): boolean {
  return faults.withoutNetworks.size > 0 || structure.infrastructure.withoutClients.size > 0;
}

/** Checks whether a node has no client network even without a fault. */
export function neverHasClients({ structure }: Engine, { node }: NodeRun): boolean {
  return structure.infrastructure.withoutClients.has(node.key);
}

/**
 * Returns a network that clients need and that the node has lost or never had. `networks` are those of each virtual
 * switch of a virtual machine; a role has none.
 */
export function missingClientNetwork(
  engine: Engine,
  networks: readonly (readonly Network[])[],
  node: NodeRun,
): Network | undefined {
  const needed = networks.length > 0 ? networks.flat() : engine.cluster.networks.all;
  const absent = neverHasClients(engine, node) ? needed.find(carriesClients) : undefined;
  return absent ?? firstLostNetwork(engine, ofClients(networks), node);
}

/** Returns `HV-01 has lost network LAN`, or that the node never had a way to clients. */
export function describeMissingNetwork(engine: Engine, node: NodeRun, network: Network): string {
  const lack = neverHasClients(engine, node) ? 'no network that leads to clients' : `lost ${describeNetwork(network)}`;
  return `${node.subject.name} has ${lack}`;
}

/**
 * Returns the first network whose loss makes virtual machines leave the node; undefined if there is none, or if the
 * version does not monitor them.
 */
export function lostProtectedNetwork(
  engine: Engine,
  machines: readonly ResourceRun[],
  node: NodeRun,
): Network | undefined {
  if (!hasNetworkFaults(engine) || !isAtLeast(engine.cluster.version, firstWithProtectedNetworks)) return undefined;
  for (const { part } of machines) {
    const lost =
      part.machine?.values.protected_network && firstLostNetwork(engine, part.networks(engine.cluster), node);
    if (lost) return lost;
  }
  return undefined;
}

/** Why a group avoids a node that could take it. */
interface Drawback {
  readonly rejection: Rejection;
  readonly rule: RuleId;
  readonly text: string;
}

/** Returns why a group avoids a node that could take it; undefined if it does not. */
export function drawbackOf(engine: Engine, { machines }: GroupRun, node: NodeRun): Drawback | undefined {
  const lost = lostProtectedNetwork(engine, machines, node);
  if (!lost) return undefined;
  const text = `${node.subject.name} has lost ${describeNetwork(lost)}`;
  return { rejection: 'no_network', rule: 'leaves-lost-network', text };
}

const noDrawbacks: ReadonlyMap<NodeRun, Drawback> = new Map();

/** Returns the nodes that the group avoids, if there are others. */
export function avoidedNodes(
  engine: Engine,
  group: GroupRun,
  nodes: readonly NodeRun[],
): ReadonlyMap<NodeRun, Drawback> {
  // Every drawback needs a network fault, and this is asked for each placement.
  if (!hasNetworkFaults(engine)) return noDrawbacks;
  let avoided: Map<NodeRun, Drawback> | undefined;
  for (const node of nodes) {
    const drawback = drawbackOf(engine, group, node);
    if (drawback) avoided = (avoided ?? new Map<NodeRun, Drawback>()).set(node, drawback);
  }
  return avoided && avoided.size < nodes.length ? avoided : noDrawbacks;
}
