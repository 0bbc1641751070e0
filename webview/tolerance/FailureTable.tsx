/** The view *Tolerance*: a table with a row for each failure and a column for each role. */
import type { ComponentChildren, VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { ToleranceCellAt, ToleranceTable, ToleranceTone } from '../../src/protocol/tolerance';
import { FilterField, LinkButton } from '../shared/controls';
import { Grid, type CellAt, type GridCell } from '../shared/Grid';
import { Icon } from '../shared/icons';
import { VerdictLine } from '../shared/parts';
import { StateGlyph } from '../shared/drawing';
import { FailingKinds, FailureCount, type TableProps } from './Options';
import { ToleranceSide } from './Side';
import { cellAt, isFailure, linesOf, type ToleranceAction, type ToleranceState } from './state';

/** The glyph for each outcome of a role. */
const glyphs: Readonly<Record<ToleranceTone, string>> = {
  restarts: 'pending',
  unprotected: 'offline',
  waits: 'queued',
  down: 'failed',
};

const legend: readonly (readonly [ToleranceTone, string])[] = [
  ['restarts', 'runs again after this time'],
  ['unprotected', 'not protected'],
  ['waits', 'waits for a node'],
  ['down', 'stays down'],
];

function contentOf(table: ToleranceTable, at: CellAt): GridCell {
  const cell = cellAt(table, at);
  if (!cell && table.rows[at.row]?.down === null)
    return {
      tone: 'calm',
      title: 'Not tested',
      content: (
        <span class="quiet" aria-label="not tested">
          ?
        </span>
      ),
    };
  if (!cell) {
    const content = (
      <span class="untouched">
        <span class="unseen">not affected</span>
      </span>
    );
    return { tone: 'calm', content };
  }
  const content = (
    <span class="verdict">
      <StateGlyph state={glyphs[cell.tone]} size={12} />
      {cell.word}
    </span>
  );
  return { tone: cell.tone, title: cell.sentence, content };
}

function headOf(
  { rows }: ToleranceTable,
  row: number,
): { readonly title: string; readonly content: ComponentChildren } {
  const { name = '', detail = '', down = 0 } = rows[row] ?? {};
  const count = down?.toLocaleString('en') ?? '?';
  const label = down === null ? 'not tested' : `${count} ${down === 1 ? 'role' : 'roles'} down`;
  const content = (
    <span class="failure">
      <span class="name">{name}</span>
      <span class="quiet">{detail}</span>
      <span class="space" />
      <span class={down ? 'count' : 'count quiet'} aria-label={label}>
        {count}
      </span>
    </span>
  );
  return { title: `${name}, ${detail}, ${label}`, content };
}

/** Widths of the columns, px: a time fits, or a number of roles and a time. */
const narrowColumn = { column: 112, name: 264, narrowName: 176, head: 48 } as const;
const wideColumn = { ...narrowColumn, column: 176 } as const;
const scrollBar = 16;
const rowHeight = 32;

interface FailureTableProps extends TableProps {
  readonly state: ToleranceState;
  readonly dispatch: (action: ToleranceAction) => void;
}

function Legend({ table }: Pick<TableProps, 'table'>): VNode {
  const used = legend.filter(([tone]) => table.rows.some(({ cells }) => cells.some((cell) => cell.tone === tone)));
  return (
    <div class="foot">
      {used.map(([tone, text]) => (
        <span key={tone} class="legend">
          <StateGlyph state={glyphs[tone]} size={12} />
          {text}
        </span>
      ))}
      <span>{table.notes.join(' ')}</span>
      <span class="space" />
      <span class="keys">Arrow keys cell · F next problem · Enter step through</span>
    </div>
  );
}

/** Shows the verdict, the options, the table and the details of its selected cell. */
export function FailureTable({ state, table, send, dispatch }: FailureTableProps): VNode {
  const { selected, words } = state;
  const { rows, columns } = table;
  const lines = useMemo(() => linesOf(rows), [rows]);
  const idsOf = ({ row, column }: CellAt): ToleranceCellAt => ({
    row: rows[row]?.id ?? '',
    column: columns[column]?.id ?? '',
  });
  const position = useMemo(() => {
    const row = rows.findIndex(({ id }) => id === selected?.row);
    const column = columns.findIndex(({ id }) => id === selected?.column);
    return row < 0 || column < 0 ? undefined : { row, column };
  }, [table, selected]);
  const find = (text: string): void => {
    dispatch({ type: 'find', words: text });
    send({ type: 'find', words: text });
  };
  const size = columns.some(({ services }) => services > 1) ? wideColumn : narrowColumn;
  const width = size.name + size.column * columns.length + scrollBar;
  const height = size.head + rowHeight * lines.length + scrollBar;

  return (
    <>
      <main class="tolerance" style={{ '--table-width': `${width}px`, '--table-height': `${height}px` }}>
        <VerdictLine verdict={table.verdict} />
        <div class="options">
          <FailureCount table={table} send={send} />
          <FilterField value={words} placeholder="Find by name" onInput={find} icon={<Icon name="find" size={14} />} />
          <FailingKinds table={table} send={send} />
        </div>
        <div class="failures">
          <Grid
            id="failure"
            label="A row for each failure, a column for each role"
            corner={
              <span class="failure">
                Failure
                <span class="space" />
                Down
              </span>
            }
            size={size}
            lines={lines}
            columns={columns}
            headOf={(row) => headOf(table, row)}
            cellOf={(cell) => contentOf(table, cell)}
            selected={position}
            isFailure={(cell) => isFailure(cellAt(table, cell))}
            onSelect={(cell) => dispatch({ type: 'select', cell: idsOf(cell) })}
            onOpen={(cell) => send({ type: 'simulate', ...idsOf(cell) })}
          />
          {rows.length === 0 && words !== '' && (
            <div class="nothing">
              <p>{`No match for “${words}”.`}</p>
              <LinkButton onClick={() => find('')}>Show All</LinkButton>
            </div>
          )}
        </div>
        <ToleranceSide state={state} table={table} send={send} />
      </main>
      <Legend table={table} />
    </>
  );
}
