import type { Cluster } from '../model/cluster';
import type { TimedAction } from '../run/input';
import { endState } from '../run/state';
import type { ClusterState } from '../run/state';
import type { Run } from '../run/trace';
import { simulate } from '../simulation/simulate';
import { countedMachines } from './counted';
import type { Counted } from './counted';
import { disksOfGroup } from './disks';
import type { Fault } from './fault';
import { struckBy } from './struck';
import { lastWordsOf, whyOffline } from './why-lost';
import type { LastWords, Why } from './why-lost';

/** A virtual machine that should run and does not at the end. */
export interface Loss {
  readonly counted: Counted;
  readonly why: Why;
}

/** How a run ends: what is lost, whether the cluster runs, and when nothing more happened, ms. */
export interface Outcome {
  readonly lost: readonly Loss[];
  readonly running: boolean;
  readonly end_ms: number;
}

/** What is the same for all runs over one cluster. */
export interface Bench {
  readonly cluster: Cluster;
  readonly counted: readonly Counted[];
  /** Place of a virtual machine among the counted ones, by its name. */
  readonly placeOf: ReadonlyMap<string, number>;
  /** Group by the name of each of its resources. */
  readonly groupOf: ReadonlyMap<string, string>;
}

/** Prepares runs over a cluster whose ends are compared with what should run. */
export function benchOf(cluster: Cluster): Bench {
  const groupOf = new Map<string, string>();
  for (const { name, resources } of cluster.groups.all) for (const one of resources) groupOf.set(one.name, name);
  const counted = countedMachines(cluster);
  const placeOf = new Map(counted.map(({ machine }, place) => [machine.name, place]));
  return { cluster, counted, placeOf, groupOf };
}

/** Runs actions to their end. */
export function runOf({ cluster }: Bench, actions: readonly TimedAction[]): Run {
  return simulate(cluster, { scenario: '', seed: 1, actions, expectations: [], until_ms: undefined, periodic: false });
}

/** The same, for its states and outages only: events have no texts and details. `events`: the run is cut off after so many. */
export function briefRunOf({ cluster }: Bench, actions: readonly TimedAction[], events?: number): Run {
  const input = { scenario: '', seed: 1, actions, expectations: [], until_ms: undefined } as const;
  return simulate(cluster, { ...input, periodic: false, details: false, ...(events !== undefined && { events }) });
}

/**
 * The state when the first actions of a run begin: what has too little memory on its declared node, or is declared to be on a node that is
 * down, has been placed by then.
 */
export function stateAtRest({ initial, events }: Run): ClusterState {
  const first = events.findIndex(({ time_ms, kind }) => time_ms > 0 || kind === 'action');
  return endState({ initial, events: first < 0 ? events : events.slice(0, first) });
}

/** Checks whether a virtual machine is online, not paused without its storage, and reached by clients. One outside any group has no resource. */
export function runs(state: ClusterState, name: string): boolean {
  const machine = state.get('virtual_machine', name, 'state');
  const resource = state.get('resource', name, 'state');
  return (
    machine !== 'stopped' && machine !== 'cut_off' && (resource === null ? machine !== null : resource === 'online')
  );
}

function whyLost(
  { cluster }: Bench,
  state: ClusterState,
  { group, machine }: Counted,
  disks: ReadonlySet<string>,
  words: LastWords | undefined,
): Why {
  if (state.get('cluster', cluster.name, 'state') !== 'running') return 'quorum';
  if (state.get('virtual_machine', machine.name, 'state') === 'cut_off') return 'cut_off';
  const needsStruck = disks.size > 0 && [...disksOfGroup(cluster, group)].some((key) => disks.has(key));
  if (needsStruck || state.get('resource', machine.name, 'state') === 'online') return 'disk';
  return whyOffline(state, group, words);
}

const stoppedAtStart = new WeakMap<ClusterState, readonly number[]>();

/** Places of the counted virtual machines that do not run when a run starts: the same for all runs over a cluster. */
function stoppedIn(initial: ClusterState, counted: readonly Counted[]): readonly number[] {
  const stopped =
    stoppedAtStart.get(initial) ??
    [...counted.keys()].filter((place) => !runs(initial, counted[place]?.machine.name ?? ''));
  stoppedAtStart.set(initial, stopped);
  return stopped;
}

/** The counted virtual machines that do not run at the end. Only those that the run has changed are looked at: most runs change few. */
function stoppedAtEnd({ counted, placeOf }: Bench, state: ClusterState, initial: ClusterState): readonly Counted[] {
  const changed = state.changedSince?.(initial);
  const places = changed?.map(({ name }) => placeOf.get(name)).filter((place) => place !== undefined);
  const looked = places && [...new Set([...stoppedIn(initial, counted), ...places])].sort((one, other) => one - other);
  const all = looked ? looked.map((place) => counted[place]).filter((one) => one !== undefined) : counted;
  return all.filter(({ machine }) => !runs(state, machine.name));
}

/** Judges the end of a run with these faults: lost is what should run and is not online. */
export function judge(bench: Bench, run: Run, faults: readonly Fault[]): Outcome {
  const state = endState(run);
  const stopped = stoppedAtEnd(bench, state, run.initial);
  const words = stopped.length > 0 ? lastWordsOf(run, bench.groupOf) : new Map<string, LastWords>();
  const disks = stopped.length > 0 ? struckBy(bench.cluster, faults).disks : new Set<string>();
  const lost = stopped.map((counted) => ({
    counted,
    why: whyLost(bench, state, counted, disks, words.get(counted.group.name)),
  }));
  const running = state.get('cluster', bench.cluster.name, 'state') === 'running';
  return { lost, running, end_ms: run.end_ms };
}
