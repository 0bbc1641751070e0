/** Controls the run of one debug session: launching, stepping, stopping at breakpoints, and changing actions. */

import { InitializedEvent, type Event } from '@vscode/debugadapter';
import type { DebugProtocol } from '@vscode/debugprotocol';
import type { Cluster } from '../model/cluster';
import { formatDuration } from '../model/duration';
import { phaseStop } from '../presentation/timeline/phases';
import { changedRunStop, type LaunchSettings } from '../protocol/simulation';
import type { ActionChange, RunPosition } from '../protocol/timeline';
import { sharedSteps } from '../run/history';
import type { RunInput } from '../run/input';
import type { Run } from '../run/trace';
import { simulateInSlices } from '../simulation/simulate';
import {
  appendActions,
  changeAction,
  endAtRefusedDrain,
  injectActions,
  launchActionsOf,
  refuseInvalid,
  refuseProblems,
  withoutLaterActions,
} from './actions';
import {
  createBreakpoints,
  type Breakpoints,
  type BreakpointHit,
  type BreakpointRequest,
} from './breakpoints/breakpoints';
import { createConsole, describeConsequences, firstConsequence, injectedEvent } from './console';
import { actionsChanged, breakpointEvent, stoppedEvent, textChanged, type StopInfo } from './events';
import { parseLaunch, DebugUserError } from './launch';
import { playbackAt, recordingOf, type Playback, type SessionHost, type WantedPosition } from './playback';
import { createRunMaker, launchedBy, type Launched, type RunCallback } from './runs';
import { isBackwards, stepsBeforeActions, stepTarget, type Movement } from './stepping';

