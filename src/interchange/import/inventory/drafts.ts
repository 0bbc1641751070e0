/** Turns one cluster of an inventory into the blocks of a design. */
import { UniqueNames, plainText, writeDraftName, type Draft } from '../draft';
import { excludeAdvice } from '../exclude';
import { keptOwners, withPlanning, type NewClusterOptions, type NewHosts } from '../hosts';
import { demandFor } from '../cluster/machines';
import { entryOf } from '../read/record';
import type { ImportReport } from '../remark';
import { hostFinder, type ChosenInventory } from './choice';
import type { InventoryCluster, InventoryHost, InventoryMachine, InventoryNote } from './elements';
import { InventoryStorage, folderName } from './storage';
import { withTargets } from './targets';

/**
 * The restart priorities of inventories as priorities of groups. `disabled` is not `no_auto_start`: such a virtual machine runs today and needs its
 * memory after a failure, too.
 */
const priorities: Readonly<Record<string, string>> = {
  highest: 'high',
  high: 'high',
  medium: 'medium',
  low: 'low',
  lowest: 'low',
  disabled: 'low',
  'no auto start': 'no_auto_start',
};

/** An example of a witness. The server must be outside the cluster. */
const witness = String.raw`quorum { witness = "\\FILES\Witness" }`;

const notes = {
  unknownHost: [
    'missing',
    (names) => `The hosts of ${names} are not among those in the input: these virtual machines have no owner.`,
  ],
  noMemory: ['missing', (names) => `The memory of ${names} is not in the input. Add it to the design.`, excludeAdvice],
  noProcessors: ['missing', (names) => `No number of processors was found for ${names}: 1 applies.`],
  stopped: [
    'assumed',
    (names) => `These virtual machines are off or saved in the input, so their memory does not count: ${names}.`,
  ],
  notRestarted: [
    'assumed',
    (names) =>
      `VMware does not restart these virtual machines after the failure of a host (HA Restart Priority). They get the priority low, so that their memory counts: ${names}.`,
  ],
  unknownPriority: ['left_out', (names) => `The priority of ${names} is not high, medium or low: medium applies.`],
  renamed: ['missing', (names) => `Virtual machines whose name occurs more than once have a number: ${names}.`],
  demand: ['assumed', (names) => `More memory is in use than at startup in ${names}: it counts as memory_demand.`],
  paused: [
    'assumed',
    (names) =>
      `In maintenance when this was exported, so they take no virtual machine: ${names}. To count on them, remove state = paused.`,
  ],
  noHostMemory: [
    'missing',
    (names) =>
      `The memory of ${names} is not in the input. Add it to the design, or export again when these hosts are connected.`,
  ],
  noHostProcessors: [
    'missing',
    (names) => `The logical processors of ${names} are not in the input. Add them to the design.`,
  ],
} as const satisfies Readonly<Record<string, InventoryNote>>;

function reportNotes(name: string, all: readonly (InventoryNote | false)[], report: ImportReport): void {
  for (const [kind, sentence, option, toConfirm] of all.filter((note) => note !== false))
    report.collect(kind, name, sentence, { option, toConfirm });
}

/** Returns the names of the nodes: those of the hosts without their domain, unless two would be the same. */
function nodeNames(hosts: readonly InventoryHost[]): ReadonlyMap<InventoryHost, string> {
  const short = hosts.map(({ name }) => (/^[\d.]+$/.test(name) ? name : name.replace(/\..*$/, '')));
  const isUnique = new Set(short.map((name) => name.toLowerCase())).size === hosts.length;
  return new Map(hosts.map((host, index) => [host, isUnique ? (short[index] ?? host.name) : host.name]));
}

function nodeBlock({ memory, processors, cores, vendor, isPaused }: InventoryHost, label: string): Draft {
  return {
    keyword: 'node',
    label,
    notes: memory === undefined ? ['memory: not in the input'] : [],
    values: { memory, processors, cores, processor_vendor: vendor, state: isPaused ? 'paused' : undefined },
  };
}

