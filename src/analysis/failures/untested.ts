/** Finds the faults whose effect a design does not describe: it does not say over which networks a service reaches something. */
import { Connectivity, hasAdapters, type CablingPart } from '../../model/cabling';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Network, Server, Storage } from '../../model/elements';
import { membersOf } from '../../model/guest-clusters';
import { filePathsOf, providerKey } from '../../model/needs/storage';
import { adaptersOn, carriesClients, networksFailingWith, pathNetworksOf } from '../../model/networks';
import { isPool } from '../../model/pools';
import { isSharePath } from '../../model/quorum';
import { storagesOf } from '../../model/replicas';
import { providersOfShare } from '../../model/shares';
import { isStated } from '../../model/stated';
import { networksBySwitch, networksOfMachine } from '../../model/virtual-switches';
import { distinct, unique } from '../../util/arrays';
import { faultCombinations } from './combinations';
import { faultOfPart, faultsKey, type Fault } from './faults';
import { needsAnyDisk } from './reasons';
import { servicesOf, type Service } from './services';

/** Networks, switches or adapters whose joint failure the simulation cannot judge. Such faults are neither survived nor a counterexample. */
export interface UntestedFaults {
  readonly faults: readonly Fault[];
  /**
   * What the design does not say: which networks a storage or the share of a server uses, which virtual switch a virtual machine has, or which
   * of several adapters in one subnet an old release uses.
   */
  readonly missing: 'storage_network' | 'share_storage' | 'virtual_switches' | 'subnet_adapter';
  /** Names of these storages, servers, virtual machines or networks. */
  readonly elements: readonly string[];
  /** The services that would be affected. */
  readonly services: readonly Service[];
}

/** Networks of which some services probably need one. */
interface ProbableNeed extends Omit<UntestedFaults, 'faults'> {
  readonly networks: readonly Network[];
}

/** Words in the name of a network that point to a kind of storage. */
const wordsOfKinds: Readonly<Record<Storage['values']['kind'], RegExp | undefined>> = {
  iscsi: /iscsi/,
  fibre_channel: /fib(?:re|er)|(?<![a-z])fc(?:oe)?(?![c-z])/,
  sas: /(?<![a-z])sas(?![c-z])/,
  smb: /smb/,
  third_party: undefined,
  storage_spaces_direct: undefined,
};

/** A shorter name would be found in that of any network. */
const minNameLength = 3;

function isNamedAfter({ key }: Network, storage: Storage): boolean {
  const hasName = storage.key.length >= minNameLength && key.includes(storage.key);
  return hasName || (wordsOfKinds[storage.values.kind]?.test(key) ?? false);
}

/** Fibre Channel and SAS have cables of their own. The default kind does not count: the design may have left it out. */
function hasOwnCables(cluster: Cluster, storage: Storage): boolean {
  return ['fibre_channel', 'sas'].includes(storage.values.kind) && isStated(cluster, storage, 'kind');
}

/**
 * A storage is taken to be on the networks named after it or its kind, else on those that nothing else uses, else on all,
 * unless it has cables of its own.
 */
function probableNetworks(cluster: Cluster, storage: Storage): readonly Network[] {
  const { networks, storages, guestClusters } = cluster;
  const isOfOther = (network: Network): boolean =>
    storages.all.some(
      (other) => isNamedAfter(network, other) || pathNetworksOf(other).some(({ key }) => key === network.key),
    );
  const ofGuests = guestClusters.all
    .filter(({ values }) => values.storage?.some(({ key }) => key === storage.key))
    .flatMap((guest) => membersOf(cluster, guest).flatMap((machine) => networksOfMachine(cluster, machine)));
  const dedicated = networks.all.filter(
    (one) => one.values.role === 'none' && (!one.values.virtual_switches || ofGuests.includes(one)),
  );
  const named = networks.all.filter((network) => isNamedAfter(network, storage));
  const likely = [named, dedicated.filter((one) => !isOfOther(one))].find(({ length }) => length > 0);
  return likely ?? (hasOwnCables(cluster, storage) ? [] : networks.all);
}

