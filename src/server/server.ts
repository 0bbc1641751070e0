import {
  TextDocumentSyncKind,
  type ClientCapabilities,
  type Connection,
  type InitializeResult,
} from 'vscode-languageserver';
import { isRecord } from '../protocol/parse';
import { methods, type ServerOptions } from '../protocol/server';
import type { DebugEndParams, DebugMessageParams } from '../protocol/simulation';
import { createBoundary, traceOf } from './errors';
import { createDiagrams } from './features/diagram/diagram';
import { registerMoveVerification } from './features/moves';
import { createSingleFaults } from './features/overview';
import { createScenarios, registerScenarios } from './features/scenarios';
import { createSimulations } from './features/simulation/sessions';
import { createTraces } from './features/simulation/traces';
import { createWarming } from './features/simulation/warm-up';
import { registerToleranceVerification } from './features/tolerance';
import { inlineInterchange, type InterchangeWork } from './interchange/work';
import type { LayoutEngine } from '../diagram/layout/engine';
import { inTurn } from './jobs/scheduling';
import { inlineLate } from './late/inline';
import type { LateService } from './late/late';
import { withLateFindings } from './late/workspace';
import { answerRefused, foldersOf, watchFiles } from './lifecycle';
import type { VerdictOf } from './lsp/code-lens';
import {
  answerDiagnostics,
  diagnosticSupport,
  notifyChangedFiles,
  pullsDiagnostics,
  pushDiagnostics,
  refreshShown,
} from './lsp/diagnostics';
import { editingCapabilities, featureCapabilities, registerEditing, registerFeatures } from './lsp/register';
import { registerOwnRequests, type RequestTask } from './own-requests';
import { withPersonalRules } from './personal/workspace';
import { inlineTrials } from './scenarios/inline';
import type { TrialService } from './scenarios/trials';
import { inlineVerification } from './verification/inline';
import type { VerificationService } from './verification/service';
import { clientFiles, type FileReader } from './workspace/files';
import { clientSettings } from './workspace/settings';
import { createWorkspace } from './workspace/workspace';

const diagnosticProvider = { identifier: 'hacluster', interFileDependencies: true, workspaceDiagnostics: false };

/**
 * Returns the server capabilities. Diagnostics are either requested by the client or sent by the server, never both,
 * because editors would show them twice.
 */
function resultFor(client: ClientCapabilities): InitializeResult {
  return {
    capabilities: {
      textDocumentSync: { openClose: true, change: TextDocumentSyncKind.Incremental, save: true },
      workspace: { workspaceFolders: { supported: true, changeNotifications: true } },
      ...(pullsDiagnostics(client) && { diagnosticProvider }),
      ...editingCapabilities,
      ...featureCapabilities,
    },
  };
}

function uriOf(about: RequestTask): string {
  if ('session' in about) return about.session;
  return 'uri' in about ? about.uri : about.textDocument.uri;
}

function optionsOf(given: unknown): ServerOptions {
  if (!isRecord(given)) return {};
  const { knowsMethods, rulePages } = given;
  return { knowsMethods: knowsMethods === true, ...(typeof rulePages === 'string' && { rulePages }) };
}

/**
 * Serves an editor until the connection ends. The connection can use pipes, a process channel or a web worker. `files`
 * creates the file reader from the one that reads through the editor.
 */
export function serve(
  connection: Connection,
  layout: LayoutEngine,
  files: (ofClient: FileReader) => FileReader = (ofClient) => ofClient,
  late: LateService = inlineLate(),
  trials: TrialService = inlineTrials(),
  verification: VerificationService = inlineVerification(),
  interchangeWork: InterchangeWork = inlineInterchange,
): void {
  const log = connection.console;
  let client: ClientCapabilities = {};
  let options: ServerOptions = {};
  const settings = clientSettings(connection, () => client);
  const reader = files(clientFiles(connection, () => options.knowsMethods === true));
  const judged = withLateFindings(createWorkspace(reader), late, (error) => {
    log.error(`Findings that take runs of the simulation: ${traceOf(error)}`);
  });
  const workspace = withPersonalRules(judged.workspace, settings);
  const traces = createTraces(workspace, reader);
  const simulations = createSimulations(
    workspace,
    {
      message: (params) => void connection.sendNotification(methods.debugMessage, params),
      moment: (params) => void connection.sendNotification(methods.moment, params),
    },
    log,
    (uri, design) => traces.runOf(uri, design),
  );
  const diagrams = createDiagrams(
    workspace,
    simulations,
    layout,
    (uri) => {
      void connection.sendNotification(methods.designChanged, { uris: [uri] });
    },
    log,
  );
  const warming = createWarming(
    workspace,
    () => options.knowsMethods === true,
    (error) => {
      log.error(`Warming a design: ${traceOf(error)}`);
    },
  );

  const boundary = createBoundary<RequestTask>(log, (about) => {
    const uri = uriOf(about);
    return `${uri}, version ${workspace.get(uri)?.version ?? 'not open'}`;
  });

  connection.onInitialize((params) => {
    client = params.capabilities;
    options = optionsOf(params.initializationOptions);
    workspace.setFolders(foldersOf(params));
    const pulls = pullsDiagnostics(client);
    if (!pulls || client.textDocument?.diagnostic?.relatedDocumentSupport !== true) {
      pushDiagnostics(connection, workspace, pulls ? 'closed parts' : 'all files', () =>
        diagnosticSupport(client, options),
      );
    }
    if (options.knowsMethods) notifyChangedFiles(connection, workspace);
    refreshShown(connection, workspace, client);
    return resultFor(client);
  });
  const watch = watchFiles(connection, workspace, () => client);
  connection.onInitialized(() => {
    watch();
    settings.begin();
  });
  answerDiagnostics(
    connection,
    workspace,
    boundary,
    () => client,
    () => diagnosticSupport(client, options),
  );

  registerEditing({ connection, boundary, workspace, client: () => client, options: () => options });
  const scenarios = createScenarios(workspace, reader, trials);
  const verdictOf: VerdictOf = (document, name) => scenarios.verdictOf(document, name);
  registerFeatures({ connection, workspace, boundary, client: () => client, options: () => options, verdictOf });
  registerScenarios({ connection, workspace, scenarios, boundary, client: () => client, options: () => options });

  const verifying = { connection, workspace, service: verification, boundary };
  const moves = registerMoveVerification(verifying);
  const tolerance = registerToleranceVerification(verifying);
  const singleFaults = createSingleFaults(workspace, verification);
  registerOwnRequests({
    connection,
    boundary,
    workspace,
    simulations,
    diagrams,
    singleFaults,
    traces,
    warming,
    layout,
    interchangeWork,
  });
  const simulate = inTurn(
    () => workspace.allReady(),
    (error) => {
      log.error(`A message of a simulation: ${traceOf(error)}`);
    },
  );
  connection.onNotification(methods.debugMessage, (params: DebugMessageParams) => {
    simulate(() => {
      simulations.handle(params);
    });
  });
  connection.onNotification(methods.debugEnd, (params: DebugEndParams) => {
    simulate(() => {
      simulations.end(params);
    });
  });
  connection.onShutdown(() => {
    judged.dispose();
    scenarios.dispose();
    warming.dispose();
    moves.dispose();
    tolerance.dispose();
    singleFaults.dispose();
    simulations.dispose();
  });

  answerRefused(connection);
  workspace.documents.listen(connection);
  connection.listen();
}
