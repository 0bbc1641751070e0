/** Checks a whole design once, and returns its findings. */

import type { Finding } from '../language/declaration';
import type { Cluster } from '../model/cluster';
import type { Design } from '../model/design';
import { ofEach } from '../util/arrays';
import { runToEnd } from '../util/slices';
import { blocksSimulation } from './codes';
import { scenarioAt } from './queries/syntax';
import type { DeclarationRule, Rule } from './rule';
import { checksFor } from './rule-index';
import { allRules } from './rules';
import {
  checkDeclaration,
  checkedInSlices,
  checkRule,
  designRules,
  designWithFacts,
  runDesignRules,
  declarationsInSlice,
  isPartialDesign,
  listFindings,
  type FindingsOfRules,
} from './run-rules';
import {
  shownFindings,
  suppressionsAt,
  suppressionsIn,
  severitySettingsIn,
  type DeclarationSuppressions,
} from './suppressions';

/** A check in slices of a few milliseconds. */
export type CheckSlices = Generator<undefined, readonly Finding[], undefined>;

/**
 * Checks a design once. To check successive versions of a design, use the faster checker in `incremental/checker.ts`,
 * which finds the same.
 */
export function checkDesign(design: Design): readonly Finding[] {
  return runToEnd(checkInSlices(design));
}

/** Like `checkDesign`, but yields every few milliseconds. */
export function* checkInSlices(design: Design): CheckSlices {
  if (isPartialDesign(design)) return yield* checkPartialDesign(design);
  return shownFindings(design, yield* findAll(design), suppressingIn(design));
}

/** Does not combine findings with a common cause. `found` has them as they are before comments and `rules` apply. */
export function* checkEachElement(
  design: Design,
): Generator<undefined, Record<'found' | 'shown', readonly Finding[]>, undefined> {
  if (isPartialDesign(design)) return { found: [], shown: yield* checkPartialDesign(design) };
  const found = yield* findAll(design);
  return { found, shown: shownFindings(design, found, suppressingIn(design), (separate) => separate) };
}

function* findAll(design: Design): CheckSlices {
  const checked = yield* checkedInSlices(design);
  const inDeclarations: FindingsOfRules[] = [];
  for (const [index, bound] of design.bound.entries()) {
    if (index % declarationsInSlice === 0) yield;
    const found = checkDeclaration(checksFor(bound).rules, bound, checked);
    if (found) inDeclarations.push(found);
  }
  const unread = ofEach(design.bound, ({ findings }) => findings);
  const inDesign = yield* runDesignRules(checked);
  return listFindings(design, unread, inDeclarations, inDesign);
}

const declarationRules: readonly DeclarationRule[] = allRules.filter((rule) => 'check' in rule);

const rulesOfMeaning = declarationRules.filter(({ code }) => blocksSimulation(code));

/** Returns only the findings that block a simulation. This takes a fraction of the time of a full check. */
export function blockingFindings(design: Design): readonly Finding[] {
  const isBlocking = ({ code }: Finding): boolean => blocksSimulation(code);
  if (isPartialDesign(design)) return runToEnd(checkPartialDesign(design)).filter(isBlocking);
  const checked = designWithFacts(design);
  const found = ofEach(design.bound, (bound) => {
    const own = checkDeclaration(rulesOfMeaning, bound, checked);
    return own ? [own] : [];
  });
  const unread = ofEach(design.bound, ({ findings }) => findings);
  return listFindings(design, unread, found, new Map()).filter(isBlocking);
}

/** Returns a function that checks whether a rule can report an error in a design, whose `rules` block can raise any finding. */
export function mayReportError({ rules }: Cluster): (rule: Rule) => boolean {
  const settings = severitySettingsIn(rules);
  return ({ code, severity, mayReportErrors }) =>
    severity === 'error' || mayReportErrors === true || settings.get(code) === 'error';
}

/** Runs some of the rules. The findings are as they are before comments and `rules` apply. */
export function findingsOfRules(design: Design, isNeeded: (rule: Rule) => boolean): readonly Finding[] {
  const checked = designWithFacts(design);
  const found = design.bound.flatMap(
    (bound) => checkDeclaration(checksFor(bound).rules.filter(isNeeded), bound, checked) ?? [],
  );
  const inDesign = new Map(designRules.filter(isNeeded).map((rule) => [rule, checkRule(rule, checked)]));
  const unread = ofEach(design.bound, ({ findings }) => findings);
  return listFindings(design, unread, found, inDesign);
}

/** Returns the errors that a full check finds, without running the rules that cannot report any. */
export function errorFindings(design: Design): readonly Finding[] {
  const isError = ({ severity }: Finding): boolean => severity === 'error';
  // A `rules` block can also make an error of a comment that hides nothing, which only a full check finds.
  if (isPartialDesign(design) || design.cluster.rules) return checkDesign(design).filter(isError);
  const found = findingsOfRules(design, mayReportError(design.cluster));
  return shownFindings(design, found, suppressingIn(design)).filter(isError);
}

const rulesOfParts = declarationRules.filter((rule) => rule.runsOnPartialDesign === true);

/** Checks a file that is only a part of a design, in slices. This is fast enough without reusing earlier results. */
export function* checkPartialDesign(design: Design): CheckSlices {
  const checked = designWithFacts(design);
  const found: FindingsOfRules[] = [];
  for (const [index, bound] of design.bound.entries()) {
    const own = checkDeclaration(rulesOfParts, bound, checked);
    if (own) found.push(own);
    if (index % declarationsInSlice === 0) yield;
  }
  const unread = ofEach(design.bound, ({ findings }) => findings);
  return shownFindings(design, listFindings(design, unread, found, new Map()), suppressingIn(design));
}

function suppressingIn(design: Design): readonly DeclarationSuppressions[] {
  const all: DeclarationSuppressions[] = [];
  for (const [position, { declaration }] of design.bound.entries()) {
    const own = suppressionsIn(declaration);
    const suppressing = own.length === 0 ? undefined : suppressionsAt(design, position, own);
    if (suppressing) all.push(suppressing);
  }
  return all;
}

/** Checks whether a finding is an error outside the scenarios. The cluster may then not work as simulated. */
export function isDesignError({ severity, place }: Finding): boolean {
  return severity === 'error' && !scenarioAt(place);
}