function storageNetworks(cluster: Cluster): readonly ProbableNeed[] {
  const unknown = cluster.storages.all.filter((storage) => !isPool(storage) && pathNetworksOf(storage).length === 0);
  return unknown.map((storage) => {
    const disks = cluster.disks.all.filter((disk) => storagesOf(cluster, disk).includes(storage));
    const keys = new Set([storage, ...disks].map(providerKey));
    const services = servicesOf(cluster).filter((service) => needsAnyDisk(cluster, service, keys));
    const networks = probableNetworks(cluster, storage);
    return { networks, missing: 'storage_network', elements: [storage.name], services };
  });
}

/** The simulation reaches the shares of a server over the networks for clients, but a design can have others for SMB. */
function shareNetworks(cluster: Cluster): readonly ProbableNeed[] {
  const { networks, storages, servers } = cluster;
  const others = networks.all.filter(
    (one) =>
      !carriesClients(one) &&
      !storages.all.some((storage) => pathNetworksOf(storage).some(({ key }) => key === one.key)),
  );
  const named = others.filter(({ key }) => key.includes('smb'));
  const unused = others.filter(
    (one) =>
      one.values.role === 'none' &&
      !one.values.virtual_switches &&
      !storages.all.some((storage) => isNamedAfter(one, storage)),
  );
  // A storage of kind smb can say which networks lead to its shares.
  const lacksStorage = (service: Service, server: Server): boolean =>
    !!service.machine &&
    filePathsOf(cluster, service.machine).some(
      ({ text }) => isSharePath(text) && providersOfShare(cluster, text)[0] === server,
    );
  return servers.all.map((server) => ({
    networks: named.length > 0 ? named : unused,
    missing: 'share_storage',
    elements: [server.name],
    services: servicesOf(cluster).filter((service) => lacksStorage(service, server)),
  }));
}

/**
 * A virtual machine that names no virtual switch can be on any network that has one, and otherwise needs a network for
 * clients. With adapters, the simulation covers the loss of all networks for clients.
 */
function clientNetworks(cluster: Cluster): readonly ProbableNeed[] {
  const services = servicesOf(cluster).filter(
    ({ machine }) => machine && networksBySwitch(cluster, machine).length === 0,
  );
  const forClients = cluster.networks.all.filter(carriesClients);
  const switched = cluster.networks.all.filter(({ values }) => values.virtual_switches);
  const isSimulated = (network: Network): boolean =>
    hasAdapters(cluster) && forClients.length === 1 && forClients.includes(network);
  const isCovered = hasAdapters(cluster) || switched.some(carriesClients);
  const elements = services.map(({ name }) => name);
  return [...(isCovered ? [] : [forClients]), ...switched.filter((one) => !isSimulated(one)).map((one) => [one])].map(
    (networks) => ({ networks, missing: 'virtual_switches', elements, services }),
  );
}

/** Before 2016, the cluster uses only one adapter of a node in each subnet, and the design cannot say which. */
function networksOfOneSubnet(cluster: Cluster): readonly ProbableNeed[] {
  if (cluster.profile.usesAllAdaptersInSubnet) return [];
  return cluster.networks.all.flatMap((network) => {
    const elements = networksFailingWith(cluster, network).map(({ name }) => name);
    return elements.length > 1
      ? { networks: [network], missing: 'subnet_adapter', elements, services: servicesOf(cluster) }
      : [];
  });
}

