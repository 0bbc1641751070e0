/** The drives of a pool: they enter maintenance mode, fail, are replaced, and have their data rebuilt. */
import type { Cluster } from '../../model/cluster';
import { formatDuration } from '../../model/duration';
import type { ClusterNode } from '../../model/elements';
import { volumeNames, type EffectivePool } from '../../model/implied/volume';
import { poolSpace, poolsWithReplicas } from '../../model/pool-space';
import { isStated } from '../../model/stated';
import type { EventDraft } from '../../run/recorder';
import { subjectOf } from '../../run/trace';
import { formatSome } from '../../util/text';
import {
  copyKey,
  hasAllData,
  hasOutdatedCopies,
  isServerInUse,
  lacksTooManyDrives,
  poolsOfNode,
} from '../questions/pools';
import { pathKey, storageState } from '../questions/storage';
import { ruleDetails } from '../rules';
import { record, recordRefusal, type Engine } from '../state/engine';
import type { FailedDrive } from '../state/infrastructure';
import { cancel, schedule } from '../state/planning';
import type { NodeRun } from '../state/records';

type DriveEvent = Pick<EventDraft, 'code' | 'cause' | 'text' | 'details'>;

/** Records an event about the drives of one node. */
function recordOnServer(engine: Engine, { storage }: EffectivePool, server: ClusterNode, event: DriveEvent): number {
  return record(engine, { ...event, kind: 'storage', subject: subjectOf('storage', storage.name), node: server.name });
}

/** Puts the drives of a node into maintenance mode at the end of its drain, or takes them out when it is resumed. */
export function setMaintenanceMode(engine: Engine, node: NodeRun, isOn: boolean, cause: number): void {
  if (node.isInMaintenanceMode === isOn || !engine.cluster.profile.poolMaintenanceMode) return;
  node.isInMaintenanceMode = isOn;
  const drives = `The drives of ${node.subject.name}`;
  const event: DriveEvent = isOn
    ? { code: 'maintenance_began', cause, text: `${drives} enter maintenance mode`, details: ruleDetails['pool-drain'] }
    : { code: 'maintenance_ended', cause, text: `${drives} leave maintenance mode` };
  for (const pool of poolsOfNode(engine, node)) {
    const recorded = recordOnServer(engine, pool, node.node, event);
    // A drain ends after the pools have had their turn to react, so they need a task of their own.
    schedule(engine, 0, { class: 'storage' }, () => {
      engine.poolsChanged = recorded;
    });
  }
}

function unreplacedDrives({ failedDrives }: Engine, { node }: NodeRun): readonly FailedDrive[] {
  return failedDrives.filter(({ server, isReplaced }) => server === node && !isReplaced);
}

function refuseOnDrives(engine: Engine, { subject }: NodeRun, cause: number, why: string): void {
  recordRefusal(engine, { kind: 'storage', subject, node: subject.name, cause, text: `${subject.name} ${why}` });
}

/** Ends the repair of a server whose outdated copies all belonged to destroyed volumes. */
function abandonRepair(engine: Engine, pool: EffectivePool, server: ClusterNode, cause: number): void {
  const key = pathKey(server.key, pool.storage.key);
  cancel(engine.poolRepairs.get(key)?.task);
  engine.poolRepairs.delete(key);
  const text = `Pool ${pool.storage.name} has no data left to repair on ${server.name}`;
  recordOnServer(engine, pool, server, { code: 'repair_abandoned', cause, text });
}

