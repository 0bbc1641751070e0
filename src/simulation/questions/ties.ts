/** Questions about virtual TPMs and assigned devices: where a group may start, and which devices are free. */
import type { VirtualMachine } from '../../model/elements';
import { hasDevices, missingDevice, tieOf, type Tie } from '../../model/ties';
import type { Engine } from '../state/engine';
import type { GroupRun, NodeRun, ResourceRun } from '../state/records';
import { destinationOf, givenUpResources, isActive } from './groups';

/** Why a node cannot take a group because of a TPM or a device. */
export type TieRejection = Tie | 'no_device';

/**
 * Whose devices count as taken, beside those in use: `incoming` adds the groups that are moving to the node, and
 * `reserved` also those that are about to start there.
 */
export type DeviceUse = 'used' | 'incoming' | 'reserved';

function machinesIn(resources: readonly ResourceRun[]): readonly VirtualMachine[] {
  return resources.flatMap(({ part }) => part.machine ?? []);
}

/** Returns the virtual machines of a group that hold their devices on a node. */
function holdersIn(group: GroupRun, node: NodeRun, use: DeviceUse): readonly VirtualMachine[] {
  const isHere = group.owner === node;
  const counts = use === 'reserved' || (use === 'incoming' && !isHere);
  const isDue = counts && !group.queued && destinationOf(group) === node;
  if (!isHere && !isDue) return [];
  // A failed virtual machine starts from scratch on another node.
  const willStart = (one: ResourceRun): boolean => isDue && one.wanted && !(isHere && givenUpResources(group).has(one));
  return machinesIn(group.machines.filter((one) => (isHere && isActive(one)) || willStart(one)));
}

/** Returns the virtual machines that hold devices of a node, clustered or not, without those of one group. */
export function deviceHolders(
  { structure, groups }: Engine,
  node: NodeRun,
  use: DeviceUse,
  except?: GroupRun,
): readonly VirtualMachine[] {
  if (node.node.values.devices === undefined) return [];
  const holders = node.localMachines.filter(({ active }) => active).map(({ run }) => run.machine);
  for (const part of structure.groupsWithDevices)
    if (part !== except?.part) holders.push(...holdersIn(groups.of(part), node, use));
  return holders;
}

/** Returns why virtual machines of a group start only on another node. While the first owner is selected, any node will do. */
export function tieAwayFrom(
  { cluster }: Engine,
  { firstOwner }: GroupRun,
  machines: readonly VirtualMachine[],
  node: NodeRun,
): Tie | undefined {
  return firstOwner < 0 || firstOwner === node.position ? undefined : tieOf(cluster, machines);
}

/** Returns why a TPM or a device keeps the virtual machines that a group should run from a node; undefined if none does. */
export function tieRejection(
  engine: Engine,
  group: GroupRun,
  node: NodeRun,
  use: DeviceUse = 'reserved',
): TieRejection | undefined {
  if (!group.part.hasTies) return undefined;
  const machines = machinesIn(group.machines.filter(({ wanted }) => wanted));
  const tie = tieAwayFrom(engine, group, machines, node);
  if (tie !== undefined || !machines.some(hasDevices)) return tie;
  return missingDevice(node.node, machines, deviceHolders(engine, node, use, group)) === undefined
    ? undefined
    : 'no_device';
}

/** Returns a virtual machine of the group that runs with assigned devices, so that the group cannot move live. */
export function machineWithDevices({ part, machines }: GroupRun): VirtualMachine | undefined {
  return part.hasTies ? machinesIn(machines.filter(isActive)).find(hasDevices) : undefined;
}

/** Why no other node can take a group; each ends a sentence. */
export const tieTexts: Readonly<Record<TieRejection, string>> = {
  local_tpm: 'the certificates of its virtual TPM are only on its first owner',
  tied_by_device: 'before Windows Server 2025, an assigned device ties it to its first owner',
  no_device: 'no other node that could run it has a free device for it',
};
