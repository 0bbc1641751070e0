/** Reads the rows of a recognized sheet by the fields of `columns.ts`, and reports which columns and units it takes. */
import { groupBy, sumBy } from '../../../util/arrays';
import type { DiskCommas } from '../../../util/disk-commas';
import { errorValue, withoutApostrophe } from '../../../util/spreadsheet';
import { countOf, formatList, formatSome } from '../../../util/text';
import { plainText } from '../draft';
import type { Cell } from '../read/csv';
import { isTrueWord } from '../read/record';
import { DiskCommasError, ImportError, type ImportReport } from '../remark';
import { possibleFigures } from '../unusable';
import {
  inventoryFields,
  columnKeys,
  inventoryUnits,
  isDiskSize,
  isId,
  quantityColumns,
  relevantColumn,
  type InventoryField,
  type FieldName,
  type TableKind,
  type InventoryUnit,
} from './columns';
import type { InventoryTool } from './tools';
import { NumberColumn, figureInCell, numberInCell, type DecimalSign } from './numbers';
import { cellText, isWorkbook, sheetLabel, type Column, type InventorySheet } from './sheets';
import { commaListIn, hasDecimalCommas, mayBeList, SizeLists } from './size-lists';

const megabyte = 1024 ** 2;

/** What people type for true. */
const typedYes = /^(?:y|on|enabled|active|ja|oui|s[iíì])$/i;

/** A row of an inventory. Each value is from the first column of the field that has one. */
export interface InventoryRow<Kind extends TableKind> {
  readonly cells: readonly Cell[];
  readonly hasColumn: (field: FieldName<Kind>) => boolean;
  /** `prefer`: which text to take if the field has several columns. */
  readonly text: (field: FieldName<Kind>, prefer?: RegExp) => string | undefined;
  /** An error of the spreadsheet, such as `#REF!`. It does not count as a text. */
  readonly error: (field: FieldName<Kind>) => string | undefined;
  /** Sizes are in bytes, rounded down to whole MB. Undefined also for 0. */
  readonly number: (field: FieldName<Kind>) => number | undefined;
  /** The sizes of which `number` is the sum, if the row lists disks. A size that cannot be read is undefined. */
  readonly sizes: (field: FieldName<Kind>) => readonly (number | undefined)[] | undefined;
  /** The number as it is written, also if it is negative or too large to be read. Undefined also for 0. */
  readonly figure: (field: FieldName<Kind>) => number | undefined;
  readonly flag: (field: FieldName<Kind>) => boolean | undefined;
}

/** Checks whether a cell has a text that is neither a number nor a dash. */
export function isUnreadable(row: InventoryRow<'machines'>, field: FieldName<'machines'>): boolean {
  const text = row.text(field) ?? row.error(field) ?? '';
  return row.number(field) === undefined && !/^(?:[-–—]*|0[\s.,0]*[a-z]*)$/i.test(text.trim());
}

/** A column of numbers, and how it is read. */
interface NumberFormat {
  readonly decimal: DecimalSign;
  readonly unit: InventoryUnit | undefined;
}

const [, maxCount] = possibleFigures.processors;

function numberOf(cell: Cell, field: InventoryField, { decimal, unit }: NumberFormat): number | undefined {
  const value = numberInCell(cell, decimal, field.usual && (unit ?? 'MB'));
  if (value === undefined) return undefined;
  if (field.usual) return Math.floor(value / megabyte) * megabyte;
  return Number.isInteger(value) && value <= maxCount ? value : undefined;
}

/** Checks whether another unit fits the numbers of a column better than the given one, however their separators are read. */
function isUnusual(numbers: NumberColumn, { usual }: InventoryField, unit: InventoryUnit): boolean {
  const fitting = usual ? (['.', ','] as const).flatMap((sign) => numbers.plausibleUnits(usual, sign)) : [];
  return fitting.length > 0 && !fitting.includes(unit);
}

/** More columns that are not read are only counted, unless they look relevant. */
const maxUnread = { any: 5, relevant: 30 } as const;

/** Reads the rows of a sheet, and reports which columns it takes and how. */
export class TableReader<Kind extends TableKind> {
  readonly #fields: Readonly<Record<string, InventoryField>>;
  readonly #formats = new Map<Column, NumberFormat>();
  /** The sizes in each row, for the columns that hold lists. */
  readonly #lists = new Map<Column, ReadonlyMap<readonly Cell[], readonly Cell[]>>();
  /** The name of the sheet in messages. */
  readonly #place: string;

