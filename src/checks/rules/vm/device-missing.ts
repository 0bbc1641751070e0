/** The rule `vm/device-missing`, explained in docs/rules/vm/device-missing.md. */

import { findingSubject } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import type { VirtualMachine } from '../../../model/elements';
import { possibleOwners } from '../../../model/owners';
import { devicesOf, hasDevices, missingDevice, nodesWithDevices, tieOf } from '../../../model/ties';
import { ofEach } from '../../../util/arrays';
import { formatList } from '../../../util/text';
import { addDevices } from '../../edits/devices';
import { machinesIn } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds assigned devices that the node of a virtual machine does not have, or no node that could own it. */
export const deviceMissing: DeclarationRule = {
  code: 'vm/device-missing',
  severity: 'error',
  about: ['assigned_devices='],
  check: (bound, { cluster }) =>
    ofEach(machinesIn(bound), (machine) => (hasDevices(machine) ? withoutItsDevices(cluster, machine) : [])),
};

function withoutItsDevices(cluster: Cluster, machine: VirtualMachine): readonly Found[] {
  const group = cluster.groups.get(machine.group);
  const home = cluster.nodes.get((group ? group.values.owner : machine.values.host)?.key);
  const nodes = group ? possibleOwners(cluster, group) : [];
  const isElsewhere = nodesWithDevices(nodes, [machine]).length > 0;
  const node = home ?? (isElsewhere ? undefined : nodes[0]);
  if (!node || missingDevice(node, [machine]) === undefined) return [];
  const movesAway = isElsewhere && !tieOf(cluster, [machine]);
  const where = group && !isElsewhere ? ': no node that can own it has' : ` on ${node.name}, which does not have`;
  const advice = isElsewhere ? 'Give it an owner with that device.' : 'Correct the name, or add the device to a node.';
  return [
    {
      message: `${machine.name} cannot start${where} ${formatList(devicesOf([machine]))}.`,
      detail: advice,
      ...(movesAway && { severity: 'warning' }),
      place: writtenValueOf(machine, 'assigned_devices'),
      subjects: [findingSubject(machine)],
      fixes: addDevices(node, machine),
      cause: !isElsewhere
        ? undefined
        : {
            message: `${node.name} does not have ${formatList(devicesOf([machine]))}, which its virtual machines need to start.`,
            detail: 'Each of them needs a device of its own.',
            place: writtenValueOf(node, 'devices'),
            affected: machine.name,
            fixes: addDevices(node, machine),
          },
    },
  ];
}
