/** What makes a plan impossible, and what needs caution in a possible one. */
import type { Cluster } from '../../model/cluster';
import { machinesWithoutHost } from '../../model/unclustered';
import { distinct, unique } from '../../util/arrays';
import type { Loss } from '../failures/losses';
import type { Outcome } from '../failures/outcome';
import type { InterruptionReason, PlannedOutage } from './interruptions';
import type { Maintenance, MaintenanceRun, MaintenanceStep } from './plan';
import { isUnacceptable } from './second-failure';
import type { HostUpdate } from './step';

/** Outages for these reasons are not just the time that a move takes. */
const graveReasons: readonly InterruptionReason[] = ['quorum', 'storage', 'stuck', 'stopped', 'preempted'];

/** Checks whether an interruption makes a plan impossible. */
export function preventsPlan({ why, waitsForHost, staysDown, isSpareController, isRequested }: PlannedOutage): boolean {
  if (isSpareController || isRequested) return false;
  return waitsForHost || staysDown !== undefined || graveReasons.includes(why);
}

/** Names the services that make a plan impossible because no drain moves them. */
function blockingNames(updates: readonly HostUpdate[], interrupted: readonly PlannedOutage[]): readonly string[] {
  const spare = interrupted.filter(({ isSpareController }) => isSpareController).map(({ service }) => service.name);
  return updates.flatMap(({ stuck, stuckRoles }) => [...stuck.filter((name) => !spare.includes(name)), ...stuckRoles]);
}

type Unjudged = Omit<MaintenanceRun, 'isPossible'>;

/** Names all services and applications that make a plan impossible. */
export function failingNames({ interrupted, updates, applicationsOff }: Unjudged): readonly string[] {
  return distinct([
    ...interrupted.filter(preventsPlan).map(({ service }) => service.name),
    ...blockingNames(updates, interrupted),
    ...applicationsOff,
  ]);
}

/** `atRest`: the outcome of the design without any work. */
export function hasOutage(simulated: Unjudged, atRest: Outcome): boolean {
  const { run, breakdowns, refusedDrains, dataAtRisk } = simulated;
  const faults = [breakdowns, refusedDrains, dataAtRisk, atRest.lost, failingNames(simulated)];
  return run.bounded || faults.some(({ length }) => length > 0);
}

/** Returns why a plan has an outage: what a drain cannot move, and what is down for another reason. Each service has one entry. */
export function outageCauses(plan: Maintenance): Readonly<Record<'unmoved' | 'down', readonly Loss[]>> {
  const { steps, breakdowns, downAtRest, interrupted } = plan;
  // What the plan stops itself has its reason in the measures.
  const outages = interrupted.filter(
    (outage) => preventsPlan(outage) && outage.why !== 'stopped' && outage.cause?.exactWhy !== 'stopped',
  );
  const ofBreakdowns = outages.filter(({ why }) => breakdowns.some(({ kind }) => kind === why));
  const causesOf = (some: readonly PlannedOutage[]): readonly Loss[] => some.flatMap(({ cause }) => cause ?? []);
  const refusals = new Set(steps.flatMap((step) => step.refusals));
  const all = unique(
    [...downAtRest, ...causesOf(ofBreakdowns), ...refusals, ...causesOf(outages)],
    ({ service }) => service,
  );
  return { unmoved: all.filter((loss) => refusals.has(loss)), down: all.filter((loss) => !refusals.has(loss)) };
}

/**
 * Checks whether a possible plan needs no caution. A role without virtual machines cannot move without an interruption.
 * A volume that one failed drive would stop has a single copy of its newest data.
 */
export function isGoodPlan(cluster: Cluster, { interrupted, missedRtos, steps }: Maintenance): boolean {
  if (machinesWithoutHost(cluster).length > 0) return false;
  const isRisky = ({ risk, repairRisk, driveRisk }: MaintenanceStep): boolean =>
    driveRisk !== undefined || isUnacceptable(cluster, risk) || isUnacceptable(cluster, repairRisk);
  return (
    missedRtos.length === 0 &&
    interrupted.every(({ why, isRequested }) => why === 'moved' || isRequested) &&
    !steps.some(isRisky)
  );
}

/** Returns how long no second node may fail, ms. */
export function timeWithoutReserve({ steps }: Maintenance): number {
  return steps.reduce((sum, { risk, from_ms }) => sum + (risk ? risk.until_ms - from_ms : 0), 0);
}
