/** The answers about one design that a change is judged by. They are kept as long as the design is. */
import { blocksScenario } from '../../checks/codes';
import type { Design } from '../../model/design';
import type { Scenario } from '../../model/elements';
import { memoizeSlices } from '../../util/memoize';
import { mapProgress } from '../../util/slices';
import type { Outcome } from '../failures/outcome';
import { recoveryTableOf } from '../grid/recovery-table';
import type { Work } from '../progress';
import { simulatorOf } from '../result/result';
import { runScenarioInSlices, type ScenarioAttempt } from '../scenarios';
import { targetsOfDesign } from '../targets/misses';
import type { TargetResult } from '../targets/targets';
import { verifyRequired } from '../tolerance/required';
import { checkedDesignOf, type ElementFinding, findingsOfSimulations } from './findings';

export interface Assessment {
  readonly findings: readonly ElementFinding[];
  /** The required failures that are not survived. */
  readonly counterexamples: readonly Outcome[];
  readonly targets: readonly TargetResult[];
  /** Scenarios with an error are not run. */
  readonly scenarios: ReadonlyMap<Scenario, ScenarioAttempt>;
}

/** The caller has to check first that the design can be simulated. */
export const assessmentOf = memoizeSlices(function* (design: Design): Work<Assessment> {
  const { cluster } = design;
  const simulator = simulatorOf(cluster);
  const checked = yield* checkedDesignOf(design);
  const scenarios = new Map<Scenario, ScenarioAttempt>();
  for (const [done, scenario] of cluster.scenarios.all.entries()) {
    if (checked.shown.some(({ finding }) => blocksScenario(finding, scenario.name))) continue;
    const progress = { done, total: cluster.scenarios.all.length };
    yield progress;
    scenarios.set(scenario, yield* mapProgress(runScenarioInSlices(cluster, scenario), () => progress));
  }
  const verification = yield* verifyRequired(simulator, { failures: undefined, kinds: undefined, ordered: false });
  // The runs of the table also judge the targets.
  yield* recoveryTableOf(cluster);
  return {
    targets: (yield* targetsOfDesign(simulator))?.results ?? [],
    findings: [...checked.shown, ...(yield* findingsOfSimulations(design, checked))],
    counterexamples: verification.counterexamples,
    scenarios,
  };
});
