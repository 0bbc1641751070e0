/**
 * Watchers: some elements depend on the host cluster without being its resources. Guest clusters and NLB clusters
 * run in virtual machines, and virtual machines outside any group can use clustered disks. An event about
 * what they depend on marks them, and `reactToTask` (consequences.ts) reviews them after the task.
 */
import type { Cluster } from '../../model/cluster';
import { providersOf } from '../../model/needs/storage';
import type { Ref } from '../../model/values';
import type { Engine } from '../state/engine';

/** What has to be reviewed after an event about a subject: guest clusters and NLB clusters by position, and more. */
export interface Watchers {
  readonly guests: readonly number[];
  readonly nlbClusters: readonly number[];
  /** Whether it can affect the disks of virtual machines outside any group. */
  readonly locals: boolean;
}

interface MutableWatchers {
  readonly guests: number[];
  readonly nlbClusters: number[];
  locals: boolean;
}

/**
 * Returns the names that affect the clustered disks of virtual machines outside any group: hosts, disks, their
 * resources and groups.
 */
function namesAffectingLocalDisks(cluster: Cluster): readonly string[] {
  const outside = cluster.virtualMachines.all.filter(({ group }) => group === '');
  return outside.flatMap((machine) =>
    providersOf(cluster, machine).flatMap((disk) => {
      if (disk.kind !== 'disk') return [];
      const resource = cluster.diskResources.get(disk.key);
      if (!resource && !disk.values.shared_volume) return [];
      const all = [disk, resource, cluster.groups.get(resource?.group), cluster.nodes.get(machine.values.host?.key)];
      return all.flatMap((one) => (one ? [one.name] : []));
    }),
  );
}

/**
 * Returns the watchers by the name of the subject. Guest clusters and NLB clusters watch their virtual machines, and
 * the groups and workloads of these.
 */
export function watchersByName(cluster: Cluster): ReadonlyMap<string, Watchers> {
  const names = new Map<string, MutableWatchers>();
  const watchersOf = (name: string): MutableWatchers => {
    const found = names.get(name) ?? { guests: [], nlbClusters: [], locals: false };
    names.set(name, found);
    return found;
  };
  const add = (name: string, kind: 'guests' | 'nlbClusters', position: number): void => {
    const found = watchersOf(name);
    if (found[kind].at(-1) !== position) found[kind].push(position);
  };
  const addMembers = (members: readonly Ref[] | undefined, kind: 'guests' | 'nlbClusters', position: number): void => {
    for (const { key } of members ?? []) {
      const machine = cluster.virtualMachines.get(key);
      if (!machine) continue;
      const group = cluster.groups.get(machine.group);
      const all = [machine, ...(group ? [group] : []), ...machine.workloads];
      for (const { name } of all) add(name, kind, position);
    }
  };
  for (const [position, { values }] of cluster.guestClusters.all.entries())
    addMembers(values.members, 'guests', position);
  for (const [position, { values }] of cluster.nlbClusters.all.entries())
    addMembers(values.members, 'nlbClusters', position);
  for (const name of namesAffectingLocalDisks(cluster)) watchersOf(name).locals = true;
  return names;
}

/** Marks what has to be reviewed after the task, just before an event about a watched subject is added. */
export function markWatchers(engine: Engine, { guests, nlbClusters, locals }: Watchers): void {
  const nextEvent = engine.recorder.log.length + 1;
  if (locals) engine.localDisksMoved = nextEvent;
  for (const position of guests) engine.guests.markAffected(position);
  for (const position of nlbClusters) engine.nlbClusters.markAffected(position);
}
