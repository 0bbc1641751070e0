import { CodeLensRefreshRequest } from 'vscode-languageserver';
import type { CancellationToken, ClientCapabilities, Connection } from 'vscode-languageserver';
import type { DeclaredParams, RunScenarioParams, ScenariosParams } from '../../protocol/scenarios';
import { methods } from '../../protocol/server';
import type { ServerOptions } from '../../protocol/server';
import { traceOf } from '../boundary';
import type { ErrorBoundary } from '../boundary';
import type { Workspace } from '../workspace';
import type { Scenarios } from './scenarios';

/** Changes and results within this time are reported together. In ms; too short to be noticed. */
const together_ms = 100;

interface OfUri {
  readonly uri: string;
}

/** Dependencies of the request handlers for scenarios. */
export interface ScenarioServices {
  readonly connection: Connection;
  readonly workspace: Workspace;
  readonly scenarios: Scenarios;
  readonly boundary: ErrorBoundary<OfUri>;
  readonly client: () => ClientCapabilities;
  readonly options: () => ServerOptions;
}

/** Returns a function that calls `tell` after a short delay. Further calls during the delay have no effect. */
function debounced(notify: () => Promise<unknown>, report: (error: unknown) => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  return () => {
    timer ??= setTimeout(() => {
      timer = undefined;
      notify().catch(report);
    }, together_ms);
  };
}

/** Answers requests about scenarios, and notifies the client when their lists or results may have changed. */
export function registerScenarios(services: ScenarioServices): void {
  const { connection, workspace, scenarios, boundary, client, options } = services;
  const report = (error: unknown): void => {
    connection.console.error(`Reporting changed scenarios: ${traceOf(error)}`);
  };
  const list = boundary.orFail('The list of scenarios', ({ params }: OfUri & { readonly params: ScenariosParams }) =>
    scenarios.list(params),
  );
  const run = boundary.orFail(
    'The scenario',
    ({ params, token }: OfUri & { readonly params: RunScenarioParams; readonly token: CancellationToken }) =>
      scenarios.run(params, token),
  );
  connection.onRequest(methods.scenarios, (params: ScenariosParams) => list({ uri: 'the workspace', params }));
  connection.onRequest(methods.runScenario, (params: RunScenarioParams, token: CancellationToken) =>
    run({ uri: params.uri, params, token }),
  );
  connection.onRequest(
    methods.declared,
    boundary.orFail('The declarations of a design', (params: DeclaredParams) => scenarios.declared(params)),
  );

  const changed = new Set<string>();
  const notifyChanged = debounced(async () => {
    const uris = [...changed];
    changed.clear();
    await connection.sendNotification(methods.scenariosChanged, { uris });
  }, report);
  workspace.onDidChange(({ uri, cause, others }) => {
    if (options().knowsMethods !== true || cause === 'settings' || cause === 'late findings') return;
    const open = workspace.get(uri);
    const files = open ? workspace.files(open).map(({ file }) => file) : [];
    for (const one of [uri, ...others, ...files]) changed.add(one);
    notifyChanged();
  });
  const refreshLenses = debounced(() => connection.sendRequest(CodeLensRefreshRequest.type), report);
  scenarios.onDidJudge(() => {
    if (client().workspace?.codeLens?.refreshSupport === true) refreshLenses();
  });
}
