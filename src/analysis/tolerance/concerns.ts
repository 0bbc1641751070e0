/** What keeps a failure in a table from being green: the same as in the results of its runs. */
import type { Cluster } from '../../model/cluster';
import { isFatal } from '../failures/outcome';
import type { FailureOutcome } from '../failures/simulator';
import { allConcerns, type Concern } from '../result/mark';
import { runResult } from '../result/result';

/** Returns the concerns of the runs that the design survives, the most serious first. */
export function concernsOfOutcomes(cluster: Cluster, outcomes: readonly FailureOutcome[]): readonly Concern[] {
  const found = outcomes.flatMap((outcome) => (isFatal(outcome) ? [] : runResult(cluster, outcome.run).concerns));
  return allConcerns.filter((concern) => found.includes(concern));
}

/** Narrows the concerns of a run to one of its services or applications. `own` says which of them it has itself. */
export function concernsOfSubject(
  ofRun: readonly Concern[],
  own: Readonly<Record<'data_loss' | 'untested' | 'exceeded_rto', boolean>>,
): readonly Concern[] {
  const known: Partial<Record<Concern, boolean>> = own;
  return allConcerns.filter((concern) => known[concern] ?? ofRun.includes(concern));
}
