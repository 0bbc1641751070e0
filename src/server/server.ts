/** The language server: creates the workspace, and registers the standard requests and each feature. */

import {
  TextDocumentSyncKind,
  type ClientCapabilities,
  type Connection,
  type InitializeResult,
} from 'vscode-languageserver';
import type { LayoutEngine } from '../diagram/layout/engine';
import { isRecord } from '../protocol/parse';
import type { ServerOptions } from '../protocol/server';
import { createBoundary } from './errors';
import { serveAssumptions } from './features/assumptions';
import { serveAvailability } from './features/availability';
import { serveBranch } from './features/branch';
import { serveDiagram, serveStarts } from './features/diagram/diagram';
import { serveEffects } from './features/effects/effects';
import { serveFailureHovers } from './features/failure-hovers';
import { serveHighAvailability } from './features/high-availability';
import { IdleTime } from './features/idle-time';
import { serveInlineState } from './features/inline-state';
import { serveInterchange } from './features/interchange/interchange';
import { serveMachineTable } from './features/machine-table/machine-table';
import { serveMoves } from './features/moves';
import { serveOverview } from './features/overview';
import { serveProperties } from './features/properties/properties';
import { serveQuestions } from './features/questions';
import { serveReport } from './features/report';
import { serveResult } from './features/result';
import { serveScenarios } from './features/scenarios/scenarios';
import { serveSideBar } from './features/side-bar/side-bar';
import { serveSimulation } from './features/simulation/simulation';
import type { JobRunner } from './jobs/runner';
import { cancelSlices } from './jobs/scheduling';
import { answerRefused, foldersOf, watchFiles } from './lifecycle';
import {
  answerDiagnostics,
  diagnosticSupport,
  notifyChangedFiles,
  pullsDiagnostics,
  pushDiagnostics,
  refreshAffectedFiles,
} from './lsp/diagnostics';
import { editingCapabilities, featureCapabilities, registerEditing, registerLanguageFeatures } from './lsp/register';
import { servePlans } from './features/planning';
import { serveRemedies } from './features/remedies';
import { Requests, type ServerContext } from './requests';
import { clientFiles, CurrentFiles, type FileReader } from './workspace/files';
import { withAllFindings } from './workspace/findings';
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

/** Returns the document or session that a request is about. */
function subjectOf(params: unknown): string | undefined {
  if (!isRecord(params)) return undefined;
  const subject = params['session'] ?? params['uri'];
  return typeof subject === 'string' ? subject : subjectOf(params['textDocument']);
}

function optionsOf(given: unknown): ServerOptions {
  if (!isRecord(given)) return {};
  const { knowsMethods, rulePages } = given;
  return { knowsMethods: knowsMethods === true, ...(typeof rulePages === 'string' && { rulePages }) };
}

/** What differs between Node.js and the browser. */
interface ServerPlatform {
  readonly layout: LayoutEngine;
  readonly createRunner: () => JobRunner;
  /** Creates the file reader from the one that reads through the editor, which is the default. */
  readonly files?: (ofClient: FileReader) => FileReader;
}

/** Serves an editor until the connection ends. The connection can use pipes, a process channel or a web worker. */
export function serve(connection: Connection, platform: ServerPlatform): void {
  const { layout, files } = platform;
  const shutdown = new AbortController();
  const createRunner = (): JobRunner => platform.createRunner().disposeOn(shutdown.signal);
  const log = connection.console;
  let client: ClientCapabilities = {};
  let options: ServerOptions = {};
  const settings = clientSettings(connection, () => client);
  const ofClient = clientFiles(connection, () => options.knowsMethods === true);
  const reader = new CurrentFiles(files?.(ofClient) ?? ofClient, ofClient);
  const findingsRunner = createRunner();
  const workspace = withAllFindings(createWorkspace(reader), settings, findingsRunner, log);
  const disposers = [() => workspace.dispose()];

  const describeParams = (params: unknown): string => {
    const uri = subjectOf(params);
    return uri === undefined ? 'the workspace' : `${uri}, version ${workspace.get(uri)?.version ?? 'not open'}`;
  };
  const boundary = createBoundary(log, describeParams);
  const context: ServerContext = {
    connection,
    requests: new Requests(connection, describeParams),
    workspace,
    layout,
    log,
    createRunner,
    client: () => client,
    options: () => options,
    onShutdown: (dispose) => void disposers.push(dispose),
    after: (delay_ms, run) =>
      void setTimeout(() => {
        if (!shutdown.signal.aborted) run();
      }, delay_ms),
  };

  const simulations = serveSimulation(context, reader);
  const starts = serveStarts(context);
  serveDiagram(context, simulations, starts);
  const idleTime = new IdleTime(context.requests);
  serveResult(context, simulations, idleTime);
  serveBranch(context, simulations);
  serveInlineState(context, simulations);
  const singleFaultsOf = serveOverview(context);
  serveSideBar(context, simulations, starts, { singleFaultsOf, effectsOf: serveEffects(context, idleTime) });
  serveMachineTable(context, singleFaultsOf);
  serveProperties(context, simulations);
  serveMoves(context);
  serveAssumptions(context);
  serveQuestions(context);
  serveAvailability(context);
  servePlans(context);
  serveRemedies(context);
  serveReport(context);
  serveInterchange(context);
  serveHighAvailability(context);
  const verdictOf = serveScenarios(context, reader);
  registerEditing({ ...context, boundary });
  const isSimulated = (uri: string): boolean => simulations.presentationOf(uri) !== undefined;
  const failureHoversOf = serveFailureHovers(context, findingsRunner);
  registerLanguageFeatures({ ...context, boundary, verdictOf, isSimulated, failureHoversOf });

  connection.onInitialize((params) => {
    client = params.capabilities;
    options = optionsOf(params.initializationOptions);
    workspace.setFolders(foldersOf(params));
    const pulls = pullsDiagnostics(client);
    if (!pulls || client.textDocument?.diagnostic?.relatedDocumentSupport !== true) {
      pushDiagnostics(context, pulls ? 'closed parts' : 'all files', () => diagnosticSupport(client, options));
    }
    if (options.knowsMethods) notifyChangedFiles(context);
    refreshAffectedFiles(context, client);
    return resultFor(client);
  });
  const watch = watchFiles(connection, workspace, reader, () => client);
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

  connection.onShutdown(() => {
    for (const dispose of disposers) dispose();
    shutdown.abort();
    cancelSlices();
  });

  answerRefused(connection);
  workspace.documents.listen(connection);
  connection.listen();
}
