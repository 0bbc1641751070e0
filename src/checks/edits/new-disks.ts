/** Templates for storage, disks, volumes, replicas and the witness. */

import { sizeUnits, writeSize } from '../../language/schema/units';
import { writeName, writeString } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import { isAvailabilityGroup, type ClusterNode, type Replica, type Storage } from '../../model/elements';
import { maxSynchronousReplicas } from '../../model/replicas';
import { reaches } from '../../model/owners';
import { guidInPath } from '../../model/paths';
import { missingSpace, poolSpace, poolsWithReplicas } from '../../model/pool-space';
import { isPool } from '../../model/pools';
import { isSharePath } from '../../model/quorum';
import { isAtLeast } from '../../language/schema/version';
import { withValues, writtenValue, type NewBlock, type NewTopBlock, type WrittenValues } from './new-blocks';
import {
  attributesOf,
  field,
  keyIn,
  keyOf,
  locationFields,
  lowest,
  many,
  nameLike,
  parseValue,
  textsIn,
  writeNames,
  writeOptionalName,
  type TemplateContext,
  type TemplateOf,
} from './templates';
import { noDriveLetter } from './unused-values';

const { GB, TB } = sizeUnits;

/** Returns the storage for a new disk: the one that most nodes reach, and of those the one with the most disks. */
export function usualStorage(cluster: Cluster): Storage | undefined {
  const { storages, disks } = cluster;
  const scoreOf = (storage: Storage): number =>
    -nodesWithPathToNewDisk(cluster, storage).length * (disks.all.length + 1) -
    disks.all.filter(({ values }) => values.storage?.key === storage.key).length;
  return lowest(
    storages.all.filter(({ values }) => values.kind !== 'smb' && values.kind !== 'third_party'),
    scoreOf,
  );
}

/** No resiliency takes more than this many times the size of a volume. */
const mostCopies = 4;

/** Returns the size in bytes or, if a pool has less space, what certainly fits. */
export function fittingSize(cluster: Cluster, storage: Storage | undefined, size: number): number {
  const pool = poolsWithReplicas(cluster).find((one) => one.storage === storage);
  const space = pool && poolSpace(pool);
  return space ? Math.min(size, Math.max(1, Math.floor(-missingSpace(space) / mostCopies / GB)) * GB) : size;
}

/** Whether new disks are Cluster Shared Volumes. They are not in a design that only uses drive letters. */
export function usesSharedVolumes({ profile, disks }: Cluster): boolean {
  const withVolumes = disks.all.filter(({ volumes }) => volumes.length > 0);
  return profile.sharedVolumes && (withVolumes.length === 0 || withVolumes.some(({ values }) => values.shared_volume));
}

/** Without a replica like that of the other disks on its storage, the nodes of the other site could not use a new disk. */
function usualReplica({ disks }: Cluster, storage: Storage | undefined): Replica | undefined {
  return disks.all.findLast(({ values, replica }) => replica && values.storage?.key === storage?.key)?.replica;
}

/** Returns the nodes that will have a path to a new disk or its replica. */
export function nodesWithPathToNewDisk(cluster: Cluster, storage: Storage | undefined): readonly ClusterNode[] {
  const copy = cluster.storages.get(usualReplica(cluster, storage)?.key);
  return cluster.nodes.all.filter((node) => reaches(node, storage) || (copy && reaches(node, copy)));
}

/** Returns the possible owners for a resource that only some nodes have a path to; undefined if all have. */
export function limitedOwners(cluster: Cluster, nodes: readonly ClusterNode[]): string | undefined {
  return nodes.length > 0 && nodes.length < cluster.nodes.all.length ? writeNames(nodes) : undefined;
}

interface NewDisk {
  readonly name: string;
  readonly storage: Storage | undefined;
  /** The path of its volume; undefined for a disk without one. */
  readonly path: string | undefined;
  readonly attributes: WrittenValues;
}

function volumeBlock(path: string): NewBlock {
  const guid = guidInPath(path);
  if (guid === undefined) return { keyword: 'volume', label: path };
  return { keyword: 'volume', label: undefined, attributes: { guid: writeString(`{${guid}}`) } };
}

