/** Finds out which table of an inventory a sheet is, which columns hold its fields, and which tool wrote it. */
import { formatSome } from '../../../util/text';
import type { Sheet } from '../read/csv';
import {
  inventoryFields,
  ignoredSheets,
  columnKeys,
  parseHeader,
  rvtools,
  tableSigns,
  inventoryTools,
  unitNamed,
  type InventoryField,
  type ColumnHeader,
  type TableKind,
  type InventoryTool,
} from './columns';

const kinds = Object.keys(tableSigns) as TableKind[];

/** A column of a sheet. `title` is its header as written. */
export interface Column extends ColumnHeader {
  readonly title: string;
  readonly index: number;
}

/** A sheet whose kind is known, with the columns of each field, the best first. */
export interface InventorySheet<Kind extends TableKind = TableKind> {
  readonly kind: Kind;
  readonly sheet: Sheet;
  /** Whether the name of the sheet says its kind, not only its columns. */
  readonly isNamed: boolean;
  readonly headers: readonly Column[];
  readonly columns: ReadonlyMap<string, readonly Column[]>;
}

/** Returns the sheet without a row of units below its header, and the header with these units. */
function withoutUnitRow(sheet: Sheet): Sheet {
  const [first = [], ...rows] = sheet.rows;
  const texts = first.map((cell) =>
    String(cell ?? '')
      .replace(/[()[\]]|^in /g, '')
      .trim(),
  );
  if (!texts.some((text) => text.length > 1 && unitNamed(text)) || first.some((cell) => /\d/.test(String(cell))))
    return sheet;
  const header = sheet.header.map((title, index) =>
    unitNamed(texts[index] ?? '') && !parseHeader(title).unit ? `${title} (${texts[index] ?? ''})` : title,
  );
  return { ...sheet, header, rows };
}

/** Some exports put the name of the sheet before each column, as in `vInfoCPUs`. */
const prefixes = ['vInfo', 'vDisk', 'vCPU', 'vMemory', 'vHost', 'vDatastore', 'vCluster'];

function headersOf({ header }: Sheet): readonly Column[] {
  const prefix =
    prefixes.find((one) => header.filter((title) => title.startsWith(one)).length > header.length / 2) ?? '';
  return header.map((title, index) => ({
    ...parseHeader(title.startsWith(prefix) ? title.slice(prefix.length) : title),
    title,
    index,
  }));
}

function hasAll(headers: readonly Column[], sets: readonly string[]): boolean {
  return sets.some((names) => columnKeys(names).every((key) => headers.some((one) => one.key === key)));
}

/** RVTools puts the custom attributes of vCenter between these two columns. They can have the name of any other column. */
const aroundCustom = ['annotation', 'datacenter'] as const;

function columnsOf(headers: readonly Column[], kind: TableKind): InventorySheet['columns'] {
  const [from = -1, to = -1] = aroundCustom.map((key) => headers.findLastIndex((one) => one.key === key));
  const isCustom = ({ index }: Column): boolean => from >= 0 && index > from && index < to;
  const free = new Set(headers);
  const found = new Map<string, readonly Column[]>();
  for (const [name, field] of Object.entries<InventoryField>(inventoryFields[kind])) {
    const named = (names: string | undefined): readonly Column[] =>
      [...new Set(columnKeys(names))].flatMap((key) => [...free].filter((one) => one.key === key));
    const all = [...named(field.names), ...named(field.namesWithUnit).filter(({ unit }) => unit)];
    const regular = all.filter((one) => !isCustom(one));
    // The other names of a virtual machine, such as Host Name, can also mean its host.
    const own = (regular.length > 0 ? regular : all).slice(0, name === 'name' ? 1 : undefined);
    for (const one of own) free.delete(one);
    if (own.length > 0) found.set(name, own);
  }
  return found;
}

/** Finds out which table of an inventory a sheet is; undefined if it is none. */
export function recognizeSheet(original: Sheet): InventorySheet | undefined {
  if (ignoredSheets.test(original.name)) return undefined;
  const sheet = withoutUnitRow(original);
  const headers = headersOf(sheet);
  const as = (kind: TableKind, isNamed: boolean): InventorySheet => ({
    kind,
    sheet,
    isNamed,
    headers,
    columns: columnsOf(headers, kind),
  });
  const hasMemory = ({ columns }: InventorySheet): boolean => columns.has('memory') || columns.has('assignedMemory');
  const possible = kinds.filter((kind) => !hasAll(headers, tableSigns[kind].never ?? []));
  const named = possible.find((kind) =>
    new RegExp(`(?:^|tab|[^a-z])(?:${tableSigns[kind].sheet.source})$`, 'i').test(sheet.name.trim()),
  );
  const signed = possible.find((kind) => hasAll(headers, tableSigns[kind].columns));
  const found = as(named ?? signed ?? 'machines', named !== undefined);
  // People call any list VMs or Hosts, so only the names of RVTools count without a column for memory.
  const needsMemory =
    signed === undefined && !(named && prefixes.some((one) => sheet.name.toLowerCase().includes(one.toLowerCase())));
  return found.columns.has('name') && (!needsMemory || hasMemory(found)) ? found : undefined;
}

/** Checks whether a sheet is from a workbook, where it has a name of its own. */
export const isWorkbook = ({ file }: Sheet): boolean => /\.xls[xm]$/i.test(file);

/** Returns the name of a sheet in messages. */
export function sheetLabel(sheet: Sheet): string {
  return isWorkbook(sheet) ? `${sheet.name} in ${sheet.file}` : sheet.file;
}

/** Says which column a sheet lacks to be a list of virtual machines; undefined if it does not look like one at all. */
export function describeLackingColumn(sheet: Sheet): string | undefined {
  const columns = columnsOf(headersOf(sheet), 'machines');
  if (!columns.has('processors') && !columns.has('memory')) return undefined;
  const [what, example] = columns.has('name') ? ['memory', 'Memory (GB)'] : ['names', 'Name'];
  const titles = formatSome(
    sheet.header.filter((title) => title !== ''),
    8,
  );
  return `${sheetLabel(sheet)} has no column for the ${what} of virtual machines. Its columns are ${titles}. Call one of them "${example}".`;
}

/** Returns the program that wrote the sheets of one export; undefined if it is not known. */
export function inventoryToolOf(sheets: readonly InventorySheet[]): InventoryTool | undefined {
  const lists = sheets.filter(({ kind }) => kind === 'machines');
  const isRvtools = sheets.some(({ sheet, headers }) => /vInfo$/i.test(sheet.name) || hasAll(headers, ['# Memory']));
  return (
    inventoryTools.find(({ columns }) => lists.some(({ headers }) => hasAll(headers, columns))) ??
    (isRvtools ? rvtools : undefined)
  );
}
