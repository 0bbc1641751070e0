/** Simulates the node failures that a cluster claims to tolerate, and sorts those that it does not survive by the rule that reports them. */
import { attributeIn } from '../../checks/edits/text';
import { writtenValueOf } from '../../checks/queries/syntax';
import { blockHeaderOf, type Place, type Severity } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
import type { Group } from '../../model/elements';
import { statesTolerance } from '../../model/must-survive';
import { countOf } from '../../util/text';
import type { Loss } from '../failures/losses';
import { isFatal, narrowOutcome, type Outcome } from '../failures/outcome';
import type { FailureSimulator } from '../failures/simulator';
import { pack } from '../placement/packing';
import { placementProblem, type PlacementProblem } from '../failures/placement-problem';
import type { Progress } from '../progress';
import { ApplicationLosses, type ApplicationLoss } from '../tolerance/application-losses';
import { checkNodeFailures } from '../tolerance/node-failures';
import { hasOvercommittedNode, snapshotBefore, waitingGroups } from '../tolerance/shortage';
import { rolesKeptOffline, strictRulesOf } from './affinity/strict-rules';

/** After these faults the groups do not fit, however they are placed. */
export interface MemoryShortfall {
  readonly counterexample: Outcome;
  /** Groups that find no node. */
  readonly left: readonly Group[];
  /** Memory that is needed, that is free on all nodes, and on the one with the most, MB. */
  readonly neededMb: number;
  readonly freeMb: number;
  readonly largestMb: number;
  /** Number of nodes that are up and could take one of the groups. */
  readonly nodeCount: number;
  /** Some nodes are not counted, because none of the groups can run there. */
  readonly isRestricted: boolean;
}

/** After these faults there is memory for every group, but enforced anti-affinity keeps some offline. */
interface AntiAffinityConflict {
  readonly counterexample: Outcome;
  readonly keptApart: readonly Group[];
}

/** The node failures that a cluster does not survive although `tolerates` says that it should. */
export interface ToleranceFailures {
  readonly shortfalls: MemoryShortfall[];
  readonly conflicts: AntiAffinityConflict[];
  /** Failures after which the groups would fit, but the placement policy does not find a placement. */
  readonly misses: Outcome[];
  /** Failures with another cause than missing memory. */
  readonly others: Outcome[];
  /** Applications that stay down after failures that are survived. */
  readonly applicationLosses: readonly ApplicationLoss[];
  /** False if some combinations were skipped. */
  readonly isComplete: boolean;
  /** A node has too little memory for the groups that start on it, so no failure was simulated. */
  readonly isOvercommitted: boolean;
}

function shortfallOf(
  counterexample: Outcome,
  { unplaced, places }: PlacementProblem,
  left: readonly Group[],
): MemoryShortfall {
  const able = new Set(unplaced.flatMap((item) => item.places));
  const free = places.filter((_, position) => able.has(position)).map(({ freeMb }) => Math.max(freeMb, 0));
  // Groups of high priority preempt others, so only the run shows which groups are left without a node.
  const simulated = counterexample.lost.flatMap(({ service, why }) => (why === 'memory' ? (service.group ?? []) : []));
  return {
    counterexample,
    left: simulated.length > 0 ? [...new Set(simulated)] : left,
    neededMb: unplaced.reduce((sum, { needsMb }) => sum + needsMb, 0),
    freeMb: free.reduce((sum, one) => sum + one, 0),
    largestMb: Math.max(0, ...free),
    nodeCount: able.size,
    isRestricted: free.length < places.length,
  };
}

