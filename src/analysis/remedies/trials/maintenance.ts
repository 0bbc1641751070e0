/** How the search for remedies judges a maintenance plan with an outage. */
import type { Cluster } from '../../../model/cluster';
import { distinct } from '../../../util/arrays';
import { possibleFaults } from '../../failures/faults';
import { isFatal } from '../../failures/outcome';
import { FailureSimulator } from '../../failures/simulator';
import { failingNames } from '../../maintenance/obstacles';
import type { MaintenanceRequest, MaintenanceRun, MaintenanceRuns } from '../../maintenance/plan';
import { simulateMaintenance } from '../../maintenance/plan-runs';
import type { Failures } from '../../fixes/context';
import type { Problems } from '../problems';
import type { RemedyTrial } from '../search';

function failingNamesOf(runs: MaintenanceRuns): readonly string[] {
  return distinct(runs.flatMap(failingNames));
}

/** What keeps a role from leaving its node usually keeps it down after the loss of that node too, where the reason is recorded. */
function failuresOf(cluster: Cluster, runs: MaintenanceRuns): Failures {
  const simulator = new FailureSimulator(cluster);
  const impossible = runs.filter(({ isPossible }) => !isPossible);
  const outcomes = impossible.flatMap(({ run, start_ms }) => [
    simulator.evaluate(run),
    ...possibleFaults(cluster, ['node'])
      .map((fault) => simulator.failAt([fault], start_ms))
      .filter(isFatal),
  ]);
  const updates = impossible.flatMap((simulated) => simulated.updates);
  return {
    runs: outcomes.map((outcome) => ({ run: outcome.run, outcome })),
    refusals: updates.flatMap(({ refusals }) => refusals),
    movesHelp: updates.some(({ shortage }) => shortage?.missingMb === 0),
  };
}

function countUpdated(runs: MaintenanceRuns): number {
  return Math.min(...runs.map(({ updates }) => updates.length));
}

function problemsOf(runs: MaintenanceRuns): Problems {
  const most = (countOf: (simulated: MaintenanceRun) => number): number => Math.max(...runs.map(countOf));
  return [
    ['impossible_plan', most(({ isPossible }) => Number(!isPossible))],
    ['refused_drains', most(({ refusedDrains }) => refusedDrains.length)],
    ['breakdowns', most(({ breakdowns }) => breakdowns.length)],
    ['interrupted_roles', failingNamesOf(runs).length],
  ];
}

/** `requestOf` gives the request for a changed design, whose own settings count unless the user overrides them. */
export function maintenanceTrial(requestOf: (cluster: Cluster) => MaintenanceRequest): RemedyTrial<MaintenanceRuns> {
  return {
    calculate: (cluster) => simulateMaintenance(cluster, requestOf(cluster)),
    passes: (runs) => runs.every(({ isPossible }) => isPossible),
    problemsOf,
    failingNames: failingNamesOf,
    failuresOf,
    hasDrawback: (before, after) => countUpdated(after) < countUpdated(before),
  };
}
