/** Pools of Storage Spaces Direct: their quorum, volumes and repairs. */
import { formatDuration } from '../../model/duration';
import type { ClusterNode } from '../../model/elements';
import { neededInPool, racksOfVolume, volumeSurvives, type Pool } from '../../model/pools';
import type { EventDraft } from '../../run/recorder';
import { subjectOf } from '../../run/trace';
import { countWithVerb, formatList } from '../../util/text';
import { isUp, membersUp } from '../questions/nodes';
import { reachesWitness } from '../questions/quorum';
import { pathKey, storageState } from '../questions/storage';
import { ruleDetails } from '../rules';
import { record, type Engine } from '../state/engine';
import { cancel, schedule } from '../state/planning';

/** How many nodes of a pool are available, and how many it needs. */
interface PoolTally {
  readonly present: number;
  readonly needed: number;
}

/** Checks whether the disks of a node are available to its pool: its cluster service runs, and it has its path. */
function isServerAvailable(engine: Engine, { storage }: Pool, { key }: ClusterNode): boolean {
  const node = engine.nodes.get(key);
  return node !== undefined && isUp(node) && !engine.faults.paths.has(pathKey(key, storage.key));
}

function poolTally(engine: Engine, pool: Pool): PoolTally {
  const witness = reachesWitness(engine, membersUp(engine));
  const present = pool.servers.filter((server) => isServerAvailable(engine, pool, server)).length;
  return { present, needed: neededInPool(pool, witness) };
}

