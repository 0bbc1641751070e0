/** Judges a maintenance plan. */
import type { Cluster } from '../../model/cluster';
import { gravestResult, type AskedQuestion } from '../verdict/evidence';
import { judge, type Verdict } from '../verdict/verdict';
import { isGoodPlan, type Maintenance } from './plan';

export function judgeMaintenance(cluster: Cluster, plan: Maintenance, questions: readonly AskedQuestion[]): Verdict {
  const isEmpty = plan.isPossible && plan.steps.length === 0;
  const result = isEmpty ? 'nothing_judged' : gravestResult(!plan.isPossible, !isGoodPlan(cluster, plan));
  return judge([cluster], { result, isCutShort: plan.isCutOff, questions });
}
