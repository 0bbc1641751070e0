/**
 * `Structure`: what all runs of a design share, computed once. It has a `…Part` for each group, resource, disk, virtual
 * machine and workload.
 */
import { affinityRulesOf, antiAffinitiesOf } from '../../model/affinity';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Disk, VirtualMachine, Workload } from '../../model/elements';
import { guestDisks } from '../../model/guest-clusters';
import { withImpliedVolume, type EffectivePool } from '../../model/implied/volume';
import { sharedVhdKey } from '../../model/needs/shared-vhds';
import { isShareHost, providerKey, type StorageProvider } from '../../model/needs/storage';
import { sharedPlacesOf } from '../../model/needs/unnamed-files';
import { machinesOf, reaches } from '../../model/owners';
import { defaultResiliency, poolsOf } from '../../model/pools';
import { usableReplicaOf } from '../../model/replicas';
import { hasSharePath, isShare } from '../../model/shares';
import { hasDevices } from '../../model/ties';
import { SubjectNumbers } from '../../run/subject-table';
import { subjectOf, type Subject } from '../../run/trace';
import { append } from '../../util/arrays';
import { runToEnd } from '../../util/slices';
import { linkUndeclaredNeeds, needsFinder } from './dependencies';
import { GroupPart, ownersFinder, type DesignLookups, type ResourcePart } from './groups';
import { infrastructureOf, replicaVolumeKey, replicatedDisksOf, type Infrastructure } from './infrastructure';

/** What all runs over a design share, by key; of equal names the first counts, as in the model. */
export interface Structure {
  /** The numbers by which the recorder knows subjects. */
  readonly subjectNumbers: SubjectNumbers;
  /** In the order of the file, by position. */
  readonly nodes: readonly ClusterNode[];
  readonly disks: DiskParts;
  readonly groups: ReadonlyMap<string, GroupPart>;
  /** The groups that have a virtual machine with assigned devices. */
  readonly groupsWithDevices: readonly GroupPart[];
  readonly resources: ReadonlyMap<string, ResourcePart>;
  /** Returns the resource of a disk; undefined if no group has one. */
  diskResource(key: string): ResourcePart | undefined;
  readonly machines: MachineParts;
  readonly workloads: WorkloadParts;
  /** Virtual machines outside any group, on a host of this cluster. */
  readonly localMachines: readonly VirtualMachine[];
  readonly ungroupedDisks: readonly UngroupedDiskPart[];
  readonly pools: readonly EffectivePool[];
  readonly infrastructure: Infrastructure;
  /** Whether there may be a file share that some nodes cannot access. */
  readonly hasRestrictedShares: boolean;
  /** Keys of the groups with automatic failback, by each of their preferred owners, in the order of the file. */
  readonly failsBackTo: ReadonlyMap<string, readonly string[]>;
}

const none: readonly never[] = [];

/** Returns a function for the anti-affinity classes of a group, with their members. */
function classesFinder(cluster: Cluster): DesignLookups['classesOf'] {
  const classesOf = antiAffinitiesOf(cluster);
  const members = new Map<string, string[]>();
  for (const group of cluster.groups.all) {
    for (const { name } of classesOf(group)) append(members, name, group.key);
  }
  return (group) => {
    const classes = classesOf(group);
    return classes.length === 0 ? none : classes.map((own) => ({ ...own, members: members.get(own.name) ?? none }));
  };
}

/** Returns the lookups from which the groups of a design are created. */
function lookupsOf(cluster: Cluster): DesignLookups {
  const nodes = [...byKey(cluster.nodes.all, ({ key }) => key).values()];
  const subjectNumbers = new SubjectNumbers();
  return {
    cluster,
    nodes,
    subjectNumbers,
    machines: machineParts(cluster, subjectNumbers),
    positions: new Map(nodes.map(({ key }, position) => [key, position])),
    disks: diskParts(cluster, nodes, subjectNumbers),
    classesOf: classesFinder(cluster),
    affinityRulesOf: affinityRulesOf(cluster),
    needsOf: needsFinder(cluster),
    ownersOf: ownersFinder(cluster, nodes),
  };
}

/** By key; of equal names the first counts, as in the model. */
function byKey<T>(all: Iterable<T>, keyOf: (one: T) => string): ReadonlyMap<string, T> {
  const map = new Map<string, T>();
  for (const one of all) if (!map.has(keyOf(one))) map.set(keyOf(one), one);
  return map;
}

