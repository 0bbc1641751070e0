/** Checks simultaneous node failures with a limit on the work, for findings and reports that must not take minutes. */
import { possibleFaults, type Fault } from '../failures/faults';
import type { Outcome } from '../failures/outcome';
import type { FailureSimulator } from '../failures/simulator';
import { groupMemoryMb } from '../placement/snapshot';
import type { Progress } from '../progress';
import type { ApplicationLosses } from './application-losses';
import { snapshotBefore } from './shortage';
import { checkSets, counterexampleOf } from './verify';

/** The result of a search within the limits. */
export interface NodeTolerance {
  /** The smallest first, then in the order of the nodes. */
  readonly counterexamples: readonly Outcome[];
  /** Whether every combination was decided. Single nodes always are. */
  readonly isComplete: boolean;
}

/** Limits on combinations, runs, and the groups that all runs move. Chosen so that a search takes a few seconds. */
const limits = { sets: 50_000, runs: 1000, movedGroups: 20_000 } as const;

/** Returns the faults of the nodes, those with the most memory in use first: their failure is the least likely to be survived. */
function heaviestFirst(simulator: FailureSimulator): readonly Fault[] {
  const { nodes } = snapshotBefore(simulator, { isAfterSettling: false });
  const loads = new Map(
    nodes.map(({ node, groups }) => [node.key, groups.reduce((mb, one) => mb + groupMemoryMb(one), 0)]),
  );
  const load = ({ key }: Fault): number => loads.get(key) ?? 0;
  return possibleFaults(simulator.cluster, ['node']).toSorted((one, other) => load(other) - load(one));
}

/** Looks for sets of at most `failures` nodes whose failure is not survived, until it has found `enough` of them. */
export function* checkNodeFailures(
  simulator: FailureSimulator,
  failures: number,
  enough = Infinity,
  applications?: ApplicationLosses,
): Generator<Progress, NodeTolerance, undefined> {
  const { nodes, groups } = simulator.cluster;
  const faults = heaviestFirst(simulator);
  const maxRuns = Math.min(limits.runs, (limits.movedGroups * nodes.all.length) / (failures * groups.all.length));
  const found: Outcome[] = [];
  let [done, isComplete] = [0, true];
  // The proof passes over services that are not protected, but an application can need them.
  const provesNodes = !applications || simulator.services.every(({ unprotected }) => unprotected === undefined);
  for (const { result } of checkSets(simulator, faults, failures, { provesNodes, maxRuns }, applications)) {
    if (typeof result === 'object') found.push(result);
    done += 1;
    if (result === 'skipped' || done > limits.sets) isComplete = false;
    if (found.length >= enough || done > limits.sets) break;
    yield { done: Math.min(done, faults.length), total: faults.length };
  }
  const heaviest = isComplete || found.length > 0 ? undefined : simulator.fail(faults.slice(0, failures));
  const last = heaviest && counterexampleOf(heaviest);
  if (typeof last === 'object') found.push(last);
  const positionOf = ({ key }: Fault): number => nodes.all.findIndex((node) => node.key === key);
  const byPosition = (one: Fault, other: Fault): number => positionOf(one) - positionOf(other);
  const compare = ({ faults: one }: Outcome, { faults: other }: Outcome): number =>
    one.length - other.length ||
    (one.map((fault, at) => byPosition(fault, other[at] ?? fault)).find((order) => order !== 0) ?? 0);
  const counterexamples = found.map((one) => ({ ...one, faults: one.faults.toSorted(byPosition) })).sort(compare);
  return { counterexamples, isComplete };
}
