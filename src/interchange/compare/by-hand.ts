/** The advice for differences that no command fixes. */

import { assignmentAdvice, poolAdvice } from '../export/powershell/machine-devices';
import type { RoleCreator } from '../export/powershell/roles';
import { propertyAttributes } from '../export/powershell/settings';
import { manualFix, type ManualFix } from './command';
import type { ComparedElement } from './elements';

const planned = 'Only designs have this setting, for planning. Change it there.';
const hardware = 'This is the hardware of the node. Change it, or correct the design.';
const adapters = 'The cluster takes this from the network adapters of the nodes. Change them, or correct the design.';
const storage = 'This is a setting of the storage system. Change it there, or correct the design.';
const drives = 'These are the drives of the nodes. Change them, or correct the design.';
const witness =
  'The witness of the design is missing, invalid or only assumed. State your own there, or write model = node_majority to have none.';
const copies = 'Change this in Hyper-V Replica or in your backup software, or correct the design.';
const moved = 'A disk cannot change this. Create another one as designed, and move the files there.';

/**
 * What to do about a setting that no command changes, and why there is none. By name of the setting, or by element and name if elements differ.
 */
const settings: Readonly<Record<string, string>> = {
  tolerates: planned,
  regroup_time: planned,
  memory_reserve: planned,
  boot_time: planned,
  online_time: planned,
  offline_time: planned,
  mtbf: planned,
  mttr: planned,
  witness_site: planned,
  repair_time: planned,
  rebuild_time: planned,
  processor_ratio: planned,
  processors_per_core: planned,
  must_survive: planned,
  growth: planned,
  free_space: planned,
  memory_demand: planned,
  used_size: planned,
  reaction_time: planned,
  maintenance_start: planned,
  update_time: planned,
  maintenance_order: planned,
  move_first: planned,
  lag: planned,
  reconnect_time: planned,
  needs: planned,
  tier: planned,
  rto: planned,
  rpo: planned,
  disaster_rto: planned,
  disaster_rpo: planned,
  restore_speed: planned,
  data_size: planned,
  method: copies,
  protected_by: copies,
  destination: copies,
  interval: copies,
  domain_controllers: 'The nodes find their domain controllers themselves. Add or move one, or correct the design.',
  'cluster name': 'Rename the cluster in Failover Cluster Manager, which takes its name offline for that.',
  'quorum model': witness,
  'quorum witness': witness,
  'network subnet': adapters,
  'network site': adapters,
  'network speed': adapters,
  'network role': 'Windows does not support the role client. Use cluster_and_client in the design.',
  'network virtual_switches':
    'Connect the virtual switches to adapters in this network with Set-VMSwitch, one node after the other: it interrupts their network.',
  'node memory': hardware,
  'node processors': hardware,
  'node cores': hardware,
  'node processor_vendor': hardware,
  'node processor_generation': hardware,
  'node devices': `Correct the design, or change the devices of the node. ${poolAdvice}`,
  'node networks': adapters,
  'node updates':
    'Install the updates with Cluster-Aware Updating. It installs all that are approved, not single ones.',
  'node local_volumes': 'Create the drives on the node: formatting deletes what is on a disk, so no command does it.',
  'node site': 'The rack of the node determines its site. Change the site of the rack.',
  'storage kind': storage,
  'storage nodes': storage,
  'storage site': storage,
  'storage rack': storage,
  'storage networks': storage,
  'storage switches': storage,
  'storage path_timeout': 'Set this on each node with Set-MPIOSetting, as the vendor of the storage advises.',
  'storage drives': drives,
  'storage drive_size': drives,
  'storage drive_type': drives,
  'storage cache_size': drives,
  'storage rack_aware': 'A pool gets its fault domains when it is created. Create it again, or correct the design.',
  'disk storage': moved,
  'disk thin': moved,
  'disk resiliency': moved,
  'disk lun': storage,
  'disk size': 'Change the size in the storage system, then that of the volume with Resize-Partition.',
  'volume name':
    'Correct the path in the design. To rename the folder instead, turn off the virtual machines on it first, and correct their paths.',
  'volume guid': 'Windows determines the GUID. Correct the design.',
  'volume guid_on': 'Windows determines the GUID. Correct the design.',
  'virtual_machine generation':
    'The generation of a virtual machine cannot change. Create it again, or correct the design.',
  'virtual_machine guest_os': 'This is inside the virtual machine. Change it there, or correct the design.',
  'virtual_machine assigned_devices': `Correct the design, or change the devices. ${assignmentAdvice} Remove-VMAssignableDevice removes one.`,
  'virtual_machine configuration': 'The cluster finds the configuration itself. Correct the design.',
  'vhd kind':
    'Convert the disk to a new file with Convert-VHD while the virtual machine is off, and give it the name of the old one. Check it before you delete that.',
  'storage_class supports': 'This is a property of the storage software. Update it, or correct the design.',
  'ip_address address':
    'IPv4 and IPv6 addresses are different types of resources. Add another one, or correct the design.',
  'ip_address prefix_length': 'The design has no address that this length fits. Correct the design.',
  'resource path': 'Move the data with the tools of its software, or correct the design.',
  'resource type': 'The type of a resource cannot change. Create it again, or correct the design.',
  depends_on:
    'Set the dependencies in Failover Cluster Manager: commands cannot name a file share, or a resource with brackets in its name.',
};

