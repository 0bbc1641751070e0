/** Tries other choices of the roles that stop for memory, where something else would go down with them. */
import { membersBehind } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { subjectKey, type Subject } from '../../run/trace';
import { priorities } from '../../simulation/rules';
import { distinct, largestFirstBy } from '../../util/arrays';
import { findService } from '../failures/services';
import { isDownFor, isForMemory, type Measures, type StopTarget } from './measures';
import type { Claims } from './memory-plan';
import { controllerTargets, stopTargetOf, targetsNeededBy } from './stop-order';
import { targetsOf, type MeasuresResult } from './try-measures';

/** A service or an application that is off during the work. */
interface Dependent {
  readonly key: string;
  /** What is stopped to stop it. */
  readonly targets: readonly StopTarget[];
  /** The roles of the virtual machines that a guest cluster, an NLB cluster or an application runs on. */
  readonly members: readonly StopTarget[];
  /** The priority of its role; undefined if it has none in the host cluster. */
  readonly priority: number | undefined;
}

/** Each other choice takes several runs. */
const maxTries = 8;

const highestFirst = Object.values(priorities).toSorted((left, right) => right - left);

function priorityOf(target: StopTarget): number {
  return target.kind === 'group' ? priorities[target.values.priority] : 0;
}

function memberTargetsOf(cluster: Cluster, { kind, name }: Subject): readonly StopTarget[] {
  const { guestClusters, nlbClusters, applications } = cluster;
  const owner = [guestClusters, nlbClusters, applications]
    .map((elements) => elements.get(name.toLowerCase()))
    .find((element) => element?.kind === kind);
  const members = owner ? [...membersBehind(cluster, owner)] : [];
  const machines = members.filter((member) => member.kind === 'virtual_machine');
  return distinct(machines.map((machine) => stopTargetOf(cluster, machine)));
}

function dependentOf(cluster: Cluster, subject: Subject): Dependent {
  const service = findService(cluster, subject);
  return {
    key: subjectKey(subject),
    targets: service ? targetsOf(cluster, service) : [],
    members: memberTargetsOf(cluster, subject),
    priority: service?.group && priorityOf(service.group),
  };
}

/** What has members ranks with the highest of them. */
function rankOf({ priority, members }: Dependent): number {
  return priority ?? Math.max(0, ...members.map(priorityOf));
}

/** What a choice costs, the gravest first. Within a priority, what has members weighs more than any number of roles. */
function costOf(cluster: Cluster, { losesData, measures, off }: MeasuresResult): readonly number[] {
  const dependents = off.map((subject) => dependentOf(cluster, subject));
  const byPriority = highestFirst.flatMap((priority) => {
    const ranked = dependents.filter((dependent) => rankOf(dependent) === priority);
    return [ranked.filter(({ members }) => members.length > 0).length, ranked.length];
  });
  return [Number(losesData), Number(measures.stopsCluster), ...byPriority];
}

/** Returns the roles that something needs and that are stopped for memory. Those that need not move come first. */
function missedBy(cluster: Cluster, dependent: Dependent, result: MeasuresResult): readonly StopTarget[] {
  const { key, targets, members } = dependent;
  const { measures, down, off } = result;
  if (!off.some((subject) => subjectKey(subject) === key)) return [];
  const lacksDomain = [...measures.stops, ...down].some(
    (stop) => targets.includes(stop.target) && isDownFor(stop, 'no_domain'),
  );
  const needed = new Set([
    ...members,
    ...targets.flatMap((target) => targetsNeededBy(cluster, target)),
    ...(lacksDomain ? controllerTargets(cluster) : []),
  ]);
  return measures.stops
    .filter((stop) => isForMemory(stop) && needed.has(stop.target))
    .toSorted(largestFirstBy(({ why }) => [Number(why === 'preempted')]))
    .map(({ target }) => target);
}

/** Puts one more missed role first in its priority, or in that of the role that misses it. Undefined if there is none. */
function nextClaims(claims: Claims, { priority = 0 }: Dependent, missed: readonly StopTarget[]): Claims | undefined {
  const next = missed.find((target) => !claims.has(target));
  return next && new Map([...claims, [next, Math.max(priorityOf(next), priority) + 1]]);
}

/** Returns the result that costs least. `beside`: the measures that are needed whatever memory the nodes have. */
export function withBestClaims(
  cluster: Cluster,
  beside: Measures,
  tryClaims: (claims: Claims) => MeasuresResult,
): MeasuresResult {
  const none: Claims = new Map();
  let best = { claims: none, result: tryClaims(none) };
  if (!best.result.measures.stops.some(isForMemory)) return best.result;
  const stoppedAnyway = new Set(beside.stops.map(({ target }) => target));
  const avoidable = best.result.off
    .map((subject) => dependentOf(cluster, subject))
    .filter(({ targets }) => !targets.some((target) => stoppedAnyway.has(target)))
    .toSorted(largestFirstBy((dependent) => [rankOf(dependent)]));
  const costliestFirst = largestFirstBy((result: MeasuresResult) => costOf(cluster, result));
  let tries = 0;
  for (const dependent of avoidable) {
    let claims = nextClaims(best.claims, dependent, missedBy(cluster, dependent, best.result));
    for (; claims && tries < maxTries; tries += 1) {
      const result = tryClaims(claims);
      if (costliestFirst(best.result, result) < 0) best = { claims, result };
      claims = nextClaims(claims, dependent, missedBy(cluster, dependent, result));
    }
    if (tries === maxTries) break;
  }
  return best.result;
}
