import type { Disk, Resource, VirtualMachine, Volume } from '../model/elements';

const leftPrefix = 'left:';

/** Ids of a scene: kind and name, as written in the declaration. Clicks and marks refer to shapes by these ids. */
export const ids = {
  node: (name: string) => `node:${name}`,
  disk: (name: string) => `disk:${name}`,
  group: (name: string) => `group:${name}`,
  resource: (name: string) => `resource:${name}`,
  file: (path: string) => `file:${path.toLowerCase()}`,
  passthrough: (disk: string) => `passthrough:${disk}`,
  witness: (name: string) => `witness:${name}`,
  coordinator: (disk: string) => `coordinator:${disk}`,
  /** A volume that is on no disk of the design: it is local to a node, or not declared at all. */
  looseVolume: (node: string, root: string) => `volume:${node}/${root}`,
  /** `path`: indexes of the operands that lead to this gate in the expression; empty for the outermost gate. */
  gate: (resource: string, path: readonly number[]) => ['gate:' + resource, ...path].join('/'),
  /** A dependency that is named but not declared. */
  absent: (name: string) => `absent:${name}`,
  lane: (name: string) => `lane:${name}`,
  site: (name: string) => `site:${name}`,
  rack: (name: string) => `rack:${name}`,
  guestCluster: (name: string) => `guest_cluster:${name}`,
  farm: (name: string) => `nlb_cluster:${name}`,
  /** A virtual machine, shown as a member of a guest cluster or NLB cluster. */
  member: (of: string, machine: string) => `member:${of}>${machine}`,
  /** The part of a disk that is shown in the column of a host. */
  cell: (disk: string, node: string) => `cell:${disk}>${node}`,
  bar: (node: string) => `bar:${node}`,
  /** The former place of a virtual machine that has moved. */
  left: (id: string) => `${leftPrefix}${id}`,
} as const;

/** The lane of all nodes that own nothing, if they share one. */
export const sharedLane = ids.lane('nodes');

/** Containers for everything that no node owns. */
export const gatherings = {
  sharedVolumes: 'gathering:shared volumes', // words-ok: ids are part of the JSON
  witness: 'gathering:witness',
  available: 'gathering:available storage',
  noFiles: 'gathering:no files',
  noOwner: 'gathering:no owner',
  notClustered: 'gathering:not clustered',
  noRoom: 'gathering:no room', // words-ok: ids are part of the JSON
  noNode: 'gathering:no node',
} as const;

/** Matches the start of the id of a virtual machine that is also shown on another disk. */
const onFurtherDisk = /^member:disk:[^>]*>/;

/** Returns the id of the element itself for a shape that shows its former place, or shows it again on another disk. */
export function withoutMoment(id: string): string {
  return id.startsWith(leftPrefix) ? id.slice(leftPrefix.length) : id.replace(onFurtherDisk, '');
}

/** Returns the id of the virtual machine that is shown as this member of `of`. */
export function machineOfMember(id: string, of: string): string {
  return id.slice(ids.member(of, '').length);
}

/** Returns the id of a volume: its disk and its path, or its GUID if it has no path. */
export function volumeId(disk: Disk, volume: Volume): string {
  return `volume:${disk.name}/${volume.path?.text ?? volume.values.guid ?? ''}`;
}

/** Returns the id of a virtual machine. In a group it is a resource. */
export function machineId(machine: VirtualMachine): string {
  return machine.group === '' ? `virtual_machine:${machine.name}` : ids.resource(machine.name);
}

/** Whether an element is a virtual machine that belongs to a group. */
export function isMachineInGroup(id: string, kind: string): boolean {
  return kind === 'virtual_machine' && id.startsWith('resource:');
}

export function resourceId(resource: Resource): string {
  return resource.kind === 'virtual_machine' ? machineId(resource) : ids.resource(resource.name);
}
