/** Draws the visible cells of a table. Its first row and its first column stay in view. */
import { h, type JSX, type VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { useViewport } from './measure';
import './grid.css';

/** Number of rows and columns that are drawn outside the view. */
const beyond = 4;

export interface CellAt {
  readonly row: number;
  readonly column: number;
}

/** The attributes and children of a cell. */
export type CellProps = JSX.IntrinsicElements['td'];

interface GridTableProps {
  /** Prefix of the ids of the cells, which is unique in the document. */
  readonly id: string;
  /** Attributes of the table, such as its name and its event handlers. */
  readonly table: JSX.IntrinsicElements['table'];
  /** Returns the widths of the columns for that of the view. All sizes are in px. */
  readonly widthsIn: (width: number) => readonly number[];
  readonly heights: { readonly head: number; readonly row: number };
  /** The number of the first column, which has the names of the rows. */
  readonly firstColumn: number;
  /** Rows by their numbers, and headings between them. */
  readonly lines: readonly (number | string)[];
  readonly headOf: (column: number) => CellProps;
  readonly cellOf: (cell: CellAt) => CellProps;
  readonly footOf?: (column: number) => CellProps;
  readonly active: CellAt | undefined;
  /** The cell that is scrolled into view, if not the active one. */
  readonly revealed?: CellAt | undefined;
  /** Scrolls to that cell again when it changes. */
  readonly isEditing?: boolean;
}

function indices(first: number, end: number): readonly number[] {
  return Array.from({ length: Math.max(0, end - first) }, (_, offset) => first + offset);
}

/** Returns the cell in which an event has happened. */
export function cellOfEvent({ target }: Event): CellAt | undefined {
  const cell = target instanceof Element ? target.closest('[data-column]') : null;
  if (!(cell instanceof HTMLElement)) return undefined;
  return { row: Number(cell.dataset['row']), column: Number(cell.dataset['column']) };
}

export function GridTable(props: GridTableProps): VNode {
  const { id, table, heights, firstColumn, lines, headOf, cellOf, footOf, active, revealed = active } = props;
  const scroller = useRef<HTMLDivElement>(null);
  const seen = useViewport(scroller);
  const widths = props.widthsIn(seen.width);
  const edges = [0];
  for (const width of widths) edges.push((edges.at(-1) ?? 0) + width);
  const leftOf = (index: number): number => edges[index] ?? 0;
  const indexAt = (x: number): number => edges.findLastIndex((edge) => edge <= x);
  const first = Math.max(1, indexAt(seen.left + leftOf(1)) - beyond);
  const end = Math.min(widths.length, indexAt(seen.left + seen.width) + 1 + beyond);
  const top = Math.min(lines.length, Math.max(0, Math.floor(seen.top / heights.row) - beyond));
  const bottom = Math.min(lines.length, Math.ceil((seen.top + seen.height - heights.head) / heights.row) + beyond);
  /** The drawn columns, and gaps that keep the space of the others. */
  const slots = [
    { key: 0, width: leftOf(1) },
    { key: 'before', width: leftOf(first) - leftOf(1) },
    ...indices(first, end).map((key) => ({ key, width: widths[key] ?? 0 })),
    { key: 'after', width: leftOf(widths.length) - leftOf(end) },
  ].filter(({ width }) => width > 0);

  const line = revealed ? lines.indexOf(revealed.row) : -1;
  useLayoutEffect(() => {
    const view = scroller.current;
    if (!view || !revealed || line < 0) return;
    const index = revealed.column - firstColumn;
    const below = (line + (footOf ? 2 : 1)) * heights.row + heights.head - view.clientHeight;
    view.scrollTop = Math.min(line * heights.row, Math.max(view.scrollTop, below));
    view.scrollLeft = Math.min(
      leftOf(index) - leftOf(1),
      Math.max(view.scrollLeft, leftOf(index + 1) - view.clientWidth),
    );
  }, [line, revealed?.column, leftOf(1), props.isEditing]);

  const idOf = ({ row, column }: CellAt): string => `${id}-${row}-${column}`;
  const cells = (scope: 'col' | 'row', propsOf: (column: number) => object) =>
    slots.map(({ key }) => {
      if (typeof key === 'string') return <td key={key} class="gap" aria-hidden="true" />;
      const attributes = { key, 'aria-colindex': key + 1, ...propsOf(key + firstColumn) };
      return scope === 'col' || key === 0 ? h('th', { scope, ...attributes }) : h('td', attributes);
    });
  const heightOf = (rows: number) => ({ height: `${rows * heights.row}px` });
  const gap = (rows: number) => rows > 0 && <tr class="gap" aria-hidden="true" style={heightOf(rows)} />;
  const isDrawn =
    active &&
    lines.slice(top, bottom).includes(active.row) &&
    slots.some(({ key }) => key === active.column - firstColumn);

  return (
    <div ref={scroller} class="grid-scroll">
      <table
        {...table}
        class="grid"
        role="grid"
        tabIndex={0}
        aria-rowcount={lines.length + (footOf ? 2 : 1)}
        aria-colcount={widths.length}
        aria-activedescendant={isDrawn ? idOf(active) : undefined}
        style={{ width: `${leftOf(widths.length)}px` }}
      >
        <colgroup>
          {slots.map(({ key, width }) => (
            <col key={key} style={{ width: `${width}px` }} />
          ))}
        </colgroup>
        <thead>
          <tr aria-rowindex={1} style={{ height: `${heights.head}px` }}>
            {cells('col', headOf)}
          </tr>
        </thead>
        <tbody>
          {gap(top)}
          {lines.slice(top, bottom).map((row, offset) => (
            <tr
              key={row}
              class={typeof row === 'string' ? 'heading' : undefined}
              aria-rowindex={top + offset + 2}
              style={heightOf(1)}
            >
              {typeof row === 'string' ? (
                <th scope="rowgroup" aria-colindex={1} colSpan={slots.length}>
                  <span>{row}</span>
                </th>
              ) : (
                cells('row', (column) => ({
                  ...cellOf({ row, column }),
                  ...(column >= 0 && { id: idOf({ row, column }), 'data-row': row, 'data-column': column }),
                }))
              )}
            </tr>
          ))}
          {gap(lines.length - bottom)}
        </tbody>
        {footOf && (
          <tfoot>
            <tr aria-rowindex={lines.length + 2} style={heightOf(1)}>
              {cells('row', footOf)}
            </tr>
          </tfoot>
        )}
      </table>
    </div>
  );
}
