/** Finds drives that Storage Spaces Direct does not support ("Storage Spaces Direct hardware requirements", Microsoft). */
import { blockHeaderOf, type CommonCause } from '../../../language/declaration';
import { sizeUnits } from '../../../language/schema/units';
import { isAtLeast, atVersion, type ByVersion } from '../../../language/schema/version';
import type { Cluster } from '../../../model/cluster';
import type { Storage } from '../../../model/elements';
import { isPool, serversOf } from '../../../model/pools';
import { countOf } from '../../../util/text';
import { attributeIn } from '../../edits/text';
import { setValueOf } from '../../edits/value-fixes';
import { elementsIn } from '../../queries/elements';
import { releaseName } from '../../queries/releases';
import { hasMisspelled, isUnreadable, writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

export const poolUnsupported: DeclarationRule = {
  code: 'storage/pool-unsupported',
  severity: 'warning',
  about: ['storage'],
  check: (declaration, { cluster }) =>
    elementsIn(declaration, 'storage').flatMap((storage) =>
      isPool(storage)
        ? [...tooFewDrives(storage), ...withoutCache(storage), ...tooLarge(cluster, storage)]
        : withoutKind(cluster, storage),
    ),
};

/** Returns the cause of settings without effect on a storage that states no kind, and is probably meant as a pool. */
export function missingPoolKind({ version }: Cluster, storage: Storage, affected: string): CommonCause | undefined {
  if (attributeIn(storage.block, 'kind') || hasMisspelled(storage, 'kind') || !isAtLeast(version, '2016'))
    return undefined;
  return {
    message: `Storage ${storage.name} has settings of Storage Spaces Direct, but counts as ${storage.values.kind}: it states no kind.`,
    place: blockHeaderOf(storage),
    affected,
    fixes: [setValueOf(storage, 'kind', 'storage_spaces_direct')],
  };
}

function withoutKind(cluster: Cluster, storage: Storage): readonly Found[] {
  const cause = attributeIn(storage.block, 'drives') && missingPoolKind(cluster, storage, 'its drives');
  return cause ? [{ message: cause.message, place: cause.place, fixes: cause.fixes, cause }] : [];
}

/** Capacity drives in each node. */
export const minimumDrives = 4;

/** Raw capacity in TB. */
const maximumSizes: ByVersion<{ readonly node: number; readonly pool: number }> = {
  '2008': { node: 100, pool: 1000 },
  '2019': { node: 400, pool: 4000 },
};

function tooFewDrives(pool: Storage): readonly Found[] {
  const { drives } = pool.values;
  if (drives === undefined || drives >= minimumDrives) return [];
  const message = `Pool ${pool.name} has ${countOf(drives, 'capacity drive')} in each node, but Windows Server requires at least ${minimumDrives}.`;
  return [{ message, place: writtenValueOf(pool, 'drives'), fixes: [setValueOf(pool, 'drives', `${minimumDrives}`)] }];
}

function withoutCache(pool: Storage): readonly Found[] {
  const { drive_type, cache_size = 0 } = pool.values;
  if (drive_type !== 'hdd' || cache_size > 0 || isUnreadable(pool, 'cache_size')) return [];
  const message = `Pool ${pool.name} has hard disks but no cache, which Storage Spaces Direct requires for them.`;
  const detail = 'Add two cache drives to each node, and set cache_size.';
  return [
    { message, detail, place: writtenValueOf(pool, 'drive_type'), fixes: [setValueOf(pool, 'drive_type', 'ssd')] },
  ];
}

function tooLarge(cluster: Cluster, pool: Storage): readonly Found[] {
  const { drives, drive_size } = pool.values;
  if (drives === undefined || drive_size === undefined) return [];
  const maximum = atVersion(maximumSizes, cluster.version);
  const inNode = (drives * drive_size) / sizeUnits.TB;
  const [size, limit, where] =
    inNode > maximum.node
      ? [inNode, maximum.node, 'in each node']
      : [inNode * serversOf(cluster, pool).servers.length, maximum.pool, 'in all'];
  if (size <= limit) return [];
  const message = `Pool ${pool.name} has ${Math.ceil(size)} TB of drives ${where}, but ${releaseName(cluster.version)} supports at most ${limit} TB.`;
  const detail = 'Use fewer or smaller drives.';
  return [{ message, detail, place: writtenValueOf(pool, 'drive_size') }];
}
