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
import { assumptionLines, describeErrors } from '../../presentation/assumptions';
import type { MarkedAnswer } from '../../presentation/printout';
import { questionLines, withQuestions } from '../../presentation/questions/verdict';
import { questionViews } from '../../presentation/questions/view';
import { calculateAndOfferRemedies, offerRemedies } from '../../presentation/remedies/offers';
import { factQuestions } from '../../presentation/targets/offers';
import { leadingVerdict, statusWith } from '../../presentation/targets/verdict';
import { assumptionsOfFailures, notesOnStart, singleFaultRows } from '../../presentation/tolerance/single-faults';
import { paragraph } from '../../util/text';
import { printedOutcome, type CommandOutcome, type OnProgress, type OverviewCall } from '../call';
import { readSource, readToRun } from '../io/read';
import { designErrors, notRunOutcome, runWithProgress } from './common';
import { CommandRemedies } from './remedies';

function* overviewOf(design: Design) {
  const { cluster } = design;
  const simulator = new FailureSimulator(cluster);
  const targets = yield* inPart('Targets', targetsOfDesign(simulator));
  const failures = yield* designFailures(simulator);
  const notes = describeErrors(designErrors(design));
  const judged = targets && { ...targets, status: statusWith(targets.status, notes) };
  const guessed = [
    ...(yield* inPart('Open questions', targetQuestions(simulator, targets, notes))),
    ...(yield* inPart('Open questions', failureQuestions(cluster, failures))),
  ];
  const questions = [...questionViews(cluster, guessed), ...factQuestions(cluster, targets)];
  const { mark, predicate, sentence } = withQuestions(leadingVerdict(cluster, failures, judged, []), questions);
  return { headline: `${cluster.name} ${predicate}.`, mark, sentence, targets, failures, notes, questions };
}

function* headlineOf({ design }: { readonly design: Design }): Work<MarkedAnswer> {
  const { mark, headline } = yield* overviewOf(design);
  return { mark, text: headline };
}

export function overviewCommand(call: OverviewCall, stdin: Uint8Array, onProgress: OnProgress): CommandOutcome {
  const { design, errors } = readToRun(readSource(call.file, stdin));
  if (errors.length > 0) return notRunOutcome('text', call.file, errors);
  const { cluster } = design;
  const overview = runWithProgress(overviewOf(design), 'Failures', onProgress);
  const { headline, mark, sentence, targets, failures, notes, questions } = overview;
  const isRed = mark === 'red';
  const search =
    targets && !targetsTrial.passes(targets)
      ? offerRemedies({ design, answer: targets }, targetsTrial, headlineOf)
      : calculateAndOfferRemedies(design, verificationTrial(), headlineOf);
  const remedies = new CommandRemedies({ ...call, format: 'text' }, { design, isRed, search }, onProgress);
  const rows = singleFaultRows(cluster, failures).map(
    ({ label, text, detail, action }) => `  ${paragraph(`${label}: ${text}.`, detail, `[${action}]`)}`,
  );
  const lines = [
    paragraph(headline, sentence),
    ...notes,
    ...questionLines(questions),
    ...(isRed ? remedies.text() : []),
    ...(rows.length > 0 ? ['', 'If it fails [the action to simulate]:', ...rows, ...notesOnStart(failures)] : []),
    ...assumptionLines(assumptionsOfFailures(cluster, failures)),
  ];
  return printedOutcome(lines, !isRed);
}
