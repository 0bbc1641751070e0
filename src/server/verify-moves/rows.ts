import { movableGroups, planMoves } from '../../analysis/moves/moves';
import type { MovePlan } from '../../analysis/moves/moves';
import type { Cluster } from '../../model/cluster';
import type { Group } from '../../model/elements';
import type { MoveProgress } from '../../protocol/moves';
import { letterOf } from './verdicts';

/** Rows of a table that are complete. */
export interface TriedRows {
  readonly first: number;
  readonly rows: readonly string[];
  readonly progress: MoveProgress;
}

/** Cells between two turns for others: what is alike costs nothing, but there may be half a million of it. */
const cellsAtOnce = 256;

/** The letters of a row before its moves are tried: where the group is, and which nodes may not own it. */
function blankRow(cluster: Cluster, { homes }: MovePlan, group: Group): string[] {
  return cluster.nodes.all.map(({ key }) => letterOf(homes.get(group.key) === key ? 'here' : 'barred'));
}

/**
 * Tries the moves of a design, and gives the rows of its table as they are complete, in their order: some at a time, or none for
 * a turn of somebody else.
 */
export function* rowsInTurn(cluster: Cluster): Generator<TriedRows, void, undefined> {
  const plan = planMoves(cluster);
  const columns = new Map(cluster.nodes.all.map(({ key }, column) => [key, column]));
  const groups = movableGroups(cluster);
  let [done, run, failed, failedRows] = [0, 0, 0, 0];
  let row = 0;
  let first = 0;
  let complete: string[] = [];
  let current = groups[0] ? blankRow(cluster, plan, groups[0]) : [];
  let isFailed = false;

  const endRow = (): void => {
    complete.push(current.join(''));
    row += 1;
    isFailed = false;
    const next = groups[row];
    if (next) current = blankRow(cluster, plan, next);
  };
  const taken = (): TriedRows => {
    const rows = complete;
    const from = first;
    complete = [];
    first = row;
    return { first: from, rows, progress: { done, total: plan.total, run, failed, failedRows } };
  };

  for (const { group, to, why, isRun } of plan.each()) {
    while (groups[row] !== group) endRow();
    current[columns.get(to.key) ?? -1] = letterOf(why ?? 'starts');
    done += 1;
    if (isRun) run += 1;
    if (why !== undefined) {
      failed += 1;
      if (!isFailed) failedRows += 1;
      isFailed = true;
    }
    if (isRun || done % cellsAtOnce === 0) yield taken();
  }
  while (row < groups.length) endRow();
  yield taken();
}
