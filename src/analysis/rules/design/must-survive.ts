/** Finds the first failure in `must_survive` that the design does not survive, or cannot show. Nodes have their own rules. */
import { analysisFinding } from '../../../checks/codes';
import { writtenValueOf } from '../../../checks/queries/syntax';
import type { Finding, Place } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import type { Design } from '../../../model/design';
import { requiredKinds } from '../../../model/must-survive';
import { formatList } from '../../../util/text';
import type { FailureSimulator } from '../../failures/simulator';
import { describeCondition, describeDown } from '../../failures/wording';
import type { Progress } from '../../progress';
import { undeclaredKinds, skipsRequiredNodes } from '../../tolerance/required';
import { verifyTolerance } from '../../tolerance/verify';
import { rolesKeptOffline, strictRuleFixes, strictRulesOf } from '../affinity/strict-rules';
import { withPlaceForPurchases } from '../capacity/memory-fixes';
import { findCause, withCause } from '../causes/cause';
import { applicationsLeftDown } from './application-losses';

function notTested(cluster: Cluster, place: Place): readonly Finding[] {
  const warn = (message: string): readonly Finding[] => [
    analysisFinding('design/not-tolerant', { message, place, severity: 'warning' }),
  ];
  const undeclared = undeclaredKinds(cluster);
  if (undeclared.length > 0)
    return warn(`The design declares no ${formatList(undeclared, 'or')}, so that loss is not tested.`);
  if (skipsRequiredNodes(cluster)) return warn('With tolerates = 0, the loss of a node is not tested.');
  return [];
}

export function* missedRequirements(
  design: Design,
  simulator: FailureSimulator,
): Generator<Progress, readonly Finding[], undefined> {
  const { cluster, atRest } = simulator;
  const [{ settings }, kinds] = [cluster, requiredKinds(cluster)];
  if (!settings || !kinds || atRest.down.length > 0) return [];
  const place = writtenValueOf(settings, 'must_survive');
  const isFirstEnough = cluster.applications.all.length === 0;
  const verification = yield* verifyTolerance(simulator, { failures: 1, kinds, ordered: false }, isFirstEnough);
  const [missed] = verification.counterexamples;
  if (!missed)
    return [...applicationsLeftDown(verification.applicationLosses, place, 'error'), ...notTested(cluster, place)];
  const cause = yield* findCause(design, missed);
  const message = `${describeCondition(missed)}, ${describeDown(missed.down, missed.lost)}.`;
  const fixes = strictRulesOf(cluster, rolesKeptOffline(missed)).flatMap((rule) => strictRuleFixes(cluster, rule));
  const finding = analysisFinding('design/not-tolerant', { message, place, fixes });
  return [withPlaceForPurchases(design, withCause(finding, cause), missed)];
}
