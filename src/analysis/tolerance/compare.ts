/** Whether the failure of each node has the same outcome in two clusters: the same services are interrupted or stay down. */
import type { Cluster } from '../../model/cluster';
import { possibleFaults } from '../failures/faults';
import type { Service } from '../failures/services';
import { FailureSimulator, type FailureOutcome } from '../failures/simulator';
import type { Progress } from '../progress';

/** The outage of a service after the failure of a node. */
export interface ServiceOutage {
  readonly service: Service;
  /** Undefined if it stays down. */
  readonly duration_ms: number | undefined;
}

/** What the failure of one node does. */
export interface NodeFailure {
  /** Empty for what is down without any failure. */
  readonly node: string;
  /** By {@link serviceKey}. */
  readonly outages: ReadonlyMap<string, ServiceOutage>;
  /** The keys of all services of the cluster. */
  readonly services: ReadonlySet<string>;
}

/** Returns a key that is equal for a service and its counterpart in another design. */
export function serviceKey({ kind, name }: Service): string {
  return `${kind} ${name.toLowerCase()}`;
}

/** Returns the names of nodes and virtual machines without `memory`. Failures cannot be simulated until they have one. */
export function withoutMemory({ nodes, virtualMachines }: Cluster): readonly string[] {
  return [...nodes.all, ...virtualMachines.all].flatMap(({ name, values }) =>
    values.memory === undefined ? [name] : [],
  );
}

/** Returns the worst outage of each service among some outcomes. */
function outagesIn(outcomes: readonly FailureOutcome[], ignored: ReadonlySet<Service>): NodeFailure['outages'] {
  const all = outcomes.flatMap(({ down, unprotected, interrupted }) => [
    ...[...down, ...unprotected].map((service) => ({ service, outage_ms: Infinity })),
    ...interrupted,
  ]);
  const longest = new Map<Service, number>();
  for (const { service, outage_ms } of all)
    if (!ignored.has(service)) longest.set(service, Math.max(outage_ms, longest.get(service) ?? 0));
  return new Map(
    [...longest].map(([service, ms]) => [
      serviceKey(service),
      { service, duration_ms: ms < Infinity ? ms : undefined },
    ]),
  );
}

/** Simulates the failure of each node. The first entry is what stays down without any failure; the others leave that out. */
export function* nodeFailures(cluster: Cluster): Generator<Progress, readonly NodeFailure[], undefined> {
  const faults = possibleFaults(cluster, ['node']);
  yield { done: 0, total: faults.length };
  const simulator = new FailureSimulator(cluster);
  const { atRest, starts } = simulator;
  const services = new Set(simulator.services.map(serviceKey));
  const found = [{ node: '', outages: outagesIn([{ ...atRest, interrupted: [] }], new Set()), services }];
  for (const fault of faults) {
    const outcomes = starts.map((time_ms) => simulator.failAt([fault], time_ms));
    found.push({ node: fault.name, outages: outagesIn(outcomes, new Set(atRest.down)), services });
    yield { done: found.length - 1, total: faults.length };
  }
  return found;
}

/** A node failure that does not have the same outcome in two clusters. */
export interface Consequence {
  readonly node: string;
  /** Whether only one cluster has the services that are named here. */
  readonly isNew: boolean;
  /** Whether only one cluster has the node. Then only the services that stay down are named. */
  readonly isOneSided: boolean;
  /** The services for which it is worse in the first cluster, and in the second. */
  readonly a: readonly ServiceOutage[];
  readonly b: readonly ServiceOutage[];
}

function worseThan(one: NodeFailure, other: NodeFailure): readonly ServiceOutage[] {
  return [...one.outages].flatMap(([key, outage]) => {
    const there = other.outages.get(key);
    return !there || (outage.duration_ms === undefined && there.duration_ms !== undefined) ? [outage] : [];
  });
}

/** Returns the node failures that end differently in two clusters: first those that keep more down, and among them those worse in `b`. */
export function consequencesOf(a: readonly NodeFailure[], b: readonly NodeFailure[]): readonly Consequence[] {
  const others = new Map(b.map((failure) => [failure.node.toLowerCase(), failure]));
  const found = a.flatMap((failure): readonly Consequence[] => {
    const other = others.get(failure.node.toLowerCase());
    if (!other) return [];
    const [a, b] = [worseThan(failure, other), worseThan(other, failure)];
    const isNew = [...a, ...b].every(({ service }) =>
      [failure, other].some(({ services }) => !services.has(serviceKey(service))),
    );
    return a.length + b.length > 0 ? [{ node: failure.node, isNew, isOneSided: false, a, b }] : [];
  });
  const oneSided = (
    own: readonly NodeFailure[],
    other: readonly NodeFailure[],
    side: 'a' | 'b',
  ): readonly Consequence[] =>
    own.flatMap(({ node, outages }) => {
      const down = [...outages.values()].filter(({ duration_ms }) => duration_ms === undefined);
      const isShared = other.some((one) => one.node.toLowerCase() === node.toLowerCase());
      return isShared || down.length === 0
        ? []
        : [{ node, isNew: false, isOneSided: true, a: [], b: [], [side]: down }];
    });
  const stops = (outages: readonly ServiceOutage[]): boolean => outages.some((one) => one.duration_ms === undefined);
  const rankOf = ({ a, b }: Consequence): number => [stops(b), stops(a), b.length > 0, true].indexOf(true);
  return [...found, ...oneSided(a, b, 'a'), ...oneSided(b, a, 'b')].sort((one, other) => rankOf(one) - rankOf(other));
}
