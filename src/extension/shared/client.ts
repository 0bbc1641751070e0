import type * as vscode from 'vscode';
import { State, type BaseLanguageClient, type LanguageClientOptions } from 'vscode-languageclient';
import {
  languageId,
  methods,
  type ServerNotifications,
  type ServerOptions,
  type ServerRequests,
} from '../../protocol/server';
import { createDisposables, type Disposable } from './async';
import { UserError } from './errors';
import { answerForFiles } from './files';

/** The language server. It starts when the first design is opened or the first request is sent. */
export interface DesignServer extends Disposable {
  /** Starts the server if it is not running, even if it has crashed too often to be restarted automatically. */
  start(): Promise<void>;
  /** Stops the server if it is running, and starts a new one. */
  restart(): Promise<void>;
  request<M extends keyof ServerRequests>(
    method: M,
    params: ServerRequests[M]['params'],
    token?: vscode.CancellationToken,
  ): Promise<ServerRequests[M]['result']>;
  notify<M extends keyof ServerNotifications>(method: M, params: ServerNotifications[M]): Promise<void>;
  on<M extends keyof ServerNotifications>(method: M, handler: (params: ServerNotifications[M]) => void): Disposable;
  /** Calls the handler when the server has stopped for any reason. All its simulations are then lost. */
  onStopped(handler: () => void): Disposable;
}

type Listener<M extends keyof ServerNotifications> = (params: ServerNotifications[M]) => void;
type Channels = { readonly [M in keyof ServerNotifications]: Set<Listener<M>> };

export type CreateClient = (name: string, options: LanguageClientOptions) => BaseLanguageClient;

const serverName = 'HA Cluster Language Server';

const stoppedForGood = 'The language server has stopped. Run “HA Cluster: Restart Language Server” to start it again.';

/**
 * Creates the server with the client that `create` returns. Handlers can be registered before it is running. Requests
 * always use the current text, because the client sends pending changes first.
 */
export function createDesignServer(
  create: CreateClient,
  log: vscode.LogOutputChannel,
  rulePages: vscode.Uri,
): DesignServer {
  const disposables = createDisposables();
  let started: Promise<BaseLanguageClient> | undefined;
  const initializationOptions: ServerOptions = { knowsMethods: true, rulePages: rulePages.toString() };
  const client = create(serverName, {
    documentSelector: [{ language: languageId }],
    outputChannel: log,
    diagnosticPullOptions: { onChange: true, onTabs: true },
    initializationOptions,
  });
  for (const one of answerForFiles(client)) disposables.add(one);

  /** Checks whether the server has stopped permanently. If the client is restarting it, its state is "starting". */
  const hasDied = (): boolean => started !== undefined && client.state === State.Stopped;
  const start = (): Promise<BaseLanguageClient> => {
    if (hasDied()) started = undefined;
    started ??= client.start().then(
      () => client,
      (error: unknown) => {
        started = undefined;
        throw error;
      },
    );
    return started;
  };
  /**
   * Returns the running client. After repeated crashes, the server is only started again when the user asks for it, not
   * after each keystroke.
   */
  const running = (): Promise<BaseLanguageClient> => {
    if (hasDied()) return Promise.reject(new UserError(stoppedForGood));
    return start();
  };

  /**
   * Returns the listeners for a method. The client only supports one handler for each method, which calls all of them.
   */
  const channel = <M extends keyof ServerNotifications>(method: M): Set<Listener<M>> => {
    const listeners = new Set<Listener<M>>();
    const passOn: Listener<M> = (params) => {
      for (const listener of [...listeners]) listener(params);
    };
    disposables.add(client.onNotification(method, passOn));
    return listeners;
  };
  const channels: Channels = {
    [methods.debugMessage]: channel(methods.debugMessage),
    [methods.debugEnd]: channel(methods.debugEnd),
    [methods.moment]: channel(methods.moment),
    [methods.designChanged]: channel(methods.designChanged),
    [methods.scenariosChanged]: channel(methods.scenariosChanged),
    [methods.movesTried]: channel(methods.movesTried),
    [methods.movesOutdated]: channel(methods.movesOutdated),
    [methods.stopMoves]: channel(methods.stopMoves),
    [methods.toleranceChanged]: channel(methods.toleranceChanged),
    [methods.toleranceOutdated]: channel(methods.toleranceOutdated),
    [methods.findTolerance]: channel(methods.findTolerance),
    [methods.stopTolerance]: channel(methods.stopTolerance),
    [methods.planProgress]: channel(methods.planProgress),
    [methods.stopPlan]: channel(methods.stopPlan),
  };

  return {
    start: async () => {
      await start();
    },
    restart: async () => {
      if (started && !hasDied()) await (await started).stop();
      started = undefined;
      await start();
    },
    request: async (method, params, token) => (await running()).sendRequest(method, params, token),
    notify: async (method, params) => (await running()).sendNotification(method, params),
    on: (method, handler) => {
      channels[method].add(handler);
      return { dispose: () => channels[method].delete(handler) };
    },
    onStopped: (handler) =>
      client.onDidChangeState(({ newState }) => {
        if (newState === State.Stopped) handler();
      }),
    dispose: () => {
      disposables.dispose();
      if (started && !hasDied()) void client.dispose();
    },
  };
}
