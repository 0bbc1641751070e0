/** Finds the faults that can take files which the design does not name. */
import { losesSwitches } from '../../model/cabling';
import type { Cluster } from '../../model/cluster';
import { isDiskResource, type Disk, type Group, type Resource, type Server, type Storage } from '../../model/elements';
import { guestDisks } from '../../model/guest-clusters';
import type { FaultKind } from '../../model/kinds';
import { failsWith } from '../../model/needs/failures';
import { domainControllersOf } from '../../model/needs/needs';
import {
  isOnShare,
  lacksFiles,
  onlyPlaceOf,
  providerKey,
  providersOf,
  providersOfWitness,
} from '../../model/needs/storage';
import { sharedPlacesOf } from '../../model/needs/unnamed-files';
import { reaches } from '../../model/owners';
import { isPool } from '../../model/pools';
import { quorumSetup } from '../../model/quorum';
import { storagesOf } from '../../model/replicas';
import { siteOf } from '../../model/sites';
import { append, distinct, present } from '../../util/arrays';
import { faultCombinations } from './combinations';
import { elementsFailedBy, possibleFaults, type Fault } from './faults';
import type { UntestedFaults } from './outcome';
import { servicesOf, type Service } from './services';

type Place = Disk | Storage | Server;

/** A resource that names no files, and its service. */
export type User = readonly [Resource, Service];

/** Returns the role of a service, or the roles of a guest cluster. */
export function rolesOf({ guestClusters }: Cluster, { kind, name, group }: Service): readonly Group[] {
  return kind === 'guest_cluster' ? (guestClusters.get(name.toLowerCase())?.groups ?? []) : present(group);
}

/** Returns the virtual machines, SQL Server instances, shares and file servers that should run and name no files. */
export function withoutFiles(cluster: Cluster): readonly User[] {
  return servicesOf(cluster).flatMap((service) => {
    const resources = service.machine ? [service.machine] : rolesOf(cluster, service).flatMap((one) => one.resources);
    return resources.filter((one) => lacksFiles(cluster, one)).map((one) => [one, service] as const);
  });
}

/** Returns the servers whose shares hold files. If the design has no other place, one without a purpose can, too. */
function fileServers(cluster: Cluster, isLastResort: boolean): readonly Server[] {
  const { servers, resources, guestClusters } = cluster;
  if (servers.all.length === 0) return [];
  const inUse = new Set<unknown>(resources.all.flatMap((one) => providersOf(cluster, one)));
  const witnesses = [cluster, ...guestClusters.all].flatMap(({ quorum }) => providersOfWitness(cluster, quorum));
  const busy = new Set<unknown>([...witnesses, ...domainControllersOf(cluster)]);
  return servers.all.filter((one) => inUse.has(one) || (isLastResort && !busy.has(one)));
}

/** Returns what can hold files of any role. Without such disks, any storage whose disks are not declared can. */
export function placesForFiles(cluster: Cluster): readonly Place[] {
  const { disks, storages, diskResources, guestClusters } = cluster;
  const [ofGuests, witness] = [guestDisks(cluster), quorumSetup(cluster).disk];
  const isFree = ({ key, volumes }: Disk): boolean =>
    volumes.length > 0 && key !== witness && !ofGuests.has(key) && !diskResources.get(key);
  const described = new Set([
    ...disks.all.flatMap((disk) => (disk.key === witness ? [] : storagesOf(cluster, disk))),
    ...guestClusters.all.flatMap(({ values }) => values.storage ?? []).map(({ key }) => storages.get(key)),
  ]);
  const { all, only } = sharedPlacesOf(cluster);
  const places = [...all, ...disks.all.filter(isFree)];
  return [
    ...(places.length > 0 ? places : storages.all.filter((storage) => !described.has(storage))),
    ...fileServers(cluster, only === undefined),
  ];
}

function withStorages(cluster: Cluster, places: readonly Place[]): readonly Place[] {
  return distinct(places.flatMap((one) => [one, ...(one.kind === 'disk' ? storagesOf(cluster, one) : [])]));
}

/** Returns the disks of the file servers in the cluster, on whose shares virtual machines can have their files. */
function disksOfFileServers({ groups, disks }: Cluster): readonly Disk[] {
  return groups.all
    .filter(({ resources }) => resources.some(({ kind }) => kind === 'file_server'))
    .flatMap(({ resources }) => resources.filter(isDiskResource))
    .flatMap(({ disk }) => present(disks.get(disk.key)));
}

/** Returns a function that finds the users whose files can be on some providers, given by {@link providerKey}. */
export function possibleUsersFinder(cluster: Cluster): (providers: readonly string[]) => readonly User[] {
  const users = withoutFiles(cluster);
  if (users.length === 0) return () => [];
  const { only } = sharedPlacesOf(cluster);
  const keysOf = (places: readonly Place[]) => new Set(withStorages(cluster, places).map(providerKey));
  const places = placesForFiles(cluster);
  const [anywhere, elsewhere] = [keysOf(places), keysOf(places.filter((one) => one !== only))];
  const unplaced = users.filter(([resource]) => !onlyPlaceOf(cluster, resource));
  const byOwnDisk = new Map<string, User[]>();
  for (const user of users) {
    const own = user[1].group?.resources.filter(isDiskResource) ?? [];
    for (const key of keysOf(own.flatMap(({ disk }) => present(cluster.disks.get(disk.key)))))
      append(byOwnDisk, key, user);
  }
  const behindShares = keysOf(disksOfFileServers(cluster));
  const machines = unplaced.filter(([{ kind }]) => kind === 'virtual_machine');
  return (providers) => {
    // The simulation shows what the loss of the only place does.
    const isElsewhere = providers.some((key) => elsewhere.has(key)) && !(only && providers.includes(providerKey(only)));
    const ofAnyRole = isElsewhere ? users : providers.some((key) => anywhere.has(key)) ? unplaced : [];
    const onShares = providers.some((key) => behindShares.has(key)) ? machines : [];
    return distinct([...ofAnyRole, ...onShares, ...providers.flatMap((key) => byOwnDisk.get(key) ?? [])]);
  };
}

