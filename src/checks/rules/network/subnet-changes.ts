/** The rule `network/subnet-changes`, explained in docs/rules/network/subnet-changes.md. */

import { blockHeaderOf } from '../../../language/declaration';
import { isStated } from '../../../model/stated';
import { subnetChangeFinder } from '../../../model/subnet-changes';
import { writtenValueOf } from '../../queries/syntax';
import type { DesignRule } from '../../rule';

/** Finds the first virtual machine that can fail over into another subnet. Verdicts name the others. */
export const subnetChanges: DesignRule = {
  code: 'network/subnet-changes',
  severity: 'warning',
  checkAll: ({ cluster }) => {
    const changeOf = subnetChangeFinder(cluster);
    const machine =
      changeOf &&
      cluster.virtualMachines.all.find(
        (candidate) => changeOf(candidate) && !isStated(cluster, candidate, 'reconnect_time'),
      );
    const change = machine && changeOf(machine);
    if (!change) return [];
    const [first, second] = change;
    return [
      {
        message: `Virtual machines such as ${machine.name} can fail over between ${first.name} and ${second.name}, which are different subnets.`,
        detail:
          'Clients then cannot reach a guest with a fixed IP address. Connect the virtual machines to a subnet that all nodes have, or set their reconnect_time.',
        place: writtenValueOf(second, 'subnet'),
        related: [
          { place: writtenValueOf(first, 'subnet'), message: `This is the subnet of ${first.name}.` },
          { place: blockHeaderOf(machine), message: `${machine.name} can run in both.` },
        ],
      },
    ];
  },
};
