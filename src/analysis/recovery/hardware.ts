/** The failures after which no step needs to be searched. Verdicts and the runbook skip the same ones. */
import type { Cluster } from '../../model/cluster';
import { elementsFailedBy, type Fault } from '../failures/faults';
import { needsAnyDisk, type DownReason } from '../failures/reasons';
import type { Service } from '../failures/services';

/**
 * Checks whether some services only lack memory, their disk or their node. No step provides these, and a large design
 * has many such failures.
 */
export function lackHardware(
  cluster: Cluster,
  faults: readonly Fault[],
  down: readonly Service[],
  whyDown: (service: Service) => DownReason | undefined,
): boolean {
  const { disks } = elementsFailedBy(cluster, faults);
  const hasPausedNode = cluster.nodes.all.some(({ values }) => values.state === 'paused');
  const hasReplicatedDisk = cluster.disks.all.some(({ replica }) => replica !== undefined);
  return down.every((service) => {
    if (needsAnyDisk(cluster, service, disks)) return true;
    const why = whyDown(service);
    // The members are services themselves. Only a disk with a replica can bring back a guest cluster without them.
    if (why === 'guest_quorum' || why === 'too_few_hosts') return !hasReplicatedDisk;
    return why === 'not_clustered' || (why === 'memory' && !hasPausedNode);
  });
}
