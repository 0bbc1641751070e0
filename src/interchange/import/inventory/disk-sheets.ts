/** Looks for the sizes of disks in the sheets that no name or set of columns identifies, and says where else they might be. */
import { columnKey } from '../../../util/spreadsheet';
import { formatSome } from '../../../util/text';
import type { Sheet } from '../read/csv';
import { ignoredSheets, inventoryFields } from './columns';
import { withDiskColumns } from './disk-columns';
import { diskNameColumns, diskNameIn } from './disk-names';
import { NumberColumn, numberInCell } from './numbers';
import {
  cellText,
  isPartitionSheet,
  sheetLabel,
  sheetTitle,
  tableOf,
  unreadColumns,
  type Column,
  type InventorySheet,
} from './sheets';
import { diskSizeColumn, diskWords, mayHoldSizes, namesDisks, nonDiskWords } from './size-columns';
import { mayBeList } from './size-lists';

function hasNumbers({ sheet }: InventorySheet, { index }: Column): boolean {
  return sheet.rows.some((row) => numberInCell(row[index], '.', undefined) ?? mayBeList(row[index]));
}

/** Checks whether a table has sizes of disks. The storage in use is not one. */
export function hasDiskSizes(table: InventorySheet): boolean {
  const fields = table.kind === 'disks' ? /^size$/ : /^(?:storage|provisioned|disk\d+)$/;
  return [...table.columns].some(([field, own]) => fields.test(field) && own.some((one) => hasNumbers(table, one)));
}

const keyIn = (row: Sheet['rows'][number], { index }: Column): string => cellText(row[index]).toLowerCase();

function valuesOf({ sheet }: InventorySheet, column: Column | undefined): ReadonlySet<string> {
  return new Set(column ? sheet.rows.flatMap((row) => keyIn(row, column) || []) : []);
}

/** Returns the column that has the most of these values, if they are most of its own, or it has most of them. */
function columnWith(table: InventorySheet, columns: readonly Column[], known: ReadonlySet<string>): Column | undefined {
  return columns
    .map((column) => {
      const values = [...valuesOf(table, column)];
      return { column, all: values.length, found: values.filter((one) => known.has(one)).length };
    })
    .filter(({ all, found }) => found > Math.min(all, known.size) / 2)
    .toSorted((one, other) => other.found - one.found)[0]?.column;
}

function withNameColumn(table: InventorySheet, name: Column): InventorySheet {
  const others = [...table.columns].filter(([field, own]) => field !== 'name' && !own.includes(name));
  return { ...table, columns: new Map([['name', [name]], ...others]) };
}

/** Returns a table with the column that says whose disk a row is. An id is replaced by the name that the list has for it. */
function withOwners(table: InventorySheet, lists: readonly InventorySheet[]): InventorySheet | undefined {
  const names = new Set(lists.flatMap((list) => [...valuesOf(list, list.columns.get('name')?.[0])]));
  const byName = columnWith(table, table.headers, names);
  if (byName) return withNameColumn(table, byName);
  for (const list of lists) {
    const [name] = list.columns.get('name') ?? [];
    for (const id of ['id', 'uuid'].flatMap((field) => list.columns.get(field) ?? [])) {
      // Ids can be small numbers, which other columns have, too.
      const alike = table.headers.filter(({ key }) => [id.key, `vm${id.key}`].includes(key));
      const column = columnWith(table, alike, valuesOf(list, id));
      if (!name || !column) continue;
      const nameOf = new Map(list.sheet.rows.map((row) => [keyIn(row, id), row[name.index]]));
      const rows = table.sheet.rows.map((row) =>
        row.map((cell, index) => (index === column.index ? (nameOf.get(keyIn(row, column)) ?? cell) : cell)),
      );
      return withNameColumn({ ...table, sheet: { ...table.sheet, rows } }, column);
    }
  }
  return undefined;
}

/** Snapshots and backups also have a virtual machine and a size, so something must say that the rows are disks. */
function isAboutDisks({ sheet, headers }: InventorySheet): boolean {
  const title = columnKey(sheetTitle(sheet));
  if (nonDiskWords.test(title)) return false;
  if (diskWords.test(title)) return true;
  const has = (words: RegExp): boolean => headers.some(({ key }) => words.test(key));
  return (has(diskWords) || has(/capacity|mount/)) && !has(nonDiskWords);
}

/** Checks whether the unit of the sizes is beyond doubt. */
function hasUnit({ sheet }: InventorySheet, { unit, index }: Column): boolean {
  const cells = sheet.rows.map((row) => row[index]);
  const { usual } = inventoryFields.disks.size;
  return unit !== undefined || new NumberColumn(cells, undefined).plausibleUnits(usual, '.').length < 2;
}

