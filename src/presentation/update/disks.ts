/** Compares the disks of a virtual machine with those in a list, and makes the edits that give it the storage of the list. */

import { withoutOverlaps } from '../../checks/edits/delete-element';
import { addBlocks, addInnerBlocks, withValues, type NewTopBlock } from '../../checks/edits/new-blocks';
import { fileFormat, PlaceChoice, spreadOverPlaces } from '../../checks/edits/new-machines';
import { removeAssumption } from '../../checks/edits/properties/attributes';
import { removeKeepingComments, type BlockAt } from '../../checks/edits/text';
import { folderNameOf, UnusedValues } from '../../checks/edits/unused-values';
import { keyOf } from '../../interchange/import/inventory/targets';
import type { Edit } from '../../language/declaration';
import { sizeUnits, writeSize } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import type { VirtualMachine } from '../../model/elements';
import type { ListedMachine } from '../../protocol/update';
import { groupBy, sumBy } from '../../util/arrays';
import { templateContext } from '../machine-table/changes';
import { roundedMb } from '../machine-table/columns';
import { bytesOfCell, formatSize, resized, type Details, type Difference } from './difference';

/** `bytes` is undefined if the size is not known. `number` is the one in the name that an import makes up. */
interface Disk {
  readonly path: string;
  readonly bytes: number | undefined;
  readonly number: number | undefined;
}

interface DesignedDisk extends Disk {
  readonly index: number;
  /** The block with its size. */
  readonly at: BlockAt | undefined;
}

const fileOf = (path: string): string => path.replace(/^.*[\\/\]]/, '');

const writeMb = (bytes: number): string => writeSize(Math.max(1, roundedMb(bytes)) * sizeUnits.MB);

function disksOf({ disks }: Cluster, { vhds, passthroughDisks }: VirtualMachine): readonly DesignedDisk[] {
  const files = vhds.map((vhd) => ({ at: vhd, path: vhd.path.text }));
  const luns = passthroughDisks.map(({ disk }) => ({ at: disks.get(disk.key), path: disk.name }));
  return [...files, ...luns].map(({ at, path }, index) => ({
    at,
    path,
    index,
    bytes: at?.values.size,
    number: Number(/disk(\d+)\.\w+$/i.exec(path)?.[1]) || undefined,
  }));
}

const totalOf = (disks: readonly Disk[]): number => sumBy(disks, ({ bytes }) => bytes);

/** Returns the bytes of the disks whose size is known. */
export const storageOf = (cluster: Cluster, machine: VirtualMachine): number => totalOf(disksOf(cluster, machine));

const mbOf = ({ bytes }: Disk): number | undefined => bytes && roundedMb(bytes);

const largestFirst = <T extends Disk>(disks: readonly T[]): readonly T[] =>
  disks.toSorted((first, second) => (second.bytes ?? 0) - (first.bytes ?? 0));

/** Pairs disks by path, file name, position and size, and the rest in the order of their sizes. */
function pairDisks(designed: readonly Disk[], listed: readonly Disk[]): ReadonlyMap<Disk, Disk> {
  const keys: readonly ((disk: Disk) => unknown)[] = [
    ({ path }) => keyOf(path),
    // An import turns `.vmdk` into `.vhdx`, so the extension does not count.
    ({ path }) => keyOf(fileOf(path)).replace(/\.\w+$/, ''),
    ({ number }) => designed.length === listed.length && number,
    mbOf,
    () => 'any',
  ];
  const pairs = new Map<Disk, Disk>();
  for (const key of keys) {
    const taken = new Set(pairs.values());
    const others = groupBy(largestFirst(listed.filter((disk) => !taken.has(disk))), key);
    for (const [value, own] of groupBy(largestFirst(designed.filter((disk) => !pairs.has(disk))), key))
      for (const [index, disk] of value ? own.entries() : []) {
        const partner = others.get(value)?.[index];
        if (partner) pairs.set(disk, partner);
      }
  }
  return pairs;
}

function resizedDisk({ path, index, bytes: from }: DesignedDisk, bytes: number): Details {
  return { setting: fileOf(path), disk: { index, bytes }, ...resized(from, bytes) };
}

