import { setAttribute } from '../checks/edits/attribute';
import { edited } from '../checks/fix';
import { createDocument } from '../language/document';
import type { Document } from '../language/document';
import { writeSize } from '../language/schema/units';
import type { Cluster } from '../model/cluster';
import { createDesignReader } from '../model/design';
import type { DesignReader } from '../model/design';
import type { ClusterNode, Group } from '../model/elements';
import { bytesPerMb, machineMb, machineOverheadMb, nodeMb, sayMemory } from '../model/memory';
import { nodesThatCanTake, startingMachines } from '../model/start';
import { unpluggedFinder } from '../model/switches';
import { listOf } from '../model/words';
import { endState } from '../run/state';
import { countOfSets, setsOf } from './combinations';
import { startedMachines } from './counted';
import { faultAction, faultsOf } from './fault';
import type { Fault } from './fault';
import { furtherMachines, furtherNames } from './further-machines';
import { benchOf, judge, runOf, stateAtRest } from './outcome';
import type { Bench } from './outcome';
import { reasons } from './reasons';
import { ownersIn, standingOf } from './room';
import { freeIn } from './room-after';
import type { FreeMemory } from './room-after';
import { spreads } from './spread';
import type { Spread } from './spread';
import type { Progress } from './verify';
import type { Why } from './why-lost';

/** The question: how many more virtual machines of one size still run after the failure of any `failures` hosts. */
export interface CapacityRequest {
  /** Hosts that may fail at once. */
  readonly failures: number;
  /** Memory of each further virtual machine, bytes. */
  readonly vmMemory: number;
}

/** The first failure that the design does not survive with one more virtual machine. */
export interface Limit {
  readonly why: Why;
  /** Empty: it does not run even without a failure. */
  readonly after: readonly Fault[];
  readonly machine: { readonly name: string };
  readonly needsMb: number;
  /** The most free memory on one host at that moment, MB; if memory is missing, on one that could take it. */
  readonly largestFreeMb: number;
  /** The hosts that could take it if they had more free memory; undefined if all remaining ones could. */
  readonly hosts: readonly ClusterNode[] | undefined;
}

/** How many more virtual machines a design can take. */
export interface Capacity {
  /** Undefined if the design does not survive the failures as it is. */
  readonly more: number | undefined;
  /** More do not fit, however they are distributed. */
  readonly bound: number;
  /** Undefined if the number of virtual machines in a cluster is what limits it. */
  readonly limit: Limit | undefined;
  /** The host of each further virtual machine, and of one more that does not fit. */
  readonly hosts: readonly ClusterNode[];
}

/** Virtual machines in a cluster. Source: Hyper-V maximum scale limits, learn.microsoft.com/windows-server/virtualization/hyper-v/maximum-scale-limits. */
const mostMachines = 8000;

/** Says why no more virtual machines fit. */
export function sayLimit({ why, after, machine, needsMb, largestFreeMb, hosts }: Limit): string {
  const when =
    after.length === 0 ? 'Without any failure' : `After the loss of ${listOf(after.map(({ name }) => name))}`;
  if (why !== 'memory' || hosts?.length === 0) return `${when}, ${machine.name} would not run: ${reasons[why]}.`;
  const own = `${sayMemory(needsMb - machineOverheadMb)}, and ${sayMemory(machineOverheadMb)} for Hyper-V`;
  const [host, ...others] = hosts ?? [];
  const free = sayMemory(largestFreeMb);
  if (host && others.length === 0)
    return `${when}, ${machine.name} would need ${own}; ${host.name}, the only host that could take it, has ${free} free.`;
  const where = host ? 'a host that could take it' : 'one host';
  return `${when}, ${machine.name} would need ${own}; the most free memory on ${where} is ${free}.`;
}

/** Says why not one more virtual machine fits, and whether another distribution may take it. */
export function sayWhyNotMore({ more, bound, limit }: Capacity): string {
  if (!limit) return 'A cluster can have 8,000 virtual machines.';
  const isOpen = more !== undefined && more > 0 && more < bound && limit.why === 'memory';
  return `${sayLimit(limit)}${isOpen ? ` Distributed otherwise, up to ${String(bound)} may fit: no more fit into the memory that is free after the worst loss.` : ''}`;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, one) => total + one, 0);
}

/** The host with the most memory for virtual machines. */
export function largestHost({ nodes }: Cluster): ClusterNode | undefined {
  return nodes.all.toSorted((one, other) => nodeMb(other) - nodeMb(one))[0];
}

