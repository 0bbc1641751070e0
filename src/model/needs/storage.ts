/** The storage that resources and witnesses need: where their paths lead, and what they use without naming a path. */
import { distinct, ofEach, present } from '../../util/arrays';
import { memoizePairs } from '../../util/memoize';
import type { Cluster } from '../cluster';
import { findComputer } from '../collection';
import {
  isConfiguration,
  isDiskResource,
  isSqlServer,
  isVirtualMachine,
  type Disk,
  type Element,
  type Group,
  type GuestCluster,
  type Quorum,
  type Resource,
  type Server,
  type Storage,
  type VirtualMachine,
} from '../elements';
import { findGroup, guestDisks, guestOf, membersOf } from '../guest-clusters';
import type { Mirror } from '../mirrors';
import { disksAbove, resolveInGroup, resolvePath } from '../paths';
import { isSharePath, quorumSetup } from '../quorum';
import { storagesOf } from '../replicas';
import { computerOfPath, providersOfShare, shareOfPath, type ShareHost } from '../shares';
import { siteOf } from '../sites';
import { dependencyKeys, type PathValue } from '../values';
import { markedAttributes, pathIn } from './marks';
import { sharedVolumesIn } from './shared-volumes';
import { sharedPlacesOf } from './unnamed-files';

/** What holds files: a disk, a storage on which the design names no disk for them, or the host of a file share. */
export type StorageProvider = Disk | Storage | ShareHost;

const none: readonly never[] = [];

/** Returns the key of a disk. For other providers it returns a key that no disk can have, so that they fit into the same sets. */
export function providerKey({ kind, key }: Pick<StorageProvider, 'kind' | 'key'>): string {
  return kind === 'disk' ? key : `${kind}\n${key}`;
}

/** Checks whether a provider serves a file share, and so can fail in other ways than storage. */
export function isShareHost(provider: StorageProvider): provider is ShareHost {
  return provider.kind !== 'disk' && provider.kind !== 'storage';
}

function markedPaths(element: Parameters<typeof pathIn>[0]): readonly PathValue[] {
  return ofEach(markedAttributes(element.kind), (attribute) => {
    const path = attribute.type === 'path' ? pathIn(element, attribute) : undefined;
    return path ? [path] : none;
  });
}

/** An implied configuration is at `configuration_path` or beside the first virtual hard disk, so it adds no path. */
function pathsBesideDisks({ resources }: Cluster, machine: VirtualMachine): readonly PathValue[] {
  const { group, values } = machine;
  const own = markedPaths(machine);
  if (group === '') return own;
  const configuration = resources.get(values.configuration?.key);
  if (configuration?.isImplied) return own;
  // A declared configuration resource takes the place of `configuration_path`.
  const others = own.filter((path) => path !== values.configuration_path);
  return configuration && isConfiguration(configuration) ? [...others, ...markedPaths(configuration)] : others;
}

/** Returns the program at the start of a command line, if that has a whole path. Arguments after it do not change its volume. */
function programOf({ values, declaration, block }: Element<'generic_application'>): readonly PathValue[] {
  const text = /^\s*"?((?:[a-z]:|\\)\\[^"]*)/i.exec(values.command_line ?? '')?.[1];
  return text === undefined ? none : [{ text, place: { declaration, span: block.header } }];
}

/** Returns the paths of the files that a resource needs. A virtual machine needs its configuration as long as it runs. */
export function filePathsOf(cluster: Cluster, resource: Resource): readonly PathValue[] {
  if (resource.kind === 'generic_application') return [...markedPaths(resource), ...programOf(resource)];
  if (!isVirtualMachine(resource)) return markedPaths(resource);
  const paths: PathValue[] = [];
  for (const vhd of resource.vhds) paths.push(vhd.path, ...markedPaths(vhd));
  paths.push(...pathsBesideDisks(cluster, resource));
  return paths;
}

/** Checks whether a resource has a file on a file share, declared or not. */
export function isOnShare(cluster: Cluster, resource: Resource): boolean {
  return filePathsOf(cluster, resource).some(({ text }) => resolvePath(cluster, text).kind === 'share');
}

/** Returns what the design declares for a path in a resource of a group. */
export function providersOfPath(
  cluster: Cluster,
  path: string,
  group: string,
  ofShare = providersOfShare,
): readonly StorageProvider[] {
  const found = resolveInGroup(cluster, path, group);
  if (found.kind === 'volume') return [found.disk, ...disksAbove(cluster, found)];
  return found.kind === 'share' ? ofShare(cluster, path) : none;
}

/** Returns the providers that a resource names: by its label, its pass-through disks, a path or a dependency. */
export function namedProviders(
  cluster: Cluster,
  resource: Resource,
  ofShare = providersOfShare,
): readonly StorageProvider[] {
  const paths = filePathsOf(cluster, resource);
  const ofFiles = ofEach(paths, ({ text }) => providersOfPath(cluster, text, resource.group, ofShare));
  const attached = isDiskResource(resource)
    ? [resource]
    : isVirtualMachine(resource)
      ? resource.passthroughDisks
      : none;
  const volumes = sharedVolumesIn(cluster, resource.values.depends_on);
  if (attached.length + volumes.length === 0) return ofFiles;
  return [...ofFiles, ...volumes, ...attached.flatMap(({ disk }) => cluster.disks.get(disk.key) ?? none)];
}

