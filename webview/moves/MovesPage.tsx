import type { VNode } from 'preact';
import { useCallback, useEffect, useMemo, useReducer } from 'preact/hooks';
import type { FromMovesPage, MoveVerdict, ToMovesPage } from '../../src/protocol/moves';
import { Grid, Links, Outdated, Refused, type CellAt, type GridCell, type GridProps } from '../shared/Grid';
import { Button, FilterField, LinkButton, ToolButton } from '../shared/controls';
import type { PageHost } from '../shared/host';
import { Icon } from '../shared/icons';
import { StateGlyph } from '../shared/StateGlyph';
import {
  coverageOf,
  figure,
  nothingShown,
  reduceMoves,
  rowsShown,
  verdictAt,
  verdictOf,
  type MovesAction,
  type MovesShown,
} from './state';

type Send = (message: FromMovesPage) => void;

interface PartProps {
  readonly state: MovesShown;
  readonly send: Send;
}

function ToolBar({ state, send, act }: PartProps & { readonly act: (action: MovesAction) => void }): VNode {
  const { table, work, progress, onlyFailed, words } = state;
  const isWorking = work === 'working' && table !== undefined;
  const rows = figure(progress?.failedRows ?? 0);
  return (
    <div class="toolbar" role="toolbar" aria-label="Moves">
      <h1>{table ? `Moves of ${table.cluster}` : 'Moves'}</h1>
      <span class="subtitle">
        {table && `${figure(table.rows.length)} groups, ${figure(table.nodes.length)} nodes, each move from the start`}
      </span>
      <span class="space" />
      <div class="views" role="group" aria-label="Rows">
        <button type="button" aria-pressed={!onlyFailed} onClick={() => act({ type: 'onlyFailed', only: false })}>
          All
        </button>
        <button type="button" aria-pressed={onlyFailed} onClick={() => act({ type: 'onlyFailed', only: true })}>
          {`With a failure: ${rows}`}
        </button>
      </div>
      <FilterField
        value={words}
        placeholder="Find group or VM"
        onInput={(text) => act({ type: 'find', words: text })}
        icon={<Icon name="find" size={14} />}
      />
      {isWorking ? (
        <ToolButton title="Stop the verification" icon={<Icon name="stop" />} onClick={() => send({ type: 'stop' })}>
          Stop
        </ToolButton>
      ) : (
        <ToolButton
          title="Verify the moves of the current design"
          icon={<Icon name="again" />}
          onClick={() => send({ type: 'again' })}
        >
          Verify again
        </ToolButton>
      )}
    </div>
  );
}

function Progress({ progress, work }: MovesShown): VNode | null {
  if (!progress || work !== 'working') return null;
  const { done, total } = progress;
  return <progress aria-label="Verified moves" value={done} max={Math.max(1, total)} />;
}

function RowStatus({ state }: Pick<PartProps, 'state'>): VNode {
  const { state: glyph, text } = verdictOf(state);
  return (
    <div class="standing">
      <StateGlyph state={glyph} size={16} />
      <p>{text}</p>
      <span class="space" />
      <Progress {...state} />
    </div>
  );
}

function Mark({ tone }: Pick<MoveVerdict, 'tone'>): VNode | null {
  if (tone === 'here') return <span class="home" />;
  if (tone === 'barred') return <span class="dash" />;
  return <StateGlyph state={tone === 'fails' ? 'failed' : 'online'} />;
}

/** The verdict on a move, or that it has not come yet. */
function cellOf(verdict: MoveVerdict | undefined): GridCell {
  if (verdict) {
    const content = (
      <span class="verdict">
        <Mark tone={verdict.tone} />
        {verdict.word}
      </span>
    );
    return { tone: verdict.tone, content };
  }
  const content = (
    <span class="verdict">
      <span aria-hidden="true">…</span>
      <span class="unseen">not verified yet</span>
    </span>
  );
  return { tone: 'open', content };
}

/** Widths of the columns, px. */
const size = { column: 112, name: 232, narrowName: 148, head: 32 } as const;

