/** The rule `vm/switch-missing`, explained in docs/rules/vm/switch-missing.md. */

import type { Edit, Fix, Place } from '../../../language/declaration';
import { writeString } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import { isVirtualMachine, type ClusterNode, type Group, type VirtualMachine } from '../../../model/elements';
import { isConnected } from '../../../model/networks';
import { possibleOwners } from '../../../model/owners';
import { hasSwitch, networksOfSwitch } from '../../../model/virtual-switches';
import { ofEach } from '../../../util/arrays';
import { formatList } from '../../../util/text';
import { addToList, attributeIn } from '../../edits/text';
import { formatSomeNames } from '../../phrases';
import { ofResources } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/**
 * Finds virtual switches that a possible owner of the virtual machine does not have, or whose network it is not connected to. Nodes without a
 * list of switches or networks have all of them.
 */
export const switchMissing: DeclarationRule = {
  code: 'vm/switch-missing',
  severity: 'warning',
  about: ['virtual_switches='],
  oncePerPlace: true,
  check: (bound, { cluster }) =>
    ofResources(bound, isVirtualMachine, (machine, group) =>
      ofEach(machine.values.virtual_switches ?? [], (name) => unplugged(cluster, group, machine, name)),
    ),
};

function unplugged(cluster: Cluster, group: Group, machine: VirtualMachine, name: string): readonly Found[] {
  const owners = possibleOwners(cluster, group);
  const nodes = owners.filter((node) => !hasSwitch(node, name));
  if (nodes.length === 0) return disconnected(cluster, owners, machine, name);
  const names = formatSomeNames(nodes);
  return [
    {
      message: `${machine.name} uses virtual switch ${name}, which ${names} ${nodes.length > 1 ? 'do' : 'does'} not have.`,
      detail: 'There it does not start, or has no network connection.',
      place: placeOf(machine, name),
      related: nodes.map((node) => ({
        place: writtenValueOf(node, 'virtual_switches'),
        message: `The virtual switches of ${node.name} are listed here.`,
      })),
      fixes: addSwitch(nodes, name),
    },
  ];
}

/** Finds the nodes that have the switch, but are on none of its networks. */
function disconnected(
  cluster: Cluster,
  owners: readonly ClusterNode[],
  machine: VirtualMachine,
  name: string,
): readonly Found[] {
  const networks = networksOfSwitch(cluster, name);
  const [network] = networks;
  const nodes = network ? owners.filter((node) => !networks.some((one) => isConnected(node, one))) : [];
  if (!network || nodes.length === 0) return [];
  const names = formatSomeNames(nodes);
  return [
    {
      message: `${machine.name} cannot run on ${names}, which ${nodes.length > 1 ? 'are' : 'is'} not connected to network ${network.name} of virtual switch ${name}.`,
      place: placeOf(machine, name),
      related: nodes.map((node) => ({
        place: writtenValueOf(node, 'networks'),
        message: `The networks of ${node.name} are listed here.`,
      })),
    },
  ];
}

function placeOf(machine: VirtualMachine, name: string): Place {
  const list = attributeIn(machine.block, 'virtual_switches')?.value;
  const item = list?.kind === 'list' ? list.items.find((one) => 'text' in one && one.text === name) : undefined;
  return item ? { declaration: machine.declaration, span: item.span } : writtenValueOf(machine, 'virtual_switches');
}

/**
 * Returns the fix that adds the switch to the nodes. Not preferred, because an administrator must create the switch on
 * the hosts, or the name is wrong. No fix for lists in `defaults`.
 */
function addSwitch(nodes: readonly ClusterNode[], name: string): readonly Fix[] {
  const edits = nodes.flatMap(({ block, declaration }): readonly Edit[] => {
    const list = attributeIn(block, 'virtual_switches')?.value;
    return list?.kind === 'list' ? [addToList(declaration, list, [writeString(name)])] : [];
  });
  if (edits.length < nodes.length) return [];
  const names = formatList(nodes.map((node) => node.name));
  return [{ title: `Add virtual switch ${name} to ${names}`, preferred: false, edits }];
}
