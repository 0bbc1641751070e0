/** The sizes and nodes that the commands of the side bar offer, so that nothing has to be typed. */

import { stateViewOf } from '../../diagram/state-view';
import { memoryOf, rolesOf } from '../../diagram/views/roles';
import { viewInputOf, type DiagramSource } from '../../diagram/views/input';
import { formatBytes } from '../../diagram/labels';
import { sizeUnits } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group, VirtualMachine } from '../../model/elements';
import { bytesPerMb, formatMemory, nodeMb } from '../../model/memory';
import { nodesThatCanTake } from '../../model/owners';
import type { ValueChoice } from '../../protocol/side-bar';
import { groupBy } from '../../util/arrays';
import { formatState, formatSome } from '../../util/text';

const { GB } = sizeUnits;

/** In GB. */
const usualSizes = {
  machine: [1, 2, 4, 8, 12, 16, 24, 32, 48, 64, 96, 128, 256, 512],
  node: [32, 64, 96, 128, 192, 256, 384, 512, 768, 1024, 1536, 2048],
  disk: [100, 250, 500, 1024, 2048, 4096, 8192],
} as const;

interface Sized {
  readonly name: string;
  readonly bytes: number | undefined;
}

/** Returns the usual sizes, after the one that the design uses most. `fallback` is in GB. */
function sizeChoices(
  usual: readonly number[],
  fallback: number,
  existing: readonly Sized[],
): readonly ValueChoice<number>[] {
  const bySize = groupBy(existing, ({ bytes }) => bytes);
  const [mostUsed] = [...bySize].sort(([, one], [, other]) => other.length - one.length);
  const sizes = new Set([mostUsed?.[0] ?? fallback * GB, ...usual.map((gb) => gb * GB)]);
  return [...sizes].map((value) => {
    const names = bySize.get(value)?.map(({ name }) => name);
    return { label: formatBytes(value), description: names ? `like ${formatSome(names, 2)}` : '', value };
  });
}

function memoryOfAll(elements: readonly (ClusterNode | VirtualMachine)[]): readonly Sized[] {
  return elements.map(({ name, values }) => ({ name, bytes: values.memory }));
}

/** Returns sizes for the memory of an element or, without one, of a new virtual machine. */
export function memoryChoices(
  cluster: Cluster,
  element?: ClusterNode | VirtualMachine,
): readonly ValueChoice<number>[] {
  const machines = memoryOfAll(cluster.virtualMachines.all);
  const largestNode = Math.max(0, ...cluster.nodes.all.map(nodeMb)) * bytesPerMb;
  if (!element)
    return sizeChoices(
      usualSizes.machine.filter((gb) => gb * GB < largestNode),
      4,
      machines,
    );
  const choices =
    element.kind === 'node'
      ? sizeChoices(usualSizes.node, 64, memoryOfAll(cluster.nodes.all))
      : sizeChoices(
          usualSizes.machine.filter((gb) => gb * GB <= 2 * largestNode),
          4,
          machines,
        );
  const describe = ({ value, description }: ValueChoice<number>): string => {
    if (value === element.values.memory) return 'current';
    return element.kind !== 'node' && value >= largestNode ? 'more than any node has free' : description;
  };
  return choices.map((one) => ({ ...one, description: describe(one) })).sort((one, other) => one.value - other.value);
}

export function diskSizeChoices({ disks }: Cluster): readonly ValueChoice<number>[] {
  const existing = disks.all.filter(({ volumes }) => volumes.length > 0);
  return sizeChoices(
    usualSizes.disk,
    1024,
    existing.map(({ name, values }) => ({ name, bytes: values.size })),
  );
}

/** Returns the nodes other than the owner of a role: those that can take it first, and then by free memory. */
export function nodeChoices(source: DiagramSource, role: Group | VirtualMachine): readonly ValueChoice<string>[] {
  const { cluster } = source;
  const stateView = stateViewOf(cluster, source.state);
  const owner = role.kind === 'group' ? stateView.ownerOf(role) : stateView.hostOf(role);
  const able = role.kind === 'group' ? nodesThatCanTake(cluster, role) : cluster.nodes.all;
  const rolesOn = groupBy(rolesOf(viewInputOf(source, { view: 'overview', width: 0 })), ({ node }) => node);
  const candidates = cluster.nodes.all
    .filter(({ name }) => name !== owner)
    .map((node) => {
      const state = stateView.nodeState(node);
      const usedMb = (rolesOn.get(node.name) ?? []).reduce((sum, one) => sum + memoryOf(one), 0);
      const obstacle = able.includes(node) ? (state === 'up' ? undefined : formatState(state)) : 'cannot own this role';
      return { name: node.name, obstacle, freeMb: nodeMb(node) - usedMb };
    });
  return candidates
    .sort(
      (one, other) =>
        Number(one.obstacle !== undefined) - Number(other.obstacle !== undefined) || other.freeMb - one.freeMb,
    )
    .map(({ name, obstacle, freeMb }) => ({
      label: name,
      description: obstacle ?? `${formatMemory(freeMb)} free`,
      value: name,
    }));
}
