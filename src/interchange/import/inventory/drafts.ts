import { formatList } from '../../../util/text';
import { plainText, type Draft } from '../draft';
import type { NewHosts } from '../hosts';
import type { Report } from '../remark';
import { chooseClusters, hostFinder } from './cluster';
import {
  priorityOf,
  type Datastore,
  type Inventory,
  type InventoryCluster,
  type InventoryDisk,
  type InventoryHost,
  type InventoryMachine,
} from './inventory';

/** Names of nodes: those of the hosts without their domain, unless two would be the same. */
function nodeNames(hosts: readonly InventoryHost[]): ReadonlyMap<InventoryHost, string> {
  const short = hosts.map(({ name }) => (/^[\d.]+$/.test(name) ? name : name.replace(/\..*$/, '')));
  const isUnique = new Set(short.map((name) => name.toLowerCase())).size === hosts.length;
  return new Map(hosts.map((host, index) => [host, isUnique ? (short[index] ?? host.name) : host.name]));
}

function nodeBlock(host: InventoryHost, label: string): Draft {
  return {
    keyword: 'node',
    label,
    notes: host.memory === undefined ? ['memory: not in the input'] : [],
    values: {
      memory: host.memory,
      processors: host.processors,
      processor_vendor: host.vendor,
      state: host.isPaused ? 'paused' : undefined,
    },
  };
}

const storage = 'Storage';

