/** Prints the editor's verdict on a design, and its list *If it fails*. */

import { FailureSimulator } from '../../analysis/failures/simulator';
import { inPart, type Work } from '../../analysis/progress';
import { failureQuestions } from '../../analysis/questions/survival';
import { targetQuestions } from '../../analysis/questions/targets';
import { targetsTrial } from '../../analysis/remedies/trials/targets';
import { verificationTrial } from '../../analysis/remedies/trials/verification';
import { targetsOfDesign } from '../../analysis/targets/misses';
import { designFailures } from '../../analysis/tolerance/single-faults';
import type { Design } from '../../model/design';
import { assumptionLines } from '../../presentation/assumptions';
import { questionLines } from '../../presentation/questions/verdict';
import { questionViews } from '../../presentation/questions/view';
import { calculateAndOfferRemedies, offerRemedies } from '../../presentation/remedies/offers';
import { type JudgedHeadline, markedHeadline, verdictLines, otherDoubtLines } from '../../presentation/stated-verdict';
import { factQuestions } from '../../presentation/targets/offers';
import { leadingVerdict } from '../../presentation/targets/verdict';
import { namedVerdict } from '../../presentation/tolerance/design-verdict';
import { assumptionsOfFailures, notesOnStart, singleFaultRows } from '../../presentation/tolerance/single-faults';
import { paragraph } from '../../util/text';
import type { CommandOutcome, OnProgress, OverviewCall } from '../call';
import { readSource, readToRun } from '../io/read';
import { runWithProgress } from './common';
import { CommandRemedies } from './remedies';
import { verdictOutcome, notRunOutcome } from './verdicts';

function* overviewOf(design: Design) {
  const { cluster } = design;
  const simulator = new FailureSimulator(cluster);
  const targets = yield* inPart('Targets', targetsOfDesign(simulator));
  const failures = yield* designFailures(simulator);
  const guessed = [
    ...(yield* inPart('Open questions', targetQuestions(simulator, targets))),
    ...(yield* inPart('Open questions', failureQuestions(cluster, failures))),
  ];
  const questions = [...questionViews(cluster, guessed), ...factQuestions(cluster, targets)];
  const verdict = namedVerdict(cluster.name, leadingVerdict(cluster, { failures, targets, questions }));
  return { verdict, targets, failures, questions };
}

function* headlineOf({ design }: { readonly design: Design }): Work<JudgedHeadline> {
  return markedHeadline((yield* overviewOf(design)).verdict);
}

export function overviewCommand(call: OverviewCall, stdin: Uint8Array, onProgress: OnProgress): CommandOutcome {
  const { design, errors } = readToRun(readSource(call.file, stdin));
  if (errors.length > 0) return notRunOutcome('text', call.file, errors);
  const { cluster } = design;
  const overview = runWithProgress(overviewOf(design), 'Failures', onProgress);
  const { verdict, targets, failures, questions } = overview;
  const isRed = verdict.mark === 'red';
  const search =
    targets && !targetsTrial.passes(targets)
      ? offerRemedies({ design, answer: targets }, targetsTrial, headlineOf)
      : calculateAndOfferRemedies(design, verificationTrial(), headlineOf);
  const remedies = new CommandRemedies({ ...call, format: 'text' }, { design, isRed, search }, onProgress);
  const rows = singleFaultRows(cluster, failures).map(
    ({ label, text, detail, action }) => `  ${paragraph(`${label}: ${text}.`, detail, `[${action}]`)}`,
  );
  const lines = [
    ...verdictLines(verdict),
    ...questionLines(questions),
    ...(isRed ? remedies.text() : []),
    ...(rows.length > 0 ? ['', 'If it fails [the action to simulate]:', ...rows, ...notesOnStart(failures)] : []),
    ...otherDoubtLines(verdict),
    ...assumptionLines(assumptionsOfFailures(cluster, failures)),
  ];
  return verdictOutcome(lines, verdict);
}
