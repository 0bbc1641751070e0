/** Looks up declared names, and lists the references to them. */

import type { Declaration, Place } from '../../language/declaration';
import { subjectKinds } from '../../language/schema/actions';
import type { AtStatement, ExpectStatement, SubjectPhrase, Word } from '../../language/tree';
import type { BoundDeclaration } from '../../model/bind/declaration';
import { singleNamespaces } from '../../model/bind/report';
import type { Cluster, Collection } from '../../model/cluster';
import type { Design } from '../../model/design';
import type { Group, GuestCluster, Quorum } from '../../model/elements';
import { collectionOfKind, elementKinds, kindsBySlot, type Namespace } from '../../model/kinds';
import { witnessDisk } from '../../model/quorum';
import type { Ref } from '../../model/values';
import { memoize } from '../../util/memoize';
import { elementsIn } from './elements';
import { blockLabelOf } from './syntax';

/** A declared name with its spelling and place. */
export interface DeclaredName {
  readonly name: string;
  readonly key: string;
  readonly place: Place;
  /** Keyword of its block. */
  readonly kind: string;
  /** Whether the element is in a group. */
  readonly inGroup: boolean;
  /** Whether the name is implied by that of a virtual machine or disk, and not written in the design. */
  readonly isImplied: boolean;
}

/** All names of a design by namespace, in file order. */
export interface NameIndex {
  all(namespace: Namespace): readonly DeclaredName[];
  /** Finds the first element with the name. */
  find(namespace: Namespace, key: string): DeclaredName | undefined;
  /** Returns the name as it is declared, or undefined if it is not declared. */
  spelling(namespace: Namespace, key: string): string | undefined;
}

/** An element with a name and a place. */
export type LabeledElement = Parameters<typeof blockLabelOf>[0] & {
  readonly name: string;
  readonly key: string;
  readonly kind: string;
  /** Key of the group that contains a resource; empty for a virtual machine outside groups. */
  readonly group?: string;
  readonly isImplied?: true;
};

/** Returns the name of an element. For a disk resource, the spelling of the disk is used. */
export function declaredNameOf({ disks }: Cluster, element: LabeledElement): DeclaredName {
  const { name, key, kind, group = '', isImplied = false } = element;
  const disk = diskKinds.has(kind) ? disks.get(key) : undefined;
  return { name: disk?.name ?? name, key, place: blockLabelOf(element), kind, inGroup: group !== '', isImplied };
}

const diskKinds: ReadonlySet<string> = new Set(['physical_disk', 'storage_class']);

/** If a name is declared twice, the first group is used. */
const groupsByKey = memoize(
  (guests: readonly GuestCluster[]) =>
    new Map(
      guests
        .flatMap(({ groups }) => groups)
        .reverse()
        .map((group) => [group.key, group]),
    ),
);

function guestGroupsOf(cluster: Cluster): ReadonlyMap<string, Group> {
  return groupsByKey(cluster.guestClusters.all);
}

/**
 * Returns the names of a design. Only `all` collects the names of a namespace, once for each design; the other
 * functions are lookups.
 */
export function nameIndexOf({ cluster }: Design): NameIndex {
  return {
    all: (namespace) => allNames(cluster, namespace),
    find: (namespace, key) => {
      const found = firstNamed(cluster, namespace, key);
      return found && declaredNameOf(cluster, found);
    },
    spelling: (namespace, key) => spellingIn(cluster, namespace, key),
  };
}

/** Finds the first element with a name in a namespace. */
export function firstNamed(cluster: Cluster, namespace: Namespace, key: string): LabeledElement | undefined {
  const collection: Collection<LabeledElement> = collectionOfKind(cluster, namespace);
  return collection.get(key) ?? (namespace === 'group' ? guestGroupsOf(cluster).get(key) : undefined);
}

