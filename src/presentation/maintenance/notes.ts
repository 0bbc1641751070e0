/** What every view of a plan says beside its verdict and its steps. */
import type { Maintenance } from '../../analysis/maintenance/plan';
import type { Cluster } from '../../model/cluster';
import { describeLeftOutGuests, describeResiliencyAdvice } from './advice';
import { describeDisplaced, describeLeftOut } from './sentences';

export function planNotes(cluster: Cluster, plan: Maintenance): readonly string[] {
  return [
    describeLeftOutGuests(plan),
    describeResiliencyAdvice(plan),
    describeDisplaced(plan),
    describeLeftOut(cluster, plan),
  ].filter((note) => note !== undefined);
}
