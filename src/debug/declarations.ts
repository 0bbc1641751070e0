/** Finds the declaration of an element from an event, a name or a position in the text. */

import { memoize } from '../util/memoize';
import type { DebugProtocol } from '@vscode/debugprotocol';
import type { Declaration } from '../language/declaration';
import { spanTouches } from '../language/span';
import type { Block } from '../language/tree';
import type { Cluster } from '../model/cluster';
import { kindsWithState } from '../model/kinds';
import { declaredSubjects, type DeclaredSubject } from '../run/subjects';
import type { Subject, SubjectKind } from '../run/trace';
import { decodeUriText } from '../util/file-key';

/** An element of the design that events can be about, and its declaration. */
interface DeclaredElement {
  readonly subject: Subject;
  readonly declaration: Declaration;
  readonly block: Block;
}

/** Finds the elements of a design by subject, position or name. */
export interface DeclarationIndex {
  find(subject: Subject): DeclaredElement | undefined;
  /** Returns the innermost element whose block contains the offset. */
  at(declaration: Declaration, offset: number): DeclaredElement | undefined;
  /**
   * Returns all elements with this name, in the order in which expectations look them up: resource, group, disk, node,
   * workload, then others.
   */
  allNamed(name: string, kind?: string): readonly DeclaredElement[];
  /** Returns the first result of `allNamed`. */
  named(name: string, kind?: string): DeclaredElement | undefined;
  /** Names as declared, without duplicates. */
  readonly names: readonly string[];
}

/** The kinds that a name without a keyword means first, beginning with those of expectations. */
const preferred: readonly SubjectKind[] = [
  ...(['resource', 'group', 'disk', 'node', 'workload', 'virtual_machine', 'storage', 'network'] as const),
  ...(['guest_cluster', 'nlb_cluster', 'site', 'rack', 'witness', 'cluster', 'switch', 'server'] as const),
];

const order = [...new Set([...preferred, ...kindsWithState])];

function element(kind: SubjectKind, { name, declaration, block }: DeclaredSubject): DeclaredElement {
  return { subject: { kind, name }, declaration, block };
}

/** Yields all elements. Each volume yields its disk, at the position of the volume. */
function* elementsIn(cluster: Cluster): Generator<DeclaredElement, void, undefined> {
  for (const kind of order) for (const one of declaredSubjects[kind](cluster).all) yield element(kind, one);
  for (const disk of cluster.disks.all) {
    for (const { declaration, block } of disk.volumes) yield element('disk', { name: disk.name, declaration, block });
  }
}

function byDeclaration(cluster: Cluster): ReadonlyMap<Declaration, readonly DeclaredElement[]> {
  const groups = new Map<Declaration, DeclaredElement[]>();
  for (const one of elementsIn(cluster)) {
    const group = groups.get(one.declaration);
    if (group) group.push(one);
    else groups.set(one.declaration, [one]);
  }
  return groups;
}

function size({ block }: DeclaredElement): number {
  return block.span.end - block.span.start;
}

function indexDeclarations(cluster: Cluster): DeclarationIndex {
  const rows = new Map(order.map((kind) => [kind, declaredSubjects[kind](cluster)]));
  const named = (kind: SubjectKind, name: string): DeclaredElement | undefined => {
    const found = rows.get(kind)?.get(name.toLowerCase());
    return found && element(kind, found);
  };
  /** There is only one cluster and one witness, so the name in the event does not matter. */
  const single = (kind: SubjectKind): DeclaredElement | undefined => {
    const found = rows.get(kind)?.all[0];
    return found && element(kind, found);
  };
  const inGuest = ({ kind, name, cluster: guest }: Subject): DeclaredElement | undefined => {
    if (guest === undefined) return undefined;
    // A node of a guest cluster is declared as a virtual machine, and its witness in the guest cluster.
    if (kind === 'node') return named('virtual_machine', name);
    return kind === 'witness' ? named('guest_cluster', guest) : undefined;
  };
  const allNamed: DeclarationIndex['allNamed'] = (name, kind) => {
    const wanted = kind === undefined ? undefined : subjectKindOf(kind);
    const kinds = kind === undefined ? order : order.filter((one) => one === wanted);
    return name === '' ? [] : kinds.map((one) => named(one, name)).filter((one) => one !== undefined);
  };
  // Created on first use: a large design has tens of thousands of elements, and most sessions need neither.
  let places: ReturnType<typeof byDeclaration> | undefined;
  let names: readonly string[] | undefined;

  return {
    find: (subject) =>
      inGuest(subject) ??
      named(subject.kind, subject.name) ??
      (subject.kind === 'witness' ? (single('witness') ?? single('cluster')) : undefined) ??
      (subject.kind === 'cluster' ? single('cluster') : undefined),
    at: (declaration, offset) => {
      places ??= byDeclaration(cluster);
      return places
        .get(declaration)
        ?.filter((one) => spanTouches(one.block.span, offset))
        .reduce<DeclaredElement | undefined>((best, one) => (best && size(best) <= size(one) ? best : one), undefined);
    },
    allNamed,
    named: (name, kind) => allNamed(name, kind)[0],
    get names() {
      names ??= [...new Set([...elementsIn(cluster)].map(({ subject }) => subject.name))];
      return names;
    },
  };
}

/**
 * Returns the index of a design's elements, cached for each design. If a name is declared twice, the first declaration
 * is found.
 */
export const declarationIndexOf = memoize(indexDeclarations);

/** Keywords that can precede a name in an expression, and the kind they stand for. Some kinds have several keywords. */
export const kindWords: Readonly<Record<string, SubjectKind>> = {
  ...Object.fromEntries(kindsWithState.map((kind) => [kind, kind])),
  host: 'node',
  physical_disk: 'resource',
  storage_class: 'resource',
};

/** Returns the kind for a keyword. */
export function subjectKindOf(word: string): SubjectKind | undefined {
  return Object.hasOwn(kindWords, word) ? kindWords[word] : undefined;
}

/** Returns a file in the format of the protocol. Clients accept a URI instead of a path. */
export function debugSourceOf(uri: string): DebugProtocol.Source {
  return { name: decodeUriText(uri.slice(uri.lastIndexOf('/') + 1)), path: uri };
}
