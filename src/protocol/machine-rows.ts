/** The ids by which the page and the extension name the rows of the table of virtual machines. */

import type { RowChange, RowTexts, TableRefusal } from './machine-table';

/** The id of the empty last row. Texts for an id that begins with it add a virtual machine. */
export const newRow = 'new';

export const changedMeanwhile = 'The virtual machine was renamed or deleted in the meantime.';

/** An edit can wait behind one that renames or moves its virtual machine, so it names the row by an id that lasts. */
export class RowIds {
  #elements: readonly string[] = [];
  #positions: ReadonlyMap<string, number> = new Map();
  #lastId = 0;

  /** Returns the ids for the next version of the table. A row keeps its id with its name or, if it was renamed, with its position. */
  assign(elements: readonly string[]): readonly string[] {
    const oldElements = this.#elements;
    const oldIds = [...this.#positions.keys()];
    const known = new Map(oldElements.map((element, position) => [element, oldIds[position]]));
    const kept = new Set(elements);
    const ids = elements.map((element, position) => {
      const former = oldElements[position] ?? '';
      const isRenamed = !known.has(element) && oldElements.length === elements.length && !kept.has(former);
      const id = known.get(isRenamed ? former : element) ?? `${(this.#lastId += 1)}`;
      known.delete(isRenamed ? former : element);
      return id;
    });
    this.#elements = elements;
    this.#positions = new Map(ids.map((id, position) => [id, position]));
    return ids;
  }

  /** Returns the changes for the virtual machines that the rows stand for now. */
  resolve(rows: readonly RowTexts[]): readonly RowChange[] | TableRefusal {
    const changes: RowChange[] = [];
    for (const { id, texts } of rows) {
      const position = this.#positions.get(id) ?? -1;
      const element = this.#elements[position];
      if (element !== undefined) changes.push({ machine: { position, element }, texts });
      else if (id.startsWith(newRow)) changes.push({ texts });
      else return { refused: changedMeanwhile };
    }
    return changes;
  }
}
