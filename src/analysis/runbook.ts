/** The single failures of a design that keep services down, each with the steps that recover it, if there are any. */
import type { Cluster } from '../model/cluster';
import type { FaultKind } from '../model/kinds';
import { failsWith } from '../model/needs/failures';
import { endState } from '../run/state';
import { waysOf } from './failures/faults';
import type { Loss } from './failures/losses';
import type { Service } from './failures/services';
import { lossesOf, type FailureOutcome, type FailureSimulator } from './failures/simulator';
import { lossesDespiteQuorum } from './obstacles';
import type { Progress } from './progress';
import { findRecovery, lossesDespiteFailover, type Recovery } from './recovery/recovery';
import type { SingleFault } from './tolerance/single-faults';
import { onlyLackHardware } from './tolerance/recoverable';

/** Steps are only searched for this many failures: each search takes several runs. */
export const maxSearchedFailures = 100;

/** These kinds are searched first: steps recover them most often. */
const firstKinds: readonly FaultKind[] = ['site', 'link', 'rack', 'storage', 'node'];

/** One outcome of a single failure. A link that either site can survive has one for each, with its `continuingSite`. */
export interface FailureCase extends SingleFault {
  /** What forced quorum would not bring back, and why. Only set if no step helps. */
  readonly despiteQuorum?: readonly Loss[];
  /** The site that can keep quorum in place of `continuingSite`, and whether services stay down then. */
  readonly otherwise?: { readonly site: string; readonly keepsDown: boolean };
}

/** A failure that steps recover. It holds two runs, and should not be kept. */
export interface RecoverableFailure {
  readonly failure: FailureCase;
  readonly outcome: FailureOutcome;
  readonly recovery: Recovery;
}

/** The failures that keep a service down which would run without them. */
interface FailuresByRecovery<T> {
  readonly recoverable: readonly T[];
  /** No step helps. */
  readonly needRepair: readonly FailureCase[];
  /** They are beyond the limit, or their run has too many events. */
  readonly notSearched: readonly FailureCase[];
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

/** Returns a case for each site that can keep quorum after the loss of a link; for any other failure, just that. */
function casesOf(simulator: FailureSimulator, single: SingleFault): readonly FailureCase[] {
  if (single.continuingSite === undefined) return [single];
  const { cluster, atRest } = simulator;
  const downAnyway = new Set(atRest.down);
  const isNew = (service: Service): boolean => !downAnyway.has(service);
  const [one, other] = waysOf(single.fault).flatMap((fault) => {
    const [outcome] = simulator.outcomesAt([fault], single.action.time_ms);
    const state = endState(outcome.run);
    const [site, ...further] = cluster.sites.all.filter(
      (end) =>
        fault.sites?.includes(end.name) === true &&
        failsWith(cluster, end).nodes.some(({ name }) => state.get('node', name, 'state') === 'up'),
    );
    if (!site || further.length > 0) return [];
    const lost = lossesOf(outcome).filter(({ service }) => isNew(service));
    const { interrupted, unprotected } = outcome;
    return { ...single, fault, lost, unprotected: unprotected.filter(isNew), interrupted, continuingSite: site.name };
  });
  if (!one || !other || one.continuingSite === other.continuingSite) return [single];
  return [
    { ...one, otherwise: { site: other.continuingSite, keepsDown: downAfter(other).length > 0 } },
    { ...other, otherwise: { site: one.continuingSite, keepsDown: downAfter(one).length > 0 } },
  ];
}

function outcomeOf(simulator: FailureSimulator, { fault, action, otherwise }: FailureCase): FailureOutcome {
  return otherwise ? simulator.outcomesAt([fault], action.time_ms)[0] : simulator.failAt([fault], action.time_ms);
}

/** Searches the steps for each failure. `read` takes what is needed from the runs of a recoverable one. */
export function* sortByRecovery<T>(
  simulator: FailureSimulator,
  failures: readonly SingleFault[],
  read: (recoverable: RecoverableFailure) => T,
): Generator<Progress, FailuresByRecovery<T>, undefined> {
  const { cluster, atRest } = simulator;
  const fatal = failures
    .flatMap((failure) => casesOf(simulator, failure))
    .filter((failure) => downAfter(failure).length > 0)
    .toSorted((one, other) => rankOf(one) - rankOf(other));
  const withoutHardware = new Set(fatal.filter((failure) => lacksHardware(cluster, failure)));
  const open = fatal.filter((one) => !withoutHardware.has(one));
  const searched = open.slice(0, maxSearchedFailures);
  const downAnyway = new Set(atRest.down);
  const [recoverable, withoutSteps, cutShort]: [T[], FailureCase[], FailureCase[]] = [[], [], []];
  for (const [done, single] of searched.entries()) {
    yield { done, total: searched.length };
    const outcome = outcomeOf(simulator, single);
    const failure = { ...single, despiteFailover: lossesDespiteFailover(cluster, outcome.run) };
    const recovery = findRecovery(cluster, outcome.run);
    if (recovery?.restores.some((one) => !downAnyway.has(one))) recoverable.push(read({ failure, outcome, recovery }));
    else if (outcome.run.bounded) cutShort.push(failure);
    else withoutSteps.push({ ...failure, despiteQuorum: lossesDespiteQuorum(simulator, outcome) });
  }
  return {
    recoverable,
    needRepair: fatal.flatMap((one) =>
      withoutHardware.has(one) ? [one] : withoutSteps.filter(({ fault }) => fault === one.fault),
    ),
    notSearched: [...cutShort, ...open.slice(maxSearchedFailures)],
  };
}