/** Marks the volumes for which the failed drives alone are too many. Returns the event, or `cause` if there is none. */
function destroyVolumes(engine: Engine, pool: EffectivePool, cause: number): number {
  const { destroyedVolumes, outdatedCopies } = engine;
  const lost = pool.volumes.filter(
    (volume) => !destroyedVolumes.has(volume.disk.key) && lacksTooManyDrives(engine, pool, volume),
  );
  if (lost.length === 0) return cause;
  const outdatedServers = pool.servers.filter((server) => hasOutdatedCopies(engine, server, lost));
  for (const volume of lost) {
    destroyedVolumes.add(volume.disk.key);
    for (const server of pool.servers) outdatedCopies.delete(copyKey(server, volume));
  }
  const { name } = pool.storage;
  const volumes = lost.map(({ disk }) => disk.name);
  const event = record(engine, {
    kind: 'storage',
    code: 'volumes_destroyed',
    subject: subjectOf('storage', name),
    cause,
    text: `Pool ${name} has lost the data of ${formatSome(volumeNames(lost))}: too many drives have failed`,
    details: { volumes, ...ruleDetails['failed-drives'] },
  });
  for (const server of outdatedServers)
    if (!hasOutdatedCopies(engine, server, pool.volumes)) abandonRepair(engine, pool, server, event);
  return event;
}

/** Lets one more capacity drive of a node fail. */
export function failDrive(engine: Engine, node: NodeRun, cause: number): void {
  const [pool] = poolsOfNode(engine, node);
  const failed = unreplacedDrives(engine, node).length;
  if (!pool || failed === pool.storage.values.drives) {
    refuseOnDrives(
      engine,
      node,
      cause,
      pool ? `has no working drive left: all ${failed} have failed` : 'is in no pool',
    );
    return;
  }
  engine.failedDrives.push({
    pool,
    server: node.node,
    isReplaced: false,
    isRebuilt: false,
    usesFreeSpace: false,
    remaining_ms: pool.storage.values.rebuild_time,
    rebuild: undefined,
    isWaiting: false,
  });
  const event = recordOnServer(engine, pool, node.node, {
    code: 'drive_failed',
    cause,
    text: `${failed === 0 ? 'A' : 'Another'} drive of ${node.subject.name} fails`,
    details: ruleDetails['failed-drives'],
  });
  engine.poolsChanged = destroyVolumes(engine, pool, event);
}

/** Replaces a failed drive of a node; if possible, one whose data is still missing. */
export function replaceDrive(engine: Engine, node: NodeRun, cause: number): void {
  const failed = unreplacedDrives(engine, node);
  const drive = failed.findLast(({ isRebuilt }) => !isRebuilt) ?? failed[0];
  if (!drive) {
    refuseOnDrives(engine, node, cause, 'has no failed drive');
    return;
  }
  drive.isReplaced = true;
  drive.usesFreeSpace = false;
  const text = `A failed drive of ${node.subject.name} is replaced`;
  engine.poolsChanged = recordOnServer(engine, drive.pool, node.node, { code: 'drive_replaced', cause, text });
}

/** Repairs a volume that failed drives have destroyed. Returns false for any other disk. */
export function restoreVolume(engine: Engine, key: string, cause: number): boolean {
  if (!engine.destroyedVolumes.has(key)) return false;
  for (const pool of engine.structure.pools) {
    const volume = pool.volumes.find(({ disk }) => disk.key === key);
    if (!volume) continue;
    if (lacksTooManyDrives(engine, pool, volume)) {
      const { kind, name } = volume.disk;
      const text = `${name} cannot be repaired until the failed drives of pool ${pool.storage.name} are replaced and rebuilt`;
      recordRefusal(engine, { kind, subject: subjectOf(kind, name), cause, text });
    } else {
      engine.destroyedVolumes.delete(key);
      engine.poolsChanged = cause;
    }
  }
  return true;
}

/** Returns the free space of a pool as a number of whole drives; undefined unless drives and volumes state their sizes. */
function freeDriveCount(cluster: Cluster, { storage }: EffectivePool): number | undefined {
  const pool = poolsWithReplicas(cluster).find((candidate) => candidate.storage === storage);
  if (!pool || pool.volumes.length === 0) return undefined;
  const space = pool.volumes.every(({ disk }) => disk.values.size !== undefined) ? poolSpace(pool) : undefined;
  return space && Math.floor((space.raw - space.footprint) / space.driveSize);
}

function hasFreeSpace({ cluster, failedDrives }: Engine, pool: EffectivePool): boolean {
  const used = failedDrives.filter((drive) => drive.pool === pool && drive.usesFreeSpace).length;
  return used < (freeDriveCount(cluster, pool) ?? 0);
}

