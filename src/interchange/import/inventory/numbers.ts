/** Reads the numbers in a column of a table, with the separators of any language, and finds out their unit. */
import type { Cell } from '../read/csv';
import { unitNamed, inventoryUnits, type InventoryUnit, type UsualRange } from './columns';

export type DecimalSign = '.' | ',';

/** The number in a cell, and the unit that someone typed after it. */
interface Amount {
  readonly digits: string | number;
  readonly unit: InventoryUnit | undefined;
}

/** Drops a last remark without figures, as in `256G (USB)` and `2 CPU(s)`. A unit in parentheses stays. */
export function withoutRemark(text: string): string {
  return text.replace(
    / ?\(([^\d()]+)\)$/,
    (_, remark: string) => remark.split(' ').find((word) => word.length > 1 && unitNamed(word)) ?? '',
  );
}

function amountIn(cell: Cell): Amount | undefined {
  if (typeof cell !== 'string') return typeof cell === 'number' ? { digits: cell, unit: undefined } : undefined;
  // Most cells are plain whole numbers, and a large table has millions.
  if (/^\d+$/.test(cell)) return { digits: Number(cell), unit: undefined };
  const text = withoutRemark(cell.normalize('NFKC').trim()).replace(/[\s'’]/g, '');
  const [, digits, word = ''] = /^\+?([.,]?\d[\d.,]*(?:E[+-]?\d+)?)([A-Z]*)$/i.exec(text) ?? [];
  const unit = /^[Bo]$/.test(word) ? 'bytes' : unitNamed(word);
  const isKnown = word === '' || unit !== undefined || /^(?:v?CPU|core)s?$/i.test(word);
  return digits !== undefined && isKnown ? { digits, unit } : undefined;
}

/** `1,200` and `2.048` have two meanings. */
const ambiguous = /^[1-9]\d{0,2}([.,])\d{3}$/;

const otherSign = (sign: string): DecimalSign => (sign === '.' ? ',' : '.');

/** Returns the decimal sign that a number shows by itself: `80.5`, `1,200.5` and `1,048,576` all show a point. */
function signShownBy(digits: string | number): DecimalSign | undefined {
  if (typeof digits === 'number' || ambiguous.test(digits)) return undefined;
  const signs = digits.match(/[.,]/g) ?? [];
  const last = signs.at(-1);
  if (last === undefined) return undefined;
  const isRepeated = signs.length > 1 && signs[0] === last;
  return (last === '.') === isRepeated ? ',' : '.';
}

function valueOf(digits: string | number, decimal: DecimalSign): number {
  if (typeof digits === 'number') return digits;
  const sign = signShownBy(digits) ?? decimal;
  const [whole = '', fraction] = digits.split(sign);
  // Without this, a date or an IP address would be a number.
  if (!/^(?:\d*|\d{1,3}(?:[.,]\d{2,3})*[.,]\d{3}|\dE.*)$/i.test(whole)) return NaN;
  return Number(`${whole.replace(/[.,]/g, '')}${fraction === undefined ? '' : `.${fraction}`}`);
}

/** Reads a number without decimals, such as one of bytes: `1,200` is 1200. NaN for any other text. */
export function wholeNumberIn(text: string): number {
  const digits = amountIn(text)?.digits ?? NaN;
  const thousandsSign = ambiguous.exec(String(digits))?.[1] ?? ',';
  return valueOf(digits, otherSign(thousandsSign));
}

/** TB is never guessed, because small numbers are more often a count. */
const guessedUnits = inventoryUnits.filter((unit) => unit !== 'TB');

const bytesIn = (unit: InventoryUnit): number => 1024 ** inventoryUnits.indexOf(unit);

/** Returns the candidates under which the most values are in the usual range. */
function mostPlausible<T>(
  candidates: readonly T[],
  [min, max]: UsualRange,
  valuesOf: (candidate: T) => readonly number[],
): readonly T[] {
  const counts = candidates.map((one) => valuesOf(one).filter((value) => value >= min && value <= max).length);
  return candidates.filter((_, index) => counts[index] === Math.max(...counts));
}

/** The numbers of one column. */
export class NumberColumn {
  readonly #amounts: readonly Amount[];
  /** The first number whose separator has two meanings. */
  readonly ambiguous: string | undefined;

  /** `unit`: the one that the header or the tool states. */
  constructor(
    cells: readonly Cell[],
    private readonly unit: InventoryUnit | undefined,
  ) {
    this.#amounts = cells.flatMap((cell) => amountIn(cell) ?? []);
    this.ambiguous = this.#amounts.find(isAmbiguous)?.digits.toString();
  }

  /** The decimal sign that the column shows. Numbers of MB and smaller units are whole, so their separator is between thousands. */
  get shownSign(): DecimalSign | undefined {
    for (const { digits } of this.#amounts) {
      const sign = signShownBy(digits);
      if (sign && !Number.isNaN(valueOf(digits, sign))) return sign;
    }
    const isWhole = (unit: InventoryUnit | undefined): boolean => unit !== undefined && bytesIn(unit) <= bytesIn('MB');
    return this.#amounts.some((one) => isAmbiguous(one) && isWhole(one.unit ?? this.unit))
      ? this.signIfThousands
      : undefined;
  }

  /** The decimal sign if the ambiguous separators are between thousands. */
  get signIfThousands(): DecimalSign {
    return otherSign(ambiguous.exec(this.ambiguous ?? '')?.[1] ?? ',');
  }

  /** Returns the decimal signs with which the ambiguous numbers are plausible sizes: one, or both. */
  plausibleSigns(usual: UsualRange, unit: InventoryUnit): readonly DecimalSign[] {
    const amounts = this.#amounts.filter(isAmbiguous);
    return mostPlausible(['.', ','] as const, usual, (sign) =>
      amounts.map((one) => valueOf(one.digits, sign) * bytesIn(one.unit ?? unit)),
    );
  }

  /** Returns the units with which the numbers that have none are plausible sizes; none if all have their own. */
  plausibleUnits(usual: UsualRange, decimal: DecimalSign): readonly InventoryUnit[] {
    const values = this.#amounts
      .flatMap(({ digits, unit }) => (unit ? [] : valueOf(digits, decimal)))
      .filter((value) => value > 0);
    return values.length === 0
      ? []
      : mostPlausible(guessedUnits, usual, (unit) => values.map((value) => value * bytesIn(unit)));
  }
}

function isAmbiguous({ digits }: Amount): boolean {
  return typeof digits === 'string' && ambiguous.test(digits);
}

/** Returns any number in a cell, in bytes if it is a size, which `unit` says. NaN for a text. */
export function figureInCell(cell: Cell, decimal: DecimalSign, unit: InventoryUnit | undefined): number {
  const isNegative = typeof cell === 'string' && /^[-\u2212]/.test(cell);
  const amount = amountIn(isNegative ? cell.slice(1) : cell);
  if (!amount) return NaN;
  return (isNegative ? -1 : 1) * valueOf(amount.digits, decimal) * (unit ? bytesIn(amount.unit ?? unit) : 1);
}

/** Returns the same, but undefined for a text, and for a number that is negative or too large to calculate with. */
export function numberInCell(cell: Cell, decimal: DecimalSign, unit: InventoryUnit | undefined): number | undefined {
  const value = figureInCell(cell, decimal, unit);
  return value >= 0 && value <= Number.MAX_SAFE_INTEGER ? value : undefined;
}