  /** Throws `ImportError` if the unit or the separator of a column is ambiguous. */
  constructor(
    private readonly table: InventorySheet<Kind>,
    private readonly tool: InventoryTool | undefined,
    private readonly report: ImportReport,
    private readonly commas: DiskCommas | undefined,
  ) {
    const { sheet, kind, columns } = table;
    this.#fields = inventoryFields[kind];
    this.#place = sheetLabel(sheet);
    const numeric = [...columns].flatMap(([name, own]) => {
      const field = this.#fields[name];
      if (!field?.usual && !field?.isCount) return [];
      return own.map((column) => {
        const cells = this.#cellsOf(column);
        const ofTool = inventoryUnits.find((unit) => columnKeys(tool?.units?.[unit]).includes(column.key));
        // A hand-written table can have the column names of a tool, and other units.
        const isHandWritten =
          name === 'memory' && ofTool !== undefined && isUnusual(new NumberColumn(cells, ofTool), field, ofTool);
        const stated = field.usual && (column.unit ?? (isHandWritten ? undefined : ofTool));
        if (isDiskSize(field)) this.#readLists(column, stated);
        const numbers = new NumberColumn(this.#cellsOf(column), stated);
        if (name === 'memory' && stated && isUnusual(numbers, field, stated))
          report.add(
            'assumed',
            column.title,
            `The numbers in the column ${column.title} of ${this.#place} are unusual as ${stated}. Check its unit.`,
          );
        return { field, column, stated, numbers };
      });
    });
    const signs = numeric.map(({ numbers }) => numbers.shownSign);
    const signOfSheet = signs.find((sign) => sign !== undefined);
    for (const [index, { field, column, stated, numbers }] of numeric.entries()) {
      const chosen = isDiskSize(field) && commas === 'decimal' ? ',' : undefined;
      const decimal = signs[index] ?? chosen ?? signOfSheet ?? this.#plausibleSign(field, column, stated, numbers);
      const isOnlyComma = decimal === ',' && !signs.some((sign, other) => sign === ',' && other !== index);
      if (isDiskSize(field) && isOnlyComma) this.#refuseDecimalCommas(column);
      const format = { decimal, unit: stated ?? this.#plausibleUnit(field, column, numbers, decimal) };
      this.#formats.set(column, format);
      this.#reportNumbers(field, column, numbers, format);
    }
    this.#reportColumns();
  }

  /** Drops duplicate rows, which occur when parts of a sheet are joined. Without an id, equal rows can be different items, and stay. */
  rows(): readonly InventoryRow<Kind>[] {
    const { kind, sheet, columns } = this.table;
    const hasIds = columns.has('id') && (kind !== 'disks' || columns.has('path'));
    const rows = sheet.rows.map((cells) => this.#rowOf(cells));
    const keyOf = ({ cells }: InventoryRow<Kind>): unknown =>
      kind !== 'machines' || columns.get('id')?.some(({ index }) => isId(cellText(cells[index])))
        ? JSON.stringify(cells)
        : cells;
    if (!hasIds) return rows;
    return [...groupBy(rows, keyOf).values()].map(([row, repeated]) => {
      const name = cellText(row.cells[columns.get('name')?.[0]?.index ?? -1]);
      if (repeated && kind === 'machines')
        this.report.leaveOutRow(name, (names) => `Rows that are repeated with the same id count once: ${names}.`);
      return row;
    });
  }

  #rowOf(cells: readonly Cell[]): InventoryRow<Kind> {
    const { columns } = this.table;
    const textsOf = (name: string): readonly string[] =>
      columns.get(name)?.map(({ index }) => withoutApostrophe(cellText(cells[index]))) ?? [];
    const text = (name: string, prefer?: RegExp): string | undefined => {
      const texts = textsOf(name);
      const preferred = prefer && texts.find((value) => prefer.test(value));
      return preferred ?? texts.find((value) => value !== '' && !errorValue.test(value));
    };
    return {
      cells,
      hasColumn: (name) => columns.has(name),
      text,
      error: (name) => textsOf(name).find((value) => errorValue.test(value)),
      number: (name) =>
        columns
          .get(name)
          ?.map((column) => this.#numberAt(cells, name, column))
          .find((value) => value !== undefined && value > 0),
      sizes: (name) => {
        const column = columns.get(name)?.find((candidate) => this.#numberAt(cells, name, candidate));
        const sizes = column && this.#lists.get(column)?.get(cells);
        return column && sizes?.map((cell) => this.#numberIn(cell, name, column)).filter((size) => size !== 0);
      },
      figure: (name) => {
        const [column] = columns.get(name) ?? [];
        const format = column && this.#formats.get(column);
        if (!format) return undefined;
        const unit = this.#fields[name]?.usual && (format.unit ?? 'MB');
        return figureInCell(cells[column.index], format.decimal, unit) || undefined;
      },
      flag: (name) => {
        const value = text(name);
        return value === undefined ? undefined : isTrueWord(value) || typedYes.test(value);
      },
    };
  }

  #numberAt(cells: readonly Cell[], name: string, column: Column): number | undefined {
    const sizes = this.#lists.get(column)?.get(cells);
    if (!sizes) return this.#numberIn(cells[column.index], name, column);
    return sumBy(sizes, (cell) => this.#numberIn(cell, name, column)) || undefined;
  }

  #numberIn(cell: Cell, name: string, column: Column): number | undefined {
    return numberOf(
      cell,
      this.#fields[name] ?? { names: '' },
      this.#formats.get(column) ?? { decimal: '.', unit: undefined },
    );
  }

  /** Each size in a list counts as a cell. */
  #cellsOf(column: Column): readonly Cell[] {
    const lists = this.#lists.get(column);
    return lists ? [...lists.values()].flat() : this.table.sheet.rows.map((row) => row[column.index]);
  }

  #readLists(column: Column, unit: InventoryUnit | undefined): void {
    const { rows } = this.table.sheet;
    const sizes = new SizeLists(this.table, column, unit).read(this.commas);
    if (!sizes) return;
    this.#lists.set(column, new Map(rows.map((row, index) => [row, sizes[index] ?? []])));
    const example = sizes.find(({ length }) => length > 1);
    if (example)
      this.report.add(
        'assumed',
        column.title,
        `The column ${column.title} of ${this.#place} is read as lists of disks, such as ${formatSome(example.map(cellText))}.`,
      );
  }

  /** A comma-separated file rarely has decimal commas, so they need another column that has them, or the word of the user. */
  #refuseDecimalCommas(column: Column): void {
    const { sheet, headers, columns } = this.table;
    if (this.commas || sheet.decimalSign !== '.') return;
    const cell = this.#cellsOf(column).find(commaListIn);
    const sizes = commaListIn(cell);
    if (!sizes || headers.some((other) => other !== column && hasDecimalCommas(this.table, other))) return;
    const row = sheet.rows.find((cells) =>
      (this.#lists.get(column)?.get(cells) ?? [cells[column.index]]).includes(cell),
    );
    const name = cellText(row?.[columns.get('name')?.[0]?.index ?? -1]);
    const place = `the column ${column.title}${name && ` for ${name}`}`;
    throw new DiskCommasError(
      plainText(
        `${sheet.file}: "${cellText(cell)}" in ${place} can mean disks of ${formatList(sizes)}, or one disk of ${figureInCell(cell, ',', undefined)}.`,
      ),
    );
  }

  #plausibleSign(
    { usual }: InventoryField,
    column: Column,
    unit: InventoryUnit | undefined,
    numbers: NumberColumn,
  ): DecimalSign {
    const { ambiguous } = numbers;
    if (ambiguous === undefined || !usual) return numbers.signIfThousands;
    if (!unit && numbers.plausibleUnits(usual, '.').length > 0) return numbers.signIfThousands;
    const [sign, other] = numbers.plausibleSigns(usual, unit ?? 'MB');
    if (sign && !other) return sign;
    const { decimalSign } = this.table.sheet;
    if (decimalSign) return decimalSign;
    const [whole = '', rest = ''] = ambiguous.split(/[.,]/);
    throw new ImportError(
      `${this.table.sheet.file}: ${ambiguous} in the column ${column.title} can mean ${whole}${rest} or about ${whole}. Save the numbers without separators between thousands, and with at most two decimals.`,
    );
  }

  #plausibleUnit(
    { usual }: InventoryField,
    { title }: Column,
    numbers: NumberColumn,
    decimal: DecimalSign,
  ): InventoryUnit | undefined {
    const found = usual ? numbers.plausibleUnits(usual, decimal) : [];
    const [unit] = found;
    const examples = found.map((candidate) => `"${title} (${candidate})"`);
    if (found.length > 1)
      throw new ImportError(
        `${this.table.sheet.file}: the column ${title} has no unit, and its numbers can be ${formatList(found, 'or')}. Add the unit to its name: ${formatList(examples, 'or')}.`,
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
    field: InventoryField,
    column: Column,
    { ambiguous, signIfThousands }: NumberColumn,
    format: NumberFormat,
  ): void {
    if (ambiguous !== undefined && signIfThousands === format.decimal)
      this.report.collect(
        'assumed',
        `${ambiguous} in "${column.title}"`,
        (examples) => `Numbers such as ${examples} are read with a thousands separator.`,
      );
    else if (ambiguous !== undefined)
      this.report.collect(
        'assumed',
        `${ambiguous} in "${column.title}"`,
        (examples) => `Numbers such as ${examples} are read with a decimal sign.`,
      );
    const doubtful = isDiskSize(field) && ambiguous === undefined && this.#cellsOf(column).find(mayBeList);
    if (doubtful)
      this.report.collect(
        'assumed',
        `${cellText(doubtful)} in "${column.title}"`,
        (examples) =>
          `Cells such as ${examples} are read as one size. If they list several disks, put + between the sizes.`,
      );
    const example = this.#cellsOf(column).find(
      (cell) => numberOf(cell, field, format) === undefined && !/^[-–—]*$/.test(cellText(cell)),
    );
    if (example === undefined) return;
    const advice = cellText(example).startsWith('##')
      ? 'If a column is too narrow in Excel, widen it and save the file again.'
      : 'These cells are not read.';
    this.report.add(
      'missing',
      column.title,
      `The column ${column.title} of ${this.#place} has cells without a usable number, for example ${cellText(example)}. ${advice}`,
    );
  }