/** Returns the name as it is declared, or undefined if it is not declared. */
function spellingIn(cluster: Cluster, namespace: Namespace, key: string): string | undefined {
  const found = collectionOfKind(cluster, namespace).spelling(key);
  if (found === undefined) {
    return namespace === 'group' ? guestGroupsOf(cluster).get(key)?.name : undefined;
  }
  const isDisk = namespace === 'resource' && cluster.diskResources.spelling(key) !== undefined;
  const resource = isDisk ? cluster.resources.get(key) : undefined;
  return resource ? declaredNameOf(cluster, resource).name : found;
}

/** Returns the elements of a namespace in one declaration. */
export function namedIn(bound: BoundDeclaration, namespace: Namespace): readonly LabeledElement[] {
  const { collection } = elementKinds[namespace];
  const elements: readonly LabeledElement[] = bound.parts[collection === 'nodes' ? 'unnumberedNodes' : collection];
  if (namespace !== 'group' || bound.parts.guestClusters.length === 0) return elements;
  return [...elements, ...bound.parts.guestClusters.flatMap((guest) => guest.groups)];
}

const tables = new WeakMap<Cluster, Map<Namespace, readonly DeclaredName[]>>();

function allNames(cluster: Cluster, namespace: Namespace): readonly DeclaredName[] {
  const known = tables.get(cluster) ?? new Map<Namespace, readonly DeclaredName[]>();
  tables.set(cluster, known);
  const table = known.get(namespace) ?? makeNames(cluster, namespace);
  known.set(namespace, table);
  return table;
}

function makeNames(cluster: Cluster, namespace: Namespace): readonly DeclaredName[] {
  const { all }: Collection<LabeledElement> = collectionOfKind(cluster, namespace);
  const guests = namespace === 'group' ? cluster.guestClusters.all.flatMap((guest) => guest.groups) : [];
  const elements = [...all, ...guests];
  return elements.map((element) => declaredNameOf(cluster, element));
}

/** The spelling of a name, and the keyword of its declaration. */
export type NameSpelling = Pick<DeclaredName, 'name' | 'key' | 'kind'>;

const spellings = new WeakMap<object, { readonly disks: object; readonly all: readonly NameSpelling[] }>();

/** Returns the names of a namespace without their places, so that readers only run again when a name is added, removed or changed. */
export function spellingsOf(cluster: Cluster, namespace: Namespace): readonly NameSpelling[] {
  const { names } = collectionOfKind(cluster, namespace);
  const disks = cluster.disks.names;
  if (namespace === 'group' && guestGroupsOf(cluster).size > 0) return makeNames(cluster, namespace);
  const known = spellings.get(names);
  if (known?.disks === disks) return known.all;
  const all = makeNames(cluster, namespace).map(({ name, key, kind }) => ({ name, key, kind }));
  spellings.set(names, { disks, all });
  return all;
}

/** A name that refers to an element declared elsewhere. */
export interface Reference {
  readonly ref: Ref;
  /** The namespaces in which the name is looked up, in this order. */
  readonly namespaces: readonly Namespace[];
  /** The attribute with the reference. Undefined in a scenario. */
  readonly attribute: string | undefined;
}

/** Returns every reference of a design: in attributes, witnesses and scenarios. Cached for each design. */
export const referencesOf = memoize((design: Design): readonly Reference[] =>
  design.bound.flatMap((bound) => referencesIn(bound, design)),
);

