import { movableGroups } from '../../analysis/moves/moves';
import type { ClusterNode, Group } from '../../model/elements';
import type {
  MoveDetailsParams,
  MoveDetailsResult,
  MoveProgress,
  MovesTriedParams,
  VerifyMovesParams,
  VerifyMovesResult,
} from '../../protocol/moves';
import type { StopParams } from '../../protocol/verification';
import type { Log } from '../boundary';
import { createTableJobs } from '../verification/begun';
import type { VerificationService } from '../verification/service';
import type { Workspace } from '../workspace';
import { moveDetails } from './details';
import { tableOf } from './table';
import { letterOf } from './verdicts';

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
