/** Applies edits to a document, and the preferred fixes of a design until none is left. */

import type { Edit, Finding } from '../language/declaration';
import type { Document } from '../language/document';
import { lineStartsOf } from '../language/span';
import { withStandardSpelling } from '../language/spelling/edits';
import { createDesignReader } from '../model/design';
import { haveFixesWorked, isUnreadableText, type Candidate } from './fix-validation';
import { createChecker } from './incremental/checker';

/** One fix that was applied. */
export interface AppliedFix {
  readonly code: string;
  readonly title: string;
  readonly file: string;
  /** The line of its finding before any fix, from 1. */
  readonly line: number;
}

/** The documents of a design, and their findings. */
interface CheckedDocuments {
  readonly documents: readonly Document[];
  readonly findings: readonly Finding[];
}

/** The documents after `fixAll`, in their old order, and the remaining findings. Unchanged documents stay the same objects. */
interface FixResult extends CheckedDocuments {
  /** The fixes, in the order in which they were applied. */
  readonly applied: readonly AppliedFix[];
}

type Check = (documents: readonly Document[]) => CheckedDocuments;

/** Maximum number of times that the text changes. Fixes that make others possible come in chains of a few. */
const maxRounds = 100;

/**
 * Applies preferred fixes until none is left. `only` restricts them to one code, or to codes for which the function
 * returns true. A fix is skipped if it does not remove its finding or causes a new error, other than in text that
 * could not be read before. Running it again changes nothing.
 */
export function fixAll(documents: readonly Document[], only?: string | ((code: string) => boolean)): FixResult {
  const isWanted = typeof only === 'string' ? (code: string): boolean => code === only : (only ?? (() => true));
  const [reader, checker] = [createDesignReader(), createChecker()];
  const check: Check = (edited) => ({ documents: edited, findings: checker.check(reader.read(edited)) });
  const applied: AppliedFix[] = [];
  // For each line of each document, the line that it had at first.
  const origins = documents.map(({ lineCount }) => Array.from({ length: lineCount }, (_, index) => index + 1));
  let current = check(documents);
  for (let count = 0; count < maxRounds; count += 1) {
    const round = applyNextFixes(current, isWanted, check);
    if (!round) break;
    const edits = round.batch.flatMap(({ fix }) => fix.edits);
    const fixes = round.batch.flatMap(singleFixesOf);
    for (const [index, document] of current.documents.entries()) {
      const lines = origins[index] ?? [];
      for (const { finding, fix } of fixes) {
        const start = document.rangeOf(finding.place)?.start;
        if (start)
          applied.push({ code: finding.code, title: fix.title, file: document.file, line: lines[start.line] ?? 1 });
      }
      origins[index] = originsAfter(document, edits, lines);
    }
    current = round.after;
  }
  return { ...current, applied };
}

/** The fix of a finding that stands for several does what their fixes do. */
function singleFixesOf(candidate: Candidate): readonly Candidate[] {
  const { standsFor } = candidate.finding;
  return standsFor ? preferredFixesOf(standsFor()) : [candidate];
}

/** Returns the original number of each line after some edits. A new line has that of the line where it was inserted. */
function originsAfter(document: Document, edits: readonly Edit[], origins: readonly number[]): number[] {
  const counts = origins.map(() => 1);
  for (const { place, newText } of edits) {
    const range = document.rangeOf(place);
    if (!range) continue;
    const { start, end } = range;
    const added = lineStartsOf(newText).length - 1;
    const kept = Math.min(added, end.line - start.line);
    for (let line = start.line + kept; line < end.line; line += 1) counts[line] = (counts[line] ?? 1) - 1;
    counts[end.line] = (counts[end.line] ?? 1) + added - kept;
  }
  return origins.flatMap((origin, line) => Array.from({ length: counts[line] ?? 1 }, () => origin));
}

/**
 * Applies as many fixes at once as possible; undefined if none works. A batch that does not work is halved. A single fix
 * that does not work is skipped until the next round, because it can work on a changed text.
 */
