/**
 * Computes the runs of a debug session in slices: the first from the launch settings, and a new one for each added
 * action.
 */

import type { DebugProtocol } from '@vscode/debugprotocol';
import { parseAction } from '../language/parser/parse';
import type { AtStatement, NumberValue } from '../language/tree';
import type { Cluster } from '../model/cluster';
import { durationOf, formatDuration } from '../model/duration';
import type { Scenario } from '../model/elements';
import type { LaunchSettings } from '../protocol/simulation';
import { historyInSlices } from '../run/history';
import { inputOfScenario, problemsOfInput, type RunInput, type TimedAction } from '../run/input';
import type { Run } from '../run/trace';
import { simulateInSlices, type RunProgress } from '../simulation/simulate';
import { formatList } from '../util/text';
import { progressEvents } from './events';
import { DesignError, DebugUserError } from './launch';
import { recordingOf, type Recording, type SessionHost, type SimulatedDesign } from './playback';

/** A run that is being computed: yields its progress and returns the run. */
type RunSlices = Generator<RunProgress, Run>;

function timeOf(time: NumberValue, written: string): number {
  const ms = durationOf(time);
  if (ms === undefined) throw new DebugUserError(`“${written}” is not a valid time. Enter a time such as “2h”.`);
  return ms;
}

/** A negative time, optionally after `at`. */
const negative = /^\s*(?:at\s+)?(-\d\S*)/;

/** Reports negative times. The parser would only say that they are not valid. */
function refuseNegative(written: string): void {
  const time = negative.exec(written)?.[1];
  if (time !== undefined)
    throw new DebugUserError(`“${time}” is before the start of the run. The first possible time is 0s.`);
}

interface Typed {
  readonly action: Omit<TimedAction, 'time_ms'>;
  /** undefined if the user typed no time. */
  readonly time_ms: number | undefined;
}

function typedAction(written: string): Typed {
  refuseNegative(written);
  const { statement, problems }: { statement: AtStatement; problems: readonly { message: string }[] } =
    parseAction(written);
  const [problem] = problems;
  if (problem) throw new DebugUserError(`“${written}” cannot be read. ${problem.message}`);
  const { action, time } = statement;
  if (!action)
    throw new DebugUserError(`“${written}” is not a valid action. Enter an action such as “fail node HostA”.`);
  const text = written.slice(action.span.start, action.span.end);
  return { action: { phrase: action, text, place: undefined }, time_ms: time && timeOf(time, time.text) };
}

function endOf(until: string): number {
  refuseNegative(until);
  const { time } = parseAction(until).statement;
  if (time?.text !== until.trim())
    throw new DebugUserError(`“${until}” is not a valid time. Enter a time such as “2h”.`);
  return timeOf(time, until);
}

function scenarioNamed({ scenarios }: Cluster, name: string): Scenario {
  const found = scenarios.get(name.toLowerCase());
  if (found) return found;
  const known = scenarios.all.map((scenario) => `“${scenario.name}”`);
  throw new DebugUserError(
    known.length > 0
      ? `The design has no scenario “${name}”. It has ${formatList(known)}.`
      : 'The design has no scenarios.',
  );
}

function timedAction(written: string): TimedAction {
  const { action, time_ms } = typedAction(written);
  return { ...action, time_ms: time_ms ?? 0 };
}

function inputFor(cluster: Cluster, { scenario, faults }: LaunchSettings): RunInput {
  if (scenario !== undefined) return inputOfScenario(scenarioNamed(cluster, scenario));
  const [only, ...others] = cluster.scenarios.all;
  if (faults.length === 0 && only && others.length === 0) return inputOfScenario(only);
  if (faults.length === 0) throw new DebugUserError('Set “scenario” or “faults” in the launch configuration.');
  const actions = faults.map(timedAction).sort((one, other) => one.time_ms - other.time_ms);
  const name = actions.map(({ text }) => text).join(', ');
  return { scenario: name, seed: 1, actions, expectations: [], until_ms: undefined };
}

function refuseProblems(cluster: Cluster, input: RunInput): void {
  const problems = problemsOfInput(cluster, input);
  if (problems.length > 0) throw new DebugUserError(problems.map(({ message }) => message).join(' '));
}

/** Maximum number of errors in the message that refuses a design. */
const maxErrors = 10;

function refuseInvalid(blockingErrors: readonly string[]): void {
  if (blockingErrors.length === 0) return;
  const more = blockingErrors.length - maxErrors;
  const listed = [...blockingErrors.slice(0, maxErrors), ...(more > 0 ? [`… and ${more} more.`] : [])];
  throw new DesignError(`Fix these errors before you simulate the design:\n${listed.join('\n')}`);
}

