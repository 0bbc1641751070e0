/** Chooses the clusters of an inventory that become the design. */
import { countOf, formatList, formatSome } from '../../../util/text';
import { nodeKey } from '../cluster/records';
import { ImportError, maxNames, type ImportReport } from '../remark';
import type { Inventory, InventoryHost, InventoryMachine, InventoryLocation } from './elements';

/** Finds a host by its full name, or by the part before the first dot. */
export function hostFinder(hosts: readonly InventoryHost[]): (name: string | undefined) => InventoryHost | undefined {
  const full = new Map(hosts.map((host) => [host.name.toLowerCase(), host]));
  const short = new Map(hosts.map((host) => [nodeKey(host.name), host]));
  return (name) => (name === undefined ? undefined : (full.get(name.toLowerCase()) ?? short.get(nodeKey(name))));
}

/** Names of clusters. Two vCenter servers or datacenters may have clusters of one name: these get their place behind an @. */
function clusterLabels(members: readonly InventoryLocation[]): (member: InventoryLocation) => string | undefined {
  const places = new Map<string, Set<string>>();
  const add = (key: string, place: string | undefined): void => {
    if (place !== undefined) places.set(key, (places.get(key) ?? new Set()).add(place));
  };
  for (const { cluster = '', vcenter, datacenter } of members) {
    add(cluster.toLowerCase(), vcenter);
    add(`${cluster.toLowerCase()}@${vcenter ?? ''}`, datacenter);
  }
  const isShared = (key: string): boolean => (places.get(key)?.size ?? 0) > 1;
  return ({ cluster, vcenter, datacenter }) => {
    if (cluster === undefined) return undefined;
    const place = [
      isShared(cluster.toLowerCase()) ? vcenter : undefined,
      isShared(`${cluster.toLowerCase()}@${vcenter ?? ''}`) ? datacenter : undefined,
    ].filter((one) => one !== undefined);
    return place.length > 0 ? `${cluster}@${place.join('/')}` : cluster;
  };
}

/** Stands for all clusters and all hosts outside a cluster. */
const everything = '*';

/** The part of an inventory that becomes a design; `name` is that of its cluster. */
export type ChosenInventory = Inventory & { readonly name: string | undefined };

/**
 * Chooses the clusters to import, and hosts outside a cluster, by their names. Several can only move to new hosts together, because a design is
 * one cluster. Throws `ImportError` if the user has to choose.
 */
export function chooseClusters(
  inventory: Inventory,
  wanted: readonly string[],
  hasNewHosts: boolean,
  report: ImportReport,
): ChosenInventory {
  const chosen = chooseMembers(inventory, wanted, hasNewHosts, report);
  for (const { name, leftOutAs } of chosen.machines)
    if (leftOutAs !== undefined) report.leaveOutRow(name, (names) => `Left out as ${leftOutAs}: ${names}.`);
  return { ...chosen, machines: chosen.machines.filter(isPlanned) };
}

const isPlanned = ({ leftOutAs }: InventoryMachine): boolean => leftOutAs === undefined;

function chooseMembers(
  inventory: Inventory,
  wanted: readonly string[],
  hasNewHosts: boolean,
  report: ImportReport,
): ChosenInventory {
  const { hosts } = inventory;
  const machines = inventory.machines.filter(isPlanned);
  if ((wanted.length > 1 || wanted.includes(everything)) && !hasNewHosts)
    throw new ImportError(
      'A design is one cluster. To move several clusters to new nodes, state these, for example: --hosts 6 --host-memory 768GB',
    );
  if (wanted.includes(everything)) return { ...inventory, name: undefined };
  const findHost = hostFinder(hosts);
  const labelOf = clusterLabels([...hosts, ...machines]);
  const placeOfHost = (host: InventoryHost): string => labelOf(host) ?? host.name;
  const placeOf = (machine: InventoryMachine): string | undefined => {
    const host = findHost(machine.host);
    return labelOf(machine) ?? (host && placeOfHost(host));
  };
  const names = [
    ...new Map(
      [...hosts, ...machines].flatMap((one) => labelOf(one) ?? []).map((name) => [name.toLowerCase(), name]),
    ).values(),
  ];
  const alone = hosts.filter((host) => labelOf(host) === undefined).map(({ name }) => name);
  const isNamed = (word: string) => (name: string) =>
    name.toLowerCase() === word.toLowerCase() || name.toLowerCase().startsWith(`${word.toLowerCase()}.`);
  const found = wanted.map((word) => names.find(isNamed(word)) ?? alone.find(isNamed(word)));
  const chosen = wanted.length === 0 && names.length === 1 ? names : found.filter((name) => name !== undefined);
  if (names.length > 0 && (chosen.length === 0 || found.includes(undefined))) {
    const unknown = wanted.find((_, index) => found[index] === undefined);
    throw new ImportError(
      `${unknown === undefined ? '' : `there is no cluster ${unknown}. `}The input has ${listOfClusters(names, alone, hosts.map(placeOfHost), machines.map(placeOf))}. Choose one, for example: --cluster "${names[0] ?? ''}"${hasNewHosts ? `, repeat --cluster for others, or take all with --cluster "${everything}"` : ''}`,
      names,
    );
  }
  if (chosen.length === 0) return { ...inventory, name: wanted[0] };
  const keys = new Set(chosen.map((name) => name.toLowerCase()));
  const isMember = (place: string | undefined): boolean => keys.has(place?.toLowerCase() ?? '');
  const own = inventory.machines.filter((machine) =>
    isMember(placeOf(machine) ?? (names.length === 1 ? names[0] : undefined)),
  );
  const ownHosts = hosts.filter((host) => isMember(placeOfHost(host)));
  reportOthers('virtual machine', inventory.machines, own, chosen, report);
  reportOthers('host', hosts, ownHosts, chosen, report);
  return {
    ...inventory,
    name: chosen.length === 1 ? chosen[0]?.replace(/@.*$/, '') : undefined,
    hosts: ownHosts,
    machines: own,
  };
}

function reportOthers<Member extends { readonly name: string }>(
  noun: string,
  all: readonly Member[],
  members: readonly Member[],
  clusters: readonly string[],
  report: ImportReport,
): void {
  const own = new Set(members);
  const others = all.filter((member) => !own.has(member)).map(({ name }) => name);
  if (others.length === 0) return;
  const text = `Left out: ${countOf(others.length, noun)} outside ${formatList(clusters)}: ${formatSome(others, maxNames.ofRows)}.`;
  report.add('left_out', `${noun}s`, text);
}

/** Names the clusters with their sizes, and hosts outside a cluster. `places`: the cluster or host of each host and virtual machine. */
function listOfClusters(
  names: readonly string[],
  alone: readonly string[],
  hostPlaces: readonly string[],
  machinePlaces: readonly (string | undefined)[],
): string {
  const count = (places: readonly (string | undefined)[], name: string, what: string): string =>
    countOf(places.filter((place) => place?.toLowerCase() === name.toLowerCase()).length, what);
  const sizes = names.map(
    (name) => `${name} (${count(hostPlaces, name, 'host')}, ${count(machinePlaces, name, 'virtual machine')})`,
  );
  const others =
    alone.length > 0
      ? ` and ${countOf(alone.length, 'host')} outside a cluster (${formatList(alone.slice(0, 5))})`
      : '';
  return `${countOf(names.length, 'cluster')}: ${formatList(sizes)}${others}`;
}
