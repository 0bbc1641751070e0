/** Changes the owner or the memory of an element, and checks that an edit of a design adds no error. */

import type { Edit, Finding } from '../../language/declaration';
import { writeSize } from '../../language/schema/units';
import { writeName } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import { readDesign, type Design } from '../../model/design';
import type { ClusterNode, Group, VirtualMachine } from '../../model/elements';
import { bytesPerMb, formatMemory, nodeMb } from '../../model/memory';
import { startingNode } from '../../model/owners';
import { checkInSlices } from '../check';
import { editedDocument } from '../fix';
import { groupMbAtStart } from '../queries/load';
import { setAttribute } from './text';

/** An edit that the user has asked for, or the reason why it is not possible. */
export type DesignEdit =
  | {
      /** What the edit does, as a sentence. */
      readonly summary: string;
      readonly edits: readonly Edit[];
      /** The element that was added. */
      readonly subject?: { readonly kind: 'node' | 'group' | 'disk'; readonly name: string };
      /** Ids of the new elements, such as `node:HV-03`. */
      readonly added?: readonly string[];
      /** The edit may leave a node with too little memory, because the user is trying out a size. */
      readonly mayOvercommit?: true;
    }
  | { readonly refused: string };

/** Returns the nodes that are up, the one with the most free memory first. Groups that the cluster places by load do not count. */
export function nodesByFreeMemory(cluster: Cluster): { readonly node: ClusterNode; freeMb: number }[] {
  const usedMb = new Map<string | undefined, number>();
  for (const group of cluster.groups.all) {
    const key = startingNode(cluster, group)?.key;
    usedMb.set(key, (usedMb.get(key) ?? 0) + groupMbAtStart(group));
  }
  return cluster.nodes.all
    .filter(({ values }) => values.state === 'up')
    .map((node) => ({ node, freeMb: nodeMb(node) - (usedMb.get(node.key) ?? 0) }))
    .sort((one, other) => other.freeMb - one.freeMb);
}

/** Lets a role, or a virtual machine outside any group, start on another node. */
export function changeOwner(role: Group | VirtualMachine, node: ClusterNode): DesignEdit {
  const edit = setAttribute(role, role.kind === 'group' ? 'owner' : 'host', writeName(node.name));
  return { summary: `${role.name} now starts on ${node.name}.`, edits: [edit] };
}

/** Sets the memory of a virtual machine or node, in bytes. */
export function changeMemory(element: VirtualMachine | ClusterNode, memory: number): DesignEdit {
  return {
    summary: `${element.name} now has ${formatMemory(memory / bytesPerMb)} of memory.`,
    edits: [setAttribute(element, 'memory', writeSize(memory))],
    mayOvercommit: true,
  };
}

/** Returns the design after some edits. */
export function editedDesign({ documents }: Design, edits: readonly Edit[]): Design {
  return readDesign(documents.map((document) => editedDocument(document, edits)));
}

/**
 * Returns the edit or, if the design would have more errors of some kind afterwards, a refusal that names one. Findings that
 * need simulations do not count: they are the answer that the user is looking for.
 */
export function* withoutNewErrors(design: Design, edit: DesignEdit): Generator<undefined, DesignEdit, undefined> {
  if ('refused' in edit) return edit;
  const counts = ({ severity, code }: Finding): boolean =>
    severity === 'error' && !(edit.mayOvercommit && code.startsWith('capacity/'));
  const after = (yield* checkInSlices(editedDesign(design, edit.edits))).filter(counts);
  const before = after.length > 0 ? (yield* checkInSlices(design)).filter(counts) : [];
  const known = new Set(before.map(({ message }) => message));
  const countOf = (findings: readonly Finding[], code: string): number =>
    findings.filter((one) => one.code === code).length;
  const more = [...new Set(after.map(({ code }) => code))].filter(
    (code) => countOf(after, code) > countOf(before, code),
  );
  const added = after.filter(({ code }) => more.includes(code));
  const error = added.find(({ message }) => !known.has(message)) ?? added[0];
  return error ? { refused: `This would cause an error. ${error.message}` } : edit;
}
