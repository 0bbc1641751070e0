/** A table of results with one selected cell, and its keyboard navigation. */
import type { ComponentChildren, VNode } from 'preact';
import { cellOfEvent, GridTable, type CellAt, type CellProps } from './GridTable';
import { letterOfKey } from './keys';

export type { CellAt };

/** In px. */
export interface GridSize {
  /** The widths of the names of the rows, and of each other column. */
  readonly name: number;
  readonly column: number;
  /** The heights of the head, and of each other row. */
  readonly head: number;
  readonly row: number;
}

/** The content and style of a cell. */
export interface GridCell {
  /** Class of the cell. */
  readonly tone: string;
  readonly title?: string;
  readonly content: ComponentChildren;
}

export interface GridProps {
  /** Prefix of the ids of the cells, which is unique in the document. */
  readonly id: string;
  /** Name of the table, and of its first column. */
  readonly label: string;
  readonly corner: ComponentChildren;
  readonly size: GridSize;
  /** Rows by their numbers, and headings between them. */
  readonly lines: readonly (number | string)[];
  readonly columns: readonly string[];
  readonly headOf: (row: number) => { readonly title: string; readonly content: ComponentChildren };
  readonly cellOf: (cell: CellAt) => GridCell;
  readonly selected: CellAt | undefined;
  readonly isFailure: (cell: CellAt) => boolean;
  readonly onSelect: (cell: CellAt) => void;
  /** Called for a double click or Enter on a cell. */
  readonly onOpen: (cell: CellAt) => void;
}

export function Grid(props: GridProps): VNode {
  const { label, corner, size, lines, columns: heads, headOf, cellOf, selected, isFailure, onSelect, onOpen } = props;
  const keys = (event: KeyboardEvent): void => {
    if (event.altKey) return;
    const { key, ctrlKey, metaKey, shiftKey } = event;
    if ((key === 'Enter' || key === ' ') && selected) onOpen(selected);
    else {
      const numbers = lines.filter((line) => typeof line === 'number');
      const cells: GridCells = { rows: numbers, columns: heads.length, selected, isFailure };
      const next = cellAfter(cells, letterOfKey(event) ?? key, { ctrl: ctrlKey || metaKey, shift: shiftKey });
      if (!next) return;
      onSelect(next);
    }
    event.preventDefault();
  };
  const act = (event: MouseEvent, then: (cell: CellAt) => void): void => {
    const cell = cellOfEvent(event);
    if (cell) then(cell);
  };
  const columnHead = (column: number): CellProps => {
    const name = heads[column];
    if (name === undefined) return { class: 'corner', children: corner };
    return { class: selected?.column === column ? 'along' : undefined, title: name, children: <span>{name}</span> };
  };
  const bodyCell = ({ row, column }: CellAt): CellProps => {
    const isInRow = selected?.row === row;
    const { tone, title, content } =
      column < 0 ? { ...headOf(row), tone: isInRow ? 'along' : undefined } : cellOf({ row, column });
    return {
      class: tone,
      title,
      children: content,
      'aria-selected': column < 0 ? undefined : isInRow && selected.column === column,
    };
  };

  return (
    <GridTable
      id={props.id}
      table={{
        'aria-label': label,
        onKeyDown: keys,
        onClick: (event) => act(event, onSelect),
        onDblClick: (event) => act(event, onOpen),
      }}
      widthsIn={() => [size.name, ...heads.map(() => size.column)]}
      heights={size}
      firstColumn={-1}
      lines={lines}
      headOf={columnHead}
      cellOf={bodyCell}
      active={selected}
    />
  );
}

/** The modifier keys that are pressed. */
interface ModifierKeys {
  readonly ctrl: boolean;
  readonly shift: boolean;
}

/** The cells that the keyboard can select. */
interface GridCells {
  /** Rows that are shown, in their order. */
  readonly rows: readonly number[];
  readonly columns: number;
  readonly selected: CellAt | undefined;
  readonly isFailure: (cell: CellAt) => boolean;
}

/** Number of rows that Page Up and Page Down skip. */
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

/** Returns the cell that a key selects; undefined for any other key. */
export function cellAfter(cells: GridCells, key: string, modifiers: ModifierKeys): CellAt | undefined {
  const { rows, columns, selected, isFailure } = cells;
  if (rows.length === 0 || columns === 0) return undefined;
  const from = selected ?? { row: rows[0] ?? 0, column: 0 };
  if (key.toLowerCase() === 'f' && !modifiers.ctrl) {
    if (!selected && isFailure(from)) return from;
    return nextFailure(cells, from, modifiers.shift ? -1 : 1);
  }
  const step = steps[key];
  if (!step) return undefined;
  if (!selected) return from;
  const [down, right] = modifiers.ctrl && step[0] === 0 ? [step[1], step[1]] : step;
  const place = within(Math.max(0, rows.indexOf(from.row)) + down, rows.length);
  return { row: rows[place] ?? 0, column: within(from.column + right, columns) };
}
