/**
 * The state of an element as its users experience it. The recorded state can lag behind: a role is still "online" in the
 * events that follow the loss of its node, and while its virtual machine boots or is paused. Debugger expressions
 * read this state. Displays read `status/`, which also knows the outages that the cluster has not noticed yet.
 */

import type { Cluster } from '../model/cluster';
import {
  isOtherRole,
  isVirtualMachine,
  servicesBesideMachines,
  type Group,
  type GuestCluster,
  type VirtualMachine,
} from '../model/elements';
import { findGroup, guestOf, membersOf } from '../model/guest-clusters';
import { shouldRun } from '../model/owners';
import { servingIn } from './applications';
import { isRecorded, notRecorded, type ClusterState } from './state';
import { hasItsDisks, holderOfReplica, roleState } from './subjects';
import type { StateProperty, StateValue, Subject, SubjectKind } from './trace';

function read(state: ClusterState, kind: SubjectKind, name: string, property: StateProperty): string | undefined {
  const value = state.get(kind, name, property);
  return typeof value === 'string' && value !== '' ? value : undefined;
}

/** States of a virtual machine in which its guest operating system runs. */
const running: ReadonlySet<string> = new Set(['online', 'starting', 'cut_off', 'unmonitored']);

/** Returns `down` or `cut_off` if the owner of a group cannot serve it; undefined if it can. */
function ownerProblem(cluster: Cluster, state: ClusterState, group: Group): string | undefined {
  if (!isRecorded(state, group)) return undefined;
  const owner = read(state, 'group', group.name, 'owner');
  if (owner === undefined) return 'down';
  const member = guestOf(cluster, group) && cluster.virtualMachines.get(owner.toLowerCase());
  if (!member) return read(state, 'node', owner, 'state') === 'down' ? 'down' : undefined;
  const own = machineState(cluster, state, member);
  if (own === 'cut_off') return own;
  return own === 'online' || own === 'unmonitored' || own === notRecorded ? undefined : 'down';
}

function guestSystemState(state: ClusterState, name: string): string {
  const guest = read(state, 'virtual_machine', name, 'state') ?? 'stopped';
  if (guest === 'serving') return 'online';
  return guest === 'stopped' ? 'down' : guest;
}

/** A saved run does not say where a virtual machine is if it does not know its role. */
export function isMachineRecorded(cluster: Cluster, state: ClusterState | undefined, machine: VirtualMachine): boolean {
  const group = cluster.groups.get(machine.group);
  return isRecorded(state, machine) && (!group || isRecorded(state, group));
}

function machineState(cluster: Cluster, state: ClusterState, machine: VirtualMachine): string {
  if (!isMachineRecorded(cluster, state, machine)) return notRecorded;
  const { name, values } = machine;
  const group = cluster.groups.get(machine.group);
  const isWanted = values.state === 'running' && (!group || shouldRun(group));
  const guest = guestSystemState(state, name);
  if (!group) return guest === 'down' && !isWanted ? 'offline' : guest;
  const own = read(state, 'resource', name, 'state') ?? 'offline';
  if (own !== 'online' && !isRecorded(state, { kind: 'resource', name })) return guest;
  if (own === 'offline' && !isWanted) return own;
  const status = read(state, 'group', group.name, 'status');
  if (status !== undefined) return status;
  if (ownerProblem(cluster, state, group)) return 'down';
  if (own === 'online') return guest;
  if (own !== 'offline') return own === 'failed' ? own : 'pending';
  const whole = read(state, 'group', group.name, 'state');
  return whole === 'pending' || whole === 'offline' || whole === 'failed' ? whole : 'down';
}

/** A scale-out file server without its disk is down, like a virtual machine without one; its clients do reach it. */
function stateForClients(state: ClusterState, { name }: Group, recorded: StateValue): StateValue {
  const seen = roleState(recorded, state.get('group', name, 'reachable'));
  return seen === 'cut_off' && state.get('group', name, 'reason') === 'disk' ? 'down' : seen;
}

/** A role is online only while all of its virtual machines are available. */
function groupState(cluster: Cluster, state: ClusterState, group: Group): string {
  const own = read(state, 'group', group.name, 'state') ?? 'offline';
  if (own === 'offline' && !shouldRun(group)) return own;
  const forClients = stateForClients(state, group, own);
  if (forClients !== own) return String(forClients);
  const problem = read(state, 'group', group.name, 'status') ?? ownerProblem(cluster, state, group);
  if (problem !== undefined) return problem;
  const machines = group.resources.filter(isVirtualMachine).filter(({ values }) => values.state === 'running');
  const states = machines
    .map((machine) => machineState(cluster, state, machine))
    .filter((seen) => seen !== notRecorded);
  const [first] = states;
  if (first !== undefined && first !== 'online' && states.every((one) => one === first)) return first;
  if (own !== 'online' || states.every((one) => one === 'online')) return own;
  return states.every((one) => running.has(one)) && states.includes('starting') ? 'starting' : 'partial_online';
}

