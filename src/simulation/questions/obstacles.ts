/**
 * Questions about starts and moves: what prevents a resource from coming online on a node, or a virtual machine from
 * moving there live.
 */
import { processorDifference } from '../../model/processors';
import type { DetailValue } from '../../run/trace';
import { ruleDetails } from '../rules';
import type { Engine } from '../state/engine';
import type { GroupRun, NodeRun, ResourceRun } from '../state/records';
import type { ResourcePart } from '../structure/groups';
import { usedMb } from './groups';
import { clientLoss, inContact } from './networks';
import { freeMb } from './nodes';
import { canUse, hasPath, missingFile } from './storage';

/** Why a resource cannot come online on a node, with figures if there are any. */
export interface Obstacle {
  readonly text: string;
  /** The reason as a placement would give it, or the kind of obstacle. */
  readonly reason: 'health' | 'network' | 'not_possible_owner' | 'no_path' | 'disk' | 'file' | 'processor' | 'memory';
  readonly details?: Readonly<Record<string, DetailValue>>;
}

function ownerObstacle({ group }: ResourceRun, node: NodeRun): Obstacle | undefined {
  if (group.part.mayOwn[node.position] === 1) return undefined;
  const { name } = node.subject;
  const isPossible = group.part.owners.keys.has(node.node.key);
  return {
    reason: 'not_possible_owner',
    text: isPossible
      ? `${name} is not connected to a network that group ${group.subject.name} needs`
      : `${name} is not a possible owner of every resource in group ${group.subject.name}`,
  };
}

function diskObstacle(engine: Engine, resource: ResourceRun, node: NodeRun): Obstacle | undefined {
  const { disk } = resource.part;
  if (disk === undefined || canUse(engine, node, disk)) return undefined;
  return hasPath(engine, node, disk)
    ? { reason: 'disk', text: `disk ${resource.subject.name} is unavailable` }
    : { reason: 'no_path', text: `${node.subject.name} has no path to disk ${resource.subject.name}` };
}

/**
 * Checks whether a node of a guest cluster has lost clients, but not the other nodes: they would remove it from the
 * membership.
 */
function hasLostOnlyClients(engine: Engine, node: NodeRun): boolean {
  if (!engine.faults.withoutClients.has(node.node.key)) return false;
  return engine.nodeList.some((other) => other !== node && inContact(engine, node, other));
}

/**
 * Returns why an IP address cannot be online on the node: its network has failed there, or the node is not connected to
 * it.
 */
export function addressObstacle(engine: Engine, { part }: ResourceRun, node: NodeRun): Obstacle | undefined {
  const { network, resource } = part;
  if (resource.kind === 'ip_address' && hasLostOnlyClients(engine, node))
    return { reason: 'network', text: `${node.subject.name} has no working client network` };
  if (!network) return undefined;
  const loss = clientLoss(engine, node, network);
  if (loss === undefined) return undefined;
  const text = `network ${network.name} is unavailable on ${node.subject.name}`;
  if (loss === 'lost') return { reason: 'network', text };
  const why = loss === 'no-partner' ? ': no other node can confirm its connection' : '';
  return { reason: 'network', text: `${text}${why}`, details: ruleDetails[loss] };
}

function fileObstacle(engine: Engine, resource: ResourceRun, node: NodeRun): Obstacle | undefined {
  const text = missingFile(engine, resource.part, node);
  return text === undefined ? undefined : { reason: 'file', text };
}

/** Returns how the processors of another node differ, if a running or saved virtual machine cannot continue there. */
function unsuitableProcessors({ machine }: ResourcePart, one: NodeRun, other: NodeRun): string | undefined {
  const difference = processorDifference(one.node, other.node);
  if (difference === 'manufacturer') return 'from a different manufacturer';
  return difference && !machine?.values.processor_compatibility ? 'of a different generation' : undefined;
}

/**
 * Checks whether the virtual machines of a group can continue on the processors of another node, running or from their
 * saved states.
 */
export function suitsProcessors({ machines }: GroupRun, one: NodeRun, other: NodeRun): boolean {
  return machines.every(({ part }) => unsuitableProcessors(part, one, other) === undefined);
}

function savedStateObstacle({ saved, savedOn, part }: ResourceRun, node: NodeRun): Obstacle | undefined {
  const difference = saved && savedOn ? unsuitableProcessors(part, savedOn, node) : undefined;
  if (difference === undefined || !savedOn) return undefined;
  return {
    reason: 'processor',
    text: `its state was saved on ${savedOn.subject.name}, and the processors of ${node.subject.name} are ${difference}`,
  };
}

/** Returns which nodes can restore the saved virtual machines of a group; undefined if none is saved. */
export function restoresOn({ machines }: GroupRun): ((node: NodeRun) => boolean) | undefined {
  if (!machines.some(({ saved }) => saved)) return undefined;
  return (node) => machines.every((machine) => savedStateObstacle(machine, node) === undefined);
}

/** Returns an obstacle if a virtual machine needs more memory than is free, both in MB. */
export function memoryObstacle(node: NodeRun, needed: number, free: number): Obstacle | undefined {
  if (needed <= free) return undefined;
  return {
    reason: 'memory',
    text: `${node.subject.name} has ${free} MB of free memory, but ${needed} MB are needed`,
    details: { needed_mb: needed, free_mb: free },
  };
}

/** Returns what prevents an offline resource from coming online on the node; undefined if nothing does. */
export function obstacleOf(engine: Engine, resource: ResourceRun, node: NodeRun): Obstacle | undefined {
  if (resource.broken) return { reason: 'health', text: 'its health check fails until it is repaired' };
  return (
    ownerObstacle(resource, node) ??
    diskObstacle(engine, resource, node) ??
    fileObstacle(engine, resource, node) ??
    addressObstacle(engine, resource, node) ??
    savedStateObstacle(resource, node) ??
    (resource.part.machine && memoryObstacle(node, resource.part.memoryMb, freeMb(node)))
  );
}

/** Why a group cannot move live to a node; `resource` is the one that lacks a file there. */
interface LiveObstacle {
  readonly text: string;
  readonly resource?: string;
}

/**
 * Returns why virtual machines cannot keep running when they move to another node, regardless of memory: processors
 * of another manufacturer, or an unavailable file or disk; undefined if they can.
 */
export function hostObstacle(engine: Engine, group: GroupRun, from: NodeRun, to: NodeRun): LiveObstacle | undefined {
  for (const { part } of group.machines) {
    const difference = unsuitableProcessors(part, from, to);
    if (difference !== undefined)
      return { text: `its processors are ${difference} than those in ${from.subject.name}` };
  }
  for (const { state, part } of group.resources) {
    if (state !== 'online') continue;
    if (part.disk && !hasPath(engine, to, part.disk))
      return { text: `${to.subject.name} has no path to disk ${part.subject.name}` };
    const file = missingFile(engine, part, to);
    if (file !== undefined) return { text: file, resource: part.subject.name };
  }
  return undefined;
}

/** Returns why the virtual machines of the group cannot keep running on another node; undefined if they can. */
export function liveObstacle(engine: Engine, group: GroupRun, from: NodeRun, to: NodeRun): LiveObstacle | undefined {
  const needed = usedMb(group);
  const free = freeMb(to);
  if (needed > free) return { text: `it has ${free} MB of free memory, but ${needed} MB are needed` };
  return hostObstacle(engine, group, from, to);
}
