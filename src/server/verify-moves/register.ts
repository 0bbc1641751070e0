import type { Connection } from 'vscode-languageserver';
import type { MoveDetailsParams, VerifyMovesParams } from '../../protocol/moves';
import { methods } from '../../protocol/server';
import type { StopParams } from '../../protocol/verification';
import type { ErrorBoundary } from '../boundary';
import type { Workspace } from '../workspace';
import { createMoveVerification } from './service';
import type { MoveVerification } from './service';
import type { VerificationService } from '../verification/service';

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
