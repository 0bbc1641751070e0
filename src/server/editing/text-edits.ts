import { diffLines } from 'diff';
import type { Document } from '../../language/document';
import type { PlacedEdit } from './workspace-edit';

/**
 * Maximum number of changed lines for which small edits are searched, which takes about half a second. Beyond that, the
 * whole text is replaced.
 */
const maxChangedLines = 2000;

/** `old` begins at the offset `start` and is replaced by `put`. */
interface Replacement {
  readonly start: number;
  readonly old: string;
  readonly put: string;
}

function replacements(text: string, newText: string): readonly Replacement[] {
  const changes = diffLines(text, newText, { maxEditLength: maxChangedLines });
  if (!changes) return [{ start: 0, old: text, put: newText }];
  const found: Replacement[] = [];
  let at = 0;
  let open: Replacement | undefined;
  for (const { added, removed, value } of changes) {
    if (!added && !removed) {
      if (open) found.push(open);
      open = undefined;
      at += value.length;
      continue;
    }
    const { start, old, put } = open ?? { start: at, old: '', put: '' };
    open = added ? { start, old, put: put + value } : { start, old: old + value, put };
    if (removed) at += value.length;
  }
  return open ? [...found, open] : found;
}

/** Checks whether an offset is in the middle of a surrogate pair or of a CRLF line break. */
function isInside(text: string, offset: number): boolean {
  return /^(?:\r\n|[\uD800-\uDBFF][\uDC00-\uDFFF])$/.test(text.slice(Math.max(0, offset - 1), offset + 1));
}

/** Removes the parts that the old and new text have in common at both ends. */
function trimmed({ start, old, put }: Replacement): Replacement {
  const most = Math.min(old.length, put.length);
  let before = 0;
  while (before < most && old[before] === put[before]) before += 1;
  while (isInside(old, before) || isInside(put, before)) before -= 1;
  let behind = 0;
  while (behind < most - before && old.at(-1 - behind) === put.at(-1 - behind)) behind += 1;
  while (isInside(old, old.length - behind) || isInside(put, put.length - behind)) behind -= 1;
  return {
    start: start + before,
    old: old.slice(before, old.length - behind),
    put: put.slice(before, put.length - behind),
  };
}

/** Returns the smallest edits that change a document to the new text, so that all other text stays untouched. */
export function editsTo(document: Document, newText: string): readonly PlacedEdit[] {
  return replacements(document.text(), newText)
    .map(trimmed)
    .map(({ start, old, put }) => ({
      uri: document.file,
      range: { start: document.positionAt(start), end: document.positionAt(start + old.length) },
      newText: put,
    }));
}
