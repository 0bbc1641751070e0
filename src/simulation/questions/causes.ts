/** The settings behind a loss of quorum or storage, and behind processors that do not match. */
import type { Storage } from '../../model/elements';
import { describeArray, isPreferredArrayUnknown } from '../../model/mirrors';
import { resiliencyNames } from '../../model/pools';
import { processorDifference } from '../../model/processors';
import { siteOf } from '../../model/sites';
import type { Cause, Setting } from '../../run/causes';
import { replicaSubject } from '../../run/subjects';
import { present } from '../../util/arrays';
import type { Engine } from '../state/engine';
import type { ReplicaRun } from '../state/infrastructure';
import type { NodeRun } from '../state/records';
import type { DiskPart } from '../structure/structure';
import { isArrayRunning, reachesArray } from './mirrors';
import { inContact } from './networks';
import { isUp, waitsToJoin } from './nodes';
import { hasWeight, divideIntoSides, isWitnessWorking, tallyOf } from './quorum';
import { hasPathToDisk, isDiskWorking } from './storage';

/** Returns the name of a site if it has failed. */
function lostSite({ cluster, faults }: Engine, key: string | undefined): string | undefined {
  return key !== undefined && faults.locations.has(`site ${key}`) ? cluster.sites.get(key)?.name : undefined;
}

function witnessSetting({ cluster }: Engine): Setting {
  return { kind: 'witness', name: cluster.name, attribute: 'witness' };
}

/** Returns why no array of a mirror serves; undefined if one does, or none runs. */
function stoppedMirrorCause(engine: Engine, storage: Storage | undefined): Cause | undefined {
  const run = storage && engine.infrastructure.mirrors.get(storage.key);
  if (!run || run.arrays.some(({ isServing }) => isServing)) return undefined;
  const running = run.arrays.filter((array) => isArrayRunning(engine, array));
  const left = running.find(({ isCurrent }) => isCurrent) ?? running[0];
  if (!left) return undefined;
  const name = describeArray(left.array);
  const element = { kind: storage.kind, name: storage.name };
  if (!left.isCurrent) return { code: 'array_outdated', name, setting: { ...element, attribute: 'repair_time' } };
  if (isPreferredArrayUnknown(run.mirror))
    return { code: 'no_preferred_array', name, setting: { ...element, attribute: 'mirrored' } };
  const code = run.mirror.arbiter === 'none' ? 'no_arbiter' : 'arbiter_lost';
  return { code, name, setting: { ...element, attribute: 'arbiter' } };
}

/** Returns a cause if one array of the mirror with a disk serves alone, and no member of the cluster reaches it. */
export function cutOffArrayCause(engine: Engine, { storage }: DiskPart): Cause | undefined {
  const run = storage && engine.infrastructure.mirrors.get(storage.key);
  const [serving, second] = run?.arrays.filter(({ isServing }) => isServing) ?? [];
  if (!serving || second) return undefined;
  const members = engine.nodeList.filter(isUp);
  if (members.length === 0 || members.some((node) => reachesArray(engine, node, serving))) return undefined;
  return { code: 'array_cut_off', name: describeArray(serving.array), setting: witnessSetting(engine) };
}

function storageOfWitness({ cluster, structure, quorum }: Engine): Storage | undefined {
  const [share] = structure.infrastructure.witnessShare;
  const storage = cluster.disks.get(quorum.disk)?.values.storage ?? share?.storage;
  return cluster.storages.get(storage?.key);
}

function causeOfLostWitness(engine: Engine, witness: Setting): Cause {
  const { cluster, structure } = engine;
  const holder = structure.infrastructure.witnessServer ?? storageOfWitness(engine);
  const ofHolder = holder && lostSite(engine, siteOf(cluster, holder));
  if (ofHolder) return { code: 'witness_site', name: ofHolder, setting: witness };
  const name = lostSite(engine, cluster.settings?.values.witness_site?.key);
  if (name === undefined) return { code: 'witness_lost', setting: witness };
  return { code: 'witness_site', name, setting: { kind: 'cluster', name: cluster.name, attribute: 'witness_site' } };
}

/** Returns a cause if the vote of a witness is all that some nodes lack. */
function witnessCause(engine: Engine, side: readonly NodeRun[]): Cause | undefined {
  const setting = witnessSetting(engine);
  const countVoters = (nodes: readonly NodeRun[]): number => nodes.filter((node) => hasWeight(engine, node)).length;
  const isHalf = 2 * countVoters(side) === countVoters(engine.nodeList);
  if (engine.quorum.witness === undefined) return isHalf ? { code: 'no_witness', setting } : undefined;
  if (isWitnessWorking(engine)) return undefined;
  const withWitness = tallyOf(engine, side, true);
  return isHalf || withWitness.present === withWitness.needed ? causeOfLostWitness(engine, setting) : undefined;
}

