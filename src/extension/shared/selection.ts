/** The selected elements of a design, which the side bar, the text and the diagram share. */

import * as vscode from 'vscode';

/** Where the user has selected an element. The other places follow. */
type SelectionOrigin = 'tree' | 'diagram' | 'text' | 'table' | 'command';

export interface SelectedElement {
  readonly uri: vscode.Uri;
  /** Ids such as `node:HV-01`, of any kinds; empty if the selection was cleared. */
  readonly elements: readonly string[];
  /** The first of them, for places that show only one. */
  readonly element: string | undefined;
  readonly origin: SelectionOrigin;
  /** The id that the element had, if it was just renamed. */
  readonly formerId?: string | undefined;
}

export class ElementSelection {
  readonly #changed = new vscode.EventEmitter<SelectedElement>();
  #current: SelectedElement | undefined;

  /** Ends when the element at the text cursor is known. Until then, `current` can be an earlier selection. */
  settled: Promise<unknown> = Promise.resolve();

  readonly onDidChange = this.#changed.event;

  get current(): SelectedElement | undefined {
    return this.#current;
  }

  /** Selecting the same element again also notifies the listeners, because they may have scrolled away from it. */
  select(
    uri: vscode.Uri,
    selected: string | readonly string[] | undefined,
    origin: SelectionOrigin,
    formerId?: string,
  ): void {
    const elements = [selected ?? []].flat();
    this.#current = { uri, elements, element: elements[0], origin, formerId };
    this.#changed.fire(this.#current);
  }

  dispose(): void {
    this.#changed.dispose();
  }
}
