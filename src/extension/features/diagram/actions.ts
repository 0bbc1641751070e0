/** What the panel asks of the editor: going to the text, applying a fix, opening a page of the manual. */

import * as vscode from 'vscode';
import type { FromPanel } from '../../../protocol/panel';
import { methods } from '../../../protocol/server';
import type { WireRange } from '../../../protocol/wire';
import { UserError } from '../../infrastructure/boundary';
import { commands } from '../../infrastructure/commands';
import { editorOf, revealLine, revealRange } from '../../infrastructure/designs';
import { rulePagesOf } from '../../infrastructure/rule-pages';
import type { Services } from '../../infrastructure/services';

type Action = Extract<FromPanel, { readonly type: 'reveal' | 'why' | 'place' | 'fix' | 'rule' | 'manual' | 'command' }>;

function rangeOf({ start, end }: WireRange): vscode.Range {
  return new vscode.Range(start.line, start.character, end.line, end.character);
}

async function applyFix(file: vscode.Uri, range: vscode.Range, title: string): Promise<void> {
  await vscode.workspace.openTextDocument(file);
  const actions = await vscode.commands.executeCommand<readonly vscode.CodeAction[]>(
    'vscode.executeCodeActionProvider',
    file,
    range,
    vscode.CodeActionKind.QuickFix.value,
  );
  const edit = actions.find((action) => action.title === title)?.edit;
  if (!edit) throw new UserError(`The fix “${title}” no longer applies.`);
  await vscode.workspace.applyEdit(edit);
}

/** Performs an action that was requested in the panel, which shows the design `uri`. */
export async function actOn(
  message: Action,
  uri: vscode.Uri,
  { server, extensionUri }: Pick<Services, 'server' | 'extensionUri'>,
): Promise<void> {
  switch (message.type) {
    case 'why': {
      const found = await server.request(methods.locate, { uri: uri.toString(), id: message.id });
      if (!found) throw new UserError('This element is no longer declared in the design.');
      await vscode.commands.executeCommand(commands.why, uri, { source: found.uri, line: found.range.start.line });
      return;
    }
    case 'reveal': {
      const found = await server.request(methods.locate, { uri: uri.toString(), id: message.id });
      if (!found) return;
      const file = vscode.Uri.parse(found.uri);
      // Selecting a shape scrolls an editor that is visible, but opens none.
      if (message.focus || editorOf(file)) await revealRange(file, rangeOf(found.range), !message.focus);
      return;
    }
    case 'place':
      return revealLine(vscode.Uri.parse(message.uri), message.line);
    case 'fix':
      return applyFix(vscode.Uri.parse(message.uri), rangeOf(message.range), message.title);
    case 'rule': {
      const page = vscode.Uri.joinPath(rulePagesOf(extensionUri), `${message.code}.md`);
      await vscode.commands.executeCommand('vscode.open', page, vscode.ViewColumn.One);
      return;
    }
    case 'manual':
      await vscode.commands.executeCommand(commands.openManual, message.page);
      return;
    case 'command':
      await vscode.commands.executeCommand(commands[message.command], uri);
  }
}
