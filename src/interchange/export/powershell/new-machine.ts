import { machineBlocks } from '../../../language/schema/machine';
import { writeSize } from '../../../language/schema/units';
import { isAtLeast } from '../../../language/schema/version';
import type { Cluster } from '../../../model/cluster';
import { diskFormatOf } from '../../../model/disk-formats';
import type { Vhd, VirtualMachine } from '../../../model/elements';
import { literal, literals } from './text';

const usualTimeout = machineBlocks.virtual_machine.attributes.automatic_critical_error_action_timeout.default;

/** The folder of a file. That of a drive keeps its backslash: `D:` is the current folder. */
const parentOf = (path: string): string => path.replace(/\\[^\\]*$/, '').replace(/^\w:$/, '$&\\');

/** The folder in which `New-VM` creates the folder of the virtual machine. It has to be on a clustered disk, or the machine cannot fail over. */
function storeOf(machine: VirtualMachine, cluster: Cluster): string | undefined {
  const configuration = cluster.resources.get(machine.values.configuration?.key);
  const isResource = configuration?.kind === 'virtual_machine_configuration';
  const written = (isResource ? configuration.values.path : machine.values.configuration_path)?.text;
  const [disk] = machine.vhds;
  const isFile = /\.(?:vmcx|xml)$/i.test(written ?? '');
  const folder = isFile ? parentOf(written ?? '') : (written ?? (disk && parentOf(disk.path.text)));
  if (folder === undefined) {
    const shared = cluster.disks.all.find(({ values, volumes }) => values.shared_volume && volumes[0]?.path);
    return shared?.volumes[0]?.path?.text;
  }
  const isOwn = folder.toLowerCase().endsWith(`\\${machine.name.toLowerCase()}`);
  return isOwn ? parentOf(folder) : folder;
}

/** The virtual switches of a virtual machine. Without any in the design, it gets that of its host if there is only one. */
export function switchesOf(
  { values }: VirtualMachine,
  owner: string | undefined,
  { nodes }: Cluster,
): readonly string[] {
  const [only, ...others] = nodes.get(owner?.toLowerCase())?.values.virtual_switches ?? [];
  return values.virtual_switches ?? (only === undefined || others.length > 0 ? [] : [only]);
}

const keyOf = ({ path }: Vhd): string => path.text.toLowerCase();

/** The files that are disks of several virtual machines, in lower case. */
const sharedFiles = new WeakMap<Cluster, ReadonlySet<string>>();

function sharedFilesOf(cluster: Cluster): ReadonlySet<string> {
  const known = sharedFiles.get(cluster);
  if (known) return known;
  const [once, several] = [new Set<string>(), new Set<string>()];
  for (const { vhds } of cluster.virtualMachines.all)
    for (const file of new Set(drivesOf(vhds).map(keyOf))) (once.has(file) ? several : once).add(file);
  sharedFiles.set(cluster, several);
  return several;
}

/** The disks that a virtual machine opens itself: not the parents of others. */
function drivesOf(vhds: readonly Vhd[]): readonly Vhd[] {
  const parents = new Set(vhds.map(({ values }) => values.parent?.text.toLowerCase()));
  return vhds.filter((vhd) => !parents.has(keyOf(vhd)));
}

/** The files of disks that no other virtual machine may have. */
export function ownFiles({ vhds }: VirtualMachine, cluster: Cluster): string {
  const own = drivesOf(vhds).filter(({ path }) => sharingOf(path.text, cluster) === '');
  return literals(own.map(({ path }) => path.text));
}

/**
 * Parameters of `Add-VMHardDiskDrive` that let several virtual machines open a disk, as the nodes of a guest cluster do. Without them, only the
 * first one starts. Such a disk needs a SCSI controller. Empty for other disks.
 */
export function sharingOf(path: string, cluster: Cluster): string {
  const isShared = diskFormatOf(path)?.ending === '.vhds' || sharedFilesOf(cluster).has(path.toLowerCase());
  return isShared && isAtLeast(cluster.version, '2012R2') ? ' -ControllerType SCSI -SupportPersistentReservations' : '';
}

/**
 * The commands that create a virtual machine as designed, with empty disks where their files are missing. `owner`: the name of its host.
 * `realPath`: returns where a path of the design is in the cluster. `numberOf`: writes the command that returns the number of a physical disk on
 * the host. Later commands get the object from `New-VM`, because `-VMName` is a pattern.
 */
