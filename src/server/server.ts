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
import { registerBranch } from './features/branch';
import { registerDiagram } from './features/diagram/diagram';
import { registerHighAvailability } from './features/high-availability';
import { registerInlineState } from './features/inline-state';
import { registerInterchange } from './features/interchange/interchange';
import { registerMoves } from './features/moves';
import { registerOverview } from './features/overview';
import { registerReport } from './features/report';
import { registerResult } from './features/result';
import { registerScenarios } from './features/scenarios/scenarios';
import { registerSideBar } from './features/side-bar/side-bar';
import { registerSimulation } from './features/simulation/simulation';
import { registerTolerance } from './features/tolerance';
import type { JobRunner } from './jobs/runner';
import { answerRefused, foldersOf, watchFiles } from './lifecycle';
import {
  answerDiagnostics,
  diagnosticSupport,
  notifyChangedFiles,
  pullsDiagnostics,
  pushDiagnostics,
  refreshShown,
} from './lsp/diagnostics';
import { editingCapabilities, featureCapabilities, registerEditing, registerFeatures } from './lsp/register';
import { registerPlans } from './features/planning';
import { Requests, type ServerContext } from './requests';
import { clientFiles, type FileReader } from './workspace/files';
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
export interface ServerPlatform {
  readonly layout: LayoutEngine;
  readonly createRunner: () => JobRunner;
  /** Creates the file reader from the one that reads through the editor, which is the default. */
  readonly files?: (ofClient: FileReader) => FileReader;
}

/** Serves an editor until the connection ends. The connection can use pipes, a process channel or a web worker. */
export function serve(connection: Connection, { layout, createRunner, files }: ServerPlatform): void {
  const log = connection.console;
  let client: ClientCapabilities = {};
  let options: ServerOptions = {};
  const settings = clientSettings(connection, () => client);
  const ofClient = clientFiles(connection, () => options.knowsMethods === true);
  const reader = files?.(ofClient) ?? ofClient;
  const workspace = withAllFindings(createWorkspace(reader), settings, createRunner(), log);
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
  };

  const simulations = registerSimulation(context, reader);
  registerDiagram(context, simulations);
  registerResult(context, simulations);
  registerBranch(context, simulations);
  registerInlineState(context, simulations);
  registerSideBar(context, simulations, registerOverview(context));
  registerMoves(context);
  registerTolerance(context);
  registerPlans(context);
  registerReport(context);
  registerInterchange(context);
  registerHighAvailability(context);
  const verdictOf = registerScenarios(context, reader);
  registerEditing({ ...context, boundary });
  registerFeatures({ ...context, boundary, verdictOf });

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

  connection.onShutdown(() => {
    for (const dispose of disposers) dispose();
  });

  answerRefused(connection);
  workspace.documents.listen(connection);
  connection.listen();
}
