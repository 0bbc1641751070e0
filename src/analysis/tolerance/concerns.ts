/** What keeps a failure in a table from being green: the same as in the results of its runs. */
import type { FailureOutcome, FailureSimulator } from '../failures/simulator';
import { allConcerns, type Concern } from '../result/concerns';
import { runResult } from '../result/result';

/** Returns the concerns of the runs that keep no further service down, the most serious first. A late start is not due to a failure. */
export function concernsOfOutcomes(
  { cluster, runsAtRest }: FailureSimulator,
  outcomes: readonly FailureOutcome[],
): readonly Concern[] {
  const found = outcomes.flatMap(({ down, run }) => (down.some(runsAtRest) ? [] : runResult(cluster, run).concerns));
  return allConcerns.filter((concern) => concern !== 'down_at_start' && found.includes(concern));
}

/** Narrows the concerns of a run to one of its services or applications. `own` says which of them it has itself. */
export function concernsOfSubject(
  ofRun: readonly Concern[],
  own: Readonly<Record<'data_loss' | 'untested' | 'exceeded_rto', boolean>>,
): readonly Concern[] {
  const known: Partial<Record<Concern, boolean>> = own;
  return allConcerns.filter((concern) => known[concern] ?? ofRun.includes(concern));
}