function addedDisk(bytes: number, setting: string): Details {
  return { setting, disk: { index: undefined, bytes }, ...resized(undefined, bytes) };
}

function removedDisk({ path, index, bytes }: DesignedDisk, { vhds }: VirtualMachine): Details {
  return {
    setting: fileOf(path),
    disk: { index, bytes: 0 },
    inDesign: bytes === undefined ? 'no size' : formatSize(bytes),
    note: 'removed',
    problem: index < vhds.length ? undefined : 'It is a pass-through disk. Remove it in the Properties view.',
  };
}

/** A total does not say which disk has changed. Growth goes to a disk without a size, and all else to the largest disk. */
function totalDifference(designed: readonly DesignedDisk[], total: number): Details {
  const growth = total - totalOf(designed);
  const unsized = growth > 0 ? designed.find(({ bytes }) => bytes === undefined) : undefined;
  const disk = unsized ?? largestFirst(designed)[0];
  if (!disk) return addedDisk(total, 'storage');
  const bytes = (disk.bytes ?? 0) + growth;
  const details = { setting: 'storage', disk: { index: disk.index, bytes }, ...resized(totalOf(designed), total) };
  if (roundedMb(bytes) < 1)
    return {
      ...details,
      problem: 'Its largest disk cannot shrink that much. Change its disks in the Properties view.',
    };
  return { ...details, note: [details.note, `changes ${fileOf(disk.path)}`].filter(Boolean).join(', ') };
}

/** Undefined if the cell of the table applies the storage: the virtual machine has a single file, or the text is not a size. */
export function diskDifferences(
  design: Design,
  machine: VirtualMachine,
  { texts, disks }: ListedMachine,
): readonly Details[] | undefined {
  const designed = disksOf(design.cluster, machine);
  const total = bytesOfCell(design, 'storage', texts['storage']);
  if (total === 0 || (designed.length === 1 && machine.vhds.length === 1)) return undefined;
  const isSameTotal = roundedMb(total) === roundedMb(totalOf(designed));
  if (!disks || designed.length === 0) return isSameTotal ? [] : [totalDifference(designed, total)];
  const listed = disks.map(({ path, size }, index) => ({
    path,
    bytes: bytesOfCell(design, 'storage', size) || undefined,
    number: index + 1,
  }));
  const sizesIn = (all: readonly Disk[]): string => largestFirst(all).map(mbOf).join();
  if (isSameTotal && (listed.length !== designed.length || sizesIn(listed) === sizesIn(designed))) return [];
  const pairs = pairDisks(designed, listed);
  const paired = new Set(pairs.values());
  return [
    ...designed.flatMap((disk) => {
      const partner = pairs.get(disk);
      if (!partner) return removedDisk(disk, machine);
      return partner.bytes === undefined || mbOf(partner) === mbOf(disk) ? [] : resizedDisk(disk, partner.bytes);
    }),
    ...listed.flatMap((disk) =>
      paired.has(disk) || disk.bytes === undefined ? [] : addedDisk(disk.bytes, 'new disk'),
    ),
  ];
}

/** The use of a disk changes all the time. Less than this part is not a difference. */
const usualFluctuation = 0.02;

/** Restore times follow `used_size`. A design without it counts the whole disks, which is the worst case. */
export function usedStorageDifference({ vhds }: VirtualMachine, { usedStorage }: ListedMachine): readonly Details[] {
  if (usedStorage === undefined || vhds.every(({ values }) => values.used_size === undefined)) return [];
  const used = sumBy(vhds, ({ values }) => values.used_size ?? values.size);
  if (Math.abs(usedStorage - used) <= used * usualFluctuation) return [];
  const format = (bytes: number): string => formatSize(Math.ceil(bytes / sizeUnits.GB) * sizeUnits.GB);
  return [{ setting: 'storage in use', usedStorage, ...resized(used, usedStorage, format) }];
}

function sizeEdits(at: BlockAt, name: string, bytes: number): readonly Edit[] {
  return [...withValues(at, { [name]: writeMb(bytes) }), ...removeAssumption(at, name)];
}

