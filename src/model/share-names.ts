/**
 * The names of file shares. A share belongs to its role, so other shares and resources can have the same name. The model
 * then calls it `ROLE\share`, which keeps the names of all resources unique for references, events and ids.
 */

import { changedBetween, spliced } from '../util/arrays';
import { partsIn, type BoundDeclaration, type TopLevelElement } from './bind/declaration';
import type { Cluster } from './cluster';
import type { Group, Resource } from './elements';
import type { Dependency, Ref } from './values';

/** Returns the name of a share together with its role. */
export function qualifiedShareName(role: string, share: string): string {
  return `${role}\\${share}`;
}

/** Returns the name of a resource as its block has it. For a share, this is the name that clients use. */
export function unqualifiedName({ kind, name, block }: Resource): string {
  return kind === 'file_share' ? (block.label?.text ?? name) : name;
}

/** Returns the name of a resource for `depends_on`. A share only needs its role if another of `inRole` has its name. */
export function nameInRole(resource: Resource, inRole: readonly Resource[]): string {
  const name = unqualifiedName(resource);
  return name !== resource.name && inRole.some(({ key }) => key === name.toLowerCase()) ? resource.name : name;
}

/** Finds a share by the key of `ROLE\share`, even if the model does not have to call it so. */
export function findQualifiedShare({ resources }: Cluster, key: string): Resource | undefined {
  const share = resources.get(key.slice(key.lastIndexOf('\\') + 1));
  return share?.kind === 'file_share' && qualifiedShareName(share.group, share.key) === key ? share : undefined;
}

type NamedResource = Pick<Resource, 'kind' | 'key'>;

/** Returns the keys of the shares whose name another share or resource has, too. */
export function ambiguousShareKeys(resources: readonly NamedResource[]): ReadonlySet<string> {
  const shares = new Set(resources.filter(({ kind }) => kind === 'file_share').map(({ key }) => key));
  const [seen, ambiguous] = [new Set<string>(), new Set<string>()];
  for (const { key } of resources) if (shares.has(key)) (seen.has(key) ? ambiguous : seen).add(key);
  return ambiguous;
}

/** The declarations of a design with qualified shares, and the data that the next version can reuse. */
export interface QualifiedShares {
  readonly bound: readonly BoundDeclaration[];
  readonly from: readonly BoundDeclaration[];
  readonly ambiguous: ReadonlySet<string>;
}

/** Qualifies the ambiguous shares. Unless an edit changes the name of a resource, only its declarations are processed. */
export function qualifyShares(from: readonly BoundDeclaration[], before: QualifiedShares | undefined): QualifiedShares {
  const changed = before && changedBetween(before.from, from);
  const keepsNames = changed !== undefined && resourceNamesIn(changed.old) === resourceNamesIn(changed.fresh);
  const ambiguous = before && keepsNames ? before.ambiguous : ambiguousIn(from);
  if (ambiguous.size === 0) return { bound: from, from, ambiguous };
  const qualify = (one: BoundDeclaration): BoundDeclaration => qualifyDeclaration(one, ambiguous);
  const bound =
    before && keepsNames
      ? spliced(before.bound, changed.start, changed.old.length, changed.fresh.map(qualify))
      : from.map(qualify);
  return { bound, from, ambiguous };
}

function resourceNamesIn(declarations: readonly BoundDeclaration[]): string {
  return declarations.flatMap(({ parts }) => parts.resources.map(({ kind, key }) => `${kind} ${key}`)).join('\n');
}

function ambiguousIn(all: readonly BoundDeclaration[]): ReadonlySet<string> {
  const resources: Resource[] = [];
  if (all.some(hasShares)) for (const { parts } of all) for (const one of parts.resources) resources.push(one);
  return ambiguousShareKeys(resources);
}

function hasShares({ words }: BoundDeclaration): boolean {
  return words.has('file_share');
}

/** The last result for each declaration, and the keys of the shares that were qualified in it. */
const known = new WeakMap<BoundDeclaration, { readonly keys: string; readonly bound: BoundDeclaration }>();

function qualifyDeclaration(one: BoundDeclaration, ambiguous: ReadonlySet<string>): BoundDeclaration {
  if (!hasShares(one)) return one;
  const shares = one.parts.resources.filter(({ kind, key }) => kind === 'file_share' && ambiguous.has(key));
  if (shares.length === 0) return one;
  const keys = shares.map(({ key }) => key).join('\n');
  const last = known.get(one);
  if (last?.keys === keys) return last.bound;

  const newRefs = new Map<Ref, Ref>();
  const qualify = (group: Group): Group => qualifyGroup(group, ambiguous, newRefs);
  const declared = one.declared.map((each): TopLevelElement => {
    if (each.kind === 'group') return { kind: each.kind, element: qualify(each.element) };
    if (each.kind !== 'guest_cluster') return each;
    return { kind: each.kind, element: { ...each.element, groups: each.element.groups.map(qualify) } };
  });
  const uses = one.uses.map((use) => ({ ...use, ref: newRefs.get(use.ref) ?? use.ref }));
  const { declaration, defaults, words, findings } = one;
  const bound = { declaration, defaults, declared, parts: partsIn(declared), words, uses, findings };
  known.set(one, { keys, bound });
  return bound;
}

/** Qualifies the shares of a role, and the dependencies on them. The changed references are added to `newRefs`. */
function qualifyGroup(group: Group, ambiguous: ReadonlySet<string>, newRefs: Map<Ref, Ref>): Group {
  const isAmbiguous = ({ kind, key }: Resource): boolean => kind === 'file_share' && ambiguous.has(key);
  const qualified = <T extends { readonly name: string }>(named: T): T => {
    const name = qualifiedShareName(group.name, named.name);
    return { ...named, name, key: name.toLowerCase() };
  };
  const qualifyDependency = (dependency: Dependency): Dependency => {
    if (dependency.kind !== 'resource') return { ...dependency, operands: dependency.operands.map(qualifyDependency) };
    // If a share is named like its disk, the name means the disk.
    const providers = group.resources.filter(({ key }) => key === dependency.ref.key);
    if (providers.length === 0 || !providers.every(isAmbiguous)) return dependency;
    const ref = qualified(dependency.ref);
    newRefs.set(dependency.ref, ref);
    return { kind: 'resource', ref };
  };
  const resources = group.resources.map(<T extends Resource>(resource: T): T => {
    const { values } = resource;
    const own = isAmbiguous(resource) ? qualified(resource) : resource;
    return values.depends_on
      ? { ...own, values: { ...values, depends_on: qualifyDependency(values.depends_on) } }
      : own;
  });
  return { ...group, resources };
}