function resourceParts(groups: Iterable<GroupPart>): ReadonlyMap<string, ResourcePart> {
  const all = new Map<string, ResourcePart>();
  for (const { parts } of groups) {
    for (const part of parts) if (!all.has(part.resource.key)) all.set(part.resource.key, part);
  }
  return all;
}

function localMachines(cluster: Cluster): readonly VirtualMachine[] {
  const outside = cluster.virtualMachines.all.filter(({ group }) => group === '');
  const first = byKey(outside, ({ key }) => key);
  return [...first.values()].filter(({ values }) => cluster.nodes.get(values.host?.key) !== undefined);
}

/** A clustered disk without a resource in any group. */
interface UngroupedDiskPart {
  readonly key: string;
  readonly subject: Subject;
  readonly subjectNumber: number;
}

/**
 * Returns the clustered disks without a resource in any group: witness, Available Storage, Cluster Shared Volumes.
 * Disks that a guest cluster uses do not belong to the host cluster.
 */
function ungroupedDisks(cluster: Cluster, subjectNumbers: SubjectNumbers): readonly UngroupedDiskPart[] {
  const inside = guestDisks(cluster);
  return cluster.disks.all
    .filter(({ key, values }) => values.clustered && !cluster.diskResources.get(key) && !inside.has(key))
    .map(({ key, name }) => {
      const subject = subjectOf('disk', name);
      return { key, subject, subjectNumber: subjectNumbers.numberOf(subject) };
    });
}

function failsBackTo(groups: Iterable<GroupPart>): ReadonlyMap<string, readonly string[]> {
  const byNode = new Map<string, string[]>();
  for (const { group } of groups) {
    const { auto_failback, preferred_owners = [] } = group.values;
    if (!auto_failback) continue;
    for (const node of new Set(preferred_owners.map((one) => one.key))) {
      const keys = byNode.get(node) ?? [];
      keys.push(group.key);
      byNode.set(node, keys);
    }
  }
  return byNode;
}

/** A storage, and the nodes that have a path to it by design. */
export interface StoragePart {
  readonly key: string;
  /** By the position of the node: 1 if it has a path. */
  readonly reachedBy: Uint8Array;
}

/** A disk of the design. A whole storage or the host of a file share is used like a disk that is a file share. */
export interface DiskPart {
  readonly key: string;
  /** Undefined if the disk is not declared. */
  readonly provider: StorageProvider | undefined;
  /** Undefined unless it is a disk of this cluster. */
  readonly subject: Subject | undefined;
  /** The number of that subject in a run. */
  readonly subjectNumber: number | undefined;
  readonly storage: StoragePart | undefined;
  /** The keys of the disks with its files. Files that are somewhere on a storage can be on each of its Cluster Shared Volumes. */
  readonly volumes: readonly string[];
  /** The storage of its replica. */
  readonly replica: StoragePart | undefined;
  /** By the position of the node: 1 if it can use the disk while nothing has failed; undefined without a storage. */
  readonly reachedBy: Uint8Array | undefined;
  /** Whether it is a Cluster Shared Volume, which every node can use that has a path to it. */
  readonly isCsv: boolean;
  /** Whether it is a file share in no group. */
  readonly isShare: boolean;
  /** Key of the group that has a resource for it. */
  readonly group: string | undefined;
}

/** The disks of a design, each created when it is first needed. */
export interface DiskParts {
  /** Finds a disk by its key, or a provider that was given to `ofProvider`. */
  of(key: string): DiskPart;
  ofProvider(provider: StorageProvider): DiskPart;
  /** Returns the shared virtual hard disks on a provider as the members of a guest cluster see them. */
  ofSharedVhds(provider: StorageProvider): DiskPart;
}

