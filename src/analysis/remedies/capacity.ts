/** Remedies for missing memory: larger nodes, smaller virtual machines, or another node. */
import { setAttribute, addToList, attributeIn, insertion, lineBreakOf, type BlockAt } from '../../checks/edits/text';
import type { Edit } from '../../language/declaration';
import { writeSize } from '../../language/schema/units';
import { writeName, writeString } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Resource } from '../../model/elements';
import { bytesPerMb, machineOverheadMb, mbPerGb, formatMemory } from '../../model/memory';
import { machinesOf } from '../../model/owners';
import type { Candidate } from '../../run/trace';
import type { Remedy, RemedyKind, AffectedGroup } from './remedy';

/** Number of nodes with too little memory that are tried, those that lack the least first. */
const maxNodes = 4;

/** A virtual machine keeps at least this share of its memory. */
const minShareKept = 0.5;

/** A node that lacked memory for a group, and how much, MB. */
export interface Shortage {
  readonly node: string;
  readonly lacksMb: number;
  readonly freeMb: number;
}

/** Returns the nodes that had too little memory for a group, those that lack the least first. */
export function shortagesOf({ candidates }: AffectedGroup): readonly Shortage[] {
  const short = ({ node, rejected_by, needed_mb, free_mb }: Candidate): readonly Shortage[] =>
    rejected_by === 'memory' && needed_mb !== undefined && free_mb !== undefined
      ? [{ node, lacksMb: needed_mb - free_mb, freeMb: free_mb }]
      : [];
  return candidates.flatMap(short).toSorted((one, other) => one.lacksMb - other.lacksMb);
}

/** Gives a node the memory that it lacked, in whole GB. */
export const largerNodes: RemedyKind = ({ cluster, affected }) =>
  affected.flatMap((affectedGroup) =>
    shortagesOf(affectedGroup)
      .slice(0, maxNodes)
      .flatMap(({ node: name, lacksMb }): readonly Remedy[] => {
        const node = cluster.nodes.get(name.toLowerCase());
        if (node?.values.memory === undefined) return [];
        const bytes = Math.ceil((node.values.memory / bytesPerMb + lacksMb) / mbPerGb) * mbPerGb * bytesPerMb;
        const written = writeSize(bytes);
        return [
          {
            title: `${node.name}: ${formatMemory(bytes / bytesPerMb)} of memory instead of ${formatMemory(node.values.memory / bytesPerMb)}`,
            line: `memory = ${written}`,
            cost: 'hardware',
            edits: [setAttribute(node, 'memory', written)],
          },
        ];
      }),
  );

/** Reduces a virtual machine to the most free memory on one node. */
export const smallerMachines: RemedyKind = ({ affected }) =>
  affected.flatMap((affectedGroup): readonly Remedy[] => {
    const [machine, ...others] = machinesOf(affectedGroup.group);
    const [best] = shortagesOf(affectedGroup).toSorted((one, other) => other.freeMb - one.freeMb);
    const now = machine?.values.memory;
    if (!machine || others.length > 0 || !best || now === undefined) return [];
    const bytes = Math.floor((best.freeMb - machineOverheadMb) / mbPerGb) * mbPerGb * bytesPerMb;
    if (bytes >= now || bytes < now * minShareKept) return [];
    const written = writeSize(bytes);
    return [
      {
        title: `${machine.name}: ${formatMemory(bytes / bytesPerMb)} instead of ${formatMemory(now / bytesPerMb)}`,
        line: `memory = ${written}`,
        cost: 'smaller_guest',
        edits: [setAttribute(machine, 'memory', written)],
      },
    ];
  });

/** Returns the next free name after that of a node: HostB2, WARD-4. */
function freshName(cluster: Cluster, { name }: ClusterNode): string {
  const [, stem = name, digits = '1'] = /^(.*?)(\d+)$/.exec(name) ?? [];
  for (let number = Number(digits) + 1; ; number += 1) {
    const next = stem + String(number).padStart(digits === '1' ? 0 : digits.length, '0');
    if (!cluster.nodes.get(next.toLowerCase())) return next;
  }
}

/** Adds the name `other` to a list of nodes that contains `one`. */
function alsoIn(at: BlockAt, attribute: string, one: ClusterNode, other: string): readonly Edit[] {
  const list = attributeIn(at.block, attribute)?.value;
  if (list?.kind !== 'list') return [];
  const { text } = at.declaration;
  const names = list.items.map(({ span }) => text.slice(span.start, span.end).replaceAll('"', '').toLowerCase());
  return names.includes(one.key) ? [addToList(at.declaration, list, [writeName(other)])] : [];
}

/** A copy of the largest node under a new name, and the edits that add it. */
export interface AddedNode {
  readonly name: string;
  readonly like: ClusterNode;
  readonly edits: readonly Edit[];
}

/** Adds a node like the largest one, with the same networks and paths. It becomes a possible owner of those `resources` that the largest can own. */
export function addNode(cluster: Cluster, resources: readonly Resource[]): AddedNode | undefined {
  const usable = cluster.nodes.all.filter(({ values }) => values.state === 'up' && values.memory !== undefined);
  const [like] = usable.toSorted((one, other) => (other.values.memory ?? 0) - (one.values.memory ?? 0));
  const label = like?.block.label;
  if (!like || !label) return undefined;
  const { block, declaration } = like;
  const name = freshName(cluster, like);
  // The copy stays in the same file, whose defaults it needs.
  const last = cluster.nodes.all.findLast((node) => node.declaration.file === declaration.file) ?? like;
  const { text } = declaration;
  const written = text[label.span.start] === '"' ? writeString(name) : writeName(name);
  const copy = text.slice(block.span.start, label.span.start) + written + text.slice(label.span.end, block.span.end);
  const edits = [
    insertStatementAfter(last, copy),
    ...cluster.storages.all.flatMap((storage) => alsoIn(storage, 'nodes', like, name)),
    ...resources.flatMap((resource) => alsoIn(resource, 'possible_owners', like, name)),
  ];
  return { name, like, edits };
}

/** Inserts a top-level block on the line after another, behind the comment at its end. */
function insertStatementAfter({ block, declaration }: BlockAt, statement: string): Edit {
  const comment = /^[ \t]*#.*/.exec(declaration.text.slice(block.span.end))?.[0] ?? '';
  return insertion(declaration, block.span.end + comment.length, lineBreakOf(declaration) + statement);
}

/** Adds a node that can own the affected groups. */
export const anotherNode: RemedyKind = ({ cluster, affected }) => {
  const added = addNode(
    cluster,
    affected.flatMap(({ group }) => group.resources),
  );
  if (!added) return [];
  const { name, like, edits } = added;
  const title = `Add a node like ${like.name} (${formatMemory((like.values.memory ?? 0) / bytesPerMb)})`;
  return [{ title, line: `node ${writeString(name)}`, cost: 'hardware', edits }];
};
