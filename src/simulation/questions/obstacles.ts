/**
 * Questions about starts and moves: what prevents a node from taking a group, a resource from coming online there, or
 * a virtual machine from moving there live.
 */
import { isConfiguration, type VirtualMachine } from '../../model/elements';
import { describeNetwork } from '../../model/implied/network';
import { isOnShare } from '../../model/needs/storage';
import { lacksProcessors, logicalProcessorsOf, processorObstacle } from '../../model/processors';
import { hasDevices, missingDevice } from '../../model/ties';
import { countOf } from '../../util/text';
import type { ForNode } from '../../run/placements';
import type { TraceDetails, Rejection } from '../../run/trace';
import type { WaitReason } from '../../run/waits';
import { ruleDetails } from '../rules';
import type { Engine } from '../state/engine';
import type { GroupRun, NodeRun, ResourceRun } from '../state/records';
import type { ResourcePart } from '../structure/groups';
import { cannotAuthenticate, lacksDomain } from './domain';
import { isActive, neededMb, usedMb } from './groups';
import {
  clientLoss,
  hasNetworkFaults,
  inContact,
  linkKey,
  networkOfUnplacedAddress,
  lostProtectedNetwork,
} from './networks';
import { availableMb, freeMb, haveLostContact, isUp, takesGroups, uncommittedMb } from './nodes';
import { whyNotPrimary, type FailoverMode } from './replicas';
import { canUse, describeDisk, hasPathToDisk, lostSharedDisk, missingFile, restrictedShares } from './storage';
import {
  deviceHolders,
  machineWithDevices,
  tieAwayFrom,
  tieRejection,
  tieTexts,
  type DeviceUse,
  type TieRejection,
} from './ties';

/** Checks whether a possible owner has a path to all disks of the group. */
function reachesDisks(engine: Engine, { part }: GroupRun, node: NodeRun): boolean {
  if (engine.faults.paths.size === 0 && !part.hasReplicas) return part.mayTake[node.position] === 1;
  return part.disks.every((disk) => hasPathToDisk(engine, node, disk));
}

/**
 * Checks whether the node is a possible owner of the group and can access its disks, and the file shares, TPM
 * certificates and devices of its virtual machines.
 */
export function canOwnAndAccess(engine: Engine, group: GroupRun, node: NodeRun): boolean {
  if (group.part.mayOwn[node.position] !== 1 || !reachesDisks(engine, group, node)) return false;
  if (whyNotPrimary(engine, group, node) !== undefined || tieRejection(engine, group, node)) return false;
  return restrictedShares(engine, group).every((share) => hasPathToDisk(engine, node, share));
}

/** Returns why a possible owner cannot take the group, whatever its memory; undefined if it can. */
function rejectionFor(
  engine: Engine,
  group: GroupRun,
  node: NodeRun,
  tried: readonly NodeRun[],
  failoverMode: FailoverMode | undefined,
): Rejection | undefined {
  const { owner } = group;
  // SQL Server keeps the possible owners of an availability group up to date.
  if (whyNotPrimary(engine, group, node, failoverMode) !== undefined) return 'not_possible_owner';
  const tie = tieRejection(engine, group, node);
  if (tie !== undefined) return tie;
  // The node does not answer, even before the membership is decided.
  if (owner && isUp(owner) && haveLostContact(engine, owner, node)) return 'isolated';
  if (!reachesDisks(engine, group, node)) return 'no_path';
  return tried.includes(node) ? 'already_tried' : undefined;
}

/** The nodes that anti-affinity keeps a group off: if it has a choice, and always. */
export interface RivalNodes {
  readonly avoided: ReadonlySet<NodeRun>;
  readonly excluded: ReadonlySet<NodeRun>;
}

/** The possible owners of a group that take groups now, by what prevents them from taking this one. */
interface CandidateNodes {
  /** Nothing does. */
  readonly able: readonly NodeRun[];
  readonly lackingMemory: readonly NodeRun[];
  /** Only a group of the same anti-affinity class does. */
  readonly withRival: readonly NodeRun[];
  /** No contact, no path, a TPM or device, or tried already. */
  readonly rejected: readonly ForNode<Rejection>[];
}

