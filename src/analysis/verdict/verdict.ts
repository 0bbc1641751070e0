/**
 * Creates every verdict (docs/simulation.md#marks). No other file chooses a mark, or decides whether an answer passes.
 * Lint lets only the analyses call `createVerdict`.
 */
import type { Cluster } from '../../model/cluster';
import { findDoubts, designDoubts, type Doubt } from './doubts';
import { gravestResult, type Evidence, type Result } from './evidence';

/** `none` is for an answer that judges nothing. */
export type Mark = 'green' | 'amber' | 'red' | 'none';

declare const judged: unique symbol;

interface Judgement {
  readonly mark: Mark;
  /** Everything that is required was tested, and holds. */
  readonly passes: boolean;
  /** What the answer has found, before any doubt. */
  readonly result: Result;
  /** The gravest first. */
  readonly doubts: readonly Doubt[];
  /** Set if only `--strict` keeps it from passing: why, as a clause. */
  readonly strictFailure?: string;
}

/** The symbol keeps other files from writing one. */
export type Verdict = Judgement & { readonly [judged]: true };

function markOf(result: Result, hasDoubt: boolean): Mark {
  if (result === 'broken') return 'red';
  if (result === 'reservation' || hasDoubt) return 'amber';
  return result === 'holds' ? 'green' : 'none';
}

function strictFailureOf({ result, strictFailure }: Evidence, doubts: readonly Doubt[]): string | undefined {
  const unknown = doubts.find(({ failsStrict }) => failsStrict);
  return strictFailure ?? unknown?.summary ?? (result === 'nothing_judged' ? 'nothing was tested' : undefined);
}

/** Returns the verdict on an answer about some designs: one, or two that are compared. */
export function createVerdict(clusters: readonly Cluster[], evidence: Evidence): Verdict {
  const { result, isStrict = false } = evidence;
  const doubts = findDoubts(clusters, evidence);
  const holds = result !== 'broken' && !doubts.some(({ blocks }) => blocks);
  const strictFailure = holds && isStrict ? strictFailureOf(evidence, doubts) : undefined;
  const judgement: Judgement = {
    mark: markOf(result, doubts.length > 0),
    passes: holds && strictFailure === undefined,
    result,
    doubts,
    ...(strictFailure !== undefined && { strictFailure }),
  };
  return judgement as Verdict;
}

/** Returns the mark of one row of an answer. The headline says the doubts, so they only keep a row from being green. */
export function markOfRow(cluster: Cluster, result: Result): Mark {
  const isDoubted = result === 'holds' && designDoubts(cluster).length > 0;
  return markOf(isDoubted ? 'nothing_judged' : result, false);
}

/** Returns the color of a cell in the grid of failures. A service that is not affected has none. */
export function markOfCell(isBroken: boolean, hasReservation: boolean, isAffected: boolean): Mark {
  const result = gravestResult(isBroken, hasReservation);
  return markOf(result === 'holds' && !isAffected ? 'nothing_judged' : result, false);
}

/** The order of the colors of cells. */
export const mildestFirst: readonly Mark[] = ['none', 'green', 'amber', 'red'];

/** Several answers are only green together if each has judged something. */
const bestFirst: readonly Mark[] = ['green', 'none', 'amber', 'red'];

/** Returns the worst of some verdicts; of equal ones the first. */
export function worstVerdict<Judged extends Verdict>(verdicts: readonly Judged[]): Judged | undefined {
  const rankOf = ({ passes, mark }: Verdict): number => bestFirst.indexOf(mark) + (passes ? 0 : bestFirst.length);
  return verdicts.toSorted((left, right) => rankOf(right) - rankOf(left))[0];
}

/** Returns the verdict of an answer that has nothing to judge. */
export function verdictForNothing(clusters: readonly Cluster[], isStrict = false): Verdict {
  return createVerdict(clusters, { result: 'nothing_judged', isStrict });
}

/** Returns the verdict for a design that cannot be simulated. `errors` are the messages that say why. */
export function verdictForUnreadable(errors: readonly string[]): Verdict {
  return createVerdict([], { result: 'broken', errors });
}
