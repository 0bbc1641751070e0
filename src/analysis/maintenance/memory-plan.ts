/** Decides which roles stop if the remaining nodes lack the memory for all, and where the others fit. The plan simulates that. */
import { antiAffinityClassesOf, enforcedClasses } from '../../model/affinity';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode } from '../../model/elements';
import { machineMb } from '../../model/memory';
import { machinesOf } from '../../model/owners';
import { canContinueOn } from '../../model/processors';
import { priorities } from '../../simulation/rules';
import { distinct, groupBy, sumBy } from '../../util/arrays';
import { groupMemoryMb, type PlacementSnapshot } from '../placement/snapshot';
import { leavingNodes, type Measures, type MemoryMove, type Stop, type StopTarget } from './measures';
import { pack, Packing, type Candidate, type Capacities } from './packing';
import { controllerTargets, targetsNeededBy } from './stop-order';

/** The priorities with which roles claim memory. */
export type Claims = ReadonlyMap<StopTarget, number>;

/** Returns the priority of each role. One that another needs counts as high as that. */
function effectivePriorities(cluster: Cluster, claims: Claims): Claims {
  const found = new Map<StopTarget, number>();
  const raise = (target: StopTarget, priority: number): void => {
    if ((found.get(target) ?? -1) >= priority) return;
    found.set(target, priority);
    for (const needed of targetsNeededBy(cluster, target)) raise(needed, priority);
  };
  for (const [target, priority] of claims) raise(target, priority);
  return found;
}

/** Sorts by who keeps running first: the higher priority, then what need not move, then what others need, then the smaller. */
function inOrderOfClaim(cluster: Cluster, candidates: readonly Candidate[], claims: Claims): readonly Candidate[] {
  const groups = candidates.map(({ group }) => group);
  const own = groups.map((group) => [group, priorities[group.values.priority]] as const);
  const priorityOf = effectivePriorities(cluster, new Map([...own, ...claims]));
  const needed = new Set([
    ...controllerTargets(cluster),
    ...groups.flatMap((group) => targetsNeededBy(cluster, group)),
  ]);
  return candidates.toSorted(
    (left, right) =>
      (priorityOf.get(right.group) ?? 0) - (priorityOf.get(left.group) ?? 0) ||
      Number(left.hasToMove) - Number(right.hasToMove) ||
      Number(needed.has(right.group)) - Number(needed.has(left.group)) ||
      left.mb - right.mb,
  );
}

/** Keeps each candidate that fits beside those before it. Many are tried together, and halved if they do not fit. */
function keepWhatFits(
  capacities: Capacities,
  kept: readonly Candidate[],
  candidates: readonly Candidate[],
): readonly Candidate[] {
  const all = [...kept, ...candidates];
  if (pack(capacities, all)) return all;
  if (candidates.length <= 1) return kept;
  const half = Math.ceil(candidates.length / 2);
  return keepWhatFits(capacities, keepWhatFits(capacities, kept, candidates.slice(0, half)), candidates.slice(half));
}

/** Packs roles so that only the lowest priorities have to restart on other processors. */
function packWithFewRestarts(capacities: Capacities, candidates: readonly Candidate[]): Packing | undefined {
  const priorityOf = ({ group }: Candidate): number => priorities[group.values.priority];
  const hasChoice = ({ nodes, liveNodes }: Candidate): boolean =>
    liveNodes.length > 0 && liveNodes.length < nodes.length;
  const levels = distinct(candidates.filter(hasChoice).map(priorityOf)).toSorted((left, right) => left - right);
  for (const lowestSpared of levels) {
    const spared = candidates.map((candidate) =>
      hasChoice(candidate) && priorityOf(candidate) >= lowestSpared
        ? { ...candidate, nodes: candidate.liveNodes }
        : candidate,
    );
    const packing = pack(capacities, spared);
    if (packing) return packing;
  }
  return pack(capacities, candidates);
}

