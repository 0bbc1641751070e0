/** Hides findings and changes their severity, as comments and the `rules` block of a design ask. */

import { commentPatterns } from '../language/comments';
import type { Comment, Declaration, Finding, Fix, Place, Severity } from '../language/declaration';
import { mergeConflictCode } from '../language/merge-conflicts';
import { endOfLine, type Span } from '../language/span';
import { writeString } from '../language/tokens';
import type { Block, ListValue, Value } from '../language/tree';
import type { Design } from '../model/design';
import type { RuleSettings } from '../model/elements';
import { ofEach } from '../util/arrays';
import { paragraph } from '../util/text';
import { blocksSimulation, isSimulationCode, isFindingCode, languageFinding, nearestCode } from './codes';
import { combineByCause } from './common-causes';
import { isBlank, removal, removeFromList, removeStatement, startOfNextLine } from './edits/text';
import type { Found } from './rule';

/** The comments of a declaration that hide findings, and the next declaration: a comment above a block belongs to the previous declaration. */
export interface DeclarationSuppressions {
  readonly declaration: Declaration;
  /** Undefined at the end of a file. */
  readonly next: Declaration | undefined;
  readonly suppressions: readonly Suppression[];
}

/** Returns the comments that hide findings in the declaration at a position of the design. */
export function suppressionsAt(
  { bound }: Design,
  position: number,
  suppressions: readonly Suppression[],
): DeclarationSuppressions | undefined {
  const own = bound[position]?.declaration;
  const next = bound[position + 1]?.declaration;
  return own && { declaration: own, next: next?.file === own.file ? next : undefined, suppressions };
}

/**
 * Returns the range that a comment covers: the next line and the blocks that begin there. Lines with only comments are
 * skipped.
 */
function coveredNext(
  { declaration, next }: Pick<DeclarationSuppressions, 'declaration' | 'next'>,
  { comment }: Suppression,
): Place | undefined {
  const own = nextCodeLine(declaration, startOfNextLine(declaration.text, comment.span.end));
  if (own) return own;
  return next && nextCodeLine(next, 0);
}

/** Finds the first line from `offset` on that is not a comment, with the blocks that begin on it. Undefined at the end of the text. */
function nextCodeLine(declaration: Declaration, offset: number): Place | undefined {
  const { text, comments } = declaration;
  let start = offset;
  for (;;) {
    if (start >= text.length) return undefined;
    const end = endOfLine(text, start);
    const comment = comments.find(({ span }) => span.start >= start && span.start < end);
    const isComment =
      comment !== undefined &&
      isBlank(text, { start, end: comment.span.start }) &&
      isBlank(text, { start: comment.span.end, end: endOfLine(text, comment.span.end) });
    if (!isComment) return { declaration, span: withBlocks(declaration.blocks, { start, end }) };
    start = startOfNextLine(text, comment.span.end);
  }
}

function withBlocks(blocks: readonly Block[], line: Span): Span {
  const ends = blocks.flatMap((block): readonly number[] => {
    const { start } = block.keyword.span;
    if (start >= line.start && start < line.end) return [block.span.end];
    const isAround = block.span.start < line.start && line.start < block.span.end;
    return isAround
      ? [
          withBlocks(
            block.items.filter((item) => item.kind === 'block'),
            line,
          ).end,
        ]
      : [];
  });
  return { start: line.start, end: Math.max(line.end, ...ends) };
}

/**
 * Reports comments that hide nothing, and single codes in them without effect. Not for files that are only a part of a
 * design, because their findings depend on the other files. Codes of findings that come later are ignored.
 */
