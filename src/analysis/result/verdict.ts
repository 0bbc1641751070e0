/** Judges what happens in a run, and whether the expectations of scenarios hold. */
import type { Cluster } from '../../model/cluster';
import type { Run } from '../../run/trace';
import { present } from '../../util/arrays';
import { formatLoss } from '../failures/wording';
import { gravestResult, type AskedQuestion, type Evidence, type Result } from '../verdict/evidence';
import { createVerdict, worstVerdict, type Verdict } from '../verdict/verdict';
import { runResult } from './result';
import { untestedScenario } from './untested';

export function verdictForRun(cluster: Cluster, run: Run, questions: readonly AskedQuestion[] = []): Verdict {
  const { staysDown, concerns, outcome, isCutShort } = runResult(cluster, run);
  const untested = present(outcome.untested).map(({ faults }) => formatLoss(faults));
  return createVerdict([cluster], {
    result: gravestResult(staysDown, concerns.length > 0),
    untested,
    isCutShort,
    questions,
  });
}

/** A scenario that has run, or that the design refuses. */
export interface TriedScenario {
  readonly name: string;
  readonly run: Run | undefined;
  readonly questions?: readonly AskedQuestion[];
}

function resultOfScenario(cluster: Cluster, run: Run | undefined): Result {
  if (!run) return 'broken';
  const { failedExpectations, staysDown, concerns } = runResult(cluster, run);
  const result = gravestResult(failedExpectations > 0, staysDown || concerns.length > 0);
  return result === 'holds' && run.verdicts.length === 0 ? 'nothing_judged' : result;
}

/** Without an expectation, a scenario requires nothing but the end of its run. */
function isUntested(cluster: Cluster, run: Run): boolean {
  return (run.verdicts.length > 0 || run.bounded) && untestedScenario(cluster, run) !== undefined;
}

/** Checks whether all expectations of a run are tested, and hold. */
export function holdsExpectations(cluster: Cluster, run: Run): boolean {
  return run.verdicts.length === 0 || (runResult(cluster, run).failedExpectations === 0 && !isUntested(cluster, run));
}

/** The worst first. */
const results: readonly Result[] = ['broken', 'reservation', 'holds'];

export function evidenceOfScenarios(cluster: Cluster, scenarios: readonly TriedScenario[]): Evidence {
  const found = scenarios.map(({ run }) => resultOfScenario(cluster, run));
  const withoutExpectation = scenarios.find(({ run }) => run?.verdicts.length === 0);
  return {
    result: results.find((result) => found.includes(result)) ?? 'nothing_judged',
    untested: scenarios.flatMap(({ name, run }) => (run && isUntested(cluster, run) ? `scenario “${name}”` : [])),
    questions: scenarios.flatMap(({ questions = [] }) => questions),
    strictFailure: withoutExpectation && `scenario “${withoutExpectation.name}” has no 'expect' line`,
  };
}

export function verdictForScenarios(cluster: Cluster, scenarios: readonly TriedScenario[], isStrict = false): Verdict {
  return createVerdict([cluster], { ...evidenceOfScenarios(cluster, scenarios), isStrict });
}

/** Returns the verdict on a run and on its expectations together. */
export function verdictForSimulation(cluster: Cluster, run: Run, questions: readonly AskedQuestion[]): Verdict {
  const ofRun = verdictForRun(cluster, run, questions);
  if (run.verdicts.length === 0) return ofRun;
  return worstVerdict([ofRun, verdictForScenarios(cluster, [{ name: run.input.scenario, run, questions }])]) ?? ofRun;
}
