/** The recovery options from Hyper-V replicas and backups. They are outside the cluster, so they are calculated and not simulated. */
import { losesSwitches } from '../../model/cabling';
import type { Cluster } from '../../model/cluster';
import {
  replicationOf,
  byPriority,
  copiesOf,
  type Copy,
  type DataOwner,
  dataOwnersOf,
  dataSizesOf,
  destinationOf,
  intervalOf,
  replicasThatFit,
} from '../../model/copies';
import type { Disk, Backup, Group, Server, VirtualMachine } from '../../model/elements';
import { runningMemory } from '../../model/memory';
import { DestroyedData, isDataPlaceUnknown } from '../../model/needs/data';
import { providerKey, storageKeysOf, type StorageProvider } from '../../model/needs/storage';
import { isPool } from '../../model/pools';
import { siteOf } from '../../model/sites';
import { reactionTimeOf } from '../../model/tiers';
import { hasDevices, isRestricted } from '../../model/ties';
import { dependencyKeys } from '../../model/values';
import { isOffByDesign } from '../../run/applications';
import { append, distinct, present, sumBy } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import type { Fault } from '../failures/faults';
import { repairTimeOf } from './timed-runs';
import { type DowntimePart, endless, type MissingFact, sumOfFigures, type RecoveryOption, withMissing } from './option';

/** Returns the time in ms that the longest chain of dependencies in a role needs to come online. */
function startTimeOfRole({ resources }: Group): number {
  const online = new Map<string, number>();
  for (let round = 0, hasChanged = true; hasChanged && round < resources.length; round += 1) {
    hasChanged = false;
    for (const { key, values } of resources) {
      const ms =
        values.online_time + Math.max(0, ...dependencyKeys(values.depends_on).map((other) => online.get(other) ?? 0));
      hasChanged ||= ms !== online.get(key);
      online.set(key, ms);
    }
  }
  return Math.max(0, ...online.values());
}

/** Returns what a virtual machine with its workloads, or another role, needs from power-on until it serves. */
export function startOf(owner: DataOwner): DowntimePart {
  if (owner.kind === 'group') return { kind: 'start', ms: startTimeOfRole(owner) };
  const { values, workloads } = owner;
  const workloads_ms = Math.max(0, ...workloads.map((workload) => workload.values.online_time));
  return { kind: 'start', ms: values.online_time + values.boot_time + workloads_ms };
}

const placesWithData = memoize(
  (cluster: Cluster) => new Set(dataOwnersOf(cluster).flatMap((owner) => [...storageKeysOf(cluster, owner)])),
);

/** Checks whether a virtual machine or role has data on a disk, storage or server. */
export function holdsData(cluster: Cluster, place: Pick<StorageProvider, 'kind' | 'key'>): boolean {
  const keys = placesWithData(cluster);
  const isOnIt = (disk: Disk): boolean => keys.has(disk.key) && disk.values.storage?.key === place.key;
  return keys.has(providerKey(place)) || (place.kind === 'storage' && cluster.disks.all.some(isOnIt));
}

/** A copy that the faults have left, or that they may have left if `missing` is set. */
interface CopyLeft {
  readonly missing?: MissingFact | undefined;
}

function whatIsLeft(destroyed: DestroyedData, copy: Copy): CopyLeft | undefined {
  const { cluster, faults, failed } = destroyed;
  const element = destinationOf(cluster, copy);
  if (!element || failed.has(element)) return undefined;
  if (element.kind === 'virtual_machine') {
    if (destroyed.includes(element)) return undefined;
    return isDataPlaceUnknown(cluster, element) ? { missing: { kind: 'files', element } } : {};
  }
  const mayBeInside = faults.some(({ kind }) => kind === 'site') && siteOf(cluster, element) === undefined;
  const isWithNodes = holdsData(cluster, element) || (element.kind === 'storage' && (isPool(element) || !mayBeInside));
  if (isWithNodes && destroyed.isDestroyed(element)) return undefined;
  return mayBeInside ? { missing: { kind: 'site', element } } : {};
}

/** Bytes that are copied in a ms at 1 Mbit/s. */
const bytesPerMsAndMbps = 125;

/** Returns when the restore of each ends: once its priority and the higher ones have been copied. */
function restoresFrom(
  cluster: Cluster,
  backup: Backup,
  owners: readonly DataOwner[],
): readonly (readonly [DataOwner, DowntimePart])[] {
  const { restore_speed: speed } = backup.values;
  let missing: MissingFact | undefined = speed === undefined ? { kind: 'restore_speed', element: backup } : undefined;
  // Roles can share a disk, which is restored once.
  const copied = new Map<unknown, number | undefined>();
  return byPriority(cluster, owners).flatMap((same) => {
    for (const owner of same) {
      const sizes = dataSizesOf(cluster, owner);
      if (sizes.length === 0) missing ??= { kind: 'files', element: owner };
      for (const { element, bytes } of sizes) {
        if (bytes === undefined) missing ??= { kind: 'size', element };
        copied.set(element, bytes);
      }
    }
    const bytes = sumBy([...copied.values()], (size) => size);
    const ms = Math.round(bytes / ((speed ?? Infinity) * bytesPerMsAndMbps));
    return same.map((owner) => [owner, { kind: 'restore', ms, bytes, missing }] as const);
  });
}

