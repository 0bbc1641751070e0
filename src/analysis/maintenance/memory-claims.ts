/** The choices of the roles that stop where memory is short. */
import type { Cluster } from '../../model/cluster';
import { isSameList, largestFirstBy } from '../../util/arrays';
import { alternativesByTarget, dependentsOff, isCheaper, priorityOf, rankOf, type Dependent } from './cost';
import { mayRepeat, type Improvement, type Search } from './improvements';
import { isDownFor, isForMemory, type Stop, type StopTarget } from './measures';
import { planMemory, type Claims } from './memory-plan';
import { controllerTargets, targetsNeededBy } from './stop-order';
import { outcomeOf, type Trial } from './trial';

/** Each other choice takes several runs. */
const maxTries = 8;

/** Simulates some claims. Returns undefined if no try is left. */
type Trier = (claims: Claims) => Trial | undefined;

function cheaperOf(known: Trial, tried: Trial): Trial {
  return isCheaper(tried, known) ? tried : known;
}

/** Returns the roles that something needs and that are stopped for memory. Those that need not move come first. */
function missedBy(cluster: Cluster, { targets, members }: Dependent, trial: Trial): readonly StopTarget[] {
  const { measures } = trial.update;
  const lacksDomain = measures.stops.some((stop) => targets.includes(stop.target) && isDownFor(stop, 'no_domain'));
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
function withMissedRoles(cluster: Cluster, dependent: Dependent, start: Trial, tryClaims: Trier): Trial {
  const { claims = new Map<StopTarget, number>() } = start.choice;
  const missed = missedBy(cluster, dependent, start).find((target) => !claims.has(target));
  if (!missed || !dependentsOff(start).some(({ key }) => key === dependent.key)) return start;
  const priority = Math.max(priorityOf(missed), dependent.priority ?? 0);
  const tried = tryClaims(new Map([...claims, [missed, priority + 1]]));
  return tried ? cheaperOf(start, withMissedRoles(cluster, dependent, tried, tryClaims)) : start;
}

/**
 * Returns the claims with which a running role that has alternatives stops first in its priority. That can save a role without
 * any, or the interruption of leaving one of its alternatives. Undefined if it cannot.
 */
function claimsWithout(cluster: Cluster, redundant: StopTarget, trial: Trial): Claims | undefined {
  const { claims = new Map<StopTarget, number>() } = trial.choice;
  const { stops } = trial.update.measures;
  if (claims.has(redundant) || stops.some(({ target }) => target === redundant)) return undefined;
  const priority = priorityOf(redundant);
  const alternatives = alternativesByTarget(cluster);
  const rivals = stops
    .filter((stop) => isForMemory(stop) && priorityOf(stop.target) === priority)
    .map(({ target }) => target);
  const substitute = rivals.find((rival) => alternatives.get(redundant)?.includes(rival));
  const lowered = new Map([...claims, [redundant, priority - 1]]);
  if (substitute) return outcomeOf(trial).interruptions.length > 0 ? lowered.set(substitute, priority + 1) : undefined;
  return rivals.some((rival) => !alternatives.has(rival)) ? lowered : undefined;
}

/** If the cluster decides, it saves virtual machines to move them. With the same roles stopped first, they move live. */
function withOwnStops(search: Search): Trial {
  const { choice, update } = search.best;
  const stops = update.preempted.map((target): Stop => ({ target, why: 'preempted' }));
  if (stops.length > 0) search.attempt({ ...choice, stops });
  return search.attempt({ ...choice, claims: new Map() });
}

/** Many claims stop the same roles as others have, and need no run of their own. */
function knownTrialWith({ tried }: Search, like: Trial, claims: Claims): Trial | undefined {
  const { measures } = like.update;
  const needed = { ...measures, stops: measures.stops.filter((stop) => !isForMemory(stop)) };
  const targetsOf = (stops: readonly Stop[]): readonly StopTarget[] =>
    stops.filter(isForMemory).map(({ target }) => target);
  const targets = targetsOf(planMemory(like.work.before().snapshot, needed, claims).stops);
  const known = tried.find(
    ({ choice, update }) =>
      choice.claims && choice.nodes === like.choice.nodes && isSameList(targetsOf(update.measures.stops), targets),
  );
  return known && { ...known, choice: { ...known.choice, claims } };
}

export const withBestClaims: Improvement = (search) => {
  const { work, choice, update } = search.best;
  const { cluster } = work.simulator;
  if (!choice.claims && (update.lackingMemory.length === 0 || !mayRepeat(search.best))) return;
  let best = choice.claims ? search.best : withOwnStops(search);
  if (!best.update.measures.stops.some(isForMemory)) return;
  let triesLeft = maxTries;
  const tryClaims: Trier = (claims) =>
    knownTrialWith(search, best, claims) ?? ((triesLeft -= 1) < 0 ? undefined : search.attempt({ ...choice, claims }));
  const avoidable = dependentsOff(best).toSorted(largestFirstBy((dependent) => [rankOf(dependent)]));
  for (const dependent of avoidable) best = withMissedRoles(cluster, dependent, best, tryClaims);
  for (const redundant of alternativesByTarget(cluster).keys()) {
    const claims = claimsWithout(cluster, redundant, best);
    const tried = claims && tryClaims(claims);
    if (tried) best = cheaperOf(best, tried);
  }
};