/** Returns what is missing about some users. */
export function filesGap(users: readonly User[]): Omit<UntestedFaults, 'faults'> {
  return { missing: 'files', elements: users.map(([one]) => one), services: users.map(([, service]) => service) };
}

/** Returns the storages and servers that a fault leaves without a node or a switch, or that a link cuts off from some nodes. */
export function placesCutOff(cluster: Cluster, fault: Fault, failedNodes: ReadonlySet<string>): readonly Place[] {
  const ends = fault.sites?.map((name) => name.toLowerCase()) ?? [];
  const { devices } = failsWith(cluster, fault);
  return [...cluster.storages.all, ...cluster.servers.all].filter(
    (one) =>
      ends.includes(siteOf(cluster, one) ?? '') ||
      losesSwitches(cluster, one, devices) ||
      (one.kind === 'storage' && failedNodes.size > 0 && one.values.nodes?.every(({ key }) => failedNodes.has(key))),
  );
}

/** Files that are not named can be on a disk of their role, and on whatever holds files and belongs to no role. */
export function unknownFiles(cluster: Cluster, kinds: readonly FaultKind[]): readonly UntestedFaults[] {
  if (withoutFiles(cluster).length === 0) return [];
  const usersOf = possibleUsersFinder(cluster);
  return possibleFaults(cluster, kinds).map((fault) => {
    const { disks, nodes } = elementsFailedBy(cluster, [fault]);
    const failed = [...disks, ...placesCutOff(cluster, fault, nodes).map(providerKey)];
    return { faults: [fault], ...filesGap(usersOf(failed)) };
  });
}

/** A volume has at most three copies in different fault domains, so larger sets contain one of these. */
const nodesThatTakeVolume = [2, 3];

/** A pool also loses volumes with several nodes, and with the link between their sites. */
export function unknownFilesInPools(cluster: Cluster): readonly UntestedFaults[] {
  return cluster.storages.all.filter(isPool).flatMap((pool) => {
    const gap = filesGap(possibleUsersFinder(cluster)([providerKey(pool)]));
    if (gap.services.length === 0) return [];
    const servers = cluster.nodes.all.filter((node) => reaches(node, pool));
    const hasServer = (site: string): boolean => servers.some((node) => siteOf(cluster, node) === site.toLowerCase());
    const links = possibleFaults(cluster, ['link']).filter(({ sites }) => sites?.every(hasServer));
    const nodes = possibleFaults(cluster, ['node'])
      .filter(({ key }) => servers.some((node) => node.key === key))
      .slice(0, cluster.profile.maximumPoolServers);
    const sets = nodesThatTakeVolume
      .flatMap((size) => [...faultCombinations(nodes, size)])
      .filter((set) => elementsFailedBy(cluster, set).disks.size > 0);
    return [...links.map((link) => [link]), ...sets].map((faults) => ({ faults, ...gap }));
  });
}

/** A file server of the cluster can stay down or out of reach after these faults, and may have files that are not named. */
export function unknownShares(cluster: Cluster, kinds: readonly FaultKind[]): readonly UntestedFaults[] {
  if (!cluster.resources.all.some(({ kind }) => kind === 'file_server')) return [];
  const machines = withoutFiles(cluster).filter(
    ([resource]) => resource.kind === 'virtual_machine' && !onlyPlaceOf(cluster, resource),
  );
  return possibleFaults(cluster, kinds).map((fault) => ({ faults: [fault], ...filesGap(machines) }));
}

/** Checks whether the design has no storage that could hold the files of a clustered virtual machine. */
function lacksStorage(cluster: Cluster, { machine, group }: Service, hasPlaces: boolean): boolean {
  if (!machine || !group) return false;
  if (cluster.storages.all.length === 0) return !isOnShare(cluster, machine);
  return !hasPlaces && lacksFiles(cluster, machine) && !group.resources.some(isDiskResource);
}

/** A storage that the design leaves out can be in any of the sites or racks over which the nodes are spread. */
export function unknownStorage(cluster: Cluster, kinds: readonly FaultKind[]): readonly UntestedFaults[] {
  const isPart = (nodes: readonly unknown[]): boolean => nodes.length > 0 && nodes.length < cluster.nodes.all.length;
  const faults = possibleFaults(cluster, kinds).filter(
    (fault) => fault.kind === 'link' || isPart(failsWith(cluster, fault).nodes),
  );
  const hasPlaces = placesForFiles(cluster).some(({ kind }) => kind !== 'server');
  const services = servicesOf(cluster).filter((service) => lacksStorage(cluster, service, hasPlaces));
  return faults.map((fault) => ({ faults: [fault], missing: 'storage', elements: services, services }));
}
