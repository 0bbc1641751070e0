/** The rule `language/unresolved-reference`, explained in docs/rules/language/unresolved-reference.md. */

import type { Edit, Fix } from '../../../language/declaration';
import type { Span } from '../../../language/span';
import { plainInSnippet, writeName } from '../../../language/tokens';
import type { BoundDeclaration } from '../../../model/bind/declaration';
import { storageReplicaAdvice } from '../../../model/bind/usual-words';
import type { Design } from '../../../model/design';
import type { ClusterNode } from '../../../model/elements';
import { elementKinds, namespaces as allNamespaces, type Namespace } from '../../../model/kinds';
import { findQualifiedShare } from '../../../model/share-names';
import type { Ref } from '../../../model/values';
import { ofEach, concatenated, distinct, sumBy } from '../../../util/arrays';
import { memoize } from '../../../util/memoize';
import { meansAll } from '../../intended/words';
import { foreignParts } from './action-parts';
import { matchQualifiedName, withoutDomain } from './qualified-names';
import { isMisspeltName, nearest, formatList } from '../../../util/text';
import { writeTerm } from '../../edits/dependency';
import { insertAfter, plainLines, writtenValue } from '../../edits/new-blocks';
import { insertion, lineBreakOf } from '../../edits/text';
import { replaceValue } from '../../edits/value-fixes';
import { danglingKey } from '../../facts/names';
import type { Checked } from '../../facts/types';
import { dependencyTermsOf } from '../../queries/dependencies';
import { machinesIn } from '../../queries/elements';
import { danglingIn, firstNamed, spellingsOf, type NameSpelling, type Reference } from '../../queries/names';
import { attributeAt, hasSyntaxErrors } from '../../queries/syntax';
import { mayBeUnread } from '../../queries/unparsed';
import type { DeclarationRule, Found } from '../../rule';
import { witnessNamedByKind } from '../quorum/witness-fixes';
import { replicaNamingRole } from '../replica/cluster-instance';

/** Finds references to undeclared elements, except in `depends_on`. */
export const unresolvedReference: DeclarationRule = {
  code: 'language/unresolved-reference',
  severity: 'error',
  check: (bound, design) =>
    concatenated(
      danglingIn(bound, design)
        .filter((reference) => !isLost(design, reference))
        .map((reference) => unresolved(bound, design, reference)),
      ofEach(bound.parts.scenarios, (scenario) => foreignParts(design.cluster, scenario)),
    ),
};

/** Maximum number of names to compare when searching for the nearest. If thousands of names are undeclared at once, they are not misspelled. */
const maxComparisons = 100_000;

function unresolved(bound: BoundDeclaration, design: Checked, reference: Reference): Found {
  const { ref, attribute, namespaces } = reference;
  const isReplicaOnNode = attribute === 'replica' && !namespaces.includes('storage');
  const onRole = isReplicaOnNode ? replicaNamingRole(design.cluster, ref) : undefined;
  if (onRole) return onRole;
  const shares = namespaces.includes('resource') ? sharesMeant(design, reference) : undefined;
  if (shares) return shares;
  const asKind = attribute === 'witness' ? witnessNamedByKind(bound, design, ref) : undefined;
  if (asKind) return asKind;
  const what = describeMissing(design, reference);
  const machine = namespaces.includes('group') ? design.cluster.virtualMachines.get(ref.key) : undefined;
  if (machine?.group === '') {
    const message = `${what} is named ${ref.name}. The virtual machine ${machine.name} is not clustered: make it highly available first.`;
    return { message, place: ref.place };
  }
  const misuse = describeMisuse(design, reference);
  if (misuse !== undefined) return { message: misuse, place: ref.place };
  const { meant, isSure, alike = [], isDeclared = false } = suggestion(design, reference);
  const hint = meant === undefined ? howToDeclare(reference) : ` Did you mean ${meant}?`;
  const locations = namespaces.every(isLocation) ? namespaces.flatMap((kind) => spellingsOf(design.cluster, kind)) : [];
  const others = distinct([
    ...alike,
    ...freeDisks(design, reference, meant),
    ...locations.map(({ name }) => name).filter((name) => name !== meant),
  ]);
  return {
    message: `${what} is named ${ref.name}.${hint}`,
    place: ref.place,
    fixes: [
      ...(meant === undefined ? [] : [rename(bound, design, reference, meant, isSure)]),
      ...others.slice(0, maxOffered).map((name) => rename(bound, design, reference, name, false)),
      // A third site that was not meant would make a witness in one of the two look safe.
      ...(isDeclared ? [] : kindsToDeclare(reference)).flatMap((kind) =>
        declare(design, reference, kind, meant === undefined && locations.length < 2),
      ),
    ],
  };
}

