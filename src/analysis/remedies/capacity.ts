/** Remedies for missing memory: larger nodes, smaller virtual machines, or another node. */
import { addNode } from '../../checks/edits/add-elements';
import { addToList, attributeIn, setAttribute } from '../../checks/edits/text';
import type { Edit } from '../../language/declaration';
import { writeSize } from '../../language/schema/units';
import { writeName } from '../../language/tokens';
import type { Design } from '../../model/design';
import type { Resource } from '../../model/elements';
import { bytesPerMb, machineOverheadMb, mbPerGb, formatMemory } from '../../model/memory';
import { machinesOf } from '../../model/owners';
import type { Candidate } from '../../run/trace';
import type { Remedy, RemedyKind, AffectedGroup } from './remedy';

/** Maximum number of nodes for which more memory is tried, starting with the smallest shortage. */
const maxNodes = 4;

/** A virtual machine keeps at least this share of its memory. */
const minShareKept = 0.5;

/** A node that lacked memory for a group, and how much, MB. */
export interface MemoryShortage {
  readonly node: string;
  readonly lacksMb: number;
  readonly freeMb: number;
}

/** Returns the nodes that had too little memory for a group, the smallest shortage first. */
export function shortagesOf({ candidates }: AffectedGroup): readonly MemoryShortage[] {
  const short = ({ node, rejected_by, needed_mb, free_mb }: Candidate): readonly MemoryShortage[] =>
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

/** Reduces the memory of a virtual machine to the largest amount that was free on one node. */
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

/** Adds a node, and makes it a possible owner of those `resources` that list theirs. */
export function addOwnerNode(
  design: Design,
  resources: readonly Resource[],
): { readonly name: string; readonly edits: readonly Edit[] } {
  const added = addNode(design);
  if ('refused' in added) return { name: '', edits: [] };
  const name = added.subject?.name ?? '';
  const owners = resources.flatMap(({ block, declaration, isImplied }) => {
    const list = isImplied ? undefined : attributeIn(block, 'possible_owners')?.value;
    return list?.kind === 'list' && list.items.length > 1 ? addToList(declaration, list, [writeName(name)]) : [];
  });
  return { name, edits: [...added.edits, ...owners] };
}

/** Adds a node that can own the affected groups. */
export const anotherNode: RemedyKind = ({ cluster, documents, affected }) => {
  const { name, edits } = addOwnerNode(
    { cluster, documents, bound: cluster.bound },
    affected.flatMap(({ group }) => group.resources),
  );
  return edits.length === 0
    ? []
    : [{ title: `Add node ${name}`, line: `node ${writeName(name)}`, cost: 'hardware', edits }];
};