/** Returns the storages that a guest cluster lists although none of its roles names a disk there. All its roles need them. */
export function wholeStoragesOf(cluster: Cluster, guest: GuestCluster): readonly Storage[] {
  const named = guest.groups.flatMap(({ resources }) => resources.flatMap((one) => namedProviders(cluster, one)));
  const withDisks = named.flatMap((one) => (one.kind === 'disk' ? storagesOf(cluster, one) : none));
  const listed = guest.values.storage?.flatMap(({ key }) => cluster.storages.get(key) ?? none) ?? none;
  return distinct(listed).filter((storage) => !withDisks.includes(storage));
}

/** Returns all Cluster Shared Volumes of the host cluster. Without any, it returns the storages that they could be on. */
function possibleShareVolumes(cluster: Cluster): readonly StorageProvider[] {
  const ofGuests = guestDisks(cluster);
  const volumes = cluster.disks.all.filter(({ key, values }) => values.shared_volume && !ofGuests.has(key));
  if (volumes.length > 0) return volumes;
  const listed = cluster.guestClusters.all.flatMap(({ values }) => values.storage ?? none).map(({ key }) => key);
  return cluster.storages.all.filter(({ key, values }) => values.kind !== 'smb' && !listed.includes(key));
}

/** Checks whether a role is a scale-out file server that does not say where its shares are. */
function lacksShares(cluster: Cluster, { resources }: Group): boolean {
  return (
    resources.some((one) => one.kind === 'file_server' && one.values.scale_out) &&
    resources.every((one) => namedProviders(cluster, one).length === 0)
  );
}

/** Resources that hold no data. */
const withoutData: ReadonlySet<Resource['kind']> = new Set([
  'ip_address',
  'network_name',
  'physical_disk',
  'storage_class',
]);

export function canHoldData({ kind }: Resource): boolean {
  return !withoutData.has(kind);
}

/** A virtual machine needs its ISO file to start, but has no data in it. */
export function withoutIso(machine: VirtualMachine): VirtualMachine {
  return machine.values.iso ? { ...machine, values: { ...machine.values, iso: undefined } } : machine;
}

function namesFiles(cluster: Cluster, resource: Resource): boolean {
  if (isVirtualMachine(resource) && resource.vhds.length > 0) return true;
  const own = isVirtualMachine(resource) ? withoutIso(resource) : resource;
  return filePathsOf(cluster, own).length + namedProviders(cluster, own).length > 0;
}

/** Returns a resource and those of its role that it depends on, directly or not. */
function withDependencies(resource: Resource, group: Group): readonly Resource[] {
  const all = new Set([resource]);
  // The loop also visits what it adds.
  for (const { values } of all)
    for (const key of dependencyKeys(values.depends_on))
      for (const one of group.resources) if (one.key === key) all.add(one);
  return [...all];
}

/** Checks whether a resource is an ordinary file server whose role declares no shares. */
function isBareFileServer(cluster: Cluster, resource: Resource): boolean {
  if (resource.kind !== 'file_server' || resource.values.scale_out) return false;
  return findGroup(cluster, resource.group)?.resources.some(({ kind }) => kind === 'file_share') === false;
}

/** Checks whether a guest cluster lists a storage, or its members have a VHD Set. */
export function hasSharedStorage(cluster: Cluster, guest: GuestCluster): boolean {
  if (guest.values.storage?.length) return true;
  return membersOf(cluster, guest).some(({ vhds }) => vhds.some(({ key }) => key.endsWith('.vhds')));
}

/** Checks whether a virtual machine, SQL Server instance, share or file server leaves open where its data is. */
export function lacksFiles(cluster: Cluster, resource: Resource): boolean {
  if (isVirtualMachine(resource)) return !namesFiles(cluster, resource);
  const hasData = isSqlServer(resource) || resource.kind === 'file_share' || isBareFileServer(cluster, resource);
  const group = hasData && !cluster.host ? findGroup(cluster, resource.group) : undefined;
  if (!group || present(guestOf(cluster, group)).some((guest) => hasSharedStorage(cluster, guest))) return false;
  // SQL Server only uses the disks that it depends on; a share can be on any of its role.
  const sources = isSqlServer(resource) ? withDependencies(resource, group) : group.resources;
  return !sources.some((one) => namesFiles(cluster, one));
}

/** Checks whether such files can be on any Cluster Shared Volume or share. A file server uses none of these. */
export function mayUseAnySharedPlace(cluster: Cluster, resource: Resource): boolean {
  return resource.kind !== 'file_server' && lacksFiles(cluster, resource);
}

