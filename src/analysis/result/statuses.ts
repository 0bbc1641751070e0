/** The statuses that displays show for a run: those of the simulation, except for what its result leaves open. */

import type { Cluster } from '../../model/cluster';
import type { RunStep } from '../../run/status/moment';
import { statusesAt, type Statuses } from '../../run/status/statuses';
import { subjectKey, subjectOf, type Run, type Subject } from '../../run/trace';
import { memoize } from '../../util/memoize';
import { runResult, untestedSteps } from './result';

/** Returns the applications and services that the result of a run calls not tested. */
export function untestedSubjects(cluster: Cluster, run: Run): readonly Subject[] {
  const { applications, notTested } = runResult(cluster, run).outcome;
  return [
    ...applications.filter(({ isTested }) => !isTested).map(({ name }) => subjectOf('application', name)),
    ...notTested,
  ];
}

/** A service is not tested from the first failure that may affect it, and an application from the first such failure of the run. */
export const untestedSince = memoize((run: Run, cluster: Cluster): NonNullable<RunStep['untestedSince']> => {
  const failures = [...untestedSteps(run, cluster)];
  const since = new Map<string, number>();
  if (failures[0] === undefined) return since;
  const firstStep = failures[0][1];
  const ofServices = new Map<string, number>();
  for (const [{ services }, step] of failures.toReversed())
    for (const service of services) ofServices.set(subjectKey(service), step);
  for (const subject of untestedSubjects(cluster, run))
    since.set(subjectKey(subject), ofServices.get(subjectKey(subject)) ?? firstStep);
  return since;
});

/** Returns the statuses to show after `step` events of a run; by default at its end. */
export function shownStatusesAt(cluster: Cluster, run: Run, step?: number): Statuses {
  return statusesAt(cluster, run, step, untestedSince(run, cluster));
}
