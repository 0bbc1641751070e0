/** Lists the elements of each kind in a declaration. */

import type { BoundDeclaration, DeclaredElements } from '../../model/bind/declaration';
import type { Cluster } from '../../model/cluster';
import {
  attributeItemsOf,
  type Disk,
  type Group,
  type Resource,
  type VirtualMachine,
  type Volume,
} from '../../model/elements';
import { groupBy } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import type { Written } from './syntax';

const none: readonly never[] = [];

/** Returns the elements of a kind that a declaration contains at the top level, in order. */
export function elementsIn<K extends keyof DeclaredElements>(
  { declared }: BoundDeclaration,
  kind: K,
): readonly DeclaredElements[K][] {
  const first = declared[0];
  if (declared.length === 1) return first?.kind === kind ? [first.element as DeclaredElements[K]] : none;
  return declared.filter((one) => one.kind === kind).map(({ element }) => element as DeclaredElements[K]);
}

/** Returns the disks in a declaration. */
export function disksIn(bound: BoundDeclaration): readonly Disk[] {
  return bound.parts.disks;
}

/** Returns the groups of the host cluster in a declaration. */
export function groupsIn(bound: BoundDeclaration): readonly Group[] {
  return bound.parts.groups;
}

/** Returns all groups in a declaration, including those of guest clusters. */
export function allGroupsIn(bound: BoundDeclaration): readonly Group[] {
  const guests = bound.parts.guestClusters;
  return guests.length === 0 ? groupsIn(bound) : [...groupsIn(bound), ...guests.flatMap((guest) => guest.groups)];
}

/** Returns the virtual machines in a declaration that belong to no group. */
export function standaloneMachinesIn(bound: BoundDeclaration): readonly VirtualMachine[] {
  return bound.parts.standaloneMachines;
}

/** Returns the virtual machines in a declaration, in groups of the host cluster and outside groups. */
export function machinesIn(bound: BoundDeclaration): readonly VirtualMachine[] {
  return bound.parts.virtualMachines;
}

/** Returns the resources of all groups in a declaration, including guest clusters. */
export function resourcesIn(bound: BoundDeclaration): readonly Resource[] {
  return bound.parts.resources;
}

/** Returns what `find` finds for each resource of a kind in the groups of the host cluster in a declaration. */
export function ofResources<T extends Resource, R>(
  { parts }: BoundDeclaration,
  isOfKind: (resource: Resource) => resource is T,
  find: (resource: T, group: Group) => readonly R[],
): readonly R[] {
  let all: R[] | undefined;
  for (const group of parts.groups) {
    for (const resource of group.resources) {
      if (!isOfKind(resource)) continue;
      for (const found of find(resource, group)) (all ??= []).push(found);
    }
  }
  return all ?? none;
}

/** Returns what `find` finds for each volume with a path in a declaration. Disks with the name of an earlier one are left out. */
export function ofVolumePaths<R>(
  { parts }: BoundDeclaration,
  cluster: Cluster,
  find: (disk: Disk, volume: Volume) => readonly R[],
): readonly R[] {
  if (parts.volumes.every(hasNoPath)) return none;
  return parts.disks
    .filter((disk) => cluster.disks.get(disk.key) === disk)
    .flatMap((disk) => disk.volumes.flatMap((volume) => (hasNoPath(volume) ? none : find(disk, volume))));
}

function hasNoPath({ path }: Volume): boolean {
  return path === undefined;
}

/** Returns the block that states an attribute for an element: its own, or that in `defaults`. */
export function blockStating(
  { defaults }: Pick<BoundDeclaration, 'defaults'>,
  element: Written & { readonly kind: string },
  attribute: string,
): Written | undefined {
  return [element, defaults.blocks.get(element.kind)].find(
    (source) => source && attributeItemsOf(source, attribute).length > 0,
  );
}

/** Returns the block in which to change an attribute of a virtual machine: its own if that states it, or else that in `defaults`. */
export function machineBlockWith(bound: BoundDeclaration, machine: VirtualMachine, name: string): Written {
  return blockStating(bound, machine, name) ?? bound.defaults.blocks.get('virtual_machine') ?? machine;
}

/** Returns the declarations of each file of a design. */
export const filesOf = memoize(({ bound }: Cluster) => [
  ...groupBy(bound, ({ declaration }) => declaration.file).values(),
]);