/** Returns which nodes can take the group, and why the others cannot. Memory only counts from 2012 on. */
export function candidatesFor(
  engine: Engine,
  group: GroupRun,
  { avoided, excluded }: RivalNodes,
  tried: readonly NodeRun[],
  failoverMode?: FailoverMode,
): CandidateNodes {
  const countsMemory = engine.cluster.profile.placement === 'ranked';
  const needed = neededMb(group);
  const { mayOwn, mayTake, hasReplicas, hasTies } = group.part;
  const rivalCount = avoided.size + excluded.size;
  const isUsual =
    !hasReplicas && !hasTies && engine.faults.paths.size + engine.lostContacts.size + rivalCount + tried.length === 0;
  const able: NodeRun[] = [];
  const lackingMemory: NodeRun[] = [];
  const withRival: NodeRun[] = [];
  const rejected: ForNode<Rejection>[] = [];
  for (const node of engine.nodeList) {
    if (!takesGroups(node)) continue;
    // A shortcut for nearly every node of a large design.
    if (isUsual && mayTake[node.position] === 1 && needed <= uncommittedMb(node)) {
      able.push(node);
      continue;
    }
    if (mayOwn[node.position] !== 1) continue;
    const rejection = rejectionFor(engine, group, node, tried, failoverMode);
    const hasMemory = !countsMemory || needed <= availableMb(group, node);
    const hasRival = rivalCount > 0 && (avoided.has(node) || excluded.has(node));
    if (rejection !== undefined) rejected.push({ node: node.position, value: rejection });
    else if (hasMemory) (hasRival ? withRival : able).push(node);
    else if (!excluded.has(node)) lackingMemory.push(node);
  }
  return { able, lackingMemory, withRival, rejected };
}

/** Rejects the candidates that cannot access the file shares of the group's virtual machines. */
export function reachingShares(engine: Engine, group: GroupRun, candidates: CandidateNodes): CandidateNodes {
  const shares = restrictedShares(engine, group);
  if (shares.length === 0) return candidates;
  const { able, lackingMemory, withRival, rejected } = candidates;
  const hasPaths = (node: NodeRun): boolean => shares.every((share) => hasPathToDisk(engine, node, share));
  const withoutPath = [...able, ...lackingMemory, ...withRival].filter((node) => !hasPaths(node));
  return {
    able: able.filter(hasPaths),
    lackingMemory: lackingMemory.filter(hasPaths),
    withRival: withRival.filter(hasPaths),
    rejected: [...rejected, ...withoutPath.map(({ position }) => ({ node: position, value: 'no_path' as const }))],
  };
}

/** Why a resource cannot come online on a node, with figures if there are any. */
export interface Obstacle {
  readonly text: string;
  /** The reason as a placement would give it, or the kind of obstacle. */
  readonly reason:
    | 'health'
    | 'address'
    | 'network'
    | 'domain'
    | 'not_possible_owner'
    | 'no_path'
    | 'disk'
    | 'file'
    | 'processor'
    | 'too_few_processors'
    | TieRejection
    | 'memory';
  readonly details?: TraceDetails;
}

/** Returns an obstacle if the node has fewer logical processors than the virtual machine has virtual ones. */
export function processorsObstacle(machine: VirtualMachine | undefined, { node }: NodeRun): Obstacle | undefined {
  if (!machine || !lacksProcessors(node, machine)) return undefined;
  return {
    reason: 'too_few_processors',
    text: `${node.name} has ${countOf(logicalProcessorsOf(node.values) ?? 0, 'logical processor')}, but ${machine.name} needs ${machine.values.processors}`,
    details: ruleDetails['enough-processors'],
  };
}

/** Returns an obstacle if a device of the virtual machine is not free on the node. */
export function deviceObstacle(
  engine: Engine,
  machine: VirtualMachine,
  node: NodeRun,
  use: DeviceUse,
): Obstacle | undefined {
  const name = hasDevices(machine) ? missingDevice(node.node, [machine], deviceHolders(engine, node, use)) : undefined;
  if (name === undefined) return undefined;
  const text = `${node.subject.name} has no free device ${name}`;
  return { reason: 'no_device', text, details: ruleDetails['assigned-devices'] };
}

function tieObstacle(engine: Engine, { group, part: { machine } }: ResourceRun, node: NodeRun): Obstacle | undefined {
  if (!group.part.hasTies || !machine) return undefined;
  const tie = tieAwayFrom(engine, group, [machine], node);
  return tie ? { reason: tie, text: tieTexts[tie] } : deviceObstacle(engine, machine, node, 'used');
}

function ownerObstacle({ group }: ResourceRun, node: NodeRun): Obstacle | undefined {
  if (group.part.mayOwn[node.position] === 1) return undefined;
  for (const { machine, startsOnline } of group.part.machines) {
    const obstacle = startsOnline ? processorsObstacle(machine, node) : undefined;
    if (obstacle) return obstacle;
  }
  const { name } = node.subject;
  const isPossible = group.part.owners.keys.has(node.node.key);
  return {
    reason: 'not_possible_owner',
    text: isPossible
      ? `${name} is not connected to a network that role ${group.subject.name} needs`
      : `${name} is not a possible owner of every resource in role ${group.subject.name}`,
  };
}

