/** Finds nodes for the roles that have to move, by their memory and their enforced anti-affinity. */
import type { ClusterNode, Group } from '../../model/elements';
import { sumBy } from '../../util/arrays';
import type { MemoryMove } from './measures';

/** A role with virtual machines that should keep running. */
export interface Candidate {
  readonly group: Group;
  readonly mb: number;
  readonly home: ClusterNode;
  readonly hasToMove: boolean;
  /** The remaining nodes that it can run on. */
  readonly nodes: readonly ClusterNode[];
  /** Those of them whose processors need no restart. */
  readonly liveNodes: readonly ClusterNode[];
  /** Its enforced anti-affinity classes. */
  readonly classes: readonly string[];
  /** Whether it has any anti-affinity class. To free memory, other roles move first. */
  readonly prefersApart: boolean;
}

/** The memory of each remaining node for roles, MB. */
export type Capacities = ReadonlyMap<ClusterNode, number>;

/** The roles on the remaining nodes, and the moves that have brought them there, in an order in which each fits. */
export class Packing {
  readonly moves: MemoryMove[] = [];
  readonly #freeMb: Map<ClusterNode, number>;
  readonly #roles: ReadonlyMap<ClusterNode, Set<Candidate>>;

  constructor(capacities: Capacities, staying: readonly Candidate[]) {
    this.#freeMb = new Map(capacities);
    this.#roles = new Map([...capacities.keys()].map((node) => [node, new Set<Candidate>()]));
    for (const candidate of staying) this.#transfer(candidate, undefined, candidate.home);
  }

  freeOn(node: ClusterNode): number {
    return this.#freeMb.get(node) ?? 0;
  }

  rolesOn(node: ClusterNode): readonly Candidate[] {
    return [...(this.#roles.get(node) ?? [])];
  }

  /** Returns the other nodes that a role fits on: first those that need no restart, and then the fullest. */
  targetsOf({ mb, home, nodes, liveNodes, classes }: Candidate): readonly ClusterNode[] {
    const hasRival = (node: ClusterNode): boolean =>
      classes.length > 0 && this.rolesOn(node).some((other) => other.classes.some((name) => classes.includes(name)));
    return nodes
      .filter((node) => node !== home && this.freeOn(node) >= mb && !hasRival(node))
      .toSorted(
        (left, right) =>
          Number(liveNodes.includes(right)) - Number(liveNodes.includes(left)) ||
          this.freeOn(left) - this.freeOn(right),
      );
  }

  move(candidate: Candidate, to: ClusterNode): void {
    this.#transfer(candidate, candidate.home, to);
    this.moves.push({ group: candidate.group, from: candidate.home, to });
  }

  /** Undoes the last move, which is that of this role. */
  undo(candidate: Candidate): void {
    this.#transfer(candidate, this.moves.pop()?.to, candidate.home);
  }

  #transfer(candidate: Candidate, from: ClusterNode | undefined, to: ClusterNode): void {
    if (from && this.#roles.get(from)?.delete(candidate)) this.#freeMb.set(from, this.freeOn(from) + candidate.mb);
    if (this.#roles.get(to)?.add(candidate)) this.#freeMb.set(to, this.freeOn(to) - candidate.mb);
  }
}

/** Those with the fewest nodes come first, and then the largest. */
function hardestFirst(left: Candidate, right: Candidate): number {
  return left.nodes.length - right.nodes.length || right.mb - left.mb;
}

/** Other targets than the first are tried for so many roles, with so many moves in a search, of which `extraMoves` only free memory. */
const searchLimits = { roles: 24, moves: 5000, extraMoves: 3 } as const;

/** Tries the targets of each role in turn, until all have one. */
function search(packing: Packing, moving: readonly Candidate[], budget: { moves: number }): boolean {
  const [next, ...others] = moving;
  if (!next) return true;
  for (const to of packing.targetsOf(next)) {
    if ((budget.moves -= 1) < 0) return false;
    packing.move(next, to);
    if (search(packing, others, budget)) return true;
    packing.undo(next);
  }
  return false;
}

/** Like `search`, after exactly `extraMoves` roles of the remaining nodes have moved. */
function searchAfterMoves(
  packing: Packing,
  roles: Readonly<Record<'staying' | 'moving', readonly Candidate[]>>,
  extraMoves: number,
  budget: { moves: number },
): boolean {
  if (extraMoves === 0) return search(packing, roles.moving, budget);
  for (const candidate of roles.staying) {
    const staying = roles.staying.filter((other) => other !== candidate);
    for (const to of packing.targetsOf(candidate)) {
      if ((budget.moves -= 1) < 0) return false;
      packing.move(candidate, to);
      if (searchAfterMoves(packing, { ...roles, staying }, extraMoves - 1, budget)) return true;
      packing.undo(candidate);
    }
  }
  return false;
}

/** Moves roles of a remaining node to the others until a role fits there, the smallest first. */
function freeMemoryFor(packing: Packing, candidate: Candidate, node: ClusterNode): boolean {
  const moved: Candidate[] = [];
  const own = packing.rolesOn(node).filter(({ home }) => home === node);
  for (const other of own.toSorted((left, right) => left.mb - right.mb)) {
    const [to] = packing.targetsOf(other);
    if (!to) continue;
    packing.move(other, to);
    moved.push(other);
    if (packing.targetsOf(candidate).length > 0) return true;
  }
  for (const other of moved.toReversed()) packing.undo(other);
  return false;
}

/** Gives each role the fullest node that it fits on. */
function packInOrder(packing: Packing, moving: readonly Candidate[], mayMoveOthers: boolean): boolean {
  return moving.every((candidate) => {
    if (mayMoveOthers && packing.targetsOf(candidate).length === 0) {
      const emptiestFirst = candidate.nodes.toSorted((left, right) => packing.freeOn(right) - packing.freeOn(left));
      emptiestFirst.some((node) => freeMemoryFor(packing, candidate, node));
    }
    const [to] = packing.targetsOf(candidate);
    if (to) packing.move(candidate, to);
    return to !== undefined;
  });
}

/** Returns undefined if no way is found. Roles of the remaining nodes only move if the others do not fit otherwise. */
export function pack(capacities: Capacities, candidates: readonly Candidate[]): Packing | undefined {
  if (sumBy(candidates, ({ mb }) => mb) > sumBy([...capacities.values()], (mb) => mb)) return undefined;
  const staying = candidates
    .filter(({ hasToMove }) => !hasToMove)
    .toSorted((left, right) => Number(left.prefersApart) - Number(right.prefersApart));
  const moving = candidates.filter(({ hasToMove }) => hasToMove).toSorted(hardestFirst);
  const attempt = (fills: (packing: Packing) => boolean): Packing | undefined => {
    const packing = new Packing(capacities, staying);
    return fills(packing) ? packing : undefined;
  };
  const inOrder = (mayMoveOthers: boolean) => attempt((packing) => packInOrder(packing, moving, mayMoveOthers));
  if (moving.length > searchLimits.roles) return inOrder(false) ?? inOrder(true);
  for (let extraMoves = 0; extraMoves <= searchLimits.extraMoves; extraMoves += 1) {
    const budget = { moves: searchLimits.moves };
    const found = attempt((packing) => searchAfterMoves(packing, { staying, moving }, extraMoves, budget));
    if (found) return found;
  }
  return inOrder(true);
}
