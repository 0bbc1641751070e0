/** Where the files of a virtual machine or SQL Server instance can be if the design does not say. */
import { distinct } from '../../util/arrays';
import type { Cluster } from '../cluster';
import type { Disk, Storage } from '../elements';
import { guestDisks } from '../guest-clusters';
import { isPool } from '../pools';
import { isSharePath } from '../quorum';
import { storagesOf } from '../replicas';
import { shareOfPath } from '../shares';

export interface SharedPlaces {
  /** The Cluster Shared Volumes and file shares of the host cluster, except witnesses. A storage of kind `smb` without disks is one share, and such a pool is one volume. */
  readonly all: readonly (Disk | Storage)[];
  /** The only one of them, or else the only storage that has any. */
  readonly only: Disk | Storage | undefined;
}

export function isPoolWithoutVolumes(cluster: Cluster, storage: Storage): boolean {
  return isPool(storage) && !cluster.disks.all.some((disk) => storagesOf(cluster, disk).includes(storage));
}

function findPlaces(cluster: Cluster): SharedPlaces {
  const { disks, storages, guestClusters } = cluster;
  const witnesses = [cluster, ...guestClusters.all].flatMap(({ quorum }) => quorum?.values.witness ?? []);
  const ofWitnesses = witnesses.flatMap(({ text }) =>
    isSharePath(text) ? (shareOfPath(cluster, text)?.key ?? []) : [],
  );
  const reserved = new Set([...guestDisks(cluster), ...ofWitnesses]);
  const listed = guestClusters.all.flatMap(({ values }) => values.storage ?? []).map(({ key }) => key);
  const smb = storages.all.filter(({ values }) => values.kind === 'smb');
  const isOn = (disk: Disk, storage: Storage): boolean => disk.values.storage?.key === storage.key;
  const volumes = disks.all.filter(
    (disk) => !reserved.has(disk.key) && (disk.values.shared_volume || smb.some((storage) => isOn(disk, storage))),
  );
  const shares = smb.filter((one) => !listed.includes(one.key) && !disks.all.some((disk) => isOn(disk, one)));
  const pools = storages.all.filter((storage) => isPoolWithoutVolumes(cluster, storage));
  const all = [...volumes, ...shares, ...pools];
  const [storage, other] = distinct([...volumes.flatMap((disk) => storagesOf(cluster, disk)), ...shares, ...pools]);
  return { all, only: all.length === 1 ? all[0] : other ? undefined : storage };
}

const known = new WeakMap<readonly Disk[], { readonly from: readonly unknown[]; readonly places: SharedPlaces }>();

/** Returns the places that every node can use. Its sources are read each time, so that a check notices when one changes. */
export function sharedPlacesOf(cluster: Cluster): SharedPlaces {
  const [disks, ...from] = [cluster.disks.all, cluster.storages.all, cluster.guestClusters.all, cluster.quorum];
  const last = known.get(disks);
  if (last?.from.every((list, index) => list === from[index])) return last.places;
  const places = findPlaces(cluster);
  known.set(disks, { from, places });
  return places;
}
