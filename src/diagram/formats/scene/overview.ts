/** The scene of the Overview: nodes by site and rack with their virtual machines and other roles, guest clusters and NLB clusters. */

import { isOtherRole, type ClusterNode, type Group, type VirtualMachine } from '../../../model/elements';
import { membersOf } from '../../../model/guest-clusters';
import { locationOfNode, nestedLocationKinds, type Location } from '../../../model/locations';
import { bytesPerMb, nodeMb } from '../../../model/memory';
import { possibleOwners, shouldRun } from '../../../model/owners';
import { hasTies } from '../../../model/ties';
import { countOf, formatList } from '../../../util/text';
import { ids, machineId, machineClusterId, machineClustersOf, type MachineCluster } from '../../ids';
import type { StateView } from '../../state-view';
import { joinDetails, formatBytes } from '../../labels';
import { unownedContainers, type SceneGraph, type SceneEdge, type SceneInput, type SceneNode } from './scene';

/** Where a virtual machine is drawn. `words`: why it is down, or what it waits for. */
interface Place {
  readonly home: string;
  readonly state: string;
  readonly words?: string;
}

/** More possible owners than this are not named. */
const maxNamed = 2;

function isMeantToRun(machine: VirtualMachine, { cluster }: SceneInput): boolean {
  const group = cluster.groups.get(machine.group);
  return machine.values.state === 'running' && (!group || shouldRun(group));
}

/**
 * Describes a virtual machine whose node is down: it has no other possible owner that is up, or has not failed over
 * yet.
 */
function strandedOn(host: string, machine: VirtualMachine, { cluster, stateView }: SceneInput): Place {
  const home = ids.node(host);
  const group = cluster.groups.get(machine.group);
  const owners = group ? possibleOwners(cluster, group) : cluster.nodes.all.filter(({ name }) => name === host);
  const state = stateView.machineState(machine);
  if (!owners.some((node) => stateView.nodeState(node) !== 'down')) {
    const names = owners.map(({ name }) => name);
    const repaired = names.length > 0 && names.length <= maxNamed ? formatList(names, 'or') : 'a possible owner';
    return { home, state: 'down', words: `down until ${repaired} is repaired` };
  }
  if (state === 'queued')
    return { home, state, words: group && hasTies(group) ? 'waits: TPM or device' : 'waits for memory' };
  if (state === 'anti_affinity_conflict') return { home, state, words: 'waits: anti-affinity' };
  return { home, state: 'down', words: 'down' };
}

function placeOf(machine: VirtualMachine, input: SceneInput): Place {
  const { cluster, stateView } = input;
  const state = stateView.machineState(machine);
  const running = stateView.runsOn(machine);
  if (running !== undefined) return { home: ids.node(running), state };
  const host = stateView.hostOf(machine);
  const node = cluster.nodes.get(host?.toLowerCase());
  if (!node) return { home: unownedContainers.noNode, state };
  if (stateView.nodeState(node) === 'down' && isMeantToRun(machine, input))
    return strandedOn(node.name, machine, input);
  if (state === 'queued' || state === 'anti_affinity_conflict') {
    // A role with a TPM or a device may wait for something else than memory.
    const group = cluster.groups.get(machine.group);
    return { home: group && hasTies(group) ? unownedContainers.noNode : unownedContainers.noRoom, state };
  }
  return { home: ids.node(node.name), state };
}

function machineNode(machine: VirtualMachine, input: SceneInput): SceneNode {
  const { home, state, words } = placeOf(machine, input);
  const { memory } = machine.values;
  const detail = joinDetails(memory === undefined ? undefined : formatBytes(memory), words);
  return { id: machineId(machine), kind: 'virtual_machine', label: machine.name, detail, parent: home, state };
}

function roleNode(role: Group, { stateView }: SceneInput): SceneNode {
  const owner = stateView.ownerOf(role);
  const parent = owner === undefined ? undefined : ids.node(owner);
  const state = stateView.groupState(role);
  return { id: ids.group(role.name), kind: 'group', label: role.name, detail: 'role', parent, state };
}

/** Returns a text such as `guest cluster, 2 members`. */
function serviceWords(service: MachineCluster, members: number): string {
  if (service.kind === 'guest_cluster') return `guest cluster, ${countOf(members, 'member')}`;
  return `NLB cluster, ${countOf(members, 'member')}, ${service.values.minimum} needed`;
}

/** Says which members run on the same node, and which are not running. */
function spreadOf(members: readonly VirtualMachine[], stateView: StateView): string {
  const byHost = new Map<string, string[]>();
  const nowhere: string[] = [];
  for (const machine of members) {
    const host = stateView.runsOn(machine);
    if (host === undefined) nowhere.push(machine.name);
    else byHost.set(host, [...(byHost.get(host) ?? []), machine.name]);
  }
  const together = [...byHost].filter(([, names]) => names.length > 1);
  const parts = [
    ...together.map(([host, names]) => `${formatList(names)} together on ${host}`),
    ...(nowhere.length > 0 ? [`${formatList(nowhere)} not running`] : []),
  ];
  return parts.length === 0 ? 'each on a different node' : parts.join(', ');
}

