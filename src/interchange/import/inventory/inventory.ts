/** Joins the tables of an inventory to virtual machines, hosts, datastores and clusters. */
import { realSizeOf } from '../../../checks/queries/drive-labels';
import { sizeUnits } from '../../../language/schema/units';
import type { DiskCommas } from '../../../util/disk-commas';
import { append, distinct } from '../../../util/arrays';
import { formatList, formatSome } from '../../../util/text';
import type { Sheet } from '../read/csv';
import { ImportError, type ImportReport } from '../remark';
import type { TableKind } from './columns';
import { rvtools, type InventoryTool } from './tools';
import { withContinuedRows } from './disk-names';
import { describePossibleSizes } from './disk-sheets';
import type { Inventory, InventoryCluster, InventoryHost, InventoryMachine, InventoryNote } from './elements';
import { idKey, vcenterOf } from './join';
import { describesGuests } from './list-signs';
import { settleLists } from './lists';
import { MachineReader } from './machines';
import { mergeRepeatedHosts } from './repeated-hosts';
import { machineRows } from './rows';
import {
  describeLackingColumn,
  hasMachineColumn,
  inventoryToolOf,
  sheetLabel,
  tableOf,
  type InventorySheet,
} from './sheets';
import { withoutSums } from './sums';
import { TableReader, type InventoryRow } from './table';
import { reportUnnamedRows } from './unnamed-rows';

/** The rows of a sheet. */
interface Table<Kind extends TableKind> {
  readonly source: InventorySheet;
  readonly rows: readonly InventoryRow<Kind>[];
}

/** The sheets of one kind. `copies`: the rows that a copied or summarized sheet repeats from the original one. */
interface Tables<Kind extends TableKind> {
  readonly tables: readonly Table<Kind>[];
  readonly copies: readonly InventoryRow<Kind>[];
}

/** The sheets of a workbook, or the CSV files of a folder. */
class Export {
  readonly tool: InventoryTool | undefined;

  constructor(
    readonly sheets: readonly InventorySheet[],
    private readonly report: ImportReport,
    private readonly commas: DiskCommas | undefined,
  ) {
    this.tool = inventoryToolOf(sheets);
    const lists = sheets.filter(({ kind }) => kind === 'machines').map(({ sheet }) => sheet);
    const [first] = lists;
    if (first && (this.tool || lists.length === 1))
      report.add('assumed', 'format', `${first.file} is read as ${this.tool?.title ?? 'a table of virtual machines'}.`);
    else if (first)
      report.add(
        'assumed',
        'format',
        `${formatSome(lists.map(sheetLabel), 8)} are read as tables of virtual machines.`,
      );
  }

  /** Reads the sheets of one kind. */
  tables<Kind extends TableKind>(kind: Kind): readonly Table<Kind>[] {
    return this.sheets
      .filter((one): one is InventorySheet<Kind> => one.kind === kind)
      .map((source) => ({ source, rows: new TableReader(source, this.tool, this.report, this.commas).rows() }));
  }

  /** Reads the sheets of one kind, and sets apart the copies. */
  read<Kind extends TableKind>(
    kind: Kind,
    keysOf: (row: InventoryRow<Kind>) => readonly string[],
    agree: (row: InventoryRow<Kind>, original: InventoryRow<Kind>) => boolean = () => true,
  ): Tables<Kind> {
    const all = this.tables(kind);
    const originals = new Map<string, InventoryRow<Kind>[]>();
    for (const row of all.flatMap(({ source, rows }) => (source.isNamed ? rows : [])))
      for (const key of keysOf(row)) append(originals, key, row);
    const isCopy = (row: InventoryRow<Kind>): boolean =>
      originals.get(keysOf(row)[0] ?? '')?.some((original) => agree(row, original)) ?? false;
    const copies = all.flatMap(({ source, rows }) => {
      const own = source.isNamed ? [] : rows.filter(isCopy);
      if (own.length > 0)
        this.report.collect(
          'left_out',
          source.sheet.name,
          (names) => `Counted only once, because the original sheet has them, too: the rows of ${names}.`,
        );
      return own;
    });
    return {
      tables: all.map((one) => (one.source.isNamed ? one : { ...one, rows: one.rows.filter((row) => !isCopy(row)) })),
      copies,
    };
  }
}

/** Without an id, a row of the same name with other memory is another virtual machine. A copy can be rounded to whole GB. */
function canBeCopy(row: InventoryRow<'machines'>, original: InventoryRow<'machines'>): boolean {
  const memory = row.number('memory');
  const originalMemory = original.number('memory');
  if (row.text('id') !== undefined || memory === undefined || originalMemory === undefined) return true;
  return Math.abs(memory - originalMemory) < sizeUnits.GB;
}

