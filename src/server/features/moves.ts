import type { Connection } from 'vscode-languageserver';
import { movableGroups } from '../../analysis/moves/moves';
import type { ClusterNode, Group } from '../../model/elements';
import { letterOf, moveDetails, tableOf } from '../../presentation/moves';
import type { StopParams } from '../../protocol/jobs';
import type {
  MoveDetailsParams,
  MoveDetailsResult,
  MoveProgress,
  MovesTriedParams,
  VerifyMovesParams,
  VerifyMovesResult,
} from '../../protocol/moves';
import { methods } from '../../protocol/server';
import type { ErrorBoundary, Log } from '../errors';
import { createTableJobs } from '../jobs/table-jobs';
import type { VerificationService } from '../verification/service';
import type { Workspace } from '../workspace/workspace';

/** What the page of *Verify Moves* asks. */
export interface MoveVerification {
  begin(params: VerifyMovesParams): Promise<VerifyMovesResult>;
  stop(params: StopParams): void;
  details(params: MoveDetailsParams): MoveDetailsResult;
  dispose(): void;
}

/** A table that is looked at. */
interface Watched {
  readonly groups: readonly Group[];
  readonly nodes: readonly ClusterNode[];
  /** Letters of the rows that have come. */
  readonly rows: string[];
}

const nothingYet: MoveProgress = { done: 0, total: 0, run: 0, failed: 0, failedRows: 0 };

/** Receives the results of tables. */
export interface MoveListener {
  readonly tried: (params: MovesTriedParams) => void;
  readonly outdated: (id: number) => void;
}

/** Tables of designs as they are when they are begun. `listener` hears of rows as they are complete. */
export function createMoveVerification(
  workspace: Workspace,
  service: VerificationService,
  listener: MoveListener,
  log: Log,
): MoveVerification {
  const tables = createTableJobs<Watched>(workspace, service, listener.outdated, log);
  return {
    begin: async ({ uri }) => {
      const begun = await tables.begin(uri, ({ design: { cluster } }) => ({
        groups: movableGroups(cluster),
        nodes: cluster.nodes.all,
        rows: [],
      }));
      if ('kind' in begun) return begun;
      const { id, analysis, results } = begun;
      let progress = nothingYet;
      const { rows } = results;
      const onProgress = (tried: readonly string[], state: MovesTriedParams['state']): void => {
        const first = rows.length;
        for (const row of tried) rows.push(row);
        listener.tried({ id, first, rows: tried, progress, state });
      };
      tables.run(
        begun,
        { name: 'moves', request: null },
        (parts) => {
          progress = parts.at(-1)?.progress ?? progress;
          onProgress(
            parts.flatMap((part) => part.rows),
            'working',
          );
        },
        (state) => {
          onProgress([], state);
        },
      );
      return { kind: 'table', table: tableOf(analysis.design.cluster, id) };
    },
    stop: tables.stop,
    details: ({ id, row, column }) => {
      const begun = tables.get(id);
      const [group, node] = [begun?.results.groups[row], begun?.results.nodes[column]];
      if (!begun || !group || !node) return null;
      const isHere = begun.results.rows[row]?.[column] === letterOf('here');
      return moveDetails(begun.analysis.design.cluster, { group, node, isHere }, begun.lineOf);
    },
    dispose: tables.dispose,
  };
}

/** Everything the answers about moves are made with. */
export interface MoveServices {
  readonly connection: Connection;
  readonly workspace: Workspace;
  readonly service: VerificationService;
  readonly boundary: ErrorBoundary<{ readonly uri: string }>;
}

/** Answers the page of *Verify Moves*, and sends it rows while moves are tried. */
export function registerMoveVerification({ connection, workspace, service, boundary }: MoveServices): MoveVerification {
  const moves = createMoveVerification(
    workspace,
    service,
    {
      tried: (params) => void connection.sendNotification(methods.movesTried, params),
      outdated: (id) => void connection.sendNotification(methods.movesOutdated, { id }),
    },
    connection.console,
  );
  connection.onRequest(
    methods.verifyMoves,
    boundary.orFail('The moves of a design', (params: VerifyMovesParams) => moves.begin(params)),
  );
  const details = boundary.orFail(
    'A move',
    ({ params }: { readonly uri: string; readonly params: MoveDetailsParams }) => moves.details(params),
  );
  connection.onRequest(methods.moveDetails, (params: MoveDetailsParams) =>
    details({ uri: 'a table of moves', params }),
  );
  connection.onNotification(methods.stopMoves, (params: StopParams) => {
    moves.stop(params);
  });
  return moves;
}
