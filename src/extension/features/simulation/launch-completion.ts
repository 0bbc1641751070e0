import * as vscode from 'vscode';
import type { FaultChoice } from '../../../protocol/actions';
import { methods } from '../../../protocol/server';
import { guard } from '../../infrastructure/boundary';
import type { Services } from '../../infrastructure/services';
import { launchValueAt } from './launch-text';
import type { LaunchValue } from './launch-text';

/** Maximum number of designs to search if a configuration does not specify one. */
const maxDesigns = 20;

/** Where launch configurations are written. */
export const launchFiles: vscode.DocumentSelector = { pattern: '**/launch.json' };

/** Returns the designs that a configuration can refer to. */
async function designsOf(document: vscode.TextDocument, program: string | undefined): Promise<readonly vscode.Uri[]> {
  const folder = vscode.workspace.getWorkspaceFolder(document.uri)?.uri;
  const named = /^\$\{workspaceFolder\}[\\/](.+\.hacluster)$/.exec(program ?? '')?.[1];
  if (folder && named !== undefined) return [vscode.Uri.joinPath(folder, named.replaceAll('\\', '/'))];
  return vscode.workspace.findFiles('**/*.hacluster', undefined, maxDesigns);
}

function textFor({ group, action }: FaultChoice, setting: LaunchValue['setting']): string | undefined {
  if (setting === 'scenario') return group === 'scenario' ? action : undefined;
  return group === 'scenario' ? undefined : `0s ${action}`;
}

/** Proposes scenarios and faults in launch.json. */
export function createLaunchCompletion({ log, server }: Services): vscode.CompletionItemProvider {
  const textsOf = async (uri: vscode.Uri, setting: LaunchValue['setting']): Promise<readonly string[]> => {
    await vscode.workspace.openTextDocument(uri);
    const choices = await server.request(methods.faults, { uri: uri.toString() });
    return choices.map((choice) => textFor(choice, setting)).filter((text) => text !== undefined);
  };
  return {
    provideCompletionItems: (document, position) =>
      guard(log, 'complete the launch configuration', async () => {
        const value = launchValueAt(document.getText(), document.offsetAt(position));
        if (!value) return [];
        const designs = await designsOf(document, value.program);
        const texts = await Promise.all(designs.map((uri) => textsOf(uri, value.setting)));
        const range = new vscode.Range(document.positionAt(value.start), document.positionAt(value.end));
        return [...new Set(texts.flat())].map((text, index) => {
          const item = new vscode.CompletionItem(text, vscode.CompletionItemKind.Value);
          const written = JSON.stringify(text).slice(1, -1);
          return Object.assign(item, {
            insertText: written,
            filterText: written,
            sortText: String(index).padStart(6, '0'),
            range,
          });
        });
      }),
  };
}