function exportsOf(
  sheets: readonly InventorySheet[],
  report: ImportReport,
  commas: DiskCommas | undefined,
): readonly Export[] {
  const byPlace = new Map<string, InventorySheet[]>();
  for (const one of sheets) {
    const place = one.sheet.file.replace(/[^/\\]*\.[ct]sv$/i, '');
    byPlace.set(place, [...(byPlace.get(place) ?? []), one]);
  }
  return [...byPlace.values()].map((own) => new Export(own, report, commas));
}

/** Throws `ImportError` if two files have the same virtual machine. */
function refuseRepeatedExports(tables: readonly Table<'machines'>[]): void {
  const files = new Map<string, string>();
  for (const { source, rows } of tables) {
    const { file } = source.sheet;
    for (const row of rows.filter((one) => one.text('id') !== undefined)) {
      const name = row.text('name') ?? '';
      // Each vCenter has its own ids. If it is not in the input, the cluster identifies it.
      const place = vcenterOf(row) === undefined ? (row.text('cluster') ?? row.text('host') ?? '') : '';
      const key = [idKey(row), name, place].join(' ').toLowerCase();
      const other = files.get(key) ?? file;
      if (other !== file)
        throw new ImportError(
          `${other} and ${file} are exports of the same vCenter: both have ${name}. Import only the newer one.`,
        );
      files.set(key, file);
    }
  }
}

/** Throws `ImportError` if the input has a list of virtual machines, and none comes of it. */
function refuseEmptyLists(
  machines: readonly InventoryMachine[],
  lists: readonly InventorySheet[],
  unread: readonly Sheet[],
): void {
  if (machines.some(({ leftOutAs }) => leftOutAs === undefined)) return;
  const lacking = unread
    .map((sheet) => tableOf(sheet, 'machines'))
    .filter((list) => hasMachineColumn(list) || describesGuests(list))
    .flatMap(({ sheet }) => describeLackingColumn(sheet) ?? []);
  if (lacking[0] !== undefined) throw new ImportError(lacking[0]);
  if (lists.length === 0) return;
  const others = distinct(machines.flatMap(({ leftOutAs }) => leftOutAs ?? []));
  const only = others.length > 0 ? `, only ${formatList(others)}` : '';
  throw new ImportError(
    `The import found no virtual machines in ${formatSome(lists.map(({ sheet }) => sheetLabel(sheet)))}${only}. Check that the export is complete, and that its rows have a name and memory.`,
  );
}

const noHyperThreading: InventoryNote = [
  'assumed',
  (names) => `The input does not say which hosts use hyper-threading (${names}): each core counts as one processor.`,
];

function threadsPerCoreOf(hasHyperThreading: boolean | undefined): number | undefined {
  if (hasHyperThreading === undefined) return undefined;
  return hasHyperThreading ? 2 : 1;
}

function hostOf(row: InventoryRow<'hosts'>, clusterNames: ReadonlyMap<string, string>): readonly InventoryHost[] {
  const name = row.text('name');
  if (name === undefined) return [];
  const [sockets, perSocket] = [row.number('sockets'), row.number('coresPerSocket')];
  const cores = row.number('cores') ?? (sockets && perSocket && sockets * perSocket);
  const threads = row.number('threads');
  const perCore = row.number('threadsPerCore') ?? threadsPerCoreOf(row.flag('hasHyperThreading'));
  const model = row.text('processorModel') ?? '';
  const cluster = row.text('cluster');
  const driveSize = row.number('driveSize');
  return [
    {
      name,
      memory: row.number('memory'),
      processors: threads ?? (cores && cores * (perCore ?? 1)),
      cores,
      drives: row.number('drives'),
      driveSize: driveSize && (realSizeOf(driveSize) ?? driveSize),
      isPaused: row.flag('isInMaintenance') === true,
      cluster: clusterNames.get(cluster ?? '') ?? cluster,
      vcenter: vcenterOf(row),
      datacenter: row.text('datacenter'),
      vendor: /intel/i.test(model) ? 'intel' : /amd/i.test(model) ? 'amd' : undefined,
      notes: threads === undefined && cores !== undefined && perCore === undefined ? [noHyperThreading] : [],
    },
  ];
}

