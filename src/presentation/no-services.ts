/** What an answer says about a design in which no service can be simulated. */
import type { Cluster } from '../model/cluster';
import { machinesWithoutHost } from '../model/unclustered';
import { formatSome } from '../util/text';

/** Returns the rest of a sentence that begins with the design. */
export function describeNoServices(cluster: Cluster): string {
  const names = machinesWithoutHost(cluster).map(({ name }) => name);
  return names.length > 0
    ? `has neither a role nor a host for ${formatSome(names, 2)}`
    : 'runs no virtual machine or role';
}

export function noServicesVerdict(cluster: Cluster) {
  const detail = `The design ${describeNoServices(cluster)}.`;
  return machinesWithoutHost(cluster).length > 0
    ? ({ state: 'pending', title: 'Nothing is protected', detail } as const)
    : ({ state: 'offline', title: 'Nothing to lose', detail } as const);
}
