/** What the instructions need to know about the end of a run that has the steps of a recovery. */
import type { Service } from '../../analysis/failures/services';
import type { Cluster } from '../../model/cluster';
import { isAvailabilityGroup, type AvailabilityGroup, type Disk, type Group } from '../../model/elements';
import { quorumSetup } from '../../model/quorum';
import { hasAvailabilityGroup, storagesOf } from '../../model/replicas';
import { siteOf } from '../../model/sites';
import { observedState } from '../../run/observed';
import { endState, type ClusterState } from '../../run/state';
import { replicaSubject } from '../../run/subjects';
import { subjectOf, type Run } from '../../run/trace';
import { distinct } from '../../util/arrays';

/** An availability group with the nodes of its first and its current primary. */
export interface Primary {
  readonly group: AvailabilityGroup;
  readonly first: string;
  readonly now: string;
}

export interface Situation {
  readonly cluster: Cluster;
  readonly restored: readonly Service[];
  /** The nodes that are members of the cluster. */
  readonly running: readonly string[];
  /** Of merged situations, the nodes that are members in at least one. */
  readonly mayRun: readonly string[];
  /** The keys of the nodes that are not `running`, and of the members of guest clusters that do not run. */
  readonly absent: ReadonlySet<string>;
  /** The keys of the nodes that the way back brings in: those that are absent or, once all are back, those that have been. */
  readonly returning: ReadonlySet<string>;
  readonly isWitnessLost: boolean;
  /** It may work again. */
  readonly hasWitnessFailed: boolean;
  readonly primaries: readonly Primary[];
  /** Their replica has become the source. */
  readonly reversedDisks: readonly Disk[];
  /** Roles on another node than at first, except availability groups. */
  readonly movedRoles: readonly Group[];
  /** One of their two copies is outdated. */
  readonly divergedDisks: readonly Disk[];
}

function replicaState(state: ClusterState, replicated: string, holder: string) {
  return state.get('replica', replicaSubject(replicated, holder).name, 'state');
}

export function situationAfter(cluster: Cluster, run: Run, restored: readonly Service[]): Situation {
  const [start, end] = [run.initial, endState(run)];
  const { nodes, disks, groups, resources, guestClusters, virtualMachines } = cluster;
  const running = nodes.all.filter(({ name }) => ['up', 'paused'].includes(String(end.get('node', name, 'state'))));
  const stoppedGuests = guestClusters.all
    .flatMap(({ values }) => values.members?.flatMap(({ key }) => virtualMachines.get(key) ?? []) ?? [])
    .filter(({ name }) => observedState(cluster, end, subjectOf('virtual_machine', name)) !== 'online');
  const { witness } = quorumSetup(cluster);
  const absent = new Set(
    [...nodes.all.filter((node) => !running.includes(node)), ...stoppedGuests].map(({ key }) => key),
  );
  const removed = run.events.flatMap(({ code, subject }) => (code === 'removed' ? subject.name.toLowerCase() : []));
  return {
    cluster,
    restored,
    running: running.map(({ name }) => name),
    mayRun: running.map(({ name }) => name),
    absent,
    returning: absent.size > 0 ? absent : new Set(removed),
    isWitnessLost: witness !== undefined && end.get('witness', witness, 'state') === 'failed',
    hasWitnessFailed: run.events.some(({ subject, to }) => subject.kind === 'witness' && to === 'failed'),
    primaries: resources.all.filter(isAvailabilityGroup).flatMap((group) => {
      const [first, now] = [start, end].map((state) =>
        group.replicas.find(({ name }) => replicaState(state, group.name, name) === 'primary'),
      );
      return first && now ? { group, first: first.name, now: now.name } : [];
    }),
    reversedDisks: disks.all.filter(
      ({ name, replica }) => replica && replicaState(end, name, replica.name) === 'primary',
    ),
    divergedDisks: disks.all.filter(
      (disk) =>
        disk.replica && storagesOf(cluster, disk).some(({ name }) => replicaState(end, disk.name, name) === 'outdated'),
    ),
    movedRoles: groups.all.filter((group) => {
      const [first, now] = [start, end].map((state) => state.get('group', group.name, 'owner'));
      return first !== null && first !== now && !hasAvailabilityGroup(group);
    }),
  };
}

/** Returns a situation that has everything that is lost or moved in one of two with the same primaries. */
export function mergeSituations(one: Situation, other: Situation): Situation {
  return {
    cluster: one.cluster,
    restored: distinct([...one.restored, ...other.restored]),
    running: one.running.filter((name) => other.running.includes(name)),
    mayRun: distinct([...one.mayRun, ...other.mayRun]),
    absent: new Set([...one.absent, ...other.absent]),
    returning: new Set([...one.returning, ...other.returning]),
    isWitnessLost: one.isWitnessLost || other.isWitnessLost,
    hasWitnessFailed: one.hasWitnessFailed || other.hasWitnessFailed,
    primaries: one.primaries,
    reversedDisks: distinct([...one.reversedDisks, ...other.reversedDisks]),
    divergedDisks: distinct([...one.divergedDisks, ...other.divergedDisks]),
    movedRoles: distinct([...one.movedRoles, ...other.movedRoles]),
  };
}

/** Returns the name of the site if some nodes are all of its nodes; otherwise their names. */
export function siteOrNodes(cluster: Cluster, names: readonly string[]): readonly string[] {
  const site = cluster.sites.all.find(({ key }) => {
    const inside = cluster.nodes.all.filter((node) => siteOf(cluster, node) === key);
    return inside.length > 0 && inside.length === names.length && inside.every(({ name }) => names.includes(name));
  });
  return site ? [site.name] : names;
}
