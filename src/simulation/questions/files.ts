/** Whether a virtual machine has its files, disks and configuration on a node, and what it lacks. */
import { guidInPath } from '../../model/paths';
import type { Engine } from '../state/engine';
import type { NodeRun, ResourceRun } from '../state/records';
import type { DiskPart, FilePlace } from '../structure/dependencies';
import type { ResourcePart } from '../structure/groups';
import { isOnline, isOrComesOnline } from './groups';
import { canUse, isAccessible, isDiskWorking } from './storage';

type Test = (resource: ResourceRun) => boolean;

/**
 * Returns the node that has the local files of a group: its declared owner, else its first one. Files that are not
 * clustered stay there when the group moves.
 */
function nodeWithLocalFiles(engine: Engine, { group }: ResourcePart): NodeRun | undefined {
  const declared = engine.nodeList[group.owner];
  if (declared) return declared;
  const { firstOwner, owner } = engine.groups.of(group);
  return engine.nodeList[firstOwner] ?? owner;
}

/**
 * Checks whether a resource is available on the node to another one that needs it without depending on it; `test`
 * selects the states that count.
 */
function isAvailableTo(engine: Engine, part: ResourcePart, provider: ResourcePart, node: NodeRun, test: Test): boolean {
  const group = engine.groups.of(provider.group);
  const resource = group.resources[provider.order];
  return (provider.group === part.group || group.owner === node) && resource !== undefined && test(resource);
}

/** Checks whether the node can use the disk now, whether it is a Cluster Shared Volume, in a group or not clustered. */
function hasDisk(engine: Engine, disk: DiskPart, part: ResourcePart, node: NodeRun): boolean {
  if (disk.isVolume) return isAccessible(engine, disk);
  if (!canUse(engine, node, disk)) return false;
  if (disk.isShare || !part.undeclaredNeeds(engine).disks.includes(disk)) return true;
  const resource = engine.structure.diskResource(disk.key);
  if (resource) return isAvailableTo(engine, part, resource, node, isOrComesOnline);
  const loose = engine.ungroupedDisks.find(({ key }) => key === disk.key);
  return (loose ? loose.owner : nodeWithLocalFiles(engine, part)) === node;
}

function nameOf({ subject, key }: DiskPart): string {
  return subject?.name ?? key;
}

function missingAt(engine: Engine, place: FilePlace, part: ResourcePart, node: NodeRun): string | undefined {
  const { name } = node.subject;
  if (place.kind === 'drive') {
    const { nodes, drive, path } = place;
    if (!nodes.includes(node.node.key)) return `${name} does not have drive ${drive}, which contains ${path}`;
    const home = nodeWithLocalFiles(engine, part);
    const isThere = home === node || !home || !nodes.includes(home.node.key);
    return isThere ? undefined : `${path} is not on ${name}: it is on drive ${drive} of ${home.subject.name}`;
  }
  if (place.kind === 'undeclared') {
    const home = nodeWithLocalFiles(engine, part);
    return home === node || !home
      ? undefined
      : `${name} cannot find ${place.path}, which exists only on ${home.subject.name}`;
  }
  const { disk } = place;
  if (place.kind === 'share') {
    if (canUse(engine, node, disk)) return undefined;
    return `${name} cannot access share ${nameOf(disk)}, which contains ${place.path}`;
  }
  if (place.kind === 'volume' && place.onlyOn?.includes(node.node.key) === false) {
    return `${name} does not have volume {${guidInPath(place.path) ?? ''}}, which contains ${place.path}`;
  }
  if (place.kind === 'volume' && place.hidden?.includes(node.node.key)) {
    const letter = place.path.slice(0, 2);
    return `${name} has its own drive ${letter}, which hides disk ${nameOf(disk)} with ${place.path}`;
  }
  if (hasDisk(engine, disk, part, node)) return undefined;
  const where = place.kind === 'volume' ? `, which contains ${place.path}` : '';
  if (disk.isVolume || !isDiskWorking(engine, disk))
    return `disk ${nameOf(disk)}${where}${where && ','} is unavailable`;
  return engine.structure.diskResource(disk.key)?.group === part.group
    ? `disk ${nameOf(disk)}${where}${where && ','} is not online`
    : `${name} does not have disk ${nameOf(disk)}${where}`;
}

/** Returns why a virtual machine cannot access its configuration, if it does not depend on it. */
function missingConfiguration(engine: Engine, part: ResourcePart, node: NodeRun): string | undefined {
  const { configuration } = part.undeclaredNeeds(engine);
  if (!configuration || isAvailableTo(engine, part, configuration, node, isOrComesOnline)) return undefined;
  return `its configuration ${configuration.subject.name} is not online on ${node.subject.name}`;
}

/** Returns why a file or pass-through disk of a virtual machine or configuration is unavailable on the node; undefined if none is. */
export function missingFile(engine: Engine, part: ResourcePart, node: NodeRun): string | undefined {
  // Most virtual machines have all their files on a disk that moves with them.
  const disk = part.filesDisk(engine.cluster);
  if (disk && canUse(engine, node, disk)) return undefined;
  for (const place of part.files(engine.cluster)) {
    const missing = missingAt(engine, place, part, node);
    if (missing !== undefined) return missing;
  }
  return missingConfiguration(engine, part, node);
}

/**
 * Returns what a running or starting virtual machine has lost although it needs it, as the end of a sentence. Only
 * resources that it does not depend on: otherwise it would have stopped with them. A running one has read its
 * configuration already.
 */
export function lostNeed(engine: Engine, { part, state, group: { owner } }: ResourceRun): string | undefined {
  const starts = state === 'online_pending';
  if (!owner || (!starts && !part.machine)) return undefined;
  for (const disk of part.undeclaredNeeds(engine).disks) {
    if (!canUse(engine, owner, disk)) return `its disk ${nameOf(disk)} is unavailable`;
    const resource = engine.structure.diskResource(disk.key);
    if (resource && !isAvailableTo(engine, part, resource, owner, starts ? isOrComesOnline : isOnline))
      return `its disk ${nameOf(disk)} is not online on ${owner.subject.name}`;
  }
  return starts ? missingConfiguration(engine, part, owner) : undefined;
}

/** Checks whether the virtual machine waits for a disk or configuration that is still coming online and that it does not depend on. */
export function awaitsNeed(engine: Engine, { part, group: { owner } }: ResourceRun): boolean {
  if (!part.machine || !owner) return false;
  const { disks, configuration } = part.undeclaredNeeds(engine);
  const needs = [...disks.map(({ key }) => engine.structure.diskResource(key)), configuration];
  return needs.some((need) => need !== undefined && !isAvailableTo(engine, part, need, owner, isOnline));
}
