import { entryOf } from '../read/record';
import { ImportError, type Report } from '../remark';
import type { InventoryTable, Row, SheetKind } from './table';

const megabyte = 1024 ** 2;
const gigabyte = 1024 ** 3;

export interface InventoryDisk {
  /** Sizes in bytes. */
  readonly size: number | undefined;
  readonly datastore: string | undefined;
  readonly isRaw: boolean;
  /** Its file grows with its content. */
  readonly isThin: boolean;
  /** Identifies a disk that several virtual machines can open; undefined for the others. */
  readonly shared: string | undefined;
}

export interface InventoryMachine {
  readonly name: string;
  readonly memory: number | undefined;
  readonly processors: number | undefined;
  readonly state: 'running' | 'off' | 'saved';
  readonly cluster: string | undefined;
  readonly vcenter: string | undefined;
  readonly datacenter: string | undefined;
  readonly host: string | undefined;
  readonly priority: string | undefined;
  /** Names of the rules that keep it apart from others, or together with them. */
  readonly antiAffinity: readonly string[];
  readonly affinity: readonly string[];
  readonly guestOs: string | undefined;
  readonly generation: number | undefined;
  readonly disks: readonly InventoryDisk[];
}

export interface InventoryHost {
  readonly name: string;
  readonly memory: number | undefined;
  readonly processors: number | undefined;
  readonly isPaused: boolean;
  readonly cluster: string | undefined;
  readonly vcenter: string | undefined;
  readonly datacenter: string | undefined;
  readonly vendor: string | undefined;
}

export interface Datastore {
  readonly name: string;
  readonly size: number | undefined;
  readonly hosts: readonly string[];
}

export interface InventoryCluster {
  readonly name: string;
  readonly vcenter: string | undefined;
  /** Hosts that may fail. */
  readonly tolerates: number | undefined;
  readonly priority: string | undefined;
}

/** What an inventory tool has listed. */
export interface Inventory {
  readonly machines: readonly InventoryMachine[];
  readonly hosts: readonly InventoryHost[];
  readonly datastores: readonly Datastore[];
  readonly clusters: readonly InventoryCluster[];
  readonly has: (kind: SheetKind) => boolean;
}

function bytes(value: number | undefined, unit: number): number | undefined {
  return value === undefined || value <= 0 ? undefined : Math.floor((value * unit) / megabyte) * megabyte;
}

/** The vCenter server that a row comes from: ids and names of clusters are unique in one only. */
function vcenterOf(row: Row): string | undefined {
  const server = row.text('visdkserver');
  return server === undefined || /^[\d.]+$/.test(server)
    ? (server ?? row.text('visdkuuid', 'vcenteruuid'))
    : server.replace(/\..*$/, '');
}

function idKey(row: Row): string {
  return `${row.text('vmid') ?? ''}@${vcenterOf(row) ?? ''}`;
}

/** Finds the rows of a virtual machine in another sheet: by id, because names may repeat. */
class RowsByMachine {
  readonly #byId = new Map<string, Row[]>();
  readonly #byName = new Map<string, Row[]>();

