/** The contents of a disk in the Storage view: the roles that use it, and the files that unfold under it. */

import type { Finding } from '../../../language/declaration';
import { sizeUnits } from '../../../language/schema/units';
import { spanTouches } from '../../../language/span';
import type { Cluster } from '../../../model/cluster';
import { sharedVhdsOf } from '../../../model/copies';
import { folderOf, isConfiguration, isVirtualMachine, type Disk, type VirtualMachine } from '../../../model/elements';
import { freeSpaceOf, volumeSizeFor } from '../../../model/free-space';
import { disksUsedBy } from '../../../model/needs/storage';
import { hostVolumeOf } from '../../../model/paths';
import { unqualifiedName } from '../../../model/share-names';
import { distinct, sumBy } from '../../../util/arrays';
import { formatCount, formatSome } from '../../../util/text';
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
import { cardBlock, row, space, stack, type LayoutBlock, markBlock } from '../../layout/blocks';
import type { Card } from '../../layout/card';
import { stroke, memoryBar } from '../../paint/marks';
import type { ColorRole } from '../../paint/theme';
import { shownVotesOf } from '../elements';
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

function withoutFolder(path: string): string {
  return path.split(/[\\/]/).at(-1) ?? path;
}

function isShared(cluster: Cluster, machine: VirtualMachine, file: LocatedFile): boolean {
  return sharedVhdsOf(cluster, machine).some(({ path }) => ids.file(path.text) === ids.file(file.path));
}

interface RoleSpace {
  /** Of its own virtual hard disks, if all state one. */
  readonly size: string | undefined;
  /** Such as "shares 1 disk". */
  readonly sharing: string | undefined;
}

/** Says what a role has in some locations. */
export function describeSpace({ machines }: RoleInfo, keys: readonly string[], cluster: Cluster): RoleSpace {
  const own: LocatedFile[] = [];
  const shared = new Set<string>();
  for (const machine of machines) {
    for (const file of locatedFilesOf(cluster, machine)) {
      if (file.role === 'configuration' || file.role === 'parent' || !keys.includes(locationKey(file.location)))
        continue;
      if (isShared(cluster, machine, file)) shared.add(ids.file(file.path));
      else own.push(file);
    }
  }
  const isKnown = own.length > 0 && own.every(({ size }) => size !== undefined);
  return {
    size: isKnown ? formatBytes(sumBy(own, ({ size = 0 }) => size)) : undefined,
    sharing: shared.size > 0 ? `shares ${formatCount(shared.size, 'disk')}` : undefined,
  };
}

/** A line of the list that unfolds under a disk. `depth` counts the parents of a differencing disk. */
export interface DiskContent extends Card {
  readonly depth: number;
  readonly isFile: boolean;
  /** Declared size in bytes. */
  readonly bytes: number;
  /** Whether several virtual machines attach it, as they do with a VHD Set. */
  readonly hasSeveralUsers?: boolean;
  readonly isParent?: boolean;
}

function plainContent(id: string, kind: Card['kind'], name: string, detail: string): DiskContent {
  return { id, element: id, kind, name, detail, depth: 0, isFile: false, bytes: 0 };
}