/** Settings of a virtual machine that it only has in a group. */
export const clusteredOnly: ReadonlySet<string> = new Set([
  ...propertyAttributes.machine, ...propertyAttributes.resource, 'possible_owners', 'depends_on', 'configuration',
]); // prettier-ignore

const noEffect = 'This has no effect outside a role. Correct the design.';

/** What to do about an element that the cluster lacks and no command adds. */
const elements: Readonly<Record<string, string>> = {
  network: 'Connect the nodes to this network. The cluster finds it itself.',
  storage: 'Connect the nodes to this storage. Windows finds its disks itself.',
  volume:
    'Format the disk, and give the volume this path. Formatting deletes what is on a disk, so no command does it.',
  file_share: 'Create the share with New-SmbShare -ScopeName. It is not a resource of the cluster.',
  workload: 'This is inside a virtual machine. Install the workload there.',
  guest_cluster: 'This is inside virtual machines. Create the cluster there.',
  nlb_cluster: 'This is inside virtual machines. Create the cluster there.',
  virtual_machine: 'The design does not say on which node the virtual machine is. Add it there.',
  resource: 'The design does not say what to add. Complete it there.',
};

/** What to do about an element that one side lacks, and that is not part of a cluster. */
export const outsideCluster: Readonly<Record<string, string>> = {
  application: planned,
  tier: planned,
  replication: copies,
  backup: copies,
};

/** Checks whether only designs have a setting. */
export function isForPlanning(setting: string | undefined): boolean {
  return settings[setting ?? ''] === planned;
}

/** Says what to do about a setting that the cluster has and the design leaves out. */
export function clearByHand(setting: string): ManualFix {
  return manualFix(isForPlanning(setting) ? planned : 'The design leaves this open. Add the value there.');
}

/** Says what to do about an element that the cluster lacks. */
export function addByHand({ kind }: ComparedElement): ManualFix {
  return manualFix(elements[kind] ?? elements['resource'] ?? '');
}

/** Says what to do about a role that the cluster lacks and another tool creates. */
export function addRoleByHand({ advice }: RoleCreator): ManualFix {
  return manualFix(`${advice}: that creates the role with its name and addresses. Then compare again.`);
}

/** Says what to do about a resource that such a role lacks. */
export function addToRoleByHand({ name }: RoleCreator): ManualFix {
  return manualFix(
    `${name} creates this resource. If the role has it under another name, correct the design. If not, add it by hand.`,
  );
}

/** Says what to do about a setting that no command changes. */
export function changeByHand({ kind }: ComparedElement, setting: string): ManualFix | undefined {
  const isClusteredOnly = kind === 'virtual_machine' && clusteredOnly.has(setting);
  const text = settings[`${kind} ${setting}`] ?? settings[setting] ?? (isClusteredOnly ? noEffect : undefined);
  return text === undefined ? undefined : manualFix(text);
}

export const changeShare = manualFix(
  'A file share is not a resource of the cluster. Change it with the cmdlets for SMB shares.',
);

export const checkName = manualFix('An import has made up this name. Correct it in the design, and remove assumed.');

export const completeInput = manualFix(
  'The input lacks the name that this has in the cluster. Collect the settings again.',
);

export const changeInside = manualFix('This is inside virtual machines. Change it there.');

export const mergeByHand = manualFix(
  'The virtual machine has a checkpoint. Delete it in Hyper-V Manager, which merges the files, and compare again.',
);

export function addVolumeFirst(folder: string): ManualFix {
  return manualFix(`The cluster lacks the volume ${folder}. Add its disk first, then compare again.`);
}
