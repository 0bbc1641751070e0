import type { Cluster } from '../model/cluster';
import { capitalised, shortListOf } from '../model/words';
import type { TimedAction } from '../run/input';
import type { Run } from '../run/trace';
import { simulate } from '../simulation/simulate';
import { faultAction, faultsOf } from './fault';
import type { Progress } from './verify';

/** What is down after the failure of one node, by kind and name in lower case. */
export interface NodeFailure {
  /** Empty for what is down without any failure. */
  readonly node: string;
  readonly outages: ReadonlyMap<string, NodeOutage>;
  /** Everything that could be down. */
  readonly known: ReadonlySet<string>;
}

export interface NodeOutage {
  readonly kind: string;
  readonly name: string;
  /** How long it is down, ms; undefined if it stays down until the node is repaired. */
  readonly duration_ms: number | undefined;
}

function keyOf(kind: string, name: string): string {
  return `${kind} ${name.toLowerCase()}`;
}

function knownIn({ virtualMachines, workloads, guestClusters, nlbClusters, groups }: Cluster): ReadonlySet<string> {
  const lists = {
    virtual_machine: virtualMachines,
    workload: workloads,
    guest_cluster: guestClusters,
    nlb_cluster: nlbClusters,
    group: groups,
  };
  return new Set(Object.entries(lists).flatMap(([kind, { all }]) => all.map(({ name }) => keyOf(kind, name))));
}

function runOf(cluster: Cluster, actions: readonly TimedAction[]): Run {
  return simulate(cluster, { scenario: '', seed: 1, actions, expectations: [], until_ms: undefined });
}

function outagesOf({ outages }: Run): ReadonlyMap<string, NodeOutage> {
  const found = new Map<string, NodeOutage>();
  for (const { subject, from_ms, to_ms } of outages) {
    const { kind, name } = subject;
    const key = keyOf(kind, name);
    const before = found.get(key);
    const isOpen = to_ms === null || (before !== undefined && before.duration_ms === undefined);
    const duration_ms = isOpen ? undefined : (before?.duration_ms ?? 0) + to_ms - from_ms;
    found.set(key, { kind, name, duration_ms });
  }
  return found;
}

/** Names of nodes and virtual machines without `memory`. Failures cannot be simulated until they have one. */
export function withoutMemory({ nodes, virtualMachines }: Cluster): readonly string[] {
  return [...nodes.all, ...virtualMachines.all].flatMap(({ name, values }) =>
    values.memory === undefined ? [name] : [],
  );
}

/** Simulates the failure of each node by itself, after the first entry: what stays down without any failure. The others leave that out. */
export function* nodeFailures(cluster: Cluster): Generator<Progress, readonly NodeFailure[], undefined> {
  const faults = faultsOf(cluster, ['node']);
  const total = faults.length;
  yield { done: 0, total };
  const atRest = outagesOf(runOf(cluster, []));
  const down = [...atRest].filter(([, { duration_ms }]) => duration_ms === undefined);
  const known = knownIn(cluster);
  const found: NodeFailure[] = [{ node: '', outages: new Map(down), known }];
  for (const fault of faults) {
    const outages = outagesOf(runOf(cluster, [faultAction(fault, 0)]));
    const caused = [...outages].filter(([key]) => atRest.get(key)?.duration_ms !== undefined || !atRest.has(key));
    found.push({ node: fault.name, outages: new Map(caused), known });
    yield { done: found.length - 1, total };
  }
  return found;
}

/** A node failure that does not have the same result in two clusters. */
export interface Consequence {
  readonly node: string;
  /** Whether only one cluster has anything that is named here. */
  readonly isNew: boolean;
  /** What stays down in one cluster only, or is interrupted there only. */
  readonly a: readonly NodeOutage[];
  readonly b: readonly NodeOutage[];
}

/** Interruptions of these are worth a line: a virtual machine is interrupted by every failure of its node. */
const services: ReadonlySet<string> = new Set(['guest_cluster', 'nlb_cluster']);

function worseThan(one: NodeFailure, other: NodeFailure): readonly NodeOutage[] {
  return [...one.outages].flatMap(([key, outage]) => {
    const there = other.outages.get(key);
    if (outage.duration_ms === undefined) return there && there.duration_ms === undefined ? [] : [outage];
    return services.has(outage.kind) && !there ? [outage] : [];
  });
}

/** Returns the failures of nodes that end differently in two clusters, first those that end worse in `b`. */
export function consequencesOf(a: readonly NodeFailure[], b: readonly NodeFailure[]): readonly Consequence[] {
  const others = new Map(b.map((failure) => [failure.node.toLowerCase(), failure]));
  const found = a.flatMap((failure): readonly Consequence[] => {
    const other = others.get(failure.node.toLowerCase());
    if (!other) return [];
    const [a, b] = [worseThan(failure, other), worseThan(other, failure)];
    const isNew = [...a, ...b].every(({ kind, name }) =>
      [failure, other].some(({ known }) => !known.has(keyOf(kind, name))),
    );
    return a.length + b.length > 0 ? [{ node: failure.node, isNew, a, b }] : [];
  });
  const rankOf = ({ b: worse }: Consequence): number =>
    worse.some(({ duration_ms }) => duration_ms === undefined) ? 0 : worse.length > 0 ? 1 : 2;
  return found.toSorted((one, other) => rankOf(one) - rankOf(other));
}

/** What the two clusters are called: `as designed`, or `in old.hacluster`. */
export interface SideNames {
  readonly a: string;
  readonly b: string;
}

/** Elements that are written out in a sentence. */
const mostNames = 3;

function namesOf(outages: readonly NodeOutage[]): string {
  return shortListOf(
    outages.map(({ name }) => name),
    mostNames,
  );
}

function effectOn(outages: readonly NodeOutage[]): string {
  const stopped = outages.filter(({ duration_ms }) => duration_ms === undefined);
  return stopped.length > 0 ? `stops ${namesOf(stopped)}` : `interrupts ${namesOf(outages)}`;
}

function sayMissing(outages: readonly NodeOutage[]): string {
  return `${namesOf(outages)} ${outages.length === 1 ? 'does' : 'do'} not exist`;
}

/** States what does not run in one cluster only, whatever fails. */
function sayDown({ a, b, isNew }: Consequence, names: SideNames): string {
  const say = (where: string, outages: readonly NodeOutage[]): string =>
    `${where}, ${namesOf(outages)} ${outages.length === 1 ? 'does' : 'do'} not run even without a failure`;
  if (a.length > 0 && b.length > 0) return `${capitalised(say(names.b, b))}; ${say(names.a, a)}.`;
  const [worse, better, outages] = b.length > 0 ? [names.b, names.a, b] : [names.a, names.b, a];
  const there = isNew ? sayMissing(outages) : outages.length === 1 ? 'it does' : 'they do';
  return `${capitalised(say(worse, outages))}; ${better}, ${there}.`;
}

/** States a consequence in a sentence, as in: As built, the failure of HV-02 stops SQL-01; as designed, it does not. */
export function sayConsequence(consequence: Consequence, names: SideNames): string {
  const { node, a, b, isNew } = consequence;
  if (node === '') return sayDown(consequence, names);
  if (a.length > 0 && b.length > 0)
    return `The failure of ${node} ${effectOn(b)} ${names.b}; ${names.a}, it ${effectOn(a)}.`;
  const [worse, better, outages] = b.length > 0 ? [names.b, names.a, b] : [names.a, names.b, a];
  const there = isNew ? sayMissing(outages) : 'it does not';
  return `${capitalised(worse)}, the failure of ${node} ${effectOn(outages)}; ${better}, ${there}.`;
}
