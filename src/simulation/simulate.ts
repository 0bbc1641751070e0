/** The main loop of a run, and its result. */
import type { Cluster } from '../model/cluster';
import type { ClusterNode, Group, VirtualMachine } from '../model/elements';
import type { MissingCopies } from '../model/needs/data';
import { allOutagesOf, type RunOutages } from '../run/applications';
import { endsBeforeAnAction, type RunInput, type TimedAction } from '../run/input';
import { isRecurring, type RunRecord } from '../run/outages';
import { checkExpectations, type RunLimit } from '../run/outcome';
import { withStallsTooLong } from '../run/stalls';
import type { ClusterState } from '../run/state';
import type { Run, TraceEvent } from '../run/trace';
import type { Reason } from '../run/waits';
import { work } from '../run/work';
import { distinct } from '../util/arrays';
import { mapProgress, runToEnd } from '../util/slices';
import { planActions } from './actions';
import { whyNotDrained } from './cluster/drain';
import { possibleInterventions, type Intervention } from './cluster/interventions';
import { nextMoveForMemory, type MoveForMemory } from './cluster/memory-moves';
import { balancePeriodically } from './cluster/load-balancing';
import { mayAddWitness, maySetNodeWeight } from './cluster/quorum-settings';
import { reactToTask } from './consequences';
import { targetOfMove } from './groups/moves';
import { isPending } from './questions/groups';
import { copiesMissingOnDrives, countMissingDrives, whyPoolRefusesDrain } from './questions/pools';
import { timings } from './rules';
import { takeVoteByChance } from './start/other-vote';
import { startInSlices, startRun, type StartedRun } from './start/run';
import type { Engine } from './state/engine';
import type { Task } from './state/planning';
import type { GroupRun } from './state/records';
import { recordOutdatedWaits } from './waits';

/** Checks whether only repetitions are pending that would have the same result. */
function onlyRepetitionsLeft(engine: Engine): boolean {
  return engine.queue.pending().every(({ repetition }) => repetition?.settled() ?? false);
}

/** The progress of a run. */
export interface RunProgress {
  readonly time_ms: number;
  readonly events: number;
}

type Ending = Pick<Run, 'bounded' | 'repeatsFrom_ms'>;

/** Runs the planned tasks in order, and after each the reactions to it. `pauses` is asked before each task. */
function* runTasks(
  { engine, cycles, setTime }: StartedRun,
  { until_ms: until, events = timings.maximumEvents }: RunInput,
  pauses?: (next: Task) => boolean,
): Generator<RunProgress, Ending> {
  const hasEnd = Number.isFinite(until);
  let tasks = 0;
  for (let task = engine.queue.peek(); task; task = engine.queue.peek()) {
    if (until !== undefined && task.time_ms > until) break;
    if (until === undefined && task.repetition && onlyRepetitionsLeft(engine)) break;
    const repeatsFrom_ms = !hasEnd && task.repetition && task.time_ms > engine.now ? cycles.findCycle(task) : undefined;
    if (repeatsFrom_ms !== undefined) return { bounded: false, repeatsFrom_ms };
    if (pauses?.(task)) break;
    const recorded = engine.recorder.log.length;
    if (recorded >= events) return { bounded: true };
    engine.queue.next();
    if (task.time_ms > engine.now) recordOutdatedWaits(engine);
    setTime(task.time_ms);
    task.run();
    reactToTask(engine);
    work.events += engine.recorder.log.length - recorded;
    tasks += 1;
    if (tasks % timings.tasksInSlice === 0) yield { time_ms: task.time_ms, events: engine.recorder.log.length };
  }
  return { bounded: false };
}

function* startWithProgress(cluster: Cluster): Generator<RunProgress, StartedRun> {
  return yield* mapProgress(startInSlices(cluster), () => ({ time_ms: 0, events: 0 }));
}

/**
 * Like {@link simulate}, in slices of some milliseconds, with the progress between them. To cancel the run, do not
 * ask for the next slice.
 */
