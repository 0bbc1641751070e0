/** Pools of Storage Spaces Direct: their quorum, volumes and repairs. */
import { formatDuration } from '../../model/duration';
import type { ClusterNode } from '../../model/elements';
import { volumeNames, type EffectivePool } from '../../model/implied/volume';
import { lackingAtStart, volumeHealth } from '../../model/pool-copies';
import { neededInPool, racksOfVolume } from '../../model/pools';
import type { EventDraft } from '../../run/recorder';
import { subjectOf } from '../../run/trace';
import { countWithVerb, formatList } from '../../util/text';
import { membersUp } from '../questions/nodes';
import {
  copyKey,
  countMissingDrives,
  hasAllData,
  hasOutdatedCopies,
  isServerAvailable,
  isServerInUse,
  type PoolVolume,
} from '../questions/pools';
import { reachesWitness } from '../questions/quorum';
import { pathKey, storageState } from '../questions/storage';
import { ruleDetails } from '../rules';
import { record, type Engine } from '../state/engine';
import { cancel, schedule } from '../state/planning';
import { reviewRebuilds } from './pool-drives';
import { reviewHealth } from './pool-health';

/** How many nodes of a pool are available, and how many it needs. */
interface PoolTally {
  readonly present: number;
  readonly needed: number;
}

function poolTally(engine: Engine, pool: EffectivePool): PoolTally {
  const witness = reachesWitness(engine, membersUp(engine));
  const present = pool.servers.filter((server) => isServerAvailable(engine, pool, server)).length;
  return { present, needed: neededInPool(pool, witness) };
}

function describeTally({ servers }: EffectivePool, { present, needed }: PoolTally): string {
  return `${present} of ${servers.length} nodes are available, ${countWithVerb(needed)} needed`;
}

/** What a pool cannot provide at the start of a run, and the event at 0 ms that reports it. */
interface StartLoss {
  /** Key of the pool, if it has no quorum. */
  readonly pool?: string;
  /** Keys of the volumes without all their data. */
  readonly volumes: readonly string[];
  readonly event: Pick<EventDraft, 'kind' | 'code' | 'subject' | 'text'>;
}

/** Returns what the pools lack at the start of a run. */
export function poolLossesAtStart(engine: Engine): readonly StartLoss[] {
  return engine.structure.pools.flatMap((pool): readonly StartLoss[] => {
    const { name, key } = pool.storage;
    const subject = subjectOf('storage', name);
    const tally = poolTally(engine, pool);
    if (tally.present < tally.needed) {
      const text = `Pool ${name} has no quorum: ${describeTally(pool, tally)}`;
      return [{ pool: key, volumes: [], event: { kind: 'storage', code: 'votes_counted', subject, text } }];
    }
    const lost = pool.volumes.filter((volume) => !hasAllData(engine, pool, volume));
    if (lost.length === 0) return [];
    const text = lossText(engine, pool, lost);
    return [
      { volumes: lost.map(({ disk }) => disk.key), event: { kind: 'storage', code: 'volumes_changed', subject, text } },
    ];
  });
}

/**
 * Returns the text of an event about the quorum of a pool. If a pool has none yet when the cluster forms, groups wait
 * for it.
 */
function quorumText(engine: Engine, pool: EffectivePool, tally: PoolTally, isLost: boolean): string {
  const { name } = pool.storage;
  const count = describeTally(pool, tally);
  if (!isLost) return `Pool ${name} has quorum again: ${count}`;
  if (engine.formedAt !== engine.now) return `Pool ${name} has lost quorum: ${count}`;
  return `Pool ${name} has no quorum yet, and roles with disks in it wait: ${count}`;
}

/** Records whether the pool has quorum. Returns the event if that has changed. */
function reviewQuorum(engine: Engine, pool: EffectivePool, cause: number): number | undefined {
  const { name, key } = pool.storage;
  const tally = poolTally(engine, pool);
  const isLost = tally.present < tally.needed;
  if (engine.faults.pools.has(key) === isLost) return undefined;
  const from = storageState(engine, key);
  if (isLost) engine.faults.pools.add(key);
  else engine.faults.pools.delete(key);
  const to = storageState(engine, key);
  const subject = subjectOf('storage', name);
  return record(engine, {
    kind: 'storage',
    code: 'votes_counted',
    subject,
    ...(from === to ? {} : { from, to }),
    cause,
    text: quorumText(engine, pool, tally, isLost),
    details: { nodes: pool.servers.length, ...tally, ...ruleDetails[pool.faultDomains ? 'pool-racks' : 'pool-spares'] },
    sets: [{ subject, property: 'state', value: to }],
  });
}

