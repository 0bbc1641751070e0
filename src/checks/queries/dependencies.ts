/** Queries about what a resource depends on, directly or indirectly. */

import type { Cluster } from '../../model/cluster';
import { ofEach } from '../../util/arrays';
import type { Resource } from '../../model/elements';
import type { Dependency, Ref } from '../../model/values';

/** Checks whether an expression can only be true while the resource is online. */
export function dependencyRequires(expression: Dependency | undefined, key: string): boolean {
  return isAlwaysOneOf(expression, (ref) => ref.key === key);
}

/** Checks whether an expression can only be true while one of the resources accepted by `isOne` is online. */
export function isAlwaysOneOf(expression: Dependency | undefined, isOne: (ref: Ref) => boolean): boolean {
  if (!expression) return false;
  if (expression.kind === 'resource') return isOne(expression.ref);
  const needs = (operand: Dependency): boolean => isAlwaysOneOf(operand, isOne);
  return expression.kind === 'and' ? expression.operands.some(needs) : expression.operands.every(needs);
}

/** Returns the names in an expression, in order. */
export function dependencyTermsOf(expression: Dependency | undefined): readonly Ref[] {
  if (!expression) return [];
  return expression.kind === 'resource' ? [expression.ref] : ofEach(expression.operands, dependencyTermsOf);
}

/**
 * Checks whether a resource depends on another one, directly or indirectly. The other one must then not depend on it.
 */
export function waitsFor(cluster: Cluster, resource: Resource, provider: string): boolean {
  return leadsTo(cluster, [resource.key], provider);
}

/** Checks whether a resource depends on itself, directly or indirectly. */
export function waitsForItself(cluster: Cluster, resource: Resource): boolean {
  if (!resource.values.depends_on) return false;
  const terms = dependencyTermsOf(resource.values.depends_on);
  return leadsTo(
    cluster,
    terms.map(({ key }) => key),
    resource.key,
  );
}

/** Checks whether one of the resources is the provider or depends on it. */
function leadsTo(cluster: Cluster, resources: readonly string[], provider: string): boolean {
  const seen = new Set<string>();
  const open = [...resources];
  for (let key = open.pop(); key !== undefined; key = open.pop()) {
    if (key === provider) return true;
    if (seen.has(key)) continue;
    seen.add(key);
    for (const ref of dependencyTermsOf(cluster.resources.get(key)?.values.depends_on)) open.push(ref.key);
  }
  return false;
}

/**
 * Returns the keys of the resources that must be online before one of `terms`, each with the first term that depends on
 * it.
 */
export function indirectProviders(cluster: Cluster, terms: readonly Ref[]): ReadonlyMap<string, Ref> {
  const implied = new Map<string, Ref>();
  for (const term of terms) {
    const open = [...neededBy(cluster.resources.get(term.key)?.values.depends_on)];
    for (let key = open.pop(); key !== undefined; key = open.pop()) {
      if (implied.has(key) || key === term.key) continue;
      implied.set(key, term);
      open.push(...neededBy(cluster.resources.get(key)?.values.depends_on));
    }
  }
  return implied;
}

/** Returns the keys of the resources that must all be online for an expression to be true. */
export function neededBy(expression: Dependency | undefined): readonly string[] {
  if (!expression) return [];
  if (expression.kind === 'resource') return [expression.ref.key];
  if (expression.kind === 'and') return ofEach(expression.operands, neededBy);
  const [first = [], ...others] = expression.operands.map((operand) => new Set(neededBy(operand)));
  return [...first].filter((key) => others.every((one) => one.has(key)));
}

/** Formats an expression with explicit parentheses. */
export function formatExpression(expression: Dependency): string {
  if (expression.kind === 'resource') return expression.ref.name;
  const parts = expression.operands.map((operand) =>
    operand.kind === 'resource' ? formatExpression(operand) : `(${formatExpression(operand)})`,
  );
  return parts.join(` ${expression.kind} `);
}
