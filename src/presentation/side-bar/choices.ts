/** The nodes that the commands for moving a role offer. */

import { stateLook } from '../../diagram/paint/states';
import { memoryOf, rolesOf } from '../../diagram/views/roles';
import { viewInputOf, type DiagramSource } from '../../diagram/views/input';
import type { Group, VirtualMachine } from '../../model/elements';
import { formatMemory, nodeMb } from '../../model/memory';
import { nodesThatCanTake } from '../../model/owners';
import type { NodeChoice } from '../../protocol/side-bar';
import { groupBy } from '../../util/arrays';

/** Returns the nodes other than the owner of a role: those that can take it first, and then by free memory. */
export function nodeChoices(source: DiagramSource, role: Group | VirtualMachine): readonly NodeChoice[] {
  const { cluster } = source;
  const input = viewInputOf(source, { view: 'overview', width: 0 });
  const { stateView } = input;
  const owner = role.kind === 'group' ? stateView.ownerOf(role) : stateView.hostOf(role);
  const able = role.kind === 'group' ? nodesThatCanTake(cluster, role) : cluster.nodes.all;
  const rolesOn = groupBy(rolesOf(input), ({ node }) => node);
  const candidates = cluster.nodes.all
    .filter(({ name }) => name !== owner)
    .map((node) => {
      const state = input.nodeState(node);
      const usedMb = (rolesOn.get(node.name) ?? []).reduce((sum, one) => sum + memoryOf(one), 0);
      const obstacle = able.includes(node)
        ? state === 'up'
          ? undefined
          : stateLook(state).word
        : 'cannot own this role';
      return { name: node.name, obstacle, freeMb: nodeMb(node) - usedMb };
    });
  return candidates
    .sort(
      (one, other) =>
        Number(one.obstacle !== undefined) - Number(other.obstacle !== undefined) || other.freeMb - one.freeMb,
    )
    .map(({ name, obstacle, freeMb }) => ({
      label: name,
      description: obstacle ?? `${formatMemory(Math.max(0, freeMb))} free`,
    }));
}
