/** Controls the run of one debug session: launching, stepping, stopping at breakpoints, and adding actions. */

import { InitializedEvent, type Event } from '@vscode/debugadapter';
import type { DebugProtocol } from '@vscode/debugprotocol';
import { formatDuration } from '../model/duration';
import { phaseStop } from '../presentation/timeline/phases';
import { sharedSteps } from '../run/history';
import {
  createBreakpoints,
  type Breakpoints,
  type BreakpointHit,
  type BreakpointRequest,
} from './breakpoints/breakpoints';
import { createConsole, describeConsequences, firstConsequence, injectedEvent } from './console';
import { breakpointEvent, stoppedEvent, textChanged, type StopInfo } from './events';
import { parseLaunch, DebugUserError } from './launch';
import { playbackAt, recordingOf, type Playback, type SessionHost } from './playback';
import {
  createRunMaker,
  currentDesign,
  launchedBy,
  repeatRun,
  runWith,
  runWithAll,
  type Launched,
  type RunCallback,
} from './runs';
import { isBackwards, stepsBeforeActions, stepTarget, type Movement } from './stepping';

/** Plays a run for one debug session. Debugger buttons, console and panel all control the run through it. */
export interface Player {
  /** undefined before the launch. */
  readonly current: Playback | undefined;
  /** Like `current`, but throws a DebugUserError before the launch. */
  playing(): Playback;
  breakpoints(): Breakpoints;
  launch(given: unknown, done: RunCallback<void>): void;
  /** Starts again with the current design. `given`: new launch settings, if any. */
  restart(given: unknown, done: RunCallback<void>): void;
  /** Repeats the run, with its added actions, in the current design, and goes to its end. */
  repeat(done: RunCallback<void>): void;
  /** Goes to the first stop. */
  begin(): void;
  move(movement: Movement): void;
  /** Goes to a step. `reason`: why the session stops there, for the debug client. */
  goTo(step: number, reason: 'goto' | 'pause'): void;
  /** Presents the current position again, after the user looked at another session. */
  show(): void;
  /** Adds an action at the current time and goes to its first consequence. The answer describes the consequences. */
  inject(action: string, done: RunCallback<string>): void;
  /** Adds actions with their times, which can be before the current one, and goes to the first. */
  append(actions: readonly string[], done: RunCallback<void>): void;
  /** Where the session is paused, and why. */
  readonly stopInfo: StopInfo | undefined;
  /** Reports, only once, that the design has changed since the run started. */
  noteTextChange(): void;
  /** Cancels the run that is being computed. */
  cancel(): void;
}

/** How a player communicates with its session. */
interface PlayerListener {
  readonly send: (event: Event | DebugProtocol.Event) => void;
  /** Whether the debug client shows progress. */
  readonly showsProgress: () => boolean;
  readonly end: () => void;
}

interface Loaded {
  readonly breakpoints: Breakpoints;
  playback: Playback;
}

const changedText = 'The design has changed since this run started. Restart to use the current design.';

const savedRunDiffers =
  'This is a saved run. With the current design the events before this point are different, so no action can be added. ' +
  'Use “HA Cluster: Rerun Trace with Current Design” and add the action to that run.';

const savedRunEnds = 'The saved run ends here. From here on the simulation uses the current design.';

