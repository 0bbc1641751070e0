/** The commands that remove what only the real cluster has. They are written as comments, with their effect. */

import { literal } from '../export/powershell/text';
import { listChanges, findByName, manualFix, type ManualFix } from './command';
import type { ComparedElement } from './elements';

/** The effect of a removal, and its command. */
interface Removal {
  readonly effect: string;
  /** Gets the command that returns the element, and the one that returns the virtual machine around it. */
  readonly command: (object: string, real: ComparedElement, machine: string) => string;
}

const removeVolume = (name: string): string =>
  `${findByName('Get-ClusterSharedVolume', name)} | Remove-ClusterSharedVolume`;

const removeGroup = (object: string): string => `${object} | Remove-ClusterGroup -RemoveResources`;

/** Removals of whole elements by kind. All other kinds are resources of groups. */
const elements: Readonly<Record<string, Removal>> = {
  node: {
    effect: 'its roles move to other nodes',
    command: (object) => `${object} | Suspend-ClusterNode -Drain -Wait\n${object} | Remove-ClusterNode`,
  },
  site: {
    effect: 'it has to be empty',
    command: (_, { name }) => `Remove-ClusterFaultDomain -Name ${literal(name)}`,
  },
  rack: {
    effect: 'it has to be empty',
    command: (_, { name }) => `Remove-ClusterFaultDomain -Name ${literal(name)}`,
  },
  disk: {
    effect: 'its files stay, but what uses them stops',
    command: (object, { name, values }) =>
      values['shared_volume'] === true
        ? `${removeVolume(name)} | Remove-ClusterResource`
        : `${object} | Remove-ClusterResource`,
  },
  volume: {
    effect: 'its files stay, but what uses this path stops',
    command: (_, { name }) =>
      `Get-Volume -FilePath ${literal(name)} | Get-Partition | Remove-PartitionAccessPath -AccessPath ${literal(name)}`,
  },
  group: {
    effect: 'its applications stop, and their names and addresses are gone',
    command: removeGroup,
  },
  affinity_rule: {
    effect: 'nothing then keeps its roles together or apart',
    command: (object) => `${object} | Remove-ClusterAffinityRule`,
  },
  vhd: {
    effect: 'the virtual machine loses the disk. Its file stays',
    command: (_, { name }, machine) =>
      `${machine} | Get-VMHardDiskDrive | Where-Object Path -eq ${literal(name)} | Remove-VMHardDiskDrive`,
  },
  passthrough_disk: {
    effect: 'the virtual machine loses the disk. Its files stay',
    command: (_, { name }, machine) =>
      `${machine} | Get-VMHardDiskDrive | Where-Object DiskNumber -eq (Read-Host ${literal(`Number of disk ${name}`)}) | Remove-VMHardDiskDrive`,
  },
  physical_disk: {
    effect: 'what uses the disk in this role stops',
    command: (object) =>
      `${object} | Move-ClusterResource -Group (Get-ClusterGroup | Where-Object GroupType -eq 'AvailableStorage').Name`,
  },
};

const resource: Removal = {
  effect: 'what depends on it stops',
  command: (object) => `${object} | Remove-ClusterResource`,
};

/** Removals of settings that only the cluster has, by kind and name. */
const settings: Readonly<Record<string, (designed: ComparedElement) => Removal>> = {
  'disk shared_volume': () => ({
    effect: 'the disk stays in the cluster, but virtual machines on it stop',
    command: (_, { name }) => removeVolume(name),
  }),
  'node virtual_switches': (designed) => ({
    effect: 'virtual machines that are connected to it lose this network',
    command: (_, real) =>
      listChanges(designed, real, 'virtual_switches')
        .removed.map(
          (name) =>
            `Get-VMSwitch -ComputerName ${literal(real.name)} | Where-Object Name -eq ${literal(name)} | Remove-VMSwitch`,
        )
        .join('\n'),
  }),
  'virtual_machine virtual_switches': (designed) => ({
    effect: 'the virtual machine loses this network',
    command: (_, real, machine) =>
      listChanges(designed, real, 'virtual_switches')
        .removed.map(
          (name) =>
            `${machine} | Get-VMNetworkAdapter | Where-Object SwitchName -eq ${literal(name)} | Disconnect-VMNetworkAdapter`,
        )
        .join('\n'),
  }),
  'virtual_machine group': () => ({
    effect: 'the virtual machine stays, but does not fail over any more',
    command: (_, __, machine) => removeGroup(`Get-ClusterGroup -VMId (${machine}).Id`),
  }),
};

/** Nothing is removed by the script: only the administrator knows whether it is still needed. So the commands are comments. */
function comment({ effect }: Removal, commands: string): ManualFix {
  return manualFix(`Only the cluster has this. Add it to the design, or remove it: ${effect}.`, commands);
}

/** Elements that no command removes. */
const byHand: Readonly<Record<string, string>> = {
  network: 'The cluster finds networks itself. Add this one to the design, or disconnect the nodes from it.',
  storage: 'No command disconnects nodes from a storage. Add it to the design, or disconnect them yourself.',
  workload: 'This is inside a virtual machine. Add it to the design, or remove it there.',
  guest_cluster: 'This is inside virtual machines. Add it to the design, or remove it there.',
  nlb_cluster: 'This is inside virtual machines. Add it to the design, or remove it there.',
};

/** What to do about an element that only the cluster has. `object` returns it, `machine` the virtual machine that it is or belongs to. */
export function removeElement(real: ComparedElement, object: string, machine: string): ManualFix {
  if ([real, ...real.inner].some(({ kind }) => kind === 'virtual_machine'))
    return manualFix('Only the cluster has this virtual machine. Add it to the design with Update from Inventory.');
  const reason = byHand[real.kind];
  if (reason !== undefined) return manualFix(reason);
  const removal = elements[real.kind] ?? resource;
  return comment(removal, removal.command(object, real, machine));
}

/** What to do about a setting that only the cluster has; undefined if nothing is lost without it. */
export function removeSetting(
  name: string,
  object: string,
  real: ComparedElement,
  designed: ComparedElement,
  machine: string,
): ManualFix | undefined {
  const removal = settings[name]?.(designed);
  return removal && comment(removal, removal.command(object, real, machine));
}
