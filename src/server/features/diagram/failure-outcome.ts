/** What a preview says: the result of the run that *Step Through* would start. */

import { runResult } from '../../../analysis/result/result';
import { inputOfFaults } from '../../../debug/actions';
import type { FailurePreview } from '../../../diagram/preview';
import type { Cluster } from '../../../model/cluster';
import { previewOfRun } from '../../../presentation/impact/preview';
import { historyInSlices } from '../../../run/history';
import type { Run } from '../../../run/trace';
import { simulateInSlices } from '../../../simulation/simulate';
import { failureActions } from './what-if';

/** Leaves out the actions that are refused, such as the crash of a virtual machine whose node fails too. */
function* simulateFailures(cluster: Cluster, actions: readonly string[]): Generator<unknown, Run | null, undefined> {
  if (actions.length === 0) return null;
  const run = yield* simulateInSlices(cluster, inputOfFaults(actions));
  yield* historyInSlices(run);
  const refused = new Set(runResult(cluster, run).refused.map(({ action }) => action.action?.text));
  const accepted = run.input.actions.map(({ text }) => text).filter((text) => !refused.has(text));
  return accepted.length < actions.length ? yield* simulateFailures(cluster, accepted) : run;
}

/** Simulates in slices that some elements fail at the same time. Returns null if none of them can fail. */
export function* failureOutcome(
  cluster: Cluster,
  elements: readonly string[],
): Generator<unknown, FailurePreview | null, undefined> {
  const run = yield* simulateFailures(cluster, failureActions(cluster, elements));
  return run && (yield* previewOfRun(cluster, run));
}