  #reportColumns(): void {
    const { kind, sheet, headers, columns } = this.table;
    const main: string[] = [];
    const additional: string[] = [];
    for (const [name, [column, ...others]] of columns) {
      const { title, usual, isCount } = this.#fields[name] ?? {};
      if (!column) continue;
      const unit = column.unit ? undefined : this.#formats.get(column)?.unit;
      if (title !== undefined) main.push(`${title} from "${column.title}"${unit ? ` in ${unit}` : ''}`);
      additional.push(...(title === undefined ? [column, ...others] : others).map((one) => one.title));
      for (const other of usual || isCount ? others : []) this.#reportConflictingColumn(name, column, other);
    }
    const used = new Set([...columns.values()].flat());
    const isList = kind === 'machines' || kind === 'hosts';
    const unused = isList ? headers.filter((one) => !used.has(one) && one.title !== '') : [];
    const relevant = unused.filter((one) => this.#looksRelevant(one));
    const notRead = [...new Set([...relevant, ...unused])].map(({ title }) => title);
    const named = Math.max(maxUnread.any, Math.min(relevant.length, maxUnread.relevant));
    const sentences = [
      `Columns of ${isWorkbook(sheet) ? sheet.name : sheet.file}: ${main.join(', ')}.`,
      ...(additional.length > 0 ? [`Also read: ${formatSome(additional, 5)}.`] : []),
      ...(notRead.length > 0 ? [`Not read: ${formatSome(notRead, named)}.`] : []),
    ];
    this.report.add('assumed', 'columns', sentences.join(' '));
    if (kind === 'machines') for (const column of unused) this.#reportQuantity(column);
    if (kind === 'machines' && !this.tool)
      for (const { title } of relevant)
        this.report.collect(
          'left_out',
          title,
          (names) =>
            `Columns of ${this.#place} that seem to be about processors, memory or storage, but are not read: ${names}. If one should count, call it "vCPU", "Memory (GB)" or "Disk 1 (GB)", with its own unit.`,
        );
    if (sheet.hidden)
      this.report.add(
        'assumed',
        sheet.name,
        `A filter hides ${countOf(sheet.hidden, 'row')} of ${sheet.name} in ${sheet.file}: they count, too. To leave them out, copy the visible rows to a new workbook.`,
      );
  }

