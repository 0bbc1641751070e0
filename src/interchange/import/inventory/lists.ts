/** Decides by their contents which lists of an input are virtual machines and which are hosts, and which column has their names. */
import { columnKey } from '../../../util/spreadsheet';
import { nodeKey } from '../cluster/records';
import { plainText } from '../draft';
import type { Cell } from '../read/csv';
import { ImportError, type ImportReport } from '../remark';
import { deviceColumns, listSigns } from './columns';
import { withDiskSizeColumns } from './disk-sheets';
import { withDiskSettings, withUsedAndTotal } from './disk-texts';
import { describesGuests, holdsHosts, namesHosts, sampledRows } from './list-signs';
import { withProcessorColumns } from './processor-column';
import {
  cellText,
  describeLackingColumn,
  hasMachineColumn,
  hasMemory,
  inventoryToolOf,
  sheetLabel,
  sheetTitle,
  tableOf,
  unreadColumns,
  withKind,
  type Column,
  type InventorySheet,
} from './sheets';

function textsOf({ sheet }: InventorySheet, column: Column | undefined, count = sampledRows): readonly string[] {
  return column ? sheet.rows.slice(0, count).flatMap((row) => cellText(row[column.index]) || []) : [];
}

function namesOf(list: InventorySheet): readonly string[] {
  return textsOf(list, list.columns.get('name')?.[0], Infinity);
}

function withColumn(list: InventorySheet, field: string, column: Column): InventorySheet {
  return { ...list, columns: new Map([[field, [column]], ...[...list.columns].filter(([name]) => name !== field)]) };
}

/**
 * Returns the column in which a list of virtual machines has the names of another list. That is its column for the host, if it has most of these
 * names. If they can be those of hosts, it is also a column that mostly consists of them. That for the host can have empty cells.
 */
function columnNaming(list: InventorySheet, names: ReadonlySet<string>, mayBeHosts: boolean): Column | undefined {
  const found = (column: Column | undefined): readonly string[] =>
    textsOf(list, column)
      .map(nodeKey)
      .filter((name) => names.has(name));
  const isFull = (column: Column | undefined): boolean =>
    found(column).length > Math.min(list.sheet.rows.length, sampledRows) / 2;
  // Two lists of the same virtual machines have each other's names, too.
  if (isFull(list.columns.get('name')?.[0])) return undefined;
  const hostColumns = list.columns.get('host') ?? [];
  const withMostNames = hostColumns.find((column) => new Set(found(column)).size > names.size / 2);
  if (withMostNames || !mayBeHosts) return withMostNames;
  return (
    hostColumns.find((column) => found(column).length > textsOf(list, column).length / 2) ??
    unreadColumns(list).find(isFull)
  );
}

function isClearlyVirtual(list: InventorySheet): boolean {
  return list.isNamed || hasMachineColumn(list) || describesGuests(list);
}

/** Checks whether the name of a list says that it has hosts. The only table of a workbook also goes by the name of its file. */
function isCalledHosts({ sheet }: InventorySheet, tables: readonly InventorySheet[]): boolean {
  const sharesFile = tables.filter((table) => table.sheet.file === sheet.file).length > 1;
  const names = sharesFile ? [sheet.name] : [sheet.name, sheet.file.replace(/\.\w+$/, '')];
  return names.some((name) => listSigns.hostSheet.test(columnKey(sheetTitle({ name }))));
}

/** Returns why a list is one of hosts; undefined if it is not. `others`: the other lists that can be virtual machines. */
function reasonForHosts(
  list: InventorySheet,
  others: readonly InventorySheet[],
  hasHostsName: boolean,
): string | undefined {
  const names = new Set(namesOf(list).map(nodeKey));
  const isVirtual = isClearlyVirtual(list);
  for (const other of others) {
    const column = columnNaming(other, names, !isVirtual);
    if (column) return `the column ${column.title} of ${sheetLabel(other.sheet)} has its names`;
  }
  if (!isVirtual && holdsHosts(list)) return 'its rows have the states of hosts';
  // Alone, physical servers are what is to become virtual machines.
  if (isVirtual || others.length === 0) return undefined;
  const sign = list.headers.find(({ key }) => listSigns.hostColumns.test(key));
  const isBesideMachines = others.some(isClearlyVirtual);
  if (sign && (hasHostsName || isBesideMachines)) return `it has the column ${sign.title}`;
  if (isBesideMachines && namesHosts(list)) return 'its rows are called hosts, and have their memory';
  return hasHostsName ? 'of its name' : undefined;
}

