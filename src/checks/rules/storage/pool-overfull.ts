/** Finds Storage Spaces Direct pools whose volumes do not fit on their drives, or leave no reserve for repairs. */
import type { Fix } from '../../../language/declaration';
import { sizeUnits, writeSize } from '../../../language/schema/units';
import type { Disk } from '../../../model/elements';
import {
  formatSpace,
  limitingRacks,
  minimumDrives,
  missingSpace,
  poolSpace,
  poolsWithReplicas,
  type PoolSpace,
} from '../../../model/pool-space';
import { isPool } from '../../../model/pools';
import { paragraph } from '../../../util/text';
import { setAttribute } from '../../edits/text';
import type { Checked } from '../../facts/types';
import { isPlausible } from '../../queries/quantities';
import { hasSyntaxErrors, writtenValueOf } from '../../queries/syntax';
import type { DesignRule, Found } from '../../rule';
import { leastDiskSize } from './volume-overfull';

export const poolOverfull: DesignRule = {
  code: 'storage/pool-overfull',
  severity: 'error',
  checkAll: (design) => {
    const { cluster } = design;
    // Without this test, the rule would read all disks, and run again whenever one changes.
    if (!cluster.storages.all.some((one) => isPool(one) && one.values.drives !== undefined)) return [];
    return poolsWithReplicas(cluster).flatMap((pool) => {
      const space = poolSpace(pool);
      return space && pool.servers.length > 0 && missingSpace(space) > 0 ? [overfull(design, space)] : [];
    });
  },
};

function sizeOf({ values }: Disk): number {
  return values.size ?? 0;
}

/** Checks whether the volumes could not even be created. Thin ones can, and whether two racks count is often only assumed. */
function exceedsDrives({ pool, raw }: PoolSpace): boolean {
  const volumes = pool.volumes.filter(({ disk }) => !disk.values.thin);
  return (poolSpace({ ...pool, volumes, racks: undefined })?.footprint ?? 0) > raw;
}

/** The finding is at the largest volume if that alone can make up for the missing space, and otherwise at the drives. */
function overfull(design: Checked, space: PoolSpace): Found {
  const { pool, raw, reserve, footprint, usable } = space;
  const { storage } = pool;
  const smaller = smallerVolume(design, space);
  const taken = formatSpace(footprint, Math.ceil);
  const has = formatSpace(raw, Math.floor);
  const fits = `Volumes of ${formatSpace(usable, Math.floor)} in total fit beside the reserve.`;
  const [message, detail] =
    footprint > raw
      ? [`The volumes of pool ${storage.name} take ${taken} with their copies, but its drives have only ${has}.`, fits]
      : [
          `Pool ${storage.name} has less than ${formatSpace(reserve)} free, too little to repair its data before a failed drive is replaced.`,
          `Its volumes take ${taken} of ${has} with their copies. ${fits}`,
        ];
  const racks = pool.volumes.map(({ resiliency }) => limitingRacks(resiliency, pool)).find(Boolean);
  const drives = writtenValueOf(storage, 'drives');
  return {
    message,
    detail: paragraph(
      detail,
      pool.volumes.some(({ disk }) => disk.values.thin) && 'Thin volumes count with the size of their files.',
      racks && `Some drives cannot be filled, because the racks have ${racks.join(' + ')} nodes.`,
    ),
    severity: exceedsDrives(space) ? 'error' : 'warning',
    place: smaller ? writtenValueOf(smaller.disk, 'size') : drives,
    related: smaller
      ? [
          {
            place: drives,
            message: `${pool.servers.length} × ${space.drives} drives of ${formatSpace(space.driveSize)}.`,
          },
        ]
      : [],
    fixes: [...moreDrives(space), ...(smaller ? [smaller.fix] : [])],
  };
}

function moreDrives(space: PoolSpace): readonly Fix[] {
  const { storage, servers } = space.pool;
  if (hasSyntaxErrors(storage.declaration) || space.driveSize === 0 || !isPlausible(storage, 'drive_size')) return [];
  const fitting = space.drives + Math.ceil(missingSpace(space) / (servers.length * space.driveSize));
  const drives = Math.max(fitting, minimumDrives);
  return [
    {
      title: `Use ${drives} drives in each node`,
      preferred: false,
      edits: [setAttribute(storage, 'drives', `${drives}`)],
    },
  ];
}

function smallerVolume(design: Checked, space: PoolSpace): { readonly disk: Disk; readonly fix: Fix } | undefined {
  const fixed = space.volumes.flatMap(({ disks }) => disks).filter(({ values }) => !values.thin);
  const [disk] = fixed.sort((one, other) => sizeOf(other) - sizeOf(one));
  const alike = disk && space.volumes.find(({ disks }) => disks.includes(disk));
  if (!disk || !alike || hasSyntaxErrors(disk.declaration)) return undefined;
  const fitting = sizeOf(disk) - (missingSpace(space) * alike.size) / alike.footprint;
  const unit = fitting >= 10 * sizeUnits.TB ? sizeUnits.TB : sizeUnits.GB;
  const size = Math.floor(fitting / unit) * unit;
  if (!(size > 0) || size < leastDiskSize(design, disk)) return undefined;
  const edits = [setAttribute(disk, 'size', writeSize(size))];
  return { disk, fix: { title: `Reduce ${disk.name} to ${writeSize(size)}`, preferred: false, edits } };
}
