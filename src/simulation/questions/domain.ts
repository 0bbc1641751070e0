/** Questions about the domain and servers outside the cluster: who reaches them, and what needs a domain controller. */
import { isAtLeast } from '../../language/schema/version';
import type { Server, VirtualMachine } from '../../model/elements';
import { witnessNeedsDomain } from '../../model/quorum';
import { lacksHost } from '../../model/unclustered';
import { firstWithoutDomainAccount } from '../rules';
import type { Engine } from '../state/engine';
import type { NodeRun } from '../state/records';
import { lackSiteLink } from './links';
import { reachesOutside, reachesOverClientNetwork } from './networks';
import { hostOf, isUp } from './nodes';

/** Checks whether a server outside the cluster is up, and the node reaches it. */
export function reachesServer(engine: Engine, node: NodeRun, server: Server): boolean {
  const { devicesDown, connectivity } = engine.infrastructure;
  if (devicesDown.has(server) || lackSiteLink(engine, node.node, server)) return false;
  // A node without declared networks is part of the outside.
  if (engine.cluster.networks.all.length === 0 && !connectivity.isServerConnected(server)) return false;
  return reachesOverClientNetwork(engine, node, (key) => connectivity.reachesServer(node.node, { key }, server));
}

/** Checks whether a domain controller serves, and the node reaches it. */
export function reachesController(engine: Engine, node: NodeRun, controller: Server | VirtualMachine): boolean {
  if (controller.kind === 'server') return reachesServer(engine, node, controller);
  // No run has it, so nothing stops it. The open questions try it on the nodes.
  if (lacksHost(controller)) return true;
  const machine = engine.machines.get(controller.key);
  if (machine?.condition !== 'serving') return false;
  // Even its own node looks for it at the old address.
  const { reconnects } = engine.infrastructure;
  const resource = reconnects.size > 0 ? engine.resources.get(controller.key) : undefined;
  if (resource && reconnects.has(resource)) return false;
  const host = hostOf(engine, machine);
  if (lackSiteLink(engine, node.node, host?.node)) return false;
  return host === node || (!engine.cutOffMachines.has(machine) && reachesOutside(engine, node));
}

/** Checks whether the node reaches no domain controller. In a design that names none, every node does. */
export function lacksDomain({ infrastructure: { withoutDomain } }: Engine, node: NodeRun): boolean {
  return withoutDomain.size > 0 && withoutDomain.has(node);
}

/** Checks whether the node lacks a domain controller in a release whose cluster service and names need one. */
export function cannotAuthenticate(engine: Engine, node: NodeRun): boolean {
  return lacksDomain(engine, node) && !isAtLeast(engine.cluster.version, firstWithoutDomainAccount);
}

/** Checks whether the node cannot connect to a share or cloud witness for lack of a domain controller (rule `witness-needs-domain`). */
export function lacksDomainForWitness(engine: Engine, node: NodeRun): boolean {
  if (!lacksDomain(engine, node) || !witnessNeedsDomain(engine.cluster)) return false;
  return !(node === engine.infrastructure.witnessHolder && isUp(node));
}
