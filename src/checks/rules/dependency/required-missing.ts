/** The rule `dependency/required-missing`, explained in docs/rules/dependency/required-missing.md. */

import { blockHeaderOf, type Fix } from '../../../language/declaration';
import type { Resource } from '../../../model/elements';
import { requiredProvidersOf, providerNames, provides, type Provider } from '../../../model/required-providers';
import { ofEach } from '../../../util/arrays';
import { formatList } from '../../../util/text';
import { requireAll } from '../../edits/dependency';
import type { Checked } from '../../facts/types';
import { isAlwaysOneOf, dependencyTermsOf, waitsFor } from '../../queries/dependencies';
import { allGroupsIn } from '../../queries/elements';
import { hasSyntaxErrors, isUnreadable } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds resources that do not depend on a provider which their type requires. */
export const requiredDependencyMissing: DeclarationRule = {
  code: 'dependency/required-missing',
  severity: 'error',
  about: ['network_name', 'resource'],
  check: (bound, design) =>
    ofEach(allGroupsIn(bound), (group) =>
      ofEach(group.resources, (resource) => unprovided(design, group.resources, resource)),
    ),
};

function unprovided(design: Checked, resources: readonly Resource[], resource: Resource): readonly Found[] {
  const needs = requiredProvidersOf(resource);
  if (needs.length === 0) return [];
  const { cluster } = design;
  const expression = resource.values.depends_on;
  // An undeclared name is reported separately. It may be a misspelling of the provider that seems to be missing.
  if (dependencyTermsOf(expression).some(({ key }) => !cluster.resources.get(key))) return [];
  if (hasSyntaxErrors(resource.declaration) || isUnreadable(resource, 'depends_on')) return [];
  const missing = needs.filter(
    (need) =>
      !isAlwaysOneOf(expression, ({ key }) => {
        const provider = cluster.resources.get(key);
        return provider !== undefined && provides(provider, need);
      }),
  );
  if (missing.length === 0) return [];
  return [
    {
      message: `${resource.name} cannot come online: ${typeOf(resource)} must depend on ${formatList(missing.map((need) => providerNames[need]))}.`,
      place: blockHeaderOf(resource),
      fixes: addProviders(design, resources, resource, missing),
    },
  ];
}

function typeOf(resource: Resource): string {
  return resource.kind === 'resource' ? `a resource of type ${resource.values.type ?? ''}` : 'a network name';
}

/**
 * Returns the fixes that add providers from the same group, if there is one for each requirement. If there are several
 * for one, no fix is preferred.
 */
function addProviders(
  { cluster }: Checked,
  resources: readonly Resource[],
  resource: Resource,
  missing: readonly Provider[],
): readonly Fix[] {
  const choices = missing.map((need) =>
    resources.filter((one) => provides(one, need) && !waitsFor(cluster, one, resource.key)),
  );
  const [first = [], ...others] = choices;
  if (first.length === 0 || others.some((one) => one.length !== 1)) return [];
  const common = others.flat();
  return first.map((one) => {
    const names = [one, ...common].map(({ name }) => name);
    return {
      title: `Make ${resource.name} depend on ${formatList(names)}`,
      preferred: first.length === 1,
      edits: requireAll(resource, names),
    };
  });
}