function clusterOf(row: InventoryRow<'clusters'>): InventoryCluster {
  return {
    name: row.text('name') ?? '',
    failoverLevel: row.number('failoverLevel'),
    isLevelInForce: row.flag('hasHa') !== false && row.flag('hasAdmissionControl') !== false,
    priority: row.text('priority')?.toLowerCase(),
  };
}

/** Reads the sheets of one or more exports. `unread`: their other sheets. Throws `ImportError`. */
export function readInventory(
  sheets: readonly InventorySheet[],
  unread: readonly Sheet[],
  report: ImportReport,
  commas: DiskCommas | undefined,
): Inventory {
  const byName = (row: { text: (field: 'name') => string | undefined }): readonly string[] => [
    row.text('name')?.toLowerCase() ?? '',
  ];
  const byMachine = (row: InventoryRow<'disks'> | InventoryRow<'machines'>): readonly string[] => [
    ...(row.text('id') === undefined ? [] : [idKey(row)]),
    ...byName(row),
  ];
  const rowsOf = <Kind extends TableKind>(tables: readonly Table<Kind>[]): readonly InventoryRow<Kind>[] =>
    tables.flatMap(({ rows }) => rows);
  const withMachineRows = ({ tables, copies }: Tables<'machines'>): Tables<'machines'> => ({
    tables: tables.map(({ source, rows }) => ({ source, rows: machineRows(rows, source, report) })),
    copies,
  });
  const settled = settleLists(sheets, report).map((table) => withContinuedRows(table, report));
  const exports = exportsOf(settled, report, commas).map((one) => ({
    isRvtools: one.tool === rvtools,
    machines: withMachineRows(one.read('machines', byMachine, canBeCopy)),
    details: rowsOf(one.tables('details')),
    processors: rowsOf(one.tables('processors')),
    memory: rowsOf(one.tables('memory')),
    disks: one.read('disks', byMachine).tables,
    hosts: one.read('hosts', byName).tables.flatMap(({ rows }) =>
      withoutSums(
        rows,
        {
          descriptive: ['cluster', 'datacenter', 'processorModel'],
          numbers: ['cores', 'sockets', 'threads'],
          countsInDoubt: false,
        },
        report,
      ),
    ),
    datastores: rowsOf(one.read('datastores', byName).tables),
    clusters: rowsOf(one.read('clusters', byName).tables),
  }));
  const lists = exports.flatMap(({ machines }) => machines.tables);
  refuseRepeatedExports(lists);
  const diskTables = exports.flatMap(({ disks }) => disks);
  const reader = new MachineReader(rowsOf(lists), {
    copies: exports.flatMap(({ machines }) => machines.copies),
    details: exports.flatMap(({ details }) => details),
    processors: exports.flatMap(({ processors }) => processors),
    memory: exports.flatMap(({ memory }) => memory),
    disks: rowsOf(diskTables.filter(({ source }) => !source.isPartitions)),
    partitions: rowsOf(diskTables.filter(({ source }) => source.isPartitions)),
  });
  reader.reportOtherDisks(rowsOf(lists), rowsOf(diskTables), report);
  const clusters = exports.flatMap((one) => one.clusters);
  // Nutanix Collector names the cluster of a host by its id.
  const clusterNames = new Map(
    clusters.flatMap((row) =>
      row.text('id') === undefined ? [] : [[row.text('id') ?? '', row.text('name') ?? ''] as const],
    ),
  );
  const found = exports.flatMap(({ machines, isRvtools }) =>
    machines.tables.flatMap(({ rows }) => reader.read(rows, isRvtools, report)),
  );
  const hostSheets = new Set(settled.filter(({ kind }) => kind === 'hosts').map(({ sheet }) => sheet));
  const givenLists = sheets.filter(({ kind, sheet }) => kind === 'machines' && !hostSheets.has(sheet));
  refuseEmptyLists(found, givenLists, unread);
  const hostRows = exports.flatMap(({ hosts }) => hosts);
  reportUnnamedRows(
    hostRows.filter((row) => row.text('name') === undefined),
    report,
  );
  return {
    machines: found,
    hosts: mergeRepeatedHosts(
      hostRows.flatMap((row) => hostOf(row, clusterNames)),
      report,
    ),
    datastores: exports
      .flatMap(({ datastores }) => datastores)
      .map((row) => ({
        name: row.text('name') ?? '',
        size: row.number('size'),
        hosts: row.text('hosts')?.split(/\s*[,;]\s*/) ?? [],
      })),
    clusters: clusters.map(clusterOf),
    isRvtools: exports.some(({ isRvtools }) => isRvtools),
    possibleSizes: describePossibleSizes(settled, unread),
  };
}
