/** How the search for remedies judges one run. If that is not red, a remedy must shorten the outage in its headline. */
import type { Cluster } from '../../../model/cluster';
import { problemsOfInput } from '../../../run/input';
import type { Run } from '../../../run/trace';
import { simulate } from '../../../simulation/simulate';
import { possibleFaults } from '../../failures/faults';
import { applicationsKeptRunning } from '../../result/applications';
import { type Affected, runResult, type RunResult } from '../../result/result';
import type { RemedyTrial } from '../search';

export interface SimulatedRun {
  readonly cluster: Cluster;
  readonly run: Run;
}

function resultOf({ cluster, run }: SimulatedRun): RunResult {
  return runResult(cluster, run);
}

function passes(simulated: SimulatedRun): boolean {
  const { mark, failedExpectations } = resultOf(simulated);
  return mark !== 'red' && failedExpectations === 0;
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

export function runTrial(today: SimulatedRun): RemedyTrial<SimulatedRun> {
  const { input } = today.run;
  const isOnlySlow = passes(today);
  return {
    *calculate(cluster) {
      yield { done: 0, total: 1 };
      return problemsOfInput(cluster, input).length > 0 ? undefined : { cluster, run: simulate(cluster, input) };
    },
    passes,
    problemsOf: (simulated) => {
      const result = resultOf(simulated);
      return [
        applicationsDown(result).length,
        result.down.length,
        Number(!result.isClusterRunning),
        result.failedExpectations,
        isOnlySlow ? headlineOutageSeconds(simulated) : 0,
      ];
    },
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
      return { runs: [{ run, outcome: { ...outcome, faults: [...sites, ...outcome.faults] } }], isOnlySlow };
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