function machineBlock(machine: InventoryMachine, label: string, disks: readonly Draft[]): Draft {
  const { memory, assignedMemory, processors, generation, guestOs, state } = machine;
  const demand = demandFor(memory, assignedMemory);
  return {
    keyword: 'virtual_machine',
    label,
    notes: [
      ...(memory === undefined ? ['memory: not in the input'] : []),
      ...(processors === undefined ? ['processors: not found in the input'] : []),
    ],
    isPartial: true,
    values: {
      memory,
      memory_demand: demand,
      processors,
      generation,
      guest_os: guestOs,
      state: state === 'running' ? undefined : state,
    },
    blocks: disks,
  };
}

/** Returns a virtual machine and, if it has a `path`, its configuration resource. */
function withConfiguration(machine: Draft, path: string | undefined, names: UniqueNames): readonly Draft[] {
  if (path === undefined) return [machine];
  const label = names.take(`${machine.label ?? ''} Configuration`);
  const name = { written: writeDraftName(label) };
  return [
    { keyword: 'virtual_machine_configuration', label, values: { path } },
    { ...machine, values: { ...machine.values, configuration: name, depends_on: name } },
  ];
}

function clusterNamed({ clusters }: ChosenInventory, name: string | undefined): InventoryCluster | undefined {
  return clusters.find((one) => one.name.toLowerCase() === name?.toLowerCase());
}

function restartPriorityOf(inventory: ChosenInventory, { priority, cluster }: InventoryMachine): string | undefined {
  return priority === 'clusterrestartpriority'
    ? clusterNamed(inventory, cluster ?? inventory.name)?.priority
    : priority;
}

function groupValues(inventory: ChosenInventory, machine: InventoryMachine): Draft['values'] {
  return {
    priority: entryOf(priorities, restartPriorityOf(inventory, machine)),
    anti_affinity_class_names: machine.antiAffinity.length > 0 ? machine.antiAffinity : undefined,
  };
}

/** Returns the attributes that an import gives to a virtual machine and its role. */
export function importedValues(inventory: ChosenInventory, machine: InventoryMachine): Draft['values'] {
  return { ...groupValues(inventory, machine), ...machineBlock(machine, machine.name, []).values };
}

/** Returns a group for each virtual machine. `nodes`: the names of the hosts that stay. */
function groupBlocks(
  inventory: ChosenInventory,
  nodes: ReadonlyMap<InventoryHost, string>,
  owners: readonly (string | undefined)[],
  storage: InventoryStorage,
  report: ImportReport,
): readonly Draft[] {
  const findHost = hostFinder(inventory.hosts);
  const [names, folders] = [new UniqueNames([]), new UniqueNames([])];
  return inventory.machines.map((machine, index): Draft => {
    const host = findHost(machine.host);
    const name = names.take(machine.name);
    const restart = restartPriorityOf(inventory, machine);
    const isRunning = machine.state === 'running';
    const folder = folders.take(folderName(name));
    const disks = storage.disksOf(machine, name, folder);
    const block = machineBlock(machine, name, disks);
    const together = machine.affinity.map((rule): InventoryNote => [
      'left_out',
      (list) =>
        `The rule ${rule} keeps virtual machines together: ${list}. If it still applies, add an affinity_rule block.`,
    ]);
    const own = [
      machine.host !== undefined && !host && nodes.size > 0 && notes.unknownHost,
      machine.memory === undefined && notes.noMemory,
      machine.processors === undefined && notes.noProcessors,
      !isRunning && notes.stopped,
      isRunning && restart === 'disabled' && notes.notRestarted,
      restart !== undefined && !entryOf(priorities, restart) && notes.unknownPriority,
      name !== plainText(machine.name) && notes.renamed,
      block.values?.['memory_demand'] !== undefined && notes.demand,
    ];
    reportNotes(name, [...machine.notes, ...own, ...together], report);
    const resources = disks
      .filter(({ keyword }) => keyword === 'passthrough_disk')
      .map((disk): Draft => ({ ...disk, keyword: 'physical_disk' }));
    return {
      keyword: 'group',
      label: name,
      values: { owner: host ? nodes.get(host) : owners[index], ...groupValues(inventory, machine) },
      blocks: [...resources, ...withConfiguration(block, storage.folderOf(machine, folder), names)],
    };
  });
}

