import { isTrueWord } from '../read/record';
import type { Cell, Sheet } from '../read/csv';

/** Sheets of an RVTools export that are read, and the columns that show which one a table without its name is. */
const sheetSigns = {
  vinfo: ['vm', 'powerstate', 'cpus', 'memory'],
  vdisk: ['vm', 'disk', 'capacitymib'],
  vcpu: ['vm', 'cpus', 'sockets'],
  vmemory: ['vm', 'sizemib'],
  vhost: ['host', 'nummemory', 'numcores'],
  // Before vCluster, which has fewer columns that this one has, too.
  vdatastore: ['name', 'capacitymib', 'type'],
  vcluster: ['name', 'numhosts'],
  azuremigrate: ['servername', 'cores', 'memoryinmb'],
} as const satisfies Readonly<Record<string, readonly string[]>>;

export type SheetKind = keyof typeof sheetSigns;

const kinds = Object.keys(sheetSigns) as SheetKind[];

/** Sheets of RVTools that say nothing about the design. */
const others =
  /(?:vPartition|vNetwork|vCD|vUSB|vSnapshot|vTools|vSource|vRP|vHBA|vNIC|vSwitch|vPort|dvSwitch|dvPort|vSC_VMK|vMultiPath|vLicense|vFileInfo|vHealth|vMetaData)$/i;

/** Whether a sheet may be worth reading. */
export function isWantedSheet(name: string): boolean {
  return !others.test(name);
}

/**
 * The name of a column without case and signs, and without the name of the sheet that some exports put before it. `# Hosts` becomes `numhosts`,
 * because there is another column `Hosts`.
 */
function columnKey(header: string, kind: string): string {
  const key = header
    .replace('#', 'num')
    .toLowerCase()
    .replace(/[^a-z0-9]/g, '');
  const short = key.startsWith(kind) && key.length > kind.length ? key.slice(kind.length) : key;
  return short.replace(/mb$/, 'mib').replace(/inmib$/, 'inmb');
}

/** Columns between these two are custom attributes, which may have the name of any other column. */
const custom = ['annotation', 'datacenter'] as const;

function columnsOf(header: readonly string[], kind: string): ReadonlyMap<string, number> {
  const keys = header.map((name) => columnKey(name, kind));
  const [from, to] = custom.map((name) => keys.lastIndexOf(name));
  const isCustom = (index: number): boolean => index > (from ?? -1) && index < (to ?? -1) && (from ?? -1) >= 0;
  const columns = new Map<string, number>();
  for (const wantsCustom of [false, true]) {
    for (const [index, key] of keys.entries())
      if (isCustom(index) === wantsCustom && !columns.has(key)) columns.set(key, index);
  }
  return columns;
}

/** What the separators in the numbers of a column mean. */
type Separators = 'thousands' | 'decimal';

const single = /^\d{1,3}[.,]\d{3}$/;
const oneSeparator = /^\d+[.,]\d+$/;

/** A single separator with three digits behind it separates thousands, if that is so in the whole column. */
function separatorsOf(rows: Sheet['rows'], column: number): Separators {
  const texts = rows.flatMap((row) =>
    typeof row[column] === 'string' && oneSeparator.test(row[column].trim()) ? row[column].trim() : [],
  );
  return texts.length > 0 && texts.every((text) => single.test(text)) ? 'thousands' : 'decimal';
}

/** Units that people add to a number, as powers of 1024. */
const units = ['B', 'KB', 'MB', 'GB', 'TB'];
const withUnit = /^(.*\d)([KMGT])i?B$/i;

