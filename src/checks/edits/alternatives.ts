/** Edits of `depends_on` that make resources alternatives, or require all of them. */

import type { Edit, Fix } from '../../language/declaration';
import type { Group, Resource } from '../../model/elements';
import type { Dependency } from '../../model/values';
import { formatList } from '../../util/text';
import { dependencyTermsOf } from '../queries/dependencies';
import { dependencyPlace, writeTerm } from './dependency';
import { attributeIn, containsComment, insertion } from './text';

/** Returns the dependency of a network name, if it is in its own block and only names IP addresses of its role. */
export function addressDependencyOf({ resources }: Group, name: Resource): Dependency | undefined {
  if (name.kind !== 'network_name' || !attributeIn(name.block, 'depends_on')) return undefined;
  const { depends_on } = name.values;
  const addresses = new Set(resources.filter(({ kind }) => kind === 'ip_address').map(({ key }) => key));
  return dependencyTermsOf(depends_on).every(({ key }) => addresses.has(key)) ? depends_on : undefined;
}

/** Adds names with `or` to a single name, or to alternatives. */
export function addAlternatives(dependency: Dependency, names: readonly string[]): Edit {
  const { declaration, span } = dependencyPlace(dependency);
  return insertion(declaration, span.end, names.map((name) => ` or ${writeTerm(name)}`).join(''));
}

/** Joins all names of a dependency with one operator. No fix if this would delete a comment. */
export function joinWith(
  dependency: Dependency,
  operator: 'and' | 'or',
  added: readonly string[] = [],
): readonly Fix[] {
  const place = dependencyPlace(dependency);
  if (containsComment(place.declaration, place.span)) return [];
  const names = [...dependencyTermsOf(dependency).map(({ name }) => name), ...added];
  const edits = [{ place, newText: names.map(writeTerm).join(` ${operator} `) }];
  return [{ title: `Join ${formatList(names)} with “${operator}”`, preferred: false, edits }];
}
