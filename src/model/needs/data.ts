/** Which data a failure destroys. That is its worst case: the simulation finds everything intact after a repair. */
import { present } from '../../util/arrays';
import type { Cluster } from '../cluster';
import { type DataOwner, roleOfOwner } from '../copies';
import {
  folderOf,
  type ClusterNode,
  type Disk,
  type Group,
  isAvailabilityGroup,
  isSqlServer,
  type Replica,
  type Resource,
  type Server,
  type Storage,
} from '../elements';
import { possibleOwners, reaches, startingNode } from '../owners';
import { resolvePath } from '../paths';
import { defaultResiliency, isPool, serversOf, volumeSurvives } from '../pools';
import { availabilityGroupOf, storagesOf, usableReplicaOf } from '../replicas';
import { providersOfShare } from '../shares';
import { siteOf } from '../sites';
import { type FailingElement, failsWith } from './failures';
import {
  filePathsOf,
  lacksFiles,
  onlyPlaceOf,
  ownProviders,
  providersBehind,
  providersOf,
  type StorageProvider,
} from './storage';

/** Types of Windows that keep no data, and a resource without a type. */
const withoutData = /^$|(?:network name|address|broker|witness|cluster wmi|health service|task scheduler)$/i;

/** Returns the database of a role that names no storage. A resource of any other type can be a database, too. */
export function unplacedDatabaseOf(cluster: Cluster, { resources }: Group): Resource | undefined {
  const instance = resources.find((one) => isSqlServer(one) && lacksFiles(cluster, one));
  if (instance) return instance;
  if (resources.some((one) => filePathsOf(cluster, one).length + providersOf(cluster, one).length > 0))
    return undefined;
  return (
    resources.find(isAvailabilityGroup) ??
    resources.find((one) => one.kind === 'resource' && !withoutData.test(one.values.type ?? ''))
  );
}

/** Checks whether a design leaves open where some data is: it names no files, or a share or shared drive that it does not declare. */
export function isDataPlaceUnknown(cluster: Cluster, owner: DataOwner): boolean {
  const isUndeclared = (path: string): boolean =>
    resolvePath(cluster, path).kind === 'share' && providersOfShare(cluster, path).length === 0;
  const isGuest = owner.kind === 'group' && owner.guestCluster !== undefined;
  return (owner.kind === 'group' ? owner.resources : [owner]).some(
    (resource) =>
      (lacksFiles(cluster, resource) && !onlyPlaceOf(cluster, resource)) ||
      (isGuest && folderOf(resource) !== undefined && providersOf(cluster, resource).length === 0) ||
      filePathsOf(cluster, resource).some(({ text }) => isUndeclared(text)),
  );
}

/** Returns the nodes that each hold the data of something on their local drives. */
function localHoldersOf(cluster: Cluster, owner: DataOwner): readonly ClusterNode[] {
  const role = roleOfOwner(cluster, owner);
  if (role?.guestCluster !== undefined) return [];
  const database = owner.kind === 'group' && unplacedDatabaseOf(cluster, owner);
  if (database && !isSqlServer(database)) return possibleOwners(cluster, owner);
  const paths =
    owner.kind === 'group'
      ? owner.resources.flatMap((resource) => present(folderOf(resource)))
      : filePathsOf(cluster, owner);
  if (!paths.some(({ text }) => resolvePath(cluster, text).kind === 'local')) return [];
  if (owner.kind === 'virtual_machine' && !role) return present(cluster.nodes.get(owner.values.host?.key));
  return present(role && startingNode(cluster, role));
}

/** Returns the state of a replica of a disk or availability group at the end of a run; undefined if it never changed. */
export type ChangedReplicaState = (replicated: string, location: string) => string | undefined;

interface ReplicaPlace {
  readonly key: string;
  readonly replica: Replica;
  readonly state: string | undefined;
  readonly isLost: boolean;
}

/** Returns the replicas whose lag is lost, unless one that is left has every write. All lag behind an asynchronous primary. */
function laggingAmong(places: readonly ReplicaPlace[], firstPrimary: string | undefined): readonly Replica[] {
  const primary = places.find(({ state }) => state === 'primary') ?? places.find(({ key }) => key === firstPrimary);
  const left = places.filter(({ isLost }) => !isLost);
  const isCurrent = (place: ReplicaPlace): boolean =>
    place === primary ||
    (place.state !== 'outdated' && place.replica.isSynchronous && primary?.replica.isSynchronous !== false);
  if (left.length === places.length || left.some(isCurrent)) return [];
  return left.map(({ replica }) => (replica.isSynchronous ? (primary?.replica ?? replica) : replica));
}

