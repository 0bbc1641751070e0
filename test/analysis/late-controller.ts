import { FailureSimulator } from '../../src/analysis/failures/simulator';
import type { Cluster } from '../../src/model/cluster';

/** A domain controller that cannot run on its owner starts late in a run. In a real cluster, it has long run elsewhere. */
export function hasLateController(cluster: Cluster): boolean {
  const { events } = new FailureSimulator(cluster).atRest.run;
  return (
    events.some(({ code, time_ms }) => code === 'domain_lost' && time_ms === 0) &&
    events.some(({ code }) => code === 'domain_available')
  );
}
