/** `hacluster verify`: lists the combinations of faults that a design does not survive, and the moves that fail. */

import { servicesOf } from '../../analysis/failures/services';
import { FailureSimulator } from '../../analysis/failures/simulator';
import { tryMoves, type MoveTest } from '../../analysis/moves/moves';
import { verificationQuestions } from '../../analysis/questions/survival';
import { undeclaredKinds, verifyRequired } from '../../analysis/tolerance/required';
import { checkReserve } from '../../analysis/tolerance/reserve';
import { hasPlacement } from '../../analysis/tolerance/shortage';
import type { Verification } from '../../analysis/tolerance/verify';
import { startWarnings } from '../../checks/start-warnings';
import type { Finding } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
import { describeErrors, designAssumptions, undeclaredFailures } from '../../presentation/assumptions';
import { questionViews } from '../../presentation/questions/view';
import { verificationText } from '../../presentation/tolerance/text';
import { formatAction } from '../../presentation/verdict';
import type { QuestionView } from '../../protocol/questions';
import { distinct } from '../../util/arrays';
import { formatSome } from '../../util/text';
import { printedOutcome, formatJson, type CommandOutcome, type OnProgress, type VerifyCall } from '../call';
import { readSource, readToRun } from '../io/read';
import { designErrors, namedJson, notRunOutcome, runWithProgress, untestedJson, questionJson } from './common';

function lostApplicationNames({ applicationLosses }: Verification): readonly string[] {
  return distinct(applicationLosses.map(({ name }) => name));
}

function verificationJson(
  simulator: FailureSimulator,
  verification: Verification,
  moves: readonly MoveTest[] | undefined,
  findings: readonly Finding[],
  questions: readonly QuestionView[],
): unknown {
  const { cluster, atRest, services } = simulator;
  const { failures, kinds, checked, survived, tolerates, counterexamples, unprotected, untested } = verification;
  return {
    version: 1,
    failures,
    kinds,
    checked,
    survived,
    exhaustive: true,
    tolerates,
    counterexamples: counterexamples.map((one) => ({
      faults: one.faults.map(namedJson),
      lost: one.lost.map(({ service, why }) => ({ ...namedJson(service), why })),
      not_tested: one.notTested.map(namedJson),
      placement_exists: hasPlacement(simulator, one) ?? null,
      from: one.isAfterSettling ? 'settled' : 'as_written',
      actions: one.actions.map(formatAction),
    })),
    services: services.length,
    unprotected: [
      ...unprotected.map((service) => ({ ...namedJson(service), why: service.unprotected })),
      ...lostApplicationNames(verification).map((name) => ({ kind: 'application', name, why: 'needs' })),
    ],
    open_questions: questions.map(questionJson),
    not_tested: untested.map(untestedJson),
    assumptions: [
      ...describeErrors(findings),
      ...[...designAssumptions(cluster, kinds, failures), ...undeclaredFailures(cluster, kinds)].map(
        ({ text }) => text,
      ),
    ],
    reserve: checkReserve(cluster, atRest.run.initial, failures),
    ...(moves && {
      moves: moves.map(({ group, to, why }) => ({
        group: group.name,
        to: to.name,
        starts: why === undefined,
        why: why ?? null,
      })),
    }),
  };
}

function whyStrictFails(cluster: Cluster, verification: Verification, moves: number): string | undefined {
  const { checked, untested, kinds, applicationLosses } = verification;
  if (applicationLosses.length > 0) return `${formatSome(lostApplicationNames(verification))} can stay down`;
  if (checked + moves === 0) return 'nothing was tested';
  if (servicesOf(cluster).length === 0) return 'the design runs no virtual machine or role';
  if (untested.length + undeclaredKinds(cluster, kinds).length > 0) return 'some failures are not tested';
  return startWarnings(cluster).length > 0 ? 'a role may be unable to start' : undefined;
}

export function verifyCommand(call: VerifyCall, stdin: Uint8Array, onProgress: OnProgress): CommandOutcome {
  const { design, errors } = readToRun(readSource(call.file, stdin));
  const { cluster, documents } = design;
  if (errors.length > 0) return notRunOutcome(call.format, documents[0]?.file ?? call.file, errors);
  const { kinds, ordered } = call;
  const simulator = new FailureSimulator(cluster);
  const work = verifyRequired(simulator, { failures: call.failures, kinds, ordered });
  const found = runWithProgress(work, ordered ? 'sequences checked' : 'combinations checked', onProgress);
  const moves = call.moves ? runWithProgress(tryMoves(cluster), 'moves tested', onProgress) : undefined;
  const lacksNodes = cluster.nodes.all.length === 0 && cluster.virtualMachines.all.length > 0;
  const isSuccess =
    !lacksNodes && found.counterexamples.length === 0 && (moves ?? []).every(({ why }) => why === undefined);
  const findings = designErrors(design);
  const questions = questionViews(
    cluster,
    runWithProgress(verificationQuestions(cluster, found), 'failures checked with cautious values', onProgress),
  );
  const text =
    call.format === 'json'
      ? formatJson(verificationJson(simulator, found, moves, findings, questions))
      : verificationText(simulator, found, moves, call.file, findings, questions);
  const why = isSuccess && call.strict ? whyStrictFails(cluster, found, moves?.length ?? 0) : undefined;
  if (why === undefined) return printedOutcome(text, isSuccess);
  return { ...printedOutcome(text, false), stderr: `hacluster: --strict fails, because ${why}.\n` };
}