function unusedSuppressions(
  { cluster }: Design,
  suppressing: readonly DeclarationSuppressions[],
  used: ReadonlySet<NamedCode>,
): readonly Found[] {
  const isPart = cluster.settings === undefined;
  return suppressing.flatMap(({ declaration, suppressions }) =>
    suppressions.flatMap((suppression): readonly Found[] => {
      const { codes, comment } = suppression;
      if (codes.length === 0) {
        const message = 'This comment has no effect: add the codes that it should hide.';
        return [{ message, place: { declaration, span: comment.span }, faded: true }];
      }
      return codes
        .filter((code) => !used.has(code))
        .flatMap((code) => {
          const place = { declaration, span: code.span };
          const fixes = [withoutCode(declaration, suppression, code)];
          if (!isFindingCode(code.text)) return misspelt(code, place, fixes);
          if (blocksSimulation(code.text)) {
            const message = `${code.text} cannot be hidden: the design cannot be simulated before this error is fixed.`;
            return { message, place, fixes, faded: true as const };
          }
          if (isPart || isSimulationCode(code.text)) return [];
          const message = `No ${code.text} to hide ${suppression.reach === 'next line' ? 'on the next line' : 'in the rest of the file'}. Remove the code.`;
          return { message, place, fixes, faded: true as const };
        });
    }),
  );
}

function misspelt({ text }: NamedCode, place: Place, removals: readonly Fix[]): Found {
  const meant = nearestCode(text);
  const what = `${text} is not a known code, so this has no effect.`;
  if (meant === undefined) return { message: what, place, fixes: removals, faded: true };
  const fix: Fix = { title: `Change to ${meant}`, preferred: false, edits: [{ place, newText: meant }] };
  const fixes = [fix, ...removals.map((one) => ({ ...one, preferred: false }))];
  return { message: `${what} Did you mean ${meant}?`, place, fixes };
}

/** Returns the fix that removes a code from a comment, or the whole comment if it has no other code. */
function withoutCode(declaration: Declaration, { codes, comment }: Suppression, code: NamedCode): Fix {
  const title = `Remove ${code.text} from the comment`;
  if (codes.length === 1) return { title, preferred: true, edits: [removeStatement(declaration, comment.span)] };
  const index = codes.indexOf(code);
  const [before, after] = [codes[index - 1], codes[index + 1]];
  const start = after ? code.span.start : (before?.span.end ?? code.span.start);
  const end = after ? after.span.start : code.span.end;
  return { title, preferred: true, edits: [removal(declaration, { start, end })] };
}

/** The effect of a list in `rules` on the codes it contains. */
export type SeveritySetting = Severity | 'off';

const settings: readonly SeveritySetting[] = ['off', 'error', 'warning', 'info', 'hint'];

/** A code in a list of `rules`. */
interface Mention {
  readonly setting: SeveritySetting;
  readonly code: string;
  readonly item: Value;
  readonly list: ListValue;
}

/** Returns all codes in the order of the text. If a list is declared twice, the first one is used. */
function mentionsIn({ block }: RuleSettings): readonly Mention[] {
  const seen = new Set<SeveritySetting>();
  return block.items.flatMap((item): readonly Mention[] => {
    if (item.kind !== 'attribute' || item.value?.kind !== 'list') return [];
    const list = item.value;
    const setting = settings.find((one) => one === item.name.text);
    if (!setting || seen.has(setting)) return [];
    seen.add(setting);
    return list.items.flatMap((one) =>
      one.kind === 'string' || one.kind === 'name' ? [{ setting, code: one.text, item: one, list }] : [],
    );
  });
}

/**
 * Returns the setting for each code in `rules`. If a code occurs twice, the first entry is used. Unknown codes, and
 * those that cannot be changed, are ignored.
 */
export function severitySettingsIn(rules: RuleSettings | undefined): ReadonlyMap<string, SeveritySetting> {
  const found = new Map<string, SeveritySetting>();
  if (!rules) return found;
  for (const { code, setting } of mentionsIn(rules)) {
    if (isFindingCode(code) && !blocksSimulation(code) && !found.has(code)) found.set(code, setting);
  }
  return found;
}

/** Reports codes in the lists that have no effect, or not the intended one. */
function ineffectiveMentions(rules: RuleSettings | undefined): readonly Found[] {
  if (!rules) return [];
  const first = new Map<string, Mention>();
  const mentions = mentionsIn(rules);
  const listed = new Set(mentions.map(({ code }) => code));
  return mentions.flatMap((mention) => {
    const { code, item } = mention;
    const earlier = first.get(code);
    first.set(code, earlier ?? mention);
    const place: Place = { declaration: rules.declaration, span: item.span };
    const removal = removed(rules, mention);
    if (!isFindingCode(code)) return unknown(code, place, removal, listed);
    if (blocksSimulation(code) && mention.setting !== 'error') {
      const message = `${code} cannot be turned off or lowered, because it prevents simulations.`;
      return { message, place, fixes: removal };
    }
    if (!earlier) return [];
    const related = [{ place: { ...place, span: earlier.item.span }, message: 'The first entry is here.' }];
    const where =
      earlier.setting === mention.setting
        ? 'listed twice'
        : `in two lists, '${earlier.setting}' and '${mention.setting}'`;
    return { message: `${code} is ${where}. The first entry counts.`, place, related, fixes: removal };
  });
}

