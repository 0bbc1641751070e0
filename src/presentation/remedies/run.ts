/** What the result of a run suggests: the facts that the design lacks, and remedies. */
import type { Work } from '../../analysis/questions/trials';
import { scenarioQuestions } from '../../analysis/questions/scenarios';
import { findRecoveryInSlices } from '../../analysis/recovery/recovery';
import { findMissingFacts } from '../../analysis/remedies/missing-facts';
import type { AnsweredDesign } from '../../analysis/remedies/search';
import { isOnlySlow, mayHaveRemedies, runTrial, type SimulatedRun } from '../../analysis/remedies/trials/run';
import type { Design } from '../../model/design';
import type { Run } from '../../run/trace';
import { mapProgress } from '../../util/slices';
import { paragraph } from '../../util/text';
import type { MarkedAnswer } from '../printout';
import { describeResult } from '../result/headline';
import { describeExcessOfHeadline } from '../result/rto';
import {
  allOffers,
  changedFiles,
  offerRemedies,
  type OfferSearch,
  type RemedyOffer,
  withQuestionCount,
} from './offers';

function* headlineOf({ answer: { cluster, run } }: AnsweredDesign<SimulatedRun>): Work<MarkedAnswer> {
  const recovery = yield* mapProgress(findRecoveryInSlices(cluster, run), () => ({ done: 0, total: 1 }));
  const { mark, headline } = describeResult(cluster, run, recovery);
  const text = paragraph(`${headline}.`, describeExcessOfHeadline(cluster, run));
  return withQuestionCount({ mark, text }, yield* scenarioQuestions(cluster, run));
}

/** Undefined if no change could improve the run. */
export function headingOfRemedies(simulated: SimulatedRun): string | undefined {
  if (!mayHaveRemedies(simulated)) return undefined;
  return isOnlySlow(simulated) ? 'What would shorten it:' : 'What would help:';
}

export function* runRemedies(design: Design, run: Run): OfferSearch {
  const answer = { cluster: design.cluster, run };
  if (mayHaveRemedies(answer)) yield* offerRemedies({ design, answer }, runTrial(answer), headlineOf);
}

export function* runSuggestions(design: Design, run: Run): Work<readonly RemedyOffer[]> {
  const facts: RemedyOffer[] = [];
  for (const fact of yield* findMissingFacts(design, run)) {
    const { mark, text } = yield* headlineOf(fact);
    const view = { title: fact.remedy.title, then: text, mark, remark: '', passes: false, isFact: true } as const;
    facts.push({ view, files: changedFiles(design, fact.design) });
  }
  return [...facts, ...(yield* allOffers(runRemedies(design, run)))];
}
