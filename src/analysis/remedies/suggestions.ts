/** All changes that the result of a run suggests: the facts that the design lacks, and then the remedies. */
import type { Run } from '../../run/trace';
import type { Progress } from '../progress';
import { findMissingFacts } from './missing-facts';
import { findRemedies, type CheckedDesign, type TestedRemedy } from './remedies';

export function* findSuggestions(
  design: CheckedDesign,
  run: Run,
): Generator<Progress, readonly TestedRemedy[], undefined> {
  const { documents, cluster } = design;
  const facts = yield* findMissingFacts({ documents, cluster, bound: cluster.bound }, run);
  return [...facts, ...(yield* findRemedies(design, run))];
}
