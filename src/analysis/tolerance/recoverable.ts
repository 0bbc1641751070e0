/** What an administrator can do about a failure that keeps services down, in the few numbers that verdicts show. */
import type { Cluster } from '../../model/cluster';
import { elementsFailedBy, type Fault } from '../failures/faults';
import { needsAnyDisk, type DownReason } from '../failures/reasons';
import type { Service } from '../failures/services';
import type { FailureOutcome, FailureSimulator } from '../failures/simulator';
import { findRecoveryInSlices } from '../recovery/recovery';

export interface RecoverySummary {
  readonly steps: number;
  /** How many of the services that the failure keeps down run after the steps, and how many do not. */
  readonly restored: number;
  readonly stillDown: number;
  readonly mayLoseData: boolean;
}

/** Searches for the steps of an administrator; undefined if none helps. */
export function* summarizeRecovery<Progress>(
  { cluster, atRest }: FailureSimulator,
  outcome: FailureOutcome,
  progress: Progress,
): Generator<Progress, RecoverySummary | undefined, undefined> {
  const downAnyway = new Set(atRest.down);
  const down = [...outcome.down, ...outcome.unprotected].filter((service) => !downAnyway.has(service));
  if (down.length === 0) return undefined;
  if (onlyLackHardware(cluster, outcome.faults, down, (service) => outcome.whyDown(service))) return undefined;
  const search = findRecoveryInSlices(cluster, outcome.run);
  let step = search.next();
  for (; !step.done; step = search.next()) yield progress;
  const restores = new Set(step.value?.restores);
  const restored = down.filter((service) => restores.has(service)).length;
  if (!step.value || restored === 0) return undefined;
  const { steps, mayLoseData } = step.value;
  return { steps: steps.length, restored, stillDown: down.length - restored, mayLoseData };
}

/**
 * Checks whether some services only lack memory, their disk or their node. No step provides these, and a large design
 * has many such failures.
 */
export function onlyLackHardware(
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
