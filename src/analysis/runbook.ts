/** The single failures of a design that keep services down, each with the steps that recover it, if there are any. */
import type { FaultKind } from '../model/kinds';
import { elementsFailedBy } from './failures/faults';
import { needsAnyDisk } from './failures/reasons';
import type { FailureOutcome, FailureSimulator } from './failures/simulator';
import type { Progress } from './progress';
import { findRecovery, type Recovery } from './recovery/recovery';
import type { SingleFault } from './tolerance/single-faults';

/** Steps are only searched for this many failures: each search takes several runs. */
export const maxSearchedFailures = 100;

/** These kinds are searched first: steps recover them most often. */
const firstKinds: readonly FaultKind[] = ['site', 'link', 'rack', 'storage', 'node'];

/** A failure that steps recover. It holds two runs, and should not be kept. */
export interface RecoverableFailure {
  readonly failure: SingleFault;
  readonly outcome: FailureOutcome;
  readonly recovery: Recovery;
}

/** The failures that keep a service down which would run without them. */
export interface FailuresByRecovery<T> {
  readonly recoverable: readonly T[];
  /** No step helps. */
  readonly needRepair: readonly SingleFault[];
  /** They are beyond the limit, or their run has too many events. */
  readonly notSearched: readonly SingleFault[];
}

function rankOf({ fault }: SingleFault): number {
  return firstKinds.includes(fault.kind) ? firstKinds.indexOf(fault.kind) : firstKinds.length;
}

/** Searches the steps for each failure. `read` takes what is needed from the runs of a recoverable one. */
export function* sortByRecovery<T>(
  simulator: FailureSimulator,
  failures: readonly SingleFault[],
  read: (recoverable: RecoverableFailure) => T,
): Generator<Progress, FailuresByRecovery<T>, undefined> {
  const fatal = failures
    .filter(({ lost, unprotected }) => lost.length + unprotected.length > 0)
    .toSorted((one, other) => rankOf(one) - rankOf(other));
  const { cluster } = simulator;
  const searched = fatal.slice(0, maxSearchedFailures);
  const downAnyway = new Set(simulator.atRest.down);
  const [recoverable, needRepair, cutShort]: [T[], SingleFault[], SingleFault[]] = [[], [], []];
  for (const [done, failure] of searched.entries()) {
    yield { done, total: searched.length };
    const outcome = simulator.failAt([failure.fault], failure.action.time_ms);
    const recovery = findRecovery(cluster, outcome.run);
    // Nothing recovers services whose only disks have failed, however long their run is.
    const { disks } = elementsFailedBy(cluster, [failure.fault]);
    const isKnown = !outcome.run.bounded || outcome.down.every((one) => needsAnyDisk(cluster, one, disks));
    if (recovery?.restores.some((one) => !downAnyway.has(one))) recoverable.push(read({ failure, outcome, recovery }));
    else (isKnown ? needRepair : cutShort).push(failure);
  }
  return { recoverable, needRepair, notSearched: [...cutShort, ...fatal.slice(maxSearchedFailures)] };
}
