import { applyChanges, overlay, type ClusterState, type MutableClusterState } from '../../src/run/state';
import type { Change, Run } from '../../src/run/trace';

/**
 * A cursor in a run. `step` is the number of events that have happened, and 0 is the initial state. The time for a move
 * is proportional to the number of changes in the events between.
 */
export interface Timeline {
  readonly step: number;
  readonly state: ClusterState;
  /** Applies the next event. Returns false at the end. */
  forward(): boolean;
  /** Reverts the last event. Returns false at the beginning. */
  back(): boolean;
  /** Moves to a step. Steps outside the run are limited to its first or last step. */
  goTo(step: number): void;
}

/** Reverts the changes in reverse order. Time: proportional to their number. */
function undoChanges(state: MutableClusterState, changes: readonly Change[]): void {
  for (let index = changes.length - 1; index >= 0; index -= 1) {
    const change = changes[index];
    if (change) state.set(change.subject, change.property, change.before);
  }
}

/** Creates a cursor at the beginning of a run. */
export function createTimeline({ events, initial }: Run): Timeline {
  const state = overlay(initial);
  let step = 0;
  const forward = (): boolean => {
    const event = events[step];
    if (!event) return false;
    applyChanges(state, event.changes);
    step += 1;
    return true;
  };
  const back = (): boolean => {
    const event = events[step - 1];
    if (!event) return false;
    undoChanges(state, event.changes);
    step -= 1;
    return true;
  };
  return {
    get step() {
      return step;
    },
    state,
    forward,
    back,
    goTo: (target) => {
      while (step < target && forward());
      while (step > target && back());
    },
  };
}
