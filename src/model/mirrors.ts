/** Storages that are mirrored between two arrays: where these are, and what decides between them. */

import { distinct, present } from '../util/arrays';
import { memoize } from '../util/memoize';
import type { Cluster } from './cluster';
import type { ClusterNode, Rack, Server, Site, Storage } from './elements';
import { isConnected, pathNetworksOf } from './networks';
import { reaches, sitesReaching } from './owners';
import { siteOf } from './sites';
import type { Ref } from './values';

export type ArrayPlace = Site | Rack | ClusterNode;

/** One of the two arrays of a mirror. */
export interface StorageArray {
  readonly kind: 'array';
  /** `SAN in RoomA`, or `SAN (second)` if both are in one place. */
  readonly name: string;
  readonly key: string;
  readonly storage: Storage;
  readonly isFirst: boolean;
  /** Undefined if both arrays are in one place. */
  readonly place: ArrayPlace | undefined;
  /** The keys of its site and its rack, also through its place or its storage. */
  readonly site: string | undefined;
  readonly rack: string | undefined;
}

export interface Mirror {
  readonly storage: Storage;
  readonly arrays: readonly [StorageArray, StorageArray];
  /** An arbiter that is `unstated` counts as being in a third place. */
  readonly arbiter: Server | Site | 'none' | 'unstated';
  /** It is a virtual SAN: each array is on a node. */
  readonly isOnNodes: boolean;
}

type Places = readonly [ArrayPlace, ArrayPlace] | readonly [undefined, undefined];

const onePlace: Places = [undefined, undefined];

/** Returns the site, rack or node that `mirrored` can name. */
export function findArrayPlace({ sites, racks, nodes }: Cluster, key: string): ArrayPlace | undefined {
  return sites.get(key) ?? racks.get(key) ?? nodes.get(key);
}

/** Returns the places that `mirrored = true` stands for. */
function impliedPlaces(cluster: Cluster, storage: Storage): Places {
  if (storage.values.rack) return onePlace;
  const site = siteOf(cluster, storage);
  const nodes = cluster.nodes.all.filter((node) => reaches(node, storage));
  const sites = sitesReaching(cluster, storage);
  const racksOfNodes = distinct(nodes.flatMap(({ values }) => present(cluster.racks.get(values.rack?.key))));
  const racks = site === undefined ? racksOfNodes : cluster.racks.all.filter(({ values }) => values.site?.key === site);
  const [first, second] = site === undefined && sites.length > 1 ? sites : racks;
  return first && second ? [first, second] : onePlace;
}

/** Undefined unless the storage is mirrored, and a list names two different places of one kind. */
function placesOf(cluster: Cluster, storage: Storage): Places | undefined {
  const { mirrored, kind } = storage.values;
  if (mirrored === false || kind === 'storage_spaces_direct') return undefined;
  if (mirrored === true) return impliedPlaces(cluster, storage);
  const [first, second] = mirrored.map(({ key }) => findArrayPlace(cluster, key));
  return mirrored.length === 2 && first && second?.kind === first.kind && first !== second
    ? [first, second]
    : undefined;
}

function locate(
  cluster: Cluster,
  storage: Storage,
  place: ArrayPlace | undefined,
): Pick<StorageArray, 'site' | 'rack'> {
  switch (place?.kind) {
    case 'site':
      return { site: place.key, rack: undefined };
    case 'rack':
      return { site: place.values.site?.key ?? siteOf(cluster, storage), rack: place.key };
    case 'node':
      return { site: siteOf(cluster, place), rack: place.values.rack?.key };
    case undefined:
      return { site: siteOf(cluster, storage), rack: storage.values.rack?.key };
  }
}

function createArray(
  cluster: Cluster,
  storage: Storage,
  place: ArrayPlace | undefined,
  isFirst: boolean,
): StorageArray {
  const name = place ? `${storage.name} in ${place.name}` : `${storage.name} (${isFirst ? 'first' : 'second'})`;
  return { kind: 'array', name, key: name.toLowerCase(), storage, isFirst, place, ...locate(cluster, storage, place) };
}

/** An arbiter that is not declared counts as none. */
function arbiterOf(
  { servers, sites }: Cluster,
  { values: { arbiter } }: Storage,
  isOnNodes: boolean,
): Mirror['arbiter'] {
  if (arbiter === undefined) return isOnNodes ? 'none' : 'unstated';
  return arbiter === 'none' ? arbiter : (servers.get(arbiter.key) ?? sites.get(arbiter.key) ?? 'none');
}