/** Characters that a Windows path cannot have. */
const notInPath = /[<>:"/\\|?*\p{Cc}]/gu;

function folder(name: string): string {
  return name.replace(notInPath, '_').replace(/[. ]+$/, '');
}

/** The Cluster Shared Volume for disks whose datastore is unknown. */
const unknownDatastore = 'Volume1';

function volumePath(datastore: string): string {
  return `C:\\ClusterStorage\\${folder(datastore)}`;
}

/** Disks that several virtual machines open, with their virtual hard disks, by what identifies them. */
type SharedDisks = Map<string, Draft>;

/** Blocks of a virtual machine in a group of its own, and the disks that it gets as a whole. */
function machineBlocks(
  machine: InventoryMachine,
  name: string,
  owner: string | undefined,
  priority: string | undefined,
  shared: SharedDisks,
  directory: string,
): { readonly group: Draft; readonly rawDisks: readonly Draft[] } {
  const rawDisks: Draft[] = [];
  const passthrough: Draft[] = [];
  const vhds: Draft[] = [];
  for (const { size, datastore = unknownDatastore, isRaw, isThin, shared: key } of machine.disks) {
    const known = shared.get(key ?? '');
    const raw = `${name} raw disk ${rawDisks.length + 1}`;
    const path = `${volumePath(isRaw ? raw : datastore)}\\${directory}\\disk${vhds.length + 1}`;
    if (isRaw && !known) {
      const values = { storage, size, shared_volume: key === undefined ? undefined : true };
      const blocks: readonly Draft[] = key === undefined ? [] : [{ keyword: 'volume', label: volumePath(raw) }];
      rawDisks.push({ keyword: 'disk', label: raw, values, blocks });
    }
    if (isRaw && key === undefined) {
      passthrough.push({ keyword: 'passthrough_disk', label: raw });
      continue;
    }
    const vhd: Draft = known ?? {
      keyword: 'vhd',
      label: `${path}.${key === undefined ? 'vhdx' : 'vhds'}`,
      values: { size, kind: isThin && key === undefined ? 'dynamic' : undefined },
    };
    if (key) shared.set(key, vhd);
    vhds.push(vhd);
  }
  const block: Draft = {
    keyword: 'virtual_machine',
    label: name,
    notes: [
      ...(machine.memory === undefined ? ['memory: not in the input'] : []),
      ...(machine.processors === undefined ? ['processors: not in the input'] : []),
    ],
    isPartial: true,
    values: {
      memory: machine.memory,
      processors: machine.processors,
      generation: machine.generation,
      guest_os: machine.guestOs,
      state: machine.state === 'running' ? undefined : machine.state,
    },
    blocks: [...vhds, ...passthrough],
  };
  // Without automatic start, a group is offline at the beginning, but this virtual machine runs today.
  const isStarted = priority === 'no_auto_start' && machine.state === 'running';
  const values = {
    owner,
    priority,
    state: isStarted ? 'online' : undefined,
    anti_affinity_class_names: machine.antiAffinity.length > 0 ? machine.antiAffinity : undefined,
  };
  const resources = passthrough.map((disk): Draft => ({ ...disk, keyword: 'physical_disk' }));
  return { group: { keyword: 'group', label: name, values, blocks: [...resources, block] }, rawDisks };
}

/** A Cluster Shared Volume for each datastore that the virtual machines use or several hosts see. */
function volumeBlocks(inventory: Inventory, report: Report): readonly Draft[] {
  const findHost = hostFinder(inventory.hosts);
  const used = new Map<string, string>();
  const files = inventory.machines.flatMap(({ disks }) => disks.filter(({ isRaw }) => !isRaw));
  for (const { datastore = unknownDatastore } of files) used.set(datastore.toLowerCase(), datastore);
  // Datastores of several vCenter servers can have one name: those of the chosen hosts count, and become one volume.
  const rows = new Map<string, Datastore[]>();
  for (const one of inventory.datastores)
    rows.set(one.name.toLowerCase(), [...(rows.get(one.name.toLowerCase()) ?? []), one]);
  const known = [...rows].flatMap(([key, all]): readonly Datastore[] => {
    const ownHosts = ({ hosts }: Datastore): number => hosts.filter((host) => findHost(host)).length;
    const own = all.filter((one) => ownHosts(one) > 0);
    const [first, ...others] = own.length > 0 ? own : all;
    if (!first) return [];
    if (used.has(key) || own.some((one) => ownHosts(one) > 1)) {
      const size = others.reduce((sum, one) => sum && one.size && sum + one.size, first.size);
      return [{ ...first, size }];
    }
    if (own.length > 0)
      report.collect('left_out', first.name, (names) => `Datastores that only one host sees: ${names}.`);
    return [];
  });
  const missing = [...used].filter(([key]) => !known.some(({ name }) => name.toLowerCase() === key));
  const datastores: readonly Datastore[] = [
    ...known,
    ...missing.map(([, name]) => ({ name, size: undefined, hosts: [] })),
  ];
  if (missing.length > 0)
    report.add(
      'missing',
      'datastores',
      `The size of ${formatList(missing.map(([, name]) => name))} is not in the input. ${inventory.has('vinfo') ? 'The sheet vDatastore of RVTools has it.' : 'Add it to the design.'}`,
    );
  return datastores.map(({ name, size }): Draft => ({
    keyword: 'disk',
    label: name,
    notes: size === undefined ? ['size: not in the input'] : [],
    values: { storage, size, shared_volume: true },
    blocks: [{ keyword: 'volume', label: volumePath(name) }],
  }));
}

function reportDisks(inventory: Inventory, report: Report): void {
  const disks = inventory.machines.flatMap((machine) =>
    machine.disks.map((disk): [InventoryMachine, InventoryDisk] => [machine, disk]),
  );
  if (disks.length === 0) {
    report.add(
      'missing',
      'disks',
      `The virtual disks are not in the input: the virtual machines have none.${inventory.has('vinfo') ? ' The sheet vDisk of RVTools has them.' : ''}`,
    );
    return;
  }
  const files = disks.filter(([, { isRaw }]) => !isRaw);
  if (files.length > 0)
    report.add(
      'assumed',
      'disks',
      files.some(([, { datastore }]) => datastore !== undefined)
        ? 'The paths of virtual disks are made up: each datastore becomes a Cluster Shared Volume.'
        : `The paths of virtual disks are made up: all are on one Cluster Shared Volume, ${unknownDatastore}.`,
    );
  for (const [{ name }, { isRaw, shared }] of disks) {
    if (isRaw && shared === undefined)
      report.collect('assumed', name, (names) => `Raw device mappings become pass-through disks: ${names}.`);
    if (shared !== undefined)
      report.collect(
        'assumed',
        name,
        (names) =>
          `Disks that virtual machines share become VHD Sets: ${names}. If these are a guest cluster, add a guest_cluster block.`,
      );
  }
}

/** Returns a name that is not taken yet, with a number if necessary, and takes it. */
function uniqueIn(taken: Set<string>, own: string): string {
  let free = own;
  for (let number = 2; taken.has(free.toLowerCase()); number += 1) free = `${own} ${number}`;
  taken.add(free.toLowerCase());
  return free;
}

/** An example of a witness. The server must be outside the cluster. */
const witness = String.raw`quorum { witness = "\\FILES\Witness" }`;

/** The blocks of a design from an inventory of virtual machines. Throws `ImportError` if it has several clusters and none is named. */
export function inventoryDrafts(
  all: Inventory,
  wanted: readonly string[],
  newHosts: NewHosts | undefined,
  report: Report,
): readonly Draft[] {
  const inventory = chooseClusters(all, wanted, newHosts !== undefined, report);
  const { hosts, machines, name } = inventory;
  const clusterNamed = (wantedName: string | undefined): InventoryCluster | undefined =>
    inventory.clusters.find((one) => one.name.toLowerCase() === wantedName?.toLowerCase());
  // Clusters that reserve a percentage of their memory have 0 here, so only a higher number than the default says something.
  const reserved = clusterNamed(name)?.tolerates;
  const names = nodeNames(hosts);
  const findHost = hostFinder(hosts);
  const [takenNames, takenFolders] = [new Set<string>(), new Set<string>()];
  const uniqueName = (own: string): string => {
    const free = uniqueIn(takenNames, own);
    if (free !== own)
      report.collect(
        'assumed',
        free,
        (list) => `Virtual machines whose name occurs more than once have a number: ${list}.`,
      );
    return free;
  };
  const shared: SharedDisks = new Map();
  const groups = machines.map((machine) => {
    const host = findHost(machine.host);
    if (machine.host !== undefined && !host && hosts.length > 0 && !newHosts)
      report.collect(
        'missing',
        machine.name,
        (list) => `The hosts of ${list} are not among those in the input: these virtual machines have no owner.`,
      );
    if (machine.memory === undefined)
      report.collect('missing', machine.name, (list) => `The memory of ${list} is not in the input.`);
    if (machine.processors === undefined)
      report.collect('missing', machine.name, (list) => `The processors of ${list} are not in the input: 1 applies.`);
    for (const rule of machine.affinity)
      report.collect(
        'left_out',
        machine.name,
        (list) =>
          `The rule ${rule} keeps virtual machines together: ${list}. If it still applies, add an affinity_rule block.`,
      );
    const priority = priorityOf(machine, clusterNamed(machine.cluster ?? name));
    if (machine.state !== 'running')
      report.collect(
        'assumed',
        machine.name,
        (list) => `These virtual machines are off or saved in the input, so their memory does not count: ${list}.`,
      );
    else if (priority === 'no_auto_start')
      report.collect(
        'assumed',
        machine.name,
        (list) =>
          `VMware does not restart these virtual machines after the failure of a host (HA Restart Priority), so they stay off then (no_auto_start): ${list}.`,
      );
    const own = uniqueName(plainText(machine.name));
    const directory = uniqueIn(takenFolders, folder(own));
    return machineBlocks(machine, own, host && names.get(host), priority, shared, directory);
  });
  for (const host of newHosts ? [] : hosts) {
    if (host.isPaused)
      report.collect(
        'assumed',
        names.get(host) ?? host.name,
        (list) =>
          `In maintenance when this was exported, so they take no virtual machine: ${list}. To count on them, remove state = paused.`,
      );
    if (host.memory === undefined)
      report.collect(
        'missing',
        names.get(host) ?? host.name,
        (list) =>
          `The memory of ${list} is not in the input. Add it to the design, or export again when these hosts are connected.`,
      );
  }
  const disks = [...volumeBlocks(inventory, report), ...groups.flatMap(({ rawDisks }) => rawDisks)];
  reportDisks(inventory, report);
  if (!newHosts) {
    const how = 'To plan with new hosts, state their number and memory, for example: --hosts 6 --host-memory 768GB';
    if (hosts.length === 0) report.add('missing', 'hosts', `The hosts are not in the input. ${how}`);
    else report.add('assumed', 'hosts', `The nodes are the hosts of the input (${hosts.length}). ${how}`);
  }
  if (newHosts?.reserve === undefined)
    report.add(
      'assumed',
      'memory_reserve',
      'Each node keeps 2 GB of memory for itself. If your hosts need more, set memory_reserve in their node blocks.',
    );
  report.add('missing', 'networks', 'Networks and quorum belong to the new cluster: add them to the design.');
  const needsWitness = (newHosts?.count ?? hosts.length) === 2;
  if (needsWitness)
    report.add(
      'missing',
      'quorum',
      `A cluster of two hosts needs a witness, or the failure of one host can stop it. Add it to the cluster block: ${witness}`,
    );
  if (machines.length === 0)
    report.add(
      'missing',
      'virtual machines',
      'There are no virtual machines in the input. Check that the export is complete.',
    );
  report.add(
    'missing',
    'version',
    'The release of Windows Server is not in the input: until you set version, Windows Server 2025 applies.',
  );
  return [
    {
      keyword: 'cluster',
      label: name ?? 'Cluster',
      notes: [
        ...(name === undefined ? ['name: not in the input'] : []),
        'version: not in the input',
        `quorum: not in the input${needsWitness ? `. Two hosts need a witness: ${witness}` : ''}`,
        'networks: not in the input',
        ...(disks.length > 0 ? [] : ['disks: not in the input']),
      ],
      values: { tolerates: reserved !== undefined && reserved > 1 ? reserved : undefined },
    },
    ...hosts.map((host) => nodeBlock(host, names.get(host) ?? host.name)),
    ...(disks.length > 0 ? [{ keyword: 'storage' as const, label: storage, notes: ['kind: not in the input'] }] : []),
    ...disks,
    ...groups.map(({ group }) => group),
  ];
}
