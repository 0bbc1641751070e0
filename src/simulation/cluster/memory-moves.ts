/** The live migrations by which an administrator frees memory on one node for a role that waits for it. */
import { sum } from '../../util/arrays';
import { canMoveLive } from '../groups/live-migration';
import { mayMove } from '../groups/moves';
import { newRivalOn, nodesOfRivals, wouldBreakAffinityRule } from '../placement/affinity';
import { inPlacementOrder, neededMb } from '../questions/groups';
import { drawbackOf } from '../questions/networks';
import { takesGroups, uncommittedMb } from '../questions/nodes';
import { candidatesFor, canOwnAndAccess, obstacleBesidesMemory, reachingShares } from '../questions/obstacles';
import type { Engine } from '../state/engine';
import { noNodes, type GroupRun, type NodeRun } from '../state/records';

export interface MoveForMemory {
  readonly kind: 'move group';
  readonly role: string;
  readonly to: string;
  /** The role that needs the memory. */
  readonly waiting: string;
}

interface Move {
  readonly group: GroupRun;
  readonly from: NodeRun;
  readonly to: NodeRun;
}

/** The search ends after this many moves were considered: their combinations grow too fast to try all. */
const maxTries = 20_000;

class MoveSearch {
  /** By node. Memory of a migration in progress counts as free on its source. */
  readonly #freeMb = new Map<NodeRun, number>();
  /** By node, the smallest first: they migrate fastest. */
  readonly #movable = new Map<NodeRun, readonly GroupRun[]>();
  #tries = 0;

  constructor(readonly engine: Engine) {
    for (const node of engine.nodeList.filter(takesGroups)) {
      const groups = [...node.groups];
      const movable = groups.filter((one) => !one.live && !one.move && canMoveLive(engine, one));
      this.#movable.set(
        node,
        movable.sort((one, other) => neededMb(one) - neededMb(other)),
      );
      this.#freeMb.set(node, uncommittedMb(node) + sum(groups.filter(({ live }) => live).map(neededMb)));
    }
  }

  /** Returns the fewest moves after which a node has the memory for a group; undefined if none are found. */
  find(group: GroupRun, maxMoves: number): readonly Move[] | undefined {
    const { engine } = this;
    if (this.#tries > maxTries || neededMb(group) > sum([...this.#freeMb.values()])) return undefined;
    const candidates = candidatesFor(engine, group, nodesOfRivals(engine, group), noNodes);
    const nodes = reachingShares(engine, group, candidates).lackingMemory;
    for (let limit = 0; limit <= maxMoves; limit += 1)
      for (const node of nodes) for (const moves of this.#free(node, neededMb(group), [], limit)) return moves;
    return undefined;
  }

  /** Yields the ways to continue `moves`, up to `limit` in all, after which a node has some free memory. */
  *#free(from: NodeRun, wantedMb: number, moves: readonly Move[], limit: number): Generator<readonly Move[]> {
    const freed = moves.map((one) => neededMb(one.group) * (Number(one.from === from) - Number(one.to === from)));
    const missingMb = wantedMb - (this.#freeMb.get(from) ?? 0) - sum(freed);
    if (missingMb <= 0) yield moves;
    if (missingMb <= 0 || moves.length >= limit) return;
    for (const group of this.#movable.get(from) ?? []) {
      // The first of the remaining moves frees at least its share.
      if (neededMb(group) * (limit - moves.length) < missingMb) continue;
      for (const to of this.#freeMb.keys()) {
        if (++this.#tries > maxTries) return;
        if (to === from) continue;
        const move = { group, from, to };
        for (const before of this.#free(to, neededMb(group), moves, limit - 1))
          if (before.every((one) => one.group !== group) && this.#isHarmless(move))
            yield* this.#free(from, wantedMb, [...before, move], limit);
      }
    }
  }

  #isHarmless({ group, from, to }: Move): boolean {
    const { engine } = this;
    return (
      canOwnAndAccess(engine, group, to) &&
      !obstacleBesidesMemory(engine, group, from, to) &&
      !drawbackOf(engine, group, to) &&
      !newRivalOn(engine, group, to) &&
      !wouldBreakAffinityRule(engine, group, to)
    );
  }
}

/** Returns the first of at most `maxMoves` live migrations that free memory for the most important role that can get some. */
export function nextMoveForMemory(engine: Engine, maxMoves: number): MoveForMemory | undefined {
  const queued = [...engine.queuedGroups].filter((group) => group.queued);
  if (!engine.running || queued.length === 0 || maxMoves === 0) return undefined;
  const search = new MoveSearch(engine);
  for (const waiting of inPlacementOrder(engine, queued)) {
    const [move] = search.find(waiting, maxMoves) ?? [];
    if (!move || !mayMove(engine, move.group, { target: move.to, mode: 'live' })) continue;
    return {
      kind: 'move group',
      role: move.group.subject.name,
      to: move.to.subject.name,
      waiting: waiting.subject.name,
    };
  }
  return undefined;
}