/** Returns the number of hosts that may fail, if VMware keeps more than one free. Clusters that keep a percentage free have the level 0. */
function toleranceOf(inventory: ChosenInventory, report: ImportReport): number | undefined {
  const { failoverLevel: level = 0, isLevelInForce } = clusterNamed(inventory, inventory.name) ?? {};
  if (level < 2) return undefined;
  if (isLevelInForce)
    report.add(
      'assumed',
      'tolerates',
      `VMware keeps ${level} hosts free for failures (Failover Level), so the design has tolerates = ${level}.`,
    );
  else
    report.add(
      'left_out',
      'tolerates',
      `The Failover Level of ${level} is not in force, because HA or its admission control is off. It is not taken: one node may fail.`,
    );
  return isLevelInForce ? level : undefined;
}

/** Reports what an inventory cannot say about the new cluster. */
function reportNewCluster(
  { hosts, machines }: ChosenInventory,
  newHosts: NewHosts | undefined,
  needsWitness: boolean,
  report: ImportReport,
): void {
  const option = 'Add nodes, for example with --hosts 6 --host-memory 768GB';
  const named = machines.some(({ host }) => host !== undefined) ? ', only their names, which are not used' : '';
  if (!newHosts && hosts.length === 0)
    report.add('missing', 'hosts', `The hosts are not in the input${named}.`, { option });
  else if (!newHosts)
    report.add('assumed', 'hosts', `The nodes are the hosts of the input (${hosts.length}).`, { option });
  if (!newHosts)
    report.add('missing', 'networks', 'Networks and quorum belong to the new cluster: add them to the design.');
  if (needsWitness)
    report.add(
      'missing',
      'quorum',
      `A cluster of two nodes needs a witness, or the failure of one node can stop it. Add it to the cluster block: ${witness}`,
    );
  if (machines.length === 0)
    report.add(
      'missing',
      'virtual machines',
      'The design has no virtual machines. Add them, or import their list together with that of the hosts.',
    );
  report.add(
    'missing',
    'version',
    'The release of Windows Server is not in the input: until you set version, Windows Server 2025 applies.',
  );
}

/** Returns the blocks of a design for the chosen part of an inventory. */
export function inventoryDrafts(
  inventory: ChosenInventory,
  newHosts: NewHosts | undefined,
  report: ImportReport,
  planned?: NewClusterOptions,
): readonly Draft[] {
  const { hosts, name } = inventory;
  const names = nodeNames(hosts);
  const staying: typeof names = newHosts ? new Map() : names;
  const storage = new InventoryStorage(inventory, newHosts, report, planned?.storage, planned?.version);
  const hasPool = planned?.storage === 'storage_spaces_direct';
  const owners = newHosts && hosts.length === 0 ? keptOwners(inventory.machines, newHosts, hasPool) : [];
  const groups = withTargets(inventory.machines, groupBlocks(inventory, staying, owners, storage, report), report);
  for (const [host, label] of staying) {
    const own = [
      host.isPaused && notes.paused,
      host.memory === undefined && notes.noHostMemory,
      host.processors === undefined && notes.noHostProcessors,
    ];
    reportNotes(label, [...host.notes, ...own], report);
  }
  const disks = storage.blocks();
  const tolerates = toleranceOf(inventory, report);
  const needsWitness = !newHosts && hosts.length === 2;
  reportNewCluster(inventory, newHosts, needsWitness, report);
  const cluster: Draft = {
    keyword: 'cluster',
    label: name ?? 'Cluster',
    notes: [
      ...(name === undefined ? ['name: not in the input'] : []),
      'version: not in the input',
      `quorum: not in the input${needsWitness ? `. Two nodes need a witness: ${witness}` : ''}`,
      ...(newHosts ? [] : ['networks: not in the input']),
      ...(disks.length > 0 ? [] : [inventory.possibleSizes === '' ? 'disks: not in the input' : 'disks: not read']),
      ...(tolerates === undefined ? [] : ['tolerates: the Failover Level of VMware']),
    ],
    values: { tolerates },
  };
  const settings = newHosts ? cluster : withPlanning(cluster, {}, report);
  return [settings, ...[...names].map(([host, label]) => nodeBlock(host, label)), ...disks, ...groups];
}
