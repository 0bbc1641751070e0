/** What an administrator has already forced in a run. After the repair, these steps need a way back too. */
import type { Cluster } from '../../model/cluster';
import type { Run } from '../../run/trace';
import type { Intervention } from '../../simulation/cluster/interventions';
import { failuresInEffect, keyOfAction } from './repairs';
import { interventionAction, interventionsAt } from './steps';

/**
 * Returns the forced steps that were carried out since the first failure that is still in effect; all of them once
 * everything is repaired. Each takes one run.
 */
export function* forcedSteps(cluster: Cluster, run: Run): Generator<undefined, readonly Intervention[]> {
  const since_ms = failuresInEffect(run)[0]?.time_ms ?? 0;
  const actions = run.input.actions.toSorted((one, other) => one.time_ms - other.time_ms);
  const steps: Intervention[] = [];
  for (const [index, action] of actions.entries()) {
    const { phrase, time_ms } = action;
    if (phrase.verb !== 'force' || time_ms < since_ms || time_ms > run.end_ms) continue;
    const possible = yield* interventionsAt(cluster, { ...run.input, actions: actions.slice(0, index) }, time_ms);
    steps.push(...possible.filter((one) => keyOfAction(interventionAction(one, 0)) === keyOfAction(action)));
  }
  return steps;
}