/** Returns the disks of a design; `nodes` are all nodes by position. */
function diskParts(cluster: Cluster, nodes: readonly ClusterNode[], subjectNumbers: SubjectNumbers): DiskParts {
  const storages = new Map<string, StoragePart>();
  const disks = new Map<string, DiskPart>();
  const storagePart = (key: string | undefined): StoragePart | undefined => {
    const storage = cluster.storages.get(key);
    if (!storage || storages.has(storage.key)) return storage && storages.get(storage.key);
    const reachedBy = Uint8Array.from(nodes, (node) => (reaches(node, storage) ? 1 : 0));
    const part = { key: storage.key, reachedBy };
    storages.set(storage.key, part);
    return part;
  };
  // In a real cluster, a node can lack one disk of a storage. A Cluster Shared Volume is then redirected.
  const withRealPaths = (disk: Disk | undefined, storage: StoragePart | undefined): StoragePart | undefined => {
    const owners = disk && !disk.values.shared_volume ? cluster.condition?.volumeOwners.get(disk.key) : undefined;
    if (!owners || !storage) return storage;
    const reachedBy = storage.reachedBy.map((path, at) => (owners.includes(nodes[at]?.key ?? '') ? path : 0));
    return { key: storage.key, reachedBy };
  };
  const create = (key: string, provider: StorageProvider | undefined): DiskPart => {
    const disk = provider?.kind === 'disk' ? provider : undefined;
    // Nodes can lose their path to the host of a share as they do that to a storage.
    const storage =
      provider && isShareHost(provider)
        ? { key, reachedBy: new Uint8Array(nodes.length).fill(1) }
        : withRealPaths(disk, storagePart(provider?.kind === 'storage' ? provider.key : disk?.values.storage?.key));
    const replica = disk && storage && storagePart(usableReplicaOf(cluster, disk)?.key);
    // Files that are on a storage, on one or another of its Cluster Shared Volumes, are redirected like these.
    const isOfVolumes = provider?.kind === 'storage' && provider.values.kind !== 'smb' && !cluster.host;
    const isCsv = disk
      ? disk.values.shared_volume && !hasSharePath(cluster, disk.key)
      : isOfVolumes && provider === sharedPlacesOf(cluster).only;
    const other = isCsv || disk?.replica?.isSynchronous ? replica : undefined;
    const subject = disk && cluster.disks.get(key) && subjectOf('disk', disk.name);
    const part = {
      key,
      provider,
      subject,
      subjectNumber: subject && subjectNumbers.numberOf(subject),
      storage,
      volumes: isCsv && !disk ? sharedPlacesOf(cluster).all.map(providerKey) : [key],
      replica,
      reachedBy: other ? other.reachedBy.map((one, at) => one | (storage?.reachedBy[at] ?? 0)) : storage?.reachedBy,
      isCsv,
      isShare: disk ? isShare(cluster, disk) : provider !== undefined && !isCsv,
      group: cluster.diskResources.get(key)?.group,
    };
    disks.set(key, part);
    return part;
  };
  // They never fail by themselves. Each member loses and regains them as it does its path to a file share.
  const createSharedVhds = (key: string, provider: StorageProvider): DiskPart => {
    const reachedBy = new Uint8Array(nodes.length).fill(1);
    const part = {
      key,
      provider,
      subject: undefined,
      subjectNumber: undefined,
      storage: { key, reachedBy },
      volumes: none,
      replica: undefined,
      reachedBy,
      isCsv: false,
      isShare: true,
      group: undefined,
    };
    disks.set(key, part);
    return part;
  };
  return {
    ofSharedVhds: (provider) => disks.get(sharedVhdKey(provider)) ?? createSharedVhds(sharedVhdKey(provider), provider),
    of: (key) => disks.get(key) ?? create(key, (cluster.host ?? cluster).disks.get(key)),
    ofProvider: (provider) => disks.get(providerKey(provider)) ?? create(providerKey(provider), provider),
  };
}

/** A virtual machine, and its number among the subjects of a run. */
export interface MachinePart {
  /** Its position among those with different names, from 0. */
  readonly position: number;
  readonly machine: VirtualMachine;
  readonly subject: Subject;
  readonly subjectNumber: number;
  /** Copied from `machine`, because every run needs them: the boot time in ms, and the workloads. */
  readonly bootTime: number;
  readonly workloads: VirtualMachine['workloads'];
}

/** A workload, with the key of its virtual machine and its number among the subjects of a run. */
export interface WorkloadPart {
  /** Its position among those with different names, from 0. */
  readonly position: number;
  readonly workload: Workload;
  readonly machine: string;
  readonly subject: Subject;
  readonly subjectNumber: number;
}

type MachineParts = ReadonlyMap<string, MachinePart>;

