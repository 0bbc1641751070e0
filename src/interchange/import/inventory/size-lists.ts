/** Decides whether the cells in a column of disk sizes are numbers, such as `1,200`, or lists of them, such as `80,2000`. */
import type { DiskCommas } from '../../../util/disk-commas';
import type { Cell } from '../read/csv';
import { possibleFigures } from '../unusable';
import { deviceColumns, deviceCounts, deviceLabels, inventoryFields, type InventoryUnit } from './columns';
import { figureInCell, NumberColumn, withoutRemark, type DecimalSign } from './numbers';
import { cellText, unreadColumns, type Column, type InventorySheet } from './sheets';
import { diskWords } from './size-columns';

const comma = /,/;

/** What can be between two sizes. Those that can also be inside a number come last. */
const separators = [/[;|&\r\n]|(?<!\dE)\+|\//i, /,\s/, /(?<=[\dA-Z])[ \t]+(?=\d)/i, comma];

const amount = /^(?!0\d)\d[\d.,'’\s]*(?:[KMGT](?:i?B|o)?)?$/i;

const isAmount = (text: string): boolean => amount.test(withoutRemark(text));

/** Equal disks, as in `2x 450 GB` and `450 GB x 2`. */
const multiples = [/^(?<count>[1-9]\d?)\s*[x×*]\s*(?<size>\d.*)$/i, /^(?<size>\d.*?)\s*[x×*]\s*(?<count>[1-9]\d?)$/i];

/** Returns a size for each disk of a multiple; undefined for any other cell. */
function equalDisksIn(cell: Cell): readonly string[] | undefined {
  if (typeof cell !== 'string') return undefined;
  const { count, size = '' } = multiples.map((pattern) => pattern.exec(cell)?.groups).find(Boolean) ?? {};
  return isAmount(size) ? Array.from({ length: Number(count) }, () => size) : undefined;
}

/** A date is not a list, and neither is `1,5 TB`. */
const singleValue = /^\d\d?\/\d\d?\/(?:19|20)\d\d$|^\d\d?,\d\d?\s*T[A-Z]*$/i;

/** A number as it is written with each decimal sign. India has groups of two digits. */
const formats: Readonly<Record<DecimalSign, RegExp>> = {
  '.': /^(?:\d+|\d{1,3}(?:[,'’\p{Zs}]\d{3})+|\d\d?(?:,\d\d)+,\d{3})(?:\.\d+)?\s*[A-Z%]*$/iu,
  ',': /^(?:\d+|\d{1,3}(?:[.'’\p{Zs}]\d{3})+)(?:,\d+)?\s*[A-Z%]*$/iu,
};

const isNumber = (text: string): boolean => formats['.'].test(text) || formats[','].test(text);

const { usual } = inventoryFields.disks.size;

function itemsIn(text: string, separator: RegExp): readonly string[] {
  return text.split(separator).flatMap((item) => item.trim() || []);
}

/** Returns the sizes in a cell; undefined if it cannot be a list with this separator. */
function listIn(cell: Cell, separator: RegExp): readonly string[] | undefined {
  if (typeof cell !== 'string' || !separator.test(cell) || singleValue.test(cell)) return undefined;
  const items = itemsIn(cell.replace(/^[{[(](.*)[}\])]$/s, '$1'), separator);
  return items.length > 0 && items.every((item) => isAmount(item) || equalDisksIn(item)) ? items : undefined;
}

export const mayBeList = (cell: Cell): boolean =>
  separators.some((separator) => listIn(cell, separator)) || equalDisksIn(cell) !== undefined;

/** Returns the sizes that a cell has if its commas separate them. */
export const commaListIn = (cell: Cell): readonly string[] | undefined => listIn(cell, comma);

/** In these columns, `10,20` is never one number. */
const hasLabels = ({ key, unit }: Column): boolean =>
  !unit && (deviceColumns.adapter.test(key) || deviceLabels.disk.test(key.replace(/s$/, '')));

/** Checks whether a column has numbers that can only be read with a decimal comma. */
export function hasDecimalCommas({ sheet }: InventorySheet, column: Column): boolean {
  const texts = sheet.rows.map((row) => cellText(row[column.index])).filter((text) => /^\d/.test(text));
  return (
    !hasLabels(column) &&
    texts.every((text) => formats[','].test(text)) &&
    !texts.every((text) => formats['.'].test(text))
  );
}

/** Values that describe a disk, whatever their column is called. */
const diskDetail = /^(?:dynamic|fixed|differencing|thin|thick|[a-z]:)/i;

/** The sizes in each row of a column. */
type Sizes = readonly (readonly Cell[])[];

/** Splits the cells of a column of disk sizes. */
export class SizeLists {
  /** `statedUnit`: that of the header or the tool. */
  constructor(
    private readonly table: InventorySheet,
    private readonly column: Column,
    private readonly statedUnit: InventoryUnit | undefined,
  ) {}

  /** Returns the sizes of each row; undefined if the column holds no lists. */
  read(commas: DiskCommas | undefined): Sizes | undefined {
    const unsplit: Sizes = this.table.sheet.rows.map((row) => [row[this.column.index]]);
    let sizes = unsplit;
    for (const separator of separators) {
      if (!sizes.some((cells) => cells.some((cell) => listIn(cell, separator)))) continue;
      const split = sizes.map((cells) => cells.flatMap((cell): readonly Cell[] => listIn(cell, separator) ?? [cell]));
      if (this.#areLists(sizes.flat(), split, separator, separator === comma ? commas : undefined)) sizes = split;
    }
    if (sizes.some((cells) => cells.some(equalDisksIn)))
      sizes = sizes.map((cells) => cells.flatMap((cell): readonly Cell[] => equalDisksIn(cell) ?? [cell]));
    return sizes === unsplit ? undefined : sizes;
  }

  #areLists(cells: readonly Cell[], split: Sizes, separator: RegExp, chosen: DiskCommas | undefined): boolean {
    const texts = cells
      .filter((cell) => typeof cell === 'string')
      .map(cellText)
      .filter((text) => isNumber(text) || listIn(text, separator));
    if (chosen === 'decimal' && texts.every(isNumber)) return false;
    const unit =
      this.statedUnit ??
      new NumberColumn(
        cells.filter((cell) => !mayBeList(cell)),
        undefined,
      ).plausibleUnits(usual, '.')[0];
    const isPossible = (text: string, sign: DecimalSign): boolean =>
      !listIn(text, separator) || figureInCell(text, sign, unit ?? 'bytes') <= possibleFigures.storage[1];
    const fits = (sign: DecimalSign): boolean =>
      texts.every((text) => formats[sign].test(text) && isPossible(text, sign));
    if (!fits('.') && !fits(',')) return true;
    const listed = texts.flatMap((text) => listIn(text, separator) ?? []);
    const isSmall = (size: string): boolean => figureInCell(size, '.', unit ?? 'GB') < usual[0];
    // 102,400 MB are not two disks.
    if (fits('.') && listed.every(isSmall)) return false;
    if (chosen === 'list') return true;
    // Lists of datastores also appear beside a total, such as 1,200.
    const mayBeTotal = fits('.') && listed.some(isSmall);
    const neighbors = this.table.headers.filter((other) => other !== this.column);
    // The number of disks also appears beside their total, such as 1,200.
    const counts = listed.some(isSmall)
      ? []
      : neighbors.filter(({ key, unit }) => !unit && deviceCounts.disk.test(key));
    return (
      counts.some((other) => this.#hasSameCounts(split, other, Number)) ||
      neighbors
        .filter((other) => !mayBeTotal || this.#describesDisks(other))
        .some((other) => this.#listsSameDisks(split, other, separator))
    );
  }

  #describesDisks({ index }: Column): boolean {
    return this.table.sheet.rows
      .map((row) => cellText(row[index]))
      .some((text) => diskDetail.test(text) || deviceLabels.diskCell.test(text));
  }

  #listsSameDisks(split: Sizes, other: Column, separator: RegExp): boolean {
    const delimiters = [/[,;|+\n]/, ...(separator === comma ? [] : [/\s/])];
    const hasSameCounts = delimiters.some((between) =>
      this.#hasSameCounts(split, other, (text) => itemsIn(text, between).length),
    );
    if (!hasSameCounts) return false;
    const texts = this.table.sheet.rows.flatMap((row) => cellText(row[other.index]) || []);
    if (deviceColumns.adapter.test(other.key) || (texts.every(isNumber) && !hasLabels(other))) return false;
    if (deviceColumns.disk.test(other.key) || diskWords.test(other.key)) return true;
    if (this.#describesDisks(other)) return true;
    // Any other column can have notes or names of people, which have spaces.
    const isAdjacent = Math.abs(other.index - this.column.index) === 1;
    return isAdjacent && unreadColumns(this.table).includes(other) && texts.every((text) => /^\p{L}\S*$/u.test(text));
  }

  #hasSameCounts(split: Sizes, { index }: Column, countIn: (text: string) => number): boolean {
    let hasSeveral = false;
    for (const [row, sizes] of split.entries()) {
      const text = cellText(this.table.sheet.rows[row]?.[index]);
      if (text === '' || !/^\d/.test(cellText(sizes[0]))) continue;
      if (Math.max(1, countIn(text)) !== sizes.length) return false;
      hasSeveral ||= sizes.length > 1;
    }
    return hasSeveral;
  }
}
