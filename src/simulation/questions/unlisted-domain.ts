/** The worst case for a design that lists no domain controller (`domainLoss`): the last one is wherever a fault is. */
import type { Engine } from '../state/engine';
import type { NodeRun } from '../state/records';
import { hasNetworkFaults, neverHasClients, reachesOutside } from './networks';
import { isUp } from './nodes';

/** Checks whether a fault has cut the node off from all computers outside the cluster. */
export function hasLostOutside(engine: Engine, node: NodeRun): boolean {
  const hasFaults = hasNetworkFaults(engine) || engine.faults.withoutClients.size > 0;
  return hasFaults && !neverHasClients(engine, node) && !reachesOutside(engine, node);
}

function isAnyMachineUnavailable({ infrastructure, cutOffMachines }: Engine): boolean {
  const { stoppedMachines, reconnects } = infrastructure;
  return stoppedMachines.size + cutOffMachines.size > 0 || [...reconnects.keys()].some(({ part }) => part.machine);
}

/** A server that the design does not declare can be in any site or rack, and behind any switch that is not spare. */
function isAnyServerUnavailable(engine: Engine): boolean {
  const { cluster, faults, infrastructure, nodeList, structure } = engine;
  if (faults.locations.size + faults.siteLinks.size > 0) return true;
  const kinds = [...infrastructure.devicesDown.keys()].map(({ kind }) => kind);
  if (kinds.includes('server')) return true;
  if (!kinds.includes('switch')) return false;
  const cabled = cluster.servers.all.filter((server) =>
    structure.infrastructure.connectivity.isServerConnected(server),
  );
  return (
    cabled.some((server) => !infrastructure.connectivity.isServerConnected(server)) ||
    nodeList.some((node) => hasLostOutside(engine, node))
  );
}

/** Checks whether a computer that could be the only domain controller is unavailable. */
export function mayLackController(engine: Engine): boolean {
  return isAnyMachineUnavailable(engine) || isAnyServerUnavailable(engine);
}

/** Returns a member that a fault has taken. It is the worst owner of the witness, because the others have to take over. */
export function memberLostWithDomain(engine: Engine): NodeRun | undefined {
  const { cluster, nodeList } = engine;
  if (!(cluster.host ?? cluster).domainLoss) return undefined;
  return nodeList.find((node) => node.member && (!isUp(node) || node.stopping || hasLostOutside(engine, node)));
}
