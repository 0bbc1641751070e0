/** A table of results that draws only its visible cells, and its keyboard navigation. */
import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { useViewport } from './measure';
import { letterOfKey } from './keys';
import './grid.css';

/** Height of a row and width of a narrow table in px, as in grid.css; number of rows and columns drawn outside the view. */
const sizes = { row: 32, narrow: 640, beyond: 4 } as const;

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
  /** Widths of the columns and of the names of the rows, and the height of the head, px. */
  readonly size: { readonly column: number; readonly name: number; readonly narrowName: number; readonly head: number };
  /** Rows by their numbers, and headings between them. */
  readonly lines: readonly (number | string)[];
  readonly columns: readonly { readonly name: string; readonly detail?: string }[];
  readonly headOf: (row: number) => { readonly title: string; readonly content: ComponentChildren };
  readonly cellOf: (cell: CellAt) => GridCell;
  readonly selected: CellAt | undefined;
  readonly isFailure: (cell: CellAt) => boolean;
  readonly onSelect: (cell: CellAt) => void;
  /** Called for a double click or Enter on a cell. */
  readonly onOpen: (cell: CellAt) => void;
}

interface Span {
  readonly first: number;
  readonly last: number;
}

/** Returns the visible rows or columns, with some more on both sides. */
function spanOf(start: number, length: number, size: number, count: number): Span {
  const first = Math.max(0, Math.floor(start / size) - sizes.beyond);
  return { first: Math.min(first, count), last: Math.min(count, Math.ceil((start + length) / size) + sizes.beyond) };
}

function indices({ first, last }: Span): readonly number[] {
  return Array.from({ length: Math.max(0, last - first) }, (_, offset) => first + offset);
}

function cellId(table: string, { row, column }: CellAt): string {
  return `${table}-${row}-${column}`;
}

interface CellProps extends GridCell {
  readonly id: string;
  readonly at: CellAt;
  readonly selected: boolean;
}

function Cell({ id, at, tone, title, content, selected }: CellProps): VNode {
  return (
    <td
      id={id}
      class={tone}
      title={title}
      aria-colindex={at.column + 2}
      aria-selected={selected}
      data-row={at.row}
      data-column={at.column}
    >
      {content}
    </td>
  );
}

/** Keeps the space of rows that are not drawn. */
function Gap({ columns }: { readonly columns: number }): VNode | null {
  return columns > 0 ? <td class="gap" aria-hidden="true" /> : null;
}

function cellIn(target: EventTarget | null): CellAt | undefined {
  const cell = target instanceof Element ? target.closest('[data-column]') : null;
  if (!(cell instanceof HTMLElement)) return undefined;
  return { row: Number(cell.dataset['row']), column: Number(cell.dataset['column']) };
}

/** Draws the visible part of a table. The heads of rows and columns stay in view. */
export function Grid(props: GridProps): VNode {
  const { label, corner, size, lines, columns: heads, headOf, cellOf, selected, isFailure, onSelect, onOpen } = props;
  const scroller = useRef<HTMLDivElement>(null);
  const seen = useViewport(scroller);
  const isTight = seen.width < Math.min(sizes.narrow, size.name + heads.length * size.column);
  const name = seen.width > 0 && isTight ? size.narrowName : size.name;
  const rows = spanOf(seen.top, seen.height - size.head, sizes.row, lines.length);
  const columns = spanOf(seen.left, seen.width - name, size.column, heads.length);
  const after = heads.length - columns.last;

  const place = selected ? lines.indexOf(selected.row) : -1;
  useEffect(() => {
    const here = scroller.current;
    if (!here || !selected || place < 0) return;
    const [top, left] = [place * sizes.row, selected.column * size.column];
    const [height, width] = [here.clientHeight - size.head, here.clientWidth - name];
    if (top < here.scrollTop) here.scrollTop = top;
    else if (top + sizes.row > here.scrollTop + height) here.scrollTop = top + sizes.row - height;
    if (left < here.scrollLeft) here.scrollLeft = left;
    else if (left + size.column > here.scrollLeft + width) here.scrollLeft = left + size.column - width;
  }, [place, selected?.column, name]);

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
    const cell = cellIn(event.target);
    if (cell) then(cell);
  };
  const drawnColumns = 1 + columns.last - columns.first + Number(columns.first > 0) + Number(after > 0);
  const isDrawn = selected && rows.first <= place && place < rows.last;
  const width = name + heads.length * size.column;

  return (
    <div ref={scroller} class="grid-scroll">
      <table
        class="grid"
        role="grid"
        tabIndex={0}
        aria-label={label}
        aria-rowcount={lines.length + 1}
        aria-colcount={heads.length + 1}
        aria-activedescendant={isDrawn ? cellId(props.id, selected) : undefined}
        style={{ width: `${width}px` }}
        onKeyDown={keys}
        onClick={(event) => act(event, onSelect)}
        onDblClick={(event) => act(event, onOpen)}
      >
        <colgroup>
          <col style={{ width: `${name}px` }} />
          {columns.first > 0 && <col style={{ width: `${columns.first * size.column}px` }} />}
          {indices(columns).map((column) => (
            <col key={column} style={{ width: `${size.column}px` }} />
          ))}
          {after > 0 && <col style={{ width: `${after * size.column}px` }} />}
        </colgroup>
        <thead>
          <tr aria-rowindex={1} style={{ height: `${size.head}px` }}>
            <th scope="col" class="corner" aria-colindex={1}>
              {corner}
            </th>
            <Gap columns={columns.first} />
            {indices(columns).map((column) => {
              const { name: text = '', detail } = heads[column] ?? {};
              return (
                <th
                  key={column}
                  scope="col"
                  aria-colindex={column + 2}
                  class={selected?.column === column ? 'along' : undefined}
                  title={detail === undefined ? text : `${text}, ${detail}`}
                >
                  {text}
                  {detail !== undefined && <span class="quiet">{detail}</span>}
                </th>
              );
            })}
            <Gap columns={after} />
          </tr>
        </thead>
        <tbody>
          {rows.first > 0 && <tr class="gap" aria-hidden="true" style={{ height: `${rows.first * sizes.row}px` }} />}
          {indices(rows).map((index) => {
            const row = lines[index] ?? '';
            if (typeof row === 'string') {
              return (
                <tr key={row} class="heading" aria-rowindex={index + 2}>
                  <th scope="rowgroup" aria-colindex={1} colSpan={drawnColumns}>
                    <span>{row}</span>
                  </th>
                </tr>
              );
            }
            const { title, content } = headOf(row);
            return (
              <tr key={row} aria-rowindex={index + 2}>
                <th scope="row" aria-colindex={1} class={selected?.row === row ? 'along' : undefined} title={title}>
                  {content}
                </th>
                <Gap columns={columns.first} />
                {indices(columns).map((column) => (
                  <Cell
                    key={column}
                    {...cellOf({ row, column })}
                    id={cellId(props.id, { row, column })}
                    at={{ row, column }}
                    selected={selected?.row === row && selected.column === column}
                  />
                ))}
                <Gap columns={after} />
              </tr>
            );
          })}
          {rows.last < lines.length && (
            <tr class="gap" aria-hidden="true" style={{ height: `${(lines.length - rows.last) * sizes.row}px` }} />
          )}
        </tbody>
      </table>
    </div>
  );
}

/** The position of a cell in the unfiltered table. */
export interface CellAt {
  readonly row: number;
  readonly column: number;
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
