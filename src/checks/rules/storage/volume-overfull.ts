import { writeSize } from '../../../language/schema/units';
import { ofEach } from '../../../model/each';
import type { Disk, Vhd } from '../../../model/elements';
import { disksIn } from '../../names/elements';
import type { Checked, DeclarationRule, Found } from '../../rule';
import { valueOf } from '../../names/written';

/**
 * Finds virtual hard disks that need more space than their disk has. Fixed disks take their full size from the start. If only the maximum size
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

function overfull({ facts }: Checked, disk: Disk): readonly Found[] {
  const { size } = disk.values;
  if (size === undefined) return [];
  const stored = facts.storedOnDisk(disk.key).filter((one) => 'values' in one);
  // Files that two virtual machines share are counted twice here. Usually there is enough space anyway.
  if (sizeOf(stored) <= size) return [];
  const vhds = [...new Map(stored.map((vhd) => [vhd.path.text.toLowerCase(), vhd])).values()];
  const fixed = vhds.filter(({ values }) => values.kind === 'fixed');
  const taken = sizeOf(fixed);
  const most = sizeOf(vhds);
  const place = valueOf(disk, 'size');
  if (taken > size) {
    const message = `The virtual hard disks on disk ${disk.name} need ${writeSize(taken)}, but it has only ${writeSize(size)}.`;
    return [{ message, place, related: largest(fixed) }];
  }
  if (most <= size) return [];
  const message = `The virtual hard disks on disk ${disk.name} can grow to ${writeSize(most)}, but it has only ${writeSize(size)}: when it is full, the virtual machines on it are paused.`;
  return [{ message, place, related: largest(vhds), severity: 'info' }];
}

function sizeOf(vhds: readonly Vhd[]): number {
  return vhds.reduce((sum, { values }) => sum + (values.size ?? 0), 0);
}

/** Maximum number of files to list with a finding. */
const mostShown = 10;

function largest(vhds: readonly Vhd[]): NonNullable<Found['related']> {
  return vhds
    .toSorted((one, other) => (other.values.size ?? 0) - (one.values.size ?? 0))
    .slice(0, mostShown)
    .map(({ path, values }) => ({
      place: path.place,
      message: `${path.text} has ${values.size === undefined ? 'no declared size' : writeSize(values.size)}.`,
    }));
}
