/** The main loop of a run, and its result. */
import type { Cluster } from '../model/cluster';
import { finished } from '../model/slices';
import type { RunInput } from '../run/input';
import { judge, outagesOf } from '../run/outcome';
import type { ClusterState } from '../run/state';
import type { Outage, Run } from '../run/trace';
import { planActions } from './actions';
import { balancePeriodically } from './cluster/load-balancing';
import { reactToTask } from './consequences';
import { timings } from './rules';
import { startInSlices } from './start/run';
import type { StartedRun } from './start/run';
import type { Engine } from './state/engine';

/** Checks whether only repetitions are pending that would have the same result. */
function onlyRepetitionsLeft(engine: Engine): boolean {
  return engine.queue.pending().every(({ repetition }) => repetition?.settled() ?? false);
}

/** The progress of a run. */
export interface RunProgress {
  readonly time_ms: number;
  readonly events: number;
}

/**
 * Runs the planned tasks in order, and after each the reactions to it. `bounded`: the run was cut off at its limit of
 * events.
 */
function* runTasks(
  engine: Engine,
  setTime: (time_ms: number) => void,
  { until_ms: until, events = timings.maximumEvents }: RunInput,
): Generator<RunProgress, { readonly bounded: boolean }> {
  let tasks = 0;
  for (let task = engine.queue.peek(); task; task = engine.queue.peek()) {
    if (until !== undefined && task.time_ms > until) break;
    if (until === undefined && task.repetition && onlyRepetitionsLeft(engine)) break;
    if (engine.recorder.log.length >= events) return { bounded: true };
    engine.queue.next();
    setTime(task.time_ms);
    task.run();
    reactToTask(engine);
    tasks += 1;
    if (tasks % timings.tasksInSlice === 0) yield { time_ms: task.time_ms, events: engine.recorder.log.length };
  }
  return { bounded: false };
}

function* startWithProgress(cluster: Cluster): Generator<RunProgress, StartedRun> {
  for (const slices = startInSlices(cluster); ;) {
    const slice = slices.next();
    if (slice.done) return slice.value;
    yield { time_ms: 0, events: 0 };
  }
}

/**
 * Like {@link simulate}, in slices of some milliseconds, with the progress between them. To cancel the run, do not
 * ask for the next slice.
 */
export function* simulateInSlices(cluster: Cluster, input: RunInput): Generator<RunProgress, Run> {
  const { engine, initial, setTime, end } = yield* startWithProgress(cluster);
  if (input.details === false) engine.recorder.log.keepOnlyChanges();
  planActions(engine, input.actions);
  if (input.periodic !== false) balancePeriodically(engine);
  yield { time_ms: 0, events: 0 };
  const { bounded } = yield* runTasks(engine, setTime, input);
  const { log } = engine.recorder;
  const end_ms = input.until_ms ?? engine.now;
  const waiting = engine.queue
    .pending()
    .flatMap(({ repetition, time_ms }) => (repetition?.text === undefined ? [] : [{ time_ms, text: repetition.text }]))
    .toSorted((left, right) => left.time_ms - right.time_ms)
    .map(({ text }) => text);
  const story = { cluster, log, initial, end_ms };
  let final: ClusterState | undefined;
  let outages: readonly Outage[] | undefined;
  end();
  const verdicts = input.expectations.map((expectation) => judge(story, expectation, input.until_ms !== undefined));
  return {
    input,
    // Created when they are first read: many callers only need the end of the run.
    get events() {
      return log.all();
    },
    initial,
    get final() {
      return (final ??= log.stateAfter(initial));
    },
    get outages() {
      return (outages ??= outagesOf(story));
    },
    verdicts,
    end_ms,
    waiting,
    bounded,
  };
}

/**
 * Simulates actions on a cluster, and judges the expectations. The run only depends on cluster and input: equal
 * input, equal trace. An action on an unknown element has no effect except for its own event.
 */
export function simulate(cluster: Cluster, input: RunInput): Run {
  return finished(simulateInSlices(cluster, input));
}
