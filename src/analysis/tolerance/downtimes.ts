/** The work behind the page of failure tolerance: the effects of the faults, then the downtime that they cause in a year. */
import type { Cluster } from '../../model/cluster';
import { faultKinds } from '../../model/kinds';
import { estimateAvailability, ratedFaults, type ExpectedDowntime } from '../availability/availability';
import { possibleFaults } from '../failures/faults';
import { FailureSimulator } from '../failures/simulator';
import { failureEffects, planEffects, type EffectsRequest, type EffectsStep } from './effects';

/** The services with the most downtime first, or why there is no estimate. */
export type Downtimes = 'no mtbf' | 'too many combinations' | readonly ExpectedDowntime[];

/** One step of the calculation. `downtimes` is undefined until they are calculated. */
export type ToleranceStep = EffectsStep | { readonly downtimes: Downtimes | undefined };

/** With more elements that have an `mtbf`, their pairs can take minutes. */
const maxRated = 100;

/** Simulates the faults, then estimates the downtimes, and yields after each run. */
export function* toleranceSteps(cluster: Cluster, request: EffectsRequest): Generator<ToleranceStep, void, undefined> {
  const simulator = new FailureSimulator(cluster);
  yield* failureEffects(simulator, request);
  // The table leaves out networks that adapters carry, and pools. Their `mtbf` still counts.
  const offered = new Set(planEffects(cluster, { failures: 1, kinds: faultKinds }).faults.map(({ kind }) => kind));
  const kinds = faultKinds.filter((kind) => request.kinds.includes(kind) || !offered.has(kind));
  const rated = ratedFaults(cluster, possibleFaults(cluster, kinds)).length;
  if (rated === 0 || rated > maxRated) {
    yield { downtimes: rated === 0 ? 'no mtbf' : 'too many combinations' };
    return;
  }
  const work = estimateAvailability(simulator, kinds);
  let step = work.next();
  for (; !step.done; step = work.next()) yield { downtimes: undefined };
  const services = step.value.subjects.filter(({ subject }) => subject.kind !== 'workload');
  yield { downtimes: services.sort((one, other) => other.downtime_ms - one.downtime_ms) };
}
