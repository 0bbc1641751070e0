import { nameIndexOf } from '../../checks/names/names';
import type { DeclaredName, Namespace } from '../../checks/names/names';
import type { Design } from '../../model/design';
import { nameProposal } from './completion-item';
import type { Proposal } from './completion-item';
import type { Typed } from './completion-place';
import { factsOf, describeKind } from './summary';

/** Maximum number of names to propose. Typing more characters narrows them down. */
export const maxNames = 200;

/** Checks whether the typed letters occur in a name in the same order, which is how editors filter. */
export function mayMean(name: string, prefix: string): boolean {
  const wanted = prefix.toLowerCase();
  let found = 0;
  for (const letter of name.toLowerCase()) if (letter === wanted[found]) found += 1;
  return found === wanted.length;
}

/** Returns the text next to a proposed name. For nodes, this is their free memory. */
function detailOf({ cluster }: Design, declared: DeclaredName): string {
  const facts = factsOf(cluster, declared);
  const free = declared.kind === 'node' ? facts.find((fact) => /(?:free|too little)$/.test(fact)) : undefined;
  return free ?? [describeKind(declared.kind), ...facts].join(', ');
}

/** Proposes the names of a namespace that match the typed letters. `without`: names to leave out, in lower case. */
export function nameProposals(
  design: Design,
  namespace: Namespace,
  typed: Typed,
  without: ReadonlySet<string>,
  fits: (declared: DeclaredName) => boolean = () => true,
): readonly Proposal[] {
  const seen = new Set(without);
  const chosen: DeclaredName[] = [];
  for (const declared of nameIndexOf(design).all(namespace)) {
    if (chosen.length > maxNames) break;
    if (seen.has(declared.key) || !mayMean(declared.name, typed.prefix) || !fits(declared)) continue;
    seen.add(declared.key);
    chosen.push(declared);
  }
  return chosen.map((declared) => nameProposal(declared.name, typed, { detail: detailOf(design, declared) }));
}