function classify(simulator: FailureSimulator, counterexample: Outcome, found: ToleranceFailures): void {
  const { cluster } = simulator;
  const { faults, lost } = counterexample;
  const snapshot = snapshotBefore(simulator, counterexample);
  const withoutDevice = new Set(lost.filter(({ why }) => why === 'no_device').map(({ service }) => service.group));
  // Other rules report a group that cannot fail over or finds no device, or whose declared owner is up and too small.
  const isConcerned = (group: Group): boolean =>
    faults.length > 0
      ? snapshot.reachOf(group).nodes.length > 1 && group.values.failover_threshold !== 0 && !withoutDevice.has(group)
      : (cluster.nodes.get(group.values.owner?.key)?.values.state ?? 'down') === 'down' &&
        lost.some(({ service, why }) => service.group === group && why === 'memory');
  const problemWith = (affinity: boolean): PlacementProblem => {
    const waiting = waitingGroups(simulator);
    const { unplaced, places } = placementProblem(snapshot, faults, { affinity, files: false, waiting });
    return { unplaced: unplaced.filter(({ group }) => isConcerned(group)), places };
  };
  const problem = problemWith(true);
  const { fits, left } = pack(problem.unplaced, problem.places);
  const groups = left.map(({ group }) => group);
  const bare = fits === false ? problemWith(false) : undefined;
  const fitsWithoutAffinity = bare && pack(bare.unplaced, bare.places).fits;
  const isMissed = ({ service: { group, machine }, why }: Loss) =>
    (why === 'memory' || why === 'threshold') && group && machine && isConcerned(group);
  const missed = new Set(lost.filter(isMissed).map(({ service }) => service));
  // The packing knows neither fault domains nor roles without virtual machines.
  const keptByRule = rolesKeptOffline(counterexample).filter((group) => strictRulesOf(cluster, [group]).length > 0);
  if (fitsWithoutAffinity === false) found.shortfalls.push(shortfallOf(counterexample, problem, groups));
  else if (keptByRule.length > 0) found.conflicts.push({ counterexample, keptApart: keptByRule });
  else if (fitsWithoutAffinity === true) found.conflicts.push({ counterexample, keptApart: groups });
  else if (fits === true && missed.size > 0)
    found.misses.push(narrowOutcome(counterexample, (service) => missed.has(service)));
  else found.others.push(counterexample);
}

/** Checks the claim of `tolerates`. */
export function* checkTolerance(simulator: FailureSimulator): Generator<Progress, ToleranceFailures, undefined> {
  const { cluster, services, atRest } = simulator;
  // capacity/node-overcommitted comes first: its fix changes the placement.
  const isOvercommitted = hasOvercommittedNode(simulator);
  const applications = cluster.applications.all.length > 0 ? new ApplicationLosses(cluster) : undefined;
  const { counterexamples, isComplete } =
    isFatal(atRest) || services.length === 0 || cluster.tolerates < 1 || isOvercommitted
      ? { counterexamples: [atRest].filter(isFatal), isComplete: true }
      : yield* checkNodeFailures(simulator, cluster.tolerates, Infinity, applications);
  const found: ToleranceFailures = {
    shortfalls: [],
    conflicts: [],
    misses: [],
    others: [],
    applicationLosses: applications?.found ?? [],
    isComplete,
    isOvercommitted,
  };
  for (const [done, counterexample] of counterexamples.entries()) {
    yield { done, total: counterexamples.length };
    classify(simulator, counterexample, found);
  }
  return found;
}

/** Checks whether the cluster survived all node failures that were simulated. */
export function isTolerant({ shortfalls, conflicts, misses, others }: ToleranceFailures): boolean {
  return shortfalls.length + conflicts.length + misses.length + others.length === 0;
}

/** An outage after node failures is an error if the design states that it tolerates them. */
export function severityOfNodeLoss(cluster: Cluster): Severity {
  return statesTolerance(cluster) ? 'error' : 'warning';
}

/** An outage without a failure is always an error. */
export function severityOfOutage(cluster: Cluster, { faults }: Pick<Outcome, 'faults'>): Severity {
  return faults.length === 0 ? 'error' : severityOfNodeLoss(cluster);
}

/** Returns the place of `tolerates`, or the header of the cluster if it is not set. */
export function toleratesPlace({ settings }: Cluster): Place | undefined {
  if (!settings) return undefined;
  return attributeIn(settings.block, 'tolerates') ? writtenValueOf(settings, 'tolerates') : blockHeaderOf(settings);
}

/** Returns `2 other failures are not survived either.`, or an empty text if there are none. */
export function describeOtherCombinations(count: number): string {
  if (count === 0) return '';
  return `${countOf(count, 'other failure is', 'other failures are')} not survived either.`;
}
