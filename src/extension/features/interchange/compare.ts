import * as vscode from 'vscode';
import { noChoices } from '../../../protocol/interchange';
import type { DesignEdit, FromInterchangePage, InterchangeState } from '../../../protocol/interchange';
import { methods } from '../../../protocol/server';
import { UserError, guard } from '../../infrastructure/boundary';
import { commands } from '../../infrastructure/commands';
import { isDesign, revealLine, sameUri } from '../../infrastructure/designs';
import { columnOfPages } from '../../infrastructure/page';
import { saveBeside } from '../../infrastructure/save';
import type { Services } from '../../infrastructure/services';
import { chooseFiles, fileNamesOf, readAll } from './files';
import { openPage } from './page';
import type { PageOptions } from './page';

const title = 'Compare with a Cluster or Design';

/** Changes a design as one step that can be undone. */
async function apply({ uri, range: { start, end }, newText }: DesignEdit): Promise<void> {
  const edit = new vscode.WorkspaceEdit();
  const range = new vscode.Range(start.line, start.character, end.line, end.character);
  edit.replace(vscode.Uri.parse(uri), range, newText);
  if (!(await vscode.workspace.applyEdit(edit))) throw new UserError('The design cannot be changed.');
}

/** The page that shows what differs between a design and a real cluster or another design. */
export async function showComparison(
  services: Services,
  place: PageOptions['place'],
  uri: vscode.Uri,
  start: InterchangeState,
): Promise<void> {
  const { server, log } = services;
  let state = start;
  let script = '';
  /** Those for the text as it is; none if it has changed. */
  let edits: readonly DesignEdit[] = [];
  let textChanges = 0;
  const compare = (changes: Partial<InterchangeState> = {}): Promise<void> => {
    state = { ...state, ...changes };
    const { files, choices } = state;
    return page.show(state, async () => {
      edits = [];
      await vscode.workspace.openTextDocument(uri);
      const chosen = await readAll(files);
      const before = textChanges;
      const params = { uri: uri.toString(), files: chosen, other: choices.cluster };
      const result = await server.request(methods.compare, params);
      if ('refused' in result) return { type: 'refused', message: result.refused };
      ({ script } = result);
      if (textChanges === before) ({ edits } = result);
      return { type: 'comparison', file: fileNamesOf(files), comparison: result.comparison };
    });
  };
  const change = async (index: number): Promise<void> => {
    const edit = edits[index];
    if (!edit) throw new UserError('The design has changed since the comparison. Compare again first.');
    await apply(edit);
    await compare();
  };
  const receive = (message: FromInterchangePage): void => {
    switch (message.type) {
      case 'again':
        void compare();
        return;
      case 'choose':
        void compare({ choices: message.choices });
        return;
      case 'files':
        void guard(log, 'open the files', async () => {
          const files = await chooseFiles(title, undefined, ['hacluster']);
          if (files) await compare({ files, choices: noChoices });
        });
        return;
      case 'place': {
        const { uri: file, line } = message;
        void guard(log, 'go to the declaration', () => revealLine(vscode.Uri.parse(file), line));
        return;
      }
      case 'copy':
        void guard(log, 'copy the command', async () => {
          await vscode.env.clipboard.writeText(message.text);
        });
        return;
      case 'edit':
        void guard(log, 'change the design', () => change(message.edit));
        return;
      case 'saveFixes':
        void guard(log, 'save the fixes', () => saveBeside(uri, { label: 'PowerShell', ending: '-fixes.ps1' }, script));
        return;
      case 'simulate':
        void guard(log, 'simulate the failure', () =>
          vscode.commands.executeCommand(commands.simulateFailover, uri, [message.action]),
        );
        return;
      case 'ready':
      case 'create':
    }
  };
  const changes = vscode.workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
    if (contentChanges.length === 0 || !isDesign(document)) return;
    textChanges += 1;
    edits = [];
    if (sameUri(document.uri, uri)) page.post({ type: 'outdated' });
  });
  const closed = (): void => {
    changes.dispose();
  };
  const page = openPage(services, { kind: 'compare', title: 'Compare', place, receive, closed });
  await compare();
}

/** *Compare with…* */
export async function compareWith(services: Services, uri: vscode.Uri, given: unknown): Promise<void> {
  const files = await chooseFiles(title, given, ['hacluster']);
  if (!files) return;
  const start: InterchangeState = { files, choices: noChoices, design: uri.toString() };
  await showComparison(services, columnOfPages(), uri, start);
}