/** Returns the locations around a node, from the outside in. */
function locationsAround(node: ClusterNode, { cluster }: SceneInput): readonly Location[] {
  return nestedLocationKinds.flatMap((kind) => locationOfNode(cluster, node, kind) ?? []);
}

function locationId({ kind, name }: Location): string {
  return ids[kind](name);
}

/** Returns the number of nodes in each site and rack, by id. */
function zoneCounts(input: SceneInput): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const id of input.cluster.nodes.all.flatMap((node) => locationsAround(node, input).map(locationId))) {
    counts.set(id, (counts.get(id) ?? 0) + 1);
  }
  return counts;
}

/** Returns the site and the rack of a node, in this order. */
function zonesOf(node: ClusterNode, nodesIn: ReadonlyMap<string, number>, input: SceneInput): readonly SceneNode[] {
  return locationsAround(node, input).map((location, index, all) => {
    const { kind, name: label } = location;
    const [id, outer] = [locationId(location), all[index - 1]];
    const detail = `${kind}, ${countOf(nodesIn.get(id) ?? 0, 'node')}`;
    return { id, kind, label, detail, parent: outer && locationId(outer), state: undefined };
  });
}

function hostNode(node: ClusterNode, parent: string | undefined, { stateView }: SceneInput): SceneNode {
  const id = ids.node(node.name);
  const { memory } = node.values;
  const forMachines = formatBytes(Math.max(0, nodeMb(node)) * bytesPerMb);
  return {
    id,
    kind: 'node',
    label: node.name,
    detail: memory === undefined ? 'memory is not declared' : `${formatBytes(memory)}, ${forMachines} for VMs`,
    parent,
    state: stateView.nodeState(node),
  };
}

/** Returns the nodes in the order of the file. Each site and rack comes before its first node. */
function hosts(input: SceneInput): readonly SceneNode[] {
  const nodesIn = zoneCounts(input);
  return input.cluster.nodes.all.flatMap((node) => {
    const zones = zonesOf(node, nodesIn, input);
    return [...zones, hostNode(node, zones.at(-1)?.id, input)];
  });
}

const apartNodes: readonly (readonly [id: string, label: string, words: readonly [one: string, many: string]])[] = [
  [unownedContainers.noRoom, 'Not enough memory', ['has no node', 'have no node']],
  [unownedContainers.noNode, 'Not on any node', ['is not on a node', 'are not on a node']],
];

/** Returns the containers for virtual machines on no node. Their text says how many there are. */
function apart(machines: readonly SceneNode[]): readonly SceneNode[] {
  return apartNodes.flatMap(([id, label, [one, many]]) => {
    const count = machines.filter(({ parent }) => parent === id).length;
    const detail = `${count} of ${countOf(machines.length, 'VM')} ${count === 1 ? one : many}`;
    return count === 0 ? [] : [{ id, kind: 'lane' as const, label, detail, parent: undefined, state: undefined }];
  });
}

/** Returns the state of a guest cluster or NLB cluster. If a member is not running, it is partially online or down. */
function serviceState(
  service: MachineCluster,
  members: number,
  running: number,
  { stateView }: SceneInput,
): string | undefined {
  const state = stateView.serviceState(service);
  const isAvailable = state === undefined ? running > 0 : state === 'serving';
  if (running < members) return isAvailable ? 'partial_online' : 'down';
  return state === 'running' ? 'pending' : state;
}

function serviceNodes(
  service: MachineCluster,
  input: SceneInput,
): { readonly node: SceneNode; readonly edges: SceneEdge[] } {
  const { cluster, stateView } = input;
  const members = membersOf(cluster, service);
  const running = members.filter((machine) => stateView.runsOn(machine) !== undefined).length;
  const id = machineClusterId(service);
  const node: SceneNode = {
    id,
    kind: service.kind,
    label: service.name,
    detail: `${serviceWords(service, members.length)}: ${spreadOf(members, stateView)}`,
    parent: undefined,
    state: serviceState(service, members.length, running, input),
  };
  const edges = members.map((machine): SceneEdge => {
    const to = machineId(machine);
    return { id: `joins:${id}>${to}`, from: id, to, kind: 'joins' };
  });
  return { node, edges };
}

export function overviewScene(input: SceneInput): SceneGraph {
  const machines = input.cluster.virtualMachines.all.map((machine) => machineNode(machine, input));
  const services = machineClustersOf(input.cluster).map((one) => serviceNodes(one, input));
  const roles = input.cluster.groups.all.filter(isOtherRole).map((role) => roleNode(role, input));
  return {
    nodes: [...hosts(input), ...apart(machines), ...machines, ...services.map(({ node }) => node), ...roles],
    edges: services.flatMap(({ edges }) => edges),
  };
}
