/** Applies the edits of forms and takes them back. The Undo of VS Code needs a text editor, which may be closed. */

import * as vscode from 'vscode';
import type { PlannedFile } from '../../../protocol/files';
import { applyFiles, openDocument } from '../../shared/designs';

/** Edits that restore the text before a change. Offsets count in the text after it. */
interface Reversal {
  readonly document: vscode.TextDocument;
  readonly edits: readonly { readonly start: number; readonly end: number; readonly oldText: string }[];
}

function reversalOf(document: vscode.TextDocument, { edits }: PlannedFile): Reversal {
  const lineBreak = document.eol === vscode.EndOfLine.CRLF ? '\r\n' : '\n';
  const ranges = edits
    .map(({ range: { start, end }, newText }) => ({
      range: new vscode.Range(start.line, start.character, end.line, end.character),
      // VS Code gives inserted text the line breaks of the document.
      length: newText.replaceAll(/\r?\n/g, lineBreak).length,
    }))
    .sort((one, other) => one.range.start.compareTo(other.range.start) || one.range.end.compareTo(other.range.end));
  let shift = 0;
  return {
    document,
    edits: ranges.map(({ range, length }) => {
      const oldText = document.getText(range);
      const start = document.offsetAt(range.start) + shift;
      shift += length - oldText.length;
      return { start, end: start + length, oldText };
    }),
  };
}

/** The changes since the last edit from elsewhere. `T` is what the view showed before a change. */
export class FormHistory<T> {
  #changes: { readonly reversals: readonly Reversal[]; readonly before: T }[] = [];
  /** The versions in which the last change has left the documents. */
  readonly #versions = new Map<vscode.TextDocument, number>();

  get canUndo(): boolean {
    const isCurrent = [...this.#versions].every(
      ([document, version]) => document.version === version && openDocument(document.uri.toString()) === document,
    );
    return isCurrent && this.#changes.length > 0;
  }

  clear(): void {
    this.#changes = [];
    this.#versions.clear();
  }

  /** Applies the edits in one step. Returns false and changes nothing if a file has changed in the meantime. */
  async apply(files: readonly PlannedFile[], before: T): Promise<boolean> {
    if (files.length === 0) return true;
    const reversals = await Promise.all(
      files.map(async (file) => reversalOf(await vscode.workspace.openTextDocument(vscode.Uri.parse(file.uri)), file)),
    );
    if (!this.canUndo) this.clear();
    if (!(await applyFiles(files))) return false;
    this.#changes.push({ reversals, before });
    this.#noteVersions(reversals);
    return true;
  }

  /** Takes back the last change, and returns what the view showed before it; undefined if there is none. */
  async undo(): Promise<T | undefined> {
    const last = this.canUndo ? this.#changes.pop() : undefined;
    if (!last) return undefined;
    const files = last.reversals.map(({ document, edits }) => ({
      uri: document.uri.toString(),
      version: document.version,
      edits: edits.map(({ start, end, oldText }) => ({
        range: { start: document.positionAt(start), end: document.positionAt(end) },
        newText: oldText,
      })),
    }));
    if (!(await applyFiles(files))) {
      this.clear();
      return undefined;
    }
    this.#noteVersions(last.reversals);
    return last.before;
  }

  #noteVersions(reversals: readonly Reversal[]): void {
    for (const { document } of reversals) this.#versions.set(document, document.version);
  }
}
