/** How often elements fail and how long their repair takes, from their `mtbf` and `mttr`. */
import type { Cluster } from '../../model/cluster';
import type { Element } from '../../model/elements';
import type { FaultKind } from '../../model/kinds';
import { failsWith } from '../../model/needs/failures';
import { timings } from '../../simulation/rules';
import type { Fault } from '../failures/faults';

/** The assumptions of the calculation. */
export const availabilityAssumptions = {
  year_ms: 365 * timings.day,
  /**
   * Time to repair an element that has no `mttr`. An estimate: parts within four hours are the usual service contract.
   */
  mttr_ms: 4 * timings.hour,
  /** Maximum number of simultaneous faults: three at once are too rare to count. */
  together: 2,
} as const;

/** A fault that happens every `mtbf_ms` and lasts for `mttr_ms`. */
export interface RatedFault {
  readonly fault: Fault;
  readonly mtbf_ms: number;
  readonly mttr_ms: number;
}

/** Returns the element that can state the rate of a fault. A witness and a link have none. */
export function elementToRate(
  cluster: Cluster,
  fault: Fault,
): Element<Exclude<FaultKind, 'witness' | 'link'>> | undefined {
  const { nodes, disks, storages, networks, sites, racks } = cluster;
  const elements = { node: nodes, disk: disks, storage: storages, network: networks, site: sites, rack: racks };
  const { kind, key } = fault;
  if (kind === 'switch' || kind === 'adapter' || kind === 'server') return failsWith(cluster, fault).devices[0];
  return kind === 'witness' || kind === 'link' ? undefined : elements[kind].get(key);
}

/** Returns the faults of elements with an `mtbf`. */
export function ratedFaults(cluster: Cluster, faults: readonly Fault[]): readonly RatedFault[] {
  return faults.flatMap((fault) => {
    const { mtbf = 0, mttr = availabilityAssumptions.mttr_ms } = elementToRate(cluster, fault)?.values ?? {};
    return mtbf > 0 ? [{ fault, mtbf_ms: Math.max(mtbf, mttr), mttr_ms: mttr }] : [];
  });
}
