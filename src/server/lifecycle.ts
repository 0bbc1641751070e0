/** Start and end of the connection to an editor, and watching the files of its workspace. */

import {
  DidChangeWatchedFilesNotification,
  ErrorCodes,
  Message,
  ResponseError,
  type ClientCapabilities,
  type Connection,
  type ConnectionOptions,
} from 'vscode-languageserver';
import { designPattern, unsavedFileNotification } from '../protocol/files';
import { stackTraceOf } from './errors';
import type { CurrentFiles } from './workspace/files';
import { includedUriOf } from './workspace/includes';
import type { Workspace } from './workspace/workspace';

/** The error for a refused request. It is passed to `refusedMethod` as its parameters. */
interface Refusal {
  readonly code: number;
  readonly message: string;
}

/** Refused requests are redirected to this method, whose handler answers with the error. */
const refusedMethod = 'hacluster/refused';

type Phase = 'new' | 'initialized' | 'shut down';

function refusalOf(phase: Phase, method: string): Refusal | undefined {
  if (phase === 'new' && method !== 'initialize') {
    return { code: ErrorCodes.ServerNotInitialized, message: `Send "initialize" before "${method}".` };
  }
  if (phase === 'shut down') {
    return { code: ErrorCodes.InvalidRequest, message: `The server is shut down and does not answer "${method}".` };
  }
  if (phase === 'initialized' && method === 'initialize') {
    return { code: ErrorCodes.InvalidRequest, message: 'The server is already initialized.' };
  }
  return undefined;
}

/**
 * Connection options that accept requests only between `initialize` and `shutdown`. Outside of these, all notifications
 * except `exit` are ignored (Language Server Protocol 3.17, Server lifecycle).
 */
export function lifeCycle(): ConnectionOptions {
  let phase: Phase = 'new';
  return {
    messageStrategy: {
      handleMessage: (message, next) => {
        if (Message.isNotification(message)) {
          return phase === 'initialized' || message.method === 'exit' ? next(message) : undefined;
        }
        if (!Message.isRequest(message)) return next(message);
        const params = refusalOf(phase, message.method);
        if (params) return next(Object.assign({}, message, { method: refusedMethod, params }));
        if (message.method === 'initialize') phase = 'initialized';
        if (message.method === 'shutdown') phase = 'shut down';
        return next(message);
      },
    },
  };
}

/** Answers the requests that `lifeCycle` refuses. */
export function answerRefused(connection: Connection): void {
  connection.onRequest(refusedMethod, ({ code, message }: Refusal) => new ResponseError(code, message));
}

/**
 * The folders in the `initialize` request. Newer clients send `workspaceFolders`, older ones `rootUri` or `rootPath`.
 */
export interface ClientFolders {
  readonly workspaceFolders?: { uri: string; name: string }[] | null;
  readonly rootUri?: string | null;
  readonly rootPath?: string | null;
}

/** Returns the workspace folders of a client. */
export function foldersOf({ workspaceFolders, rootUri, rootPath }: ClientFolders): string[] {
  if (workspaceFolders && workspaceFolders.length > 0) return workspaceFolders.map(({ uri }) => uri);
  const root = rootUri ?? (rootPath ? includedUriOf('file:///', rootPath) : undefined);
  return root === undefined ? [] : [root];
}

/**
 * Tracks changes to files that are not open as designs: with file watchers and reports of the client, and whenever a
 * file is saved. Call the returned function when the client is ready.
 */
export function watchFiles(
  connection: Connection,
  workspace: Workspace,
  files: CurrentFiles,
  client: () => ClientCapabilities,
): () => void {
  const report = (error: unknown): void => {
    connection.console.error(`Watching files: ${stackTraceOf(error)}`);
  };
  connection.onDidChangeWatchedFiles(({ changes }) => {
    workspace.changedOnDisk(changes.map(({ uri }) => uri)).catch(report);
  });
  connection.onNotification(unsavedFileNotification, (file) => {
    files.mark(file);
    if (workspace.isIncluded(file.uri)) workspace.changedOnDisk([file.uri]).catch(report);
  });
  workspace.documents.onDidSave(({ document: { uri } }) => {
    workspace.refreshParts(uri).catch(report);
  });
  return () => {
    const { workspace: can } = client();
    if (can?.didChangeWatchedFiles?.dynamicRegistration === true) {
      const watchers = [{ globPattern: designPattern }];
      connection.client.register(DidChangeWatchedFilesNotification.type, { watchers }).catch(report);
    }
    if (can?.workspaceFolders !== true) return;
    connection.workspace.onDidChangeWorkspaceFolders(() => {
      connection.workspace.getWorkspaceFolders().then((folders) => {
        workspace.setFolders(foldersOf({ workspaceFolders: folders }));
      }, report);
    });
  };
}
