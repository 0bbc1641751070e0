import type { Refusal } from '../../src/protocol/jobs';
import {
  verdictLetter,
  verdictPlace,
  type MoveDetails,
  type MoveProgress,
  type MovesTriedParams,
  type MoveTable,
  type MoveVerdict,
  type ToMovesPage,
} from '../../src/protocol/moves';
import type { CellAt } from '../shared/Grid';

/** All that the page shows. */
export interface MovesShown {
  readonly table: MoveTable | undefined;
  /** Letters of the rows that have come. */
  readonly rows: readonly string[];
  readonly progress: MoveProgress | undefined;
  readonly work: MovesTriedParams['state'];
  /** What must be corrected before moves can be simulated; empty if nothing must. */
  readonly refused: readonly Refusal[];
  readonly failed: string | undefined;
  readonly outdated: boolean;
  readonly selected: CellAt | undefined;
  readonly details: (CellAt & { readonly details: MoveDetails }) | undefined;
  /** Only rows with a move that leads to nothing. */
  readonly onlyFailed: boolean;
  readonly words: string;
}

export type MovesAction =
  | ToMovesPage
  | { readonly type: 'select'; readonly cell: CellAt }
  | { readonly type: 'onlyFailed'; readonly only: boolean }
  | { readonly type: 'find'; readonly words: string };

/** The page before its table has come. */
export const nothingShown: MovesShown = {
  ...{ table: undefined, rows: [], progress: undefined, work: 'working' },
  ...{ refused: [], failed: undefined, outdated: false },
  ...{ selected: undefined, details: undefined, onlyFailed: false, words: '' },
};

/** What the page shows after an action. */
export function reduceMoves(state: MovesShown, action: MovesAction): MovesShown {
  switch (action.type) {
    case 'table': {
      const { onlyFailed, words } = state;
      return { ...nothingShown, onlyFailed, words, table: action.table };
    }
    case 'tried': {
      const { id, first, rows, progress, state: work } = action;
      if (id !== state.table?.id) return state;
      return { ...state, rows: [...state.rows.slice(0, first), ...rows], progress, work };
    }
    case 'refused':
      return { ...nothingShown, refused: action.problems };
    case 'failed':
      return { ...nothingShown, failed: action.message };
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

/** The verdict on a cell; undefined where it has not come yet. */
export function verdictAt({ table, rows }: Pick<MovesShown, 'table' | 'rows'>, at: CellAt): MoveVerdict | undefined {
  const place = verdictPlace(rows[at.row] ?? '', at.column);
  return place === undefined ? undefined : table?.verdicts[place];
}

/** Whether a row of letters holds a move that leads to nothing. */
function hasFailure({ verdicts }: MoveTable): (letters: string) => boolean {
  const letters = verdicts.flatMap(({ tone }, index) => (tone === 'fails' ? [verdictLetter(index)] : []));
  const failing = new RegExp(`[${letters.join('')}]`);
  return (row) => failing.test(row);
}

/** Positions of the rows that the filter leaves, in their order. */
export function rowsShown({ table, rows, onlyFailed, words }: MovesShown): readonly number[] {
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

/** A number as it is read: `8,000`. */
export function figure(value: number): string {
  return value.toLocaleString('en');
}

function counted(count: number, one: string, many: string): string {
  return `${figure(count)} ${count === 1 ? one : many}`;
}

/** The progress in a sentence, and the state whose symbol is shown with it. */
export interface Verdict {
  readonly state: string;
  readonly text: string;
}

/** What has failed so far. */
function failures({ failed, done, failedRows }: MoveProgress, groups: number): string {
  const some = `${figure(failedRows)} of ${counted(groups, 'group', 'groups')}`;
  const verb = failedRows === 1 ? 'does' : 'do';
  return `${some} ${verb} not start on every node that can host ${failedRows === 1 ? 'it' : 'them'}: ${figure(failed)} of ${counted(done, 'move', 'moves')}.`;
}

/** What the moves come to so far. */
export function verdictOf({ progress, work, table }: MovesShown): Verdict {
  if (!progress) return { state: 'queued', text: 'Reading the design…' };
  const { done, total, failed } = progress;
  const failing = failures(progress, table?.rows.length ?? 0);
  if (typeof work === 'object') return { state: 'failed', text: `Could not verify the moves: ${work.problem}` };
  if (work === 'working') {
    const found = failed === 0 ? '' : ` ${failing}`;
    return { state: 'queued', text: `Verifying moves: ${figure(done)} of ${figure(total)}.${found}` };
  }
  if (work === 'stopped') {
    const found = failed === 0 ? 'All of them succeed.' : failing;
    return { state: 'paused', text: `Stopped after ${figure(done)} of ${counted(total, 'move', 'moves')}. ${found}` };
  }
  if (total === 0)
    return { state: 'offline', text: 'There is no move to verify: no group has another possible owner.' };
  if (failed > 0) return { state: 'failed', text: failing };
  return { state: 'online', text: 'Every group starts on every node that can host it.' };
}

/** What was run and what was not, in sentences. */
export function coverageOf({ progress, rows, table }: MovesShown): readonly string[] {
  if (!progress || !table) return [];
  const { done, run } = progress;
  const alike = done - run;
  const isOrAre = alike === 1 ? 'is' : 'are';
  const barred = table.verdicts.findIndex(({ tone }) => tone === 'barred');
  const left = [
    ...(rows.some((row) => row.includes(verdictLetter(barred))) ? ['nodes that are not possible owners'] : []),
    ...(table.idle > 0 ? [`${counted(table.idle, 'group', 'groups')} without a virtual machine that should run`] : []),
  ];
  return [
    `${counted(run, 'move was', 'moves were')} simulated${alike > 0 ? `; ${figure(alike)} more ${isOrAre} equivalent to one of these` : ''}.`,
    ...(left.length > 0 ? [`Not verified: ${left.join(', and ')}.`] : []),
  ];
}
