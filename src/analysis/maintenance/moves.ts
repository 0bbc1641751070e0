/** Moves groups in the run of a plan, and reads from its events what has moved. */
import { writeName } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group } from '../../model/elements';
import { machinesOf } from '../../model/owners';
import type { ClusterState } from '../../run/state';
import type { TraceEvent } from '../../run/trace';
import { isMachineOnline, ownerOf, perform, waitForGroups, type PlanRun } from './plan-run';
import type { MaintenanceMove } from './step';

/** Returns the names of the virtual machines in groups. */
export function machineNames(groups: readonly Group[]): readonly string[] {
  return groups.flatMap(machinesOf).map(({ name }) => name);
}

export function runsMachines({ state }: PlanRun, group: Group): boolean {
  return machineNames([group]).some((name) => isMachineOnline(state, name));
}

export function isOn(state: ClusterState, group: Group, hosts: readonly ClusterNode[]): boolean {
  const owner = ownerOf(state, group);
  return hosts.some(({ name }) => name === owner);
}

export function hasLeft(state: ClusterState, group: Group, hosts: readonly ClusterNode[]): boolean {
  return ownerOf(state, group) !== '' && !isOn(state, group, hosts);
}

export type MoveMode = 'live' | 'quick';

/** Moves a group in the first of some modes that the cluster accepts, and waits. Without a target, the cluster selects one. */
export function tryMove(run: PlanRun, group: Group, modes: readonly MoveMode[], target?: ClusterNode): boolean {
  const mode = modes.find((candidate) => run.mayMove(group, target?.name, candidate));
  if (!mode) return false;
  const before = ownerOf(run.state, group);
  const to = target ? ` to ${writeName(target.name)}` : '';
  const how = machinesOf(group).length > 0 ? ` ${mode}` : '';
  perform(run, [`move group ${writeName(group.name)}${to}${how}`]);
  run.wait(() => ownerOf(run.state, group) !== before);
  if (mode === 'quick') waitForGroups(run, [group]);
  // The next live migration needs the domain.
  run.waitForDomain();
  return ownerOf(run.state, group) !== before;
}

/** Returns the groups that were preempted by others. */
export function preemptedIn({ groups }: Cluster, events: readonly TraceEvent[]): readonly Group[] {
  const names = new Set(events.filter(({ code }) => code === 'preempted').map(({ subject }) => subject.name));
  return [...names].flatMap((name) => groups.get(name.toLowerCase()) ?? []);
}

/** Returns the moves of those virtual machines that now run on another host, or are starting there. */
export function movesOf(
  { groups, virtualMachines }: Cluster,
  state: ClusterState,
  events: readonly TraceEvent[],
  hosts: readonly ClusterNode[],
  machines: readonly string[],
): readonly MaintenanceMove[] {
  const live = new Map<string, number>();
  const stopped = new Map<string, number>();
  const offline = new Map<string, number>();
  const saved = new Set<string>();
  for (const { kind, code, subject, time_ms, from, to, details } of events) {
    const duration = details?.duration_ms;
    if (kind === 'group' && typeof duration === 'number') live.set(subject.name, duration);
    if (kind !== 'resource') continue;
    if (code === 'saving') saved.add(subject.name);
    if (from === 'online' && !stopped.has(subject.name)) stopped.set(subject.name, time_ms);
    if (to === 'online') offline.set(subject.name, time_ms - (stopped.get(subject.name) ?? time_ms));
  }
  return machines.flatMap((machine): readonly MaintenanceMove[] => {
    const element = virtualMachines.get(machine.toLowerCase());
    const group = groups.get(element?.group);
    if (!group || !hasLeft(state, group, hosts)) return [];
    const isStarting = !isMachineOnline(state, machine);
    if (isStarting && state.get('group', group.name, 'state') !== 'pending') return [];
    const ms = isStarting ? 0 : offline.get(machine);
    const stops = saved.has(machine) ? 'saved' : 'restarted';
    const to = ownerOf(state, group);
    return [{ machine, to, mode: ms === undefined ? 'live' : stops, ms: ms ?? live.get(group.name) ?? 0 }];
  });
}