export function* simulateInSlices(cluster: Cluster, input: RunInput): Generator<RunProgress, Run> {
  const started = yield* startWithProgress(cluster);
  const { engine } = started;
  if (input.details === false) engine.recorder.log.keepOnlyChanges();
  takeVoteByChance(engine, input);
  planActions(engine, input.actions);
  if (input.periodic !== false) balancePeriodically(engine);
  yield { time_ms: 0, events: 0 };
  return endRun(started, input, yield* runTasks(started, input));
}

/** Checks whether more would have happened after `until_ms`, when a run had so many events. */
export function continuesAfterEnd(cluster: Cluster, input: RunInput, events: number): boolean {
  if (input.until_ms === undefined) return false;
  return (
    simulate(cluster, { ...input, expectations: [], until_ms: undefined, events: events + 1 }).events.length > events
  );
}

function limitOf({ cluster, now, recorder }: Engine, input: RunInput, bounded: boolean): RunLimit | undefined {
  if (bounded) return { kind: 'events', time_ms: now };
  if (!continuesAfterEnd(cluster, input, recorder.log.length)) return undefined;
  const time_ms = input.until_ms ?? now;
  if (endsBeforeAnAction(input)) return { kind: 'time', time_ms };
  let whole: Run | undefined;
  return {
    kind: 'time',
    time_ms,
    passesWithoutLimit: (expectation) => {
      whole ??= simulate(cluster, { ...input, until_ms: undefined });
      return whole.verdicts[input.expectations.indexOf(expectation)]?.passed === true;
    },
  };
}

function describeRecurringOutages(run: RunRecord, derived: RunOutages): readonly string[] {
  if (run.repeatsFrom_ms === undefined) return [];
  const recurring = derived.outages.filter((outage) => isRecurring(run, outage));
  return distinct(recurring.map(({ subject }) => `${subject.name} is interrupted by these retries`));
}

/** Ends a run, and returns its result. */
function endRun({ engine, initial, end }: StartedRun, input: RunInput, { bounded, repeatsFrom_ms }: Ending): Run {
  const { cluster } = engine;
  const { log } = engine.recorder;
  recordOutdatedWaits(engine);
  const end_ms = input.until_ms ?? engine.now;
  const waiting = engine.queue
    .pending()
    .flatMap(({ repetition, time_ms }) => (repetition?.text === undefined ? [] : [{ time_ms, text: repetition.text }]))
    .toSorted((left, right) => left.time_ms - right.time_ms)
    .map(({ text }) => text);
  const missingCopies: MissingCopies = (storage, disk, node) => {
    const pool = engine.structure.pools.find((candidate) => candidate.storage === storage);
    const volume = pool?.volumes.find((candidate) => candidate.disk.name === (disk ?? storage).name);
    if (!pool) return 0;
    return volume ? copiesMissingOnDrives(engine, pool, volume, node) : countMissingDrives(engine, pool, node);
  };
  const { stalls, ownerStalls, mirrors } = engine.infrastructure;
  const recorded = {
    cluster,
    log,
    initial,
    stalls: withStallsTooLong({ cluster, log, stalls, end_ms }, ownerStalls),
    waits: engine.waits,
    missingCopies,
    outdatedArrays: [...mirrors.values()].flatMap(({ arrays }) =>
      arrays.flatMap(({ array, isCurrent }) => (isCurrent ? [] : array)),
    ),
    end_ms,
    repeatsFrom_ms,
  };
  let final: ClusterState | undefined;
  const derived = allOutagesOf(recorded);
  const limit = input.expectations.length > 0 ? limitOf(engine, input, bounded) : undefined;
  end();
  const verdicts = input.expectations.map((expectation) => checkExpectations(recorded, expectation, input, limit));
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
      return derived.outages;
    },
    get unlistedOutages() {
      return derived.unlistedOutages;
    },
    choices: log.choices,
    verdicts,
    end_ms,
    waiting: [...waiting, ...describeRecurringOutages(recorded, derived)],
    bounded,
    repeatsFrom_ms,
  };
}

