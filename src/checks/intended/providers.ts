/** Writes the dependency that a design stated by putting a disk, a name or an address inside a resource. */

import type { Edit } from '../../language/declaration';
import type { Attribute, Value } from '../../language/tree';
import { isDependsOn } from '../../model/bind/suggestions';
import type { Cluster } from '../../model/cluster';
import { withParentheses, writeTerm } from '../edits/dependency';
import { removeStatement, replaceKeepingComments, setAttribute, type BlockAt } from '../edits/text';
import { namesInValue } from '../queries/syntax';
import { replaceBy } from './beside';

/** A resource that the model does not have yet. */
export interface NewResource {
  readonly keyword: string;
  readonly name: string;
}

/** Any one address is enough, because each is for another subnet. */
function expressionOf(providers: readonly NewResource[], isWhole: boolean): string {
  const addresses = providers.filter(({ keyword }) => keyword === 'ip_address');
  const others = providers.filter((provider) => !addresses.includes(provider)).map(({ name }) => writeTerm(name));
  if (addresses.length === 0) return others.join(' and ');
  const anyAddress = addresses.map(({ name }) => writeTerm(name)).join(' or ');
  const needsParentheses = addresses.length > 1 && (others.length > 0 || !isWhole);
  return [...others, needsParentheses ? `(${anyAddress})` : anyAddress].join(' and ');
}

/** Checks whether a term is an address, or several that are joined with `or`. */
function isAnyAddress(cluster: Cluster, term: Value): boolean {
  if (term.kind === 'or') return term.operands.every((operand) => isAnyAddress(cluster, operand));
  return 'text' in term && cluster.resources.get(term.text.toLowerCase())?.kind === 'ip_address';
}

function writeOperand(term: Value): string {
  if ('text' in term) return writeTerm(term.text);
  if (term.kind === 'list') return `[${term.items.map(writeOperand).join(', ')}]`;
  return `(${term.operands.map(writeOperand).join(` ${term.kind} `)})`;
}

/** Returns the text of a dependency with further providers. */
function extendedExpression(cluster: Cluster, value: Value, added: readonly NewResource[]): string {
  const terms = value.kind === 'and' ? value.operands : [value];
  const ofAddresses = terms.find((term) => isAnyAddress(cluster, term));
  const addresses = (ofAddresses ? namesInValue(ofAddresses) : []).map((name) => ({ keyword: 'ip_address', name }));
  const kept = terms.filter((term) => term !== ofAddresses).map(writeOperand);
  return [...kept, expressionOf([...addresses, ...added], kept.length === 0)].join(' and ');
}

/**
 * Adds providers to the dependencies of a resource, and removes `replaced`, the attribute that named them. Undefined
 * while its dependencies cannot be read.
 */
export function dependOn(
  cluster: Cluster,
  at: BlockAt,
  providers: readonly NewResource[],
  replaced?: Attribute,
): readonly Edit[] | undefined {
  const { block, declaration } = at;
  if (providers.length === 0) return [];
  const written = block.items.filter((item) => item.kind === 'attribute').find(({ name }) => isDependsOn(name.text));
  if (!written) {
    const expression = expressionOf(providers, true);
    return [
      replaced ? replaceBy(at, replaced, [`depends_on = ${expression}`]) : setAttribute(at, 'depends_on', expression),
    ];
  }
  const { value } = written;
  if (!value || value.kind === 'list') return undefined;
  const removals = replaced ? [removeStatement(declaration, replaced.span)] : [];
  const named = new Set(namesInValue(value).map((name) => name.toLowerCase()));
  const added = providers.filter(({ name }) => !named.has(name.toLowerCase()));
  if (added.length === 0) return removals;
  const expression = extendedExpression(cluster, value, added);
  return [replaceKeepingComments(declaration, withParentheses(declaration, value.span), expression), ...removals];
}
