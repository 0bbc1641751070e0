import type { ComponentChildren, VNode } from 'preact';
import { useCallback, useEffect, useMemo, useReducer } from 'preact/hooks';
import type { FromTolerancePage, ToleranceTable, ToleranceTone, ToTolerancePage } from '../../src/protocol/tolerance';
import { Grid, Outdated, Refused, type CellAt, type GridCell } from '../shared/Grid';
import { LinkButton } from '../shared/controls';
import type { WebviewHost } from '../shared/host';
import { StateGlyph } from '../shared/StateGlyph';
import { Side, ToolBar, verifyAgain } from './Side';
import { cellAt, isFailure, linesOf, nothingShown, reduceTolerance } from './state';

/** The glyph of what happens to a service. */
const glyphs: Readonly<Record<ToleranceTone, string>> = {
  restarts: 'pending',
  unprotected: 'offline',
  waits: 'queued',
  down: 'failed',
};

const legend: readonly (readonly [ToleranceTone, string])[] = [
  ['restarts', 'runs again after minutes:seconds'],
  ['unprotected', 'not protected'],
  ['waits', 'waits for a node'],
  ['down', 'stays down'],
];

function Verdict({ table }: { readonly table: ToleranceTable }): VNode {
  const { verdict, done, total, isWorking } = table;
  return (
    <div class="verdict-line">
      <StateGlyph state={verdict.state} size={28} />
      <div role="status">
        <h2>{verdict.title}</h2>
        <p>{verdict.text}</p>
      </div>
      {isWorking && done < total && <progress aria-label="Simulated failures" value={done} max={total} />}
    </div>
  );
}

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
  const said = down === null ? 'not tested' : `${count} ${down === 1 ? 'service' : 'services'} down`;
  const content = (
    <span class="failure">
      <span class="name">{name}</span>
      <span class="quiet">{detail}</span>
      <span class="space" />
      <span class={down ? 'count' : 'count quiet'} aria-label={said}>
        {count}
      </span>
    </span>
  );
  return { title: `${name}, ${detail}, ${said}`, content };
}

/** Widths of the columns, px: a time fits, or a number of services and a time. */
const narrowColumn = { column: 84, name: 264, narrowName: 196, head: 48 } as const;
const wideColumn = { ...narrowColumn, column: 148 } as const;
const scrollBar = 16;
const rowHeight = 32;

/** The page of *Verify Failure Tolerance…*: what each failure does to each service. */
export function TolerancePage({ host }: { readonly host: WebviewHost<ToTolerancePage, FromTolerancePage> }): VNode {
  const [state, act] = useReducer(reduceTolerance, nothingShown);
  const send = useCallback((message: FromTolerancePage): void => host.send(message), [host]);
  useEffect(() => {
    host.listen(act);
    host.send({ type: 'ready' });
  }, [host]);
  const { table, refused, failed, outdated, selected, words } = state;

  // What the user has chosen is there again after a restart.
  useEffect(() => {
    if (!table) return;
    const kinds = table.kinds.flatMap(({ kind, isChosen }) => (isChosen ? [kind] : []));
    host.keep({ uri: document.body.dataset['uri'], failures: table.failures, kinds });
  }, [table?.id]);
  // At the end of the work there may be more to say about the selected cell.
  useEffect(() => {
    if (selected) send({ type: 'details', ...selected });
  }, [table?.id, table?.isWorking, selected?.row, selected?.column]);

  const lines = useMemo(() => linesOf(table?.rows ?? []), [table]);
  const idsOf = ({ row, column }: CellAt): { readonly row: string; readonly column: string } => ({
    row: table?.rows[row]?.id ?? '',
    column: table?.columns[column]?.id ?? '',
  });
  const position = useMemo(() => {
    const row = table?.rows.findIndex(({ id }) => id === selected?.row) ?? -1;
    const column = table?.columns.findIndex(({ id }) => id === selected?.column) ?? -1;
    return row < 0 || column < 0 ? undefined : { row, column };
  }, [table, selected]);
  const find = (text: string): void => {
    act({ type: 'find', words: text });
    send({ type: 'find', words: text });
  };
  const again = (): void => verifyAgain(table, send);
  const size = table?.columns.some(({ services }) => services > 1) === true ? wideColumn : narrowColumn;
  const width = size.name + size.column * (table?.columns.length ?? 0) + scrollBar;
  const height = size.head + rowHeight * lines.length + scrollBar;

  return (
    <div class="panel">
      <ToolBar table={table} words={words} send={send} find={find} />
      {outdated && <Outdated text="The design has changed since this verification." again={again} />}
      {refused.length > 0 && (
        <Refused
          title="The design cannot be verified yet"
          problems={refused}
          goTo={(place) => send({ type: 'place', ...place })}
        />
      )}
      {failed !== undefined && (
        <main class="refused">
          <h2>Could not verify the design</h2>
          <p>{failed}</p>
        </main>
      )}
      {table && (
        <>
          <main class="tolerance" style={{ '--table-width': `${width}px`, '--table-height': `${height}px` }}>
            <Verdict table={table} />
            <div class="failures">
              <Grid
                label="A row for each failure, a column for each service"
                corner={
                  <span class="failure">
                    What fails
                    <span class="space" />
                    Down
                  </span>
                }
                size={size}
                lines={lines}
                columns={table.columns}
                headOf={(row) => headOf(table, row)}
                cellOf={(cell) => contentOf(table, cell)}
                selected={position}
                isFailure={(cell) => isFailure(cellAt(table, cell))}
                onSelect={(cell) => act({ type: 'select', cell: idsOf(cell) })}
                onOpen={(cell) => send({ type: 'simulate', ...idsOf(cell) })}
              />
              {table.rows.length === 0 && words !== '' && (
                <div class="nothing">
                  <p>{`No match for “${words}”.`}</p>
                  <LinkButton onClick={() => find('')}>Show all</LinkButton>
                </div>
              )}
            </div>
            <Side state={state} table={table} send={send} />
          </main>
          <div class="foot">
            {legend
              .filter(([tone]) => table.rows.some(({ cells }) => cells.some((cell) => cell.tone === tone)))
              .map(([tone, text]) => (
                <span key={tone} class="key">
                  <StateGlyph state={glyphs[tone]} size={12} />
                  {text}
                </span>
              ))}
            <span>{table.notes.join(' ')}</span>
            <span class="space" />
            <span class="keys">Arrow keys cell · F next problem · Enter step through</span>
          </div>
        </>
      )}
    </div>
  );
}