/** `unit`: that of the column. */
function numberIn(text: string, separators: Separators, unit: 'MB' | 'GB'): number | undefined {
  const digits = text.normalize('NFKC').replace(/[\s'’\u00A0\u202F]/g, '');
  const [, amount, prefix = ''] = withUnit.exec(digits) ?? [];
  if (amount !== undefined) {
    const value = numberIn(amount, separators, unit);
    const power = units.indexOf(`${prefix.toUpperCase()}B`) - units.indexOf(unit);
    return value === undefined ? undefined : value * 1024 ** power;
  }
  if (/^\d(?:[.,]\d+)?E\+?\d+$/i.test(digits)) return Number(digits.replace(',', '.'));
  if (!/^\d[\d.,]*$/.test(digits)) return undefined;
  const last = Math.max(digits.lastIndexOf('.'), digits.lastIndexOf(','));
  const signs = new Set(digits.replace(/\d/g, ''));
  const count = digits.replace(/\d/g, '').length;
  const isDecimal = last >= 0 && (signs.size === 2 || (count === 1 && separators === 'decimal'));
  const whole = (isDecimal ? digits.slice(0, last) : digits).replace(/[.,]/g, '');
  return Number(isDecimal ? `${whole}.${digits.slice(last + 1)}` : whole);
}

/** A row of an inventory. */
export interface Row {
  /** The first of the columns that has a text. */
  readonly text: (...columns: readonly string[]) => string | undefined;
  readonly number: (...columns: readonly string[]) => number | undefined;
  readonly isTrue: (column: string) => boolean;
}

/** A sheet of an inventory whose columns are found by name. */
export interface InventoryTable {
  readonly kind: SheetKind;
  readonly file: string;
  readonly name: string;
  /** Whether the name of the sheet says its kind, not only its columns. */
  readonly isNamed: boolean;
  readonly has: (column: string) => boolean;
  readonly rows: readonly Row[];
  /** An example of a number with a separator between thousands; undefined if there is none. */
  readonly thousands: string | undefined;
  /** Columns of numbers with an example of a text that is none, such as `#####` where a column was too narrow. */
  readonly unreadable: readonly { readonly column: string; readonly example: string }[];
}

function kindNamed(name: string): SheetKind | undefined {
  return kinds.find((kind) => new RegExp(`(?:^|tab|[^a-z])${kind}$`, 'i').test(name.trim()));
}

function kindOf({ name, header }: Sheet): SheetKind | undefined {
  const fits = (kind: SheetKind): boolean => {
    const columns = columnsOf(header, kind);
    return sheetSigns[kind].every((column) => columns.has(column));
  };
  return kindNamed(name) ?? kinds.find(fits);
}

/** The rows without copies, which remain where filtered parts of a sheet were put together. Only an id shows that two equal rows are one thing. */
function distinct(rows: Sheet['rows'], hasIds: boolean): Sheet['rows'] {
  const seen = new Set<string>();
  return rows.filter((row) => !hasIds || seen.size < seen.add(JSON.stringify(row)).size);
}

/** Finds out which sheet of an inventory a table is; undefined if it is none. */
export function inventoryTable(sheet: Sheet): InventoryTable | undefined {
  const kind = kindOf(sheet);
  if (!kind) return undefined;
  const columns = columnsOf(sheet.header, kind);
  const separators = new Map<number, Separators>();
  const separatorsIn = (column: number): Separators => {
    const known = separators.get(column) ?? separatorsOf(sheet.rows, column);
    separators.set(column, known);
    return known;
  };
  const rowOf = (cells: readonly Cell[]): Row => {
    const text = (...names: readonly string[]): string | undefined => {
      for (const name of names) {
        const value = String(cells[columns.get(name) ?? -1] ?? '').trim();
        if (value !== '') return value;
      }
      return undefined;
    };
    const number = (...names: readonly string[]): number | undefined => {
      for (const name of names) {
        const column = columns.get(name) ?? -1;
        const cell = cells[column];
        const value =
          typeof cell === 'string' ? numberIn(cell, separatorsIn(column), name.endsWith('ingb') ? 'GB' : 'MB') : cell;
        if (typeof value === 'number' && value >= 0) return value;
      }
      return undefined;
    };
    return { text, number, isTrue: (name) => isTrueWord(text(name) ?? '') };
  };
  const counted = ['memory', 'nummemory', 'sizemib', 'capacitymib', 'memoryinmb'].flatMap(
    (name) => columns.get(name) ?? [],
  );
  const example = counted.flatMap((column) =>
    separatorsIn(column) === 'thousands'
      ? sheet.rows.map((row) => String(row[column] ?? '').trim()).filter((text) => single.test(text))
      : [],
  );
  const unreadable = counted.flatMap((column) => {
    const isNone = (cell: Cell): cell is string =>
      typeof cell === 'string' && cell.trim() !== '' && numberIn(cell, separatorsIn(column), 'MB') === undefined;
    const cell = sheet.rows.map((row) => row[column]).find(isNone);
    return cell === undefined ? [] : [{ column: sheet.header[column] ?? '', example: cell }];
  });
  return {
    kind,
    file: sheet.file,
    name: sheet.name,
    isNamed: kindNamed(sheet.name) !== undefined,
    has: (column) => columns.has(column),
    rows: distinct(sheet.rows, columns.has('vmid') && (kind !== 'vdisk' || columns.has('path'))).map(rowOf),
    thousands: example[0],
    unreadable,
  };
}