/** Returns the servers in use whose copies of these volumes are not repaired yet. */
function outdatedServers(engine: Engine, pool: EffectivePool, volumes: readonly PoolVolume[]): readonly ClusterNode[] {
  return pool.servers.filter(
    (server) => isServerInUse(engine, pool, server) && hasOutdatedCopies(engine, server, volumes),
  );
}

function lossText(engine: Engine, pool: EffectivePool, volumes: readonly PoolVolume[]): string {
  const names = (servers: readonly ClusterNode[]): string => formatList(servers.map(({ name }) => name));
  const missing = pool.servers.filter((server) => !isServerInUse(engine, pool, server));
  const behind = outdatedServers(engine, pool, volumes);
  const damaged = pool.servers.filter((server) => countMissingDrives(engine, pool, server) > 0);
  const reasons = [
    ...(missing.length > 0 ? [`without ${names(missing)}`] : []),
    ...(behind.length > 0 ? [`before ${names(behind)} ${behind.length > 1 ? 'are' : 'is'} repaired`] : []),
    ...(damaged.length > 0 ? [`after a drive failure in ${names(damaged)}`] : []),
  ];
  return `Pool ${pool.storage.name} cannot provide ${formatList(volumeNames(volumes))} ${formatList(reasons)}`;
}

/** What is written to a volume makes its copies outdated on the servers that are not in use (rule `repair-first`). */
function markOutdatedCopies(engine: Engine, pool: EffectivePool, volume: PoolVolume): void {
  const { repair_time } = pool.storage.values;
  if (repair_time === 0) return;
  for (const server of pool.servers)
    if (!isServerInUse(engine, pool, server)) engine.outdatedCopies.set(copyKey(server, volume), repair_time);
}

/** Takes over what the nodes lack that the design declares as down or paused. */
export function startPools(engine: Engine): void {
  for (const pool of engine.structure.pools) {
    const isOnline = engine.running && !engine.faults.pools.has(pool.storage.key);
    for (const volume of pool.volumes) {
      const { disk, resiliency } = volume;
      engine.healthOfVolumes.set(disk.key, volumeHealth(resiliency, pool, lackingAtStart(engine.cluster)));
      if (isOnline && !engine.faults.volumes.has(disk.key)) markOutdatedCopies(engine, pool, volume);
    }
  }
}

/** Records which volumes have all their data. Returns the event if that has changed. */
function reviewVolumes(engine: Engine, pool: EffectivePool, cause: number): number | undefined {
  const { faults } = engine;
  const { name } = pool.storage;
  const lost: PoolVolume[] = [];
  const back: PoolVolume[] = [];
  for (const volume of pool.volumes) {
    const isWell = hasAllData(engine, pool, volume);
    const wasWell = !faults.volumes.has(volume.disk.key);
    if (isWell !== wasWell) (isWell ? back : lost).push(volume);
    if (isWell) markOutdatedCopies(engine, pool, volume);
  }
  for (const { disk } of lost) faults.volumes.add(disk.key);
  for (const { disk } of back) faults.volumes.delete(disk.key);
  if (lost.length + back.length === 0) return undefined;
  const text =
    lost.length > 0 ? lossText(engine, pool, lost) : `Pool ${name} can provide ${formatList(volumeNames(back))} again`;
  const subject = subjectOf('storage', name);
  const unrepaired = outdatedServers(engine, pool, lost).map((server) => server.name);
  const isByRacks = lost.some(({ resiliency }) => racksOfVolume(resiliency, pool)) && unrepaired.length === 0;
  const details = {
    ...ruleDetails[isByRacks ? 'pool-racks' : 'repair-first'],
    ...(unrepaired.length > 0 && { unrepaired_nodes: unrepaired }),
  };
  return record(engine, { kind: 'storage', code: 'volumes_changed', subject, cause, text, details });
}

