/** Judges an estimate of the downtime, and lists of cut sets. */
import type { Cluster } from '../../model/cluster';
import { machinesWithoutHost } from '../../model/unclustered';
import { faultsKey, type Fault } from '../failures/faults';
import { gravestResult, type AskedQuestion, type Result } from '../verdict/evidence';
import { createVerdict, type Verdict } from '../verdict/verdict';
import type { AllCutSets } from './all-cut-sets';
import type { Availability } from './availability';

/** Returns the faults that have a failure rate, but whose effect the design does not describe. */
export function untestedRatedFaults({ rated, untested }: Availability): readonly Fault[] {
  const keys = new Set(rated.map((fault) => faultsKey([fault])));
  return untested.flatMap(({ faults }) => (keys.has(faultsKey(faults)) ? faults : []));
}

/** Returns the names of the services and applications that are down even without a failure. */
export function neverAvailable({ subjects }: Availability): readonly string[] {
  return subjects
    .filter(({ contributions }) => contributions.some(({ faults }) => faults.length === 0))
    .map(({ subject }) => subject.name);
}

function resultWithoutServices(cluster: Cluster): Result {
  return machinesWithoutHost(cluster).length > 0 ? 'reservation' : 'nothing_judged';
}

/** No downtime is good or bad in itself, so an estimate is never green. */
function resultOfEstimate(cluster: Cluster, estimate: Availability): Result {
  if (estimate.subjects.length === 0) return resultWithoutServices(cluster);
  if (neverAvailable(estimate).length > 0) return 'broken';
  const isIncomplete = estimate.notCounted.length + untestedRatedFaults(estimate).length > 0;
  return isIncomplete ? 'reservation' : 'nothing_judged';
}

export function verdictForAvailability(
  cluster: Cluster,
  estimate: Availability,
  questions: readonly AskedQuestion[],
): Verdict {
  return createVerdict([cluster], { result: resultOfEstimate(cluster, estimate), questions });
}

/** A list of cut sets answers a question. Only an empty one says that all is well. */
function resultOfCutSets(cluster: Cluster, { alike, applications, checked, untested }: AllCutSets): Result {
  if (alike.length === 0) return resultWithoutServices(cluster);
  const sets = [...alike, ...applications].flatMap((found) => found.sets);
  if (sets.some(({ length }) => length === 0)) return 'broken';
  return sets.length > 0 || checked === 0 ? 'nothing_judged' : gravestResult(false, untested.length > 0);
}

export function verdictForAllCutSets(cluster: Cluster, found: AllCutSets): Verdict {
  return createVerdict([cluster], { result: resultOfCutSets(cluster, found) });
}
