/** Decides from the findings before and after some fixes whether these fixes have worked. */

import type { Finding, Fix } from '../language/declaration';
import { isWordForBlock } from '../model/bind/suggestions';
import { distinct } from '../util/arrays';
import { unknownWordCodes } from './queries/unparsed';

const unreadableTextCodes: readonly string[] = [...unknownWordCodes, 'language/syntax', 'language/wrong-type'];

/** Checks whether a finding is about text that cannot be read. Such text can hide other findings. */
export function isUnreadableText({ code }: Finding): boolean {
  return unreadableTextCodes.includes(code);
}

/** A finding with its preferred fix. */
export interface Candidate {
  readonly finding: Finding;
  readonly fix: Fix;
}

/** Checks that the findings in `batch` are gone, and that their fixes have caused no new error. */
export function haveFixesWorked(
  batch: readonly Candidate[],
  before: readonly Finding[],
  after: readonly Finding[],
): boolean {
  const fixed = batch.map(({ finding }) => finding);
  const wasHidden = batch.every(({ fix }) => fix.declaresBlocks) ? mayBeInUnknownBlock : hiddenBy(fixed);
  const remaining = after.filter((finding) => !wasHidden(finding));
  const areGone = codesOf(fixed).every(
    (code) => countWithCode(remaining, code) <= countWithCode(before, code) - countWithCode(fixed, code),
  );
  const [oldErrors, errors] = [before.filter(isError), remaining.filter(isError)];
  const hasNewErrors = codesOf(errors).some((code) => countWithCode(errors, code) > countWithCode(oldErrors, code));
  return areGone && !hasNewErrors;
}

/**
 * Returns a test for the findings that the faulty text may have hidden. They only appear after the fixes, but the fixes
 * are not to blame for them.
 */
function hiddenBy(fixed: readonly Finding[]): (finding: Finding) => boolean {
  if (fixed.every(({ code }) => code === 'language/unknown-block')) return mayBeInUnknownBlock;
  if (fixed.every(({ code }) => unknownWordCodes.includes(code))) return mayBeInUnknownAttribute;
  if (fixed.every(isUnreadableText)) return isHeldBack;
  return () => false;
}

const codesOfMissingText: readonly string[] = ['language/unresolved-reference', 'language/missing-attribute'];

/** Rules about the cluster, and about missing names and attributes, keep quiet while text cannot be read. */
function isHeldBack({ code }: Finding): boolean {
  return !code.startsWith('language/') || codesOfMissingText.includes(code);
}

/**
 * Nothing in an unknown block was checked, except its syntax. An inner block that belongs elsewhere shows that another
 * keyword was meant, but one that is unknown everywhere does not.
 */
function mayBeInUnknownBlock(finding: Finding): boolean {
  const { declaration, span } = finding.place;
  const isMisplaced =
    finding.code === 'language/unknown-block' && isWordForBlock(declaration.text.slice(span.start, span.end));
  if (finding.code === 'language/syntax') return hasPreferredFix(finding) || hasSeveralFixes(finding);
  return !isMisplaced || hasPreferredFix(finding);
}

/** The value of an unknown attribute was not checked. But if no fix makes it fit, another attribute was probably meant. */
function mayBeInUnknownAttribute(finding: Finding): boolean {
  if (finding.code === 'language/wrong-type') return finding.fixes.length > 0;
  if (finding.code === 'language/syntax' && hasSeveralFixes(finding)) return true;
  return isHeldBack(finding) || (isUnreadableText(finding) && hasPreferredFix(finding));
}

function hasPreferredFix({ fixes }: Finding): boolean {
  return fixes.some(({ preferred }) => preferred);
}

function hasSeveralFixes({ fixes }: Finding): boolean {
  return fixes.length > 1;
}

function isError({ severity }: Finding): boolean {
  return severity === 'error';
}

function codesOf(findings: readonly Finding[]): readonly string[] {
  return distinct(findings.map(({ code }) => code));
}

function countWithCode(findings: readonly Finding[], code: string): number {
  return findings.filter((finding) => finding.code === code).length;
}