export function creationOf(
  machine: VirtualMachine,
  owner: string | undefined,
  cluster: Cluster,
  realPath = (path: string): string => path,
  numberOf = (disk: string): string => `Read-Host ${literal(`Number of disk ${disk}`)}`,
): readonly string[] {
  const { memory, minimum_memory: least, maximum_memory: most, processors, generation } = machine.values;
  const { automatic_critical_error_action_timeout: critical, processor_compatibility: isCompatible } = machine.values;
  const host = owner === undefined ? '' : ` -ComputerName ${literal(owner)}`;
  const { version } = cluster;
  const option = (parameter: string, value: string | undefined): string =>
    value === undefined ? '' : ` -${parameter} ${value}`;
  const bytes = (parameter: string, value: number | undefined): string =>
    option(parameter, value === undefined ? undefined : writeSize(value));
  const store = storeOf(machine, cluster);
  const [network, ...networks] = switchesOf(machine, owner, cluster);
  const drives = drivesOf(machine.vhds);
  const parents = machine.vhds.filter((vhd) => !drives.includes(vhd));
  const createDisks = [...parents, ...drives].map(({ path: { text }, values: disk }) => {
    const path = literal(realPath(text));
    const parent = disk.parent && ` -Differencing -ParentPath ${literal(realPath(disk.parent.text))}`;
    const kind = parent ?? `${bytes('SizeBytes', disk.size)} -${disk.kind === 'fixed' ? 'Fixed' : 'Dynamic'}`;
    const create = `New-VHD${host} -Path ${path}${kind}`;
    const missing = `throw ${literal(`The size of ${realPath(text)} is missing in the design. Create the disk first.`)}`;
    return `if (-not (Get-VHD${host} -Path ${path} -ErrorAction SilentlyContinue)) { ${parent === undefined && disk.size === undefined ? missing : create} }`;
  });
  const attached = drives.map(({ path: { text } }) => ({
    path: literal(realPath(text)),
    sharing: sharingOf(text, cluster),
  }));
  // New-VM cannot share a disk.
  const first = attached.find(({ sharing }) => sharing === '');
  const dynamic =
    most === undefined && least === undefined
      ? ''
      : ` -DynamicMemory${bytes('MemoryMinimumBytes', least)}${bytes('MemoryMaximumBytes', most)}`;
  const timeout =
    critical === usualTimeout || !isAtLeast(version, '2016')
      ? ''
      : ` -AutomaticCriticalErrorActionTimeout ${Math.round(critical / 60_000)}`;
  const settings = `${processors > 1 ? ` -ProcessorCount ${processors}` : ''}${dynamic}${timeout}`;
  const driveCount = attached.length + machine.passthroughDisks.length;
  const differences = [
    ...(memory === undefined ? [] : [`$vm.MemoryStartup -ne ${writeSize(memory)}`]),
    `$vm.ProcessorCount -ne ${processors}`,
    `@($vm | Get-VMHardDiskDrive).Count -ne ${driveCount}`,
  ];
  return [
    ...createDisks,
    [
      `$vm = New-VM${host} -Name ${literal(machine.name)}${option('Path', store && literal(realPath(store)))}`,
      isAtLeast(version, '2012R2') ? ` -Generation ${generation}` : '',
      bytes('MemoryStartupBytes', memory),
      option('SwitchName', network && literal(network)),
      first ? ` -VHDPath ${first.path}` : ' -NoVHD',
    ].join(''),
    ...(settings === '' ? [] : [`$vm | Set-VM${settings}`]),
    ...attached
      .filter((one) => one !== first)
      .map(({ path, sharing }) => `$vm | Add-VMHardDiskDrive -Path ${path}${sharing}`),
    ...machine.passthroughDisks.map(({ disk }) => `$vm | Add-VMHardDiskDrive -DiskNumber (${numberOf(disk.name)})`),
    ...networks.map((other) => `$vm | Add-VMNetworkAdapter -SwitchName ${literal(other)}`),
    ...(isCompatible ? ['$vm | Set-VMProcessor -CompatibilityForMigrationEnabled $true'] : []),
    ...(machine.values.protected_network || !isAtLeast(version, '2012R2')
      ? []
      : ['$vm | Get-VMNetworkAdapter | Set-VMNetworkAdapter -NotMonitoredInCluster $true']),
    `$vm = Get-VM${host} -Id $vm.Id`,
    `if (${differences.join(' -or ')}) { throw 'The new virtual machine is not as designed.' }`,
  ];
}
