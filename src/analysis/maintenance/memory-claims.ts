/** Tries other choices of the roles that stop for memory, and keeps the one that costs least. */
import type { Cluster } from '../../model/cluster';
import { largestFirstBy } from '../../util/arrays';
import { alternativesByTarget, costOf, dependentsOff, priorityOf, rankOf, type Dependent } from './dependents';
import { isDownFor, isForMemory, type Measures, type StopTarget } from './measures';
import type { Claims } from './memory-plan';
import { controllerTargets, targetsNeededBy } from './stop-order';
import type { MeasuresResult } from './try-measures';

/** Each other choice takes several runs. */
const maxTries = 8;

interface Choice {
  readonly claims: Claims;
  readonly result: MeasuresResult;
}

/** Simulates some claims. Returns undefined if no try is left. */
type Trier = (claims: Claims) => Choice | undefined;

function cheaperOf(cluster: Cluster, known: Choice, tried: Choice): Choice {
  const costliestFirst = largestFirstBy(({ result }: Choice) => costOf(cluster, result));
  return costliestFirst(known, tried) < 0 ? tried : known;
}

/** Returns the roles that something needs and that are stopped for memory. Those that need not move come first. */
function missedBy(cluster: Cluster, { targets, members }: Dependent, result: MeasuresResult): readonly StopTarget[] {
  const { measures, down } = result;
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

/** Puts one missed role after the other first in its priority, or in that of what misses it, until that runs. */
function withMissedRoles(cluster: Cluster, dependent: Dependent, start: Choice, tryClaims: Trier): Choice {
  const missed = missedBy(cluster, dependent, start.result).find((target) => !start.claims.has(target));
  if (!missed || !dependentsOff(cluster, start.result).some(({ key }) => key === dependent.key)) return start;
  const priority = Math.max(priorityOf(missed), dependent.priority ?? 0);
  const tried = tryClaims(new Map([...start.claims, [missed, priority + 1]]));
  return tried ? cheaperOf(cluster, start, withMissedRoles(cluster, dependent, tried, tryClaims)) : start;
}

/**
 * Returns the claims with which a running role that has alternatives stops first in its priority. That can save a role without
 * any, or the interruption of leaving one of its alternatives. Undefined if it cannot.
 */
function claimsWithout(cluster: Cluster, redundant: StopTarget, { claims, result }: Choice): Claims | undefined {
  const { stops } = result.measures;
  if (claims.has(redundant) || stops.some(({ target }) => target === redundant)) return undefined;
  const priority = priorityOf(redundant);
  const alternatives = alternativesByTarget(cluster);
  const rivals = stops
    .filter((stop) => isForMemory(stop) && priorityOf(stop.target) === priority)
    .map(({ target }) => target);
  const substitute = rivals.find((rival) => alternatives.get(redundant)?.includes(rival));
  const lowered = new Map([...claims, [redundant, priority - 1]]);
  if (substitute) return result.interruptions > 0 ? lowered.set(substitute, priority + 1) : undefined;
  return rivals.some((rival) => !alternatives.has(rival)) ? lowered : undefined;
}

/** `beside`: the measures that are needed whatever memory the nodes have. */
export function withBestClaims(
  cluster: Cluster,
  beside: Measures,
  resultOf: (claims: Claims) => MeasuresResult,
): MeasuresResult {
  let best: Choice = { claims: new Map(), result: resultOf(new Map()) };
  if (!best.result.measures.stops.some(isForMemory)) return best.result;
  let triesLeft = maxTries;
  const tryClaims: Trier = (claims) => ((triesLeft -= 1) < 0 ? undefined : { claims, result: resultOf(claims) });
  const stoppedAnyway = new Set(beside.stops.map(({ target }) => target));
  const avoidable = dependentsOff(cluster, best.result)
    .filter(({ targets }) => !targets.some((target) => stoppedAnyway.has(target)))
    .toSorted(largestFirstBy((dependent) => [rankOf(dependent)]));
  for (const dependent of avoidable) best = withMissedRoles(cluster, dependent, best, tryClaims);
  for (const redundant of alternativesByTarget(cluster).keys()) {
    const claims = claimsWithout(cluster, redundant, best);
    const tried = claims && tryClaims(claims);
    if (tried) best = cheaperOf(cluster, best, tried);
  }
  return best.result;
}
