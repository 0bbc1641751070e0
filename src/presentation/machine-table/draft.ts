/** Makes edits in several steps, each on the result of the last, and returns them as one change of the original text. */

import type { PlacedEdit } from '../../checks/edits/placed-edits';
import type { Document } from '../../language/document';
import type { Range } from '../../language/span';
import { createDesignReader, type Design } from '../../model/design';
import { groupBy } from '../../util/arrays';

/** With more edits, it is faster to replace the text of a file. */
const maxSingleEdits = 500;

function wholeRange(document: Document): Range {
  return { start: document.positionAt(0), end: document.positionAt(document.length) };
}

/** Returns the text of a document after edits that do not overlap. */
export function textAfter(document: Document, edits: readonly Omit<PlacedEdit, 'uri'>[]): string {
  const text = document.text();
  const spans = edits
    .map(({ range, newText }) => ({
      start: document.offsetAt(range.start),
      end: document.offsetAt(range.end),
      newText,
    }))
    .sort((a, b) => a.start - b.start || a.end - b.end);
  const parts = spans.map(({ start, newText }, index) => text.slice(spans[index - 1]?.end ?? 0, start) + newText);
  return parts.join('') + text.slice(spans.at(-1)?.end ?? 0);
}

export class DesignDraft {
  readonly #reader = createDesignReader();
  readonly #steps: (readonly PlacedEdit[])[] = [];
  /** The changed texts, by file. */
  readonly #texts = new Map<string, string>();
  #design: Design;
  #isRead = true;

  constructor(private readonly original: Design) {
    this.#design = original;
  }

  /** The design after the steps so far. It is only read again if a further step needs it. */
  get design(): Design {
    if (this.#isRead) return this.#design;
    const documents = this.#design.documents.map((document) => {
      const text = this.#texts.get(document.file);
      return text === undefined ? document : document.change(wholeRange(document), text);
    });
    this.#isRead = true;
    return (this.#design = this.#reader.read(documents));
  }

  /** Undefined for a file that no step has changed. */
  textOf(file: string): string | undefined {
    return this.#texts.get(file);
  }

  apply(edits: readonly PlacedEdit[]): void {
    if (edits.length === 0) return;
    const byFile = groupBy(edits, ({ uri }) => uri);
    for (const document of this.design.documents) {
      const own = byFile.get(document.file);
      if (own) this.#texts.set(document.file, textAfter(document, own));
    }
    this.#steps.push(edits);
    this.#isRead = false;
  }

  /** `editsTo` finds the small edits that give a document a new text. */
  edits(editsTo: (document: Document, text: string) => readonly PlacedEdit[]): readonly PlacedEdit[] {
    return this.original.documents.flatMap((document) => {
      const newText = this.#texts.get(document.file);
      if (newText === undefined || newText === document.text()) return [];
      const own = this.#steps.flat().filter(({ uri }) => uri === document.file);
      if (own.length > maxSingleEdits) return { uri: document.file, range: wholeRange(document), newText };
      return this.#steps.length === 1 ? own : editsTo(document, newText);
    });
  }
}
