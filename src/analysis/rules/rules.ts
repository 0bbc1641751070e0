/** The rules that need simulations. Their findings come later than the others. */
import { checkDesign } from '../../checks/check';
import { blocksDesign } from '../../checks/codes';
import { unusedDefaults } from '../../checks/ignored-values';
import { shownSimulationFindings } from '../../checks/suppressions';
import type { Finding } from '../../language/declaration';
import type { Design } from '../../model/design';
import { FailureSimulator } from '../failures/simulator';
import type { Progress } from '../progress';
import { unsatisfiableAfter } from './affinity/unsatisfiable-after';
import { withPurchases } from './capacity/memory-fixes';
import { notTolerant } from './capacity/not-tolerant';
import { ruleMissesPlacement } from './capacity/rule-misses-placement';
import { applicationsLeftDown } from './design/application-losses';
import { arbitersBesideArrays } from './design/mirrors';
import { missedRequirements } from './design/must-survive';
import { notVerified, unexplainedFailures } from './design/not-tolerant';
import { singlePointsOfFailure } from './design/single-point-of-failure';
import { sitesMissing } from './design/site-missing';
import { targetsNotMet } from './design/target-not-met';
import { shareNeeds } from '../../checks/share-needs';
import { checkTolerance, severityOfNodeLoss, toleratesPlace } from './tolerance';

/**
 * Runs the rules that need simulations, and applies comments and `rules` to their findings. `found`: the findings of the other rules, if the
 * caller has them. If they leave the meaning of the design unclear, nothing is simulated.
 */
export function* findingsWithoutPurchases(
  design: Design,
  found?: readonly Finding[],
  shared?: FailureSimulator,
): Generator<Progress, readonly Finding[], undefined> {
  const { cluster } = design;
  if (!cluster.settings || found?.some(blocksDesign)) return [];
  yield { done: 0, total: 1 };
  const simulator = shared ?? new FailureSimulator(cluster);
  const tolerance = yield* checkTolerance(simulator);
  const shown = (): readonly Finding[] => found ?? checkDesign(design);
  return shownSimulationFindings(design, [
    ...(yield* notTolerant(design, simulator, tolerance, shown)),
    ...unsatisfiableAfter(cluster, tolerance),
    ...(yield* ruleMissesPlacement(design, tolerance)),
    ...(yield* unexplainedFailures(design, tolerance, shown)),
    ...applicationsLeftDown(tolerance.applicationLosses, toleratesPlace(cluster), severityOfNodeLoss(cluster)),
    ...(yield* missedRequirements(design, simulator)),
    ...notVerified(cluster, tolerance),
    ...(yield* singlePointsOfFailure(design, simulator, tolerance)),
    ...(yield* targetsNotMet(design, simulator)),
    ...sitesMissing(cluster),
    ...arbitersBesideArrays(design),
    ...shareNeeds(cluster),
    ...unusedDefaults(cluster),
  ]);
}

/** The same with all fixes. */
export function* simulationFindings(
  design: Design,
  found?: readonly Finding[],
): Generator<Progress, readonly Finding[], undefined> {
  return yield* withPurchases(design, yield* findingsWithoutPurchases(design, found));
}
