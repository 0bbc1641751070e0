/** A cell, by its positions in the table as it came. */
export interface CellAt {
  readonly row: number;
  readonly column: number;
}

/** Keys that are held down with another. */
export interface ModifierKeys {
  readonly ctrl: boolean;
  readonly shift: boolean;
}

/** What keys move through. */
export interface GridCells {
  /** Rows that are shown, in their order. */
  readonly rows: readonly number[];
  readonly columns: number;
  readonly selected: CellAt | undefined;
  readonly isFailure: (cell: CellAt) => boolean;
}

/** Rows that Page Up and Page Down go by. */
const page = 20;

const steps: Readonly<Record<string, readonly [rows: number, columns: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  PageUp: [-page, 0],
  PageDown: [page, 0],
  Home: [0, -Infinity],
  End: [0, Infinity],
};

function within(value: number, count: number): number {
  return Math.max(0, Math.min(count - 1, value));
}

/** The next cell with a failure, or the one before; after the last comes the first. */
function nextFailure({ rows, columns, isFailure }: GridCells, from: CellAt, by: 1 | -1): CellAt | undefined {
  const count = rows.length * columns;
  const start = rows.indexOf(from.row) * columns + from.column;
  for (let step = 1; step <= count; step += 1) {
    const place = (start + by * step + 2 * count) % count;
    const cell = { row: rows[Math.floor(place / columns)] ?? 0, column: place % columns };
    if (isFailure(cell)) return cell;
  }
  return undefined;
}

/** Where a key leads to; undefined for a key that leads nowhere. */
export function cellAfter(cells: GridCells, key: string, held: ModifierKeys): CellAt | undefined {
  const { rows, columns, selected, isFailure } = cells;
  if (rows.length === 0 || columns === 0) return undefined;
  const from = selected ?? { row: rows[0] ?? 0, column: 0 };
  if (key.toLowerCase() === 'f' && !held.ctrl) {
    if (!selected && isFailure(from)) return from;
    return nextFailure(cells, from, held.shift ? -1 : 1);
  }
  const step = steps[key];
  if (!step) return undefined;
  if (!selected) return from;
  const [down, right] = held.ctrl && step[0] === 0 ? [step[1], step[1]] : step;
  const place = within(Math.max(0, rows.indexOf(from.row)) + down, rows.length);
  return { row: rows[place] ?? 0, column: within(from.column + right, columns) };
}