/**
 * Starts the run that the launch settings describe. Throws a DebugUserError if the design has errors or the settings are
 * incomplete.
 */
export function startRun(design: SimulatedDesign, settings: LaunchSettings): RunSlices {
  const { cluster } = design;
  refuseInvalid(design.blockingErrors);
  const input = inputFor(cluster, settings);
  if (settings.scenario !== undefined || settings.faults.length === 0)
    refuseInvalid(design.scenarioErrors(input.scenario));
  refuseProblems(cluster, input);
  const until_ms = settings.until === undefined ? undefined : endOf(settings.until);
  return simulateInSlices(cluster, until_ms === undefined ? input : { ...input, until_ms });
}

/** Starts a run again in another version of its design, with all the actions that were added to it. */
export function repeatRun({ cluster, blockingErrors }: SimulatedDesign, { input }: Run): RunSlices {
  refuseInvalid(blockingErrors);
  refuseProblems(cluster, input);
  return simulateInSlices(cluster, input);
}

/** An action that was added to a run, and the new run with it. */
interface Injected {
  readonly action: TimedAction;
  readonly slices: RunSlices;
}

/**
 * Starts a new run that has one more action, at the current time or at a later time written before it. Earlier events
 * stay the same. Throws a DebugUserError if the action is not possible.
 */
export function runWith(cluster: Cluster, { input }: Run, written: string, now_ms: number): Injected {
  const typed = typedAction(written.trim());
  const time_ms = typed.time_ms ?? now_ms;
  if (time_ms < now_ms) {
    const [then, now] = [formatDuration(time_ms), formatDuration(now_ms)];
    throw new DebugUserError(`${then} has passed: the simulation is at ${now}. Step back first, or omit the time.`);
  }
  if (input.until_ms !== undefined && time_ms > input.until_ms)
    throw new DebugUserError(`The run ends before that, at ${formatDuration(input.until_ms)}.`);
  const action: TimedAction = { ...typed.action, time_ms, apart: true };
  refuseProblems(cluster, { ...input, actions: [action], expectations: [] });
  // A run without a scenario is named after its actions.
  const isNamed = cluster.scenarios.get(input.scenario.toLowerCase()) !== undefined;
  const scenario = isNamed ? input.scenario : `${input.scenario}, ${action.text}`;
  return { action, slices: simulateInSlices(cluster, { ...input, scenario, actions: [...input.actions, action] }) };
}

/**
 * Starts a new run with further actions, each with its time, and returns the first of them with it. The run goes on to
 * its end, and has no expectations: those were written for the run without the actions.
 */
export function runWithAll(cluster: Cluster, { input }: Run, written: readonly string[]): Injected {
  const added = written.map(timedAction);
  const [action] = added;
  if (!action) throw new DebugUserError('Enter actions with their times, such as “5m force quorum on node HostB”.');
  refuseProblems(cluster, { ...input, actions: added, expectations: [] });
  const actions = [...input.actions, ...added];
  const scenario = actions.map(({ text }) => text).join(', ');
  const slices = simulateInSlices(cluster, { ...input, scenario, actions, expectations: [], until_ms: undefined });
  return { action, slices };
}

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
}

export function currentDesign(host: SessionHost, { program }: LaunchSettings): SimulatedDesign {
  const design = host.open(program);
  if (!design) throw new DebugUserError('The design is not open. Open it in an editor and start again.');
  return design;
}

function ofTrace(host: SessionHost, design: SimulatedDesign, trace: string): Recording {
  const saved = host.savedRun?.(trace, design);
  if (!saved) throw new DebugUserError('The saved trace is not open. Open it with “HA Cluster: Open Trace…”.');
  return recordingOf(design, saved);
}

/** Returns the run and position of another session, to continue from there independently. */
function ofBranch(host: SessionHost, settings: LaunchSettings, session: string): Launched {
  const other = host.playbackOf(session);
  if (!other) throw new DebugUserError('The simulation to branch from has ended. Start a new simulation.');
  const { scenario, faults, until, trace } = other.settings;
  const startAt = settings.startAt ?? other.step;
  return {
    recording: other.recording,
    settings: { ...settings, scenario, faults, until, trace, startAt, branchOf: undefined },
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
  make(startRun(design, settings), done, (run) => ({ recording: recordingOf(design, run), settings }));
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
