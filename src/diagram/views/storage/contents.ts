/** The contents of a disk in the Storage view: the roles that use it, and the files that unfold under it. */

import type { Cluster } from '../../../model/cluster';
import { folderOf, isConfiguration, isVirtualMachine, type Disk, type VirtualMachine } from '../../../model/elements';
import { disksUsedBy } from '../../../model/needs/storage';
import { hostVolumeOf } from '../../../model/paths';
import { unqualifiedName } from '../../../model/share-names';
import { formatCount } from '../../../util/text';
import {
  distinctLocations,
  inTreeOrder,
  locatedFilesOf,
  locationKey,
  fileLocationOf,
  locationsOfMachine,
  type FileLocation,
  type LocatedFile,
} from '../../files';
import { mergeAlike } from '../../filter/merge';
import { uniqueById, ids, volumeId } from '../../ids';
import { joinDetails, formatBytes, formatUsage } from '../../labels';
import { cardBlock, row, space, stack, type LayoutBlock } from '../../layout/blocks';
import type { Card } from '../../layout/card';
import { stroke } from '../../paint/marks';
import { votesOf } from '../elements';
import type { ViewInput } from '../input';
import type { Role, RoleInfo } from '../roles';

/** Returns the disks and other places that a role uses, each once. */
export function locationsOf(cluster: Cluster, { group, machines }: RoleInfo): readonly FileLocation[] {
  const found: FileLocation[] = [];
  for (const resource of group?.resources ?? []) {
    if (isVirtualMachine(resource) || isConfiguration(resource)) continue;
    found.push(...disksUsedBy(cluster, resource).map(({ key }) => key));
    const folder = folderOf(resource)?.text;
    if (folder !== undefined) found.push(fileLocationOf(cluster, folder, resource.group));
  }
  for (const machine of machines)
    for (const one of locationsOfMachine(cluster, machine)) if (!found.includes(one)) found.push(one);
  return distinctLocations(found);
}

/** Returns the size of the virtual hard disks that a role has in some locations; undefined unless all state one. */
export function describeSpace({ machines }: RoleInfo, keys: readonly string[], cluster: Cluster): string | undefined {
  const files = machines
    .flatMap((machine) => locatedFilesOf(cluster, machine))
    .filter(
      ({ role, location }) => role !== 'configuration' && role !== 'parent' && keys.includes(locationKey(location)),
    );
  if (files.length === 0 || files.some(({ size }) => size === undefined)) return undefined;
  return formatBytes(files.reduce((sum, { size = 0 }) => sum + size, 0));
}

/** A line of the list that unfolds under a disk. `depth` counts the parents of a differencing disk. */
export interface DiskContent extends Card {
  readonly depth: number;
  readonly isFile: boolean;
  /** Declared size in bytes. */
  readonly bytes: number;
}

function plainContent(id: string, kind: Card['kind'], name: string, detail: string): DiskContent {
  return { id, element: id, kind, name, detail, depth: 0, isFile: false, bytes: 0 };
}

function fileContents(machines: readonly VirtualMachine[], key: string, cluster: Cluster): readonly DiskContent[] {
  const files = new Map<string, LocatedFile & { readonly machine: string }>();
  for (const machine of machines) {
    for (const file of locatedFilesOf(cluster, machine)) {
      if (locationKey(file.location) !== key) continue;
      const id = ids.file(file.path);
      if (file.role !== 'parent' || !files.has(id)) files.set(id, { ...file, machine: machine.name });
    }
  }
  const ordered = inTreeOrder([...files.values()], ({ parent }) =>
    parent === undefined ? undefined : files.get(ids.file(parent)),
  );
  return ordered.map(({ file: { path, role, size: bytes, machine, parent }, depth }) => {
    const kind = role === 'configuration' || role === 'differencing' ? role : 'vhd';
    const what =
      role === 'configuration'
        ? `configuration of ${machine}`
        : depth === 0 && parent !== undefined
          ? `differencing, parent ${parent}`
          : role;
    const detail = joinDetails(what, bytes === undefined ? undefined : formatBytes(bytes));
    return { ...plainContent(ids.file(path), kind, path, detail), depth, isFile: true, bytes: bytes ?? 0 };
  });
}

/** Returns the volumes that are mounted in a folder of each disk, by the key of that disk. */
export function mountPointsOf(cluster: Cluster): ReadonlyMap<string, readonly DiskContent[]> {
  const found = new Map<string, DiskContent[]>();
  for (const volume of cluster.volumes) {
    const host = hostVolumeOf(cluster, volume)?.disk;
    const disk = host === undefined ? undefined : cluster.disks.get(volume.disk);
    if (host === undefined || !disk) continue;
    const content = plainContent(
      volumeId(disk, volume),
      'mount_point',
      volume.path?.text ?? '',
      `mount point of ${disk.name}`,
    );
    found.set(host, [...(found.get(host) ?? []), content]);
  }
  return found;
}

