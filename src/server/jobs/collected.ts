/** Verifies a collected cluster, and builds the content of its page. */

import { FailureSimulator } from '../../analysis/failures/simulator';
import { outcomeHeadline } from '../../analysis/failures/wording';
import type { Progress } from '../../analysis/progress';
import { verificationQuestions } from '../../analysis/questions/survival';
import { verifyRequired } from '../../analysis/tolerance/required';
import { readCollected } from '../../interchange/compare/collected';
import type { Design } from '../../model/design';
import { collectedAssumptions, collectedVerdict, describeHealth } from '../../presentation/collected';
import { describeQuestion, firstQuestions } from '../../presentation/questions/verdict';
import { questionViews } from '../../presentation/questions/view';
import { verificationAssumptions } from '../../presentation/tolerance/text';
import type { ChosenFile, CollectedResult } from '../../protocol/interchange';
import { formatNumber } from '../../util/text';
import { decodeImportedText, inputFiles, refusalOf } from './import';

const maxLosses = 20;

export function* verifyCollected(
  files: readonly ChosenFile[],
  design: Design | undefined,
): Generator<Progress, CollectedResult, undefined> {
  try {
    const collected = readCollected(inputFiles(files), decodeImportedText, design?.cluster);
    const { cluster, health, withoutMemory } = collected;
    const known = { problems: describeHealth(health), assumptions: collectedAssumptions(collected) };
    if (withoutMemory.length > 0)
      return { ...known, verdict: collectedVerdict(collected, undefined, [], Date.now()), losses: [], questions: [] };
    const simulator = new FailureSimulator(cluster);
    const verification = yield* verifyRequired(simulator, { failures: undefined, kinds: undefined, ordered: false });
    const questions = questionViews(cluster, yield* verificationQuestions(cluster, verification));
    const { counterexamples } = verification;
    const more = counterexamples.length - maxLosses;
    return {
      ...known,
      verdict: collectedVerdict(collected, verification, questions, Date.now()),
      losses: [
        ...counterexamples.slice(0, maxLosses).map((outcome) => `${outcomeHeadline(outcome)}.`),
        ...(more > 0 ? [`… and ${formatNumber(more)} more.`] : []),
      ],
      questions: firstQuestions(questions).map(describeQuestion),
      assumptions: [...known.assumptions, ...verificationAssumptions(simulator, verification, questions)],
    };
  } catch (error) {
    return refusalOf(error);
  }
}
