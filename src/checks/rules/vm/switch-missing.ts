/** The rule `vm/switch-missing`, explained in docs/rules/vm/switch-missing.md. */

import { findingSubject, type Edit, type Fix, type Place } from '../../../language/declaration';
import { writeString } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import { isVirtualMachine, type ClusterNode, type VirtualMachine } from '../../../model/elements';
import { isConnected } from '../../../model/networks';
import { possibleOwners, shouldStart } from '../../../model/owners';
import { hasSwitch, networksOfSwitch } from '../../../model/virtual-switches';
import { ofEach } from '../../../util/arrays';
import { formatList, nearest } from '../../../util/text';
import { addToList, attributeIn, type BlockAt } from '../../edits/text';
import { useExistingSwitch, virtualSwitchPlace } from '../../edits/virtual-switches';
import { formatSomeNames } from '../../phrases';
import { machineBlockWith, ofResources } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/**
 * Finds virtual switches that a possible owner of the virtual machine does not have, or whose network it is not connected to. Nodes without a
 * list of switches or networks have all of them.
 */
export const switchMissing: DeclarationRule = {
  code: 'vm/switch-missing',
  severity: 'warning',
  mayReportErrors: true,
  about: ['virtual_switches='],
  oncePerPlace: true,
  check: (bound, { cluster }) =>
    ofResources(bound, isVirtualMachine, (machine, group) =>
      ofEach(machine.values.virtual_switches ?? [], (name) =>
        unplugged(
          cluster,
          possibleOwners(cluster, group),
          machine,
          machineBlockWith(bound, machine, 'virtual_switches'),
          name,
        ),
      ),
    ),
};

/** `source` is the block that names the switch: the virtual machine, or `defaults`. */
function unplugged(
  cluster: Cluster,
  owners: readonly ClusterNode[],
  machine: VirtualMachine,
  source: BlockAt,
  name: string,
): readonly Found[] {
  const nodes = owners.filter((node) => !hasSwitch(node, name));
  const [first] = nodes;
  if (!first) return disconnected(cluster, owners, machine, name);
  const nodesLack = `${formatSomeNames(nodes)} ${nodes.length > 1 ? 'do' : 'does'} not have`;
  const isUnknown = nodes.length === owners.length && networksOfSwitch(cluster, name).length === 0;
  const correction = isUnknown ? useExistingSwitch(source, name, owners) : renameSwitch(cluster, nodes, name);
  const fixes = [...correction, ...addSwitch(nodes, name)];
  const startsNowhere = nodes.length === owners.length && shouldStart(cluster, machine);
  return [
    {
      severity: startsNowhere ? 'error' : 'warning',
      message: `${machine.name} uses virtual switch ${name}, which ${nodesLack}.`,
      detail: 'There it does not start, or has no network connection.',
      place: placeOf(machine, name),
      related: nodes.map((node) => ({
        place: writtenValueOf(node, 'virtual_switches'),
        message: `The virtual switches of ${node.name} are listed here.`,
      })),
      subjects: [findingSubject(machine)],
      fixes,
      cause: {
        message: `${nodesLack} virtual switch ${name}, which virtual machines use.`,
        detail: 'There they do not start, or have no network connection.',
        place: isUnknown ? placeOf(source, name) : writtenValueOf(first, 'virtual_switches'),
        affected: machine.name,
        fixes,
      },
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
  const [first] = nodes;
  if (!network || !first) return [];
  const names = formatSomeNames(nodes);
  const notConnected = `${nodes.length > 1 ? 'are' : 'is'} not connected to network ${network.name} of virtual switch ${name}`;
  return [
    {
      message: `${machine.name} cannot run on ${names}, which ${notConnected}.`,
      place: placeOf(machine, name),
      related: nodes.map((node) => ({
        place: writtenValueOf(node, 'networks'),
        message: `The networks of ${node.name} are listed here.`,
      })),
      subjects: [findingSubject(machine)],
      cause: {
        message: `${names} ${notConnected}.`,
        place: writtenValueOf(first, 'networks'),
        affected: machine.name,
        fixes: [],
      },
    },
  ];
}

function placeOf(at: BlockAt, name: string): Place {
  return virtualSwitchPlace(at, name) ?? writtenValueOf(at, 'virtual_switches');
}

/** Returns the fix for a single node on which the switch has a similar name that nothing else in the cluster has. */
function renameSwitch(cluster: Cluster, [node, second]: readonly ClusterNode[], name: string): readonly Fix[] {
  const written = second ? undefined : nearest(name, node?.values.virtual_switches ?? []);
  if (!node || written === undefined || networksOfSwitch(cluster, written).length > 0) return [];
  const place = virtualSwitchPlace(node, written);
  if (!place || cluster.nodes.all.some((other) => other !== node && hasSwitch(other, written))) return [];
  const edits = [{ place, newText: writeString(name) }];
  return [{ title: `Change ${written} to ${name} on ${node.name}`, preferred: false, edits }];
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
