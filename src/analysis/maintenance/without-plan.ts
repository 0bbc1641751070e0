/** What the work would do without a plan: the outcome of the loss of its elements. */
import { distinct } from '../../util/arrays';
import { allDown, lostApplications } from '../failures/outcome';
import type { Service } from '../failures/services';
import type { FailureSimulator } from '../failures/simulator';
import { isClusterStop } from '../result/quorum-loss';
import type { MaintenanceRun, WithoutPlan } from './plan';

/** Returns undefined if that is no worse than the plan. `stopped`: the services that are off during the plan anyway. */
export function effectWithoutPlan(
  simulator: FailureSimulator,
  { updates, applicationsOff, interrupted }: MaintenanceRun,
  stopped: readonly Service[],
): WithoutPlan | undefined {
  const outcomes = updates.flatMap(({ measures: { element, stopsCluster } }) =>
    element.fault && !stopsCluster ? simulator.fail([element.fault]) : [],
  );
  const applications = distinct(outcomes.flatMap(lostApplications).map(({ name }) => name));
  const off = new Set(stopped);
  const planned = new Set(interrupted.map(({ service }) => service));
  const down = distinct(outcomes.flatMap(allDown)).filter(
    (service) => !off.has(service) && simulator.runsAtRest(service),
  );
  const unplanned = outcomes.flatMap((outcome) => outcome.interrupted.map(({ service }) => service));
  const effect = {
    stopsCluster: outcomes.some(({ run }) => run.events.some(isClusterStop)),
    down,
    applicationsDown: applications.filter((name) => !applicationsOff.includes(name)),
    interrupted: distinct(unplanned).filter((service) => !planned.has(service) && !down.includes(service)),
    dataAtRisk: distinct(outcomes.flatMap(({ dataAtRisk }) => dataAtRisk)),
  };
  const harms = [down, effect.applicationsDown, effect.interrupted, effect.dataAtRisk];
  return effect.stopsCluster || harms.some(({ length }) => length > 0) ? effect : undefined;
}
