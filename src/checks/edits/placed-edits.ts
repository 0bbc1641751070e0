/** Finds the current lines and columns of edits. */

import type { Edit, Place } from '../../language/declaration';
import type { Document } from '../../language/document';
import type { Range } from '../../language/span';
import { withStandardSpelling } from '../../language/spelling/edits';

/** An edit of one file. */
export interface PlacedEdit {
  readonly uri: string;
  readonly range: Range;
  readonly newText: string;
}

/** Returns the current file and range of a place; undefined if the text was removed. */
export function rangeIn(documents: readonly Document[], place: Place): { uri: string; range: Range } | undefined {
  for (const document of documents) {
    const range = document.rangeOf(place);
    if (range) return { uri: document.file, range };
  }
  return undefined;
}

/** Returns the current ranges of edits; undefined if the text of one of them was removed. */
export function placedEdits(edits: readonly Edit[], documents: readonly Document[]): readonly PlacedEdit[] | undefined {
  const standard = withStandardSpelling(edits);
  const found = standard.flatMap(({ place, newText }) => {
    const at = rangeIn(documents, place);
    return at ? [{ ...at, newText }] : [];
  });
  return found.length === standard.length ? found : undefined;
}