function applyNextFixes(
  { documents, findings }: CheckedDocuments,
  isWanted: (code: string) => boolean,
  check: Check,
): { readonly batch: readonly Candidate[]; readonly after: CheckedDocuments } | undefined {
  let candidates = preferredFixesOf(findings.filter(({ code }) => isWanted(code)));
  let batch = nextBatch(documents, candidates);
  while (batch[0]) {
    const edits = batch.flatMap(({ fix }) => fix.edits);
    const after = check(documents.map((document) => editedDocument(document, edits)));
    if (haveFixesWorked(batch, findings, after.findings)) return { batch, after };
    if (batch.length > 1) {
      batch = batch.slice(0, Math.ceil(batch.length / 2));
    } else {
      candidates = withoutFix(candidates, batch[0]);
      batch = nextBatch(documents, candidates);
    }
  }
  return undefined;
}

function preferredFixesOf(findings: readonly Finding[]): readonly Candidate[] {
  return findings.flatMap((finding) => {
    const fix = finding.fixes.find((one) => one.preferred && one.snippet !== true);
    return fix ? [{ finding, fix }] : [];
  });
}

/** Also leaves out the same fix for the same message elsewhere, so that a repeated mistake is only tried once. */
function withoutFix(candidates: readonly Candidate[], failed: Candidate): readonly Candidate[] {
  const textsOf = ({ finding, fix }: Candidate): string => [finding.code, finding.message, fix.title].join('\n');
  return candidates.filter((candidate) => textsOf(candidate) !== textsOf(failed));
}

/** Selects fixes that change different lines. Text that cannot be read is fixed first, because it can hide other findings. */
function nextBatch(documents: readonly Document[], candidates: readonly Candidate[]): readonly Candidate[] {
  const ofUnreadableText = candidates.filter(({ finding }) => isUnreadableText(finding));
  const changedLines = new Set<string>();
  return (ofUnreadableText.length > 0 ? ofUnreadableText : candidates).filter(({ fix }) => {
    const lines = documents.flatMap((document) => fix.edits.flatMap((edit) => linesOf(document, edit)));
    if (lines.some((line) => changedLines.has(line))) return false;
    for (const line of lines) changedLines.add(line);
    return true;
  });
}

/** Returns the lines that an edit changes in a document, as `FILE:LINE`. */
function linesOf(document: Document, { place }: Edit): readonly string[] {
  const range = document.rangeOf(place);
  if (!range) return [];
  const { start, end } = range;
  return Array.from({ length: end.line - start.line + 1 }, (_, index) => `${document.file}:${start.line + index}`);
}

/** Returns the text of a document after the edits. */
export function applyEdits(document: Document, edits: readonly Edit[]): string {
  return editedDocument(document, edits).text();
}

/** An edit with offsets in its document. */
interface Change {
  readonly start: number;
  readonly end: number;
  readonly newText: string;
}

/** Each change of a document copies its list of declarations, so more changes than this are made as one. */
const maxSeparateChanges = 100;

/** Returns one change that does the same as several, which are in the order of the text and do not overlap. */
function joinChanges(document: Document, changes: readonly Change[]): Change {
  const text = document.text();
  const start = changes[0]?.start ?? 0;
  let end = start;
  let newText = '';
  for (const change of changes) {
    newText += text.slice(end, change.start) + change.newText;
    end = change.end;
  }
  return { start, end, newText };
}

/**
 * Applies edits to a document. Edits of other documents are ignored, and so are edits that overlap an earlier one.
 * Insertions at the same position keep their order. Unchanged declarations stay the same objects.
 */
export function editedDocument(document: Document, edits: readonly Edit[]): Document {
  const inOrder = withStandardSpelling(edits)
    .flatMap(({ place, newText }) => {
      const range = document.rangeOf(place);
      return range ? [{ start: document.offsetAt(range.start), end: document.offsetAt(range.end), newText }] : [];
    })
    .sort((one, other) => one.start - other.start || one.end - other.end);
  let lastEnd = 0;
  const withoutOverlaps = inOrder.filter(({ start, end }) => {
    if (start < lastEnd) return false;
    lastEnd = end;
    return true;
  });
  const changes =
    withoutOverlaps.length > maxSeparateChanges ? [joinChanges(document, withoutOverlaps)] : withoutOverlaps;
  // From the last to the first, so that the offsets of the others remain valid.
  return changes.reduceRight(
    (edited, { start, end, newText }) =>
      edited.change({ start: edited.positionAt(start), end: edited.positionAt(end) }, newText),
    document,
  );
}
