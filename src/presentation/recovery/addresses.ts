/** The instruction for guests that a failover or move has taken into another subnet. */
import type { Cluster } from '../../model/cluster';
import type { Group } from '../../model/elements';
import { startingMachines } from '../../model/owners';
import { changingSubnet } from '../../model/subnet-changes';
import type { Instruction } from '../../protocol/result';
import { formatSome } from '../../util/text';
import { instruction, maxNames } from './instruction';

/** Returns none if the virtual machines of these roles have one subnet on all their nodes. */
export function addressInstructions(cluster: Cluster, roles: readonly Group[]): readonly Instruction[] {
  const names = changingSubnet(
    cluster,
    roles.flatMap((role) => startingMachines(role)),
  ).map(({ name }) => name);
  if (names.length === 0) return [];
  return [
    instruction({
      title: 'Change the IP addresses of guests in another subnet',
      text: `Check ${formatSome(names, maxNames)}. In the console of a guest with a fixed address, set an address and gateway of its current subnet. Then update its DNS record.`,
      expect: 'a client reaches each guest by its name, once the old record has expired.',
    }),
  ];
}