/** Returns a cause if some nodes would be a majority with a vote for each of them. */
function weightCause(engine: Engine, side: readonly NodeRun[]): Cause | undefined {
  const nodes = side.filter((node) => !hasWeight(engine, node)).map(({ subject }) => subject.name);
  const [name] = nodes;
  const hasWitness = engine.quorum.witness !== undefined && isWitnessWorking(engine);
  const lostVotes = engine.nodeList.filter((node) => hasWeight(engine, node) && !side.includes(node)).length;
  if (name === undefined || side.length + Number(hasWitness) <= lostVotes) return undefined;
  return { code: 'no_vote', nodes, setting: { kind: 'node', name, attribute: 'node_weight' } };
}

function majorityCause(engine: Engine): Cause | undefined {
  const { cluster, nodeList } = engine;
  const sites = nodeList.filter((node) => hasWeight(engine, node)).map(({ node }) => siteOf(cluster, node));
  const largest = cluster.sites.all.find(({ key }) => 2 * sites.filter((site) => site === key).length > sites.length);
  const name = lostSite(engine, largest?.key);
  return name === undefined ? undefined : { code: 'majority_site', name, setting: { kind: 'site', name } };
}

/** Returns why the remaining nodes have no quorum; undefined if simply too many have failed. */
export function quorumCauses(engine: Engine): readonly Cause[] | undefined {
  const waiting = engine.nodeList.filter(waitsToJoin);
  const [side] = divideIntoSides(engine, waiting, (left, right) => inContact(engine, left, right)).sides;
  if (!side) return undefined;
  const cause = witnessCause(engine, side) ?? weightCause(engine, side) ?? majorityCause(engine);
  const ofMirror = cause?.code === 'witness_lost' ? stoppedMirrorCause(engine, storageOfWitness(engine)) : undefined;
  return cause && [cause, ...present(ofMirror)];
}

/** Returns why a disk is unavailable; undefined if it or its storage has failed by itself. */
export function storageCause(engine: Engine, disk: DiskPart): Cause | undefined {
  const { cluster, faults, structure } = engine;
  const storage = cluster.storages.get(disk.storage?.key);
  if (!storage || disk.replica || faults.disks.has(disk.key)) return undefined;
  const { kind, name, key } = storage;
  const site = lostSite(engine, siteOf(cluster, storage));
  if (site !== undefined) return { code: 'storage_site', name: site, setting: { kind, name, attribute: 'site' } };
  if (faults.storages.has(key)) return stoppedMirrorCause(engine, storage);
  if (faults.pools.has(key)) return { code: 'pool_quorum', name, setting: { kind, name } };
  const lostKey = disk.volumes.find((volume) => faults.volumes.has(volume));
  const lost = structure.pools
    .find((pool) => pool.storage.key === key)
    ?.volumes.find((volume) => volume.disk.key === lostKey);
  if (lost) {
    const setting: Setting = { kind: 'disk', name: lost.disk.name, attribute: 'resiliency' };
    return { code: 'resiliency', name: resiliencyNames[lost.resiliency], setting };
  }
  if (!isDiskWorking(engine, disk) || engine.nodeList.some((node) => isUp(node) && hasPathToDisk(engine, node, disk)))
    return undefined;
  return cutOffArrayCause(engine, disk) ?? { code: 'storage_paths', name, setting: pathSetting(storage) };
}

/** Returns the list that limits the paths to a storage, or the storage itself if it has none. */
export function pathSetting({ kind, name, values }: Storage): Setting {
  const attribute = (['nodes', 'networks', 'switches'] as const).find((list) => values[list] !== undefined);
  return { kind, name, attribute };
}

/** Returns the setting that keeps a replica of a disk or availability group from taking over by itself, if there is one. */
export function manualFailoverSetting(replicated: string, { settings }: ReplicaRun): Setting | undefined {
  if (settings.isSynchronous && settings.isAutomatic) return undefined;
  const { name } = replicaSubject(replicated, settings.name);
  return { kind: 'replica', name, attribute: settings.isSynchronous ? 'failover_mode' : 'mode' };
}

/** Returns why a virtual machine that has run on one node cannot continue on the processors of another. */
export function processorCause(from: NodeRun, { node }: NodeRun): Cause {
  const code = processorDifference(from.node, node) === 'manufacturer' ? 'processor_vendor' : 'processor_generation';
  return {
    code,
    nodes: [node.name],
    name: from.node.name,
    setting: { kind: 'node', name: node.name, attribute: code },
  };
}
