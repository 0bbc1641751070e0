/** Finds the columns that each hold one disk, by their number, letter or purpose: `HDD2`, `System GB` or `Log Disk`. */
import { columnKeys, inventoryFields, maxDiskColumns } from './columns';
import { NumberColumn } from './numbers';
import { cellText, unreadColumns, type Column, type InventorySheet } from './sheets';

const disk =
  '(?:v|virtual|hard)?(?:disk|drive|hdd?|ssd|nvme|vhdx?|vmdk|volume|partition|(?:fest)?platte|laufwerk|disque)';
const system = 'os|sys|system|boot|root';
const purposes = `${system}|data|daten|logs?|tlogs?|temp|tempdb|apps?|pagefile|db|databases?|datenbank|additional|extra`;
const size = '(?:size|capacity|space)?';

const byNumber = new RegExp(`^${disk}${size}(?:no|nr|num)?(\\d\\d?)${size}$`);
const byLetter = new RegExp(`^${disk}([c-r])${size}$`);
const byPurpose = new RegExp(`^(?:ssd|nvme|(?:${purposes})\\d?(?:${disk}s?)?|${disk}(?:${purposes}))\\d?${size}$`);
const ofSystem = new RegExp(`^(?:${disk})?(?:${system})`);

/** Without a unit, `Data` can be anything, and `Data disks` a count. */
const oneDisk = new RegExp(`${disk}(?!s$)`);

function hasUnitsInCells({ sheet }: InventorySheet, { index }: Column): boolean {
  return sheet.rows.some((row) => /^\d[\d\s.,x×*]*[MGT]i?B?\b/i.test(cellText(row[index])));
}

function holdsSizes(list: InventorySheet, column: Column): boolean {
  const { key, unit, index } = column;
  const cells = list.sheet.rows.map((row) => row[index]);
  if (unit) return cells.some((cell) => /\d/.test(cellText(cell)));
  if (hasUnitsInCells(list, column)) return true;
  const { usual } = inventoryFields.disks.size;
  return oneDisk.test(key) && new NumberColumn(cells, undefined).plausibleUnits(usual, '.').length === 1;
}

/** Returns the first place that a disk can have. The first one is kept for the system, because a total may stand for it. */
function earliestPlace({ key }: Column): number {
  if (ofSystem.test(key) || byLetter.exec(key)?.[1] === 'c') return 1;
  return Math.max(1, Number(byNumber.exec(key)?.[1] ?? 2));
}

/** Beside a total, the columns are all disks if the first one is among them. Otherwise `Log GB` can be a part of another disk. */
function certainDisks(list: InventorySheet): readonly Column[] {
  const { columns } = list;
  const found = unreadColumns(list).filter(
    (column) => [byNumber, byLetter, byPurpose].some((pattern) => pattern.test(column.key)) && holdsSizes(list, column),
  );
  if (columns.has('disk1') || found.some((column) => earliestPlace(column) === 1)) return found;
  if (columns.has('provisioned')) return [];
  return columns.has('storage') ? found.filter(({ key }) => oneDisk.test(key)) : found;
}

/** A title such as `Disks` needs a unit to mean a size. That can also be in its cells. */
function withStorageColumn(list: InventorySheet): InventorySheet {
  if (list.columns.has('storage')) return list;
  const keys = columnKeys(inventoryFields.machines.storage.namesWithUnit);
  const column = unreadColumns(list).find((other) => keys.includes(other.key) && hasUnitsInCells(list, other));
  return column ? { ...list, columns: new Map([...list.columns, ['storage', [column]]]) } : list;
}

/** A column that is called a total does not stand for the first disk. Another disk takes that place, and the rest becomes one more. */
function withTotalAsTotal(list: InventorySheet): InventorySheet {
  const { columns } = list;
  const first = [...columns.keys()].find((field) => /^disk\d/.test(field));
  if (columns.has('disk1') || !/total|gesamt|provisioned/.test(columns.get('storage')?.[0]?.key ?? '')) return list;
  return { ...list, columns: new Map([...columns].map(([field, own]) => [field === first ? 'disk1' : field, own])) };
}

export function withDiskColumns(original: InventorySheet): InventorySheet {
  const list = withStorageColumn(original);
  const found = certainDisks(list);
  const columns = new Map(list.columns);
  for (const column of found) {
    let place = earliestPlace(column);
    while (columns.has(`disk${place}`)) place += 1;
    if (place <= maxDiskColumns) columns.set(`disk${place}`, [column]);
  }
  return withTotalAsTotal({ ...list, columns });
}