type WorkloadParts = ReadonlyMap<string, WorkloadPart>;

/** Returns the virtual machines of a design by key; of equal names the first counts, as in the model. */
function machineParts(cluster: Cluster, subjectNumbers: SubjectNumbers): MachineParts {
  const all = new Map<string, MachinePart>();
  for (const machine of cluster.virtualMachines.all) {
    if (all.has(machine.key)) continue;
    const subject = subjectOf('virtual_machine', machine.name);
    const subjectNumber = subjectNumbers.numberOf(subject);
    const { workloads, values } = machine;
    all.set(machine.key, {
      position: all.size,
      machine,
      subject,
      subjectNumber,
      bootTime: values.boot_time,
      workloads,
    });
  }
  return all;
}

/** Returns the workloads of a design by key; of equal names the first counts. */
function workloadParts(cluster: Cluster, subjectNumbers: SubjectNumbers): WorkloadParts {
  const all = new Map<string, WorkloadPart>();
  for (const workload of cluster.workloads.all) {
    if (all.has(workload.key)) continue;
    const subject = subjectOf('workload', workload.name);
    all.set(workload.key, {
      position: all.size,
      workload,
      machine: workload.machine,
      subject,
      subjectNumber: subjectNumbers.numberOf(subject),
    });
  }
  return all;
}

/** Returns the pools of a design. The replica of a disk is a volume of the pool that it is in. */
function poolsWithReplicas(cluster: Cluster, nodes: readonly ClusterNode[]): readonly EffectivePool[] {
  return poolsOf(cluster, nodes).map((pool) => {
    const replicas = replicatedDisksOf(cluster)
      .filter(({ other }) => other === pool.storage)
      .map(({ disk }) => ({
        disk: { ...disk, key: replicaVolumeKey(disk.key) },
        resiliency: disk.values.resiliency ?? defaultResiliency(pool),
      }));
    return withImpliedVolume(cluster, { ...pool, volumes: [...pool.volumes, ...replicas] });
  });
}

const known = new WeakMap<Cluster, Structure>();

/** Groups that are created in one slice of some milliseconds. */
const groupsInSlice = 400;

/** Returns what all runs over a cluster share, in slices; computed once for each cluster. */
export function* structureInSlices(cluster: Cluster): Generator<undefined, Structure> {
  const found = known.get(cluster);
  if (found) return found;
  const lookups = lookupsOf(cluster);
  const groups = new Map<string, GroupPart>();
  for (const [position, group] of cluster.groups.all.entries()) {
    const part = new GroupPart(lookups, group, position);
    if (!groups.has(group.key)) groups.set(group.key, part);
    if (position % groupsInSlice === groupsInSlice - 1) yield;
  }
  const resources = resourceParts(groups.values());
  if (groups.size >= groupsInSlice) yield;
  const { subjectNumbers } = lookups;
  const structure: Structure = {
    subjectNumbers,
    nodes: lookups.nodes,
    disks: lookups.disks,
    groups,
    resources,
    diskResource: (key) => resources.get(cluster.diskResources.get(key)?.key ?? ''),
    machines: lookups.machines,
    workloads: workloadParts(cluster, subjectNumbers),
    localMachines: localMachines(cluster),
    ungroupedDisks: ungroupedDisks(cluster, subjectNumbers),
    pools: poolsWithReplicas(cluster, lookups.nodes),
    infrastructure: infrastructureOf(lookups, [...groups.values()]),
    hasRestrictedShares: cluster.storages.all.some(
      ({ values }) => values.kind === 'smb' && (values.nodes ?? values.networks ?? values.switches) !== undefined,
    ),
    groupsWithDevices: [...groups.values()].filter(
      ({ hasTies, group }) => hasTies && machinesOf(group).some(hasDevices),
    ),
    failsBackTo: failsBackTo(groups.values()),
  };
  for (const { parts, position } of groups.values()) {
    for (const part of parts) linkUndeclaredNeeds(cluster, structure, part);
    if (position % groupsInSlice === groupsInSlice - 1) yield;
  }
  known.set(cluster, structure);
  return structure;
}

/** Returns what all runs over a design share, computed at once. */
export function structureOf(cluster: Cluster): Structure {
  return known.get(cluster) ?? runToEnd(structureInSlices(cluster));
}
