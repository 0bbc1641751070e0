/** The figures behind "no node has enough free memory". */
import type { Cluster } from '../../model/cluster';
import { formatMemory } from '../../model/memory';
import { endState } from '../../run/state';
import { freeMemory } from '../../run/subjects';
import type { Run } from '../../run/trace';
import { memoize } from '../../util/memoize';
import { formatNumber } from '../../util/text';
import { groupMemoryMb } from '../placement/snapshot';
import type { Service } from './services';

export interface MemoryShortage {
  readonly role: string;
  readonly neededMb: number;
  readonly largestFreeMb: number;
}

const largestFreeMbIn = memoize((run: Run, cluster: Cluster): number => {
  const state = endState(run);
  const free = freeMemory(cluster, state);
  const running = cluster.nodes.all.filter(({ name }) => state.get('node', name, 'state') === 'up');
  return Math.max(0, ...running.map(({ key }) => free.get(key) ?? 0));
});

/** Returns undefined if the role of a service would fit on a node at the end of a run. */
export function memoryShortageOf(cluster: Cluster, run: Run, { group }: Service): MemoryShortage | undefined {
  if (!group) return undefined;
  const neededMb = groupMemoryMb(group);
  const largestFreeMb = largestFreeMbIn(run, cluster);
  return neededMb > largestFreeMb ? { role: group.name, neededMb, largestFreeMb } : undefined;
}

/** Returns ` (ERP needs 32.1 GB, and at most 20 GB is free)` for the smallest role; empty without a shortage. */
export function describeMemoryShortage(losses: readonly { readonly shortage?: MemoryShortage | undefined }[]): string {
  const [smallest] = losses
    .flatMap(({ shortage }) => shortage ?? [])
    .sort((left, right) => left.neededMb - right.neededMb);
  if (!smallest) return '';
  const { role, neededMb, largestFreeMb } = smallest;
  const isClose = formatMemory(neededMb) === formatMemory(largestFreeMb);
  const format = (mb: number): string => (isClose ? `${formatNumber(mb)} MB` : formatMemory(mb));
  return ` (${role} needs ${format(neededMb)}, and at most ${format(largestFreeMb)} is free)`;
}
