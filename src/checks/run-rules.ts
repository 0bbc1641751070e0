/** Runs the rules on a design and converts their results to findings. */

import type { Declaration, Finding, Place } from '../language/declaration';
import { mergeConflictCode } from '../language/merge-conflicts';
import type { BoundDeclaration } from '../model/bind/declaration';
import type { Design } from '../model/design';
import { append } from '../util/arrays';
import { runToEnd } from '../util/slices';
import { factsIn, factTables, type FactTableRow } from './facts/facts';
import type { FactTypes, Checked } from './facts/types';
import type { CollectedFacts } from './incremental/fact-store';
import type { DeclarationRule, DesignRule, Found, Rule } from './rule';
import { withIntendedFixes } from './intended/fixes';
import { withOtherMeanings } from './intended/further-words';
import { checksFor, namedFacts, type ApplicableChecks, type NamedFact } from './rule-index';
import { allRules } from './rules';
import { spellingHints } from './spelling';
import { withTriedFixes } from './tried-fixes';
import { withoutUnfoundedAdvice } from './unreadable-values';

/** Number of declarations in a slice of a check; takes a few milliseconds. */
export const declarationsInSlice = 100;

/** Facts that nearly every complete check needs. Those of a step are collected together, because each pass over a large design takes time. */
const commonFacts: ReadonlySet<string> = new Set<keyof FactTypes>([
  'files',
  'filesOnDisk',
  'storedOnDisk',
  'savedMemoryOnDisk',
  'vhds',
  'uniqueValues',
  'resourcesOfDisk',
  'storageUses',
  'letteredVolumes',
  'configurationUsers',
  'cyclicResources',
  'running',
  'groupsOn',
  'hosts',
  'unownedProcessors',
  'familiesOn',
]);

/**
 * Creates a design with facts for a single check, without recording who uses them. Each kind of fact is collected when it is first asked for;
 * a design without findings needs only some of them.
 */
export function designWithFacts(design: Design): Checked {
  return runToEnd(checkedInSlices(design, new Set()));
}

/** Like `checkedOf`, but first collects the facts named in `ahead`, in slices. */
export function* checkedInSlices(
  { documents, bound, cluster }: Design,
  ahead = commonFacts,
): Generator<undefined, Checked> {
  const checks = bound.map(checksFor);
  const different = [...new Set(checks)];
  /** Collects facts of one step. They must not read each other: their rows are incomplete until the end. */
  function* collect(wanted: readonly NamedFact[]): Generator<undefined, void> {
    const tasks = wanted.map((named): Task => ({ named, row: new Map() }));
    for (const { named, row } of tasks) rows[named.place] = row;
    const tasksOf = new Map<ApplicableChecks | undefined, readonly Task[]>(
      different.map((one) => [one, tasks.filter(({ named }) => one.facts[named.step]?.includes(named))]),
    );
    if ([...tasksOf.values()].every((own) => own.length === 0)) return;
    for (const [index, one] of bound.entries()) {
      if (index % declarationsInSlice === 0) yield;
      for (const { named, row } of tasksOf.get(checks[index]) ?? []) put(row, named.fact.collect(one, checked));
    }
  }
  const rows = namedFacts.map((named): FactTableRow => ({
    get: (key) => {
      runToEnd(collect([named]));
      return rows[named.place]?.get(key);
    },
  }));
  const checked: Checked = { documents, bound, cluster, facts: factsIn(rows) };
  for (const step of factTables.keys())
    yield* collect(namedFacts.filter((one) => one.step === step && ahead.has(one.name)));
  return checked;
}

/** A kind of fact, and where it is collected. */
interface Task {
  readonly named: NamedFact;
  readonly row: Map<string, unknown[]>;
}

function put(row: Task['row'], collected: CollectedFacts): void {
  for (const fact of collected) {
    const values = row.get(fact[0]);
    if (values) values.push(fact[1]);
    else row.set(fact[0], [fact[1]]);
  }
}