/** Spreads the storage in use over the virtual hard disks, by their sizes. */
export function usedStorageEdits({ cluster }: Design, differences: readonly Difference[]): readonly Edit[] {
  return differences.flatMap(({ machine, usedStorage }) => {
    const vhds = cluster.virtualMachines.get(machine?.key)?.vhds ?? [];
    if (usedStorage === undefined) return [];
    const sizeOf = (some: typeof vhds): number => sumBy(some, ({ values }) => values.size);
    const partlyUsed = vhds.filter(({ values }) => values.used_size !== undefined);
    const fullyUsed = sizeOf(vhds) - sizeOf(partlyUsed);
    const [changed, bytes] = usedStorage > fullyUsed ? [partlyUsed, usedStorage - fullyUsed] : [vhds, usedStorage];
    const share = Math.min(1, bytes / sizeOf(changed));
    return changed.flatMap((vhd) => (vhd.values.size ? sizeEdits(vhd, 'used_size', vhd.values.size * share) : []));
  });
}

/** Limits the use of the disks of these virtual machines to their sizes. */
export function usedSizeLimitEdits({ cluster }: Design, machines: readonly VirtualMachine[]): readonly Edit[] {
  return machines
    .flatMap(({ key }) => cluster.virtualMachines.get(key)?.vhds ?? [])
    .flatMap((vhd) => {
      const { size = Infinity, used_size: used = 0 } = vhd.values;
      return used > size ? withValues(vhd, { used_size: writeSize(size) }) : [];
    });
}

/** A new disk is put beside the first one. The first one is put on the volume with the most free space, or on a new volume. */
function additionEdits(design: Design, added: readonly Difference[]): readonly Edit[] {
  if (added.length === 0) return [];
  const { cluster } = design;
  const places = new PlaceChoice(templateContext(design, new UnusedValues(cluster)));
  const placeFor = spreadOverPlaces(cluster);
  const usedPaths = new Set(cluster.virtualMachines.all.flatMap(({ vhds }) => vhds.map(({ key }) => key)));
  const volumes: NewTopBlock[] = [];
  const edits: Edit[] = [];
  for (const [machine, own] of groupBy(added, (change) => change.machine)) {
    if (!machine) continue;
    const sizes = own.map(({ disk }) => disk?.bytes ?? 0);
    const first = machine.vhds[0]?.path.text;
    const bytes = sumBy(sizes, (size) => size);
    const place = first === undefined ? places.choose(placeFor(bytes), machine.name, bytes) : undefined;
    const folder = place ? `${place.path}\\${folderNameOf(machine.name)}\\` : (first ?? '').replace(/[^\\]*$/, '');
    volumes.push(...(place?.blocks ?? []));
    const takePath = (number: number): string => {
      const path = `${folder}disk${number}.${fileFormat(cluster)}`;
      if (usedPaths.has(keyOf(path))) return takePath(number + 1);
      usedPaths.add(keyOf(path));
      return path;
    };
    const vhds = sizes.map((size) => ({
      keyword: 'vhd',
      label: takePath(machine.vhds.length + 1),
      attributes: { size: writeMb(size) },
    }));
    edits.push(addInnerBlocks(design, machine, vhds));
  }
  return [...addBlocks(design, volumes), ...edits];
}

/** Resizes, removes and adds disks. */
export function diskEdits(design: Design, differences: readonly Difference[]): readonly Edit[] {
  const added = additionEdits(
    design,
    differences.filter(({ disk }) => disk && disk.index === undefined),
  );
  // Several virtual machines can have the same pass-through disk.
  const sizes = new Map(
    differences.flatMap(({ machine, disk }) => {
      const at = machine && disk && disksOf(design.cluster, machine)[disk.index ?? -1]?.at;
      return at ? [[at, disk.bytes] as const] : [];
    }),
  );
  const edits = [...sizes].flatMap(([at, bytes]) =>
    bytes > 0 ? sizeEdits(at, 'size', bytes) : removeKeepingComments(at.declaration, at.block.span),
  );
  return withoutOverlaps([...edits, ...added]);
}
