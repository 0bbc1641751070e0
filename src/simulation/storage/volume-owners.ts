/** I/O to a Cluster Shared Volume waits while its owner gives no answer, until another node owns it (rule `held-io`). */
import type { Cluster } from '../../model/cluster';
import { detectionTime, heartbeatBetween } from '../../model/heartbeats';
import { isOnShare, mayUseAnySharedPlace } from '../../model/needs/storage';
import { sharedPlacesOf } from '../../model/needs/unnamed-files';
import { isPool } from '../../model/pools';
import { alwaysToleratedWait, ioTimeout_ms } from '../../run/tolerated-waits';
import { ofEach, present } from '../../util/arrays';
import { lazy } from '../../util/memoize';
import { hasLostSomeContact, hasPendingMembershipChange, haveLostContact, isUp } from '../questions/nodes';
import type { Engine } from '../state/engine';
import type { NodeRun, ResourceRun } from '../state/records';
import type { GroupPart, ResourcePart } from '../structure/groups';
import { isScaleOut } from '../structure/infrastructure';
import type { DiskPart } from '../structure/structure';
import { isSuccessorUndecided } from './disks';

export interface AwaitedOwner {
  readonly node: NodeRun;
  /** Whether the run has given the volume to another node, or to none. */
  readonly isAssumed: boolean;
}

export interface VolumeWithoutOwner {
  readonly disk: DiskPart;
  readonly owner: AwaitedOwner;
}

/** No disk can have this key. */
const undeclaredVolumeKey = '';

function isMissing(engine: Engine, node: NodeRun): boolean {
  if (isUp(node)) return hasLostSomeContact(engine, node);
  return isSuccessorUndecided(engine, node) && (node.member || engine.removedForArbitration.includes(node));
}

/** The search for waiting services reads all roles, so it is left out unless an RTO is short or the heartbeats are slow. */
function canWaitBeTooLong({ cluster, nodeList }: Engine, owner: NodeRun): boolean {
  if (alwaysToleratedWait(cluster.host ?? cluster) < ioTimeout_ms) return true;
  const detections = nodeList.map(({ node }) => detectionTime(heartbeatBetween(cluster, owner.node, node)));
  const regroup_ms = cluster.settings?.values.regroup_time ?? 0;
  return Math.max(...detections) + regroup_ms + cluster.profile.witnessArbitrationDelay > ioTimeout_ms;
}

/** A design cannot state the owner, and every drain changes it. So any node counts that could own the volume. */
function mayOwn({ paused, isPausedWithVolumes, position }: NodeRun, { storage }: DiskPart): boolean {
  return (!paused || isPausedWithVolumes) && storage?.reachedBy[position] !== 0;
}