/** Reports the lists that count as virtual machines without evidence, or against their name. With hosts among them, the capacity is wrong. */
function reportPossibleHosts(tables: readonly InventorySheet[], report: ImportReport): void {
  const lists = tables.filter(({ kind, sheet }) => kind === 'machines' && sheet.rows.length > 0);
  for (const list of lists.filter(({ isNamed }) => !isNamed)) {
    const label = sheetLabel(list.sheet);
    const hasEvidence = isClearlyVirtual(list) || list.columns.has('host') || inventoryToolOf([list]) !== undefined;
    if (!hasEvidence && lists.length > 1)
      report.collect(
        'missing',
        label,
        (labels) =>
          `The rows of ${labels} count as virtual machines, but nothing says that they are not hosts. Call a file or sheet with hosts "Hosts", and end the names of the others in "VMs".`,
      );
    else if (isCalledHosts(list, tables) && !describesGuests(list))
      report.add(
        'missing',
        label,
        `The rows of ${label} count as virtual machines, although its name says hosts. If they are hosts, import them together with the list of virtual machines, and without columns such as VM or vCPU.`,
      );
  }
}

/** Gives a list without a known column for names the first unknown one that has a different word in each row. */
function withNames(list: InventorySheet): InventorySheet {
  if (namesOf(list).length > 0) return list;
  const rows = Math.min(list.sheet.rows.length, sampledRows);
  const column = unreadColumns(list).find((one) => {
    const words = textsOf(list, one).filter((text) => /^\p{L}/u.test(text));
    return !deviceColumns.adapter.test(one.key) && rows > 0 && new Set(words).size === rows;
  });
  if (column) return withColumn(list, 'name', column);
  return { ...list, columns: new Map([...list.columns].filter(([name]) => name !== 'name')) };
}

/** Throws `ImportError` if a list goes on with other columns, whose figures would be read under the first titles. */
function refuseSecondTable({ sheet, columns }: InventorySheet): void {
  const hasFigure = (cell: Cell): boolean => /^\d/.test(cellText(cell));
  const mayBeTitles = sheet.rows.filter((row) => !row.some(hasFigure) && row.filter(cellText).length > 1);
  for (const header of mayBeTitles.slice(0, sampledRows).map((row) => row.map(cellText))) {
    const other = tableOf({ ...sheet, header, rows: [] }, 'machines');
    const isElsewhere = ([field, [column]]: readonly [string, readonly Column[]]): boolean =>
      columns.get(field)?.[0]?.index !== column?.index;
    if (hasMemory(other) && other.columns.size > 1 && [...other.columns].some(isElsewhere))
      throw new ImportError(
        `${sheetLabel(sheet)} has a second table with other columns, which begins with "${plainText(header.filter(Boolean).join(', '))}". Save each table as a file or sheet of its own.`,
      );
  }
}

/**
 * Returns the tables of an input with their final kinds. A list without names is only read if it is the only kind of list: beside one with names,
 * it is more likely a summary of that. Throws `ImportError`.
 */
export function settleLists(tables: readonly InventorySheet[], report: ImportReport): readonly InventorySheet[] {
  const lists = tables.filter(({ kind }) => kind === 'machines');
  for (const list of lists) refuseSecondTable(list);
  const settled = tables.map((table) => {
    if (table.kind !== 'machines' || table.isNamed) return table;
    const hosts = withKind(table, 'hosts');
    if (!hosts.columns.has('name') || !hasMemory(hosts)) return table;
    const others = lists.filter((other) => other !== table);
    const sign = reasonForHosts(table, others, isCalledHosts(table, tables));
    if (sign === undefined) return table;
    report.add(
      'assumed',
      table.sheet.name,
      `${sheetLabel(table.sheet)} is read as hosts, because ${sign}. If these are to become virtual machines, import them by themselves, or add them to the other list.`,
    );
    return hosts;
  });
  const hostNames = new Set(
    settled
      .filter(({ kind }) => kind === 'hosts')
      .flatMap(namesOf)
      .map(nodeKey),
  );
  const hasNamedList = settled.some((one) => one.kind === 'machines' && namesOf(one).length > 0);
  const readable = settled.flatMap((table) => {
    if (table.kind !== 'machines') return table;
    const host = table.columns.has('host') ? undefined : columnNaming(table, hostNames, true);
    const placed = host ? withColumn(table, 'host', host) : table;
    const withSizes = withUsedAndTotal(withDiskSettings(placed, report), report);
    const list = withDiskSizeColumns(withProcessorColumns(withSizes));
    if (list.sheet.rows.length === 0 || namesOf(list).length > 0) return list;
    if (!hasNamedList && list.columns.has('processors')) return withNames(list);
    const lacking = list.columns.has('name')
      ? `${sheetLabel(list.sheet)} has no names of virtual machines.`
      : (describeLackingColumn(list.sheet) ?? '');
    if (tables.length === 1) throw new ImportError(lacking);
    report.add('left_out', list.sheet.name, lacking);
    return [];
  });
  reportPossibleHosts(readable, report);
  return readable;
}
