/** Lets any feature open a form in the Properties view. */

import * as vscode from 'vscode';

/** What a feature has asked the view to show. */
export type FormOpening =
  | { readonly type: 'selection'; readonly field: string }
  | { readonly type: 'new'; readonly uri: vscode.Uri; readonly kind: string; readonly elements: readonly string[] };

export class PropertiesOpener {
  readonly #opened = new vscode.EventEmitter<FormOpening>();

  readonly onDidOpen = this.#opened.event;

  /** Shows the form of the selection, with the keyboard in a field: `name`, or an attribute such as `memory`. */
  showSelection(field: string): void {
    this.#opened.fire({ type: 'selection', field });
  }

  /**
   * Shows the form for a new element. `kind` is one that src/checks/edits/add-elements.ts can add. `parent` is the id of
   * the element that gets it, such as the node of a virtual machine or the storage of a disk. A new application needs
   * it and the `others`, and a new copy protects them.
   */
  showNew(uri: vscode.Uri, kind: string, parent?: string, others: readonly string[] = []): void {
    this.#opened.fire({ type: 'new', uri, kind, elements: parent ? [parent, ...others] : [] });
  }

  dispose(): void {
    this.#opened.dispose();
  }
}
