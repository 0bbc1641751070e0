/** What the result of a run suggests: the facts that the design lacks, and remedies. */
import type { Work } from '../../analysis/progress';
import { findRecoveryInSlices } from '../../analysis/recovery/recovery';
import { findMissingFacts } from '../../analysis/remedies/missing-facts';
import type { AnsweredDesign } from '../../analysis/remedies/search';
import type { SimulatedRun } from '../../analysis/remedies/trials/after-settling';
import { isOnlySlow, mayHaveRemedies, meetsItsTarget, runTrial } from '../../analysis/remedies/trials/run';
import { runResult } from '../../analysis/result/result';
import { verdictForRun } from '../../analysis/result/verdict';
import type { Design } from '../../model/design';
import type { Run } from '../../run/trace';
import { mapProgress } from '../../util/slices';
import { paragraph } from '../../util/text';
import { scenarioQuestionViews } from '../questions/scenarios';
import { describeResult } from '../result/headline';
import { describeExcessOfHeadline } from '../result/rto';
import { markedHeadline } from '../stated-verdict';
import { checkPointedFirst, type OfferUpdates } from './checks';
import { changedFiles, offerRemedies, type OfferSearch, type RemedyHeadline } from './offers';

function* headlineOf({ answer: { cluster, run } }: AnsweredDesign<SimulatedRun>): Work<RemedyHeadline> {
  const recovery = yield* mapProgress(findRecoveryInSlices(cluster, run), () => ({ done: 0, total: 1 }));
  const questions = yield* scenarioQuestionViews(cluster, run);
  const verdict = { ...describeResult(cluster, run, recovery), ...verdictForRun(cluster, run, questions) };
  const { mark, passes, text } = markedHeadline(verdict);
  const counted = { mark, passes, text: paragraph(text, describeExcessOfHeadline(cluster, run)) };
  // Without an outage, the headline of an untested run does not show that the change has helped.
  const { affected, concerns, staysDown } = runResult(cluster, run);
  const hidesGain = affected.length === 0 && !staysDown && concerns[0] === 'untested';
  return hidesGain ? { ...counted, gain: 'No outage is known, but not all is tested.' } : counted;
}

/** Undefined if no change could improve the run, or if it gets no remedy unasked. */
export function headingOfRemedies(simulated: SimulatedRun): string | undefined {
  if (!mayHaveRemedies(simulated) || meetsItsTarget(simulated)) return undefined;
  return isOnlySlow(simulated) ? 'What would shorten it:' : 'What would help:';
}

export function* runRemedies(design: Design, run: Run): OfferSearch {
  const answer = { cluster: design.cluster, run };
  if (mayHaveRemedies(answer)) yield* offerRemedies({ design, answer }, runTrial(answer), headlineOf);
}

/** The facts come first, and need no check. `pointedAt` counts only the remedies. */
export function* runSuggestions(design: Design, run: Run, pointedAt: () => number): OfferUpdates {
  for (const fact of yield* mapProgress(findMissingFacts(design, run), () => undefined)) {
    const { mark, text } = yield* mapProgress(headlineOf(fact), () => undefined);
    const { title } = fact.remedy;
    const view = { title, then: text, mark, remark: '', passes: false, state: 'checked', isFact: true } as const;
    yield { view, files: changedFiles(design, fact.design) };
  }
  yield* checkPointedFirst(runRemedies(design, run), pointedAt);
}
