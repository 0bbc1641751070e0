import { subjectKinds } from '../../language/schema/actions';
import type { Declaration } from '../../language/declaration';
import type { AtStatement, ExpectStatement, SubjectPhrase, Word } from '../../language/tree';
import type { BoundDeclaration } from '../../model/bind/declaration';
import { alone } from '../../model/bind/use';
import type { Design } from '../../model/design';
import type { Quorum } from '../../model/elements';
import { witnessDisk } from '../../model/quorum';
import type { Ref } from '../../model/values';
import { elementsIn } from './elements';
import { namesOf, spellingIn } from './names';
import type { DeclaredName, Names, Namespace } from './names';

/** A name that refers to an element declared elsewhere. */
export interface Reference {
  readonly ref: Ref;
  /** The namespaces in which the name is looked up, in this order. */
  readonly namespaces: readonly Namespace[];
  /** The attribute with the reference. Undefined in a scenario. */
  readonly attribute: string | undefined;
}

const known = new WeakMap<Design, readonly Reference[]>();

/** Returns every reference of a design: in attributes, witnesses and scenarios. Cached for each design. */
export function referencesOf(design: Design): readonly Reference[] {
  const made = known.get(design) ?? design.bound.flatMap((bound) => referencesIn(bound, design));
  known.set(design, made);
  return made;
}

/** Returns the name of the referenced element as declared; undefined if it is not declared. */
export function spellingOf({ cluster }: Pick<Design, 'cluster'>, { namespaces, ref }: Reference): string | undefined {
  for (const namespace of namespaces) {
    const found = spellingIn(cluster, namespace, ref.key);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Returns the element that a reference refers to; undefined if it is not declared. */
export function meaningOf(names: Names, reference: Reference): DeclaredName | undefined {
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
    if (ref) result.push({ ref, namespaces: alone.disk, attribute: 'witness' });
  }
  const names = namesOf(design);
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

const slots: Readonly<Record<string, readonly Namespace[]>> = {
  NODE: alone.node,
  NODES: alone.node,
  DISK: alone.disk,
  STORAGE: alone.storage,
  NETWORK: alone.network,
  SITE: alone.site,
  RACK: alone.rack,
  SWITCH: alone.switch,
  SERVER: alone.server,
  ADAPTER: ['adapter'],
  NAME: ['disk', 'resource'],
  REPLICA: ['storage', 'node', 'virtual_machine'],
  RESOURCE: alone.resource,
  GROUP: alone.group,
  VIRTUAL_MACHINE: alone.virtual_machine,
  WORKLOAD: ['workload'],
};

/** The namespaces of owners: nodes or, in a guest cluster, virtual machines. */
const owners: readonly Namespace[] = ['node', 'virtual_machine'];

/** Returns the namespaces for the target of a move. They depend on whether the group belongs to a guest cluster. */
function targetsOf(statement: AtStatement, names: Names): readonly Namespace[] {
  const group = statement.action?.arguments.find((one) => one.slot === 'GROUP')?.words[0];
  const place = group && names.find('group', group.text.toLowerCase())?.place;
  const isGuest = place?.declaration.blocks.some(
    (block) =>
      block.keyword.text === 'guest_cluster' &&
      block.span.start <= place.span.start &&
      place.span.end <= block.span.end,
  );
  return isGuest === true ? owners : alone.node;
}

function inStatement(
  statement: AtStatement | ExpectStatement,
  declaration: Declaration,
  names: Names,
): readonly Reference[] {
  const at = (word: Word, namespaces: readonly Namespace[]): Reference => ({
    ref: { name: word.text, key: word.text.toLowerCase(), place: { declaration, span: word.span } },
    namespaces,
    attribute: undefined,
  });
  if (statement.kind === 'at') {
    const isMove = statement.action?.form === 'move group';
    return (statement.action?.arguments ?? []).flatMap(({ slot, words }) =>
      words.map((word) => at(word, isMove && slot === 'NODE' ? targetsOf(statement, names) : (slots[slot] ?? []))),
    );
  }
  const { term } = statement;
  if (!term || term.kind === 'cluster') return [];
  const subject = at(term.subject.name, namespacesOf(term.subject));
  if (term.kind === 'owned') return [subject, at(term.by, owners)];
  return term.kind === 'state' && term.on ? [subject, at(term.on, owners)] : [subject];
}

function namespacesOf({ kind }: SubjectPhrase): readonly Namespace[] {
  const named = subjectKinds.find((one) => one === kind?.text);
  return named ? [named] : subjectKinds;
}
