/**
 * Finds the storage, names and addresses that a role states in only one of two designs. It seems to do better without
 * them, but the designs do not say whether it can really do without.
 */
import type { Cluster } from '../../model/cluster';
import { type Group, type GuestCluster, isVirtualMachine, type Resource } from '../../model/elements';
import { allGroups } from '../../model/guest-clusters';
import { hasSharedStorage, ownProviders, type StorageProvider, wholeStoragesOf } from '../../model/needs/storage';
import { isPoolWithoutVolumes } from '../../model/needs/unnamed-files';
import { defaultResiliency, poolsOf } from '../../model/pools';
import { isDistributed } from '../../model/reconnect';
import { availabilityGroupOf } from '../../model/replicas';
import { type Provider, provides } from '../../model/required-providers';
import { distinct } from '../../util/arrays';
import type { Counterparts } from './counterparts';
import { filesOn, isVacated } from './dependencies';

export interface UnstatedNeed {
  /** Of the design that does not state the need. */
  readonly role: Group | GuestCluster;
  readonly kind: Provider | 'storage';
  readonly name: string;
}

/** A role and its design. */
interface RoleIn {
  readonly cluster: Cluster;
  readonly role: Group;
}

function resourcesOf({ role }: RoleIn, kind: Provider): readonly Resource[] {
  return role.resources.filter((resource) => provides(resource, kind));
}

/** A distributed name replaces both. One address can replace several, if its subnet reaches all nodes. */
function unstatedAccessPoint(own: RoleIn, other: RoleIn, counterparts: Counterparts): UnstatedNeed | undefined {
  const { role } = own;
  const distributedIn = (design: RoleIn): number => design.role.resources.filter(isDistributed).length;
  if (distributedIn(own) > distributedIn(other)) return undefined;
  const names = resourcesOf(other, 'network_name');
  const name = names.find((resource) => counterparts.ofResource(other.cluster, resource)?.group !== role.key);
  if (name && resourcesOf(own, 'network_name').length < names.length)
    return { role, kind: 'network_name', name: name.name };
  const [address] = resourcesOf(other, 'ip_address');
  if (address && resourcesOf(own, 'ip_address').length === 0) return { role, kind: 'ip_address', name: address.name };
  return undefined;
}

const storageOf = ({ cluster, role }: RoleIn): readonly StorageProvider[] => distinct(ownProviders(cluster, role));

/** A role has really given up a disk if that is gone, if other storage takes its place, or if the files have moved. */
function unstatedDisk(own: RoleIn, other: RoleIn, counterparts: Counterparts): UnstatedNeed | undefined {
  const kept = storageOf(own);
  const stated = storageOf(other);
  if (kept.length >= stated.length) return undefined;
  for (const otherDisk of stated.filter((provider) => provider.kind === 'disk')) {
    const disk = counterparts.of(otherDisk);
    if (!disk || kept.includes(disk)) continue;
    const here = { cluster: own.cluster, group: own.role.key, disk: disk.key };
    const there = { cluster: other.cluster, group: other.role.key, disk: otherDisk.key };
    // A virtual hard disk that is left out is gone, although its volume stays.
    const heldMachineFiles = other.role.resources.some(isVirtualMachine) && filesOn(there).includes(true);
    if (!heldMachineFiles && !isVacated(here, there)) return { role: own.role, kind: 'disk', name: disk.name };
  }
  return undefined;
}

/** A guest cluster can only give up all its shared storage for other storage, or for an availability group. */
function unstatedGuestStorage(own: Cluster, other: Cluster, counterparts: Counterparts): UnstatedNeed | undefined {
  const replicatedIn = ({ groups }: GuestCluster): number => groups.filter(availabilityGroupOf).length;
  for (const guest of own.guestClusters.all) {
    const counterpart = counterparts.of(guest);
    if (!counterpart || hasSharedStorage(own, guest) || ownProviders(own, guest).length > 0) continue;
    const [storage] = wholeStoragesOf(other, counterpart);
    if (storage && replicatedIn(guest) <= replicatedIn(counterpart))
      return { role: guest, kind: 'storage', name: storage.name };
  }
  return undefined;
}

/** The implied volume of a pool has the default resiliency, which may be better than that of the declared one. */
function unstatedVolume(own: RoleIn, other: RoleIn): UnstatedNeed | undefined {
  const { cluster } = own;
  const storages = storageOf(own).filter((provider) => provider.kind === 'storage');
  const implying = storages.find((storage) => isPoolWithoutVolumes(cluster, storage));
  const pool = implying && poolsOf(cluster, cluster.nodes.all).find(({ storage }) => storage === implying);
  if (!pool) return undefined;
  const implied = defaultResiliency(pool);
  const disks = storageOf(other).filter((provider) => provider.kind === 'disk');
  const volume = disks.find(({ values: { resiliency = implied } }) => resiliency !== implied);
  return volume && { role: own.role, kind: 'disk', name: volume.name };
}

/** Returns the first need that a role of both designs only states in `other`. */
export function unstatedNeed(own: Cluster, other: Cluster, counterparts: Counterparts): UnstatedNeed | undefined {
  for (const role of allGroups(own)) {
    const counterpart = counterparts.of(role);
    if (!counterpart) continue;
    const here = { cluster: own, role };
    const there = { cluster: other, role: counterpart };
    const need =
      unstatedAccessPoint(here, there, counterparts) ??
      unstatedDisk(here, there, counterparts) ??
      unstatedVolume(here, there);
    if (need) return need;
  }
  return unstatedGuestStorage(own, other, counterparts);
}
