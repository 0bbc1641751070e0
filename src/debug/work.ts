import type { Run } from '../run/trace';
import type { RunProgress } from '../simulation/simulate';
import type { RunSlices } from './runs';

/** Receives a function that returns the run, or throws if the run failed or was canceled. Must not throw itself. */
export type RunConsumer = (run: () => Run) => void;

/** Computes a run in slices, so that it can be canceled. */
export interface RunWork {
  /**
   * Starts to compute a run and cancels the previous one. `late` receives the progress after each round except the
   * last.
   */
  begin(slices: RunSlices, done: RunConsumer, late: (progress: RunProgress) => void): void;
  /** Cancels the current work. Its receiver gets `reason` as the error. */
  giveUp(reason: Error): void;
}

/** Number of slices to compute before other requests can run. */
const slicesInTurn = 4;

type Turn = { readonly run: () => Run } | { readonly progress: RunProgress };

function takeTurn(slices: RunSlices): Turn {
  try {
    for (let count = 1; ; count += 1) {
      const slice = slices.next();
      if (slice.done) return { run: () => slice.value };
      if (count === slicesInTurn) return { progress: slice.value };
    }
  } catch (error) {
    return {
      run: () => {
        throw error;
      },
    };
  }
}

/** Creates the work queue. `soon` runs a function after other pending requests. */
export function createWork(soon: (work: () => void) => void): RunWork {
  let current: RunConsumer | undefined;
  const cancel = (reason: Error): void => {
    const callback = current;
    current = undefined;
    callback?.(() => {
      throw reason;
    });
  };
  return {
    begin: (slices, done, late) => {
      cancel(new Error('Another run was started.'));
      current = done;
      const turn = (): void => {
        if (current !== done) return;
        const taken = takeTurn(slices);
        if ('run' in taken) {
          current = undefined;
          done(taken.run);
        } else {
          late(taken.progress);
          soon(turn);
        }
      };
      turn();
    },
    giveUp: cancel,
  };
}
