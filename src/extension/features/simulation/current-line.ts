/** Shows the line of the current step while a page has the focus. The debugger would move the focus to that line. */

import type { DebugProtocol } from '@vscode/debugprotocol';
import * as vscode from 'vscode';
import { revealRange } from '../../shared/designs';

export class CurrentLine {
  #decoration: vscode.TextEditorDecorationType | undefined;

  async show({ source, line }: DebugProtocol.StackFrame): Promise<void> {
    if (source?.path === undefined) return;
    this.clear();
    const decoration = vscode.window.createTextEditorDecorationType({
      isWholeLine: true,
      backgroundColor: new vscode.ThemeColor('editor.stackFrameHighlightBackground'),
    });
    this.#decoration = decoration;
    const uri = vscode.Uri.parse(source.path);
    const range = new vscode.Range(line - 1, 0, line - 1, 0);
    await revealRange(uri, range, true);
    if (this.#decoration !== decoration) return;
    for (const editor of vscode.window.visibleTextEditors)
      if (editor.document.uri.toString() === uri.toString()) editor.setDecorations(decoration, [range]);
  }

  clear(): void {
    this.#decoration?.dispose();
    this.#decoration = undefined;
  }
}