  /** `repeated` are the keys of ids that two virtual machines have, for example in merged exports: then the name decides. */
  constructor(
    rows: readonly Row[],
    private readonly repeated: ReadonlySet<string>,
  ) {
    for (const row of rows) {
      const id = row.text('vmid');
      if (id !== undefined) add(this.#byId, id, row);
      add(this.#byName, row.text('vm', 'vmname')?.toLowerCase() ?? '', row);
    }
  }

  /** Rows that are only found by name must have one id, or none. */
  of(machine: Row): readonly Row[] {
    const id = machine.text('vmid');
    const vcenter = vcenterOf(machine);
    const name = machine.text('vm', 'vmname')?.toLowerCase() ?? '';
    const found = (this.#byId.get(id ?? '') ?? []).filter(
      (row) => (vcenterOf(row) ?? vcenter) === (vcenter ?? vcenterOf(row)),
    );
    const isOwn = (row: Row): boolean => row.text('vm', 'vmname')?.toLowerCase() === name;
    if (found.length > 0) return this.repeated.has(idKey(machine)) ? found.filter(isOwn) : found;
    const named = this.#byName.get(name) ?? [];
    const ids = new Set(named.map((row) => row.text('vmid')));
    return ids.size === 1 && (id === undefined || ids.has(undefined)) ? named : [];
  }
}

function add(map: Map<string, Row[]>, key: string, row: Row): void {
  const known = map.get(key);
  if (known) known.push(row);
  else map.set(key, [row]);
}

function diskOf(row: Row): InventoryDisk {
  const isShared =
    /multiwriter/i.test(row.text('sharingmode') ?? '') || /^(?:physical|virtual)/i.test(row.text('sharedbus') ?? '');
  return {
    size: bytes(row.number('capacitymib'), megabyte),
    datastore: /^\[([^\]]+)\]/.exec(row.text('path', 'diskpath') ?? '')?.[1],
    isRaw: row.isTrue('raw'),
    isThin: row.isTrue('thin'),
    shared: isShared ? (row.text('rawlunid', 'path', 'diskpath') ?? '') : undefined,
  };
}

const priorities: Readonly<Record<string, string>> = {
  highest: 'high',
  high: 'high',
  medium: 'medium',
  low: 'low',
  lowest: 'low',
  disabled: 'no_auto_start',
};

/** The names of the rules of one kind. Rules and their names are lists side by side. */
function rulesOf(row: Row, kind: RegExp): readonly string[] {
  const [rules = '', name] = [row.text('clusterrules'), row.text('clusterrulenames')];
  if (name === undefined) return [];
  const [kinds = [], names = []] = [rules, name].map((text) => text.split(/\s*[,;\n]\s*/));
  if (kinds.length === names.length) return names.filter((_, index) => kind.test(kinds[index] ?? ''));
  return kinds.every((one) => kind.test(one)) ? [name] : [];
}

const wordForSums = /^(?:grand total|total|sum|summe|gesamt)s?:?$/i;

/**
 * Finds rows with the sums of a table: they have none of the columns that describe a computer, and a word for sums or, in any language, more
 * memory than all others.
 */
function totalsIn(rows: readonly Row[], memory: string, ...columns: readonly string[]): (row: Row) => boolean {
  const others = rows.filter((row) => row.text(...columns) !== undefined);
  const most = others.reduce((found, row) => Math.max(found, row.number(memory) ?? 0), 0);
  return (row) =>
    others.length > 0 &&
    row.text(...columns) === undefined &&
    (wordForSums.test(row.text('vm', 'vmname', 'host', 'servername') ?? '') || (row.number(memory) ?? 0) > most);
}

/** Why a row of vInfo is not a virtual machine to plan for; undefined for the others. */
function leftOut(row: Row, isTotal: (row: Row) => boolean): string | undefined {
  if (isTotal(row)) return 'totals';
  if (row.isTrue('template')) return 'templates';
  if (row.isTrue('srmplaceholder')) return 'SRM placeholders';
  const isAgent = /^vCLS\b/i.test(row.text('vm', 'vmname') ?? '') || /(?:^|\/)vCLS$/i.test(row.text('folder') ?? '');
  return isAgent ? 'vCLS agents' : undefined;
}

/** The keys of ids that several virtual machines have. Throws `ImportError` if two files have the same virtual machine. */
function repeatedIds(tables: readonly InventoryTable[]): ReadonlySet<string> {
  const files = new Map<string, string>();
  const seen = new Set<string>();
  const repeated = new Set<string>();
  for (const { file, rows } of tables) {
    for (const row of rows) {
      const key = idKey(row);
      if (seen.has(key)) repeated.add(key);
      seen.add(key);
      const name = row.text('vm', 'vmname') ?? '';
      // Each vCenter has its own ids. If it is not in the input, the cluster identifies it.
      const place = vcenterOf(row) === undefined ? (row.text('cluster', 'host') ?? '') : '';
      const machine = [key, name, place].join(' ').toLowerCase();
      const other = files.get(machine) ?? file;
      if (other !== file && row.text('vmid') !== undefined)
        throw new ImportError(
          `${other} and ${file} are exports of the same vCenter: both have ${name}. Import only the newer one.`,
        );
      files.set(machine, file);
    }
  }
  return repeated;
}

function nameIn(row: Row): string {
  return (row.text('vm', 'vmname', 'host', 'name', 'servername') ?? '').toLowerCase();
}

/** The tables of an export without what people have added to its workbook or folder: rows of a copied or summarized sheet whose original is there. */
function withoutCopies(tables: readonly InventoryTable[], report: Report): readonly InventoryTable[] {
  const placeOf = ({ kind, file }: InventoryTable): string => `${kind} ${file.replace(/[^/\\]*\.[ct]sv$/i, '')}`;
  const originals = new Map<string, Set<string>>();
  for (const table of tables.filter(({ isNamed }) => isNamed)) {
    const known = originals.get(placeOf(table)) ?? new Set();
    originals.set(placeOf(table), known);
    for (const row of table.rows) known.add(idKey(row)).add(nameIn(row));
  }
  return tables.map((table) => {
    const known = originals.get(placeOf(table));
    if (table.isNamed || !known) return table;
    const rows = table.rows.filter((row) => !known.has(row.text('vmid') === undefined ? nameIn(row) : idKey(row)));
    if (rows.length < table.rows.length)
      report.collect('left_out', table.name, (names) => `Left out, because the original sheet has it, too: ${names}.`);
    return { ...table, rows };
  });
}

function reportNumbers(tables: readonly InventoryTable[], report: Report): void {
  const thousands = tables.find((table) => table.thousands !== undefined)?.thousands;
  if (thousands !== undefined)
    report.add(
      'assumed',
      'numbers',
      `Numbers such as ${thousands} are read as ${thousands.replace(/[.,]/, '')}: the separator is between thousands.`,
    );
  for (const { file, unreadable } of tables)
    for (const { column, example } of unreadable)
      report.add(
        'missing',
        column,
        `${file} has texts instead of numbers in the column ${column}, for example ${example}. If a column is too narrow in Excel, widen it and save the file again.`,
      );
}

/** Joins the sheets of an inventory. Throws `ImportError`. */
export function readInventory(all: readonly InventoryTable[], report: Report): Inventory {
  const tables = withoutCopies(all, report);
  reportNumbers(tables, report);
  const rows = (kind: SheetKind): readonly Row[] =>
    tables.filter((table) => table.kind === kind).flatMap((table) => table.rows);
  const has = (kind: SheetKind): boolean => rows(kind).length > 0;
  const repeated = repeatedIds(tables.filter(({ kind }) => kind === 'vinfo'));
  const [disks, memory, processors] = [rows('vdisk'), rows('vmemory'), rows('vcpu')].map(
    (one) => new RowsByMachine(one, repeated),
  );
  const isTotal = totalsIn(rows('vinfo'), 'memory', 'powerstate', 'vmid', 'host');
  let disagreeing = 0;
  const machines = rows('vinfo').flatMap((row): readonly InventoryMachine[] => {
    const name = row.text('vm', 'vmname');
    if (name === undefined) return [];
    const reason = leftOut(row, isTotal);
    if (reason !== undefined) {
      report.collect('left_out', name, (names) => `Left out as ${reason}: ${names}.`);
      return [];
    }
    const [ownMemory, ownProcessors] = [row.number('memory'), row.number('cpus')];
    const otherMemory = memory?.of(row)[0]?.number('sizemib');
    if (ownMemory !== undefined && otherMemory !== undefined && ownMemory !== otherMemory) disagreeing += 1;
    if (ownMemory === undefined && otherMemory !== undefined)
      report.collect(
        'assumed',
        name,
        (names) =>
          `Memory and processors of ${names} are taken from the sheets vMemory and vCPU: they are missing in vInfo.`,
      );
    const power = row.text('powerstate')?.toLowerCase() ?? '';
    const firmware = row.text('firmware')?.toLowerCase();
    return [
      {
        name,
        memory: bytes(ownMemory ?? otherMemory, megabyte),
        processors: ownProcessors ?? processors?.of(row)[0]?.number('cpus'),
        state: power.includes('off') ? 'off' : power.includes('suspend') ? 'saved' : 'running',
        cluster: row.text('cluster'),
        vcenter: vcenterOf(row),
        datacenter: row.text('datacenter'),
        host: row.text('host'),
        priority: row.text('harestartpriority')?.toLowerCase(),
        antiAffinity: rulesOf(row, /^anti/i),
        affinity: rulesOf(row, /^affinity/i),
        guestOs: row.text('osaccordingtothevmwaretools', 'ostools', 'osaccordingtotheconfigurationfile', 'os'),
        generation: firmware === 'efi' ? 2 : firmware === 'bios' ? 1 : undefined,
        disks: disks?.of(row).map(diskOf) ?? [],
      },
    ];
  });
  if (disagreeing > 0)
    report.add(
      'assumed',
      'memory',
      `The sheets vInfo and vMemory have different memory for ${disagreeing} virtual machines: vInfo counts.`,
    );
  const withoutTotals = (kind: SheetKind, memory: string, ...columns: readonly string[]): readonly Row[] => {
    const isSum = totalsIn(rows(kind), memory, ...columns);
    return rows(kind).filter((row) => !isSum(row));
  };
  const servers = withoutTotals('azuremigrate', 'memoryinmb', 'osname', 'servertype', 'hypervisor', 'boottype');
  const hosts = withoutTotals('vhost', 'nummemory', 'cluster', 'datacenter', 'cpumodel', 'esxversion');
  return {
    machines: [...machines, ...servers.flatMap((row) => serverOf(row, report))],
    hosts: hosts.flatMap((row) => hostOf(row, report)),
    datastores: rows('vdatastore').map((row) => ({
      name: row.text('name') ?? '',
      size: bytes(row.number('capacitymib'), megabyte),
      hosts: row.text('hosts')?.split(/\s*[,;]\s*/) ?? [],
    })),
    clusters: rows('vcluster').map((row) => ({
      name: row.text('name') ?? '',
      vcenter: vcenterOf(row),
      tolerates: row.number('failoverlevel'),
      priority: entryOf(priorities, row.text('restartpriority')?.toLowerCase()),
    })),
    has,
  };
}

/** Whether a restart priority of VMware has a counterpart; `clusterRestartPriority` has that of its cluster. */
export function priorityOf({ priority }: InventoryMachine, cluster: InventoryCluster | undefined): string | undefined {
  return priority === 'clusterrestartpriority' ? cluster?.priority : entryOf(priorities, priority);
}

function hostOf(row: Row, report: Report): readonly InventoryHost[] {
  const name = row.text('host', 'name');
  if (name === undefined) return [];
  const cores = row.number('numcores', 'numcpucores', 'cores');
  if (row.text('htactive') === undefined)
    report.collect(
      'assumed',
      name,
      (names) =>
        `The input does not say which hosts use hyper-threading (${names}): each core counts as one processor.`,
    );
  const model = row.text('cpumodel') ?? '';
  return [
    {
      name,
      memory: bytes(row.number('nummemory', 'memorysize', 'memory'), megabyte),
      processors: cores === undefined ? undefined : cores * (row.isTrue('htactive') ? 2 : 1),
      isPaused: row.isTrue('inmaintenancemode'),
      cluster: row.text('cluster'),
      vcenter: vcenterOf(row),
      datacenter: row.text('datacenter'),
      vendor: /intel/i.test(model) ? 'intel' : /amd/i.test(model) ? 'amd' : undefined,
    },
  ];
}

/** A row of the import template of Azure Migrate. */
function serverOf(row: Row, report: Report): readonly InventoryMachine[] {
  const name = row.text('servername');
  if (name === undefined) return [];
  if (/^physical$/i.test(row.text('servertype') ?? ''))
    report.collect('assumed', name, (names) => `Physical servers that become virtual machines: ${names}.`);
  const count = row.number('numberofdisks') ?? 20;
  const sizes = Array.from({ length: Math.min(Math.max(count, 1), 100) }, (_, index) =>
    row.number(`disk${index + 1}sizeingb`),
  );
  const boot = row.text('boottype')?.toLowerCase();
  return [
    {
      name,
      memory: bytes(row.number('memoryinmb'), megabyte),
      processors: row.number('cores'),
      state: 'running',
      cluster: undefined,
      vcenter: undefined,
      datacenter: undefined,
      host: undefined,
      priority: undefined,
      antiAffinity: [],
      affinity: [],
      guestOs: row.text('osname'),
      generation: boot === 'uefi' || boot === 'efi' ? 2 : boot === 'bios' ? 1 : undefined,
      disks: sizes.flatMap((size) =>
        size === undefined
          ? []
          : { size: bytes(size, gigabyte), datastore: undefined, isRaw: false, isThin: false, shared: undefined },
      ),
    },
  ];
}
