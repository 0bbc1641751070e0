/** Judges a maintenance plan. */
import type { Cluster } from '../../model/cluster';
import { formatList } from '../../util/text';
import { gravestResult, type AskedQuestion } from '../verdict/evidence';
import { createVerdict, type Verdict } from '../verdict/verdict';
import { isGoodPlan } from './obstacles';
import type { Maintenance } from './plan';

export function verdictForMaintenance(
  cluster: Cluster,
  plan: Maintenance,
  questions: readonly AskedQuestion[],
): Verdict {
  const isEmpty = plan.isPossible && plan.steps.length === 0;
  const found = gravestResult(!plan.isPossible, !isGoodPlan(cluster, plan));
  // A second failure can only add a reservation.
  const result = isEmpty || (found === 'holds' && !plan.hasSecondFailures) ? 'nothing_judged' : found;
  const untested = plan.untested.map(({ faults }) => `the work on ${formatList(faults.map(({ name }) => name))}`);
  return createVerdict([cluster], { result, isCutShort: plan.isCutOff, questions, untested });
}