/** Explains a name that has a meaning, but not in this place. Declaring it would not help. */
function describeMisuse({ cluster }: Checked, { ref, attribute, namespaces }: Reference): string | undefined {
  const isSubject = attribute === undefined && namespaces.includes('guest_cluster');
  if (isSubject && ref.key === 'cluster')
    return "For the cluster, write 'expect cluster running' or 'expect cluster stopped'.";
  if (isSubject && meansAll({ key: ref.key, kinds: [] })) return "For all roles, write 'expect all services serving'.";
  if (attribute === 'nodes' && cluster.virtualMachines.get(ref.key))
    return `${ref.name} is a virtual machine, but nodes lists hosts. For storage of guests, remove nodes, and name the storage in their guest_cluster. A pool inside guests is not simulated.`;
  if (namespaces.includes('server') && attribute !== undefined && cluster.nodes.get(ref.key))
    return `${ref.name} is a node, and a design cannot state a node in ${attribute}. Name another computer, or remove it: what depends on it is then not tested.`;
  if (attribute !== 'destination') return undefined;
  const kind = (['storage', 'disk', 'site', 'rack'] as const).find((other) => firstNamed(cluster, other, ref.key));
  if (!kind) return undefined;
  const what = `${ref.name} is a ${kind}`;
  if (isLocation(kind))
    return `${what}. Declare a server with ${kind} = ${writeName(ref.name)}, and name that server here.`;
  if (namespaces.includes('storage'))
    return `${what}, but a backup goes to a server or a storage. Name the storage of the disk.`;
  return `${what}, but Hyper-V Replica copies to a server. ${storageReplicaAdvice}`;
}

/** Nothing else in a design shows that a machine outside the cluster needs a declaration. */
function howToDeclare(reference: Reference): string {
  if (!kindsToDeclare(reference).includes('server')) return '';
  return ` If it is outside the cluster, write server ${writeName(reference.ref.name)} at the top of the file.`;
}

/** Reports the name of a share that lacks its role, or has it although no other resource has the name. */
function sharesMeant({ cluster }: Checked, { ref }: Reference): Found | undefined {
  const only = findQualifiedShare(cluster, ref.key);
  const shares = only
    ? [only]
    : spellingsOf(cluster, 'resource').filter(({ kind, key }) => kind === 'file_share' && key.endsWith(`\\${ref.key}`));
  if (shares.length === 0) return undefined;
  const names = shares.slice(0, maxOffered).map(({ name }) => writeTerm(name));
  return {
    message: `${only ? `Only one share is named ${only.name}` : `Several roles have a share ${ref.name}`}. Write ${formatList(names, 'or')}.`,
    place: ref.place,
    fixes: names.map((name) => ({ ...replaceValue(ref.place, name), preferred: only !== undefined })),
  };
}

/** A name in a scenario can mean many kinds of elements. They are only listed if an element of another kind has it. */
function describeMissing({ cluster }: Checked, { ref, namespaces, attribute }: Reference): string {
  const isSpecific =
    namespaces.length === 1 ||
    attribute !== undefined ||
    allNamespaces.some((kind) => firstNamed(cluster, kind, ref.key));
  return isSpecific
    ? `No ${formatList(
        namespaces.map((one) => elementKinds[one].label),
        'or',
      )}`
    : 'Nothing in the design';
}

/** Maximum number of other names to suggest for an undeclared one. */
const maxOffered = 5;

function isLocation(namespace: Namespace): boolean {
  return namespace === 'site' || namespace === 'rack';
}

/** Returns disks without a group, as suggestions for a disk resource with an undeclared disk. */
function freeDisks({ cluster }: Checked, { attribute }: Reference, meant: string | undefined): readonly string[] {
  if (!isDiskLabel(attribute)) return [];
  const witness = cluster.quorum?.values.witness?.key;
  return cluster.disks.all
    .filter(
      ({ key, values }) =>
        values.clustered && !values.shared_volume && key !== witness && !cluster.diskResources.get(key),
    )
    .map(({ name }) => name)
    .filter((name) => name !== meant);
}