/** Returns the name of the referenced element as declared; undefined if it is not declared. */
export function spellingOf({ cluster }: Pick<Design, 'cluster'>, { namespaces, ref }: Reference): string | undefined {
  for (const namespace of namespaces) {
    const found = spellingIn(cluster, namespace, ref.key);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Returns the element that a reference refers to; undefined if it is not declared. */
export function resolveReference(names: NameIndex, reference: Reference): DeclaredName | undefined {
  for (const namespace of reference.namespaces) {
    const found = names.find(namespace, reference.ref.key);
    if (found) return found;
  }
  return undefined;
}

/** Returns the references in a declaration. */
export function referencesIn(bound: BoundDeclaration, design: Design): readonly Reference[] {
  const { cluster, guestClusters, scenarios } = bound.parts;
  // Only these have references outside attributes.
  if (cluster.length + guestClusters.length + scenarios.length === 0) return bound.uses;
  const result: Reference[] = [...bound.uses];
  for (const quorum of quorumsIn(bound, design)) {
    const ref = witnessDisk(quorum);
    if (ref) result.push({ ref, namespaces: singleNamespaces.disk, attribute: 'witness' });
  }
  const names = nameIndexOf(design);
  for (const scenario of elementsIn(bound, 'scenario')) {
    for (const statement of scenario.statements) result.push(...inStatement(statement, scenario.declaration, names));
  }
  return result;
}

/** Returns the references in a declaration to undeclared elements, except those in `depends_on`. */
export function danglingIn(bound: BoundDeclaration, design: Design): readonly Reference[] {
  return referencesIn(bound, design).filter(
    (reference) => reference.attribute !== 'depends_on' && spellingOf(design, reference) === undefined,
  );
}

/** Returns the quorum of the host cluster, if it is in this declaration, and those of guest clusters. */
function quorumsIn(bound: BoundDeclaration, { cluster }: Design): readonly Quorum[] {
  const host = elementsIn(bound, 'cluster').filter((one) => one === cluster.settings);
  return [...host, ...elementsIn(bound, 'guest_cluster')].flatMap(({ quorum }) => quorum ?? []);
}

/** The namespaces of owners: nodes or, in a guest cluster, virtual machines. */
const owners: readonly Namespace[] = ['node', 'virtual_machine'];

const ownersAndSites: readonly Namespace[] = [...owners, 'site'];

/** Checks whether the role or resource with this name belongs to a guest cluster. */
function isInGuestCluster(names: NameIndex, namespace: 'group' | 'resource', name: string): boolean {
  const place = names.find(namespace, name.toLowerCase())?.place;
  const isGuest = place?.declaration.blocks.some(
    (block) =>
      block.keyword.text === 'guest_cluster' &&
      block.span.start <= place.span.start &&
      place.span.end <= block.span.end,
  );
  return isGuest === true;
}

/** Returns the namespaces for the node in an action. The nodes of a guest cluster are virtual machines. */
function nodeNamespacesOf({ action }: AtStatement, names: NameIndex): readonly Namespace[] {
  const subject = action?.arguments[0];
  const name = subject?.words[0]?.text ?? '';
  if (subject?.slot === 'GROUP' && isInGuestCluster(names, 'group', name)) return owners;
  if (subject?.slot === 'RESOURCE' && isInGuestCluster(names, 'resource', name))
    return singleNamespaces.virtual_machine;
  return singleNamespaces.node;
}

function inStatement(
  statement: AtStatement | ExpectStatement,
  declaration: Declaration,
  names: NameIndex,
): readonly Reference[] {
  const at = (word: Word, namespaces: readonly Namespace[]): Reference => ({
    ref: { name: word.text, key: word.text.toLowerCase(), place: { declaration, span: word.span } },
    namespaces,
    attribute: undefined,
  });
  if (statement.kind === 'at') {
    return (statement.action?.arguments ?? []).flatMap(({ slot, words }) =>
      words.map((word) =>
        at(word, slot === 'NODE' ? nodeNamespacesOf(statement, names) : (kindsBySlot.get(slot) ?? [])),
      ),
    );
  }
  const { term } = statement;
  if (!term || !('subject' in term)) return [];
  const subject = at(term.subject.name, namespacesOf(term.subject));
  if (term.kind === 'owned') return [subject, at(term.by, owners)];
  if (term.kind !== 'state' || !term.on) return [subject];
  return [subject, at(term.on.name, term.on.kind === 'site' ? singleNamespaces.site : ownersAndSites)];
}

function namespacesOf({ kind }: SubjectPhrase): readonly Namespace[] {
  const named = subjectKinds.find((one) => one === kind?.text);
  return named ? [named] : subjectKinds;
}
