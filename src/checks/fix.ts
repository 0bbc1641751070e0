/** Applies the preferred fixes of a design until none is left. */

import type { Document } from '../language/document';
import type { Edit, Finding, Fix } from '../language/declaration';
import { createDesignReader } from '../model/design';
import { createChecker } from './incremental/checker';

/** One fix that was applied. */
export interface AppliedFix {
  readonly code: string;
  readonly title: string;
}

/** The result of `fixAll`. */
interface FixResult {
  /** All documents in the same order. Unchanged ones remain the same objects. */
  readonly documents: readonly Document[];
  /** The fixes, in the order in which they were applied. */
  readonly applied: readonly AppliedFix[];
  /** The findings that remain. */
  readonly findings: readonly Finding[];
}

/** Maximum number of rounds. Fixes that make others possible come in chains of a few. */
const maxRounds = 100;

/**
 * Returns the text of a document after the edits. Edits of other documents are ignored, and so are edits that overlap an earlier one. Insertions
 * at the same position keep their order.
 */
export function applyEdits(document: Document, edits: readonly Edit[]): string {
  return editedDocument(document, edits).text();
}

interface PlacedEdit {
  readonly start: number;
  readonly end: number;
  readonly newText: string;
}

/** Converts the edits of this document to offsets in its text. */
function spansOf(document: Document, edits: readonly Edit[]): PlacedEdit[] {
  return edits.flatMap(({ place, newText }) => {
    const range = document.rangeOf(place);
    return range ? [{ start: document.offsetAt(range.start), end: document.offsetAt(range.end), newText }] : [];
  });
}

/**
 * Applies preferred fixes until none is left. `only` restricts them to one code, or to codes for which the function
 * returns true. A fix is skipped if it does not remove its finding or causes a new error, other than in text that
 * could not be read before. Running it again changes nothing.
 */
export function fixAll(documents: readonly Document[], only?: string | ((code: string) => boolean)): FixResult {
  const isWanted = typeof only === 'string' ? (code: string): boolean => code === only : (only ?? (() => true));
  const validate = createFixValidator();
  const refused = new Set<string>();
  let state = validate(documents);
  const applied: AppliedFix[] = [];
  for (let changes = 0; changes < maxRounds;) {
    const candidates = independentFixes(state.documents, candidatesOf(state.findings, isWanted, refused));
    if (candidates.length === 0) break;
    const next = applyAll(validate, state, candidates, refused);
    if (next.taken.length === 0) continue;
    // A fix that was refused before can succeed on the new text. Trying it again ensures that another run would change
    // nothing.
    refused.clear();
    changes += 1;
    for (const { finding, fix } of next.taken) applied.push({ code: finding.code, title: fix.title });
    state = next.state;
  }
  return { ...state, applied };
}

interface State {
  readonly documents: readonly Document[];
  readonly findings: readonly Finding[];
}

interface Candidate {
  readonly finding: Finding;
  readonly fix: Fix;
}

type FixValidator = (documents: readonly Document[]) => State;

/** Creates a function that checks documents. Parts that have not changed since the last call are not checked again. */
function createFixValidator(): FixValidator {
  const reader = createDesignReader();
  const checker = createChecker();
  return (documents) => ({ documents, findings: checker.check(reader.read(documents)) });
}

/** Identifies a fix by its texts, to recognize it if it was refused before. */
function identityOf({ finding, fix }: Candidate): string {
  return JSON.stringify([finding.code, finding.message, fix.title]);
}

/**
 * Codes of findings about text that could not be parsed. Fixing such text can reveal other findings, so such a fix is
 * only rejected for new errors of the language.
 */
const syntaxCodes: ReadonlySet<string> = new Set([
  'language/syntax',
  'language/unknown-block',
  'language/unknown-attribute',
  'language/wrong-type',
]);

/** Selects the next fixes. Syntax errors are fixed first, because they can hide other findings. */
function candidatesOf(
  findings: readonly Finding[],
  isWanted: (code: string) => boolean,
  refused: ReadonlySet<string>,
): readonly Candidate[] {
  const candidates = findings
    .filter((finding) => isWanted(finding.code))
    .flatMap((finding) => {
      const fix = finding.fixes.find((one) => one.preferred && one.snippet !== true);
      return fix ? [{ finding, fix }] : [];
    })
    .filter((candidate) => !refused.has(identityOf(candidate)));
  const first = candidates.filter(({ finding }) => syntaxCodes.has(finding.code));
  return first.length > 0 ? first : candidates;
}

