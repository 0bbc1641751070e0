/** The rule `storage/volume-overfull`, explained in docs/rules/storage/volume-overfull.md. */

import type { Fix } from '../../../language/declaration';
import { formatSize, writeSize } from '../../../language/schema/units';
import type { Cluster } from '../../../model/cluster';
import type { Disk } from '../../../model/elements';
import { freeSpaceOf, volumeSizeFor } from '../../../model/free-space';
import { bytesPerMb, formatMemory } from '../../../model/memory';
import { fileKeyOf } from '../../../model/paths';
import type { PathValue } from '../../../model/values';
import { groupBy, ofEach, sum, sumBy } from '../../../util/arrays';
import { setAttribute } from '../../edits/text';
import { changeUnit, unitFactor } from '../../edits/value-fixes';
import type { Checked } from '../../facts/types';
import { disksIn } from '../../queries/elements';
import { isPlausible } from '../../queries/quantities';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/**
 * Finds virtual hard disks that need more space than their disk has. Fixed disks take their full size from the start, and others their used size. If only the maximum size
 * of dynamic and differencing disks is too large, this may be intended and is reported as information.
 */
export const volumeOverfull: DeclarationRule = {
  code: 'storage/volume-overfull',
  severity: 'warning',
  about: ['disk'],
  check: (declaration, design) =>
    ofEach(
      disksIn(declaration).filter((disk) => design.cluster.disks.get(disk.key) === disk),
      (disk) => overfull(design, disk),
    ),
};

/** A file on a disk, with its maximum size in bytes. */
interface StoredFile {
  readonly path: PathValue;
  readonly size: number | undefined;
  readonly usedSize: number | undefined;
  readonly isFixed: boolean;
}

/** Returns the files on a disk. A parent that is not declared itself can be as large as its differencing disk. */
function filesOn({ facts }: Checked, { key }: Disk): readonly StoredFile[] {
  const parents = ofEach(facts.childrenOfDisk(key), ({ values: { parent, size } }) =>
    parent ? [{ path: parent, size, usedSize: undefined, isFixed: false }] : [],
  );
  const declared = facts.storedOnDisk(key).filter((one) => 'values' in one);
  return [
    ...parents,
    ...declared.map(({ path, values }) => ({
      path,
      size: values.size,
      usedSize: values.used_size,
      isFixed: values.kind === 'fixed',
    })),
  ];
}

/** Several virtual machines can share a file. Not each of them has to state its size. */
function distinctFiles(cluster: Cluster, files: readonly StoredFile[]): readonly StoredFile[] {
  const byPath = groupBy(files, ({ path }) => fileKeyOf(cluster, path.text));
  return Array.from(byPath.values(), (same) => same.findLast(({ size }) => size !== undefined) ?? same[0]);
}

/** Returns the size that a disk needs for its files, the saved memory and its free space. */
export function leastDiskSize(design: Checked, disk: Disk): number {
  const memory = sum(design.facts.savedMemoryOnDisk(disk.key));
  return volumeSizeFor(
    sizeOf(distinctFiles(design.cluster, filesOn(design, disk))) + memory,
    freeSpaceOf(design.cluster),
  );
}

function overfull(design: Checked, disk: Disk): readonly Found[] {
  const { size } = disk.values;
  if (size === undefined) return [];
  const stored = filesOn(design, disk);
  const memory = sum(design.facts.savedMemoryOnDisk(disk.key));
  // Files that two virtual machines share are counted twice here. Usually there is enough space anyway.
  if (sizeOf(stored) + memory <= size) return [];
  const vhds = distinctFiles(design.cluster, stored);
  const taking = vhds.filter(({ isFixed, usedSize }) => isFixed || usedSize !== undefined);
  const taken = sumBy(taking, (file) => (file.isFixed ? file.size : file.usedSize));
  const max = sizeOf(vhds);
  const place = writtenValueOf(disk, 'size');
  if (taken > size) {
    const message = `The virtual hard disks on disk ${disk.name} need ${formatSize(taken)}, but it has only ${formatSize(size)}.`;
    return [{ message, place, related: largest(taking), fixes: enlarge(design, disk) }];
  }
  const left = size - taken;
  if (left < memory && !hasOversizedMachine(design, disk)) {
    const message = `Disk ${disk.name} has ${formatMemory(left / bytesPerMb)} left, but its virtual machines reserve ${formatMemory(memory / bytesPerMb)} to save their memory.`;
    const detail = 'With the default automatic stop action, Save, a virtual machine does not start without that space.';
    // Only information: a design cannot state another automatic stop action.
    return [{ message, detail, place, severity: 'info', fixes: enlarge(design, disk) }];
  }
  if (max <= size) return [];
  const message = `The virtual hard disks on disk ${disk.name} can grow to ${formatSize(max)}, but it has only ${formatSize(size)}.`;
  const detail = 'When it is full, the virtual machines on it are paused.';
  return [{ message, detail, place, related: largest(vhds), severity: 'info', fixes: enlarge(design, disk) }];
}

/** A virtual machine that is larger than every node has its own finding. */
function hasOversizedMachine({ cluster, facts }: Checked, disk: Disk): boolean {
  return facts
    .savedMemoryOnDisk(disk.key)
    .some((bytes) => cluster.nodes.all.every(({ values }) => bytes > (values.memory ?? 0)));
}

function enlarge(design: Checked, disk: Disk): readonly Fix[] {
  const bytes = leastDiskSize(design, disk);
  const edits = [setAttribute(disk, 'size', writeSize(bytes))];
  const isFarOff = bytes > unitFactor * (disk.values.size ?? 0);
  const units = isFarOff ? changeUnit(disk, 'size', (size) => size >= bytes && isPlausible(disk, 'size', size)) : [];
  return [...units, { title: `Enlarge disk ${disk.name} to ${formatSize(bytes)}`, preferred: false, edits }];
}

function sizeOf(vhds: readonly StoredFile[]): number {
  return vhds.reduce((sum, { size }) => sum + (size ?? 0), 0);
}

/** Maximum number of files to list with a finding. */
const maxShown = 10;

function largest(vhds: readonly StoredFile[]): NonNullable<Found['related']> {
  return vhds
    .toSorted((one, other) => (other.size ?? 0) - (one.size ?? 0))
    .slice(0, maxShown)
    .map(({ path, size }) => ({
      place: path.place,
      message: `${path.text} has ${size === undefined ? 'no declared size' : formatSize(size)}.`,
    }));
}
