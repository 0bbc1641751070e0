/** Connects virtual machines to networks, and corrects a name in a list of virtual switches. */

import type { Edit, Fix, Place } from '../../language/declaration';
import { writeString } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Network, VirtualMachine } from '../../model/elements';
import { carriesClients, isConnected } from '../../model/networks';
import { hasSwitch, networksOfSwitch } from '../../model/virtual-switches';
import { distinct } from '../../util/arrays';
import { nearest } from '../../util/text';
import { withValues } from './new-blocks';
import { attributeIn, type BlockAt } from './text';

/** Returns the place of a name in the `virtual_switches` of a block; undefined if it is not written there. */
export function virtualSwitchPlace({ block, declaration }: BlockAt, name: string): Place | undefined {
  const list = attributeIn(block, 'virtual_switches')?.value;
  const item = list?.kind === 'list' ? list.items.find((value) => 'text' in value && value.text === name) : undefined;
  return item && { declaration, span: item.span };
}

/** Returns the fix that replaces a name with a virtual switch of all the nodes: a similar one, or their only one. */
export function useExistingSwitch(at: BlockAt, name: string, nodes: readonly ClusterNode[]): readonly Fix[] {
  const common = (nodes[0]?.values.virtual_switches ?? []).filter(
    (other) => nodes.every((node) => hasSwitch(node, other)) && !virtualSwitchPlace(at, other),
  );
  const meant = common.length === 1 ? common[0] : nearest(name, common);
  const place = virtualSwitchPlace(at, name);
  if (meant === undefined || !place) return [];
  return [{ title: `Change to ${meant}`, preferred: false, edits: [{ place, newText: writeString(meant) }] }];
}

export function writeSwitches(names: readonly string[]): string {
  return `[${distinct(names).map(writeString).join(', ')}]`;
}

/** Returns the virtual switch for a network: its own, else one of all nodes that is on no network, else one of its name. */
export function switchFor(cluster: Cluster, name: string, own: readonly string[] = []): string {
  const { all: nodes } = cluster.nodes;
  const listed = [...own, ...nodes.flatMap(({ values }) => values.virtual_switches ?? [])];
  const isFree = (other: string): boolean => own.includes(other) || networksOfSwitch(cluster, other).length === 0;
  return listed.find((other) => isFree(other) && nodes.every((node) => hasSwitch(node, other))) ?? own[0] ?? name;
}

/** Returns the virtual switch of a network, and the edits that add it if the network has none. */
export function switchOn(
  cluster: Cluster,
  network: Network,
): { readonly name: string; readonly edits: readonly Edit[] } {
  const own = network.values.virtual_switches ?? [];
  const name = switchFor(cluster, network.name, own);
  return { name, edits: own.length > 0 ? [] : withValues(network, { virtual_switches: writeSwitches([name]) }) };
}

/** Returns the network of the first virtual machine: one for clients on all nodes, preferably with a virtual switch. */
export function usualMachineNetwork({ networks, nodes }: Cluster): Network | undefined {
  const common = networks.all.filter(
    (network) => carriesClients(network) && nodes.all.every((node) => isConnected(node, network)),
  );
  return common.find(({ values }) => values.virtual_switches) ?? common[0];
}

/** Gives virtual machines a further virtual switch. */
export function addSwitchTo(machines: readonly VirtualMachine[], name: string): readonly Edit[] {
  return machines.flatMap((machine) =>
    withValues(machine, { virtual_switches: writeSwitches([...(machine.values.virtual_switches ?? []), name]) }),
  );
}
