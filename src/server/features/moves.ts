/** Answers the page *Verify Moves*, and sends it rows while the moves are simulated. */

import { movableGroups } from '../../analysis/moves/moves';
import type { ClusterNode, Group } from '../../model/elements';
import {
  moveResultLetter,
  moveDetails,
  emptyMoveTable,
  verdictOnMoves,
  type FinishedMoveRows,
} from '../../presentation/moves';
import {
  movesOutdatedNotification,
  moveDetailsRequest,
  verifyMovesRequest,
  stopMovesNotification,
  movesTriedNotification,
  type VerifyMovesResult,
  type MoveProgress,
  type MovesTriedParams,
} from '../../protocol/moves';
import type { ServerContext } from '../requests';
import { createTableJobs } from './table-jobs';

interface MoveResults {
  readonly groups: readonly Group[];
  readonly nodes: readonly ClusterNode[];
  /** The finished rows, with one letter for each node. */
  readonly rows: string[];
}

const noProgress: MoveProgress = { done: 0, total: 0, run: 0, failed: 0, failedRows: 0 };

export function serveMoves(context: ServerContext): void {
  const { requests } = context;
  const tables = createTableJobs<MoveResults>(context, (params) => requests.notify(movesOutdatedNotification, params));

  requests.handle(verifyMovesRequest, 'The moves of a design', async ({ uri }): Promise<VerifyMovesResult> => {
    const job = await tables.create(uri, ({ design: { cluster } }) => ({
      groups: movableGroups(cluster),
      nodes: cluster.nodes.all,
      rows: [],
    }));
    if ('kind' in job) return job;
    const { id, analysis, results } = job;
    let progress = noProgress;
    const send = (rows: readonly string[], state: MovesTriedParams['state']): void => {
      const first = results.rows.length;
      for (const row of rows) results.rows.push(row);
      if (state === 'done') progress = { ...progress, verdict: verdictOnMoves(analysis.design.cluster, progress) };
      requests.notify(movesTriedNotification, { id, first, rows, progress, state });
    };
    const onProgress = (parts: readonly FinishedMoveRows[]): void => {
      progress = parts.at(-1)?.progress ?? progress;
      const rows = parts.flatMap((part) => part.rows);
      send(rows, 'working');
    };
    tables.run(job, 'moves', { design: analysis.design }, onProgress, (state) => send([], state));
    return { kind: 'table', table: emptyMoveTable(analysis.design.cluster, id) };
  });

  requests.handle(moveDetailsRequest, 'A move', ({ id, row, column }) => {
    const job = tables.get(id);
    const [group, node] = [job?.results.groups[row], job?.results.nodes[column]];
    if (!job || !group || !node) return null;
    const isHere = job.results.rows[row]?.[column] === moveResultLetter('here');
    return moveDetails(job.analysis.design.cluster, { group, node, isHere }, job.lineOf);
  });

  requests.on(stopMovesNotification, tables.stop);
}
