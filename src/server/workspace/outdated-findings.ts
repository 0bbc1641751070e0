/** Moves findings along with their text after an edit that changes the meaning, until new findings replace them. */

import type { Declaration, Finding, Place } from '../../language/declaration';
import { lastNotAfter, type Document } from '../../language/document';
import { textOfDeclarations } from '../../language/meaning';
import type { Span } from '../../language/span';
import { changedBetween } from '../../util/arrays';
import { isSameFile } from '../../util/file-key';
import { lazy } from '../../util/memoize';
import { changesInLines, type Replacement } from '../lsp/edits';

/** Searching a larger edit for its unchanged lines would delay the keystroke. */
const maxComparedLines = 200;

/** For the same reason, the findings in edited declarations are dropped if there are more of these. */
const maxComparedDeclarations = 200;

/** Returns the declarations that only the older files have, and those that only the newer files have. */
function editedDeclarations(
  before: readonly Document[],
  after: readonly Document[],
): { readonly removed: readonly Declaration[]; readonly added: readonly Declaration[] } {
  const changes = before.map(({ file, declarations }) => {
    const newer = after.find((document) => isSameFile(document.file, file));
    return changedBetween(declarations, newer?.declarations ?? []);
  });
  const older = new Set(changes.flatMap(({ old }) => old));
  const newer = new Set(changes.flatMap(({ fresh }) => fresh));
  return {
    removed: [...older].filter((declaration) => !newer.has(declaration)),
    added: [...newer].filter((declaration) => !older.has(declaration)),
  };
}

/** Returns where each declaration begins if their texts are joined. */
function startsOf(declarations: readonly Declaration[]): readonly number[] {
  let end = 0;
  return declarations.map(({ text }) => (end += text.length) - text.length);
}

/** Returns a span after the replacements; undefined if its text is deleted, or replaced together with other text. */
function spanAfter(span: Span, replacements: readonly Replacement[]): Span | undefined {
  let { start, end } = span;
  for (const replacement of replacements) {
    const replacedEnd = replacement.start + replacement.oldText.length;
    const growth = replacement.newText.length - replacement.oldText.length;
    if (replacedEnd <= span.start) {
      start += growth;
      end += growth;
    } else if (replacement.start < span.end) {
      const isInside = span.start <= replacement.start && replacedEnd <= span.end;
      end += growth;
      if (!isInside || end <= start) return undefined;
    }
  }
  return { start, end };
}

function isInComment({ declaration, span }: Place): boolean {
  return declaration.comments.some((comment) => comment.span.start <= span.start && span.start < comment.span.end);
}

/** Returns a function that finds a place in the newer files; undefined if its text is deleted or has become a comment. */
function placeFollower(before: readonly Document[], after: readonly Document[]): (place: Place) => Place | undefined {
  const { removed, added } = editedDeclarations(before, after);
  const removedStarts = new Map(startsOf(removed).map((start, index) => [removed[index], start]));
  const addedStarts = startsOf(added);
  const replacements = lazy(() =>
    changesInLines(textOfDeclarations(removed), textOfDeclarations(added), maxComparedLines),
  );
  return (place) => {
    const oldStart = removedStarts.get(place.declaration);
    if (oldStart === undefined) return place;
    if (removed.length > maxComparedDeclarations) return undefined;
    const span = spanAfter({ start: oldStart + place.span.start, end: oldStart + place.span.end }, replacements());
    if (!span) return undefined;
    const index = lastNotAfter(addedStarts, span.start);
    const declaration = added[index];
    if (!declaration) return undefined;
    const newStart = addedStarts[index] ?? 0;
    const end = Math.min(span.end - newStart, declaration.text.length);
    const followed = { declaration, span: { start: span.start - newStart, end } };
    return isInComment(followed) ? undefined : followed;
  };
}

/** Returns the findings of older files at their places in newer ones. They lose their fixes, which may be wrong now. */
export function outdatedFindings(
  findings: readonly Finding[],
  before: readonly Document[],
  after: readonly Document[],
): readonly Finding[] {
  if (findings.length === 0) return findings;
  const follow = placeFollower(before, after);
  const staysInPlace = ({ place }: { readonly place: Place }): boolean => follow(place) === place;
  return findings.flatMap((finding) => {
    const hasFixes = finding.fixes.length > 0 || finding.cause !== undefined;
    if (!hasFixes && staysInPlace(finding) && finding.related.every(staysInPlace)) return finding;
    const place = follow(finding.place);
    if (!place) return [];
    const related = finding.related.flatMap((other) => {
      const followed = follow(other.place);
      return followed ? { ...other, place: followed } : [];
    });
    return { ...finding, place, related, fixes: [], cause: undefined };
  });
}
