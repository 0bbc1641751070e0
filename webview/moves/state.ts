/** The state of the page of moves, and the sentences about its progress. */
import type { Refusal } from '../../src/protocol/jobs';
import type {
  MoveDetails,
  MoveProgress,
  MovesTriedParams,
  MoveTable,
  MoveVerdict,
  ToMovesPage,
} from '../../src/protocol/moves';
import { verdictLetter, verdictIndex } from '../../src/protocol/pages';
import { formatCount, formatNumber } from '../../src/util/text';
import type { CellAt } from '../shared/Grid';
import type { PageVerdict } from '../shared/parts';

/** The results, and the selection and filters of the user. */
export interface MovesState {
  readonly table: MoveTable | undefined;
  /** The rows that have arrived, with one letter for each cell. */
  readonly rows: readonly string[];
  readonly progress: MoveProgress | undefined;
  readonly work: MovesTriedParams['state'];
  /** Errors in the design that prevent the simulation. */
  readonly refused: readonly Refusal[];
  readonly failed: string | undefined;
  readonly outdated: boolean;
  readonly selected: CellAt | undefined;
  readonly details: (CellAt & { readonly details: MoveDetails }) | undefined;
  /** Shows only rows with a move that fails. */
  readonly onlyFailed: boolean;
  readonly words: string;
}

/** A message from the extension, or an action of the user. */
export type MovesAction =
  | ToMovesPage
  | { readonly type: 'select'; readonly cell: CellAt }
  | { readonly type: 'onlyFailed'; readonly only: boolean }
  | { readonly type: 'find'; readonly words: string };

/** The state before the table arrives. */
export const initialMovesState: MovesState = {
  table: undefined,
  rows: [],
  progress: undefined,
  work: 'working',
  refused: [],
  failed: undefined,
  outdated: false,
  selected: undefined,
  details: undefined,
  onlyFailed: false,
  words: '',
};

/** Returns the state after an action. */
export function reduceMoves(state: MovesState, action: MovesAction): MovesState {
  switch (action.type) {
    case 'table': {
      const { onlyFailed, words } = state;
      return { ...initialMovesState, onlyFailed, words, table: action.table };
    }
    case 'tried': {
      const { id, first, rows, progress, state: work } = action;
      if (id !== state.table?.id) return state;
      return { ...state, rows: [...state.rows.slice(0, first), ...rows], progress, work };
    }
    case 'refused':
      return { ...initialMovesState, refused: action.problems };
    case 'failed':
      return { ...initialMovesState, failed: action.message };
    case 'outdated':
      return { ...state, outdated: true };
    case 'details': {
      const { row, column, details } = action;
      return { ...state, details: { row, column, details } };
    }
    case 'select':
      return { ...state, selected: action.cell };
    case 'onlyFailed':
      return { ...state, onlyFailed: action.only };
    case 'find':
      return { ...state, words: action.words };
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

/** Returns the verdict for the moves that have been verified so far. */
export function movesVerdict({ progress, work, table }: MovesState): PageVerdict {
  if (!progress) return { state: 'queued', title: 'Reading the design…', detail: '' };
  if (typeof work === 'object') return { state: 'failed', title: 'Could not verify the moves', detail: work.problem };
  const { done, total, failed, failedRows } = progress;
  const roles = formatCount(table?.rows.length ?? 0, 'role');
  const fail = failed === 1 ? 'fails' : 'fail';
  const verified = `${formatNumber(done)} of ${formatCount(total, 'move')} verified`;
  const whole = failed === 0 ? `${verified}.` : `${formatNumber(failed)} of ${formatCount(total, 'move')} ${fail}.`;
  const part = failed === 0 ? `${verified}.` : `${verified}, of which ${formatNumber(failed)} ${fail}.`;
  const detail = done < total ? part : whole;
  if (work === 'working') return { state: 'queued', title: 'Verifying moves…', detail };
  if (work === 'stopped') return { state: 'paused', title: 'Stopped before the end', detail };
  if (total === 0)
    return { state: 'offline', title: 'No move to verify', detail: 'No role has another possible owner.' };
  if (failed === 0) return { state: 'online', title: 'Every role starts on each of its possible owners', detail };
  const verb = failedRows === 1 ? 'does' : 'do';
  return {
    state: 'failed',
    title: `${formatNumber(failedRows)} of ${roles} ${verb} not start on every possible owner`,
    detail,
  };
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