/** Checks whether a design is only a part of another one. It has no `cluster` block, and few rules apply to it. */
export function isPartialDesign({ cluster }: Design): boolean {
  return cluster.settings === undefined;
}

/** The findings in one declaration, by rule. */
export type FindingsOfRules = ReadonlyMap<Rule, readonly Finding[]>;

/** Combines what a rule found with the code and severity of the rule. */
function completeFinding(rule: Rule, found: Found): Finding {
  // If the spread comes first, V8 gives each object a shape of its own, and reading thousands of them gets slow.
  return { severity: rule.severity, related: [], fixes: [], ...found, code: rule.code };
}

/** Runs rules on one declaration. Undefined if there are no findings, as in most declarations. */
export function checkDeclaration(
  checks: readonly DeclarationRule[],
  bound: BoundDeclaration,
  design: Checked,
): FindingsOfRules | undefined {
  let findings: Map<Rule, readonly Finding[]> | undefined;
  for (const rule of checks) {
    const found = rule.check(bound, design);
    if (found.length === 0) continue;
    findings ??= new Map();
    findings.set(
      rule,
      found.map((one) => completeFinding(rule, one)),
    );
  }
  return findings;
}

/** Runs all rules that check the whole design, one in each slice. */
export function* runDesignRules(design: Checked): Generator<undefined, ReadonlyMap<DesignRule, readonly Finding[]>> {
  const found = new Map<DesignRule, readonly Finding[]>();
  for (const rule of designRules) {
    found.set(rule, checkRule(rule, design));
    yield;
  }
  return found;
}

/** Runs one rule that checks the whole design. */
export function checkRule(rule: DesignRule, design: Checked): readonly Finding[] {
  return rule.checkAll(design).map((found) => completeFinding(rule, found));
}

/** All rules that check the whole design. */
export const designRules: readonly DesignRule[] = allRules.filter((rule) => 'checkAll' in rule);

/**
 * Lists all findings of a design: first those from reading it, then those of the rules, in the order of the rules and
 * declarations, then the hints about spelling. In a file without a `cluster` block, only rules that need no other file are used.
 */
export function listFindings(
  design: Design,
  unread: readonly Finding[],
  inDeclarations: readonly FindingsOfRules[],
  inDesign: ReadonlyMap<DesignRule, readonly Finding[]>,
): readonly Finding[] {
  // The text holds two versions of the design, so any other finding or fix could be wrong.
  const conflicts = unread.filter(({ code }) => code === mergeConflictCode);
  if (conflicts.length > 0) return conflicts;
  const list = [...unread];
  const few = isPartialDesign(design);
  const byRule = new Map<Rule, Finding[]>();
  for (const findings of inDeclarations)
    for (const [rule, own] of findings) for (const finding of own) append(byRule, rule, finding);
  for (const rule of allRules) {
    if (few && rule.runsOnPartialDesign !== true) continue;
    const found = ('check' in rule ? byRule.get(rule) : inDesign.get(rule)) ?? [];
    const isFirst = rule.oncePerPlace === true ? oncePerPlace() : undefined;
    for (const one of found) if (isFirst?.(one.place) ?? true) list.push(one);
  }
  const withFixes = withIntendedFixes(design.cluster, withoutUnfoundedAdvice(list));
  const findings = withTriedFixes(design.cluster, withOtherMeanings(design.cluster, withFixes));
  return [...findings, ...design.documents.flatMap((document) => spellingHints(document))];
}

/** Creates a filter that accepts each place once. */
function oncePerPlace(): (place: Place) => boolean {
  const seen = new Map<Declaration, Set<number>>();
  return ({ declaration, span }) => {
    const starts = seen.get(declaration) ?? new Set();
    seen.set(declaration, starts);
    if (starts.has(span.start)) return false;
    starts.add(span.start);
    return true;
  };
}
