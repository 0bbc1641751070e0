/** The page *Moves*: whether each role starts on each node. */
import type { VNode } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import type { FromMovesPage, MoveTableRow, MoveVerdict, ToMovesPage } from '../../src/protocol/moves';
import { formatNumber } from '../../src/util/text';
import { Button, FilterField, LinkButton } from '../shared/controls';
import { Grid, type CellAt, type GridCell, type GridProps } from '../shared/Grid';
import { Calculated } from '../shared/waiting';
import { usePageState, type PageHost } from '../shared/host';
import { Icon } from '../shared/icons';
import { useViewport } from '../shared/measure';
import { DeclarationLinks, NotVerified, Outdated, VerdictLine, WorkStatus } from '../shared/parts';
import { StateGlyph } from '../shared/drawing';
import { movesLayout, nameLines } from './layout';
import {
  describeUnverified,
  legendOf,
  movesVerdict,
  initialMovesState,
  reduceMoves,
  rowsShown,
  verdictAt,
  type MovesAction,
  type MovesState,
} from './state';
import './moves.css';

type Send = (message: FromMovesPage) => void;

interface PartProps {
  readonly state: MovesState;
  readonly send: Send;
}

interface FilterProps {
  readonly state: MovesState;
  readonly act: (action: MovesAction) => void;
}

function Filters({ state: { progress, onlyFailed, words }, act }: FilterProps): VNode {
  return (
    <div class="options">
      <div class="views" role="group" aria-label="Rows">
        <button type="button" aria-pressed={!onlyFailed} onClick={() => act({ type: 'onlyFailed', only: false })}>
          All
        </button>
        <button type="button" aria-pressed={onlyFailed} onClick={() => act({ type: 'onlyFailed', only: true })}>
          {`With a failure: ${formatNumber(progress?.failedRows ?? 0)}`}
        </button>
      </div>
      <FilterField
        value={words}
        placeholder="Find by name"
        onInput={(text) => act({ type: 'find', words: text })}
        icon={<Icon name="find" size={14} />}
      />
    </div>
  );
}

function Mark({ tone }: Pick<MoveVerdict, 'tone'>): VNode | null {
  if (tone === 'here') return <span class="home" />;
  if (tone === 'barred') return <span class="dash" />;
  return tone === 'fails' ? <StateGlyph state="failed" /> : <Icon name="check" size={14} />;
}

function Legend({ state: { table, rows } }: Pick<PartProps, 'state'>): VNode {
  const entries = useMemo(() => legendOf({ table, rows }), [table, rows]);
  return (
    <ul class="move-legend" aria-label="Legend">
      {entries.map(({ tone, word }) => (
        <li key={tone}>
          <Mark tone={tone} />
          {word}
        </li>
      ))}
    </ul>
  );
}

/** Returns the cell for the result of a move, or a placeholder until it arrives. */
function cellOf(verdict: MoveVerdict | undefined): GridCell {
  const word = verdict?.word ?? 'not verified yet';
  const content = (
    <span class="verdict" role="img" aria-label={word}>
      {verdict ? <Mark tone={verdict.tone} /> : '…'}
    </span>
  );
  return { tone: verdict?.tone ?? 'open', title: word, content };
}

function rowHead(row: MoveTableRow, columnWidth: number): ReturnType<GridProps['headOf']> {
  const lines = nameLines(row, columnWidth);
  const content = (
    <div class="role-name">
      {lines.slice(0, -1).map((line, index) => (
        <div key={index}>{line}</div>
      ))}
      {lines.at(-1) !== '' && <span class="name">{lines.at(-1)}</span>}
      <span class="quiet">{row.size}</span>
    </div>
  );
  return { title: `${row.group}, ${row.detail}`, content };
}

interface TableProps extends FilterProps, Pick<GridProps, 'onSelect' | 'onOpen'> {}

const noTable = { nodes: [], rows: [] } as const;
const noRow = { group: '', size: '', detail: '' } as const;