/**
 * Corrects a reference. A virtual machine usually refers to its configuration twice, also in `depends_on`; both are
 * corrected.
 */
function rename(
  bound: BoundDeclaration,
  design: Checked,
  { ref, attribute }: Reference,
  meant: string,
  isSure: boolean,
): Fix {
  const places =
    attribute === 'configuration' ? [ref.place, ...termsBeside(bound, ref).map((term) => term.place)] : [ref.place];
  const isOneOfMany = isDiskLabel(attribute) && design.facts.resourceUses(ref.key).length > 0;
  const edits = places.map((place) => ({ place, newText: writeTerm(meant) }));
  return { title: `Change to ${meant}`, preferred: isSure && !isOneOfMany, edits };
}

/** Returns the references with the same name in `depends_on` of the same virtual machine. */
function termsBeside(bound: BoundDeclaration, { key, place }: Ref): readonly Ref[] {
  const machine = machinesIn(bound).find(
    ({ values }) =>
      values.configuration?.place.span === place.span && values.configuration.place.declaration === place.declaration,
  );
  return dependencyTermsOf(machine?.values.depends_on).filter((term) => term.key === key);
}

function isDiskLabel(attribute: string | undefined): boolean {
  return attribute === 'physical_disk' || attribute === 'storage_class';
}

/** Checks whether the element may be declared in text that could not be read. For resources this includes their own declaration. */
function isLost(design: Checked, { ref, namespaces }: Reference): boolean {
  const { declaration } = ref.place;
  if (namespaces.includes('resource') && hasSyntaxErrors(declaration)) return true;
  return mayBeUnread(design, ref.key, declaration);
}

/** The nearest declared name, without those that are in the same list or already in use. */
interface Suggestion {
  readonly meant: string | undefined;
  /** False for HV-04 if there are HV-01 and HV-02: that is another element rather than a typing error. */
  readonly isSure: boolean;
  /** Further names that fit as well. */
  readonly alike?: readonly string[];
  /** Whether the element is declared under a name with another domain or path. */
  readonly isDeclared?: boolean;
}

const none: Suggestion = { meant: undefined, isSure: true };

function suggestion(design: Checked, reference: Reference): Suggestion {
  const { cluster, facts } = design;
  const { ref, namespaces, attribute } = reference;
  const declared = namespaces.map((namespace) => spellingsOf(cluster, namespace));
  const count = sumBy(declared, ({ length }) => length);
  if (count === 0) return none;
  const isAllowed = ({ key, kind }: NameSpelling): boolean =>
    (attribute !== 'configuration' || kind === configurationKind) &&
    (!isDiskLabel(attribute) || isForGroups(design, key));
  const usedNames = (): ReadonlySet<string> =>
    new Set([...(attribute === undefined ? [] : facts.takenValues(attribute)), ...namesBeside(reference)]);
  const qualified = matchQualifiedName(ref.name, declared, isAllowed);
  if (qualified) {
    const [meant = '', ...alike] = qualified.names;
    const isSure = qualified.isCertain && alike.length === 0 && !usedNames().has(meant.toLowerCase());
    return { meant, isSure, alike, isDeclared: qualified.isDeclared };
  }
  const before = orderOf(facts.dangling(danglingKey(reference))).get(ref.place.span) ?? 0;
  if (before * count > maxComparisons) return none;
  const used = usedNames();
  const candidates = declared.flat().filter((one) => isAllowed(one) && !used.has(one.key));
  return nearestName(ref.name, distinct(candidates.map(({ name }) => name)));
}

/** A common domain does not make two names similar. */
function nearestName(written: string, names: readonly string[]): Suggestion {
  const short = withoutDomain(written);
  const shortNames = short === written ? names : names.map(withoutDomain);
  const nearestShort = nearest(short, shortNames);
  if (nearestShort === undefined) return none;
  const [meant, ...alike] = names.filter((_, index) => shortNames[index] === nearestShort);
  return { meant, alike, isSure: alike.length === 0 && isMisspeltName(short, nearestShort, shortNames) };
}

/**
 * Returns the index of each reference in a list of undeclared ones. Cached, because a list can have thousands of
 * entries.
 */
const orderOf = memoize(
  (references: readonly Reference[]): ReadonlyMap<Span, number> =>
    new Map(references.map(({ ref }, index) => [ref.place.span, index])),
);

