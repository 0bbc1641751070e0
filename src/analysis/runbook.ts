/** The single failures of a design that keep services down, each with the steps that recover it, if there are any. */
import type { Cluster } from '../model/cluster';
import type { FaultKind } from '../model/kinds';
import type { Service } from './failures/services';
import type { FailureOutcome, FailureSimulator } from './failures/simulator';
import type { Progress } from './progress';
import { findRecovery, lossesDespiteFailover, type Recovery } from './recovery/recovery';
import type { SingleFault } from './tolerance/single-faults';
import { onlyLackHardware } from './tolerance/recoverable';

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
interface FailuresByRecovery<T> {
  readonly recoverable: readonly T[];
  /** No step helps. */
  readonly needRepair: readonly SingleFault[];
  /** They are beyond the limit, or their run has too many events. */
  readonly notSearched: readonly SingleFault[];
}

/** Returns the services that a failure keeps down. */
export function downAfter({ lost, unprotected }: SingleFault): readonly Service[] {
  return [...lost.map(({ service }) => service), ...unprotected];
}

function lacksHardware(cluster: Cluster, failure: SingleFault): boolean {
  const reasons = new Map(failure.lost.map(({ service, why }) => [service, why]));
  return onlyLackHardware(cluster, [failure.fault], downAfter(failure), (service) => reasons.get(service));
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
  const { cluster, atRest } = simulator;
  const fatal = failures
    .filter((failure) => downAfter(failure).length > 0)
    .toSorted((one, other) => rankOf(one) - rankOf(other));
  const withoutHardware = new Set(fatal.filter((failure) => lacksHardware(cluster, failure)));
  const open = fatal.filter((one) => !withoutHardware.has(one));
  const searched = open.slice(0, maxSearchedFailures);
  const downAnyway = new Set(atRest.down);
  const [recoverable, withoutSteps, cutShort]: [T[], SingleFault[], SingleFault[]] = [[], [], []];
  for (const [done, single] of searched.entries()) {
    yield { done, total: searched.length };
    const outcome = simulator.failAt([single.fault], single.action.time_ms);
    const failure = { ...single, despiteFailover: lossesDespiteFailover(cluster, outcome.run) };
    const recovery = findRecovery(cluster, outcome.run);
    if (recovery?.restores.some((one) => !downAnyway.has(one))) recoverable.push(read({ failure, outcome, recovery }));
    else (outcome.run.bounded ? cutShort : withoutSteps).push(failure);
  }
  return {
    recoverable,
    needRepair: fatal.flatMap((one) =>
      withoutHardware.has(one) ? [one] : withoutSteps.filter(({ fault }) => fault === one.fault),
    ),
    notSearched: [...cutShort, ...open.slice(maxSearchedFailures)],
  };
}