/** Creates a player without a run. */
export function createPlayer(host: SessionHost, { send, showsProgress, end }: PlayerListener): Player {
  const { make, cancel } = createRunMaker(host, send, showsProgress);
  const console = createConsole(send);
  let loaded: Loaded | undefined;
  let stopInfo: StopInfo | undefined;
  let isOutdated = false;

  const requireLoaded = (): Loaded => {
    if (!loaded) throw new DebugUserError('The simulation has not been started.');
    return loaded;
  };
  const load = ({ recording, settings }: Launched, step: number): void => {
    const playback = playbackAt(recording, settings, step);
    if (!loaded) {
      loaded = { playback, breakpoints: createBreakpoints(recording) };
      return;
    }
    loaded.playback = playback;
    for (const bound of loaded.breakpoints.bindTo(recording)) send(breakpointEvent(bound));
  };
  const show = (): void => {
    const { recording, step, steps, event, state } = requireLoaded().playback;
    const { design, run, history, locate } = recording;
    host.present({ design, run, history, scenario: run.input.scenario, step, steps, event, state, locate });
  };
  const pauseAt = (playback: Playback, next: StopInfo): void => {
    requireLoaded().playback = playback;
    stopInfo = next;
    show();
    send(stoppedEvent(next));
  };

  return {
    get current() {
      return loaded?.playback;
    },
    playing: () => requireLoaded().playback,
    breakpoints: () => requireLoaded().breakpoints,
    get stopInfo() {
      return stopInfo;
    },
    launch: (given, done) => {
      launchedBy(host, make, parseLaunch(given), (launched) => {
        done(() => {
          load(launched(), 0);
          send(new InitializedEvent());
        });
      });
    },
    restart: (given, done) => {
      const own = requireLoaded().playback.settings;
      const settings = given === undefined ? own : parseLaunch(given);
      // Restarting a branch starts only this branch, with its own settings.
      launchedBy(host, make, settings.branchOf === undefined ? settings : own, (launched) => {
        done(() => {
          load(launched(), 0);
          console.forgetAfter(0);
          isOutdated = false;
        });
      });
    },
    repeat: (done) => {
      const { settings, recording } = requireLoaded().playback;
      const design = currentDesign(host, settings);
      make(repeatRun(design, recording.run), done, (run) => {
        load({ recording: recordingOf(design, run), settings }, run.events.length);
        console.forgetAfter(0);
        isOutdated = false;
        const { playback } = requireLoaded();
        pauseAt(playback, stopInfoAt(playback, undefined));
      });
    },
    begin: () => {
      const { playback } = requireLoaded();
      const { settings, steps, recording } = playback;
      const at = (step: number): Playback => playbackAt(recording, settings, step);
      if (settings.noDebug) {
        console.writeRun(at(steps));
        end();
      } else if (settings.startAt !== undefined || settings.stopOnEntry || steps === 0) {
        const first = at(settings.startAt ?? 0);
        pauseAt(first, { ...stopInfoAt(first, undefined), reason: 'entry' });
      } else {
        requireLoaded().playback = at(0);
        moveFrom('next', stepsBeforeActions(recording.run.events));
      }
    },
    move: moveFrom,
    goTo: (step, reason) => {
      const { playback } = requireLoaded();
      const next = playbackAt(playback.recording, playback.settings, step);
      pauseAt(next, { ...stopInfoAt(next, undefined), reason });
    },
    show,
    inject: (written, done) => {
      const { recording, settings, step, event } = requireLoaded().playback;
      const { design, run } = recording;
      const { action, slices } = runWith(design.cluster, run, written, event?.time_ms ?? 0);
      make(slices, done, (next) => {
        // A saved run can come from another design or another version of this program. If its events so far differ from
        // those of the new run, what follows would not fit.
        if (settings.trace !== undefined && sharedSteps(run, next) < step) throw new DebugUserError(savedRunDiffers);
        const own = injectedEvent(next, action);
        const isNow = own?.time_ms === (event?.time_ms ?? 0);
        const consequence = isNow ? firstConsequence(next, own) : step;
        const target = isNow && settings.stopAt === 'phase' ? phaseStop(next, consequence - 1, 1) : consequence;
        load({ recording: recordingOf(design, next), settings }, target);
        const { playback } = requireLoaded();
        console.forgetAfter(step);
        if (settings.trace !== undefined) console.write({ text: savedRunEnds, category: 'important' });
        console.writeFrom(playback, step, []);
        pauseAt(playback, stopInfoAt(playback, undefined));
        const said = own ? describeConsequences(next, own) : 'The run ends before that.';
        return settings.trace === undefined ? said : `${said}\n${savedRunEnds}`;
      });
    },
    append: (written, done) => {
      const { recording, settings } = requireLoaded().playback;
      const { design, run } = recording;
      const { action, slices } = runWithAll(design.cluster, run, written);
      make(slices, done, (next) => {
        const before = (injectedEvent(next, action)?.id ?? 1) - 1;
        if (settings.trace !== undefined && sharedSteps(run, next) < before) throw new DebugUserError(savedRunDiffers);
        load({ recording: recordingOf(design, next), settings }, phaseStop(next, before, 1));
        const { playback } = requireLoaded();
        console.forgetAfter(before);
        console.writeFrom(playback, before, []);
        pauseAt(playback, stopInfoAt(playback, undefined));
      });
    },
    noteTextChange: () => {
      if (!loaded || isOutdated) return;
      isOutdated = true;
      console.write({ text: changedText, category: 'console' });
      send(textChanged(loaded.playback.recording.design.uri));
    },
    cancel,
  };

  /**
   * Goes to the target of the movement, or to a breakpoint before it. A debugger step at the end of the run ends the
   * session. `past`: the movement starts after this number of events, if that is later than the current step.
   */
  function moveFrom(movement: Movement, past = 0): void {
    const { playback, breakpoints } = requireLoaded();
    const { recording, settings, step, steps } = playback;
    const direction = isBackwards(movement) ? -1 : 1;
    if (direction > 0 && step === steps && movement !== 'nextPhase') {
      end();
      return;
    }
    const target = stepTarget(recording, Math.max(step, past), movement, settings.stopAt);
    const hit = breakpoints.nearest(step, direction);
    const isHit = hit !== undefined && (hit.step - target) * direction <= 0;
    const reached: BreakpointHit | undefined = isHit ? hit : undefined;
    const next = playbackAt(recording, settings, reached?.step ?? target);
    if (direction > 0) console.writeFrom(next, step, breakpoints.logged(step, next.step));
    pauseAt(next, stopInfoAt(next, reached));
  }
}

const stopReasons: Readonly<
  Record<BreakpointRequest['kind'], readonly [reason: StopInfo['reason'], description: string]>
> = {
  line: ['breakpoint', 'Paused on breakpoint'],
  function: ['function breakpoint', 'Paused on function breakpoint'],
  data: ['data breakpoint', 'Paused on a changed value'],
  filter: ['exception', 'Paused'],
};

function atEnd({ step, steps, recording }: Playback): string | undefined {
  const { input, end_ms } = recording.run;
  if (step < steps) return undefined;
  return input.until_ms === undefined ? 'End of the run' : `Paused at the end of the run, ${formatDuration(end_ms)}`;
}

/** Describes why a session has stopped: at a breakpoint, at the end of the run, or after a step. */
function stopInfoAt(playback: Playback, hit: BreakpointHit | undefined): StopInfo {
  const { event, step } = playback;
  const first = hit?.bounds[0];
  const text = event?.text;
  if (hit && first) {
    const [reason, description] = stopReasons[first.kind];
    const breakpoints = hit.bounds.map(({ id }) => id);
    const problem = first.problemAt?.(step);
    return { reason, description, text: problem ? `${problem.label}: ${problem.text}` : text, problem, breakpoints };
  }
  if (step === 0) return { reason: 'entry', description: 'Before the first event', text, breakpoints: [] };
  return { reason: 'step', description: atEnd(playback) ?? 'Paused', text, breakpoints: [] };
}
