/** The rule `vm/switch-without-network`, explained in docs/rules/vm/switch-without-network.md. */

import type { Fix, Place } from '../../../language/declaration';
import { writeString } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import type { VirtualMachine } from '../../../model/elements';
import { hasSwitch, networksOfSwitch } from '../../../model/virtual-switches';
import { distinct, ofEach } from '../../../util/arrays';
import { formatSome, nearest } from '../../../util/text';
import type { BlockAt } from '../../edits/text';
import { virtualSwitchPlace } from '../../edits/virtual-switches';
import { machineBlockWith, machinesIn } from '../../queries/elements';
import type { DeclarationRule, Found } from '../../rule';

/** Finds virtual switches of virtual machines that are on no network, in a design whose networks name their switches. */
export const switchWithoutNetwork: DeclarationRule = {
  code: 'vm/switch-without-network',
  severity: 'warning',
  about: ['virtual_switches='],
  oncePerPlace: true,
  check: (bound, { cluster }) =>
    ofEach(machinesIn(bound), (machine) =>
      ofEach(machine.values.virtual_switches ?? [], (name) => {
        if (networksOfSwitch(cluster, name).length > 0) return [];
        return withoutNetwork(cluster, machine, machineBlockWith(bound, machine, 'virtual_switches'), name);
      }),
    ),
};

/** `source` is the block that names the switch: the virtual machine, or `defaults`. */
function withoutNetwork(cluster: Cluster, machine: VirtualMachine, source: BlockAt, name: string): readonly Found[] {
  const { networks, nodes } = cluster;
  // The rules `vm/switch-missing` and `network/switch-missing` report a switch that no node has.
  const exists = (other: string): boolean => nodes.all.some((node) => hasSwitch(node, other));
  const known = distinct(networks.all.flatMap(({ values }) => values.virtual_switches ?? [])).filter(exists);
  const place = known.length > 0 && exists(name) ? virtualSwitchPlace(source, name) : undefined;
  if (!place) return [];
  const candidates = known.filter(
    (other) => !virtualSwitchPlace(source, other) && nodes.all.every((node) => hasSwitch(node, other)),
  );
  const onlySwitch = known.length === 1 ? candidates[0] : undefined;
  const found = {
    message: `No network has virtual switch ${name}. The networks have ${formatSome(known)}.`,
    detail: 'Correct the name, or add the switch to its network.',
    place,
    fixes: useSwitch(place, nearest(name, candidates) ?? onlySwitch),
  };
  return [{ ...found, cause: { ...found, affected: machine.name } }];
}

/** Not preferred, because the switch can also be missing from its network. */
function useSwitch(place: Place, meant: string | undefined): readonly Fix[] {
  if (meant === undefined) return [];
  return [{ title: `Change to ${meant}`, preferred: false, edits: [{ place, newText: writeString(meant) }] }];
}
