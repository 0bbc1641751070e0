/**
 * The faults behind each loss. The engine names one cause for an event, such as the last of two paths. So the run is
 * repeated without each fault, to see which losses need it.
 */

import type { Subject, TraceEvent } from '../../run/trace';
import { simulateInSlices } from '../../simulation/simulate';
import { Losses } from './losses';

/** Each fault costs a run. With more, only the causes that the engine names count. */
const maxFaults = 8;

/** Returns a function that gives the subjects of the actions behind a loss. */
export function* createFaultFinder(
  losses: Losses,
): Generator<unknown, (lost: Subject) => readonly Subject[], undefined> {
  const { cluster, run, actions } = losses;
  const without = new Map<TraceEvent, Losses>();
  for (const event of actions.length > 1 && actions.length <= maxFaults ? actions : []) {
    const others = run.input.actions.filter((action) => action !== event.action);
    without.set(event, new Losses(cluster, yield* simulateInSlices(cluster, { ...run.input, actions: others })));
  }
  return (lost) => {
    const steps = [...losses.outagesOf(lost).map(({ began }) => began), losses.stepOfLoss(lost)];
    const named = steps.map((step) => losses.actionAt(step ?? 0));
    const isBetterIn = (other: Losses | undefined): boolean =>
      other !== undefined &&
      losses.isLost(lost) &&
      (!other.isLost(lost) || (losses.staysDown(lost) && !other.staysDown(lost)));
    return actions
      .filter((action) => named.includes(action) || isBetterIn(without.get(action)))
      .map((action) => losses.subjectOf(action));
  };
}