/** Selects fixes that can be applied together because they change different lines. */
function independentFixes(documents: readonly Document[], candidates: readonly Candidate[]): readonly Candidate[] {
  const taken = documents.map(() => new Set<number>());
  const lines = (document: Document, edits: readonly Edit[]): readonly number[] =>
    edits.flatMap(({ place }) => {
      const range = document.rangeOf(place);
      if (!range) return [];
      return Array.from({ length: range.end.line - range.start.line + 1 }, (_, index) => range.start.line + index);
    });
  return candidates.filter(({ fix }) => {
    const touched = documents.map((document) => lines(document, fix.edits));
    const isFree = touched.every((numbers, index) => numbers.every((line) => taken[index]?.has(line) !== true));
    if (isFree) touched.forEach((numbers, index) => numbers.forEach((line) => taken[index]?.add(line)));
    return isFree;
  });
}

interface Outcome {
  readonly state: State;
  readonly taken: readonly Candidate[];
}

/** Applies all candidates at once. If this causes errors, applies one half, and then tries the other half on the result. */
function applyAll(
  validate: FixValidator,
  state: State,
  candidates: readonly Candidate[],
  refused: Set<string>,
): Outcome {
  const edits = candidates.flatMap(({ fix }) => fix.edits);
  const next = validate(state.documents.map((document) => editedDocument(document, edits)));
  if (isImprovement(state.findings, next.findings, candidates)) return { state: next, taken: candidates };
  const [single] = candidates;
  if (single && candidates.length === 1) {
    refused.add(identityOf(single));
    return { state, taken: [] };
  }
  const half = candidates.slice(0, Math.ceil(candidates.length / 2));
  return applyAll(validate, state, half, refused);
}

/**
 * Applies edits to a document, starting with the last one, so that the positions of the others remain valid. Unchanged
 * declarations remain the same objects.
 */
export function editedDocument(document: Document, edits: readonly Edit[]): Document {
  const placed = spansOf(document, edits).sort((a, b) => a.start - b.start || a.end - b.end);
  let at = 0;
  const independentFixes = placed.filter(({ start, end }) => {
    const isApart = start >= at;
    if (isApart) at = end;
    return isApart;
  });
  return independentFixes.reduceRight((before, { start, end, newText }) => {
    const range = { start: before.positionAt(start), end: before.positionAt(end) };
    return before.change(range, newText);
  }, document);
}

/**
 * Checks that the number of findings has decreased by the number of fixes for each code, and that there are no new
 * errors.
 */
function isImprovement(
  before: readonly Finding[],
  after: readonly Finding[],
  candidates: readonly Candidate[],
): boolean {
  const revealsContent = candidates.every(({ finding }) => finding.code.startsWith('language/unknown-'));
  const isBlocks = candidates.every(({ finding }) => finding.code === 'language/unknown-block');
  const isLeft = (finding: Finding): boolean => !mayBeRevealed(finding, isBlocks);
  if (revealsContent && !after.every(isLeft) && isImprovement(before, after.filter(isLeft), candidates)) return true;
  const fixed = countByCode(candidates.map(({ finding }) => finding));
  const old = countByCode(before);
  const left = countByCode(after);
  for (const [code, count] of fixed) {
    if ((left.get(code) ?? 0) > (old.get(code) ?? 0) - count) return false;
  }
  const isError = ({ severity }: Finding): boolean => severity === 'error';
  const oldErrors = countByCode(before.filter(isError));
  const errors = countByCode(after.filter(isError));
  const mayReveal = candidates.every(({ finding }) => syntaxCodes.has(finding.code));
  return [...errors].every(
    ([code, count]) => count <= (oldErrors.get(code) ?? 0) || (mayReveal && !code.startsWith('language/')),
  );
}

/**
 * The content of an unknown block or attribute is not read, so its fix can reveal errors that were there before. In an
 * attribute, a value without any fix rather shows that another attribute was meant.
 */
function mayBeRevealed({ code, fixes }: Finding, inBlock: boolean): boolean {
  if (syntaxCodes.has(code) && fixes.some(({ preferred }) => preferred)) return true;
  if (inBlock) return code.startsWith('language/') && code !== 'language/unknown-block' && code !== 'language/syntax';
  return code === 'language/wrong-type' && fixes.length > 0;
}

function countByCode(findings: readonly Finding[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { code } of findings) counts.set(code, (counts.get(code) ?? 0) + 1);
  return counts;
}
