/** Nodes of different sizes in words, and what each node of a design has and needs. */
import type { HostsNeeded } from '../../analysis/capacity/hosts-needed';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode } from '../../model/elements';
import { bytesPerMb, formatMemory, soldMemoryMb } from '../../model/memory';
import { reaches } from '../../model/owners';
import { isPool } from '../../model/pools';
import { coresOf } from '../../model/processors';
import { groupBy, present, sumBy } from '../../util/arrays';
import { formatCount, formatList, formatSome, paragraph } from '../../util/text';
import { formatNodeSize } from './sentences';

/** Returns `2 nodes of 256 GB and 16 cores, and 1 node of 384 GB and 32 cores`. */
export function formatNodes(nodes: readonly ClusterNode[], noun: string): string {
  const bySize = groupBy(nodes, ({ values }) => formatNodeSize({ ...values, memory: values.memory ?? 0 }));
  return [...bySize].map(([size, { length }]) => `${formatCount(length, noun)} of ${size}`).join(', and ');
}

/** Returns the memory, cores and drives of a node; undefined for those that are not stated. */
function partsOf({ storages }: Cluster, node: ClusterNode): readonly (string | undefined)[] {
  const { memory } = node.values;
  const cores = coresOf(node.values);
  const pools = storages.all.filter((storage) => isPool(storage) && reaches(node, storage));
  const drives = sumBy(pools, ({ values }) => values.drives);
  return [
    memory ? `${formatMemory(soldMemoryMb(memory / bytesPerMb))} of memory` : undefined,
    cores ? formatCount(cores, 'core') : undefined,
    drives ? formatCount(drives, 'drive') : undefined,
  ];
}

/** Nodes that need the same change. */
interface NodeChange {
  readonly names: readonly string[];
  readonly has: string;
  readonly needs: string;
}

function nodeChanges(design: Cluster, built: Cluster): readonly NodeChange[] {
  const changes = design.nodes.all.flatMap((node) => {
    const before = partsOf(design, node);
    const after = present(built.nodes.get(node.key)).flatMap((changed) => partsOf(built, changed));
    const parts = before.flatMap((has, index) => {
      const needs = after[index];
      return has && needs && has !== needs ? { has, needs } : [];
    });
    const has = formatList(parts.map((part) => part.has));
    return parts.length > 0 ? { name: node.name, has, needs: formatList(parts.map((part) => part.needs)) } : [];
  });
  return [...groupBy(changes, ({ has, needs }) => `${has}/${needs}`).values()].map((same) => ({
    ...same[0],
    names: same.map(({ name }) => name),
  }));
}

/** Says what the nodes of a design have and need; empty if none changes. */
export function describeNodeChanges(design: Cluster, { built }: HostsNeeded): string {
  return paragraph(
    ...nodeChanges(design, built).map(({ names, has, needs }) => {
      if (names.length === 1) return `${formatList(names)} has ${has}, and needs ${needs}.`;
      if (names.length === design.nodes.all.length) return `Each node has ${has}, and needs ${needs}.`;
      return `${formatList(names)} each have ${has}, and need ${needs}.`;
    }),
  );
}

/** Returns `384 GB of memory in each of your 3 nodes`; empty if nothing changes. */
export function formatUpgrade(design: Cluster, { built, withoutWitness, corrections }: HostsNeeded): string {
  const lacking = design.nodes.all.flatMap((node) => {
    const before = partsOf(design, node);
    const after = present(built.nodes.get(node.key)).flatMap((changed) => partsOf(built, changed));
    return after.flatMap((part) => (part && !before.includes(part) ? { name: node.name, part } : []));
  });
  const byPart = [...groupBy(lacking, ({ part }) => part)].map(([part, nodes]) => ({
    part,
    names: nodes.map(({ name }) => name),
  }));
  const parts = [...groupBy(byPart, ({ names }) => names.join()).values()].map((same) => {
    const [{ names }] = same;
    const needs = formatList(same.map(({ part }) => part));
    const nodes = names.length === design.nodes.all.length ? `your ${names.length} nodes` : formatSome(names);
    return `${needs} in ${names.length > 1 ? `each of ${nodes}` : formatList(names)}`;
  });
  return formatList([
    ...parts,
    ...(withoutWitness ? ['a witness'] : []),
    ...(corrections ? ['the missing settings'] : []),
  ]);
}
