/** What an administrator can do about a failure that keeps services down, in the few numbers that verdicts show. */
import { elementsFailedBy } from '../failures/faults';
import { needsAnyDisk } from '../failures/reasons';
import type { FailureOutcome, FailureSimulator } from '../failures/simulator';
import { findRecoveryInSlices } from '../recovery/recovery';

export interface RecoverySummary {
  readonly steps: number;
  /** How many of the services that the failure keeps down run after the steps, and how many do not. */
  readonly restored: number;
  readonly stillDown: number;
  readonly mayLoseData: boolean;
}

/**
 * Searches for the steps of an administrator; undefined if none helps. A large design has many failures that only leave
 * services without memory, without their disk or without their node. No step provides these, so they are not searched.
 */
export function* summarizeRecovery<Progress>(
  { cluster, atRest }: FailureSimulator,
  outcome: FailureOutcome,
  progress: Progress,
): Generator<Progress, RecoverySummary | undefined, undefined> {
  const downAnyway = new Set(atRest.down);
  const down = [...outcome.down, ...outcome.unprotected].filter((service) => !downAnyway.has(service));
  if (down.length === 0) return undefined;
  const { disks } = elementsFailedBy(cluster, outcome.faults);
  const hasPausedNode = cluster.nodes.all.some(({ values }) => values.state === 'paused');
  const hasReplicatedDisk = cluster.disks.all.some(({ replica }) => replica !== undefined);
  const lacksHardware = down.every((service) => {
    if (needsAnyDisk(cluster, service, disks)) return true;
    const why = outcome.whyDown(service);
    // The members are services themselves. Only a disk with a replica can bring back a guest cluster without them.
    if (why === 'guest_quorum' || why === 'too_few_hosts') return !hasReplicatedDisk;
    return why === 'not_clustered' || (why === 'memory' && !hasPausedNode);
  });
  if (lacksHardware) return undefined;
  const search = findRecoveryInSlices(cluster, outcome.run);
  let step = search.next();
  for (; !step.done; step = search.next()) yield progress;
  const restores = new Set(step.value?.restores);
  const restored = down.filter((service) => restores.has(service)).length;
  if (!step.value || restored === 0) return undefined;
  const { steps, mayLoseData } = step.value;
  return { steps: steps.length, restored, stillDown: down.length - restored, mayLoseData };
}