function describeTally({ servers }: Pool, { present, needed }: PoolTally): string {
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
function quorumText(engine: Engine, pool: Pool, tally: PoolTally, isLost: boolean): string {
  const { name } = pool.storage;
  const count = describeTally(pool, tally);
  if (!isLost) return `Pool ${name} has quorum again: ${count}`;
  if (engine.formedAt !== engine.now) return `Pool ${name} has lost quorum: ${count}`;
  return `Pool ${name} has no quorum yet, and roles with disks in it wait: ${count}`;
}

/** Records whether the pool has quorum. Returns the event if that has changed. */
function reviewQuorum(engine: Engine, pool: Pool, cause: number): number | undefined {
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

type Volume = Pool['volumes'][number];

/** Returns the key of the copies of a volume on a server in the table of outdated ones. */
export function copyKey(server: ClusterNode, { disk }: Pick<Volume, 'disk'>): string {
  return `${server.key} ${disk.key}`;
}

/** Checks whether all data of a volume is available: on servers that are there and up to date. */
function hasAllData(engine: Engine, pool: Pool, volume: Volume): boolean {
  const isMissing = (server: ClusterNode): boolean =>
    !isServerAvailable(engine, pool, server) || engine.outdatedCopies.has(copyKey(server, volume));
  return volumeSurvives(volume.resiliency, pool, isMissing);
}

/** Returns the available servers whose copies of these volumes are not repaired yet. */
function outdatedServers(engine: Engine, pool: Pool, volumes: readonly Volume[]): readonly ClusterNode[] {
  return pool.servers.filter(
    (server) =>
      isServerAvailable(engine, pool, server) &&
      volumes.some((volume) => engine.outdatedCopies.has(copyKey(server, volume))),
  );
}

function lossText(engine: Engine, pool: Pool, volumes: readonly Volume[]): string {
  const names = (servers: readonly ClusterNode[]): string => formatList(servers.map(({ name }) => name));
  const missing = pool.servers.filter((server) => !isServerAvailable(engine, pool, server));
  const behind = outdatedServers(engine, pool, volumes);
  const reasons = [
    ...(missing.length > 0 ? [`without ${names(missing)}`] : []),
    ...(behind.length > 0 ? [`before ${names(behind)} ${behind.length > 1 ? 'are' : 'is'} repaired`] : []),
  ];
  return `Pool ${pool.storage.name} cannot provide ${formatList(volumes.map(({ disk }) => disk.name))} ${formatList(reasons)}`;
}

/**
 * Records which volumes have all their data. Returns the event if that has changed. What is written while a server is
 * missing makes its copies outdated (rule `repair-first`).
 */
function reviewVolumes(engine: Engine, pool: Pool, cause: number): number | undefined {
  const { faults, outdatedCopies } = engine;
  const { name, values } = pool.storage;
  const lost: Volume[] = [];
  const back: Volume[] = [];
  for (const volume of pool.volumes) {
    const isWell = hasAllData(engine, pool, volume);
    const wasWell = !faults.volumes.has(volume.disk.key);
    if (isWell !== wasWell) (isWell ? back : lost).push(volume);
    if (!isWell || values.repair_time === 0) continue;
    for (const server of pool.servers)
      if (!isServerAvailable(engine, pool, server)) outdatedCopies.set(copyKey(server, volume), values.repair_time);
  }
  for (const { disk } of lost) faults.volumes.add(disk.key);
  for (const { disk } of back) faults.volumes.delete(disk.key);
  if (lost.length + back.length === 0) return undefined;
  const text =
    lost.length > 0
      ? lossText(engine, pool, lost)
      : `Pool ${name} can provide ${formatList(back.map(({ disk }) => disk.name))} again`;
  const subject = subjectOf('storage', name);
  const isByRacks =
    lost.some(({ resiliency }) => racksOfVolume(resiliency, pool)) && outdatedServers(engine, pool, lost).length === 0;
  const details = ruleDetails[isByRacks ? 'pool-racks' : 'repair-first'];
  return record(engine, { kind: 'storage', code: 'volumes_changed', subject, cause, text, details });
}

/**
 * Returns the end of a sentence that names the volumes whose newest data is on servers that are missing; empty if there
 * are none.
 */
function exceptionText(engine: Engine, pool: Pool, server: ClusterNode): string {
  const left = pool.volumes.filter((volume) => engine.outdatedCopies.has(copyKey(server, volume)));
  const missing = pool.servers.filter((one) => !isServerAvailable(engine, pool, one));
  if (left.length === 0 || missing.length === 0) return '';
  return `, except for ${formatList(left.map(({ disk }) => disk.name))}: this needs ${formatList(missing.map(({ name }) => name))}`;
}

/** Begins to repair these copies on a server, or continues. */
function repair(engine: Engine, pool: Pool, server: ClusterNode, copies: readonly string[], cause: number): void {
  const { storage } = pool;
  const subject = subjectOf('storage', storage.name);
  const key = pathKey(server.key, storage.key);
  const time = Math.max(...copies.map((copy) => engine.outdatedCopies.get(copy) ?? 0));
  const verb = time < storage.values.repair_time ? 'continues to repair' : 'repairs';
  const text = `Pool ${storage.name} ${verb} the data on ${server.name}, which takes ${formatDuration(time)}`;
  const startEvent = record(engine, { kind: 'storage', code: 'repairing', subject, node: server.name, cause, text });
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
function reviewRepairs(engine: Engine, pool: Pool, cause: number): void {
  const { outdatedCopies, poolRepairs, faults } = engine;
  for (const server of pool.servers) {
    const key = pathKey(server.key, pool.storage.key);
    const isBack = isServerAvailable(engine, pool, server);
    const volumes = isBack && !faults.pools.has(pool.storage.key) ? pool.volumes : [];
    const copies = volumes
      .filter((volume) => !faults.volumes.has(volume.disk.key) && outdatedCopies.has(copyKey(server, volume)))
      .map((volume) => copyKey(server, volume));
    const current = poolRepairs.get(key);
    if (current?.copies.join() === copies.join()) continue;
    if (current) {
      cancel(current.task);
      poolRepairs.delete(key);
      if (isBack) for (const copy of current.copies) outdatedCopies.set(copy, current.task.time_ms - engine.now);
    }
    if (copies.length > 0) repair(engine, pool, server, copies, cause);
  }
}

/**
 * Reviews the quorum of a pool, its volumes and its repairs. Returns the last event after which disks may have failed
 * or returned.
 */
export function reviewPool(engine: Engine, pool: Pool, cause: number): number | undefined {
  const quorum = reviewQuorum(engine, pool, cause);
  const hasQuorum = !engine.faults.pools.has(pool.storage.key);
  const volumes = hasQuorum ? reviewVolumes(engine, pool, quorum ?? cause) : undefined;
  reviewRepairs(engine, pool, volumes ?? quorum ?? cause);
  return volumes ?? quorum;
}
