/** Converts changes of a design to the edits of the protocol. */

import { diffLines } from 'diff';
import type { TextDocumentEdit, TextEdit, WorkspaceEdit } from 'vscode-languageserver';
import type { PlacedEdit } from '../../checks/edits/placed-edits';
import { carryReplacement } from '../../language/carry';
import type { Document } from '../../language/document';
import type { PlannedFile } from '../../protocol/files';
import type { ChangedFile } from '../../protocol/remedies';
import { isSameFile } from '../../util/file-key';

export { placedEdits, rangeIn, type PlacedEdit } from '../../checks/edits/placed-edits';

/**
 * Maximum number of changed lines for which small edits are searched, which takes about half a second. Beyond that, the
 * whole text is replaced.
 */
const maxChangedLines = 2000;

/** `oldText` begins at the offset `start` and is replaced by `newText`. */
export interface Replacement {
  readonly start: number;
  readonly oldText: string;
  readonly newText: string;
}

function replacements(text: string, changedText: string, maxLines = maxChangedLines): readonly Replacement[] {
  const changes = diffLines(text, changedText, { maxEditLength: maxLines });
  if (!changes) return [{ start: 0, oldText: text, newText: changedText }];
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
    const { start, oldText, newText } = open ?? { start: at, oldText: '', newText: '' };
    open = added ? { start, oldText, newText: newText + value } : { start, oldText: oldText + value, newText };
    if (removed) at += value.length;
  }
  return open ? [...found, open] : found;
}

/** Checks whether an offset is in the middle of a surrogate pair or of a CRLF line break. */
function isInside(text: string, offset: number): boolean {
  return /^(?:\r\n|[\uD800-\uDBFF][\uDC00-\uDFFF])$/.test(text.slice(Math.max(0, offset - 1), offset + 1));
}

/** Removes the parts that the old and new text have in common at both ends. */
function trimmed({ start, oldText, newText }: Replacement): Replacement {
  const maxCommon = Math.min(oldText.length, newText.length);
  let before = 0;
  while (before < maxCommon && oldText[before] === newText[before]) before += 1;
  while (isInside(oldText, before) || isInside(newText, before)) before -= 1;
  let behind = 0;
  while (behind < maxCommon - before && oldText.at(-1 - behind) === newText.at(-1 - behind)) behind += 1;
  while (isInside(oldText, oldText.length - behind) || isInside(newText, newText.length - behind)) behind -= 1;
  return {
    start: start + before,
    oldText: oldText.slice(before, oldText.length - behind),
    newText: newText.slice(before, newText.length - behind),
  };
}

/** Splits a replacement that keeps the number of lines into one for each line. */
function splitIntoLines(replacement: Replacement): readonly Replacement[] {
  const oldLines = replacement.oldText.split('\n');
  const newLines = replacement.newText.split('\n');
  if (oldLines.length !== newLines.length) return [replacement];
  let nextStart = replacement.start;
  return oldLines.flatMap((oldText, index) => {
    const start = nextStart;
    const newText = newLines[index] ?? '';
    nextStart += oldText.length + 1;
    return oldText === newText ? [] : { start, oldText, newText };
  });
}

/** Returns what has changed in each line of a text. If more than `maxLines` differ, lines are only paired by their number. */
export function changesInLines(text: string, changedText: string, maxLines: number): readonly Replacement[] {
  return replacements(text, changedText, maxLines).flatMap(splitIntoLines).map(trimmed);
}

/** Returns the smallest edits that change a document to the new text, so that all other text stays untouched. */
export function editsTo(document: Document, changedText: string): readonly PlacedEdit[] {
  return replacements(document.text(), changedText)
    .map(trimmed)
    .map(({ start, oldText, newText }) => ({
      uri: document.file,
      range: { start: document.positionAt(start), end: document.positionAt(start + oldText.length) },
      newText,
    }));
}

/**
 * Like `editsTo` for an older version of a document, but returns the edits for the `current` one, whose comments and
 * layout can differ. undefined if they would not do the same there, or would remove a newer comment.
 */
export function carriedEditsTo(
  older: Document,
  changedText: string,
  current: Document,
): readonly PlacedEdit[] | undefined {
  return carryPlacedEdits(editsTo(older, changedText), [older], [current]);
}

/** Like `carriedEditsTo`, but returns the changed texts of the current files. */
export function carryTexts(
  files: readonly ChangedFile[],
  before: readonly Document[],
  after: readonly Document[],
): readonly ChangedFile[] | undefined {
  const carried = files.flatMap(({ uri, text }) => {
    const older = before.find(({ file }) => isSameFile(file, uri));
    const current = after.find(({ file }) => isSameFile(file, uri));
    const edits = older && current && carriedEditsTo(older, text, current);
    if (!edits) return [];
    const changed = edits.reduceRight((document, { range, newText }) => document.change(range, newText), current);
    return [{ uri, text: changed.text() }];
  });
  return carried.length === files.length ? carried : undefined;
}

/** Like `carryEdits`, for edits with ranges. */
export function carryPlacedEdits(
  edits: readonly PlacedEdit[],
  before: readonly Document[],
  after: readonly Document[],
): readonly PlacedEdit[] | undefined {
  const carried = edits.flatMap((edit) => {
    const { uri, range, newText } = edit;
    const from = before.find(({ file }) => isSameFile(file, uri));
    const to = after.find(({ file }) => isSameFile(file, uri));
    if (!from || !to) return [];
    if (from === to) return [edit];
    const oldSpan = { start: from.offsetAt(range.start), end: from.offsetAt(range.end) };
    const span = carryReplacement({ span: oldSpan, newText }, from, to)?.span;
    if (!span) return [];
    return [{ uri: to.file, range: { start: to.positionAt(span.start), end: to.positionAt(span.end) }, newText }];
  });
  return carried.length === edits.length ? carried : undefined;
}

/** Returns the version of an open file; null for other files, as required by the protocol. */
export type VersionOf = (uri: string) => number | null;

function byUri(edits: readonly PlacedEdit[]): readonly (readonly [string, readonly PlacedEdit[]])[] {
  const uris = new Set(edits.map(({ uri }) => uri));
  return [...uris].map((uri) => [uri, edits.filter((edit) => edit.uri === uri)]);
}

function plain({ range, newText }: PlacedEdit): TextEdit {
  return { range, newText };
}

/**
 * Converts edits of several files to the format of the protocol. `versions`: whether to include the versions of the
 * files. `write`: converts a single edit, for example to a snippet.
 */
export function workspaceEditOf(
  edits: readonly PlacedEdit[],
  versions: boolean,
  versionOf: VersionOf,
  write: (edit: PlacedEdit) => TextDocumentEdit['edits'][number] = plain,
): WorkspaceEdit {
  const files = byUri(edits);
  if (!versions) return { changes: Object.fromEntries(files.map(([uri, own]) => [uri, own.map(plain)])) };
  return {
    documentChanges: files.map(([uri, own]) => ({
      textDocument: { uri, version: versionOf(uri) },
      edits: own.map(write),
    })),
  };
}

/** Converts edits of several files to the form in which the extension applies them. */
export function plannedFiles(edits: readonly PlacedEdit[], versionOf: VersionOf): readonly PlannedFile[] {
  return byUri(edits).map(([uri, own]) => ({ uri, version: versionOf(uri), edits: own.map(plain) }));
}
