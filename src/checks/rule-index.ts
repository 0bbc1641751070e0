/** Selects the facts and rules that apply to a declaration. */

import type { BoundDeclaration } from '../model/bind/declaration';
import type { WrittenWords } from '../model/bind/written-words';
import type { Fact } from './facts/fact';
import { factNames, factTables } from './facts/facts';
import type { FactTypes } from './facts/types';
import type { DeclarationRule } from './rule';
import { allRules } from './rules';

/** A kind of fact, its index in `factNames`, and the step in which it is computed. */
export interface NamedFact {
  readonly name: string;
  readonly place: number;
  readonly step: number;
  readonly fact: Fact<FactTypes[keyof FactTypes]>;
}

/** The facts and rules that apply to a declaration. Facts are grouped by the step in which they are computed. */
export interface ApplicableChecks {
  readonly facts: readonly (readonly NamedFact[])[];
  readonly rules: readonly DeclarationRule[];
}

const allFacts: ApplicableChecks['facts'] = factTables.map((table, step) =>
  Object.entries(table).map(([name, fact]) => ({ name, place: factNames.indexOf(name), step, fact })),
);

/** All kinds of facts, in the order of `factNames`. */
export const namedFacts: readonly NamedFact[] = allFacts.flat();

const declarationRules: readonly DeclarationRule[] = allRules.filter((rule) => 'check' in rule);

const byWords = new WeakMap<WrittenWords, ApplicableChecks>();

/** Returns the facts and rules that apply to a declaration. They depend only on the blocks and attributes that it uses. */
export function checksFor({ words }: Pick<BoundDeclaration, 'words'>): ApplicableChecks {
  const known = byWords.get(words);
  if (known) return known;
  const isApplicable = ({ about }: Pick<DeclarationRule, 'about'>): boolean =>
    about?.some((word) => words.has(word)) ?? true;
  const checks: ApplicableChecks = {
    facts: allFacts.map((step) => step.filter(({ fact }) => isApplicable(fact))),
    rules: declarationRules.filter(isApplicable),
  };
  byWords.set(words, checks);
  return checks;
}
