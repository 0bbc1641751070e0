/** What an administrator can do about a failure that keeps services down, in the few numbers that verdicts show. */
import type { FailureOutcome, FailureSimulator } from '../failures/simulator';
import { lackHardware } from '../recovery/hardware';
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
  if (lackHardware(cluster, outcome.faults, down, (service) => outcome.whyDown(service))) return undefined;
  const search = findRecoveryInSlices(cluster, outcome.run);
  let step = search.next();
  for (; !step.done; step = search.next()) yield progress;
  const restores = new Set(step.value?.restores);
  const restored = down.filter((service) => restores.has(service)).length;
  if (!step.value || restored === 0) return undefined;
  const { steps, mayLoseData } = step.value;
  return { steps: steps.length, restored, stillDown: down.length - restored, mayLoseData };
}