/** Memory that most running virtual machines have, bytes; of equally common sizes the largest. If none runs, all count. */
export function usualMemory(cluster: Cluster): number | undefined {
  const counts = new Map<number, number>();
  const started = startedMachines(cluster);
  for (const { values } of started.length > 0 ? started : cluster.virtualMachines.all) {
    if (values.memory) counts.set(values.memory, (counts.get(values.memory) ?? 0) + 1);
  }
  return [...counts].toSorted(([size, count], [other, often]) => often - count || other - size)[0]?.[0];
}

/** The documents of a design in which a host has another memory, bytes. */
export function withHostMemory(documents: readonly Document[], host: ClusterNode, memory: number): readonly Document[] {
  return documents.map((document) => edited(document, [setAttribute(host, 'memory', writeSize(memory))]));
}

/** Sets of hosts that can fail at once, the empty one first. */
function* lossesOf(cluster: Cluster, failures: number): Generator<readonly Fault[]> {
  const hosts = faultsOf(cluster, ['node']);
  for (let size = 0; size <= Math.min(failures, hosts.length); size += 1) yield* setsOf(hosts, size);
}

function largestOf(free: readonly FreeMemory[]): number {
  return Math.max(0, ...free.map(({ mb }) => mb));
}

/** What is free on the hosts that lack memory for a group. One with enough is barred for another reason, such as anti-affinity. */
function tooFull(cluster: Cluster, group: Group, needsMb: number, free: readonly FreeMemory[]): readonly FreeMemory[] {
  const able = new Set(nodesThatCanTake(cluster, group));
  const unplugged = unpluggedFinder(cluster, cluster.nodes.all)(group);
  return free.filter(({ node, mb }) => mb < needsMb && able.has(node) && !unplugged.has(node.key));
}

/** Simulates losses of hosts until one is not survived. `tell` can ask for the most free memory on one host after each that is, MB. */
function* firstLimit(
  bench: Bench,
  losses: Iterable<readonly Fault[]>,
  tell: (set: readonly Fault[], largestFreeMb: () => number) => void,
): Generator<undefined, Limit | undefined, undefined> {
  for (const set of losses) {
    yield;
    const actions = set.map((fault) => faultAction(fault, 0));
    const run = runOf(bench, actions);
    const { lost, running } = judge(bench, run, set);
    const [loss] = lost;
    const freeAtEnd = (): readonly FreeMemory[] => freeIn(bench.cluster, endState(run));
    if (loss) {
      const { why, counted } = loss;
      const needsMb = machineMb(counted.machine);
      const all = freeAtEnd();
      const full = why === 'memory' ? tooFull(bench.cluster, counted.group, needsMb, all) : all;
      const hosts = full.length < all.length ? full.map(({ node }) => node) : undefined;
      return { why, after: set, machine: counted.machine, needsMb, largestFreeMb: largestOf(full), hosts };
    }
    if (running) tell(set, () => largestOf(freeAtEnd()));
  }
  return undefined;
}

function firstOf<T>(all: Iterable<T>, most: number): readonly T[] {
  const first: T[] = [];
  for (const one of all) {
    if (first.length === most) break;
    first.push(one);
  }
  return first;
}

/** Prepares runs in which every group counts: that of a cluster with one host cannot fail over, but has to run. */
function benchOfAll(cluster: Cluster): Bench {
  const bench = benchOf(cluster);
  if (cluster.nodes.all.length > 1) return bench;
  const counted = cluster.groups.all.flatMap((group) => startingMachines(group).map((machine) => ({ machine, group })));
  return { ...bench, counted, placeOf: new Map(counted.map(({ machine }, place) => [machine.name, place])) };
}

/** Simulates the loss of any `failures` hosts. Returns the first one that the design does not survive. */
export function* simulateLosses(cluster: Cluster, failures: number): Generator<Progress, Limit | undefined, undefined> {
  const sets = [...lossesOf(cluster, failures)];
  const work = firstLimit(benchOfAll(cluster), sets, () => undefined);
  for (let done = 0; ; done += 1) {
    const step = work.next();
    if (step.done) return step.value;
    yield { done, total: sets.length };
  }
}

/** Sets of hosts for which further virtual machines are distributed. With more, the first ones have to do: simulations test all. */
const mostPlanned = 2100;

/** What simulations say about one distribution. */
type Tried = Pick<Capacity, 'limit'> & { readonly count: number };

/**
 * Finds out how many more virtual machines of a size can be added so that all still run after the loss of any `failures` hosts. They have no
 * disks, so any host can run them. Each number is tried by simulation. A `reader` that has read a similar design saves time.
 */
