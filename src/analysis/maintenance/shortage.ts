/** The memory that a drain does not find. */
import type { Group } from '../../model/elements';
import { sumBy } from '../../util/arrays';
import { groupMemoryMb, type PlacementSnapshot } from '../placement/snapshot';
import { leavingNodes } from './measures';
import { machineNames } from './moves';
import type { HostUpdate } from './step';

export interface MemoryShortage {
  /** The groups that no node has the memory for. */
  readonly groups: readonly string[];
  /** What the other nodes lack together; 0 if their free memory is only in the wrong places. */
  readonly missingMb: number;
}

/** Undefined if the drain lacks no memory. */
export function shortageOf({ nodes }: PlacementSnapshot, update: HostUpdate): MemoryShortage | undefined {
  const { stuck, lackingMemory, measures } = update;
  if (lackingMemory.length === 0) return undefined;
  const leaving = leavingNodes(measures);
  const couldMove = (group: Group): boolean =>
    lackingMemory.includes(group) || !machineNames([group]).some((name) => stuck.includes(name));
  const moving = nodes.flatMap(({ node, groups }) => (leaving.includes(node) ? groups.filter(couldMove) : []));
  const targets = nodes.filter(({ node }) => !leaving.includes(node) && node.values.state === 'up');
  return {
    groups: lackingMemory.map(({ name }) => name),
    missingMb: Math.max(0, sumBy(moving, groupMemoryMb) - sumBy(targets, ({ freeMb }) => freeMb)),
  };
}