/** A column such as `Disk` can have the names of disks instead of sizes. */
function withoutNamesAsSizes(list: InventorySheet): InventorySheet {
  const hasNames = (column: Column): boolean =>
    !column.unit &&
    !hasNumbers(list, column) &&
    list.sheet.rows.some((row) => /^[\p{L}[\\/]/u.test(diskNameIn(row, [column])));
  if (!list.columns.get('storage')?.every(hasNames)) return list;
  return { ...list, columns: new Map([...list.columns].filter(([field]) => field !== 'storage')) };
}

/** In a list of virtual machines that names their disks, a plain title such as `Max Size` means the size of a disk. */
function withPlainSizeColumn(original: InventorySheet): InventorySheet {
  const list = withoutNamesAsSizes(original);
  if (hasDiskSizes(list)) return list;
  if (diskNameColumns(list).length === 0) return original;
  const [size] = diskSizeColumn(unreadColumns(list).filter((column) => hasNumbers(list, column)));
  return size && hasUnit(list, size) ? { ...list, columns: new Map([...list.columns, ['storage', [size]]]) } : original;
}

/** Gives a list of virtual machines the columns with sizes of disks that their titles alone do not identify. */
export function withDiskSizeColumns(list: InventorySheet): InventorySheet {
  return withPlainSizeColumn(withDiskColumns(list));
}

/** The volumes inside a guest have names such as `C:\` or `/`, and their free space. */
function hasPartitions({ sheet, headers }: InventorySheet): boolean {
  const hasRoot = (): boolean => sheet.rows.some((row) => row.some((cell) => /^(?:c:\\?|\/)$/i.test(cellText(cell))));
  return isPartitionSheet(sheet) || (headers.some(({ key }) => /free|used|consumed|mount/.test(key)) && hasRoot());
}

const isRelevant = (sheet: Sheet): boolean => !ignoredSheets.test(sheet.name) || isPartitionSheet(sheet);

/** Returns those of `others` that list the disks or partitions of the virtual machines; none if the `known` tables have sizes. */
export function findDiskSheets(known: readonly InventorySheet[], others: readonly Sheet[]): readonly InventorySheet[] {
  const lists = known.filter(({ kind }) => kind === 'machines');
  if (others.length === 0 || [...lists, ...known.filter(({ kind }) => kind === 'disks')].some(hasDiskSizes)) return [];
  const found = others.filter(isRelevant).flatMap((sheet): readonly InventorySheet[] => {
    const table = tableOf(sheet, 'disks');
    const [size] = table.columns.get('size') ?? [];
    if (!size || !hasDiskSizes(table) || !hasUnit(table, size) || !isAboutDisks(table)) return [];
    const owned = withOwners(table, lists);
    return owned?.columns.has('size') ? [{ ...owned, isPartitions: hasPartitions(table) }] : [];
  });
  // Two sheets about one virtual machine describe the same storage. Disks are the better source.
  const covered = new Set<string>();
  return found
    .toSorted((one, other) => Number(one.isPartitions) - Number(other.isPartitions))
    .filter((table) => {
      const names = [...valuesOf(table, table.columns.get('name')?.[0])];
      if (names.filter((name) => covered.has(name)).length > names.length / 2) return false;
      for (const name of names) covered.add(name);
      return true;
    });
}

/** Checks whether a column can have sizes of disks in a form that is not read: inside a text, or in objects, which leave their cells empty. */
function mayHideSizes({ sheet }: InventorySheet, column: Column): boolean {
  const texts = sheet.rows.flatMap((row) => cellText(row[column.index]) || []);
  if (namesDisks(column)) return texts.length === 0 || texts.some((text) => /\d/.test(text));
  return !nonDiskWords.test(column.key) && texts.some((text) => /\d ?[GT]i?B\b/.test(text));
}

/** Names the columns that are not read and might hold the sizes of disks, with the way to use them; empty if there are none. */
export function describePossibleSizes(known: readonly InventorySheet[], others: readonly Sheet[]): string {
  const placeOf = (table: InventorySheet, columns: readonly Column[]): readonly string[] => {
    const titles = columns.map(({ title }) => `"${title}"`);
    return titles.length > 0 ? [`${formatSome(titles, 8)} of ${sheetLabel(table.sheet)}`] : [];
  };
  const placesIn = (table: InventorySheet, columns: readonly Column[]): readonly string[] =>
    placeOf(
      table,
      columns.filter((column) => hasNumbers(table, column)),
    );
  const inLists = known
    .filter(({ kind }) => kind === 'machines')
    .flatMap((list) => {
      const isLikely = (column: Column): boolean =>
        (mayHoldSizes(column) && hasNumbers(list, column)) || mayHideSizes(list, column);
      return placeOf(list, unreadColumns(list).filter(isLikely));
    });
  const inSheets = [
    ...known.filter(({ kind }) => kind === 'disks'),
    ...others.filter(isRelevant).map((sheet) => tableOf(sheet, 'disks')),
  ].flatMap((table) => {
    const likely = placesIn(table, table.headers.filter(mayHoldSizes));
    return likely.length === 0 && isAboutDisks(table) ? placesIn(table, table.headers) : likely;
  });
  if (inLists.length + inSheets.length === 0) return '';
  return [
    `They might be in ${[...inLists, ...inSheets].slice(0, 8).join('; or in ')}.`,
    ...(inLists.length > 0
      ? [
          'To use a column of the list, call it "Disk (GB)", or several "Disk 1 (GB)", "Disk 2 (GB)", with their own unit.',
        ]
      : []),
    ...(inSheets.length > 0
      ? [
          'To use another table, give it a row for each disk, and the columns "VM" with the name in the list, "Disk" and "Capacity (GB)", with its own unit.',
        ]
      : []),
  ].join(' ');
}
