/**
 * Starts a run from the start that was computed for its design: the host cluster, and the clusters in its virtual
 * machines.
 */
import type { Cluster } from '../../model/cluster';
import type { GuestCluster, VirtualMachine } from '../../model/elements';
import { guestModel } from '../../model/guest-model';
import { reaches } from '../../model/owners';
import { finished } from '../../model/slices';
import { recordGuest, writeGuest } from '../../run/recorder';
import type { EventDraft, OnEvent, Setting } from '../../run/recorder';
import { Present, at, emptyState } from '../../run/state';
import type { ClusterState, MutableClusterState, Properties, Source } from '../../run/state';
import { subjectOf } from '../../run/trace';
import type { Subject } from '../../run/trace';
import { consequences } from '../consequences';
import { placeStrandedGroups } from '../groups/failover';
import { retryLater } from '../groups/restart-policy';
import { placeWaitingGroups, waitingSettings } from '../groups/waiting';
import { guestClusterState } from '../guests/guest-cluster';
import { doSomeHostsLackPaths, lostPaths } from '../guests/host-faults';
import { nlbRun, nlbSettings } from '../guests/nlb-cluster';
import { reportMissingMemory } from '../machines/unclustered';
import { updateReservation } from '../placement/reservations';
import { derivedState } from '../questions/groups';
import { lostLocalDisk } from '../questions/storage';
import { createNestedClusters } from '../state/collections';
import type { Engine, GuestRun } from '../state/engine';
import { schedule } from '../state/planning';
import type { TaskQueue } from '../state/planning';
import type { GroupRun } from '../state/records';
import { structureOf, watchersByName } from '../structure/structure';
import type { Watchers } from '../structure/structure';
import { buildEngine, createShared } from './create-engine';
import { propertiesAtStart, writeGroups } from './initial-state';
import type { InitialContents, SharedByClusters, Start, StartProblem } from './initial-state';
import { computeStart } from './prepare';

function applyStart(engine: Engine, start: Start): void {
  engine.running = start.running;
  for (const position of start.waiting) {
    const node = engine.nodeList[position];
    if (!node) continue;
    node.service = 'waiting';
    node.member = false;
  }
  if (start.running) for (const node of engine.nodeList) node.hasLatestConfiguration = node.member;
  for (const part of start.stranded) {
    const group = engine.groups.of(part);
    group.startsWithCluster = true;
    engine.strandedGroups.add(group);
  }
  for (const [index, disk] of engine.ungroupedDisks.entries())
    disk.owner = engine.nodes.get(start.diskOwners[index]?.key ?? '');
  for (const key of start.unavailableDisks) engine.unavailableDisks.add(key);
  for (const path of start.lostPaths) engine.faults.paths.add(path);
  for (const pool of start.lostPools) engine.faults.pools.add(pool);
  for (const disk of start.lostVolumes) engine.faults.volumes.add(disk);
}

function problemEvent(group: GroupRun, { failed, text }: StartProblem): EventDraft {
  const { subject, state: from } = group;
  const draft = { kind: 'group', subject, node: group.owner?.subject.name, cause: null, text } as const;
  if (failed.length === 0) return { ...draft, sets: waitingSettings(group) };
  const settings = group.resources
    .filter(({ part }) => failed.includes(part.position))
    .map((resource): Setting => ({ subject: resource.subject, property: 'state', value: 'failed' }));
  return { ...draft, from, to: 'failed', sets: [{ subject, property: 'state', value: 'failed' }, ...settings] };
}

/** Reports at 0 ms what should run and does not: from 2012 on it waits, in earlier versions it has failed. */
function reportProblem(engine: Engine, problem: StartProblem): void {
  const group = engine.groups.get(problem.key);
  if (!group) return;
  group.queued = problem.failed.length === 0;
  if (group.queued) engine.queuedGroups.add(group);
  group.hasAffinityConflict = problem.conflict;
  updateReservation(group);
  const event = engine.recorder.record(0, problemEvent(group, problem));
  group.cause = event;
  for (const resource of group.resources) {
    if (!problem.failed.includes(resource.part.position)) continue;
    resource.state = 'failed';
    resource.halted = 'given_up';
    resource.lastEvent = event;
    if (!group.stranded) retryLater(engine, resource, event);
  }
  group.state = derivedState(group.resources, group.owner?.node);
}

/** Looks for other nodes for these groups at once: no later event would do so. */
function placeAtOnce(engine: Engine): void {
  schedule(engine, 0, { class: 'resource' }, () => {
    if (!engine.running) return;
    placeStrandedGroups(engine);
    placeWaitingGroups(engine);
  });
}

