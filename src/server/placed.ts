import type { Document } from '../language/document';
import type { Edit, Place } from '../language/finding';
import type { Range } from 'vscode-languageserver';
import type { PlacedEdit } from './editing/workspace-edit';

/** Returns the current file and range of a place; undefined if the text was removed. */
export function rangeIn(documents: readonly Document[], place: Place): { uri: string; range: Range } | undefined {
  for (const document of documents) {
    const range = document.rangeOf(place);
    if (range) return { uri: document.file, range };
  }
  return undefined;
}

/** Returns the current ranges of edits; undefined if the text of one of them was removed. */
export function placed(edits: readonly Edit[], documents: readonly Document[]): readonly PlacedEdit[] | undefined {
  const found = edits.flatMap(({ place, newText }) => {
    const at = rangeIn(documents, place);
    return at ? [{ ...at, newText }] : [];
  });
  return found.length === edits.length ? found : undefined;
}
