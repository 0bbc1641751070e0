import type { DebugProtocol } from '@vscode/debugprotocol';
import type { Run } from '../run/trace';
import { progressEvents } from './events';
import { historyInSlices } from '../run/history';
import type { SessionHost } from './host';
import { UserProblem } from './launch';
import type { RunSlices } from './runs';
import { createWork } from './work';

/** Receives a function that returns the result, or throws if an error occurred. */
export type RunCallback<T> = (answer: () => T) => void;

/** Computes the runs of a session, one at a time. */
export interface RunMaker {
  /** Computes a run, converts it with `use` and passes the result to `done`. */
  readonly make: <T>(slices: RunSlices, done: RunCallback<T>, use: (run: Run) => T) => void;
  /** Cancels the current computation. */
  readonly giveUp: () => void;
}

/** Also creates the index of the run, which can take a second for a long one. */
function* indexed(slices: RunSlices): RunSlices {
  const run = yield* slices;
  const { end_ms, events } = run;
  for (const history = historyInSlices(run); history.next().done !== true;)
    yield { time_ms: end_ms, events: events.length };
  return run;
}

/**
 * Creates the object that computes runs. Progress is only reported if the client supports it and the run takes more
 * than one round.
 */
export function createRunMaker(
  host: SessionHost,
  send: (event: DebugProtocol.Event) => void,
  showsProgress: () => boolean,
): RunMaker {
  const work = createWork((turn) => {
    host.soon(turn);
  });
  let count = 0;
  return {
    make: (slices, done, use) => {
      count += 1;
      const progress = progressEvents(`run ${count}`);
      let isShown = false;
      work.begin(
        indexed(slices),
        (run) => {
          if (isShown) send(progress.end);
          done(() => use(run()));
        },
        (far) => {
          if (!showsProgress()) return;
          send(isShown ? progress.update(far) : progress.start);
          isShown = true;
        },
      );
    },
    giveUp: () => {
      work.giveUp(new UserProblem('The simulation was canceled.'));
    },
  };
}