/** Starts a run of the cluster at 0 ms: groups that should run are online on their owners, or reported. */
function startCluster(
  cluster: Cluster,
  start: Start,
  shared: SharedByClusters,
  serves: InitialContents['serves'] = () => false,
): Engine {
  const engine = buildEngine(cluster, shared, { ...start, serves });
  applyStart(engine, start);
  for (const event of start.initialEvents) engine.recorder.record(0, { ...event, cause: null });
  reportMissingMemory(engine);
  for (const problem of start.problems) reportProblem(engine, problem);
  if (start.problems.length > 0) placeAtOnce(engine);
  return engine;
}

interface GuestStart {
  readonly guest: GuestCluster;
  readonly model: Cluster;
  readonly start: Start;
  readonly someHostsLackPaths: boolean;
}

/** The start of the whole run: the host cluster, the guest clusters in its virtual machines, and their state. */
interface WholeStart {
  readonly initial: MutableClusterState;
  readonly host: Start;
  readonly guests: readonly GuestStart[];
  readonly watchers: ReadonlyMap<string, Watchers>;
  /** Whether a virtual machine outside any group should run and its host cannot access its disks. */
  readonly lacksDisks: boolean;
  /** States of finished runs, reset to the start. */
  readonly reusableStates: Present[];
}

function computeGuestStart(
  host: Cluster,
  guest: GuestCluster,
  initial: MutableClusterState,
  lacking: Pick<Start, 'lostPools' | 'lostVolumes'>,
): GuestStart {
  const isUp = ({ name }: VirtualMachine): boolean => initial.get('virtual_machine', name, 'state') === 'serving';
  const model = guestModel(host, guest, isUp);
  const state = writeGuest(guest.name, initial);
  const lost = lostPaths(model, (member, disk) => {
    const machine = host.virtualMachines.get(member);
    const on = machine?.group ? initial.get('group', machine.group, 'owner') : machine?.values.host?.key;
    const node = typeof on === 'string' ? host.nodes.get(on.toLowerCase()) : undefined;
    return node === undefined || reaches(node, host.storages.get(disk.values.storage?.key));
  });
  const start = finished(computeStart(model, state, lost, lacking));
  writeGroups(structureOf(model), start, state);
  initial.set(subjectOf('guest_cluster', guest.name), 'state', guestClusterState(guest, initial));
  return { guest, model, start, someHostsLackPaths: doSomeHostsLackPaths(host, model) };
}

/** Returns the queue of the whole run for a guest cluster, which is reviewed after each of its tasks. */
function queueOfGuest(queue: TaskQueue, markAffected: () => void): TaskQueue {
  return {
    ...queue,
    add: (time_ms, rank, run, repetition) => {
      const runAndTouch = (): void => {
        markAffected();
        run();
      };
      return queue.add(time_ms, rank, runAndTouch, repetition);
    },
  };
}

function startGuest(
  host: Engine,
  { guest, model, start, someHostsLackPaths }: GuestStart,
  position: number,
  shared: SharedByClusters,
): GuestRun {
  const queue = queueOfGuest(shared.queue, () => {
    host.guests.markAffected(position);
  });
  const recorder = recordGuest(guest.name, structureOf(model).subjectNumbers, shared.recorder);
  const engine = startCluster(model, start, { ...shared, queue, recorder });
  const members = engine.nodeList.flatMap((node) => {
    const machine = host.machines.get(node.node.key);
    return machine ? [{ node, machine, pausedWork: undefined }] : [];
  });
  return { guest, subject: subjectOf('guest_cluster', guest.name), engine, members, someHostsLackPaths };
}

/** A run at its start. */
export interface StartedRun {
  readonly engine: Engine;
  readonly initial: ClusterState;
  readonly setTime: (time_ms: number) => void;
  /** Ends the run: its state is reused for another one. */
  readonly end: () => void;
}

