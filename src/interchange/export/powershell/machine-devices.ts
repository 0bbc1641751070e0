/** What scripts do about the virtual TPM, assigned devices and MAC addresses of virtual machines, and what they leave to the administrator. */
import { isAtLeast } from '../../../language/schema/version';
import type { Cluster } from '../../../model/cluster';
import type { VirtualMachine } from '../../../model/elements';
import { formatList } from '../../../util/text';
import { literal } from './text';

/** A virtual machine with assigned devices cannot be saved, so it gets a forced shutdown (Microsoft, Use GPUs with clustered VMs). */
export function impliedOfflineAction(values: {
  readonly assigned_devices?: unknown;
  readonly offline_action?: unknown;
}): 'shut_down_forced' | undefined {
  const hasDevices = Array.isArray(values.assigned_devices) && values.assigned_devices.length > 0;
  return hasDevices && values.offline_action === 'save' ? 'shut_down_forced' : undefined;
}

function getsTpm({ values }: VirtualMachine, { version }: Cluster): boolean {
  return values.virtual_tpm !== 'off' && values.generation === 2 && isAtLeast(version, '2016');
}

/** An expression for a random MAC address. `02` marks it as locally administered, so it is in no range of Hyper-V. */
export const randomMacAddress = "('02' + [guid]::NewGuid().ToString('N').Substring(22))";

/** The commands for `$vm` when `New-VM` has just created it: it has neither a key protector nor addresses yet. */
export function newDeviceCommands(machine: VirtualMachine, cluster: Cluster): readonly string[] {
  const tpm = ['Set-VMKeyProtector -VM $vm -NewLocalKeyProtector', 'Enable-VMTPM -VM $vm'];
  const addresses = [
    'foreach ($adapter in @($vm | Get-VMNetworkAdapter)) {',
    `    $adapter | Set-VMNetworkAdapter -StaticMacAddress ${randomMacAddress}  # Random, locally administered.`,
    '}',
  ];
  return [...(getsTpm(machine, cluster) ? tpm : []), ...(machine.values.static_mac_address ? addresses : [])];
}

const certificateStore = literal('Cert:\\LocalMachine\\Shielded VM Local Certificates');

/** How the certificates of virtual TPMs get to the other nodes. */
export const certificateAdvice = [
  `On each node that has created a TPM, export both certificates in ${certificateStore} with Export-PfxCertificate -Cert CERTIFICATE -FilePath FILE -Password PASSWORD.`,
  `On all other nodes, run Import-PfxCertificate -FilePath FILE -Password PASSWORD -CertStoreLocation ${certificateStore}; New-Item creates a store that is missing.`,
  'The files contain private keys: keep them safe.',
].join(' ');

/** How the devices of a node get into their pool (Microsoft, Use GPUs with clustered VMs). */
export const poolAdvice = [
  'Disable each device, and run Dismount-VMHostAssignableDevice -LocationPath PATH.',
  'From 2025 on, also run New-VMResourcePool -ResourcePoolType PciExpress -Name POOL once on each node, and',
  'Add-VMHostAssignableDevice -HostAssignableDevice (Get-VMHostAssignableDevice -LocationPath PATH) -ResourcePoolName POOL.',
  'The GPUs of a pool must have the same make and model on every node.',
].join(' ');

/** How a virtual machine gets its devices. */
export const assignmentAdvice = [
  'While the virtual machine is off, run Set-VM -VM VM -AutomaticStopAction TurnOff, and for each device',
  'Add-VMAssignableDevice -VM VM -ResourcePoolName POOL (before 2025: -LocationPath PATH).',
  'Ask the vendor of the device whether it needs Set-VM -GuestControlledCacheTypes, -LowMemoryMappedIoSpace and -HighMemoryMappedIoSpace.',
].join(' ');

/** The lines under "Not in this script" for certificates and devices. */
export function deviceNotes(cluster: Cluster): readonly string[] {
  const note = (what: string, names: readonly string[], advice: string): readonly string[] =>
    names.length === 0 ? [] : [`${what}: ${formatList(names)}. ${advice}`];
  const withDevices = (name: string, devices: readonly string[] = []): readonly string[] =>
    devices.length === 0 ? [] : [`${name} (${devices.join(', ')})`];
  const machines = cluster.virtualMachines.all;
  const withTpm = machines.filter(({ values }) => values.virtual_tpm !== 'off');
  return [
    ...note(
      'Virtual TPMs that need generation = 2 and Windows Server 2016 or later',
      withTpm.flatMap((machine) => (getsTpm(machine, cluster) ? [] : machine.name)),
      'Correct the design.',
    ),
    ...note(
      'The contents of virtual TPMs',
      withTpm.map(({ name }) => name),
      'A new virtual machine gets an empty one, so an existing disk with BitLocker asks for its recovery key.',
    ),
    ...note(
      'Certificates on every node for the virtual TPMs of',
      withTpm.flatMap(({ name, values }) => (values.virtual_tpm === 'shared' ? name : [])),
      `Until they are copied, these virtual machines start on one node only. ${certificateAdvice}`,
    ),
    ...note(
      'Assignable devices of nodes',
      cluster.nodes.all.flatMap(({ name, values }) => withDevices(name, values.devices)),
      poolAdvice,
    ),
    ...note(
      'Assigned devices of virtual machines',
      machines.flatMap(({ name, values }) => withDevices(name, values.assigned_devices)),
      assignmentAdvice,
    ),
  ];
}