function diskObstacle(engine: Engine, resource: ResourceRun, node: NodeRun): Obstacle | undefined {
  const { disk } = resource.part;
  if (disk === undefined || canUse(engine, node, disk)) return undefined;
  return hasPathToDisk(engine, node, disk)
    ? { reason: 'disk', text: `disk ${resource.subject.name} is unavailable` }
    : { reason: 'no_path', text: `${node.subject.name} has no path to disk ${resource.subject.name}` };
}

/**
 * Checks whether a node of a guest cluster has lost clients, but no other members: the votes then first decide
 * which of them stay in the cluster.
 */
function hasLostOnlyClients(engine: Engine, node: NodeRun): boolean {
  const { withoutClients } = engine.faults;
  if (withoutClients.size === 0 || !withoutClients.has(node.node.key)) return false;
  const others = engine.nodeList.filter((other) => other !== node);
  return others.every(({ member }) => !member) || others.some((other) => inContact(engine, node, other));
}

/**
 * Returns why an IP address cannot be online on the node: its network has failed there, or the node is not connected to
 * it.
 */
export function addressObstacle(engine: Engine, { part }: ResourceRun, node: NodeRun): Obstacle | undefined {
  const { resource } = part;
  // The first test nearly always fails at once, so most starts do not have to read `resource`.
  if (hasLostOnlyClients(engine, node) && resource.kind === 'ip_address')
    return { reason: 'network', text: `${node.subject.name} has no working client network` };
  const { lostAddresses } = engine.faults;
  if (lostAddresses.size > 0 && lostAddresses.has(linkKey(node.node.key, resource.key)))
    return { reason: 'network', text: `the network of ${resource.name} is unavailable on ${node.subject.name}` };
  const assumed = networkOfUnplacedAddress(engine, node);
  const network = part.network ?? (assumed && resource.kind === 'ip_address' ? assumed : undefined);
  if (!network) return undefined;
  const loss = clientLoss(engine, node, network);
  if (loss === undefined) return undefined;
  const text = `${describeNetwork(network)} is unavailable on ${node.subject.name}`;
  if (loss === 'lost') return { reason: 'network', text };
  const why = loss === 'no-partner' ? ': no other node can confirm its connection' : '';
  return { reason: 'network', text: `${text}${why}`, details: ruleDetails[loss] };
}

/** Returns an obstacle if the resource needs a domain controller to come online, and the node reaches none. */
function domainObstacle(engine: Engine, { part }: ResourceRun, node: NodeRun): Obstacle | undefined {
  if (!lacksDomain(engine, node)) return undefined;
  const isName = part.resource.kind === 'network_name' && cannotAuthenticate(engine, node);
  const hasShare = part.machine !== undefined && isOnShare(engine.cluster, part.machine);
  if (!isName && !hasShare) return undefined;
  const text = `${node.subject.name} reaches no domain controller${hasShare ? ', which its file share needs' : ''}`;
  return { reason: 'domain', text, details: ruleDetails['needs-domain'] };
}

function fileObstacle(engine: Engine, resource: ResourceRun, node: NodeRun): Obstacle | undefined {
  const disk = resource.part.machine ? undefined : lostSharedDisk(engine, resource, node);
  if (disk) return { reason: 'disk', text: `${node.subject.name} cannot access ${describeDisk(disk)}` };
  const text = missingFile(engine, resource.part, node);
  return text === undefined ? undefined : { reason: 'file', text };
}

