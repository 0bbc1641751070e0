/** Offers the tools of `hacluster mcp` to the chat. VS Code starts the server when a chat needs it. */

import * as vscode from 'vscode';
import type { Disposable } from '../shared/async';
import type { Services } from '../shared/services';

/** The server refuses to start with a folder that does not exist, as on a disconnected drive. */
async function existingFolders(): Promise<readonly vscode.Uri[]> {
  const uris = (vscode.workspace.workspaceFolders ?? [])
    .map(({ uri }) => uri)
    .filter(({ scheme }) => scheme === 'file');
  const found = await Promise.allSettled(uris.map((uri) => vscode.workspace.fs.stat(uri)));
  return uris.filter((_, index) => found[index]?.status === 'fulfilled');
}

export function registerMcp({ extensionUri, version }: Pick<Services, 'extensionUri' | 'version'>): Disposable {
  const script = vscode.Uri.joinPath(extensionUri, 'dist', 'cli.js');
  return vscode.lm.registerMcpServerDefinitionProvider('hacluster', {
    onDidChangeMcpServerDefinitions: (listener) => vscode.workspace.onDidChangeWorkspaceFolders(() => void listener()),
    provideMcpServerDefinitions: async () => {
      const open = await existingFolders();
      // Without any folder, the server would read the current one, which is the user's home.
      const folders = open.length > 0 ? open : [vscode.Uri.joinPath(extensionUri, 'examples')];
      const args = [script.fsPath, 'mcp', ...folders.map(({ fsPath }) => fsPath)];
      const env = { ELECTRON_RUN_AS_NODE: '1' };
      return [new vscode.McpStdioServerDefinition('HA Cluster', process.execPath, args, env, version)];
    },
  });
}
