/** Recognizes a sheet as a table of an inventory, and gives its rows the fields of `columns.ts`. */
import { formatList, someOf } from '../../../util/text';
import type { Cell, Sheet } from '../read/csv';
import { isTrueWord } from '../read/record';
import { ImportError } from '../remark';
import type { Report } from '../remark';
import { fields, ignoredSheets, keysOf, parseHeader, rvtools, tableSigns, tools, unitNamed, units } from './columns';
import type { Field, FieldName, Header, TableKind, Tool, Unit } from './columns';
import { NumberColumn, numberIn } from './numbers';
import type { DecimalSign } from './numbers';

const megabyte = 1024 ** 2;
const kinds = Object.keys(tableSigns) as TableKind[];

/** A column of a sheet. `title` is its header as written. */
interface Column extends Header {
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

/** A row of an inventory. Each value is from the first column of the field that has one. */
export interface Row<Kind extends TableKind> {
  readonly text: (field: FieldName<Kind>) => string | undefined;
  /** Sizes are in bytes, rounded down to whole MB. Undefined also for 0. */
  readonly number: (field: FieldName<Kind>) => number | undefined;
  readonly flag: (field: FieldName<Kind>) => boolean | undefined;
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
  return sets.some((names) => keysOf(names).every((key) => headers.some((one) => one.key === key)));
}

/** RVTools puts the custom attributes of vCenter between these two columns. They can have the name of any other column. */
const aroundCustom = ['annotation', 'datacenter'] as const;

function columnsOf(headers: readonly Column[], kind: TableKind): InventorySheet['columns'] {
  const [from = -1, to = -1] = aroundCustom.map((key) => headers.findLastIndex((one) => one.key === key));
  const isCustom = ({ index }: Column): boolean => from >= 0 && index > from && index < to;
  const free = new Set(headers);
  const found = new Map<string, readonly Column[]>();
  for (const [name, field] of Object.entries<Field>(fields[kind])) {
    const named = (names: string | undefined): readonly Column[] =>
      [...new Set(keysOf(names))].flatMap((key) => [...free].filter((one) => one.key === key));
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

const isWorkbook = ({ file }: Sheet): boolean => /\.xls[xm]$/i.test(file);

/** Returns the name of a sheet in messages. */
function placeOf(sheet: Sheet): string {
  return isWorkbook(sheet) ? `${sheet.name} in ${sheet.file}` : sheet.file;
}

/** Says which column a sheet lacks to be a list of virtual machines; undefined if it does not look like one at all. */
export function describeLackingColumn(sheet: Sheet): string | undefined {
  const columns = columnsOf(headersOf(sheet), 'machines');
  if (!columns.has('processors') && !columns.has('memory')) return undefined;
  const [what, example] = columns.has('name') ? ['memory', 'Memory (GB)'] : ['names', 'Name'];
  const titles = someOf(
    sheet.header.filter((title) => title !== ''),
    8,
  );
  return `${placeOf(sheet)} has no column for the ${what} of virtual machines. Its columns are ${titles}. Call one of them "${example}".`;
}

/** Returns the program that wrote the sheets of one export; undefined if it is not known. */
export function toolOf(sheets: readonly InventorySheet[]): Tool | undefined {
  const lists = sheets.filter(({ kind }) => kind === 'machines');
  const isRvtools = sheets.some(({ sheet, headers }) => /vInfo$/i.test(sheet.name) || hasAll(headers, ['# Memory']));
  return (
    tools.find(({ columns }) => lists.some(({ headers }) => hasAll(headers, columns))) ??
    (isRvtools ? rvtools : undefined)
  );
}

/** A column of numbers, and how it is read. */
interface NumberFormat {
  readonly decimal: DecimalSign;
  readonly unit: Unit | undefined;
}

/** Hyper-V has no more processors in a host or a virtual machine. */
const maxCount = 2048;

function numberOf(cell: Cell, field: Field, { decimal, unit }: NumberFormat): number | undefined {
  const value = numberIn(cell, decimal, field.usual && (unit ?? 'MB'));
  if (value === undefined) return undefined;
  if (field.usual) return Math.floor(value / megabyte) * megabyte;
  return Number.isInteger(value) && value <= maxCount ? value : undefined;
}

function textOf(cell: Cell): string {
  // A Mac can write an accent as a character of its own.
  return String(cell ?? '')
    .trim()
    .normalize();
}

/** Reads the rows of a sheet, and reports which columns it takes and how. */
export class TableReader<Kind extends TableKind> {
  readonly #fields: Readonly<Record<string, Field>>;
  readonly #formats = new Map<Column, NumberFormat>();
  /** The sheet in messages. */
  readonly #place: string;

  /** Throws `ImportError` if the unit or the separator of a column is ambiguous. */
  constructor(
    private readonly table: InventorySheet<Kind>,
    tool: Tool | undefined,
    private readonly report: Report,
  ) {
    const { sheet, kind, columns } = table;
    this.#fields = fields[kind];
    this.#place = placeOf(sheet);
    const numeric = [...columns].flatMap(([name, own]) => {
      const field = this.#fields[name];
      if (!field?.usual && !field?.isCount) return [];
      return own.map((column) => {
        const stated =
          field.usual && (column.unit ?? units.find((unit) => keysOf(tool?.units?.[unit]).includes(column.key)));
        return { field, column, stated, numbers: new NumberColumn(this.#cellsOf(column), stated) };
      });
    });
    const signs = numeric.map(({ numbers }) => numbers.shownSign);
    const signOfSheet = signs.find((sign) => sign !== undefined);
    for (const [index, { field, column, stated, numbers }] of numeric.entries()) {
      const decimal = signs[index] ?? signOfSheet ?? this.#plausibleSign(field, column, stated, numbers);
      const format = { decimal, unit: stated ?? this.#plausibleUnit(field, column, numbers, decimal) };
      this.#formats.set(column, format);
      this.#reportNumbers(field, column, numbers, format);
    }
    this.#reportColumns();
  }

  /** The rows without copies, which remain where filtered parts of a sheet were put together. Only an id shows that two equal rows are one. */
  rows(): readonly Row<Kind>[] {
    const { kind, sheet, columns } = this.table;
    const hasIds = columns.has('id') && (kind !== 'disks' || columns.has('path'));
    const rows = hasIds ? new Map(sheet.rows.map((row) => [JSON.stringify(row), row])).values() : sheet.rows;
    return Array.from(rows, (cells) => this.#rowOf(cells));
  }

  #rowOf(cells: readonly Cell[]): Row<Kind> {
    const { columns } = this.table;
    const text = (name: string): string | undefined =>
      columns
        .get(name)
        ?.map(({ index }) => textOf(cells[index]))
        .find((value) => value !== '');
    return {
      text,
      number: (name) =>
        columns
          .get(name)
          ?.map((column) => this.#numberAt(cells, name, column))
          .find((value) => value !== undefined && value > 0),
      flag: (name) => {
        const value = text(name);
        return value === undefined ? undefined : isTrueWord(value);
      },
    };
  }

  #numberAt(cells: readonly Cell[], name: string, column: Column): number | undefined {
    return numberOf(
      cells[column.index],
      this.#fields[name] ?? { names: '' },
      this.#formats.get(column) ?? { decimal: '.', unit: undefined },
    );
  }

  #cellsOf({ index }: Column): readonly Cell[] {
    return this.table.sheet.rows.map((row) => row[index]);
  }

  #plausibleSign({ usual }: Field, column: Column, unit: Unit | undefined, numbers: NumberColumn): DecimalSign {
    const { ambiguous } = numbers;
    if (ambiguous === undefined || !usual) return numbers.signIfThousands;
    if (!unit && numbers.plausibleUnits(usual, '.').length > 0) return numbers.signIfThousands;
    const [sign, other] = numbers.plausibleSigns(usual, unit ?? 'MB');
    if (sign && !other) return sign;
    const [whole = '', rest = ''] = ambiguous.split(/[.,]/);
    throw new ImportError(
      `${this.table.sheet.file}: ${ambiguous} in the column ${column.title} can mean ${whole}${rest} or about ${whole}. Save the numbers without separators between thousands, and with at most two decimals.`,
    );
  }

  #plausibleUnit({ usual }: Field, { title }: Column, numbers: NumberColumn, decimal: DecimalSign): Unit | undefined {
    const found = usual ? numbers.plausibleUnits(usual, decimal) : [];
    const [unit] = found;
    if (found.length > 1)
      throw new ImportError(
        `${this.table.sheet.file}: the column ${title} has no unit, and its numbers can be ${formatList(found, 'or')}. Add the unit to its name, for example "${title} (GB)".`,
      );
    if (unit)
      this.report.add(
        'assumed',
        title,
        `The column ${title} of ${this.#place} has no unit. It is read as ${unit}, which fits its numbers best. Otherwise, add the unit to its name.`,
      );
    return unit;
  }

  #reportNumbers(
    field: Field,
    column: Column,
    { ambiguous, signIfThousands }: NumberColumn,
    format: NumberFormat,
  ): void {
    if (ambiguous !== undefined && signIfThousands === format.decimal)
      this.report.collect(
        'assumed',
        `${ambiguous} in "${column.title}"`,
        (examples) => `The separator is between thousands in numbers such as ${examples}.`,
      );
    else if (ambiguous !== undefined)
      this.report.collect(
        'assumed',
        `${ambiguous} in "${column.title}"`,
        (examples) => `The separator is the decimal sign in numbers such as ${examples}.`,
      );
    const example = this.#cellsOf(column).find(
      (cell) => textOf(cell) !== '' && numberOf(cell, field, format) === undefined,
    );
    if (example === undefined) return;
    const advice = textOf(example).startsWith('#')
      ? 'If a column is too narrow in Excel, widen it and save the file again.'
      : 'These cells are not read.';
    this.report.add(
      'missing',
      column.title,
      `The column ${column.title} of ${this.#place} has cells without a usable number, for example ${textOf(example)}. ${advice}`,
    );
  }

  #reportColumns(): void {
    const { kind, sheet, headers, columns } = this.table;
    const main: string[] = [];
    const further: string[] = [];
    for (const [name, [column, ...others]] of columns) {
      const { title, usual, isCount } = this.#fields[name] ?? {};
      if (!column) continue;
      const unit = column.unit ? undefined : this.#formats.get(column)?.unit;
      if (title !== undefined) main.push(`${title} from "${column.title}"${unit ? ` in ${unit}` : ''}`);
      further.push(...(title === undefined ? [column, ...others] : others).map((one) => one.title));
      for (const other of usual || isCount ? others : []) this.#reportRival(name, column, other);
    }
    const used = new Set([...columns.values()].flat());
    const unused = kind === 'machines' ? headers.filter((one) => !used.has(one) && one.title !== '') : [];
    // Sizes come first, because they are the most likely to matter.
    const notRead = [...unused.filter(({ unit }) => unit), ...unused.filter(({ unit }) => !unit)].map(
      ({ title }) => title,
    );
    const sentences = [
      `Columns of ${isWorkbook(sheet) ? sheet.name : sheet.file}: ${main.join(', ')}.`,
      ...(further.length > 0 ? [`Also read: ${someOf(further, 5)}.`] : []),
      ...(notRead.length > 0 ? [`Not read: ${someOf(notRead, 5)}.`] : []),
    ];
    this.report.add('assumed', 'columns', sentences.join(' '));
    if (sheet.hidden)
      this.report.add(
        'assumed',
        sheet.name,
        `A filter hides ${sheet.hidden === 1 ? '1 row' : `${sheet.hidden} rows`} of ${sheet.name} in ${sheet.file}: they count, too. To leave them out, copy the visible rows to a new workbook.`,
      );
  }

  /** Reports a second column for a field if its numbers differ by more than rounding. */
  #reportRival(name: string, taken: Column, rival: Column): void {
    const differs = this.table.sheet.rows.some((cells) => {
      const [a, b] = [taken, rival].map((column) => this.#numberAt(cells, name, column));
      return a !== undefined && b !== undefined && Math.abs(a - b) > a / 20;
    });
    if (differs)
      this.report.add(
        'assumed',
        rival.title,
        `The columns ${taken.title} and ${rival.title} of ${this.#place} can both be the ${this.#fields[name]?.title ?? name}, and they differ: ${taken.title} counts. To take the other one, delete or rename it.`,
      );
  }
}
