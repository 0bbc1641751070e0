/** How the search for remedies judges one run. */
import { subjectOfMember } from '../../../run/applications';
import { problemsOfInput } from '../../../run/input';
import { simulate } from '../../../simulation/simulate';
import { present } from '../../../util/arrays';
import { possibleFaults } from '../../failures/faults';
import { type Affected, runResult, type RunResult } from '../../result/result';
import { exceededRtos, meetsRto } from '../../result/rto';
import { runSubject, subjectRole } from '../../result/subject';
import { verdictForRun } from '../../result/verdict';
import { changedProblems, type Problems } from '../problems';
import type { RemedyTrial } from '../search';
import { holdsFromOtherStarts, type SimulatedRun } from './after-settling';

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

/** The longest outage of an application if one is interrupted `today`, and else that of anything. */
function outageSeconds(today: SimulatedRun, changed: SimulatedRun): number {
  const { applications, affected } = resultOf(changed);
  const [longest] = resultOf(today).applications.length > 0 ? applications : affected;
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
    ['failed_moves', result.failedMoves.length],
    ['lucky_vote', Number(result.worseVote !== undefined)],
    ['missed_targets', exceededRtos(simulated.run, simulated.cluster).length],
  ];
}

/** Checks whether the length of an outage is all that a change could improve. */
export function isOnlySlow(simulated: SimulatedRun): boolean {
  return passes(simulated) && warningsIn(simulated).every(([, count]) => count === 0);
}

export function mayHaveRemedies(simulated: SimulatedRun): boolean {
  return !isOnlySlow(simulated) || outageSeconds(simulated, simulated) > 0;
}

/** A green run whose subject meets its RTO is as good as its design requires. It only gets remedies on request. */
export function meetsItsTarget({ cluster, run }: SimulatedRun): boolean {
  const subject = runSubject(cluster, run)?.subject;
  if (!subject || verdictForRun(cluster, run).result !== 'holds') return false;
  // A guest cluster has no tier, but its roles can.
  const role = subject.kind === 'guest_cluster' ? subjectRole(cluster, run) : undefined;
  return meetsRto(cluster, run, role ? subjectOfMember(role) : subject);
}

function trialOf(today: SimulatedRun, problemsOf: (simulated: SimulatedRun) => Problems): RemedyTrial<SimulatedRun> {
  const { input } = today.run;
  return {
    *calculate(cluster) {
      yield { done: 0, total: 1 };
      if (problemsOfInput(cluster, input).length > 0) return undefined;
      const changed = { cluster, run: simulate(cluster, input) };
      return (yield* holdsFromOtherStarts(today, changed, problemsOf)) ? changed : undefined;
    },
    passes,
    problemsOf,
    failingNames: (simulated) => {
      const result = resultOf(simulated);
      return [...applicationsDown(result), ...result.down].map(({ subject }) => subject.name);
    },
    failuresOf: (cluster, simulated) => {
      const { run } = simulated;
      const { outcome, refused, failedMoves, worseVote } = resultOf(simulated);
      // The outcome of a run has the nodes of a failed site, but not the site.
      const sites = possibleFaults(cluster, ['site']).filter(({ name }) =>
        run.events.some(({ action, subject }) => action?.phrase.form === 'fail site' && subject.name === name),
      );
      const unmoved = [
        ...refused.map(({ refusal }) => refusal.subject),
        ...failedMoves.map(({ start }) => start.subject),
      ];
      const isWithinTolerance = outcome.faults.length <= Math.max(1, cluster.tolerates) || sites.length === 1;
      return {
        ...(isWithinTolerance && { sizing: {} }),
        runs: [
          { run, outcome: { ...outcome, faults: [...sites, ...outcome.faults] }, unmoved },
          ...present(worseVote?.outcome).map((worse) => ({ run: worse.run, outcome: worse })),
        ],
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
  const { concerns, applications } = resultOf(before);
  if (resultOf(after).concerns.some((concern) => !concerns.includes(concern))) return false;
  const warnings = changedProblems(warningsIn(before), warningsIn(after));
  if (warnings.length > 0) return warnings.every((count) => count.after < count.before);
  if (resultOf(after).applications.length > applications.length) return false;
  return outageSeconds(before, after) <= (1 - minSaving) * outageSeconds(before, before);
}

/** If a run passes, a remedy must remove a warning, or shorten its longest outage. */
export function runTrial(today: SimulatedRun): RemedyTrial<SimulatedRun> {
  if (!passes(today)) return trialOf(today, failuresIn);
  const problemsOf = (simulated: SimulatedRun): Problems => [
    ...failuresIn(simulated),
    ...warningsIn(simulated),
    ['outage_seconds', outageSeconds(today, simulated)],
  ];
  return { ...trialOf(today, problemsOf), isSolved: isOnlySlow, isWorthwhile };
}