/** Returns the only place where such files can be. A role with a disk of its own has two, and so has a host with its drives. */
export function onlyPlaceOf(cluster: Cluster, resource: Resource): Disk | Storage | undefined {
  const only = mayUseAnySharedPlace(cluster, resource) ? sharedPlacesOf(cluster).only : undefined;
  return only && cluster.groups.get(resource.group)?.resources.some(isDiskResource) === false ? only : undefined;
}

/** Returns the storage that a resource is taken to need although it names none (rule `unnamed-storage`). */
function unnamedProvidersOf(cluster: Cluster, resource: Resource): readonly StorageProvider[] {
  const place = onlyPlaceOf(cluster, resource);
  if (place) return [place];
  if (isVirtualMachine(resource) || isConfiguration(resource)) return none;
  const group = findGroup(cluster, resource.group);
  const guest = guestOf(cluster, group);
  // A role that only has a name and an address needs the storage of its guest cluster, too.
  if (guest)
    return canHoldData(resource) || !group?.resources.some(canHoldData) ? wholeStoragesOf(cluster, guest) : none;
  return group && resource.kind === 'file_server' && lacksShares(cluster, group) ? possibleShareVolumes(cluster) : none;
}

/** Returns all storage that a resource needs, each provider once. */
export function providersOf(
  cluster: Cluster,
  resource: Resource,
  ofShare = providersOfShare,
): readonly StorageProvider[] {
  const [named, unnamed] = [namedProviders(cluster, resource, ofShare), unnamedProvidersOf(cluster, resource)];
  return distinct(unnamed.length === 0 ? named : [...named, ...unnamed]);
}

/** Returns what the witness of the cluster or of a guest cluster needs: its disk, or the providers of its share. */
export function providersOfWitness(
  cluster: Cluster,
  quorum: Quorum | undefined,
  ofShare = providersOfShare,
): readonly StorageProvider[] {
  const witness = quorum?.values.model === 'node_majority' ? undefined : quorum?.values.witness;
  if (!witness) return none;
  const disk = cluster.disks.get(witness.key);
  if (disk) return [disk];
  return isSharePath(witness.text) ? ofShare(cluster, witness.text) : none;
}

/** Returns the server that has the file share witness of the cluster. */
export function witnessServerOf(cluster: Cluster): Server | undefined {
  const { witness = '' } = quorumSetup(cluster);
  return isSharePath(witness) ? findComputer(cluster.servers, computerOfPath(cluster, witness)) : undefined;
}

/** Returns the name of the site that the design states for the witness or for its server. */
export function witnessSiteOf(cluster: Cluster): string | undefined {
  const server = witnessServerOf(cluster);
  return cluster.settings?.values.witness_site?.name ?? cluster.sites.get(server && siteOf(cluster, server))?.name;
}

/** Returns the key of the site that an arbiter is in; undefined if it is in none. `witness_site` also places the server with the witness. */
export function siteOfArbiter(cluster: Cluster, { arbiter }: Mirror): string | undefined {
  if (typeof arbiter === 'string') return undefined;
  if (arbiter.kind === 'site') return arbiter.key;
  return (
    siteOf(cluster, arbiter) ??
    (witnessServerOf(cluster) === arbiter ? witnessSiteOf(cluster)?.toLowerCase() : undefined)
  );
}

/** Finding the host of a share reads every role, which would make a check depend on all of them. */
const diskOfShare: typeof providersOfShare = (cluster, path) => present(shareOfPath(cluster, path));

/** Returns the disks that a resource or witness uses. Whatever asks who uses a disk asks this. */
export function disksUsedBy(cluster: Cluster, user: Resource | Quorum): readonly Disk[] {
  const providers =
    user.kind === 'quorum' ? providersOfWitness(cluster, user, diskOfShare) : providersOf(cluster, user, diskOfShare);
  return providers.filter((one) => one.kind === 'disk');
}

/** Something that runs, and needs storage for that. */
export type StorageUser = Group | VirtualMachine | GuestCluster;

/** Returns the providers that something needs itself. */
export function ownProviders(cluster: Cluster, user: StorageUser): readonly StorageProvider[] {
  if (user.kind === 'virtual_machine') return providersOf(cluster, user);
  if (user.kind === 'group') return ofEach(user.resources, (resource) => providersOf(cluster, resource));
  return [...wholeStoragesOf(cluster, user), ...user.groups.flatMap((group) => ownProviders(cluster, group))];
}

/** Returns the providers that something needs, including those of the virtual machines and roles that serve its shares. */
export function providersBehind(cluster: Cluster, user: StorageUser): ReadonlySet<StorageProvider> {
  const all = new Set(ownProviders(cluster, user));
  // The loop also visits what it adds.
  for (const one of all)
    if (one.kind === 'group' || one.kind === 'virtual_machine')
      for (const next of ownProviders(cluster, one)) all.add(next);
  return all;
}

/** Returns the keys of these providers ({@link providerKey}), computed once. */
export const storageKeysOf = memoizePairs(
  (cluster: Cluster, user: StorageUser): ReadonlySet<string> =>
    new Set([...providersBehind(cluster, user)].map(providerKey)),
);