/** Returns the names, in lower case, in the same list, or before the `=` of the same attribute in the same block. */
function namesBeside({ ref, attribute }: Reference): readonly string[] {
  if (attribute === undefined) return [];
  const { declaration, span } = ref.place;
  const found = attributeAt(declaration.blocks, span.start);
  const items = found?.attribute.value?.kind === 'list' ? found.attribute.value.items : [];
  const keys = (found?.block.items ?? []).flatMap((item) =>
    item.kind === 'attribute' && item.name.text === attribute && item.key ? [item.key] : [],
  );
  return [...items, ...keys].flatMap((item) => ('text' in item ? [item.text.toLowerCase()] : []));
}

/** Checks whether a disk can be a resource of a group. */
function isForGroups({ cluster }: Design, key: string): boolean {
  const disk = cluster.disks.get(key);
  return disk !== undefined && disk.values.clustered && !disk.values.shared_volume;
}

const configurationKind = 'virtual_machine_configuration';

interface Body {
  readonly text: string;
  /** Whether the text contains a placeholder that the user must fill in. */
  readonly snippet: boolean;
}

/** Returns the required content of a new declaration. */
function bodyOf(design: Design, namespace: Namespace): Body | undefined {
  switch (namespace) {
    case 'network':
    case 'storage':
    case 'site':
    case 'rack':
    case 'switch':
    case 'server':
      return { text: '{ }', snippet: false };
    case 'node':
      return { text: '{ memory = ${1:64GB} }', snippet: true };
    case 'virtual_machine':
      return { text: '{ memory = ${1:4GB} }', snippet: true };
    case 'disk': {
      const storage = design.cluster.storages.all[0];
      return storage
        ? { text: `{ storage = ${writeName(storage.name)} }`, snippet: false }
        : { text: '{ storage = ${1:name} }', snippet: true };
    }
    case 'tier':
      return { text: '{ rto = ${1:4h} }', snippet: true };
    case 'replication':
    case 'backup':
      return { text: '{ destination = ${1:name} }', snippet: true };
    case 'application':
    case 'adapter':
    case 'group':
    case 'resource':
    case 'workload':
    case 'scenario':
    case 'affinity_rule':
    case 'guest_cluster':
    case 'nlb_cluster':
      return undefined;
  }
}

const hardware = ['memory', 'memory_reserve', 'processors', 'cores', 'processor_vendor', 'processor_generation'];

/** Returns the fix that declares a node after another one, with its memory and processors. */
function declareNodeLike(other: ClusterNode, name: string): Fix {
  const attributes = Object.fromEntries(hardware.map((attribute) => [attribute, writtenValue(other, attribute)]));
  const lines = plainLines({ keyword: 'node', label: name, attributes });
  return {
    title: `Declare node ${name} like ${other.name}`,
    preferred: false,
    edits: [insertAfter(other, lines, false)],
  };
}

/** Scenarios and applications only refer to existing elements. */
function kindsToDeclare({ namespaces, attribute }: Reference): readonly Namespace[] {
  if (attribute === undefined || attribute === 'needs') return [];
  return attribute === 'protected_by' ? namespaces : namespaces.slice(0, 1);
}

/**
 * Returns the fix that declares the missing element above the declaration that uses it. Preferred only for a site or
 * rack without a similar name: other elements have values that would be guessed.
 */
function declare(design: Design, { ref }: Reference, namespace: Namespace, isAlone: boolean): readonly Fix[] {
  const body = bodyOf(design, namespace);
  const { declaration, span } = ref.place;
  const user = declaration.blocks.find((block) => block.span.start <= span.start && span.end <= block.span.end);
  if (body === undefined || !user) return [];
  const name = writeName(ref.name);
  const last = namespace === 'node' ? design.cluster.nodes.all.at(-1) : undefined;
  if (last && !hasSyntaxErrors(last.declaration)) return [declareNodeLike(last, ref.name)];
  const text = `${namespace} ${body.snippet ? plainInSnippet(name) : name} ${body.text}${lineBreakOf(declaration)}`;
  const edit: Edit = insertion(declaration, user.span.start, text);
  const title = `Declare ${elementKinds[namespace].label} ${ref.name}`;
  if (body.snippet) return [{ title, preferred: false, edits: [edit], snippet: true }];
  return [{ title, preferred: isAlone && isLocation(namespace), edits: [edit] }];
}