/** Returns what is on a disk or in another place, given the roles that use it. */
export function diskContentsOf(
  key: string,
  disk: Disk | undefined,
  users: readonly Role[],
  mounted: readonly DiskContent[],
  cluster: Cluster,
): readonly DiskContent[] {
  const machines = users.flatMap(({ info }) => info.machines);
  const attached = machines.filter(({ passthroughDisks }) => passthroughDisks.some((one) => one.disk.key === key));
  const folders = users
    .flatMap(({ info }) => info.group?.resources ?? [])
    .flatMap((resource) => {
      const path = folderOf(resource)?.text;
      if (path === undefined || locationKey(fileLocationOf(cluster, path, resource.group)) !== key) return [];
      const id = ids.resource(resource.name);
      return resource.kind === 'file_share'
        ? [{ ...plainContent(id, 'file_share', path, `file share ${unqualifiedName(resource)}`), id: `share:${id}` }]
        : [{ ...plainContent(id, 'service', path, `data of ${resource.name}`), id: `data:${id}` }];
    });
  const passthrough =
    disk && attached.length > 0
      ? [
          plainContent(
            ids.passthrough(disk.name),
            'passthrough',
            'Pass-through disk',
            `of ${attached.map(({ name }) => name).join(', ')}`,
          ),
        ]
      : [];
  return uniqueById([...passthrough, ...mounted, ...folders, ...fileContents(machines, key, cluster)]);
}

function countContents(contents: readonly DiskContent[]): string {
  if (contents.every(({ kind }) => kind === 'file_share')) return formatCount(contents.length, 'share');
  return formatCount(contents.length, contents.every(({ isFile }) => isFile) ? 'file' : 'item');
}

export function formatVolumePaths(disk: Disk): string {
  return disk.volumes.flatMap(({ path }) => path?.text ?? []).join(', ');
}

export function describeWitnessVote(input: ViewInput): string {
  return votesOf(input).hasWitnessVote ? 'has a vote' : 'has no vote now';
}

/** Returns the size of a disk, and how much of it the files take. */
export function describeSize({ values: { size } }: Disk, contents: readonly DiskContent[]): string | undefined {
  const used = contents.reduce((sum, { bytes }) => sum + bytes, 0);
  return size === undefined ? undefined : used > 0 ? formatUsage(used, size) : formatBytes(size);
}

/** Returns the link that unfolds the contents of a disk. A picture has none. */
export function contentsLink(
  disk: Card,
  contents: readonly DiskContent[],
  input: ViewInput & { readonly unfoldsAllFiles: boolean },
): { readonly link?: Card; readonly isUnfolded: boolean } {
  const id = `contents:${disk.id}`;
  const isUnfolded = contents.length > 0 && (input.unfoldsAllFiles || input.unfolded.has(id));
  if (contents.length === 0 || input.options.isImage === true) return { isUnfolded };
  const [name, description] = [countContents(contents), `on ${disk.name}`];
  return {
    link: { id, kind: 'lane', name, style: 'link', description, toggle: { id, unfolded: isUnfolded } },
    isUnfolded,
  };
}

/** More lines are merged. */
const maxLines = 150;
/** In px for each parent, up to `maxDepth`. */
const indent = 20;
const maxDepth = 6;

export function contentList(
  contents: readonly DiskContent[],
  scope: string,
  width: number,
  input: ViewInput,
): LayoutBlock {
  const entries = mergeAlike(contents, input, {
    scope,
    over: maxLines,
    keyOf: ({ kind }) => (kind === 'differencing' ? 'vhd' : kind),
  });
  const lines = entries.map(({ id, members, toggle }) => {
    const [first] = members;
    if (toggle) {
      const detail =
        first.kind === 'configuration' ? 'configurations' : first.isFile ? 'virtual hard disks' : undefined;
      return cardBlock(
        { id, members, toggle, kind: first.kind, name: countContents(members), detail, style: 'plain' },
        width,
      );
    }
    const left = Math.min(first.depth, maxDepth) * indent;
    const hook = left > 0 ? [stroke(`M${15.5 - indent} -2v7.5q0 6 6 6H4`, 'edge')] : [];
    return row([space(left, 0), cardBlock({ ...first, style: 'plain' }, width - left, hook)], 0);
  });
  return stack(lines, 0);
}