/** The storage that the disks of one edit share in a design that had none. */
const newStorages = new WeakMap<TemplateContext, string>();

/** Declares a disk like the others on its storage; without a storage, also that. */
export function diskBlocks(
  context: TemplateContext,
  { name, storage, path, attributes }: NewDisk,
): readonly NewTopBlock[] {
  const { cluster, unused } = context;
  const known = storage?.name ?? newStorages.get(context);
  const storageName = known ?? unused.name('SAN');
  if (known === undefined) newStorages.set(context, storageName);
  const others = cluster.disks.all.filter(({ values }) => storage && values.storage?.key === storage.key);
  const replica = usualReplica(cluster, storage);
  const modes = { mode: writtenValue(replica, 'mode'), failover_mode: writtenValue(replica, 'failover_mode') };
  const disk: NewTopBlock = {
    keyword: 'disk',
    label: name,
    attributes: {
      storage: writeName(storageName),
      lun: unused.lun(storage),
      size: undefined,
      resiliency: writtenValue(others.at(-1), 'resiliency'),
      ...Object.fromEntries(Object.entries(attributes).filter(([attribute]) => attribute !== 'storage')),
    },
    blocks: [
      ...(path === undefined ? [] : [volumeBlock(path)]),
      ...(replica ? [{ keyword: 'replica', label: replica.name, attributes: modes }] : []),
    ],
  };
  return known === undefined
    ? [{ keyword: 'storage', label: storageName, attributes: { kind: 'fibre_channel' } }, disk]
    : [disk];
}

export const storageTemplate: TemplateOf = (context) => {
  const { cluster, offered } = context;
  const model = cluster.storages.all.findLast(({ values }) => ['fibre_channel', 'iscsi', 'sas'].includes(values.kind));
  return {
    name: offered.name(nameLike(cluster.storages.all, 'SAN')),
    maxCount: many,
    fields: [
      field('storage', 'kind', model?.values.kind ?? 'fibre_channel'),
      field('storage', 'nodes'),
      ...locationFields(context),
    ],
    write: (name, values) => ({
      blocks: [{ keyword: 'storage', label: name, attributes: attributesOf('storage', values) }],
    }),
  };
};

/** A Cluster Shared Volume, or a disk with a drive letter in Available Storage. */
export const diskTemplate: TemplateOf = (context) => {
  const { cluster, near, offered, unused } = context;
  const usual = cluster.storages.get(near('storage')?.toLowerCase()) ?? usualStorage(cluster);
  const reachesAll = nodesWithPathToNewDisk(cluster, usual).length === cluster.nodes.all.length;
  const isShared = usesSharedVolumes(cluster) && reachesAll && usual?.values.kind !== 'smb';
  const alike = cluster.disks.all.filter(
    ({ values, volumes }) => values.shared_volume === isShared && volumes.length > 0,
  );
  return {
    name: offered.name(nameLike(alike, isShared ? 'CSV1' : 'Disk1')),
    maxCount: many,
    fields: [
      field('disk', 'size', writeSize(fittingSize(cluster, usual, alike.at(-1)?.values.size ?? TB))),
      { ...field('disk', 'storage', writeOptionalName(usual?.name)), automatic: usual?.name ?? 'a new storage' },
      ...(cluster.profile.sharedVolumes ? [field('disk', 'shared_volume', String(isShared))] : []),
    ],
    write: (name, values) => {
      const storage = cluster.storages.get(keyIn(values['storage'])) ?? usual;
      const shared = values['shared_volume'] === 'true' ? 'true' : undefined;
      const share = storage?.values.kind === 'smb' ? unused.volume(`\\\\${storage.name}\\${name}`) : undefined;
      const path = share ?? (shared ? unused.volume() : unused.driveLetterOrGuid());
      // Otherwise the disk could be the local one of a database.
      const clustered = (shared ?? share) ? undefined : 'true';
      const attributes = { clustered, ...attributesOf('disk', values), shared_volume: shared };
      return { blocks: diskBlocks(context, { name, storage, path, attributes }) };
    },
  };
};

