/** Connects the text with the shared selection: the cursor selects an element, and a selected element is scrolled into view. */

import * as vscode from 'vscode';
import { locateRequest, shapeAtRequest } from '../../../protocol/diagram';
import type { ViewName } from '../../../protocol/diagram-panel';
import { guard } from '../../shared/errors';
import { editorOf, isDesign, revealRange, sameUri, toEditorRange } from '../../shared/designs';
import { latestOnly } from '../../shared/async';
import type { Services } from '../../shared/services';

/** Time after an edit in which a form or a command reports it as its own, and selects what it has renamed. */
const editPause_ms = 100;

/** Returns where an element is declared; undefined if it is not. */
export async function locateElement(
  server: Services['server'],
  uri: vscode.Uri,
  id: string,
): Promise<vscode.Location | undefined> {
  const found = await server.request(locateRequest, { uri: uri.toString(), id });
  if (!found) return undefined;
  return new vscode.Location(vscode.Uri.parse(found.uri), toEditorRange(found.range));
}

/** `view` returns the view of the panel, which decides whether the cursor selects a resource or its whole role. */
export function connectTextSelection(
  { history, log, selection, server }: Services,
  view: () => ViewName,
): vscode.Disposable {
  /** Where the cursor was last put for a selection. That move must not replace the selection. */
  let revealed: vscode.Location | undefined;

  const selectAtCursor = latestOnly(() => {
    selection.settled = guard(log, 'find the element at the cursor', async () => {
      const editor = vscode.window.activeTextEditor;
      if (!editor || !isDesign(editor.document)) return;
      const { uri } = editor.document;
      const { line, character } = editor.selection.active;
      const id = await server.request(shapeAtRequest, { uri: uri.toString(), view: view(), line, character });
      const { current } = selection;
      if (!current || !sameUri(current.uri, uri) || current.element !== (id ?? undefined))
        selection.select(uri, id ?? undefined, 'text');
    });
    return selection.settled;
  });

  /** An element that is renamed in the text gets another id, and has the cursor. */
  const followRenaming = async (): Promise<void> => {
    const { current } = selection;
    if (current?.element === undefined) return;
    const location = await locateElement(server, current.uri, current.element);
    if (!location && selection.current === current) selectAtCursor();
  };
  let afterEdit: ReturnType<typeof setTimeout> | undefined;

  /** Edits also move the cursor, and so does the debugger at each step of a simulation. */
  const isMovedByUser = ({ kind, textEditor }: vscode.TextEditorSelectionChangeEvent): boolean => {
    if (kind !== vscode.TextEditorSelectionChangeKind.Command) return kind !== undefined;
    return !vscode.debug.activeDebugSession && revealed?.range.start.isEqual(textEditor.selection.active) !== true;
  };

  /** Scrolls an editor that is visible, but opens none. */
  const reveal = async (uri: vscode.Uri, id: string): Promise<void> => {
    const location = await locateElement(server, uri, id);
    if (!location || !editorOf(location.uri) || selection.current?.element !== id) return;
    revealed = location;
    await revealRange(location.uri, location.range, true);
  };

  return vscode.Disposable.from(
    vscode.window.onDidChangeTextEditorSelection((event) => {
      if (isMovedByUser(event)) selectAtCursor();
    }),
    vscode.workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      const isInActiveEditor = document === vscode.window.activeTextEditor?.document;
      if (contentChanges.length === 0 || !isInActiveEditor || !isDesign(document)) return;
      clearTimeout(afterEdit);
      afterEdit = setTimeout(() => void guard(log, 'find the selected element', followRenaming), editPause_ms);
    }),
    history.onDidChange(() => clearTimeout(afterEdit)),
    { dispose: () => clearTimeout(afterEdit) },
    selection.onDidChange(({ uri, element, origin }) => {
      if ((origin === 'tree' || origin === 'diagram') && element !== undefined)
        void guard(log, 'show the declaration', () => reveal(uri, element));
    }),
  );
}