/** Returns the adapters of a node on some networks, their switches, and the uplinks of these. */
function partsOnTheWay(cluster: Cluster, node: ClusterNode, networks: readonly Network[]): readonly CablingPart[] {
  const parts = new Set<CablingPart>(networks.flatMap(({ key }) => adaptersOn(node, key)));
  // The loop also visits what it adds.
  for (const { kind, values } of parts) {
    for (const ref of kind === 'switch' ? (values.uplinks ?? []) : [values.switch]) {
      const next = cluster.switches.get(ref?.key);
      if (next) parts.add(next);
    }
  }
  return [...parts];
}

/** Returns the single switches and adapters, and the pairs of them, that take all these networks from a node. */
function partsCarrying(cluster: Cluster, networks: readonly Network[]): readonly (readonly CablingPart[])[] {
  const designed = new Connectivity(cluster);
  return cluster.nodes.all.flatMap((node) => {
    const works = (links: Connectivity, network: Network): boolean =>
      designed.reachesOutside(node, network) ? links.reachesOutside(node, network) : links.hasLink(node, network);
    const cutsOff = (set: readonly CablingPart[]): boolean => {
      const left = new Connectivity(cluster, (part) => set.includes(part));
      return !networks.some((network) => works(left, network));
    };
    const parts = cutsOff([]) ? [] : partsOnTheWay(cluster, node, networks);
    const others = parts.filter((part) => !cutsOff([part]));
    const singles = parts.filter((part) => !others.includes(part)).map((part) => [part]);
    return [...singles, ...[...faultCombinations(others, 2)].filter(cutsOff)];
  });
}

function faultSetsOf(cluster: Cluster, { networks, ...need }: ProbableNeed): readonly UntestedFaults[] {
  if (networks.length === 0 || need.services.length === 0) return [];
  const parts = partsCarrying(cluster, networks).map((set) => set.map((part) => faultOfPart(cluster, part)));
  // The networks of one subnet fail together, and the simulation shows that.
  const whole = need.missing === 'subnet_adapter' ? [] : [networks.map(({ kind, name, key }) => ({ kind, name, key }))];
  return unique([...whole, ...parts], faultsKey).map((faults) => ({ ...need, faults }));
}

/** Joins what is missing for the same faults, such as the networks of two storages. */
function joined(all: readonly UntestedFaults[]): readonly UntestedFaults[] {
  const byFaults = new Map<string, UntestedFaults>();
  for (const one of all) {
    const key = `${one.missing}\n${faultsKey(one.faults)}`;
    const other = byFaults.get(key);
    const elements = other ? distinct([...other.elements, ...one.elements]) : one.elements;
    byFaults.set(key, {
      ...one,
      elements,
      services: other ? distinct([...other.services, ...one.services]) : one.services,
    });
  }
  return [...byFaults.values()];
}

const known = new WeakMap<Cluster, readonly UntestedFaults[]>();

/** Returns the smallest sets among some faults that cannot be judged. */
export function untestedAmong(cluster: Cluster, faults: readonly Fault[]): readonly UntestedFaults[] {
  if (!faults.some(({ kind }) => kind === 'network' || kind === 'switch' || kind === 'adapter')) return [];
  const needs = (): readonly ProbableNeed[] =>
    [storageNetworks, shareNetworks, clientNetworks, networksOfOneSubnet].flatMap((find) => find(cluster));
  const all = known.get(cluster) ?? joined(needs().flatMap((need) => faultSetsOf(cluster, need)));
  known.set(cluster, all);
  return all.filter((untested) => includesAll(faults, untested));
}

/** Returns the services that untested faults may keep down, beyond those that are known to be. */
export function servicesLeftOpen(untested: UntestedFaults | undefined, down: readonly Service[]): readonly Service[] {
  if (!untested) return [];
  const known = new Set(down.map(({ position }) => position));
  return untested.services.filter(({ position }) => !known.has(position));
}

/** Checks whether some faults include all of an untested set. */
export function includesAll(faults: readonly Fault[], untested: Pick<UntestedFaults, 'faults'>): boolean {
  return untested.faults.every((one) => faults.some(({ kind, key }) => kind === one.kind && key === one.key));
}