export const volumeTemplate: TemplateOf = ({ cluster, parent, offered }) => {
  const disk = cluster.disks.get(keyOf(parent));
  const share = disk?.volumes.find(({ name }) => isSharePath(name))?.name;
  const name = (share ?? disk?.values.shared_volume) ? offered.volume(share) : offered.driveLetter();
  if (name === undefined) return noDriveLetter;
  return {
    name,
    fields: [],
    write: (label, values) => ({ inner: [{ keyword: 'volume', label, attributes: attributesOf('volume', values) }] }),
  };
};

/** A copy of a disk on another storage, or of an availability group on another node. */
export const replicaTemplate: TemplateOf = ({ cluster, parent }) => {
  const disk = parent?.block.keyword.text === 'disk' ? cluster.disks.get(keyOf(parent)) : undefined;
  if (disk && !isAtLeast(cluster.version, '2016'))
    return { refused: 'Storage Replica needs Windows Server 2016 or later.' };
  if (disk?.replica) return { refused: `${disk.name} already has a replica. Storage Replica allows only one.` };
  const resource = disk ? undefined : cluster.resources.get(keyOf(parent));
  const replicas = resource && isAvailabilityGroup(resource) ? resource.replicas : [];
  const guest = cluster.guestClusters.all.find(({ declaration }) => declaration === parent?.declaration);
  const targets = disk
    ? cluster.storages.all.filter((one) => one.key !== disk.values.storage?.key && one.values.kind !== 'smb')
    : (guest?.values.members ?? cluster.nodes.all).filter(({ key }) => !replicas.some((one) => one.key === key));
  const nameChoices = targets.map(({ name }) => name);
  if (nameChoices.length === 0) {
    return { refused: disk ? 'Add a second storage for the replica first.' : 'Every node already has a replica.' };
  }
  const isFull = replicas.filter(({ isSynchronous }) => isSynchronous).length >= maxSynchronousReplicas.beforeSql2019;
  return {
    name: nameChoices[0],
    nameChoices,
    fields: [field('replica', 'mode', isFull ? 'asynchronous' : undefined), field('replica', 'failover_mode')],
    write: (label, values) => ({ inner: [{ keyword: 'replica', label, attributes: attributesOf('replica', values) }] }),
  };
};

/** A share that no element of the design provides, so that it fails with none of them. */
export function witnessShare({ name }: { readonly name: string }): string {
  return writeString(`\\\\FILESERVER\\${name}-Witness`);
}

/** The witness of the cluster or of a guest cluster. A disk that is not declared yet is added. */
export const witnessTemplate: TemplateOf = (context) => {
  const { cluster, parent = cluster.settings } = context;
  const guest = cluster.guestClusters.all.find(({ block }) => block === parent?.block);
  const { quorum } = guest ?? cluster;
  if (!parent) return { refused: 'The design has no cluster block.' };
  if (quorum?.values.witness) return { refused: `${(guest ?? cluster).name} already has a witness.` };
  return {
    name: undefined,
    fields: [field('quorum', 'witness', witnessShare(guest ?? cluster))],
    write: (_, values) => {
      const value = parseValue(values['witness']);
      const [name] = textsIn(values['witness']);
      if (name === undefined) return { refused: 'Enter a file share, a disk or a cloud account.' };
      const storage = usualStorage(cluster);
      const isNewDisk = value?.kind === 'name' && !cluster.disks.get(name.toLowerCase());
      if (isNewDisk && storage && isPool(storage)) {
        return { refused: 'Storage Spaces Direct cannot hold a disk witness. Use a file share or a cloud account.' };
      }
      const blocks = isNewDisk
        ? diskBlocks(context, { name, storage, path: undefined, attributes: { size: '1GB' } })
        : [];
      const attributes = attributesOf('quorum', values);
      const inner: readonly NewBlock[] = [{ keyword: 'quorum', label: undefined, attributes }];
      if (!quorum) return { name, blocks, inner };
      // Without a model, the one that fits the witness applies.
      return { name, blocks, edits: withValues(quorum, { model: undefined, ...attributes }) };
    },
  };
};