/** Creates the whole run at 0 ms. Only the nodes are created at once; everything else when it is first needed. */
function createRun(
  { initial, host, guests, watchers, lacksDisks, reusableStates }: WholeStart,
  cluster: Cluster,
): StartedRun {
  const serves = ({ name }: VirtualMachine): boolean => initial.get('virtual_machine', name, 'state') === 'serving';
  // Events at the start of the host cluster affect no guest yet.
  let engine: Engine | undefined = undefined;
  const markAffected = ({ guests: inside, nlbClusters, locals, witness }: Watchers): void => {
    // It is called before the event is added.
    if (engine && locals) engine.localDisksMoved = engine.recorder.log.length + 1;
    if (engine && witness) engine.witnessServerChanged = true;
    for (const position of inside) engine?.guests.markAffected(position);
    for (const position of nlbClusters) engine?.nlbClusters.markAffected(position);
  };
  const onEventOf = ({ name }: Subject): OnEvent => {
    const found = watchers.get(name);
    return (
      found &&
      ((): void => {
        markAffected(found);
      })
    );
  };
  const present = reusableStates.pop() ?? new Present(initial, structureOf(cluster).subjectNumbers);
  const shared = createShared(present, consequences, watchers.size > 0 ? onEventOf : undefined);
  const run = startCluster(
    cluster,
    host,
    shared,
    ({ subjectNumber }) => present.valueOf(subjectNumber, at.state) === 'serving',
  );
  engine = run;
  run.guests = createNestedClusters(guests, (guest, position) => startGuest(run, guest, position, shared));
  run.nlbClusters = createNestedClusters(cluster.nlbClusters.all, (nlb, position) =>
    nlbRun(run, nlb, position, serves),
  );
  // Guest clusters report their problems at the start.
  for (const [position, { start }] of guests.entries()) {
    if (start.problems.length + start.initialEvents.length > 0) run.guests.markAffected(position);
  }
  run.guests.takeAffected();
  // The witness share may be on a virtual machine that does not run at the start.
  if ([...watchers.values()].some(({ witness }) => witness)) {
    schedule(run, 0, { class: 'quorum' }, () => {
      run.witnessServerChanged = true;
    });
  }
  // Virtual machines may lack their disks at the start.
  if (lacksDisks) {
    schedule(run, 0, { class: 'resource' }, () => {
      run.localDisksMoved = 0;
    });
  }
  const setTime = (time_ms: number): void => {
    shared.clock.now_ms = time_ms;
  };
  const end = (): void => {
    present.takeBack(shared.recorder.log);
    reusableStates.push(present);
  };
  return { engine: run, initial, setTime, end };
}

/** Guest clusters whose start is computed in one slice of some milliseconds. */
const guestsInSlice = 16;

function* computeWholeStart(cluster: Cluster): Generator<undefined, WholeStart> {
  // Groups are not read before their start is computed.
  let properties: Source<Properties> | undefined = undefined;
  const initial = emptyState((kind, key) => properties?.(kind, key));
  const host = yield* computeStart(cluster, initial);
  properties = propertiesAtStart(structureOf(cluster), host);
  const guests: GuestStart[] = [];
  for (const [count, guest] of cluster.guestClusters.all.entries()) {
    guests.push(computeGuestStart(cluster, guest, initial, host));
    if (count % guestsInSlice === guestsInSlice - 1) yield;
  }
  const start = { initial, host, guests, watchers: watchersByName(cluster), lacksDisks: false, reusableStates: [] };
  const { engine } = createRun(start, cluster);
  for (const nlb of engine.nlbClusters.all()) {
    for (const { subject, property, value } of nlbSettings(engine, nlb)) initial.set(subject, property, value);
  }
  const lacksDisks = engine.localMachines.some((local) => local.active && lostLocalDisk(engine, local) !== undefined);
  return { ...start, lacksDisks };
}

const known = new WeakMap<Cluster, WholeStart>();

/** Computations of starts in progress: another caller for the same start continues them. */
const underWay = new WeakMap<Cluster, Generator<undefined, WholeStart>>();

/** Returns the start of a design, computed once. */
function* wholeStart(cluster: Cluster): Generator<undefined, WholeStart> {
  for (;;) {
    const found = known.get(cluster);
    if (found) return found;
    const work = underWay.get(cluster) ?? computeWholeStart(cluster);
    // Not kept while it runs: an error ends the computation for good.
    underWay.delete(cluster);
    const slice = work.next();
    if (slice.done) {
      known.set(cluster, slice.value);
      return slice.value;
    }
    underWay.set(cluster, work);
    yield;
  }
}

/**
 * Starts a run of the design at 0 ms, in slices of some milliseconds: the host cluster, and the guest clusters and
 * NLB clusters in its virtual machines. What all runs of a design share is computed once.
 */
export function* startInSlices(cluster: Cluster): Generator<undefined, StartedRun> {
  return createRun(yield* wholeStart(cluster), cluster);
}

/** Starts a run at once. */
export function startRun(cluster: Cluster): StartedRun {
  return finished(startInSlices(cluster));
}
