/** Finds what limits the capacity of a design: the first loss that it does not survive. */
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group } from '../../model/elements';
import { machineMb } from '../../model/memory';
import { nodesThatCanTake } from '../../model/owners';
import { createMissingSwitchFinder } from '../../model/virtual-switches';
import type { TimedAction } from '../../run/input';
import { endState } from '../../run/state';
import { countOf } from '../../util/text';
import { faultsKey, possibleFaults, type Fault } from '../failures/faults';
import type { Outcome } from '../failures/outcome';
import type { DownReason } from '../failures/reasons';
import type { Service } from '../failures/services';
import { FailureSimulator, type FailureOutcome } from '../failures/simulator';
import { freeMemoryIn, groupMemoryMb, type FreeMemory } from '../placement/snapshot';
import { inPart, type Progress } from '../progress';
import { findCounterexample, verifyTolerance } from '../tolerance/verify';
import { withChosenHosts } from './chosen-hosts';
import { compareLoss, type WorseLoss } from './location-losses';
import { otherKinds, type Tolerance } from './tolerance';

export interface CapacityLimit {
  /** Empty if a service is down even without a failure. */
  readonly after: readonly Fault[];
  /**
   * The actions with which `simulate` reproduces the loss. They are later than 0 s if the load balancer has to move
   * groups first.
   */
  readonly actions: readonly TimedAction[];
  /** The first service that stays down, and the number of the others. */
  readonly service: Pick<Service, 'kind' | 'name'>;
  readonly others: number;
  readonly why: DownReason;
  /** Memory that its group needs on a node, MB. */
  readonly needsMb: number;
  /** The most free memory on one node at the end, MB; if memory is missing, on one that could take the group. */
  readonly largestFreeMb: number;
  /** The nodes that could take it if they had more free memory; undefined if all remaining ones could. */
  readonly nodes: readonly ClusterNode[] | undefined;
  /** Set if the loss need not be survived, but the service runs after it today. */
  readonly today?: WorseLoss['today'];
}

/**
 * Returns the nodes that could take a group if they had more memory. A node with enough memory was excluded for another
 * reason, such as anti-affinity.
 */
function tooFull(cluster: Cluster, group: Group, free: readonly FreeMemory[]): readonly FreeMemory[] {
  const able = new Set(nodesThatCanTake(cluster, group));
  const unplugged = createMissingSwitchFinder(cluster, cluster.nodes.all)(group);
  return free.filter(({ node, mb }) => mb < groupMemoryMb(group) && able.has(node) && !unplugged.has(node.key));
}

function limitOf(cluster: Cluster, { faults, run, down, whyDown }: FailureOutcome): CapacityLimit | undefined {
  const [service] = down;
  if (!service) return undefined;
  const { kind, name, group, machine } = service;
  const why = whyDown(service);
  const free = freeMemoryIn(cluster, endState(run));
  const full = why === 'memory' && group ? tooFull(cluster, group, free) : free;
  return {
    after: faults,
    actions: run.input.actions,
    service: { kind, name },
    others: down.length - 1,
    why,
    needsMb: group ? groupMemoryMb(group) : machine ? machineMb(machine) : 0,
    largestFreeMb: Math.max(0, ...full.map(({ mb }) => mb)),
    nodes: full.length < free.length ? full.map(({ node }) => node) : undefined,
  };
}

/** Verifies a cluster. Returns undefined if it survives. */
export type LimitFinder = (
  cluster: Cluster,
  simulator?: FailureSimulator,
) => Generator<Progress, CapacityLimit | undefined, undefined>;

/** The few sites and racks come first, because their loss is the harder one. */
function* firstCounterexample(
  simulator: FailureSimulator,
  tolerance: Tolerance,
): Generator<Progress, Outcome | undefined, undefined> {
  const kinds = otherKinds(tolerance);
  const others = yield* verifyTolerance(simulator, { failures: 1, kinds, ordered: false }, true);
  return others.counterexamples[0] ?? (yield* findCounterexample(simulator, tolerance.failures));
}

/**
 * Returns a function that verifies variants of one design. The loss that the
 * last variant did not survive is tried first.
 */
export function createLimitFinder(tolerance: Tolerance): LimitFinder {
  let suspect: readonly Fault[] = [];
  return function* (variant, given) {
    const cluster = given ? variant : withChosenHosts(variant);
    const part = `Failures with ${countOf(cluster.nodes.all.length, 'node')}`;
    const kept = tolerance.kept ?? [];
    yield { part, done: 0, total: cluster.nodes.all.length };
    const simulator = given ?? new FailureSimulator(cluster);
    const possible = new Set(possibleFaults(cluster, tolerance.kinds).map((fault) => faultsKey([fault])));
    const isSuspected = suspect.length > 0 && suspect.every((fault) => possible.has(faultsKey([fault])));
    const known =
      limitOf(cluster, simulator.atRest) ?? (isSuspected ? limitOf(cluster, simulator.fail(suspect)) : undefined);
    if (known) return known;
    for (const [done, loss] of kept.entries()) {
      const worse = yield* compareLoss(simulator, loss, { part, done, total: kept.length });
      const limit = worse && limitOf(cluster, worse.outcome);
      if (limit) return { ...limit, today: worse.today };
    }
    const found = yield* inPart(part, firstCounterexample(simulator, tolerance));
    if (!found) return undefined;
    suspect = found.faults;
    return limitOf(cluster, simulator.evaluate(simulator.run(found.actions), suspect));
  };
}