/** What some failed elements have held, if none of them can be read again. */
export class DestroyedData {
  /** The elements that fail, with their contents. */
  readonly failed: ReadonlySet<unknown>;

  constructor(
    readonly cluster: Cluster,
    readonly faults: readonly FailingElement[],
  ) {
    const all = faults.map((fault) => failsWith(cluster, fault));
    this.failed = new Set(
      all.flatMap(({ nodes, devices, storages, disks }) => [...nodes, ...devices, ...storages, ...disks]),
    );
  }

  /** Checks whether no disk or replica in the cluster holds all the data any more. */
  includes(owner: DataOwner): boolean {
    return [owner, ...providersBehind(this.cluster, owner)].some((holder) => this.isDestroyed(holder));
  }

  /** The same without the virtual machines and roles on whose shares the data is. */
  includesDirectly(owner: DataOwner): boolean {
    const places = ownProviders(this.cluster, owner).filter(
      ({ kind }) => kind !== 'virtual_machine' && kind !== 'group',
    );
    return [owner, ...places].some((holder) => this.isDestroyed(holder));
  }

  /** Outside the cluster, files that are not named can be on the drives of the host. */
  includesHostOf(owner: DataOwner): boolean {
    return (
      owner.kind === 'virtual_machine' &&
      owner.group === '' &&
      this.failed.has(this.cluster.nodes.get(owner.values.host?.key))
    );
  }

  /** For a virtual machine or role, only its local drives count. */
  isDestroyed(holder: StorageProvider): boolean {
    if (this.failed.has(holder)) return true;
    switch (holder.kind) {
      case 'node':
        return false;
      case 'server':
      case 'storage':
        return this.#isPlaceLost(holder);
      case 'disk':
        return areAll(storagesOf(this.cluster, holder), (storage) => this.#isPlaceLost(storage, holder));
      case 'group':
      case 'virtual_machine':
        return areAll(localHoldersOf(this.cluster, holder), (node) => this.failed.has(node));
    }
  }

  /** Returns the replicas that can lack writes, and are all that is left of some of the data. */
  laggingReplicasOf(owner: DataOwner, stateOf?: ChangedReplicaState): readonly Replica[] {
    const { cluster } = this;
    const ofDisks = [...providersBehind(cluster, owner)].flatMap((disk) => {
      const replica = disk.kind === 'disk' && usableReplicaOf(cluster, disk);
      if (!replica) return [];
      const places = storagesOf(cluster, disk).map((storage) => ({
        key: storage.key,
        replica,
        state: stateOf?.(disk.name, storage.name),
        isLost: this.#isPlaceLost(storage, disk),
      }));
      return laggingAmong(places, disk.values.storage?.key);
    });
    const database = owner.kind === 'group' && availabilityGroupOf(owner);
    if (!database) return ofDisks;
    const isGuest = owner.guestCluster !== undefined;
    const places = database.replicas.map((replica) => ({
      key: replica.key,
      replica,
      state: stateOf?.(database.name, replica.name),
      isLost: isGuest
        ? present(cluster.virtualMachines.get(replica.key)).some((member) => this.includes(member))
        : this.failed.has(cluster.nodes.get(replica.key)),
    }));
    return [...ofDisks, ...laggingAmong(places, (isGuest ? owner.values.owner : startingNode(cluster, owner))?.key)];
  }

  /** A storage or server that names no site or rack is lost with the one that holds all its nodes. */
  #isPlaceLost(place: Storage | Server, disk?: Disk): boolean {
    const { cluster, failed, faults } = this;
    if (failed.has(place)) return true;
    if (place.kind === 'storage' && isPool(place)) {
      const pool = serversOf(cluster, place);
      return !volumeSurvives(disk?.values.resiliency ?? defaultResiliency(pool), pool, (node) => failed.has(node));
    }
    const site = siteOf(cluster, place);
    const mayBeInside = ({ kind, key }: FailingElement): boolean =>
      kind === 'site'
        ? site === undefined
        : kind === 'rack' &&
          !place.values.rack &&
          (site === undefined || site === cluster.racks.get(key)?.values.site?.key);
    if (!faults.some(mayBeInside)) return false;
    const nodes = cluster.nodes.all.filter((node) => place.kind === 'server' || reaches(node, place));
    return areAll(nodes, (node) => failed.has(node));
  }
}

function areAll<T>(holders: readonly T[], isLost: (holder: T) => boolean): boolean {
  return holders.length > 0 && holders.every(isLost);
}