function Table({ state, act, onSelect, onOpen }: TableProps): VNode {
  const { table, rows, onlyFailed, words } = state;
  const view = useRef<HTMLElement>(null);
  const { width } = useViewport(view);
  const layout = useMemo(() => movesLayout(table ?? noTable, width), [table, width]);
  const shown = useMemo(() => rowsShown(state), [table, words, onlyFailed, onlyFailed ? rows : undefined]);
  return (
    <main ref={view} class={layout.hasUprightHeads ? 'moves upright-heads' : 'moves'}>
      <Grid
        id="move"
        label="Moves: a row for each role, a column for each node"
        corner="Role"
        size={layout}
        lines={shown}
        columns={table?.nodes ?? []}
        headOf={(row) => rowHead(table?.rows[row] ?? noRow, layout.name)}
        cellOf={(cell) => cellOf(verdictAt(state, cell))}
        selected={state.selected}
        isFailure={(cell) => verdictAt(state, cell)?.tone === 'fails'}
        onSelect={onSelect}
        onOpen={onOpen}
      />
      {table && shown.length === 0 && <Nothing state={state} act={act} />}
    </main>
  );
}

/** The details of the selected cell. */
function Details({ state, send }: PartProps): VNode {
  const { selected, details, table } = state;
  if (!selected || !table) {
    return (
      <section class="details" aria-label="Selected cell">
        <p class="quiet">Select a cell to see the reason.</p>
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
      <div class="explanation">
        <h2>{title}</h2>
        <p>{sentence}</p>
        <DeclarationLinks links={links} goTo={(place) => send({ type: 'place', ...place })} />
      </div>
      {action !== null && (
        <Button primary onClick={() => send({ type: 'simulate', ...selected })} title={action}>
          Step Through
        </Button>
      )}
    </section>
  );
}

function Nothing({ state, act }: FilterProps): VNode {
  const { words, onlyFailed, table } = state;
  const hasRows = (table?.rows.length ?? 0) > 0;
  const text = !hasRows
    ? 'No role has a virtual machine that should run.'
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
          Show All
        </LinkButton>
      )}
    </div>
  );
}

/** Shows the verdict, the table of moves, and the reason for the selected cell. */
export function MovesPage({ host }: { readonly host: PageHost<ToMovesPage, FromMovesPage> }): VNode {
  const [newest, act] = usePageState(host, reduceMoves, initialMovesState);
  const { earlier } = newest;
  const state = { ...newest, ...earlier };
  const { send } = host;
  const { table, refused, failed, outdated } = state;
  const select = (cell: CellAt): void => {
    if (earlier) return;
    act({ type: 'select', cell });
    send({ type: 'details', ...cell });
  };
  const open = (cell: CellAt): void => {
    const tone = verdictAt(state, cell)?.tone;
    if (!earlier && (tone === 'starts' || tone === 'fails')) send({ type: 'simulate', ...cell });
  };

  const goTo = (place: { readonly uri: string; readonly line: number }): void => send({ type: 'place', ...place });
  const unverified = describeUnverified(state);
  const again = (): void => send({ type: 'again' });

  return (
    <>
      <WorkStatus
        work="verification"
        isWorking={newest.work === 'working' && table !== undefined}
        progress={newest.progress}
        onStop={() => send({ type: 'stop' })}
        onAgain={again}
      />
      {refused.length > 0 || failed !== undefined ? (
        <NotVerified refused={refused} failed={failed} goTo={goTo} />
      ) : (
        <Calculated isOutdated={outdated || earlier !== undefined}>
          <VerdictLine verdict={movesVerdict(state)} />
          <Filters state={state} act={act} />
          <Legend state={state} />
          <Table state={state} act={act} onSelect={select} onOpen={open} />
          <Details state={state} send={send} />
          {unverified !== '' && <div class="foot">{unverified}</div>}
        </Calculated>
      )}
      {outdated && <Outdated onAgain={again} />}
    </>
  );
}
