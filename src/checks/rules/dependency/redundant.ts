/** The rule `dependency/redundant`, explained in docs/rules/dependency/redundant.md. */

import type { Fix } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import { hasImpliedDependencies, isDiskResource, isVirtualMachine, type Resource } from '../../../model/elements';
import { resolvePath } from '../../../model/paths';
import { requiredProvidersOf, provides } from '../../../model/required-providers';
import type { Dependency, Ref } from '../../../model/values';
import { ofEach } from '../../../util/arrays';
import { removeTerm } from '../../edits/dependency';
import type { Checked } from '../../facts/types';
import { indirectProviders, neededBy, waitsFor } from '../../queries/dependencies';
import { allGroupsIn } from '../../queries/elements';
import { filesOfResource } from '../../queries/files';
import type { DeclarationRule, Found } from '../../rule';

type Term = Extract<Dependency, { kind: 'resource' }>;

/**
 * Finds unnecessary names in `depends_on`: duplicates, and resources on which another dependency already depends.
 * Dependencies that a resource must have itself are never unnecessary.
 */
export const redundantDependency: DeclarationRule = {
  code: 'dependency/redundant',
  severity: 'hint',
  about: ['depends_on='],
  oncePerPlace: true,
  check: (bound, design) =>
    ofEach(allGroupsIn(bound), (group) =>
      ofEach(group.resources, (resource) => redundantIn(design, resource, resource.values.depends_on)),
    ),
};

/** Up to this many names are compared with each other. */
const fewTerms = 8;

function redundantIn(design: Checked, resource: Resource, expression: Dependency | undefined): readonly Found[] {
  if (!expression || expression.kind === 'resource' || hasImpliedDependencies(resource)) return [];
  const { cluster } = design;
  const { operands } = expression;
  const isAnd = expression.kind === 'and';
  const terms = operands.filter(isTerm).map(({ ref }) => ref);
  // The usual case needs no search: other rules require each of the names, and none is repeated.
  const isNeeded = (ref: Ref, at: number): boolean =>
    isDemanded(design, resource, ref) && terms.findIndex(({ key }) => key === ref.key) === at;
  if (terms.length === operands.length && terms.length <= fewTerms && terms.every(isNeeded)) return [];
  const implied = isAnd ? indirectProviders(cluster, terms) : new Map<string, Ref>();
  const named = new Set(isAnd ? ofEach(operands, (one) => (isTerm(one) ? [] : neededBy(one))) : []);
  return operands.flatMap((operand) => {
    if (!isTerm(operand)) return redundantIn(design, resource, operand);
    const { ref } = operand;
    if (named.has(ref.key)) return found(resource, ref, 'it is named twice');
    named.add(ref.key);
    const own = cluster.resources.get(ref.key);
    const implying = implied.get(ref.key);
    // In a cycle, each resource implies the others. It is reported by another rule.
    if (!own || !implying || waitsFor(cluster, own, implying.key) || isDemanded(design, resource, ref)) return [];
    return found(resource, ref, `${implying.name} already depends on it`);
  });
}

function isTerm(operand: Dependency): operand is Term {
  return operand.kind === 'resource';
}

function found(resource: Resource, ref: Ref, why: string): Found {
  const edit = removeTerm(resource, ref.place);
  const fixes: readonly Fix[] = edit
    ? [{ title: `Remove ${ref.name} from the dependencies of ${resource.name}`, preferred: true, edits: [edit] }]
    : [];
  return {
    message: `${resource.name} does not have to depend on ${ref.name}: ${why}.`,
    place: ref.place,
    fixes,
    faded: true,
  };
}

/**
 * Checks whether another rule requires the dependency. Dependencies between disks are always accepted, because one can
 * be mounted on the other.
 */
function isDemanded(design: Checked, resource: Resource, ref: Ref): boolean {
  const { cluster } = design;
  const provider = cluster.resources.get(ref.key);
  if (!provider || isDiskResource(resource)) return true;
  if (requiredProvidersOf(resource).some((need) => provides(provider, need))) return true;
  // Some types, such as SQL Server, only use the disks that they depend on directly.
  if (resource.kind === 'resource' && isDiskResource(provider)) return true;
  if (resource.kind === 'file_share') return isDiskOf(cluster, resource.values.path?.text, ref);
  if (isVirtualMachine(resource)) {
    if (resource.values.configuration?.key === ref.key) return true;
    if (resource.passthroughDisks.some(({ disk }) => disk.key === ref.key)) return true;
  }
  return filesOfResource(design, resource).some(
    ({ resolution }) => resolution.kind === 'volume' && resolution.disk.key === ref.key,
  );
}

/** Checks whether a path is on the disk. A resource with files on a disk depends on it. */
function isDiskOf(cluster: Cluster, path: string | undefined, { key }: Ref): boolean {
  const resolution = path === undefined ? undefined : resolvePath(cluster, path);
  return resolution?.kind === 'volume' && resolution.disk.key === key;
}
