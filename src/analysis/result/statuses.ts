/** The statuses that displays show for a run: those of the simulation, except for what its result leaves open. */

import type { Cluster } from '../../model/cluster';
import { statusesAt, type Statuses } from '../../run/status/statuses';
import { subjectKey, subjectOf, type Run, type Subject } from '../../run/trace';
import { memoize } from '../../util/memoize';
import type { UntestedFaults } from '../failures/outcome';
import { runResult, untestedSteps } from './result';

/** Returns the applications and services that the result of a run calls not tested. */
export function untestedSubjects(cluster: Cluster, run: Run): readonly Subject[] {
  const { applications, notTested } = runResult(cluster, run).outcome;
  return [
    ...applications.filter(({ isTested }) => !isTested).map(({ name }) => subjectOf('application', name)),
    ...notTested,
  ];
}

/** Returns the storages that the nodes may no longer reach. */
function storagesInDoubt({ missing, elements }: UntestedFaults): readonly Subject[] {
  return missing === 'storage_network' ? elements.map(({ name }) => subjectOf('storage', name)) : [];
}

/** Returns what displays show as not tested in a run. */
export function shownAsUntested(cluster: Cluster, run: Run): readonly Subject[] {
  const failures = [...untestedSteps(run, cluster).keys()];
  if (failures.length === 0 || !runResult(cluster, run).outcome.untested) return [];
  return [...untestedSubjects(cluster, run), ...failures.flatMap(storagesInDoubt)];
}

/** An element is not tested from the first failure that may affect it, and an application from the first such failure of the run. */
export const untestedSince = memoize((run: Run, cluster: Cluster): ReadonlyMap<string, number> => {
  const failures = [...untestedSteps(run, cluster)];
  const firstSteps = new Map<string, number>();
  for (const [failure, step] of failures.toReversed())
    for (const subject of [...failure.services, ...storagesInDoubt(failure)]) firstSteps.set(subjectKey(subject), step);
  const firstOfRun = failures[0]?.[1] ?? 0;
  const keys = shownAsUntested(cluster, run).map(subjectKey);
  return new Map(keys.map((key) => [key, firstSteps.get(key) ?? firstOfRun]));
});

/** Returns the statuses to show after `step` events of a run; by default at its end. */
export function shownStatusesAt(cluster: Cluster, run: Run, step?: number): Statuses {
  return statusesAt(cluster, run, step, untestedSince(run, cluster));
}