function fileContents(machines: readonly VirtualMachine[], key: string, cluster: Cluster): readonly DiskContent[] {
  const files = new Map<string, LocatedFile & { readonly users: readonly string[] }>();
  for (const machine of machines) {
    for (const file of locatedFilesOf(cluster, machine)) {
      if (locationKey(file.location) !== key) continue;
      const id = ids.file(file.path);
      const known = files.get(id);
      if (known && file.role === 'parent') continue;
      if (known && isShared(cluster, machine, file)) {
        const larger = (file.size ?? 0) > (known.size ?? 0) ? file : known;
        files.set(id, { ...larger, users: distinct([...known.users, machine.name]) });
      } else files.set(id, { ...file, users: [machine.name] });
    }
  }
  const ordered = inTreeOrder([...files.values()], ({ parent }) =>
    parent === undefined ? undefined : files.get(ids.file(parent)),
  );
  return ordered.map(({ file: { path, role, size: bytes, users, parent }, depth }) => {
    const kind = role === 'configuration' || role === 'differencing' ? role : 'vhd';
    const what =
      role === 'configuration'
        ? `configuration of ${formatSome(users)}`
        : depth === 0 && parent !== undefined
          ? `differencing, parent ${parent}`
          : role;
    const size = bytes === undefined ? undefined : formatBytes(bytes);
    const hasSeveralUsers = users.length > 1;
    const detail = hasSeveralUsers ? joinDetails(size, `shared by ${formatSome(users)}`) : joinDetails(what, size);
    return {
      ...plainContent(ids.file(path), kind, path, detail),
      depth,
      isFile: true,
      bytes: bytes ?? 0,
      hasSeveralUsers,
      isParent: role === 'parent',
    };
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
  return shownVotesOf(input).hasWitnessVote ? 'has a vote' : 'has no vote now';
}

/** Returns the size of a disk, and how much of it the files take. */
export function describeSize({ values: { size } }: Disk, contents: readonly DiskContent[]): string | undefined {
  const used = contents.reduce((sum, { bytes }) => sum + bytes, 0);
  if (size === undefined) return undefined;
  // Terabytes are rounded up, as in the tables of the report.
  const tenth = sizeUnits.TB / 10;
  const shown = size > sizeUnits.TB ? Math.ceil((size - 1) / tenth) * tenth : size;
  return used > 0 ? formatUsage(used, shown) : formatBytes(shown);
}

/** A disk that is named after its LUN does not repeat it. */
export function describeLun({ key, values: { lun } }: Disk): string | undefined {
  return lun === undefined || key === `lun${lun}` ? undefined : `LUN ${lun}`;
}

/** Whether the files on a disk can take the space that the design wants to keep free. Capacity then asks for a larger disk. */
export function lacksFreeSpace(
  { values: { size } }: Disk,
  contents: readonly DiskContent[],
  cluster: Cluster,
): boolean {
  const used = sumBy(contents, ({ bytes }) => bytes);
  return size !== undefined && volumeSizeFor(used, freeSpaceOf(cluster)) > size;
}

export function overfullFinding(disk: Disk, findings: readonly Finding[] = []): Finding | undefined {
  return findings.find(
    ({ code, place }) =>
      code === 'storage/volume-overfull' &&
      place.declaration === disk.declaration &&
      spanTouches(disk.block.span, place.span.start),
  );
}

function fillColor(disk: Disk, contents: readonly DiskContent[], { cluster, source }: ViewInput): ColorRole {
  const finding = overfullFinding(disk, source.findings);
  if (finding?.severity === 'error') return 'error';
  return finding || lacksFreeSpace(disk, contents, cluster) ? 'warning' : 'edge';
}

/** In px. */
const fillBarSize = { maxWidth: 160, height: 7 } as const;

/** Returns a bar for the share of a disk that its files take, if the design states their sizes. A run has no space for it. */
export function fillBar(
  disk: Disk,
  contents: readonly DiskContent[],
  available: number,
  input: ViewInput,
): LayoutBlock | undefined {
  const { size } = disk.values;
  const used = sumBy(contents, ({ bytes }) => bytes);
  const lacksSize = contents.some(({ kind, bytes }) => kind === 'vhd' && bytes === 0);
  if (input.source.run || !size || used === 0 || lacksSize) return undefined;
  const width = Math.min(available, fillBarSize.maxWidth);
  const color = fillColor(disk, contents, input);
  return markBlock(width, fillBarSize.height, (x, y) => memoryBar(x, y, width, Math.min(1, used / size), 0, color));
}

/** Says that a disk holds a differencing chain, or the parent of one. */
export function describeDifferencing(contents: readonly DiskContent[]): string | undefined {
  const children = contents.filter(({ kind }) => kind === 'differencing').length;
  const parents = contents.filter(({ isParent }) => isParent).length;
  if (children > 0) return formatCount(children, 'differencing disk');
  return parents > 0 ? formatCount(parents, 'parent disk') : undefined;
}

/** More shared disks are only named in the list of files. */
const maxSharedNamed = 3;

/** Returns a line for each virtual hard disk with several users. */
export function describeSharedFiles(contents: readonly DiskContent[]): readonly string[] {
  const shared = contents.filter(({ hasSeveralUsers }) => hasSeveralUsers);
  if (shared.length > maxSharedNamed) return [formatCount(shared.length, 'shared disk')];
  return shared.map(({ name, detail }) => joinDetails(withoutFolder(name), detail));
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
