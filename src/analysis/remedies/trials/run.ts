/** How the search for remedies judges one run. */
import type { Cluster } from '../../../model/cluster';
import { problemsOfInput } from '../../../run/input';
import type { Run } from '../../../run/trace';
import { simulate } from '../../../simulation/simulate';
import { possibleFaults } from '../../failures/faults';
import { applicationsKeptRunning } from '../../result/applications';
import { type Affected, runResult, type RunResult } from '../../result/result';
import { changedProblems, type Problems } from '../problems';
import type { RemedyTrial } from '../search';

export interface SimulatedRun {
  readonly cluster: Cluster;
  readonly run: Run;
}

function resultOf({ cluster, run }: SimulatedRun): RunResult {
  return runResult(cluster, run);
}

function passes(simulated: SimulatedRun): boolean {
  const { staysDown, failedExpectations } = resultOf(simulated);
  return !staysDown && failedExpectations === 0;
}

function applicationsDown({ applications }: RunResult): readonly Affected[] {
  return applications.filter(({ outage_ms }) => outage_ms === Infinity);
}

/** The headline is about the applications, if the run concerns any. */
function headlineOutageSeconds(simulated: SimulatedRun): number {
  const { applications, affected } = resultOf(simulated);
  const isAboutApplications =
    applications.length > 0 || applicationsKeptRunning(simulated.cluster, simulated.run).length > 0;
  const [longest] = isAboutApplications ? applications : affected;
  return Math.round((longest?.outage_ms ?? 0) / 1000);
}

function failuresIn(simulated: SimulatedRun): Problems {
  const result = resultOf(simulated);
  return [
    ['applications_down', applicationsDown(result).length],
    ['services_down', result.down.length],
    ['cluster_stopped', Number(!result.isClusterRunning)],
    ['failed_expectations', result.failedExpectations],
  ];
}

/** Counts what makes a run amber, as far as a change of the cluster can help. */
function warningsIn(simulated: SimulatedRun): Problems {
  const result = resultOf(simulated);
  return [
    ['data_loss', result.outcome.dataAtRisk.length],
    ['recovery_steps', Number(result.recoverySteps.length > 0)],
    ['refused_actions', result.refused.length],
  ];
}

/** Checks whether the length of an outage is all that a change could improve. */
export function isOnlySlow(simulated: SimulatedRun): boolean {
  return passes(simulated) && warningsIn(simulated).every(([, count]) => count === 0);
}

export function mayHaveRemedies(simulated: SimulatedRun): boolean {
  return !isOnlySlow(simulated) || headlineOutageSeconds(simulated) > 0;
}

function failedRunTrial(today: SimulatedRun): RemedyTrial<SimulatedRun> {
  const { input } = today.run;
  return {
    *calculate(cluster) {
      yield { done: 0, total: 1 };
      return problemsOfInput(cluster, input).length > 0 ? undefined : { cluster, run: simulate(cluster, input) };
    },
    passes,
    problemsOf: failuresIn,
    failingNames: (simulated) => {
      const result = resultOf(simulated);
      return [...applicationsDown(result), ...result.down].map(({ subject }) => subject.name);
    },
    failuresOf: (cluster, simulated) => {
      const { run } = simulated;
      const { outcome } = resultOf(simulated);
      // The outcome of a run has the nodes of a failed site, but not the site.
      const sites = possibleFaults(cluster, ['site']).filter(({ name }) =>
        run.events.some(({ action, subject }) => action?.phrase.form === 'fail site' && subject.name === name),
      );
      return {
        runs: [{ run, outcome: { ...outcome, faults: [...sites, ...outcome.faults] } }],
        isOnlySlow: isOnlySlow(today),
      };
    },
    hasDrawback: (earlier, later) => {
      const before = resultOf(earlier);
      const after = resultOf(later);
      return (
        earlier.run.verdicts.some(({ passed }, index) => passed && !later.run.verdicts[index]?.passed) ||
        after.down.length > before.down.length ||
        after.refused.length > before.refused.length ||
        after.dataLoss.length > before.dataLoss.length ||
        (before.isClusterRunning && !after.isClusterRunning) ||
        (after.outcome.untested !== undefined && before.outcome.untested === undefined)
      );
    },
  };
}

/** The share of an outage that a change must save, unless it removes a warning. */
const minSaving = 0.25;

function isWorthwhile(before: SimulatedRun, after: SimulatedRun): boolean {
  if (resultOf(before).mark === 'green' && resultOf(after).mark !== 'green') return false;
  const warnings = changedProblems(warningsIn(before), warningsIn(after));
  if (warnings.length > 0) return warnings.every((count) => count.after < count.before);
  return headlineOutageSeconds(after) <= (1 - minSaving) * headlineOutageSeconds(before);
}

/** If a run passes, a remedy must remove a warning, or shorten the outage in its headline. */
export function runTrial(today: SimulatedRun): RemedyTrial<SimulatedRun> {
  const trial = failedRunTrial(today);
  if (!passes(today)) return trial;
  return {
    ...trial,
    isSolved: isOnlySlow,
    isWorthwhile,
    problemsOf: (simulated) => [
      ...failuresIn(simulated),
      ...warningsIn(simulated),
      ['outage_seconds', headlineOutageSeconds(simulated)],
    ],
  };
}