/**
 * Returns the end of a sentence that names the volumes whose newest data is on servers that are missing; empty if there
 * are none.
 */
function exceptionText(engine: Engine, pool: EffectivePool, server: ClusterNode): string {
  const left = pool.volumes.filter((volume) => engine.outdatedCopies.has(copyKey(server, volume)));
  const missing = pool.servers.filter((other) => !isServerInUse(engine, pool, other));
  if (left.length === 0 || missing.length === 0) return '';
  return `, except for ${formatList(volumeNames(left))}: this needs ${formatList(missing.map(({ name }) => name))}`;
}

/** Begins to repair these copies on a server, or continues. */
function repair(
  engine: Engine,
  pool: EffectivePool,
  server: ClusterNode,
  copies: readonly string[],
  cause: number,
): void {
  const { storage } = pool;
  const subject = subjectOf('storage', storage.name);
  const key = pathKey(server.key, storage.key);
  const time = Math.max(...copies.map((copy) => engine.outdatedCopies.get(copy) ?? 0));
  const verb = time < storage.values.repair_time ? 'continues to repair' : 'repairs';
  const text = `Pool ${storage.name} ${verb} the data on ${server.name}, which takes ${formatDuration(time)}`;
  const startEvent = record(engine, {
    kind: 'storage',
    code: 'repairing',
    subject,
    node: server.name,
    cause,
    text,
    details: { duration_ms: time },
  });
  const end = (): void => {
    engine.poolRepairs.delete(key);
    for (const copy of copies) engine.outdatedCopies.delete(copy);
    const done = `The data on ${server.name} in pool ${storage.name} is up to date${exceptionText(engine, pool, server)}`;
    engine.poolsChanged = record(engine, {
      kind: 'storage',
      code: 'repaired',
      subject,
      node: server.name,
      cause: startEvent,
      text: done,
    });
  };
  engine.poolRepairs.set(key, { copies, task: schedule(engine, time, { class: 'storage' }, end) });
}

/**
 * Repairs outdated copies on servers that have returned, while the pool can provide the volume: they are read from the
 * other servers. An interrupted repair continues later.
 */
function reviewRepairs(engine: Engine, pool: EffectivePool, cause: number): void {
  const { outdatedCopies, poolRepairs, faults } = engine;
  for (const server of pool.servers) {
    const key = pathKey(server.key, pool.storage.key);
    const isBack = isServerInUse(engine, pool, server);
    const volumes = isBack && !faults.pools.has(pool.storage.key) ? pool.volumes : [];
    const copies = volumes
      .filter((volume) => !faults.volumes.has(volume.disk.key) && outdatedCopies.has(copyKey(server, volume)))
      .map((volume) => copyKey(server, volume));
    const current = poolRepairs.get(key);
    if ((current?.copies ?? []).join() === copies.join()) continue;
    if (current) {
      cancel(current.task);
      poolRepairs.delete(key);
      const left = isBack ? current.copies.filter((copy) => outdatedCopies.has(copy)) : [];
      for (const copy of left) outdatedCopies.set(copy, current.task.time_ms - engine.now);
    }
    if (copies.length > 0) repair(engine, pool, server, copies, cause);
    else if (isBack) {
      const { name } = pool.storage;
      const text = `Pool ${name} cannot repair the data on ${server.name} while its volumes are offline`;
      const subject = subjectOf('storage', name);
      record(engine, { kind: 'storage', code: 'repair_suspended', subject, node: server.name, cause, text });
    }
  }
}

/**
 * Reviews the quorum of a pool, its volumes, its repairs and its rebuilds. Returns the last event after which disks may
 * have failed or returned. While the cluster is stopped, the pool only suspends its work.
 */
export function reviewPool(engine: Engine, pool: EffectivePool, cause: number): number | undefined {
  const quorum = engine.running ? reviewQuorum(engine, pool, cause) : undefined;
  const hasQuorum = engine.running && !engine.faults.pools.has(pool.storage.key);
  const change = (hasQuorum ? reviewVolumes(engine, pool, quorum ?? cause) : undefined) ?? quorum;
  if (hasQuorum) reviewHealth(engine, pool, change ?? cause);
  reviewRepairs(engine, pool, change ?? cause);
  reviewRebuilds(engine, pool, change ?? cause);
  return change;
}
