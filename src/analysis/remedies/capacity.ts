/** Remedies for missing memory: larger nodes, smaller virtual machines, or another node. */
import { addNode } from '../../checks/edits/add-elements';
import { addToList, attributeIn, setAttribute, type BlockAt } from '../../checks/edits/text';
import { editedDocument } from '../../checks/fix';
import type { Edit } from '../../language/declaration';
import { sizeUnits, writeSize } from '../../language/schema/units';
import { writeName } from '../../language/tokens';
import { readDesign, type Design } from '../../model/design';
import type { ClusterNode, Resource } from '../../model/elements';
import {
  bytesPerMb,
  formatMemory,
  machineOverheadMb,
  mbPerGb,
  recommendedReserve,
  serverMemoryGb,
} from '../../model/memory';
import { machinesOf } from '../../model/owners';
import { isPool, poolsOf } from '../../model/pools';
import { resiliencyChanges } from '../../model/resiliency';
import type { Candidate } from '../../run/trace';
import { distinct, sumBy } from '../../util/arrays';
import { paragraph } from '../../util/text';
import { type AffectedGroup, type RemedyKind, worstAffected } from './context';
import { attributePrices } from './prices';
import type { Remedy } from './remedy';

/** Number of larger sizes that are tried for the nodes. */
const maxLargerSizes = 4;

/** A virtual machine keeps at least this share of its memory. */
const minShareKept = 0.5;

/** A node that lacked memory for a group, and how much, MB. */
interface MemoryShortage {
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

/** Returns the block that sets an attribute of a node: its own, or the one in `defaults`. */
function blockWith({ bound }: Design, node: ClusterNode, attribute: string): BlockAt {
  const defaults = bound.find(({ declaration }) => declaration === node.declaration)?.defaults.blocks.get('node');
  return !attributeIn(node.block, attribute) && defaults && attributeIn(defaults.block, attribute) ? defaults : node;
}

/** Sets the memory of some nodes. A reserve that follows the recommendation grows with it. */
function withMemory(design: Design, nodes: readonly ClusterNode[], memory: number): Remedy {
  const set = (some: readonly ClusterNode[], attribute: string, bytes: number): readonly Edit[] =>
    [...new Set(some.map((node) => blockWith(design, node, attribute)))].map((at) =>
      setAttribute(at, attribute, writeSize(bytes)),
    );
  const recommended = nodes.filter(({ values }) => values.memory_reserve === recommendedReserve(values.memory ?? 0));
  const reserve = recommendedReserve(memory);
  const andReserve = recommended.length > 0 ? ` and raise the reserve to ${formatMemory(reserve / bytesPerMb)}` : '';
  const added = sumBy(nodes, ({ values }) => memory - (values.memory ?? 0));
  return {
    title: `Give all nodes ${formatMemory(memory / bytesPerMb)}${andReserve}`,
    cost: 'hardware',
    price: `That needs ${formatMemory(added / bytesPerMb)} more memory in total.`,
    series: 'node.memory',
    edits: [...set(nodes, 'memory', memory), ...set(recommended, 'memory_reserve', reserve)],
  };
}

/** Returns the changes that raise the smaller nodes to the size of the largest, and to the next usual sizes of servers. */
export function largerNodeSizes(design: Design): readonly Remedy[] {
  const nodes = design.cluster.nodes.all;
  const largest = Math.max(...nodes.map(({ values }) => values.memory ?? 0));
  const larger = serverMemoryGb.map((gb) => gb * sizeUnits.GB).filter((size) => size > largest);
  return [largest, ...larger.slice(0, maxLargerSizes)].flatMap((size): readonly Remedy[] => {
    const smaller = nodes.filter(({ values }) => (values.memory ?? 0) < size);
    return smaller.length === 0 ? [] : [withMemory(design, smaller, size)];
  });
}

/** Gives all nodes more memory, if one lacked it. */
export const largerNodes: RemedyKind = ({ design, affected, runs }) => {
  // A preempted role lacks memory without any rejected node.
  const isShort =
    affected.some((role) => shortagesOf(role).length > 0) ||
    runs.some(({ run }) =>
      run.outages.some(({ waits }) => waits.some(({ why }) => why === 'preempted' || why === 'memory')),
    );
  return isShort ? largerNodeSizes(design) : [];
};

/** Reduces the memory of a virtual machine to the largest amount that was free on one node. */
export const smallerMachines: RemedyKind = (context) =>
  worstAffected(context).flatMap((affectedGroup): readonly Remedy[] => {
    const [machine, ...others] = machinesOf(affectedGroup.group);
    const [best] = shortagesOf(affectedGroup).toSorted((one, other) => other.freeMb - one.freeMb);
    const now = machine?.values.memory;
    if (!machine || others.length > 0 || !best || now === undefined) return [];
    const bytes = Math.floor((best.freeMb - machineOverheadMb) / mbPerGb) * mbPerGb * bytesPerMb;
    if (bytes >= now || bytes < now * minShareKept) return [];
    const written = writeSize(bytes);
    return [
      {
        title: `Reduce ${machine.name} from ${formatMemory(now / bytesPerMb)} to ${formatMemory(bytes / bytesPerMb)}`,
        ...attributePrices['virtual_machine.memory'],
        series: 'virtual_machine.memory',
        edits: [setAttribute(machine, 'memory', written)],
      },
    ];
  });

/** States the resiliency of the volumes whose default a further node would change. */
function keepResiliency({ cluster, documents }: Design, adding: readonly Edit[]): readonly Edit[] {
  if (!cluster.storages.all.some(isPool)) return [];
  const extended = readDesign(documents.map((document) => editedDocument(document, adding)));
  return resiliencyChanges(cluster, extended.cluster).map(({ disk, before }) =>
    setAttribute(disk, 'resiliency', before),
  );
}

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
  return { name, edits: [...added.edits, ...owners, ...keepResiliency(design, added.edits)] };
}

/** Adds a node that can own the affected groups. */
export const anotherNode: RemedyKind = ({ design, affected, runs }) => {
  if (runs.length === 0) return [];
  const { name, edits } = addOwnerNode(design, distinct(affected.flatMap(({ group }) => group.resources)));
  const { cluster } = design;
  // The resiliency of volumes that the design leaves out cannot be kept, and its default changes with the third node.
  const getsThirdCopy = poolsOf(cluster, cluster.nodes.all).some(
    ({ servers, volumes }) => servers.length === 2 && volumes.length === 0,
  );
  const price = paragraph(
    'Each further node is a server to buy and license.',
    getsThirdCopy && 'The volumes of the pool must be created again, as three-way mirrors.',
  );
  return [{ title: `Add node ${name}`, cost: 'hardware', price, edits }];
};