function unknown(code: string, place: Place, removal: readonly Fix[], listed: ReadonlySet<string>): Found {
  const meant = nearestCode(code);
  if (meant === undefined) {
    const fixes = removal.map((fix) => ({ ...fix, preferred: false }));
    return { message: `${code} is not a known code, so this has no effect.`, place, fixes };
  }
  const fix = {
    title: `Change to ${meant}`,
    preferred: !listed.has(meant),
    edits: [{ place, newText: writeString(meant) }],
  };
  return { message: `${code} is not a known code, so this has no effect. Did you mean ${meant}?`, place, fixes: [fix] };
}

function removed({ declaration }: RuleSettings, { code, item, list }: Mention): readonly Fix[] {
  const edit = removeFromList(declaration, list, item);
  return edit ? [{ title: `Remove ${code}`, preferred: true, edits: [edit] }] : [];
}

/**
 * Applies the comments that hide findings and the severities in `rules` of the cluster. Comments and lists without effect are reported as
 * findings, too.
 */
export function shownFindings(
  design: Design,
  findings: readonly Finding[],
  suppressing: readonly DeclarationSuppressions[],
  combine = combineByCause,
): readonly Finding[] {
  const { rules } = design.cluster;
  if (suppressing.length === 0 && !rules) return combine(findings);
  if (findings[0]?.code === mergeConflictCode) return findings;
  const hides = createSuppressionLookup(design, suppressing);
  const used = new Set<NamedCode>();
  const kept = findings.filter((finding) => {
    if (blocksSimulation(finding.code)) return true;
    const hiding = hides(finding);
    for (const one of hiding) used.add(one);
    return hiding.length === 0;
  });
  const settings = severitySettingsIn(rules);
  return [
    ...combine(kept),
    ...ineffectiveMentions(rules).map((found) => languageFinding('language/rule-setting', found)),
    ...unusedSuppressions(design, suppressing, used).map((found) =>
      languageFinding('language/unused-suppression', found),
    ),
  ].flatMap((finding) => withSeverity(finding, settings.get(finding.code)));
}

/** Returns a function that gives the severity of a finding after comments and `rules`; undefined if these hide it. */
export function shownSeverityIn(design: Design): (finding: Finding) => Severity | undefined {
  const commented = design.bound.flatMap(({ declaration }, position) => {
    const own = suppressionsIn(declaration);
    return own.length === 0 ? [] : (suppressionsAt(design, position, own) ?? []);
  });
  const hides = createSuppressionLookup(design, commented);
  const settings = severitySettingsIn(design.cluster.rules);
  return (finding) => {
    const setting = settings.get(finding.code) ?? finding.severity;
    return setting === 'off' || hides(finding).length > 0 ? undefined : setting;
  };
}

/** Applies comments and `rules` to findings that come later than the others. Comments and lists without effect are already reported. */
export function shownSimulationFindings(design: Design, findings: readonly Finding[]): readonly Finding[] {
  if (findings.length === 0) return findings;
  const shownSeverityOf = shownSeverityIn(design);
  return findings.flatMap((finding) => withSeverity(finding, shownSeverityOf(finding) ?? 'off'));
}

/**
 * Adds the findings that need simulations to those of the checks. A virtual machine that is too large both for its node and for the cluster
 * is one mistake, so its first finding gets the fixes of the later one, and its message as a detail.
 */
