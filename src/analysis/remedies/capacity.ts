/** Remedies for missing memory: larger nodes, smaller virtual machines, or another node. */
import { addToList, attributeIn, insertion, setAttribute, type BlockAt } from '../../checks/edits/text';
import type { Edit } from '../../language/declaration';
import { writeSize } from '../../language/schema/units';
import { writeName, writeString } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode } from '../../model/elements';
import { bytesPerMb, formatMemory, machineOverheadMb, mbPerGb } from '../../model/memory';
import { machinesOf } from '../../model/owners';
import type { Candidate } from '../../run/trace';
import type { AffectedGroup, Remedy, RemedyKind } from './remedy';

/** Number of nodes with too little memory that are tried, those that lack the least first. */
const maxNodes = 4;

/** A guest is not asked to give up more than this share of its memory: it would hardly be the same machine. */
const greatestCut = 0.5;

/** A node that lacked memory for a group, and how much, MB. */
export interface Shortage {
  readonly node: string;
  readonly lacksMb: number;
  readonly freeMb: number;
}

/** Nodes that were turned down for want of memory, those that lack the least first. */
export function shortagesOf({ candidates }: AffectedGroup): readonly Shortage[] {
  const short = ({ node, rejected_by, needed_mb, free_mb }: Candidate): readonly Shortage[] =>
    rejected_by === 'memory' && needed_mb !== undefined && free_mb !== undefined
      ? [{ node, lacksMb: needed_mb - free_mb, freeMb: free_mb }]
      : [];
  return candidates.flatMap(short).toSorted((one, other) => one.lacksMb - other.lacksMb);
}

/** A node gets as much more memory as it lacked, in whole GB. */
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
    if (bytes >= now || bytes < now * greatestCut) return [];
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

/** The next free name after that of a node: HostB2, WARD-4. */
function freshName(cluster: Cluster, { name }: ClusterNode): string {
  const [, stem = name, digits = '1'] = /^(.*?)(\d+)$/.exec(name) ?? [];
  for (let number = Number(digits) + 1; ; number += 1) {
    const next = stem + String(number).padStart(digits === '1' ? 0 : digits.length, '0');
    if (!cluster.nodes.get(next.toLowerCase())) return next;
  }
}

/** Lists that name the one node get the other as well. */
function alsoIn(at: BlockAt, attribute: string, one: ClusterNode, other: string): readonly Edit[] {
  const list = attributeIn(at.block, attribute)?.value;
  if (list?.kind !== 'list') return [];
  const { text } = at.declaration;
  const names = list.items.map(({ span }) => text.slice(span.start, span.end).replaceAll('"', '').toLowerCase());
  return names.includes(one.key) ? [addToList(at.declaration, list, [writeName(other)])] : [];
}

/** A further node like the largest one, with the same networks and paths; it may own what that one may. */
export const anotherNode: RemedyKind = ({ cluster, affected }) => {
  const usable = cluster.nodes.all.filter(({ values }) => values.state === 'up' && values.memory !== undefined);
  const [model] = usable.toSorted((one, other) => (other.values.memory ?? 0) - (one.values.memory ?? 0));
  const label = model?.block.label;
  if (!model?.values.memory || !label) return [];
  const { block, declaration } = model;
  const name = freshName(cluster, model);
  const { text } = declaration;
  const copy =
    text.slice(block.span.start, label.span.start) + writeString(name) + text.slice(label.span.end, block.span.end);
  const owners = affected.flatMap(({ group }) => group.resources);
  return [
    {
      title: `Add a node like ${model.name} (${formatMemory(model.values.memory / bytesPerMb)})`,
      line: `node ${writeString(name)}`,
      cost: 'hardware',
      edits: [
        insertion(declaration, block.span.end, `\n${copy}`),
        ...cluster.storages.all.flatMap((storage) => alsoIn(storage, 'nodes', model, name)),
        ...owners.flatMap((resource) => alsoIn(resource, 'possible_owners', model, name)),
      ],
    },
  ];
};
