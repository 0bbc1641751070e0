/** Live migration and network names need the domain. A plan therefore stops its last controllers after the moves, and starts them before the moves back. */
import type { Cluster } from '../../model/cluster';
import { domainControllersOf } from '../../model/needs/needs';
import type { TraceEvent } from '../../run/trace';
import type { Measures, StopTarget } from './measures';
import { controllerTargets, inStopOrder } from './stop-order';

export function lacksDomainAt(events: readonly TraceEvent[], at_ms: number): boolean {
  const isChange = ({ code, time_ms }: TraceEvent): boolean =>
    (code === 'domain_lost' || code === 'domain_available') && time_ms <= at_ms;
  return events.findLast(isChange)?.code === 'domain_lost';
}

/** Returns the stopped domain controllers and what they need, if the measures stop all controllers while the cluster runs. */
export function targetsStoppedAfterMoves(cluster: Cluster, measures: Measures): readonly StopTarget[] {
  const controllers = controllerTargets(cluster);
  const targets = measures.stops.map(({ target }) => target);
  const stopped = controllers.filter((controller) => targets.includes(controller));
  const stopsAll = stopped.length > 0 && stopped.length === domainControllersOf(cluster).length;
  if (!stopsAll || !measures.kinds.has('manual_moves') || measures.stopsCluster) return [];
  const sets = inStopOrder(cluster, targets);
  return sets.slice(sets.findIndex((together) => together.some((target) => controllers.includes(target)))).flat();
}
