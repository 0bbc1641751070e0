/**
 * Tries the preferred fix of a value. If the value is then implausible, has a warning or still cannot be read, the fix
 * has chosen one of several meanings, and is not preferred.
 */

import type { Declaration, Finding, Fix } from '../language/declaration';
import { parseDeclaration } from '../language/parser/parse';
import { mayContain } from '../language/schema/schema';
import type { Version } from '../language/schema/version';
import { endOfLine, type Span } from '../language/span';
import type { Attribute, Block, Item } from '../language/tree';
import { bindDeclaration } from '../model/bind/declaration';
import type { Cluster } from '../model/cluster';
import { unique } from '../util/arrays';
import { editedText } from './edits/text';
import { withoutPreference } from './edits/value-fixes';
import { nestingAt } from './intended/fixes';
import type { Found } from './rule';
import { ambiguousSize } from './rules/language/ambiguous-size';
import { implausibleValue } from './rules/value/implausible';
import { malformedValue } from './rules/value/malformed';

const codesOfValues: readonly string[] = ['language/syntax', 'language/wrong-type', 'language/out-of-range'];
const triedCodes: ReadonlySet<string> = new Set([...codesOfValues, 'language/unknown-attribute']);
const rulesOfValues = [ambiguousSize, implausibleValue, malformedValue];

/** Maximum number of further preferred fixes that a statement may need. */
const maxSteps = 4;

/** The blocks around a statement, without their other contents. A trial takes the same time in a block of any size. */
interface Frame {
  readonly before: string;
  readonly after: string;
  readonly version: Version;
}

/** What is still wrong with a statement after its preferred fixes. */
interface RemainingProblem {
  readonly message: string;
  readonly isError: boolean;
  /** The statement after each fix of that finding. */
  readonly readings: readonly { readonly title: string; readonly statement: string }[];
}

function isInside(outer: Span, { start, end }: Span): boolean {
  return outer.start <= start && end <= outer.end;
}

/** Returns the text of a statement after a fix; undefined if the fix changes anything else. */
function fixedStatement(declaration: Declaration, statement: Span, { edits, snippet }: Fix): string | undefined {
  const staysInside = edits.every(({ place }) => place.declaration === declaration && isInside(statement, place.span));
  return staysInside && !snippet ? editedText(declaration, statement, edits) : undefined;
}

function findRemainingProblem(frame: Frame, statement: string, steps = maxSteps): RemainingProblem | undefined {
  const declaration = parseDeclaration('', frame.before + statement + frame.after);
  const span = { start: frame.before.length, end: frame.before.length + statement.length };
  const bound = bindDeclaration(declaration, { version: frame.version, blocks: new Map() });
  const errors = bound.findings.filter(({ code }) => codesOfValues.includes(code) || code === 'language/unknown-block');
  const findings: readonly Found[] = [...errors, ...rulesOfValues.flatMap((rule) => rule.check(bound))].filter(
    ({ place }) => isInside(span, place.span),
  );
  const first = findings.find(({ fixes = [] }) => fixes.length > 0) ?? findings[0];
  if (!first) return undefined;
  const nextFix = findings.flatMap(({ fixes = [] }) => fixes).find(({ preferred }) => preferred);
  const next = nextFix && steps > 0 ? fixedStatement(declaration, span, nextFix) : undefined;
  if (next !== undefined) return findRemainingProblem(frame, next, steps - 1);
  const readings = (first.fixes ?? []).flatMap((fix) => {
    const text = fixedStatement(declaration, span, fix);
    return text === undefined ? [] : { title: fix.title, statement: text };
  });
  return { message: first.message, isError: first.severity === 'error', readings };
}

/** In `description = Main server A`, the last words are read as a block that cannot be there. */
function isRestOfValue(block: Block, before: Item, item: Item): boolean {
  const isUnknown = item.kind === 'block' && !item.body && !mayContain(block.keyword.text, item.keyword.text);
  return isUnknown && item.span.start === before.span.end + 1;
}

/** Returns an attribute with the text after it that belongs to no other statement. */
function statementOf({ text }: Declaration, block: Block, attribute: Attribute): Span {
  const index = block.items.indexOf(attribute);
  const following = block.items[index + 1];
  const next = following && isRestOfValue(block, attribute, following) ? block.items[index + 2] : following;
  const limit = Math.min(next?.span.start ?? block.span.end, endOfLine(text, attribute.span.end));
  const rest = /^[^{};#/]*/.exec(text.slice(attribute.span.end, limit))?.[0].trimEnd() ?? '';
  return { start: attribute.span.start, end: attribute.span.end + rest.length };
}

/** The result for each frame and statement. A large design often repeats a mistake. */
type KnownProblems = Map<string, RemainingProblem | undefined>;

function cachedProblem(known: KnownProblems, frame: Frame, statement: string): RemainingProblem | undefined {
  const key = frame.before + statement;
  if (!known.has(key)) known.set(key, findRemainingProblem(frame, statement));
  return known.get(key);
}

function withTriedFix(version: Version, finding: Finding, known: KnownProblems): Finding {
  const fix = finding.fixes.find(({ preferred }) => preferred);
  const nesting = fix && nestingAt(finding.place);
  if (!fix || !nesting) return finding;
  const [{ block, declaration }] = nesting;
  const attribute = block.items.find(({ span }) => isInside(span, finding.place.span));
  if (attribute?.kind !== 'attribute' || !attribute.value) return finding;
  const value = attribute.value.span;
  if (!fix.edits.some(({ place: { span } }) => span.end > value.start)) return finding;
  const span = statementOf(declaration, block, attribute);
  const statement = fixedStatement(declaration, span, fix);
  if (statement === undefined) return finding;

  const headers = nesting.map(({ block: { keyword, label } }) => `${keyword.text} ${label ? 'X ' : ''}{\n`);
  const frame = { before: headers.toReversed().join(''), after: '\n}'.repeat(headers.length), version };
  const problem = cachedProblem(known, frame, statement);
  if (!problem) return finding;
  const readings = problem.readings.map(({ title, statement: newText }) => ({
    title,
    preferred: false,
    edits: [{ place: { declaration, span }, newText }],
  }));
  const isReplaced = problem.isError && readings.length > 0;
  const own = isReplaced ? finding.fixes.filter((other) => other !== fix) : finding.fixes;
  const fixes = [...withoutPreference(own), ...readings];
  const message = `${finding.message} ${problem.message}`;
  return { ...finding, message, fixes: unique(fixes, ({ title }) => [title]) };
}

/** A finding stays the same object while other declarations are edited. */
const triedFindings = new WeakMap<Finding, Finding>();

/** Returns the findings after trying their fixes. One whose fix fails also names the cause, and offers its fixes. */
export function withTriedFixes({ profile }: Cluster, findings: readonly Finding[]): readonly Finding[] {
  const known: KnownProblems = new Map();
  return findings.map((finding) => {
    if (!triedCodes.has(finding.code)) return finding;
    const tried = triedFindings.get(finding) ?? withTriedFix(profile.version, finding, known);
    triedFindings.set(finding, tried);
    return tried;
  });
}
