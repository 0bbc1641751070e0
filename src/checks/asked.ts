import type { BlockName } from '../language/schema/schema';
import type { BoundDeclaration } from '../model/bind/declaration';
import { factNames } from './facts/answers';
import { factTables } from './facts/facts';
import type { FactTypes } from './facts/facts';
import type { Fact } from './facts/said';
import type { DeclarationRule } from './rule';
import { rules } from './rules';

/** A kind of fact, its index in `factNames`, and the step in which it is computed. */
export interface NamedFact {
  readonly name: string;
  readonly place: number;
  readonly step: number;
  readonly fact: Fact<FactTypes[keyof FactTypes]>;
}

/** The facts and rules that apply to a declaration. Facts are grouped by the step in which they are computed. */
export interface Asked {
  readonly facts: readonly (readonly NamedFact[])[];
  readonly rules: readonly DeclarationRule[];
}

const allFacts: Asked['facts'] = factTables.map((table, step) =>
  Object.entries(table).map(([name, fact]) => ({ name, place: factNames.indexOf(name), step, fact })),
);

/** All kinds of facts, in the order of `factNames`. */
export const namedFacts: readonly NamedFact[] = allFacts.flat();

const declarationRules: readonly DeclarationRule[] = rules.filter((rule) => 'check' in rule);

const byKinds = new Map<string, Asked>();

/** Maximum number of cached results. Only damaged files have more combinations of blocks. */
const mostRemembered = 1000;

/**
 * Returns the facts and rules that apply to a declaration. They depend only on the kinds of its blocks. A large design
 * has few combinations of these, so the result is cached for each combination.
 */
export function askedOf({ kinds }: Pick<BoundDeclaration, 'kinds'>): Asked {
  const known = byKinds.get(kinds);
  if (known) return known;
  const held = new Set(kinds.split(' '));
  const isAsked = ({ about }: { readonly about?: readonly BlockName[] }): boolean =>
    about === undefined || about.some((kind) => held.has(kind));
  const asked: Asked = {
    facts: allFacts.map((step) => step.filter(({ fact }) => isAsked(fact))),
    rules: declarationRules.filter(isAsked),
  };
  if (byKinds.size >= mostRemembered) byKinds.clear();
  byKinds.set(kinds, asked);
  return asked;
}
