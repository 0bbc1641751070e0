/** Compact tables for the hundreds of thousands of values of a run. */

/** Rows of a block, a power of two. A block of the widest table is small enough that the system does not map and unmap it separately. */
const blockBits = 10;

export const rowsInBlock = 1 << blockBits;

/** Two or four bytes for each number. */
type Block = Uint16Array | Int32Array;

const noRows: Block = new Uint16Array(0);

const maxInTwoBytes = 0xffff;

const maxInFour = 0x7fffffff;

/**
 * A table of whole numbers from 0 on that only grows at its end. It keeps its numbers outside the heap, in blocks:
 * the garbage collector neither follows nor copies them, and a growing table does not move them. Numbers have two
 * bytes until one needs four, because every allocation outside the heap brings the next collection closer. It is a
 * class so that all tables have one shape.
 */
export class NumberTable {
  readonly #width: number;
  #blocks: Block[] = [];
  #last = noRows;
  /** Position of the last row in its block. */
  #row = 0;
  #length = 0;
  /** The largest number that fits into a row now. */
  #max = maxInTwoBytes;

  /** `width` is the number of columns. */
  constructor(width: number) {
    this.#width = width;
  }

  /** Number of rows. */
  get length(): number {
    return this.#length;
  }

  /** Adds a row of zeros, which `put` fills. `bits` has every bit that any number of the row needs. */
  add(bits: number): void {
    if (bits > this.#max) this.#widen();
    this.#row += this.#width;
    if (this.#row >= this.#last.length) this.#addBlock();
    this.#length += 1;
  }

  /** Writes a number into the last row. */
  put(column: number, value: number): void {
    this.#last[this.#row + column] = value;
  }

  /** Returns a number of a row, both counted from 0; undefined if there is no such row. */
  at(row: number, column: number): number | undefined {
    if (row >= this.#length) return undefined;
    return this.#blocks[row >> blockBits]?.[(row & (rowsInBlock - 1)) * this.#width + column];
  }

  /** Returns the last row with a number in a column whose numbers never decrease; undefined if there is none. */
  find(column: number, value: number): number | undefined {
    const row = countWhile(this.#length, (one) => (this.at(one, column) ?? 0) <= value) - 1;
    return row >= 0 && this.at(row, column) === value ? row : undefined;
  }

  #addBlock(): void {
    const size = rowsInBlock * this.#width;
    this.#last = this.#max > maxInTwoBytes ? new Int32Array(size) : new Uint16Array(size);
    this.#blocks.push(this.#last);
    this.#row = 0;
  }

  #widen(): void {
    this.#max = maxInFour;
    this.#blocks = this.#blocks.map((block) => Int32Array.from(block));
    this.#last = this.#blocks.at(-1) ?? noRows;
  }
}

/**
 * A list of objects that only grows at its end, in blocks of equal length: a single long array would be copied again
 * and again as it grows.
 */
export class ObjectList<T> {
  readonly #blocks: T[][] = [];
  #last: T[] = [];

  push(one: T): void {
    if (this.#blocks.length === 0 || this.#last.length === rowsInBlock) this.#blocks.push((this.#last = []));
    this.#last.push(one);
  }

  /** Returns the object at an index, from 0; undefined if there is none. */
  at(place: number): T | undefined {
    return this.#blocks[place >> blockBits]?.[place & (rowsInBlock - 1)];
  }
}

/** Interns values: each distinct value gets a number. Values are equal as in a Map. */
export class InternTable<T> {
  readonly #numbers = new Map<T, number>();
  readonly #values: T[] = [];

  /** Returns the number of a value, the same each time. */
  numberOf(value: T): number {
    const known = this.#numbers.get(value);
    if (known !== undefined) return known;
    const number = this.add(value);
    this.#numbers.set(value, number);
    return number;
  }

  /** Adds a value that is not looked up again; returns its number. */
  add(value: T): number {
    return this.#values.push(value) - 1;
  }

  /** Returns the value of a number; undefined if there is none. */
  valueOf(number: number | undefined): T | undefined {
    return number === undefined ? undefined : this.#values[number];
  }
}

/** Checks whether an array is sorted. Most arrays of a run are, and sorting copies them even then. */
export function isInOrder<T>(row: readonly T[], order: (left: T, right: T) => number): boolean {
  if (row.length < 2) return true;
  let last: T | undefined;
  for (const one of row) {
    if (last !== undefined && order(last, one) > 0) return false;
    last = one;
  }
  return true;
}

/**
 * Returns how many positions from the beginning pass the test; after the first that fails, all have to fail. Time:
 * logarithmic in the length.
 */
export function countWhile(length: number, isTrueAt: (place: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isTrueAt(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