  /** Checks whether a column has numbers that seem to be about processors, memory or storage. */
  #looksRelevant({ key, unit, index }: Column): boolean {
    const hasNumbers = (): boolean => this.table.sheet.rows.some((row) => numberInCell(row[index], '.', undefined));
    return (unit !== undefined || relevantColumn.test(key)) && hasNumbers();
  }

  /** Reports a column that is not read if it can multiply the totals. */
  #reportQuantity(column: Column): void {
    if (!columnKeys(quantityColumns).includes(column.key)) return;
    if (this.#cellsOf(column).some((cell) => (numberInCell(cell, '.', undefined) ?? 0) > 1))
      this.report.add(
        'left_out',
        column.title,
        `The column ${column.title} of ${this.#place} is not read: each row counts as one virtual machine. If a row stands for several, give each its own row.`,
      );
  }

  /** Reports a second column for a field if its numbers differ by more than rounding. */
  #reportConflictingColumn(name: string, taken: Column, rival: Column): void {
    const differs = this.table.sheet.rows.some((cells) => {
      const [a, b] = [taken, rival].map((column) => this.#numberAt(cells, name, column));
      return a !== undefined && b !== undefined && Math.abs(a - b) > a / 20;
    });
    if (!differs) return;
    const what = this.#fields[name]?.title ?? name;
    const text =
      taken.title === rival.title
        ? `Several columns of ${this.#place} are called ${taken.title}, and they differ: only the first counts.`
        : `The columns ${taken.title} and ${rival.title} of ${this.#place} can both be the ${what}, and they differ: ${taken.title} counts. To take the other one, delete or rename it.`;
    const isDisk = name === 'storage' || what === 'disk';
    const advice = isDisk
      ? ' If they are separate disks, call them "Disk 1 (GB)", "Disk 2 (GB)" and so on, with their unit.'
      : '';
    this.report.add('assumed', rival.title, `${text}${advice}`);
  }
}
