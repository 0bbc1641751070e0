/** Reports applications that stay down after a required failure, although the design survives it. */
import { analysisFinding } from '../../../checks/codes';
import type { Finding, Place, Severity } from '../../../language/declaration';
import { faultsKey } from '../../failures/faults';
import { describeCondition, describeState, formatApplications } from '../../failures/wording';
import type { ApplicationLoss } from '../../tolerance/application-losses';

/** Names the first failure. `place` is that of the requirement. */
export function applicationsLeftDown(
  losses: readonly ApplicationLoss[],
  place: Place | undefined,
  severity: Severity,
): readonly Finding[] {
  const [first] = losses;
  if (!first || !place) return [];
  const lost = losses.filter(({ faults }) => faultsKey(faults) === faultsKey(first.faults));
  const condition = describeCondition({ faults: first.faults, isAfterSettling: false });
  const message = `${condition}, ${describeState('down', formatApplications(lost), lost.length)}.`;
  const detail = 'An application needs something that does not fail over. Simulate this failure to see what it is.';
  return [analysisFinding('design/not-tolerant', { severity, message, detail, place })];
}
