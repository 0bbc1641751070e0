/** Finds the disk that a row names, and the virtual machine of a row that only names a disk. */
import { errorValue, sumName } from '../../../util/spreadsheet';
import type { Cell } from '../read/csv';
import type { ImportReport } from '../remark';
import { deviceColumns, deviceLabels, isId } from './columns';
import { sampledRows } from './list-signs';
import { cellText, unreadColumns, type Column, type InventorySheet } from './sheets';
import { namesSummary } from './sums';

type Cells = readonly Cell[];

function shareOfCells({ sheet }: InventorySheet, { index }: Column, pattern: RegExp): number {
  const texts = sheet.rows
    .slice(0, sampledRows)
    .map((cells) => cellText(cells[index]))
    .filter(isId);
  return texts.filter((text) => pattern.test(text)).length / Math.max(1, texts.length);
}

/** Returns the columns with the name, the number or the file of a disk. */
export function diskNameColumns(table: InventorySheet): readonly Column[] {
  const unread = new Set(unreadColumns(table));
  const known = ['disk', 'path'].flatMap((field) => table.columns.get(field) ?? []);
  return table.headers.filter((column) => {
    const { key, unit } = column;
    if (unit || table.columns.get('name')?.includes(column)) return false;
    if (known.includes(column) || (unread.has(column) && deviceLabels.disk.test(key))) return true;
    const share = shareOfCells(table, column, deviceLabels.diskCell);
    return deviceColumns.disk.test(key) ? share > 0 : share >= 0.5;
  });
}

/** Returns what tells the disk of a row from others; empty if the row names none. */
export function diskNameIn(cells: Cells, columns: readonly Column[]): string {
  const isName = (text: string): boolean => /\d/.test(text) || isId(text);
  return columns
    .map(({ index }) => cellText(cells[index]).toLowerCase())
    .filter((text) => isName(text) && !errorValue.test(text))
    .join('\n');
}

/** What a row of sums can have in a column of names: `3`, `3 disks` or `all disks`. */
const countOfDisks = /^(?:\d+|alle?)(?: \p{L}+)?$/iu;

/** `lastDisk` shows whether the table numbers its disks. */
function isSum(cells: Cells, disk: string, lastDisk: string): boolean {
  if (disk.split('\n').some((text) => deviceLabels.diskCell.test(text))) return false;
  const isCount = countOfDisks.test(disk) && !/^\d+$/.test(disk + lastDisk);
  return isCount || namesSummary(disk) || cells.some((cell) => sumName.test(cellText(cell)));
}

/** The fields that say which virtual machine a row is about. */
const ownerFields = ['name', 'id', 'uuid', 'host', 'cluster', 'datacenter', 'vcenter'];

/** Gives a row that names a disk, but no virtual machine, the virtual machine of the row above. */
export function withContinuedRows(table: InventorySheet, report: ImportReport): InventorySheet {
  const { kind, sheet, columns, headers } = table;
  const indexesOf = (fields: readonly string[]): readonly number[] =>
    fields.flatMap((field) => columns.get(field) ?? []).map(({ index }) => index);
  const [nameAt] = indexesOf(['name']);
  if (nameAt === undefined || (kind !== 'machines' && kind !== 'disks')) return table;
  const hasName = (cells: Cells): boolean => !/^[-–"]*$/.test(cellText(cells[nameAt]));
  if (sheet.rows.every(hasName)) return table;
  const diskNames = diskNameColumns(table);
  const copied = indexesOf(ownerFields);
  const compared = [...copied, ...indexesOf(['memory'])];
  const agrees = (cells: Cells, owner: Cells): boolean =>
    compared.every((index) => !isId(cellText(cells[index])) || cellText(cells[index]) === cellText(owner[index]));
  let above: Cells | undefined;
  let lastDisk = '';
  const rows = sheet.rows.map((cells) => {
    const owner = above;
    const disk = diskNameIn(cells, diskNames);
    const isNamed = hasName(cells);
    if (isNamed || !owner || !agrees(cells, owner)) {
      above = isNamed ? cells : undefined;
      lastDisk = disk || lastDisk;
      return cells;
    }
    if (isSum(cells, disk, lastDisk)) above = undefined;
    if (disk === '' || !above) return cells;
    lastDisk = disk;
    return headers.map(({ index }) => (copied.includes(index) ? owner : cells)[index]);
  });
  const continued = rows.filter((cells, index) => cells !== sheet.rows[index]);
  for (const name of new Set(continued.map((cells) => cellText(cells[nameAt]))))
    report.collect(
      'assumed',
      name,
      (names) => `Disks in rows without a name belong to the virtual machine above them: ${names}.`,
    );
  return { ...table, sheet: { ...sheet, rows } };
}