export function* capacity(
  documents: readonly Document[],
  { failures, vmMemory }: CapacityRequest,
  reader: DesignReader = createDesignReader(),
): Generator<Progress, Capacity, undefined> {
  const { cluster } = reader.read(documents);
  const asItIs = benchOfAll(cluster);
  const atRest = stateAtRest(runOf(asItIs, []));
  const standing = standingOf(cluster, ownersIn(atRest));
  const up = standing.hosts.filter(({ node }) => node.values.state === 'up');
  const needsMb = vmMemory / bytesPerMb + machineOverheadMb;
  const most = Math.max(0, mostMachines - cluster.virtualMachines.all.length);
  const allLosses = setsOf(faultsOf(cluster, ['node']), Math.min(failures, up.length));
  const losses = firstOf(allLosses, most === 0 ? 0 : mostPlanned);
  const { bound, all } = spreads(standing, { needsMb, most, losses });
  const total = 2 * sum(Array.from({ length: failures + 1 }, (_, size) => countOfSets(up.length, size)));
  let done = 0;

  /** Tries a distribution, if it takes more than `least`. */
  function* tried({ hosts, safe }: Spread, least: number): Generator<Progress, Tried, undefined> {
    let limit: Limit | undefined;
    let full: Limit | undefined;
    const benches = new Map([[0, asItIs]]);
    const further = createDocument('', furtherMachines(cluster, hosts, vmMemory));
    const end = further.positionAt(further.length);
    const benchWith = (count: number): Bench => {
      // Each has a line. A document that is cut off shares the others, so they are read once.
      const first = further.change({ start: { line: count, character: 0 }, end }, '');
      const bench = benches.get(count) ?? benchOfAll(reader.read([...documents, first]).cluster);
      benches.set(count, bench);
      return bench;
    };
    function* survives(count: number, sets: Iterable<readonly Fault[]>): Generator<Progress, boolean, undefined> {
      full = undefined;
      const work = firstLimit(benchWith(count), sets, (after, largestFree) => {
        // If the number of virtual machines is the limit, memory is not.
        const largestFreeMb = full || count < bound || bound === most ? needsMb : largestFree();
        if (largestFreeMb >= needsMb) return;
        const name = furtherNames(cluster, count + 1).at(-1) ?? '';
        full = { why: 'memory', after, machine: { name }, needsMb, largestFreeMb, hosts: undefined };
      });
      for (let step = work.next(); ; step = work.next()) {
        if (step.done) {
          limit = step.value ?? limit;
          return step.value === undefined;
        }
        yield { done: Math.min((done += 1), total), total };
      }
    }
    if (least >= 0 && !(yield* survives(least + 1, lossesOf(cluster, failures)))) return { count: least, limit };
    let count = safe;
    let isSurvived = yield* survives(count, lossesOf(cluster, failures));
    // No simulation is needed for one more than can fit if no host has enough memory for it.
    if (isSurvived && count === bound && (full || bound === most)) return { count, limit: full };
    while (isSurvived && count <= bound) {
      if (!(yield* survives(count + 1, lossesOf(cluster, failures)))) return { count, limit };
      count += 1;
    }
    while (!isSurvived) {
      // The loss that is not survived leaves few numbers for which all losses have to be simulated.
      const critical = limit ? [limit.after] : [];
      let fits = -1;
      for (let step = 1; fits + 1 < count; step *= 2) {
        const next = fits < 0 ? Math.max(0, count - step) : (fits + count) >> 1;
        if (yield* survives(next, critical)) fits = next;
        else count = next;
      }
      count = fits;
      isSurvived = count < 0 || (yield* survives(count, lossesOf(cluster, failures)));
    }
    return { count, limit };
  }

  let best: (Tried & Pick<Spread, 'hosts'>) | undefined;
  for (const spread of all) {
    if (best && spread.safe <= best.count) continue;
    const found = yield* tried(spread, best?.count ?? -1);
    if (!best || found.count > best.count) best = { ...found, hosts: spread.hosts };
    if (best.count < 0 || best.count >= bound || best.limit?.why !== 'memory') break;
  }
  const { count = -1, limit, hosts = [] } = best ?? {};
  if (count > bound) {
    // Groups without an owner have made place for them, so the bound was too low.
    const added = hosts.slice(0, count);
    const design = [...documents, createDocument('', furtherMachines(cluster, added, vmMemory))];
    const rest = yield* capacity(design, { failures, vmMemory }, reader);
    return { ...rest, more: count + (rest.more ?? 0), bound: count + rest.bound, hosts: [...added, ...rest.hosts] };
  }
  return { more: count < 0 ? undefined : count, bound, limit, hosts: hosts.slice(0, Math.max(0, count) + 1) };
}