/** Returns how the processors of another node differ, if a running or saved virtual machine cannot continue there. */
function unsuitableProcessors({ machine }: ResourcePart, one: NodeRun, other: NodeRun): string | undefined {
  const difference = processorObstacle(machine, one.node, other.node);
  if (difference === 'manufacturer') return 'from a different manufacturer';
  return difference && 'of a different generation';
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

/** Checks whether the health check of the resource fails on the node until it is repaired. */
export function isBrokenOn({ brokenBy, brokenOn }: ResourceRun, node: NodeRun): boolean {
  return brokenBy !== undefined || (brokenOn?.has(node) ?? false);
}

/** Checks whether every start of a resource on the node fails, until an administrator repairs it or deletes its saved state. */
export function alwaysFailsOn(resource: ResourceRun, node: NodeRun): boolean {
  return isBrokenOn(resource, node) || savedStateObstacle(resource, node) !== undefined;
}

/** Returns what prevents an offline resource from coming online on the node; undefined if nothing does. */
export function obstacleOf(engine: Engine, resource: ResourceRun, node: NodeRun): Obstacle | undefined {
  if (isBrokenOn(resource, node)) return { reason: 'health', text: 'its health check fails until it is repaired' };
  if (resource.part.addressProblem !== undefined) return { reason: 'address', text: resource.part.addressProblem };
  return (
    ownerObstacle(resource, node) ??
    diskObstacle(engine, resource, node) ??
    fileObstacle(engine, resource, node) ??
    addressObstacle(engine, resource, node) ??
    domainObstacle(engine, resource, node) ??
    savedStateObstacle(resource, node) ??
    processorsObstacle(resource.part.machine, node) ??
    tieObstacle(engine, resource, node) ??
    (resource.part.machine && memoryObstacle(node, resource.part.memoryMb, freeMb(node)))
  );
}

/** Why a group cannot move live to a node; `resource` is the one that lacks a file there. */
interface LiveObstacle {
  readonly text: string;
  readonly why: WaitReason;
  readonly resource?: string;
}

/** Returns an obstacle if the node has lost a protected network of a running virtual machine (KB 4558514). */
export function networkObstacle(engine: Engine, { machines }: GroupRun, node: NodeRun): LiveObstacle | undefined {
  const lost = hasNetworkFaults(engine) ? lostProtectedNetwork(engine, machines.filter(isActive), node) : undefined;
  return lost && { why: 'no_network', text: `${node.subject.name} has lost ${describeNetwork(lost)}` };
}

/** Returns why a TPM or device keeps a group from moving live. Its virtual machine can have started during the migration. */
function tieToSource(engine: Engine, group: GroupRun, to: NodeRun): LiveObstacle | undefined {
  const withDevices = machineWithDevices(group);
  if (withDevices) return { why: 'tied_by_device', text: `${withDevices.name} has an assigned device` };
  const running = group.machines.filter(isActive).flatMap(({ part }) => part.machine ?? []);
  const tie = tieAwayFrom(engine, group, running, to);
  return tie && { why: tie, text: tieTexts[tie] };
}

/**
 * Returns why virtual machines cannot keep running when they move to another node, regardless of memory: no domain
 * controller, a TPM or device, unsuitable processors, or an unavailable network, file or disk; undefined if they can.
 */
export function obstacleBesidesMemory(
  engine: Engine,
  group: GroupRun,
  from: NodeRun,
  to: NodeRun,
): LiveObstacle | undefined {
  const withoutDomain = lacksDomain(engine, from) ? from : lacksDomain(engine, to) && to;
  // A migration in progress has authenticated already.
  if (withoutDomain && !group.live?.task)
    return { why: 'no_domain', text: `${withoutDomain.subject.name} reaches no domain controller` };
  const tie = group.part.hasTies ? tieToSource(engine, group, to) : undefined;
  if (tie) return tie;
  const network = networkObstacle(engine, group, to);
  if (network) return network;
  for (const { part } of group.machines) {
    const difference = unsuitableProcessors(part, from, to);
    if (difference !== undefined)
      return { why: 'other_processors', text: `its processors are ${difference} than those in ${from.subject.name}` };
  }
  for (const { state, part, brokenOn } of group.resources) {
    if (state !== 'online') continue;
    if (brokenOn?.has(to)) return { why: 'failed', text: `${part.subject.name} fails there until it is repaired` };
    const tooFew = processorsObstacle(part.machine, to);
    if (tooFew) return { why: 'too_few_processors', text: tooFew.text };
    if (part.disk && !hasPathToDisk(engine, to, part.disk))
      return { why: 'no_path', text: `${to.subject.name} has no path to disk ${part.subject.name}` };
    const file = missingFile(engine, part, to);
    if (file !== undefined)
      return { why: isConfiguration(part.resource) ? 'dependency' : 'disk', text: file, resource: part.subject.name };
  }
  return undefined;
}

/** Returns why the virtual machines of the group cannot keep running on another node; undefined if they can. */
export function liveObstacle(engine: Engine, group: GroupRun, from: NodeRun, to: NodeRun): LiveObstacle | undefined {
  const needed = usedMb(group);
  const free = freeMb(to);
  if (needed > free) return { why: 'memory', text: `it has ${free} MB of free memory, but ${needed} MB are needed` };
  return obstacleBesidesMemory(engine, group, from, to);
}