/** Plays a run for one debug session. Debugger buttons, console and panel all control the run through it. */
export interface Player {
  /** undefined before the launch. */
  readonly current: Playback | undefined;
  /** Like `current`, but throws a DebugUserError before the launch. */
  playing(): Playback;
  breakpoints(): Breakpoints;
  launch(given: unknown, done: RunCallback<void>): void;
  /** Starts again with the current design and all actions, unless the launch settings in `given` name other ones. */
  restart(given: unknown, done: RunCallback<void>): void;
  /** Like `restart`, but goes to the end of the run. In the background, it reports no stop, which would bring the session to the front. */
  repeat(done: RunCallback<void>, isInBackground: boolean): void;
  /** Goes to the first stop. */
  begin(): void;
  move(movement: Movement): void;
  /** Goes to a step. `reason`: why the session stops there, for the debug client. */
  goTo(position: WantedPosition, reason: 'goto' | 'pause'): void;
  /** Presents the current position again, after the user looked at another session. */
  show(): void;
  /** Adds actions at the current time and goes to the first consequence of the last. The answer describes the consequences. */
  inject(actions: readonly string[], done: RunCallback<string>): void;
  /** Like `inject`, but the actions take the place of those after the current step. There can be none. */
  replaceLater(actions: readonly string[], done: RunCallback<unknown>): void;
  /** Adds actions with their times, which can be before the current one, and goes to the first. */
  append(actions: readonly string[], done: RunCallback<void>): void;
  /** Gives an action another time or removes it, and goes to the end of the new run. */
  change(change: ActionChange, done: RunCallback<void>): void;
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
  'This is a saved run. With the current design the events before this point are different. Select Run Again first.';

const savedRunEnds = 'The saved run ends here. From here on the simulation uses the current design.';

/** Simulates the input that replaces a run. */
function* simulateChange(cluster: Cluster, before: Run, input: RunInput): ReturnType<typeof simulateInSlices> {
  const after = yield* simulateInSlices(cluster, input);
  const shortened = endAtRefusedDrain(cluster, before, after);
  return shortened ? yield* simulateInSlices(cluster, shortened) : after;
}

/** Returns the settings that simulate the actions of a run again, also those of a saved one. */
function settingsToRepeat({ settings, recording: { design, run } }: Playback): LaunchSettings {
  return { ...settings, ...launchActionsOf(design.cluster, run.input), trace: undefined };
}

function actionsKeyOf({ program, scenario, faults, injected, until, trace, branchOf }: LaunchSettings): string {
  return JSON.stringify([program, scenario, faults, injected, until, trace, branchOf]);
}

/** Creates a player without a run. */
export function createPlayer(host: SessionHost, { send, showsProgress, end }: PlayerListener): Player {
  const { make, cancel } = createRunMaker(host, send, showsProgress);
  const console = createConsole(send);
  let loaded: Loaded | undefined;
  let stopInfo: StopInfo | undefined;
  let isOutdated = false;
  /** Identifies the actions of the launch configuration. A client sends them again with each restart. */
  let configured = '';

  const requireLoaded = (): Loaded => {
    if (!loaded) throw new DebugUserError('The simulation has not been started.');
    return loaded;
  };
  const load = ({ recording, settings }: Launched, position: RunPosition): void => {
    const playback = playbackAt(recording, settings, position);
    if (!loaded) {
      loaded = { playback, breakpoints: createBreakpoints(recording) };
      return;
    }
    loaded.playback = playback;
    for (const bound of loaded.breakpoints.bindTo(recording)) send(breakpointEvent(bound));
  };
  const show = (): void => {
    const { recording, step, steps, time_ms, isWaiting, event, state } = requireLoaded().playback;
    const { design, run, history, locate } = recording;
    host.present({
      design,
      run,
      history,
      scenario: run.input.scenario,
      step,
      steps,
      time_ms,
      isWaiting,
      event,
      state,
      locate,
    });
  };
  const pauseAt = (playback: Playback, next: StopInfo, isInBackground = false): void => {
    requireLoaded().playback = playback;
    stopInfo = next;
    show();
    if (!isInBackground) send(stoppedEvent(next));
  };
  const runAgain = (settings: LaunchSettings, done: RunCallback<void>, then: () => void): void => {
    launchedBy(host, make, settings, (launched) => {
      done(() => {
        load(launched(), { step: 0 });
        console.forgetAfter(0);
        isOutdated = false;
        then();
      });
    });
  };
  /** Simulates other actions in the design of the run. That of a saved run was never checked. */
  const simulateWith = <T>(input: RunInput, done: RunCallback<T>, use: (next: Run) => T): void => {
    const { design: shown, run } = requireLoaded().playback.recording;
    const design = shown.written ?? shown;
    refuseInvalid(design.blockingErrors);
    refuseProblems(design.cluster, input);
    make(simulateChange(design.cluster, run, input), done, use);
  };
  /** Replaces the run by one with other actions, which leave its first `kept` events as they are. */
  const replaceRun = (next: Run, kept: number, position: RunPosition, reason = 'step'): void => {
    const { recording, settings } = requireLoaded().playback;
    const { design, run } = recording;
    if (settings.trace !== undefined) {
      // A saved run can come from another design or another version of this program.
      if (sharedSteps(run, next) < kept) throw new DebugUserError(savedRunDiffers);
      console.write({ text: savedRunEnds, category: 'important' });
    }
    load(
      { recording: recordingOf(design.written ?? design, next), settings: { ...settings, trace: undefined } },
      position,
    );
    const { playback } = requireLoaded();
    console.forgetAfter(kept);
    console.writeFrom(playback, kept, []);
    send(actionsChanged(launchActionsOf(design.cluster, next.input)));
    pauseAt(playback, { ...stopInfoAt(playback, undefined), reason });
  };
  const injectInto = (before: RunInput, written: readonly string[], done: RunCallback<string>): void => {
    const { recording, settings, step, time_ms, isWaiting } = requireLoaded().playback;
    const { action, input } = injectActions(recording.design.cluster, before, written, time_ms);
    simulateWith(input, done, (next) => {
      const own = injectedEvent(next, action);
      if (own?.time_ms === time_ms) {
        const first = firstConsequence(next, own);
        replaceRun(
          next,
          step,
          settings.stopAt === 'phase'
            ? phaseStop(recording.design.cluster, next, { step: first - 1 }, 1)
            : { step: first },
        );
      } else replaceRun(next, step, { step, isWaiting });
      const said = own ? describeConsequences(next, own) : 'The run ends before that.';
      return settings.trace === undefined ? said : `${said}\n${savedRunEnds}`;
    });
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
      const settings = parseLaunch(given);
      configured = actionsKeyOf(settings);
      launchedBy(host, make, settings, (answer) => {
        done(() => {
          const launched = answer();
          load(launched, { step: launched.settings.startAt ?? 0, isWaiting: launched.isWaiting });
          send(new InitializedEvent());
        });
      });
    },
    restart: (given, done) => {
      const { playback } = requireLoaded();
      const parsed = given === undefined ? undefined : parseLaunch(given);
      const key = parsed ? actionsKeyOf(parsed) : configured;
      // Restarting a branch starts only this branch, with its own settings.
      const settings = parsed && parsed.branchOf === undefined ? parsed : playback.settings;
      runAgain(key === configured ? settingsToRepeat({ ...playback, settings }) : settings, done, () => {
        configured = key;
      });
    },
    repeat: (done, isInBackground) => {
      runAgain(settingsToRepeat(requireLoaded().playback), done, () => {
        const { recording, settings, steps } = requireLoaded().playback;
        const last = playbackAt(recording, settings, { step: steps });
        pauseAt(last, { ...stopInfoAt(last, undefined), reason: changedRunStop }, isInBackground);
      });
    },
    begin: () => {
      const { playback } = requireLoaded();
      const { settings, steps, recording, isWaiting } = playback;
      const at = (step: number): Playback => playbackAt(recording, settings, { step, isWaiting });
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
    goTo: (position, reason) => {
      const { playback } = requireLoaded();
      const next = playbackAt(playback.recording, playback.settings, position);
      pauseAt(next, { ...stopInfoAt(next, undefined), reason });
    },
    show,
    inject: (written, done) => {
      injectInto(requireLoaded().playback.recording.run.input, written, done);
    },
    replaceLater: (written, done) => {
      const { recording, step, isWaiting } = requireLoaded().playback;
      const input = withoutLaterActions(recording.design.cluster, recording.run, step);
      if (written.length > 0) return injectInto(input, written, done);
      if (input.actions.length === 0) throw new DebugUserError('A run needs at least one action.');
      simulateWith(input, done, (next) => replaceRun(next, Math.min(step, next.events.length), { step, isWaiting }));
    },
    append: (written, done) => {
      const { design, run } = requireLoaded().playback.recording;
      const { action, input } = appendActions(design.cluster, run.input, written);
      simulateWith(input, done, (next) => {
        const step = (injectedEvent(next, action)?.id ?? 1) - 1;
        replaceRun(next, step, phaseStop(design.cluster, next, { step }, 1));
      });
    },
    change: (change, done) => {
      const { design, run } = requireLoaded().playback.recording;
      const { input, from_ms } = changeAction(design.cluster, run.input, change);
      simulateWith(input, done, (next) => {
        // Without its last action, a run can end before the events that only repeat.
        const kept = run.events.findLastIndex(({ time_ms }) => time_ms < from_ms && time_ms <= next.end_ms) + 1;
        replaceRun(next, kept, { step: next.events.length }, changedRunStop);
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
   * Goes to the target of the movement, or to a breakpoint before it. At the end of the run, only Continue ends the
   * session. `past`: the movement starts after this number of events, if that is later than the current step.
   */
  function moveFrom(movement: Movement, past = 0): void {
    const { playback, breakpoints } = requireLoaded();
    const { recording, settings, step, steps } = playback;
    const direction = isBackwards(movement) ? -1 : 1;
    if (movement === 'continue' && step === steps) {
      end();
      return;
    }
    const target = stepTarget(recording, past > step ? { step: past } : playback, movement, settings.stopAt);
    const hit = breakpoints.nearest(step, direction);
    const isHit = hit !== undefined && (hit.step - target.step) * direction <= 0;
    const reached: BreakpointHit | undefined = isHit ? hit : undefined;
    const isAtEvent = isHit || movement === 'stepIn' || movement === 'stepOut';
    const next = playbackAt(recording, settings, { ...(reached ?? target), isAtEvent });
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
