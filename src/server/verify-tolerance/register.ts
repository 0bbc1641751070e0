import type { Connection } from 'vscode-languageserver';
import { methods } from '../../protocol/server';
import type { FindToleranceParams, ToleranceDetailsParams, VerifyToleranceParams } from '../../protocol/tolerance';
import type { StopParams } from '../../protocol/verification';
import type { ErrorBoundary } from '../boundary';
import type { VerificationService } from '../verification/service';
import type { Workspace } from '../workspace';
import { createToleranceVerification } from './service';
import type { ToleranceVerification } from './service';

interface ToleranceServices {
  readonly connection: Connection;
  readonly workspace: Workspace;
  readonly service: VerificationService;
  readonly boundary: ErrorBoundary<{ readonly uri: string }>;
}

/** Answers the page of *Verify Failure Tolerance…*, and sends it the table while it is filled. */
export function registerToleranceVerification({
  connection,
  workspace,
  service,
  boundary,
}: ToleranceServices): ToleranceVerification {
  const verification = createToleranceVerification(
    workspace,
    service,
    {
      changed: (table) => void connection.sendNotification(methods.toleranceChanged, { table }),
      outdated: (id) => void connection.sendNotification(methods.toleranceOutdated, { id }),
    },
    connection.console,
  );
  connection.onRequest(
    methods.verifyTolerance,
    boundary.orFail('The failure tolerance of a design', (params: VerifyToleranceParams) => verification.begin(params)),
  );
  const details = boundary.orFail(
    'A failure',
    ({ params }: { readonly uri: string; readonly params: ToleranceDetailsParams }) => verification.details(params),
  );
  connection.onRequest(methods.toleranceDetails, (params: ToleranceDetailsParams) =>
    details({ uri: 'a table of failures', params }),
  );
  connection.onNotification(methods.findTolerance, (params: FindToleranceParams) => {
    verification.find(params);
  });
  connection.onNotification(methods.stopTolerance, (params: StopParams) => {
    verification.stop(params);
  });
  return verification;
}