/** The details of the selected cell. */
function Details({ state, send }: PartProps): VNode {
  const { selected, details, table } = state;
  if (!selected || !table) {
    return (
      <section class="details" aria-label="Selected cell">
        <p class="quiet">Select a cell to see the result of the move. Press Enter to step through it.</p>
      </section>
    );
  }
  const isKnown = details?.row === selected.row && details.column === selected.column;
  const verdict = verdictAt(state, selected);
  const group = table.rows[selected.row]?.group ?? '';
  const { title, sentence, action, links } = isKnown
    ? details.details
    : {
        title: `${group} on ${table.nodes[selected.column] ?? ''}`,
        sentence: verdict?.sentence ?? '',
        action: null,
        links: [],
      };
  return (
    <section class="details" aria-label="Selected cell" aria-live="polite">
      <div class="told">
        <h2>{title}</h2>
        <p>{sentence}</p>
        <Links links={links} goTo={(place) => send({ type: 'place', ...place })} />
      </div>
      {action !== null && (
        <Button primary onClick={() => send({ type: 'simulate', ...selected })} title={action}>
          Step through this move
        </Button>
      )}
    </section>
  );
}

function Nothing({ state, act }: { readonly state: MovesShown; readonly act: (action: MovesAction) => void }): VNode {
  const { words, onlyFailed, table } = state;
  const hasRows = (table?.rows.length ?? 0) > 0;
  const text = !hasRows
    ? 'No group has a virtual machine that should run.'
    : words.trim() !== ''
      ? `No match for “${words}”.`
      : 'All verified moves succeed.';
  return (
    <div class="nothing">
      <p>{text}</p>
      {hasRows && (
        <LinkButton
          onClick={() => {
            act({ type: 'find', words: '' });
            if (onlyFailed) act({ type: 'onlyFailed', only: false });
          }}
        >
          Show all
        </LinkButton>
      )}
    </div>
  );
}

/** The page of *Verify Moves*: whether each group starts on each node, and why it does not. */
export function MovesPage({ host }: { readonly host: PageHost<ToMovesPage, FromMovesPage> }): VNode {
  const [state, act] = useReducer(reduceMoves, nothingShown);
  const send = useCallback((message: FromMovesPage): void => host.send(message), [host]);
  useEffect(() => {
    host.listen(act);
    host.send({ type: 'ready' });
  }, [host]);
  const { table, rows, onlyFailed, words, refused, failed, outdated } = state;
  const shown = useMemo(() => rowsShown(state), [table, words, onlyFailed, onlyFailed ? rows : undefined]);
  const nodes = useMemo(() => (table?.nodes ?? []).map((name) => ({ name })), [table]);
  const select = (cell: CellAt): void => {
    act({ type: 'select', cell });
    send({ type: 'details', ...cell });
  };
  const open = (cell: CellAt): void => {
    const tone = verdictAt(state, cell)?.tone;
    if (tone === 'starts' || tone === 'fails') send({ type: 'simulate', ...cell });
  };

  const goTo = (place: { readonly uri: string; readonly line: number }): void => send({ type: 'place', ...place });
  const headOf = (row: number): ReturnType<GridProps['headOf']> => {
    const { group = '', detail = '' } = table?.rows[row] ?? {};
    const content = [
      <span key="name" class="name">
        {group}
      </span>,
      <span key="detail" class="quiet">
        {detail}
      </span>,
    ];
    return { title: `${group}, ${detail}`, content };
  };

  return (
    <div class="panel">
      <ToolBar state={state} send={send} act={act} />
      {outdated && (
        <Outdated
          text="The design has changed since these moves were verified."
          again={() => send({ type: 'again' })}
        />
      )}
      {refused.length > 0 ? (
        <Refused title="The moves cannot be verified yet" problems={refused} goTo={goTo} />
      ) : failed === undefined ? (
        <>
          <RowStatus state={state} />
          <main>
            <Grid
              label="Moves: a row for each group, a column for each node"
              corner="Group"
              size={size}
              lines={shown}
              columns={nodes}
              headOf={headOf}
              cellOf={(cell) => cellOf(verdictAt(state, cell))}
              selected={state.selected}
              isFailure={(cell) => verdictAt(state, cell)?.tone === 'fails'}
              onSelect={select}
              onOpen={open}
            />
            {table && shown.length === 0 && <Nothing state={state} act={act} />}
          </main>
          <Details state={state} send={send} />
          <div class="foot">
            <span>{coverageOf(state).join(' ')}</span>
            <span class="space" />
            <span class="keys">Arrow keys cell · F next failure · Enter step through</span>
          </div>
        </>
      ) : (
        <main class="refused">
          <h2>Could not verify the moves</h2>
          <p>{failed}</p>
        </main>
      )}
    </div>
  );
}