export function withLaterFindings(found: readonly Finding[], later: readonly Finding[]): readonly Finding[] {
  const second = later.find(({ code }) => code === 'capacity/not-tolerant');
  const isAtSecond = ({ declaration, span }: Place): boolean =>
    declaration === second?.place.declaration && span.start === second.place.span.start;
  const first = found.find(({ code, place }) => code === 'capacity/node-overcommitted' && isAtSecond(place));
  if (!first || first.severity !== second?.severity) return [...found, ...later];
  const both = { ...first, detail: paragraph(first.detail, second.message), fixes: second.fixes };
  return [...found.map((one) => (one === first ? both : one)), ...later.filter((one) => one !== second)];
}

/** Applies a severity to a finding. Returns nothing if the rule is turned off. */
function withSeverity(finding: Finding, setting: SeveritySetting = finding.severity): readonly Finding[] {
  if (setting === 'off') return [];
  return [setting === finding.severity ? finding : { ...finding, severity: setting }];
}

/** The range in which a comment hides findings. */
interface SuppressedRange {
  readonly declaration: Declaration;
  readonly start: number;
  /** Undefined: the rest of the file. */
  readonly end: number | undefined;
  readonly code: NamedCode;
}

/** Returns a function that finds the codes in comments which hide a finding. */
function createSuppressionLookup(
  design: Design,
  suppressing: readonly DeclarationSuppressions[],
): (finding: Finding) => readonly NamedCode[] {
  const covers = new Map<string, SuppressedRange[]>();
  for (const one of suppressing) {
    for (const suppression of one.suppressions) {
      for (const cover of coversOf(one, suppression)) {
        covers.set(cover.code.text, [...(covers.get(cover.code.text) ?? []), cover]);
      }
    }
  }
  return ({ code, place, related, cause }) =>
    (covers.get(code) ?? [])
      .filter(
        (cover) =>
          isCovered(design, cover, place) ||
          (cause !== undefined && isCovered(design, cover, cause.place)) ||
          related.some((one) => one.canHide && isCovered(design, cover, one.place)),
      )
      .map((cover) => cover.code);
}

function coversOf(suppressing: DeclarationSuppressions, suppression: Suppression): readonly SuppressedRange[] {
  const { codes, comment, reach } = suppression;
  const { declaration } = suppressing;
  if (reach === 'rest of the file') {
    return codes.map((code) => ({ declaration, start: comment.span.start, end: undefined, code }));
  }
  const covered = coveredNext(suppressing, suppression);
  return covered ? codes.map((code) => ({ declaration: covered.declaration, ...covered.span, code })) : [];
}

function isCovered(design: Design, { declaration, start, end }: SuppressedRange, place: Place): boolean {
  const at = place.span.start;
  if (place.declaration === declaration) return at >= start && (end === undefined || at < end);
  return (
    end === undefined && place.declaration.file === declaration.file && isAfter(design, place.declaration, declaration)
  );
}

function isAfter({ documents, bound }: Design, one: Declaration, other: Declaration): boolean {
  const document = documents.find(({ file }) => file === other.file);
  if (document) return (document.lineOf(one) ?? 0) > (document.lineOf(other) ?? 0);
  return bound.find(({ declaration }) => declaration === one || declaration === other)?.declaration === other;
}

/** A code in a comment. */
interface NamedCode {
  readonly text: string;
  readonly span: Span;
}

/** A comment that hides findings: on the next line or in the next block, or in the rest of the file. */
export interface Suppression {
  readonly reach: 'next line' | 'rest of the file';
  readonly codes: readonly NamedCode[];
  readonly comment: Comment;
}

/** The text after the codes: a reason after two dashes, or the end of a block comment. */
const endOfCodes = /--|\*\/$/;

/** Returns the comments of a declaration that hide findings. */
export function suppressionsIn({ comments }: Declaration): readonly Suppression[] {
  return ofEach(comments, (comment): readonly Suppression[] => {
    const start = commentPatterns.suppression.exec(comment.text);
    if (!start) return [];
    const offset = start[0].length;
    const rest = comment.text.slice(offset);
    const listed = rest.slice(0, endOfCodes.exec(rest)?.index);
    const codes = [...listed.matchAll(/[^\s,]+/g)].map(({ 0: text, index }): NamedCode => {
      const from = comment.span.start + offset + index;
      return { text, span: { start: from, end: from + text.length } };
    });
    return [{ reach: start[1] === undefined ? 'rest of the file' : 'next line', codes, comment }];
  });
}