/** Returns what the rebuild of a drive waits for (rule `failed-drives`); undefined if it can run. */
function rebuildWaitsFor(engine: Engine, { pool, isReplaced, usesFreeSpace }: FailedDrive): string | undefined {
  if (!engine.running || storageState(engine, pool.storage.key) === 'failed') return 'the pool is online';
  const areVolumesOnline = pool.volumes.every(({ disk }) => !engine.faults.volumes.has(disk.key));
  if (!areVolumesOnline && !pool.servers.every((server) => isServerInUse(engine, pool, server)))
    return 'its other nodes are back';
  if (isReplaced) return undefined;
  if (!areVolumesOnline) return 'the drive is replaced';
  if (usesFreeSpace || hasFreeSpace(engine, pool)) return undefined;
  const isKnown = freeDriveCount(engine.cluster, pool) !== undefined;
  return `the drive is replaced: ${isKnown ? 'the pool has too little free space' : 'the design does not say how much space is free'}`;
}

/** A volume that only returns with a rebuild had its newest data on the failed drive. */
function endRebuild(engine: Engine, drive: FailedDrive, cause: number): void {
  const { pool, server } = drive;
  const offline = pool.volumes.filter((volume) => !hasAllData(engine, pool, volume));
  drive.isRebuilt = true;
  drive.rebuild = undefined;
  const text = `Pool ${pool.storage.name} has rebuilt the data of a failed drive in ${server.name}`;
  const event = recordOnServer(engine, pool, server, { code: 'rebuilt', cause, text });
  engine.poolsChanged = event;
  for (const { disk } of offline.filter((volume) => hasAllData(engine, pool, volume))) {
    record(engine, {
      kind: 'disk',
      code: 'rebuilt',
      subject: subjectOf(disk.kind, disk.name),
      cause: event,
      text: `${disk.name} is rebuilt from outdated copies, and may lack the last writes`,
      details: { may_lose_data: true },
    });
  }
}

function startRebuild(engine: Engine, drive: FailedDrive, cause: number): void {
  const { pool, server, remaining_ms } = drive;
  const { storage } = pool;
  const verb = remaining_ms < storage.values.rebuild_time ? 'continues to rebuild' : 'rebuilds';
  const isGuess = !isStated(engine.cluster, storage, 'rebuild_time');
  const event = recordOnServer(engine, pool, server, {
    code: 'rebuilding',
    cause,
    text: `Pool ${storage.name} ${verb} the data of a failed drive in ${server.name}, which takes ${formatDuration(remaining_ms)}`,
    details: { duration_ms: remaining_ms, ...(isGuess && ruleDetails['rebuild-time']) },
  });
  drive.isWaiting = false;
  drive.usesFreeSpace = !drive.isReplaced;
  drive.rebuild = schedule(engine, remaining_ms, { class: 'storage' }, () => endRebuild(engine, drive, event));
}

function suspendRebuild(engine: Engine, drive: FailedDrive, waitsFor: string, cause: number): void {
  const { pool, server, rebuild } = drive;
  if (rebuild) drive.remaining_ms = rebuild.time_ms - engine.now;
  cancel(rebuild);
  drive.rebuild = undefined;
  drive.isWaiting = true;
  recordOnServer(engine, pool, server, {
    code: rebuild ? 'rebuild_suspended' : 'postponed',
    cause,
    text: `Pool ${pool.storage.name} cannot rebuild the data of a failed drive in ${server.name} until ${waitsFor}`,
  });
}

/** Starts the rebuilds that can run, and suspends the others. */
export function reviewRebuilds(engine: Engine, pool: EffectivePool, cause: number): void {
  for (const drive of engine.failedDrives) {
    if (drive.pool !== pool || drive.isRebuilt) continue;
    const waitsFor = rebuildWaitsFor(engine, drive);
    if (waitsFor === undefined && !drive.rebuild) startRebuild(engine, drive, cause);
    else if (waitsFor !== undefined && !drive.isWaiting) suspendRebuild(engine, drive, waitsFor, cause);
  }
}