/**
 * Returns the recovery options from their copies for all that stay down after some faults, or are off. They share the memory of
 * a replica server, and the speed of a restore.
 */
export function optionsFromCopies(
  cluster: Cluster,
  faults: readonly Fault[],
  owners: readonly DataOwner[],
): ReadonlyMap<DataOwner, readonly RecoveryOption[]> {
  const destroyed = new DestroyedData(cluster, faults);
  const all: readonly Copy[] = [...cluster.replications.all, ...cluster.backups.all];
  const left = new Map(
    all.flatMap((copy) => present(whatIsLeft(destroyed, copy)).map((rest) => [copy, rest] as const)),
  );
  const users = new Map<Copy, DataOwner[]>();
  for (const owner of owners)
    for (const copy of copiesOf(cluster, owner)) if (left.has(copy)) append(users, copy, owner);
  const reaction: DowntimePart = { kind: 'reaction', ms: reactionTimeOf(cluster) };
  const optionFrom = (copy: Copy, parts: readonly DowntimePart[]): RecoveryOption =>
    withMissing(
      { method: copy.kind, downtime: sumOfFigures(parts), dataLoss: { ms: intervalOf(cluster, copy) }, parts, copy },
      left.get(copy)?.missing,
    );

  const [options, waiting] = [new Map<DataOwner, RecoveryOption[]>(), new Map<DataOwner, RecoveryOption[]>()];
  for (const server of cluster.servers.all) {
    const replications = cluster.replications.all.filter((copy) => destinationOf(cluster, copy) === server);
    const obstacleOf = replicaObstacles(
      destroyed,
      server,
      replications.flatMap((copy) => users.get(copy) ?? []),
    );
    for (const copy of replications)
      for (const owner of users.get(copy) ?? []) {
        const cannotStart = obstacleOf(owner);
        const missing: MissingFact | undefined =
          copy === replicationOf(cluster, owner) ? undefined : { kind: 'second_replication', element: copy };
        if (!cannotStart) append(options, owner, withMissing(optionFrom(copy, [reaction, startOf(owner)]), missing));
        else if (destroyed.includes(owner))
          append(waiting, owner, { ...optionFrom(copy, []), downtime: endless, cannotStart });
      }
  }

  const repair: DowntimePart = { kind: 'repair', ...repairTimeOf(cluster, faults) };
  const hasReplica = (owner: DataOwner): boolean =>
    options.get(owner)?.some(({ method, downtime }) => method === 'replication' && !downtime.missing) === true;
  for (const backup of cluster.backups.all) {
    const restored = users.get(backup)?.filter((owner) => !hasReplica(owner) && destroyed.includes(owner)) ?? [];
    for (const [owner, restore] of restoresFrom(cluster, backup, restored))
      append(
        options,
        owner,
        optionFrom(backup, [repair.ms >= reaction.ms ? repair : reaction, restore, startOf(owner)]),
      );
  }
  return new Map([...waiting, ...options]);
}

/** Returns a function that says why a replica does not start on a server. One that is off by design need not. */
function replicaObstacles(
  { cluster, failed }: DestroyedData,
  server: Server,
  owners: readonly DataOwner[],
): (owner: DataOwner) => RecoveryOption['cannotStart'] {
  const machines = distinct(owners).filter(
    (owner): owner is VirtualMachine => owner.kind === 'virtual_machine' && !isOffByDesign(cluster, owner),
  );
  const isCutOff = machines.length > 0 && losesSwitches(cluster, server, [...failed]);
  const others = machines.filter((machine) => !isRestricted(machine));
  const starting = new Set<DataOwner>(isCutOff ? [] : replicasThatFit(cluster, server, others));
  return (owner) => {
    if (starting.has(owner) || isOffByDesign(cluster, owner)) return undefined;
    if (owner.kind === 'virtual_machine' && isRestricted(owner)) return hasDevices(owner) ? 'devices' : 'local_tpm';
    return isCutOff ? 'cut_off' : 'memory';
  };
}

/** Returns the bytes of memory that the replicas on a server need to start. */
export function replicaMemoryOn(cluster: Cluster, server: Server): number {
  const isThere = ({ kind, values }: Copy): boolean => kind === 'replication' && values.destination?.key === server.key;
  const starting = cluster.virtualMachines.all.filter(
    (machine) => !isOffByDesign(cluster, machine) && !isRestricted(machine) && copiesOf(cluster, machine).some(isThere),
  );
  return sumBy(starting, runningMemory);
}