/** Returns the mirrors of a design, in the order of the file. */
export const mirrorsOf = memoize((cluster: Cluster): readonly Mirror[] =>
  cluster.storages.all.flatMap((storage) => {
    const places = cluster.storages.get(storage.key) === storage ? placesOf(cluster, storage) : undefined;
    if (!places) return [];
    const [first, second] = places;
    const isOnNodes = first?.kind === 'node';
    const arrays = [createArray(cluster, storage, first, true), createArray(cluster, storage, second, false)] as const;
    return { storage, arrays, arbiter: arbiterOf(cluster, storage, isOnNodes), isOnNodes };
  }),
);

/** Returns the mirror of a storage, by its key; undefined if it is not mirrored. */
export function mirrorOf(cluster: Cluster, key: string | undefined): Mirror | undefined {
  if (!cluster.storages.get(key)?.values.mirrored) return undefined;
  return mirrorsOf(cluster).find(({ storage }) => storage.key === key);
}

export const arraysOf = memoize((cluster: Cluster): readonly StorageArray[] =>
  mirrorsOf(cluster).flatMap(({ arrays }) => arrays),
);

/** Without an arbiter only the preferred array serves alone. A list names it first, but `true` does not say in which place it is. */
export function isPreferredArrayUnknown({ storage, arrays: [first], arbiter }: Mirror): boolean {
  return arbiter === 'none' && storage.values.mirrored === true && first.place !== undefined;
}

/** Checks whether only one of two arrays that lose each other continues. Those of a virtual SAN without an arbiter both do. */
export function hasOneWinner({ arbiter, isOnNodes }: Mirror): boolean {
  return arbiter !== 'none' || !isOnNodes;
}

export function isOffAtStart({ place }: StorageArray): boolean {
  return place?.kind === 'node' && place.values.state === 'down';
}

/** If one node of a virtual SAN is down at the start, the other has served alone. */
export function outdatedAtStart({ arrays }: Mirror): readonly StorageArray[] {
  return arrays.every(isOffAtStart) ? [] : arrays.filter(isOffAtStart);
}

/** Returns an array by its key. */
export function findArray(cluster: Cluster, key: string): StorageArray | undefined {
  return arraysOf(cluster).find((array) => array.key === key);
}

/** Checks whether a storage is one array: it is neither mirrored nor a pool. */
export function isSingleArray(cluster: Cluster, storage: Storage): boolean {
  return storage.values.kind !== 'storage_spaces_direct' && !mirrorOf(cluster, storage.key);
}

/** Returns the networks over which the arrays of a virtual SAN synchronize; none if they use those of the cluster. */
export function syncNetworksOf({ storage }: Mirror): readonly Ref[] {
  const { sync_networks = [] } = storage.values;
  return sync_networks.length > 0 ? sync_networks : pathNetworksOf(storage);
}

/** Returns the virtual SANs whose nodes share several networks, and that do not say over which they synchronize. */
export function withoutSyncNetworks(cluster: Cluster): readonly Mirror[] {
  return mirrorsOf(cluster).filter(({ storage, arrays }) => {
    const shared = cluster.networks.all.filter((network) =>
      arrays.every(({ place }) => place?.kind === 'node' && isConnected(place, network)),
    );
    return shared.length > 1 && !storage.values.sync_networks?.length;
  });
}

/** Returns `in RoomA`, or `on HV1`; undefined if both arrays are in one place. */
export function describePlace({ place }: StorageArray): string | undefined {
  return place && `${place.kind === 'node' ? 'on' : 'in'} ${place.name}`;
}

/** Returns `the array of SAN in RoomA`, or `the second array of SAN`. */
export function describeArray(array: StorageArray): string {
  const { storage, isFirst } = array;
  const place = describePlace(array);
  return place
    ? `the array of ${storage.name} ${place}`
    : `the ${isFirst ? 'first' : 'second'} array of ${storage.name}`;
}

/** Returns `arbiter in Gatehouse`, or says that there is none. */
export function describeArbiter({ arbiter }: Mirror): string {
  if (arbiter === 'none') return 'no arbiter';
  if (arbiter === 'unstated') return 'arbiter not stated';
  return `arbiter ${arbiter.kind === 'site' ? 'in' : 'on'} ${arbiter.name}`;
}