/**
 * Simulates actions on a cluster, and checks the expectations. The run only depends on cluster and input: equal input,
 * equal trace. An action on an unknown element has no effect except for its own event.
 */
export function simulate(cluster: Cluster, input: RunInput): Run {
  return runToEnd(simulateInSlices(cluster, input));
}

/**
 * A run whose actions are decided while it runs, as an administrator waits for one step to end before the next. The
 * result equals that of {@link simulate} with the same actions.
 */
export class StepwiseRun {
  readonly #started: StartedRun;
  readonly #actions: TimedAction[];
  readonly #input: RunInput;

  /** Begins with the actions of `input`, if there is one. */
  constructor(cluster: Cluster, input?: RunInput) {
    this.#started = startRun(cluster);
    this.#actions = [...(input?.actions ?? [])];
    this.#input = { scenario: '', ...input, actions: this.#actions, expectations: [], until_ms: undefined };
    planActions(this.#started.engine, this.#actions);
    if (input?.periodic !== false) balancePeriodically(this.#started.engine);
  }

  get now_ms(): number {
    return this.#started.engine.now;
  }

  /** The current state; it changes when the run continues. */
  get state(): ClusterState {
    return this.#started.engine.recorder.state;
  }

  get events(): readonly TraceEvent[] {
    return this.#started.engine.recorder.log.all();
  }

  get actions(): readonly TimedAction[] {
    return this.#actions;
  }

  /** Checks whether groups are leaving a node, because it is being drained or stopped. */
  isBeingEmptied({ key }: ClusterNode): boolean {
    const node = this.#started.engine.nodes.get(key);
    return node !== undefined && (node.drain !== undefined || node.stopping);
  }

  /** Checks whether the pool of a node would refuse its drain now. */
  poolRefusesDrain({ key }: ClusterNode): boolean {
    const { engine } = this.#started;
    const node = engine.nodes.get(key);
    return node !== undefined && whyPoolRefusesDrain(engine, node) !== undefined;
  }

  /** Returns why a role is still on a node that was drained. */
  whyLeftBehind({ key }: Group): Reason | undefined {
    const { engine } = this.#started;
    const group = engine.groups.get(key);
    return group && whyNotDrained(engine, group);
  }

  /** Returns the run of the cluster that a role belongs to. */
  #engineOf({ guestCluster }: Group): Engine {
    const host = this.#started.engine;
    return host.guests.all().find(({ guest }) => guest.key === guestCluster)?.engine ?? host;
  }

  /** Returns where a role could move now: to a node, or else to the best possible one. The nodes of a guest cluster are its members. */
  targetOfMove(role: Group, node: string | undefined, mode: 'live' | 'quick' = 'quick'): ClusterNode | undefined {
    const engine = this.#engineOf(role);
    const group = engine.groups.get(role.key);
    const target = engine.nodes.get(node?.toLowerCase() ?? '');
    if (!group || (node !== undefined && !target)) return undefined;
    return targetOfMove(engine, group, { target, mode, failoverMode: 'planned' })?.node;
  }

  mayMove(role: Group, node: string | undefined, mode: 'live' | 'quick' = 'quick'): boolean {
    return this.targetOfMove(role, node, mode) !== undefined;
  }

  /** Checks whether the witness is removed, and the cluster would accept it again. */
  mayAddWitness(): boolean {
    return mayAddWitness(this.#started.engine);
  }

  /** Checks whether the cluster would give a vote to a node now, or take it. */
  mayChangeVote({ key }: ClusterNode, hasVote: boolean): boolean {
    const { engine } = this.#started;
    const node = engine.nodes.get(key);
    return node !== undefined && maySetNodeWeight(engine, node, hasVote);
  }

  isClusterOfGroupRunning(role: Group): boolean {
    return this.#engineOf(role).running;
  }

  /** Checks whether a role has resources that run or are meant to, and its cluster takes orders. */
  mayTakeOffline(role: Group): boolean {
    const engine = this.#engineOf(role);
    const resources = engine.groups.get(role.key)?.resources ?? [];
    return engine.running && resources.some(({ state, wanted }) => wanted || state !== 'offline');
  }

  /** Checks whether a role is moving, is about to fail back, has resources that start or stop, or waits for a replica that takes over. */
  areGroupsChanging(): boolean {
    const { returningGroups, nodeList, infrastructure } = this.#started.engine;
    if ([...infrastructure.replicatedDisks.values()].some(({ takeover }) => takeover)) return true;
    const isChanging = ({ move, live, resources }: GroupRun): boolean =>
      Boolean(move ?? live) || resources.some(isPending);
    return returningGroups.size > 0 || nodeList.some(({ groups }) => [...groups].some(isChanging));
  }

  /** Checks whether a virtual machine that is not clustered runs, or is still stopping. */
  isLocalMachineActive({ key }: VirtualMachine): boolean {
    return this.#started.engine.localMachines.some(({ run, active }) => active && run.machine.key === key);
  }

  isPoweredOff({ key }: ClusterNode): boolean {
    return this.#started.engine.nodes.get(key)?.powered !== true;
  }

  /** Returns what an administrator could order now without being refused. */
  interventions(): readonly Intervention[] {
    return possibleInterventions(this.#started.engine);
  }

  /** Returns the first of at most `maxMoves` live migrations that would free memory for a waiting role. */
  moveForMemory(maxMoves: number): MoveForMemory | undefined {
    return nextMoveForMemory(this.#started.engine, maxMoves);
  }

  /** Runs up to the last of these actions. They must be later than `now_ms`, unless nothing has run yet. */
  perform(actions: readonly TimedAction[]): void {
    this.#actions.push(...actions);
    planActions(this.#started.engine, actions);
    this.runUntil(Math.max(...actions.map(({ time_ms }) => time_ms)));
  }

  runUntil(until_ms: number): void {
    runToEnd(this.runInSlices(until_ms));
  }

  /** Runs until a time, or until nothing more will happen. */
  *runInSlices(until_ms?: number): Generator<undefined, void> {
    const slices = runTasks(this.#started, { ...this.#input, until_ms });
    while (slices.next().done !== true) yield;
  }

  /** Runs until `isDone`, or until only repetitions are left, such as retries and the next load balancing. */
  wait(isDone?: () => boolean): void {
    const { engine } = this.#started;
    const isQuiet = (next: Task): boolean =>
      next.repetition !== undefined && engine.queue.pending().every(({ repetition }) => repetition !== undefined);
    const pauses = (next: Task): boolean => next.time_ms > engine.now && (isQuiet(next) || isDone?.() === true);
    runToEnd(runTasks(this.#started, { ...this.#input, until_ms: Infinity }, pauses));
  }

  /** Runs until clients have found everything that has a new address. */
  waitForClients(): void {
    const { reconnects } = this.#started.engine.infrastructure;
    if (reconnects.size > 0) this.waitForRetries(() => reconnects.size === 0);
  }

  /** Runs until the nodes have found a domain controller that has moved to another subnet. */
  waitForDomain(): void {
    if (this.#started.engine.infrastructure.withoutDomain.size > 0) this.waitForClients();
  }

  /** Runs until `isDone`, or until no retry can have another result. */
  waitForRetries(isDone: () => boolean): void {
    runToEnd(runTasks(this.#started, this.#input, isDone));
  }

  /** Runs until a time, and returns the run so far. It can be continued. */
  resultAt(time_ms: number): Run {
    this.runUntil(time_ms);
    const input = { ...this.#input, actions: [...this.#actions], until_ms: time_ms };
    return endRun({ ...this.#started, end: () => undefined }, input, { bounded: false });
  }

  /** Runs until nothing more will happen. */
  finish(): Run {
    return endRun(this.#started, this.#input, runToEnd(runTasks(this.#started, this.#input)));
  }
}
