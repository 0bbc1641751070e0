import type { LaunchSettings } from '../protocol/sessions';
import type { SessionHost, SimulatedDesign } from './host';
import { UserProblem } from './launch';
import { recordingOf } from './recording';
import type { Recording } from './recording';
import type { RunMaker, RunCallback } from './run-maker';
import { runOf } from './runs';

/** The run to play, and its settings. */
export interface Launched {
  readonly recording: Recording;
  readonly settings: LaunchSettings;
}

function ofTrace(host: SessionHost, design: SimulatedDesign, trace: string): Recording {
  const saved = host.savedRun?.(trace, design);
  if (!saved) throw new UserProblem('The saved trace is not open. Open it with “HA Cluster: Open Trace…”.');
  return recordingOf(design, saved);
}

/** Returns the run and position of another session, to continue from there independently. */
function ofBranch(host: SessionHost, settings: LaunchSettings, session: string): Launched {
  const other = host.playbackOf(session);
  if (!other) throw new UserProblem('The simulation to branch from has ended. Start a new simulation.');
  const { scenario, faults, until, trace } = other.settings;
  const startAt = settings.startAt ?? other.step;
  return {
    recording: other.recording,
    settings: { ...settings, scenario, faults, until, trace, startAt, branchOf: undefined },
  };
}

/**
 * Provides the run that the launch settings specify: a new run, a saved one, or that of another session. Throws a
 * UserProblem if this is not possible.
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
  const design = host.open(settings.program);
  if (!design) throw new UserProblem('The design is not open. Open it in an editor and start again.');
  if (settings.trace !== undefined) {
    const recording = ofTrace(host, design, settings.trace);
    done(() => ({ recording, settings }));
    return;
  }
  make(runOf(design, settings), done, (run) => ({ recording: recordingOf(design, run), settings }));
}
