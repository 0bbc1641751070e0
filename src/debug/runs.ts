/** Provides the runs of a debug session. New ones are computed in slices, so that they can be canceled. */

import type { DebugProtocol } from '@vscode/debugprotocol';
import type { LaunchSettings } from '../protocol/simulation';
import { historyInSlices } from '../run/history';
import type { Run } from '../run/trace';
import { simulateInSlices, type RunProgress } from '../simulation/simulate';
import { inputOfLaunch } from './actions';
import { progressEvents } from './events';
import { DebugUserError } from './launch';
import { recordingOf, type Recording, type SessionHost, type SimulatedDesign } from './playback';

/** A run that is being computed: yields its progress and returns the run. */
type RunSlices = Generator<RunProgress, Run>;

/** Receives a function that returns the run, or throws if the run failed or was canceled. Must not throw itself. */
type RunConsumer = (run: () => Run) => void;

/** Computes a run in slices, so that it can be canceled. */
interface RunWork {
  /**
   * Starts to compute a run and cancels the previous one. `onProgress` receives the progress after each round except the
   * last.
   */
  begin(slices: RunSlices, done: RunConsumer, onProgress: (progress: RunProgress) => void): void;
  /** Cancels the current work. Its receiver gets `reason` as the error. */
  cancel(reason: Error): void;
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

/** Creates the work queue. `defer` runs a function after other pending requests. */
function createRunWork(defer: (work: () => void) => void): RunWork {
  let current: RunConsumer | undefined;
  const cancel = (reason: Error): void => {
    const callback = current;
    current = undefined;
    callback?.(() => {
      throw reason;
    });
  };
  return {
    begin: (slices, done, onProgress) => {
      cancel(new Error('Another run was started.'));
      current = done;
      const turn = (): void => {
        if (current !== done) return;
        const taken = takeTurn(slices);
        if ('run' in taken) {
          current = undefined;
          done(taken.run);
        } else {
          onProgress(taken.progress);
          defer(turn);
        }
      };
      turn();
    },
    cancel,
  };
}

/** The run to play, and its settings. */
export interface Launched {
  readonly recording: Recording;
  readonly settings: LaunchSettings;
  /** Whether a branch starts during a wait. */
  readonly isWaiting?: boolean;
}

function currentDesign(host: SessionHost, { program }: LaunchSettings): SimulatedDesign {
  const design = host.open(program);
  if (!design) throw new DebugUserError('The design is not open. Open it in an editor and start again.');
  return design;
}

function ofTrace(host: SessionHost, design: SimulatedDesign, trace: string): Recording {
  const saved = host.savedRun?.(trace, design);
  if (!saved) throw new DebugUserError('The saved trace is not open. Open its file first.');
  return recordingOf(saved.design, saved.run);
}

/** Returns the run and position of another session, to continue from there independently. */
function ofBranch(host: SessionHost, settings: LaunchSettings, session: string): Launched {
  const other = host.branchFrom(session);
  if (!other) throw new DebugUserError('The simulation to branch from has ended. Start a new simulation.');
  const { scenario, faults, injected, until, trace } = other.settings;
  const startAt = settings.startAt ?? other.step;
  return {
    recording: other.recording,
    isWaiting: other.isWaiting,
    settings: { ...settings, scenario, faults, injected, until, trace, startAt, branchOf: undefined },
  };
}

/**
 * Provides the run that the launch settings specify: a new run, a saved one, or that of another session. Throws a
 * DebugUserError if this is not possible.
 */
export function launchedBy(
  host: SessionHost,
  make: RunMaker['make'],
  settings: LaunchSettings,
  done: RunCallback<Launched>,
): void {
  if (settings.branchOf !== undefined) {
    const launched = ofBranch(host, settings, settings.branchOf);
    done(() => launched);
    return;
  }
  const design = currentDesign(host, settings);
  if (settings.trace !== undefined) {
    const recording = ofTrace(host, design, settings.trace);
    done(() => ({ recording, settings }));
    return;
  }
  make(simulateInSlices(design.cluster, inputOfLaunch(design, settings)), done, (run) => ({
    recording: recordingOf(design, run),
    settings,
  }));
}

/** Receives a function that returns the result, or throws if an error occurred. */
export type RunCallback<T> = (answer: () => T) => void;

/** Computes the runs of a session, one at a time. */
interface RunMaker {
  /** Computes a run, converts it with `use` and passes the result to `done`. */
  readonly make: <T>(slices: RunSlices, done: RunCallback<T>, use: (run: Run) => T) => void;
  /** Cancels the current computation. */
  readonly cancel: () => void;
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
  const work = createRunWork((turn) => {
    host.defer(turn);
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
    cancel: () => {
      work.cancel(new DebugUserError('The simulation was canceled.'));
    },
  };
}
