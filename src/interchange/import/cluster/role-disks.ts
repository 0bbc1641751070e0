/** Finds out whether the nodes that may take over a real role or witness see its disks. */

import { present } from '../../../util/arrays';
import { flagProperty, type Fields } from '../read/record';
import { resourcesByGroup, roleRecords } from './groups';
import { recordName, stateOf } from './problems';
import type { ClusterRecords } from './records';
import { ownersIn, resourceTypeKey } from './resources';
import { witnessOf } from './settings';

export interface RoleDisk {
  readonly name: string;
  /** Undefined if the input does not say. */
  readonly nodesWithoutPath: readonly string[] | undefined;
}

function possibleOwnersOf(records: ClusterRecords, resources: readonly Fields[]): readonly string[] {
  const lists = resources.map((resource) => ownersIn(resource, 'PossibleOwners', records));
  return records.nodes
    .filter((node) => flagProperty(node, 'Reached') !== false && stateOf(node, 'node') !== 'down')
    .map((node) => recordName(node))
    .filter((node) => lists.every((owners) => owners.length === 0 || owners.includes(node)));
}

/** Only its owner sees a storage space, and only one site sees each copy of a replicated disk. Both are left out. */
export function findRoleDisks(records: ClusterRecords): readonly RoleDisk[] {
  const disks = new Map(records.all('Disks').map((disk) => [recordName(disk, 'Resource'), disk]));
  const isOnlineLun = (resource: Fields): boolean => {
    if (resourceTypeKey(resource) !== 'physical disk' || stateOf(resource, 'resource') !== 'online') return false;
    const disk = disks.get(recordName(resource));
    return !disk || !(disk.has('layouts') || /^16$|spaces$/i.test(recordName(disk, 'BusType')));
  };
  const withPaths = (resources: readonly Fields[]): readonly RoleDisk[] =>
    resources.filter(isOnlineLun).map((resource) => {
      const name = recordName(resource);
      const disk = disks.get(name);
      const seenBy = disk ? ownersIn(disk, 'SeenBy', records) : [];
      const lacking = possibleOwnersOf(records, resources).filter((node) => !seenBy.includes(node));
      return { name, nodesWithoutPath: seenBy.length > 0 ? lacking : undefined };
    });
  const ofRoles = roleRecords(records)
    .map(resourcesByGroup(records))
    .filter((resources) => resources.every((resource) => resourceTypeKey(resource) !== 'storage replica'))
    .flatMap(withPaths);
  const witness = records.quorum && witnessOf(records.quorum, records.resources).resource;
  // Older files do not say who sees the witness, and are not doubted for that.
  return [...ofRoles, ...withPaths(present(witness)).filter(({ nodesWithoutPath }) => nodesWithoutPath)];
}

/** Returns the disks, of a role or not, that every running node sees. */
export function findDisksSeenByAll(records: ClusterRecords): readonly string[] {
  const running = possibleOwnersOf(records, []);
  return records
    .all('Disks')
    .filter((disk) => running.every((node) => ownersIn(disk, 'SeenBy', records).includes(node)))
    .map((disk) => recordName(disk, 'Resource'));
}
