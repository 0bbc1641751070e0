/** The state of the page of moves, and the sentences about its progress. */
import type {
  MoveDetails,
  MoveProgress,
  MovesTriedParams,
  MoveTable,
  MoveVerdict,
  ToMovesPage,
} from '../../src/protocol/moves';
import { verdictLetter, verdictIndex, type PageVerdictView } from '../../src/protocol/pages';
import { distinct, groupBy } from '../../src/util/arrays';
import { formatCount, formatNumber } from '../../src/util/text';
import type { CellAt } from '../shared/Grid';
import { initialTableState, reduceTable, type TableAction, type TableState } from '../shared/table-state';

/** The results, and the selection and filters of the user. */
export interface MovesState extends TableState<CellAt, MoveDetails> {
  readonly table: MoveTable | undefined;
  /** The rows that have arrived, with one letter for each cell. */
  readonly rows: readonly string[];
  readonly progress: MoveProgress | undefined;
  readonly work: MovesTriedParams['state'];
  /** The last results that were complete. They are shown until the next ones are. */
  readonly earlier?: Pick<MovesState, 'table' | 'rows' | 'progress' | 'work' | 'selected' | 'details'> | undefined;
  /** Shows only rows with a move that fails. */
  readonly onlyFailed: boolean;
}

/** A message from the extension, or an action of the user. */
export type MovesAction = ToMovesPage | { readonly type: 'onlyFailed'; readonly only: boolean } | TableAction<CellAt>;

/** The state before the table arrives. */
export const initialMovesState: MovesState = {
  ...initialTableState,
  table: undefined,
  rows: [],
  progress: undefined,
  work: 'working',
  onlyFailed: false,
};

/** Returns the state after an action. */
export function reduceMoves(state: MovesState, action: MovesAction): MovesState {
  switch (action.type) {
    case 'table': {
      const { onlyFailed, words, table, rows, progress, work, selected, details } = state;
      const earlier = work === 'done' ? { table, rows, progress, work, selected, details } : state.earlier;
      return { ...initialMovesState, onlyFailed, words, earlier, table: action.table };
    }
    case 'tried': {
      const { id, first, rows, progress, state: work } = action;
      if (id !== state.table?.id) return state;
      const earlier = work === 'working' ? state.earlier : undefined;
      return { ...state, rows: [...state.rows.slice(0, first), ...rows], progress, work, earlier };
    }
    case 'details': {
      const { row, column, details } = action;
      return { ...state, details: { row, column, details } };
    }
    case 'onlyFailed':
      return { ...state, onlyFailed: action.only };
    default:
      return reduceTable(state, action, initialMovesState);
  }
}

/** Returns the result of a cell; undefined if it has not arrived yet. */
export function verdictAt({ table, rows }: Pick<MovesState, 'table' | 'rows'>, at: CellAt): MoveVerdict | undefined {
  const place = verdictIndex(rows[at.row] ?? '', at.column);
  return place === undefined ? undefined : table?.verdicts[place];
}

/** Whether a row of letters contains a move that fails. */
function hasFailure({ verdicts }: MoveTable): (letters: string) => boolean {
  const letters = verdicts.flatMap(({ tone }, index) => (tone === 'fails' ? [verdictLetter(index)] : []));
  const failing = new RegExp(`[${letters.join('')}]`);
  return (row) => failing.test(row);
}

/** Returns the indexes of the rows that match the filter, in their order. */
export function rowsShown({ table, rows, onlyFailed, words }: MovesState): readonly number[] {
  if (!table) return [];
  const isFailing = hasFailure(table);
  const wanted = words.trim().toLowerCase();
  const left: number[] = [];
  for (const [index, { group, detail }] of table.rows.entries()) {
    if (onlyFailed && !isFailing(rows[index] ?? '')) continue;
    if (wanted === '' || `${group}\n${detail}`.toLowerCase().includes(wanted)) left.push(index);
  }
  return left;
}

/** Returns the verdict, or says how far the moves have been verified. */
export function movesVerdict({ progress, work }: MovesState): PageVerdictView {
  if (!progress) return { state: 'queued', title: 'Reading the design…', detail: '' };
  if (typeof work === 'object') return { state: 'failed', title: 'Could not verify the moves', detail: work.problem };
  const { done, total, failed, verdict } = progress;
  if (verdict) return verdict;
  const verified = `${formatNumber(done)} of ${formatCount(total, 'move')} verified`;
  const detail =
    failed === 0 ? `${verified}.` : `${verified}, of which ${formatNumber(failed)} ${failed === 1 ? 'fails' : 'fail'}.`;
  if (work === 'stopped') return { state: 'paused', title: 'Stopped before the end', detail };
  return { state: 'queued', title: 'Verifying moves…', detail };
}

/** Returns the signs that the table has, each with its meaning. All failures share one sign. */
export function legendOf({
  rows,
  table,
}: Pick<MovesState, 'table' | 'rows'>): readonly Pick<MoveVerdict, 'tone' | 'word'>[] {
  const letters = rows.join('');
  const shown = (table?.verdicts ?? []).filter((_, index) => letters.includes(verdictLetter(index)));
  return [...groupBy(shown, ({ tone }) => tone)].map(([tone, verdicts]) => {
    const words = distinct(verdicts.map(({ word }) => word)).join(', ');
    return { tone, word: tone === 'fails' ? `does not start: ${words}` : words };
  });
}

/** Says which moves were left out; empty if none was. */
export function describeUnverified({ rows, table }: MovesState): string {
  if (!table) return '';
  const barred = table.verdicts.findIndex(({ tone }) => tone === 'barred');
  const left = [
    ...(rows.some((row) => row.includes(verdictLetter(barred))) ? ['nodes that are not possible owners'] : []),
    ...(table.idle > 0 ? [`${formatCount(table.idle, 'role')} without a virtual machine that should run`] : []),
  ];
  return left.length > 0 ? `Not verified: ${left.join(', and ')}.` : '';
}