function resourceState(cluster: Cluster, state: ClusterState, name: string): string | undefined {
  const resource = cluster.resources.get(name.toLowerCase());
  if (resource && isVirtualMachine(resource)) return machineState(cluster, state, resource);
  const own = read(state, 'resource', name, 'state');
  const group = findGroup(cluster, resource?.group);
  if (!group || own === 'failed' || (own === 'offline' && !shouldRun(group))) return own;
  const forClients = stateForClients(state, group, own ?? null);
  if (forClients !== (own ?? null)) return String(forClients);
  const needsDisks = isOtherRole(group) || servicesBesideMachines(group).some((service) => service === resource);
  const lacksDisk = own === 'online' && needsDisks && !hasItsDisks(cluster, state, { kind: 'resource', name });
  return ownerProblem(cluster, state, group) ?? (lacksDisk ? 'down' : own);
}

function workloadState(cluster: Cluster, state: ClusterState, name: string): string | undefined {
  const own = read(state, 'workload', name, 'state');
  const machine = cluster.virtualMachines.get(cluster.workloads.get(name.toLowerCase())?.machine);
  const host = machine && machineState(cluster, state, machine);
  if (host !== undefined && host !== 'online' && host !== notRecorded && own !== 'failed') return host;
  if (own === 'serving') return 'online';
  return own === 'stopped' ? 'down' : own;
}

function diskState(cluster: Cluster, state: ClusterState, name: string): string | undefined {
  const own = read(state, 'disk', name, 'state');
  const resource = cluster.diskResources.get(name.toLowerCase());
  return own !== 'failed' && resource && resourceState(cluster, state, resource.name) === 'down' ? 'down' : own;
}

/** A replica is down with the storage, node or virtual machine that holds it. */
function replicaState(cluster: Cluster, state: ClusterState, name: string): string | undefined {
  const holder = holderOfReplica(cluster, name);
  const held = holder && observedState(cluster, state, holder);
  return held === 'down' || held === 'failed' ? 'down' : read(state, 'replica', name, 'state');
}

/** A guest cluster is online if all of its roles serve, and partially online if some do. It can run while none does. */
function guestClusterState(cluster: Cluster, state: ClusterState, guest: GuestCluster): string {
  const { name, groups } = guest;
  const recorded = read(state, 'guest_cluster', name, 'state') ?? 'stopped';
  if (recorded === 'stopped') return 'down';
  const wanted = groups.filter((group) => shouldRun(group) && group.resources.length > 0 && isRecorded(state, group));
  const serving = wanted.filter((group) => groupState(cluster, state, group) === 'online');
  if (recorded === 'serving' && serving.length === wanted.length) return 'online';
  if (serving.length > 0) return 'partial_online';
  // It is still recorded as running until it misses its members.
  const members = membersOf(cluster, guest);
  const left = members.filter((member) => running.has(machineState(cluster, state, member)));
  return wanted.length > 0 && 2 * left.length >= members.length ? 'roles_down' : 'down';
}

/** Returns the observed state of an element; undefined if the run has no state for it. */
export function observedState(cluster: Cluster, state: ClusterState, subject: Subject): string | undefined {
  if (!isRecorded(state, subject)) return notRecorded;
  const { kind, name } = subject;
  const recorded = read(state, kind, name, 'state');
  switch (kind) {
    case 'group': {
      const group = findGroup(cluster, name.toLowerCase());
      return group && groupState(cluster, state, group);
    }
    case 'virtual_machine': {
      const machine = cluster.virtualMachines.get(name.toLowerCase());
      return machine && machineState(cluster, state, machine);
    }
    case 'resource':
      return resourceState(cluster, state, name);
    case 'workload':
      return workloadState(cluster, state, name);
    case 'disk':
      return diskState(cluster, state, name);
    case 'replica':
      return replicaState(cluster, state, name);
    case 'guest_cluster': {
      const guest = cluster.guestClusters.get(name.toLowerCase());
      return guest && guestClusterState(cluster, state, guest);
    }
    case 'application': {
      const application = cluster.applications.get(name.toLowerCase());
      return application && (servingIn(cluster, state)(application) ? 'online' : 'down');
    }
    case 'nlb_cluster':
      return recorded === 'serving' ? 'online' : recorded === 'offline' ? 'down' : recorded;
    default:
      return recorded;
  }
}
