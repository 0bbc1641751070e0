/** The verdict of the Overview, and its list *If it fails*: each single fault with its outcome. */

import { FailureSimulator } from '../analysis/failures/simulator';
import type { OpenQuestion } from '../analysis/questions/question';
import { failureQuestions } from '../analysis/questions/survival';
import { targetQuestions } from '../analysis/questions/targets';
import { isAcceptedPoint } from '../analysis/rules/design/single-point-of-failure';
import { targetsOfDesign } from '../analysis/targets/misses';
import {
  designFailures,
  leftOutFailures,
  type DesignFailures,
  type SingleFault,
} from '../analysis/tolerance/single-faults';
import { ids } from '../diagram/ids';
import type { Losses } from '../diagram/views/losses';
import type { Design } from '../model/design';
import type { MachineOutages } from '../protocol/machine-table';
import type { EarlyFaults, SingleFaultsView } from '../protocol/overview';
import type { ListedQuestion } from '../protocol/questions';
import type { VerdictRow } from '../protocol/side-bar';
import type { ChoiceOutcome } from '../protocol/simulation';
import { unique } from '../util/arrays';
import { mapProgress } from '../util/slices';
import { machineOutageCells } from './machine-table/outages';
import { questionViews } from './questions/view';
import { verdictView } from './stated-verdict';
import { factQuestions } from './targets/offers';
import { checkingVerdict, designVerdictRow, failureVerdicts, withAssumptionRows, doubtRows } from './side-bar/verdicts';
import { assumptionsOfTargets, leadingVerdict } from './targets/verdict';
import { lossesOfDesign } from './tolerance/losses';
import {
  applicationFaultRows,
  assumptionsOfFailures,
  kindsWithTooMany,
  notesOnStart,
  outcomesByAction,
  singleFaultRows,
} from './tolerance/single-faults';

/** What other features show of the single faults, if they have been simulated. */
export interface KnownOutcomes {
  readonly losses: Losses;
  /** By the action that causes the fault. */
  readonly ofAction: ReadonlyMap<string, ChoiceOutcome>;
}

/** The Overview and the side bar use the same runs, so they cannot disagree. */
export interface SingleFaultsAnswers {
  readonly overview: SingleFaultsView;
  readonly sideBar: readonly VerdictRow[];
  readonly machines: MachineOutages['cells'];
  readonly outcomes: KnownOutcomes;
}

/** Up to this many services all rows are there at once, and a growing list would only flicker. */
const fewServices = 200;

/** The rows are made again when the results have grown by this factor. */
const growth = 1.1;

/** What can be shown before the end: the rows so far, and the verdicts before their open questions. */
export interface EarlyAnswers {
  readonly overview?: EarlyFaults;
  readonly sideBar?: readonly VerdictRow[];
  readonly outcomes?: KnownOutcomes;
}

type Steps<T> = Generator<EarlyAnswers | undefined, T, undefined>;

/** Simulates the failures of a design. For a large one, it yields the rows so far from time to time. */
function* failuresWithRows(simulator: FailureSimulator): Steps<DesignFailures> {
  const { cluster } = simulator;
  const results: SingleFault[] = [];
  const work = designFailures(simulator, { onOutcome: (result) => results.push(result) });
  let reported = 0;
  return yield* mapProgress(work, () => {
    const isNewKind = results.at(-1)?.fault.kind !== results[reported - 1]?.fault.kind;
    const isDue = simulator.services.length > fewServices && (isNewKind || results.length > reported * growth);
    if (isDue) reported = results.length;
    return isDue ? { overview: { rows: singleFaultRows(cluster, { results }) } } : undefined;
  });
}

const maxQuestionNotes = 5;

/** The background job: simulates each single fault. */
export function* simulateSingleFaults(design: Design): Steps<SingleFaultsAnswers> {
  const { cluster } = design;
  const simulator = new FailureSimulator(cluster);
  const found = yield* failuresWithRows(simulator);
  const targets = yield* mapProgress(targetsOfDesign(simulator), () => undefined);
  const facts = factQuestions(cluster, targets);
  const assumed = {
    targets: targets ? assumptionsOfTargets(cluster, targets) : [],
    failures: assumptionsOfFailures(cluster, { ...found, skipped: [] }),
  };
  const verdictsWith = (
    ofTargets: readonly OpenQuestion[],
    ofFailures: readonly OpenQuestion[],
  ): readonly VerdictRow[] => {
    const questions = [...questionViews(cluster, ofTargets), ...facts];
    const leading = targets && leadingVerdict(cluster, { failures: found, targets, questions });
    return [
      ...doubtRows(cluster),
      ...(leading ? [designVerdictRow('targets', leading, questions)] : []),
      ...failureVerdicts(cluster, found, (fault) => isAcceptedPoint(design, fault), questionViews(cluster, ofFailures)),
    ];
  };
  // What is not tested is never folded: a failure has its own row, and a skipped kind a note.
  const assumptions = unique([...assumed.targets, ...assumed.failures], ({ text }) => text).filter(
    ({ untested }) => untested === 0,
  );
  const rows = singleFaultRows(cluster, found);
  const outcomesWith = (leftOut: readonly SingleFault[]): KnownOutcomes => ({
    losses: lossesOfDesign(cluster, found, leftOut),
    ofAction: outcomesByAction(cluster, found, leftOut),
  });
  const outcomes = outcomesWith([]);
  const applications = [...applicationFaultRows(cluster, found)].map(([name, own]) => ({
    id: ids.application(name),
    rows: own,
  }));
  const overviewWith = (questions: readonly ListedQuestion[]): SingleFaultsView => ({
    verdict: verdictView(leadingVerdict(cluster, { failures: found, targets, questions })),
    rows,
    applications,
    notes: [
      ...notesOnStart(found),
      ...questions.slice(0, maxQuestionNotes).map((view) => `Open question: ${view.question}`),
      ...(questions.length > 0 ? ['To answer a question, expand its verdict in the side bar and select it.'] : []),
      ...kindsWithTooMany(found.skipped).map(({ text }) => text),
    ],
    assumptions,
  });
  yield {
    overview: overviewWith(facts),
    sideBar: withAssumptionRows(verdictsWith([], []), assumed).map(checkingVerdict),
    outcomes,
  };
  const ofTargets = yield* mapProgress(targetQuestions(simulator, targets), () => undefined);
  const ofFailures = yield* mapProgress(failureQuestions(cluster, found), () => undefined);
  const leftOut = yield* mapProgress(leftOutFailures(simulator), () => undefined);
  return {
    overview: overviewWith([...questionViews(cluster, [...ofTargets, ...ofFailures]), ...facts]),
    sideBar: withAssumptionRows(verdictsWith(ofTargets, ofFailures), assumed),
    machines: yield* machineOutageCells(simulator, found),
    outcomes: leftOut.length > 0 ? outcomesWith(leftOut) : outcomes,
  };
}
