/** `hacluster targets`: holds everything that has a tier to its recovery targets. */

import { FailureSimulator } from '../../analysis/failures/simulator';
import type { OpenQuestion } from '../../analysis/questions/question';
import { targetQuestions } from '../../analysis/questions/targets';
import { maxTestedMachines } from '../../analysis/remedies/change-tester';
import { type FigureName, resultKey } from '../../analysis/targets/misses';
import { findTargetRemedies } from '../../analysis/targets/remedies';
import { checkTargets, type TargetResult, type TargetsVerdict } from '../../analysis/targets/targets';
import { targetOf, optionOfLoss } from '../../analysis/targets/wording';
import { checkDesign } from '../../checks/check';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import { tierHoldersOf } from '../../model/tiers';
import { describeErrors } from '../../presentation/assumptions';
import { questionViews } from '../../presentation/questions/view';
import { citeLines } from '../../presentation/settings';
import { offerOf } from '../../presentation/targets/offers';
import { targetsView, resultsByRow } from '../../presentation/targets/table';
import { targetsText } from '../../presentation/targets/text';
import { assumptionsOfTargets, describeRequirements, statusWith } from '../../presentation/targets/verdict';
import type { TargetOffer } from '../../protocol/targets';
import { lazy } from '../../util/memoize';
import {
  type CommandOutcome,
  formatJson,
  type OnProgress,
  printedOutcome,
  type TargetsCall,
  UsageError,
} from '../call';
import { readSource, readToRun } from '../io/read';
import { designErrors, namedJson, notRunOutcome, runWithProgress, questionJson } from './common';

/** JSON writes an endless time as null. */
function figureJson(result: TargetResult, figure: FigureName): unknown {
  const { option, fault } = result[figure];
  const { ms, missing } = option[figure];
  return {
    target_ms: targetOf(result, figure),
    ms: missing ? null : ms,
    way: (figure === 'dataLoss' ? optionOfLoss(option) : option).method,
    fault: fault ? namedJson(fault) : null,
  };
}

function targetsJson(
  cluster: Cluster,
  found: TargetsVerdict,
  errors: readonly string[],
  questions: readonly OpenQuestion[],
): unknown {
  return {
    version: 1,
    status: statusWith(found.status, errors),
    results: found.results.map((result) => ({
      ...namedJson(result.holder),
      tier: result.tier.name,
      scope: result.scope,
      status: statusWith(result.status, errors),
      downtime: figureJson(result, 'downtime'),
      data_loss: figureJson(result, 'dataLoss'),
    })),
    open_questions: questionViews(cluster, questions).map(questionJson),
    requires: describeRequirements(cluster, found),
    not_counted: found.notCounted,
    assumptions: [...errors, ...assumptionsOfTargets(cluster, found).map(({ text }) => text)],
  };
}

/** Each change that is tried takes as long as the answer, so fewer rows are searched the larger a design is. */
function rowsToSearch({ virtualMachines: { all } }: Cluster): number {
  return all.length <= 100 ? 3 : Number(all.length <= maxTestedMachines);
}

function createOfferFinder(
  design: Design,
  found: TargetsVerdict,
  onProgress: OnProgress,
): (key: string) => readonly TargetOffer[] {
  const rows = resultsByRow(found)
    .filter(([{ status }]) => status === 'missed' || status === 'unrecoverable')
    .slice(0, rowsToSearch(design.cluster));
  const findings = lazy(() => checkDesign(design));
  return (key) => {
    const row = rows.find(([first]) => resultKey(first) === key);
    if (!row) return [];
    return runWithProgress(
      findTargetRemedies(design, findings(), found, row),
      'Changes that could help',
      onProgress,
    ).map(offerOf);
  };
}

export function targetsCommand(
  { file, format }: TargetsCall,
  stdin: Uint8Array,
  onProgress: OnProgress,
): CommandOutcome {
  const { design, errors: blocking } = readToRun(readSource(file, stdin));
  const { cluster, documents } = design;
  if (blocking.length > 0) return notRunOutcome(format, documents[0]?.file ?? file, blocking);
  if (tierHoldersOf(cluster).size === 0)
    throw new UsageError(
      `nothing in ${file} has a tier. Add, for example: tier Gold { rto = 15m  disaster_rto = 1d  disaster_rpo = 1d }  defaults { group { tier = Gold } }`,
    );
  if (cluster.nodes.all.length === 0)
    throw new UsageError(`${file} has no nodes, so nothing can run. Add a node block.`);
  const simulator = new FailureSimulator(cluster);
  const found = runWithProgress(checkTargets(simulator), 'Targets', onProgress);
  const errors = describeErrors(designErrors(design));
  const questions = runWithProgress(targetQuestions(simulator, found, errors), 'Open questions', onProgress);
  const output =
    format === 'json'
      ? formatJson(targetsJson(cluster, found, errors, questions))
      : targetsText(
          targetsView(cluster, found, errors, questions),
          createOfferFinder(design, found, onProgress),
          citeLines(design),
        );
  return printedOutcome(output, statusWith(found.status, errors) === 'met');
}