function stopOf({ group, mb, home, hasToMove, nodes, classes }: Candidate, packing: Packing): Stop {
  const freeOn = (node: ClusterNode): number => Math.max(0, packing.freeOn(node));
  const [best] = nodes.toSorted((left, right) => freeOn(right) - freeOn(left));
  const rival = packing.rolesOn(home).find((other) => other.classes.some((name) => classes.includes(name)));
  if (!hasToMove && rival) return { target: group, why: 'rival', rival: rival.group.name };
  if (!hasToMove || !best) return { target: group, why: 'preempted' };
  return { target: group, why: 'memory', node: best.name, missingMb: Math.max(0, mb - freeOn(best)) };
}

export interface MemoryPlan {
  readonly stops: readonly Stop[];
  /** A target for each role that has to move, and for those that free memory for one. */
  readonly moves: readonly MemoryMove[];
}

/** Plans the memory for the roles that the measures do not stop yet. `claims`: roles that count with another priority than their own. */
export function planMemory(snapshot: PlacementSnapshot, measures: Measures, claims: Claims = new Map()): MemoryPlan {
  const { cluster, reachOf } = snapshot;
  const leaving = leavingNodes(measures);
  const stopped = new Set(measures.stops.map(({ target }) => target));
  const stoppedMachines = groupBy(
    [...stopped].filter((target) => target.kind === 'virtual_machine'),
    ({ values }) => values.host?.key,
  );
  const remaining = snapshot.nodes.filter(({ node }) => node.values.state === 'up' && !leaving.includes(node));
  // A node that has more roles than memory already gets no more, and loses none.
  const capacities = new Map(
    remaining.map(({ node, groups, freeMb }) => [
      node,
      Math.max(0, freeMb) + sumBy(groups, groupMemoryMb) + sumBy(stoppedMachines.get(node.key) ?? [], machineMb),
    ]),
  );
  const classesOf = enforcedClasses(cluster);
  const softClassesOf = antiAffinityClassesOf(cluster);
  const leavingGroups = snapshot.nodes.flatMap(({ node, groups }) => (leaving.includes(node) ? groups : []));
  const highestLeaving = Math.max(0, ...leavingGroups.map(({ values }) => priorities[values.priority]));
  const candidates = snapshot.nodes
    .filter(({ node }) => capacities.has(node) || leaving.includes(node))
    .flatMap(({ node: home, groups }) =>
      groups
        .filter((group) => !stopped.has(group))
        .map((group): Candidate => {
          const nodes = reachOf(group).withFiles.filter((node) => capacities.has(node));
          const hasToMove = leaving.includes(home);
          const liveNodes = nodes.filter((node) => canContinueOn(machinesOf(group), home, node));
          // A role that could stay is only restarted for a higher priority.
          const mayRestart = hasToMove || priorities[group.values.priority] < highestLeaving;
          const mayMove = hasToMove || measures.kinds.has('memory_moves');
          const targets = mayRestart && measures.kinds.has('manual_moves') ? nodes : liveNodes;
          return {
            group,
            mb: groupMemoryMb(group),
            home,
            hasToMove,
            nodes: mayMove ? targets : [],
            liveNodes,
            classes: classesOf(group),
            prefersApart: softClassesOf(group).length > 0,
          };
        }),
    )
    .filter(({ nodes, hasToMove }) => !hasToMove || nodes.length > 0);
  const whole = packWithFewRestarts(capacities, candidates);
  if (whole) return { stops: [], moves: whole.moves };
  const kept = keepWhatFits(capacities, [], inOrderOfClaim(cluster, candidates, claims));
  const packing = packWithFewRestarts(capacities, kept) ?? new Packing(capacities, []);
  const running = new Set(kept);
  const stops = candidates.filter((candidate) => !running.has(candidate));
  return { stops: stops.map((candidate) => stopOf(candidate, packing)), moves: packing.moves };
}