/** The nodes of one cluster that have failed or are cut off, and still own their volumes. */
export class MissingOwners {
  /** By the keys of the disks. */
  readonly #recordedOwners: ReadonlyMap<string, NodeRun | undefined>;
  readonly #allVolumes = lazy(() => {
    const { cluster, structure } = this.engine;
    const places = sharedPlacesOf(cluster).all.map((place) => structure.disks.ofProvider(place));
    return places.filter((place) => this.#isSharedVolume(place));
  });

  constructor(
    readonly engine: Engine,
    readonly nodes: readonly NodeRun[],
  ) {
    this.#recordedOwners = new Map(engine.ungroupedDisks.map(({ key, owner }) => [key, owner]));
  }

  /** Checks whether a disk is a Cluster Shared Volume of the hosts. The implied volume of a pool is one. */
  #isSharedVolume({ key, provider, isCsv }: DiskPart): boolean {
    if (provider?.kind === 'storage') return isCsv || isPool(provider);
    return isCsv && this.#recordedOwners.get(key) !== undefined;
  }

  /** Returns the first of some Cluster Shared Volumes whose owner gives one of `users` no answer. */
  #findAmongVolumes(users: readonly NodeRun[], volumes: readonly DiskPart[]): VolumeWithoutOwner | undefined {
    const isSilent = (node: NodeRun): boolean =>
      users.some((user) => user !== node && (!isUp(node) || haveLostContact(this.engine, user, node)));
    const silent = this.nodes.filter(isSilent);
    for (const disk of volumes) {
      const recorded = this.#recordedOwners.get(disk.key);
      if (recorded && silent.includes(recorded)) return { disk, owner: { node: recorded, isAssumed: false } };
      const node = silent.find((candidate) => mayOwn(candidate, disk));
      if (node) return { disk, owner: { node, isAssumed: true } };
    }
    return undefined;
  }

  /** Does the same for a host, and disks of any kind that it or its guests use. */
  findAmongDisks(user: NodeRun, disks: readonly DiskPart[]): VolumeWithoutOwner | undefined {
    const own = disks.flatMap(({ provider }) => (provider ? this.engine.structure.disks.ofProvider(provider) : []));
    const volumes = own.filter((disk) => this.#isSharedVolume(disk));
    return this.#findAmongVolumes([user], volumes);
  }

  /** A scale-out file server only uses Cluster Shared Volumes, whether the design declares them or not. */
  findForScaleOut(users: readonly NodeRun[], volumes: readonly DiskPart[]): VolumeWithoutOwner | undefined {
    return this.#findAmongVolumes(users, volumes.length > 0 ? volumes : [this.#undeclaredVolume()]);
  }

  /** Finds the volumes that a host does not see among the disks of a resource: those of a guest cluster, and those of unnamed files. */
  findForResource({ part, group }: ResourceRun): VolumeWithoutOwner | undefined {
    if (!group.owner) return undefined;
    const { host } = this.engine.cluster;
    const volumes = host ? this.#volumesInGuest(host, part, group.part) : this.#volumesOfUnnamedFiles(part, group.part);
    return this.#findAmongVolumes([group.owner], volumes);
  }

  #undeclaredVolume(): DiskPart {
    return this.engine.structure.disks.of(undeclaredVolumeKey);
  }

  /** A role without a disk of its own can only use the shared disks of a guest cluster as Cluster Shared Volumes. */
  #volumesInGuest(host: Cluster, part: ResourcePart, role: GroupPart): readonly DiskPart[] {
    const disks = part.allDisks(this.engine.cluster);
    const declared = disks.filter(({ isCsv }) => isCsv);
    if (declared.length > 0 || role.disks.length > 0) return declared;
    const usesSharedDisks = disks.length > 0 && !isOnShare(host, part.resource);
    return usesSharedDisks || isScaleOut(role) ? [this.#undeclaredVolume()] : [];
  }

  /** They can be on any volume. If the design has no place for a virtual machine, it is on a volume that is not declared. */
  #volumesOfUnnamedFiles({ resource, machine }: ResourcePart, role: GroupPart): readonly DiskPart[] {
    const { cluster } = this.engine;
    if (!mayUseAnySharedPlace(cluster, resource)) return [];
    const lacksPlace = machine !== undefined && sharedPlacesOf(cluster).all.length + role.disks.length === 0;
    return lacksPlace && cluster.profile.sharedVolumes ? [this.#undeclaredVolume()] : this.#allVolumes();
  }
}

function missingOwnersOf(engine: Engine): MissingOwners | undefined {
  if (!hasPendingMembershipChange(engine) && !engine.witnessArbitration) return undefined;
  const nodes = engine.nodeList.filter((node) => isMissing(engine, node) && canWaitBeTooLong(engine, node));
  return nodes.length > 0 ? new MissingOwners(engine, nodes) : undefined;
}

/** Returns the missing owners of the host cluster and of each guest cluster, if the wait for them can be an outage. */
export function findMissingOwners(host: Engine): readonly MissingOwners[] {
  const ofGuests = ofEach(host.guests.existing(), ({ engine }) => present(missingOwnersOf(engine)));
  const ofHost = missingOwnersOf(host);
  return ofHost ? [ofHost, ...ofGuests] : ofGuests;
}
