/** The PowerShell commands that create and change virtual machines in Hyper-V. */

import { writeSize } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import type { VirtualMachine } from '../../model/elements';
import { certificateAdvice, randomMacAddress } from '../export/powershell/machine-devices';
import { machineCreationCommands, diskSharingParameters } from '../export/powershell/machines';
import { indented, literal, literals } from '../export/powershell/text';
import { listChanges, machineNamed, manualFix, pathText, type CommandWriter, type FixWriter } from './command';
import type { ComparedElement } from './elements';
import { pathInOtherCluster, type OtherNames } from './other-names';
import { configurationFolder } from './setting';

const isOff = '  # The virtual machine must be off.';

/** Parameters for the memory of a virtual machine. */
const memory = {
  memory: '-MemoryStartupBytes',
  minimum_memory: '-MemoryMinimumBytes',
  maximum_memory: '-MemoryMaximumBytes',
} as const;

/**
 * Sets all that differs in the memory of a virtual machine at once: Hyper-V refuses a value outside the range. With dynamic memory, a running
 * virtual machine only accepts a larger range (*Set-VMMemory*). `otherwise`: parameters for a design without dynamic memory.
 */
function memoryCommand(
  machine: string,
  real: ComparedElement,
  designed: ComparedElement,
  otherwise: readonly string[],
): string {
  const isDynamic = ({ values }: ComparedElement): boolean =>
    values['minimum_memory'] !== undefined || values['maximum_memory'] !== undefined;
  const changes = Object.entries(memory).flatMap(([name, parameter]) => {
    const [from, to] = [real.values[name], designed.values[name]];
    return typeof to === 'number' && from !== to ? [{ name, parameter, from: Number(from), to }] : [];
  });
  const isGrowing = changes.every(
    ({ name, from, to }) => (name === 'minimum_memory' && to < from) || (name === 'maximum_memory' && to > from),
  );
  const wanted = isDynamic(designed) ? ['-DynamicMemory'] : otherwise;
  const options = [...wanted, ...changes.map(({ parameter, to }) => `${parameter} ${writeSize(to)}`)];
  const mustBeOff = (isDynamic(real) || isDynamic(designed)) && !(isDynamic(designed) && isGrowing);
  return `${machine} | Set-VM ${options.join(' ')}${mustBeOff ? isOff : ''}`;
}

const setMemory: CommandWriter = (machine, _, real, designed) => memoryCommand(machine, real, designed, []);

/** Connects an adapter that is connected to no switch, or adds one. */
function addAdapter(machine: string, name: string): string {
  return [
    `$vm = ${machine}`,
    '$free = $vm | Get-VMNetworkAdapter | Where-Object { -not $_.SwitchName } | Select-Object -First 1',
    `if ($free) { $free | Connect-VMNetworkAdapter -SwitchName ${name} } else { $vm | Add-VMNetworkAdapter -SwitchName ${name} }`,
  ].join('\n');
}

/** Connects the network adapters of a virtual machine to other switches, and adds adapters if there are too few. */
const connectSwitches: CommandWriter = (machine, _, real, designed) => {
  const { added, removed } = listChanges(designed, real, 'virtual_switches');
  return added
    .map((name, index) => {
      const old = removed[index];
      return old === undefined
        ? addAdapter(machine, literal(name))
        : `${machine} | Get-VMNetworkAdapter | Where-Object SwitchName -eq ${literal(old)} | Connect-VMNetworkAdapter -SwitchName ${literal(name)}`;
    })
    .join('\n');
};

/**
 * Adds a virtual disk to a virtual machine. An existing file is only attached if virtual machines share it: it can belong to another one, or be an
 * old copy. `sharing`: parameters that let others open it, too.
 */
export function addVirtualDisk(machine: string, { name, values }: ComparedElement, sharing: string): string {
  const { size, kind } = values;
  const path = literal(name);
  const host = '-ComputerName $vm.ComputerName';
  const parent = pathText(values['parent']);
  const options =
    kind === 'differencing'
      ? parent && `-Differencing -ParentPath ${literal(parent)}`
      : typeof size === 'number' && `-SizeBytes ${size} -${kind === 'fixed' ? 'Fixed' : 'Dynamic'}`;
  const exists = `Get-VHD ${host} -Path ${path} -ErrorAction SilentlyContinue`;
  const create = options
    ? `New-VHD ${host} -Path ${path} ${options}`
    : `throw ${literal(`The design lacks the size of ${name}.`)}`;
  const refuse = `throw ${literal(`The file ${name} exists already. If it is the right one, attach it with Add-VMHardDiskDrive.`)}`;
  return [
    `$vm = ${machine}`,
    `if (@($vm | Get-VMHardDiskDrive | ForEach-Object Path) -notcontains ${path}) {`,
    ...(sharing === ''
      ? [`    if (${exists}) { ${refuse} }`, `    ${create}`]
      : [`    if (-not (${exists})) { ${create} }`]),
    `    $vm | Add-VMHardDiskDrive -Path ${path}${sharing}`,
    '}',
  ].join('\n');
}

/** Adds a pass-through disk. Only the administrator knows its number on the node. */
export function addPassthroughDisk(machine: string, { name }: ComparedElement): string {
  return `$number = Read-Host ${literal(`Number of disk ${name}`)}\n${machine} | Add-VMHardDiskDrive -DiskNumber $number`;
}

/** Enlarges a virtual disk. Making it smaller would cut off files. */
const resizeDisk: FixWriter = (machine, _, real, designed) => {
  const { size } = designed.values;
  if (typeof size !== 'number' || size < Number(real.values['size'] ?? 0))
    return manualFix('Make the volume in the virtual machine smaller first, then its disk with Resize-VHD.');
  return `${machine} | ForEach-Object { Resize-VHD -ComputerName $_.ComputerName -Path ${literal(real.name)} -SizeBytes ${size} }`;
};

/** Moves the file of a virtual disk. The virtual machine can keep running. */
const moveDisk: CommandWriter = (machine, _, real, designed) => {
  const paths = `SourceFilePath = ${literal(real.name)}; DestinationFilePath = ${literal(designed.name)}`;
  return `${machine} | Move-VMStorage -VHDs @(@{ ${paths} })`;
};

/** Moves the configuration file and its folder. */
const moveConfiguration: CommandWriter = (machine, _, __, { values }) => {
  const text = pathText(values['path'] ?? values['configuration_path']);
  return `${machine} | Move-VMStorage -VirtualMachinePath ${literal(configurationFolder(text))}`;
};

/** Connects a differencing disk to its parent in another place. Hyper-V refuses if that is another disk. */
const setParent: CommandWriter = (machine, _, { name }, { values }) =>
  [
    `$vm = ${machine}`,
    "if ($vm.State -ne 'Off') { throw 'Turn off the virtual machine first.' }",
    `Set-VHD -ComputerName $vm.ComputerName -Path ${literal(name)} -ParentPath ${literal(pathText(values['parent']))}`,
  ].join('\n');

/** Moves a virtual machine outside the cluster with its files, to the folder that its first disk has in the design. */
const moveMachine: CommandWriter = (machine, host, _, { inner }) => {
  const folder = inner.find(({ kind }) => kind === 'vhd')?.name.replace(/\\[^\\]*$/, '');
  const path = folder === undefined ? '' : ` -DestinationStoragePath ${literal(folder.replace(/^\w:$/, '$&\\'))}`;
  return `Move-VM -VM (${machine}) -DestinationHost ${host} -IncludeStorage${path}`;
};

/**
 * Turns the monitoring of a workload in a virtual machine on or off. Only the administrator knows the name of its
 * service.
 */
const monitor: CommandWriter = (machine, _, { name }, { values }) =>
  [
    `$service = Read-Host ${literal(`Service of ${name}`)}`,
    `$resource = Get-ClusterResource -VMId (${machine}).Id | Where-Object ResourceType -like 'Virtual Machine'`,
    `$resource | ${values['monitored'] === true ? 'Add' : 'Remove'}-ClusterVMMonitoredItem -Service $service`,
  ].join('\n');

/** Runs commands for `$vm` only if it is off, also when they are pasted into a console line by line. */
function whileOff(machine: string, commands: readonly string[]): string {
  const refusal = "if ($vm.State -ne 'Off') { throw 'Turn off the virtual machine first.' } else {";
  return [`$vm = ${machine}`, refusal, ...indented(commands), '}'].join('\n');
}

/** Adds a virtual TPM. No command removes one or replaces its key protector: the guest would lose its keys. */
const addTpm: FixWriter = (machine, _, real, designed) => {
  const [from, to] = [real.values['virtual_tpm'], designed.values['virtual_tpm']];
  if (to === 'off')
    return manualFix(
      `The guest can keep the keys of its disks in this TPM. Write virtual_tpm = ${String(from)} into the design.`,
    );
  if (from === 'shared')
    return manualFix('Every node has the certificates. Write virtual_tpm = shared into the design.');
  if (from === 'local') return manualFix(`The certificates were not seen on every node. ${certificateAdvice}`);
  if (real.values['generation'] !== 2)
    return manualFix('A virtual TPM needs generation 2. Create the virtual machine again, or correct the design.');
  return whileOff(machine, [
    '# A key protector that exists stays: with a new one, the guest would lose its keys.',
    '$bytesWithoutProtector = 4',
    'if ((Get-VMKeyProtector -VM $vm -ErrorAction Stop).Length -eq $bytesWithoutProtector) {',
    '    Set-VMKeyProtector -VM $vm -NewLocalKeyProtector',
    '}',
    'Enable-VMTPM -VM $vm',
    `Write-Warning ${literal(`${real.name} only starts on nodes that have the certificates of its TPM. Compare again for the commands that copy them.`)}`,
  ]);
};

/** Makes the addresses static that a virtual machine has, so that its guest notices no change. */
const keepMacAddresses: FixWriter = (machine, _, __, { values }) =>
  values['static_mac_address'] === true
    ? whileOff(machine, [
        'foreach ($adapter in @($vm | Get-VMNetworkAdapter | Where-Object DynamicMacAddressEnabled)) {',
        '    # An adapter keeps its address. Before its first start it has only zeros, and gets a random, locally administered one.',
        `    $address = if ($adapter.MacAddress -match '^0+$') { ${randomMacAddress} } else { $adapter.MacAddress }`,
        '    $adapter | Set-VMNetworkAdapter -StaticMacAddress $address',
        '}',
      ])
    : manualFix(
        'With other addresses, the guest can lose its network. Write static_mac_address = true into the design.',
      );

const states: Readonly<Record<string, string>> = { running: 'Start-VM', off: 'Stop-VM', saved: 'Save-VM' };

/** Commands for the Hyper-V settings of a virtual machine. Their first argument is the command that returns it. */
export const machineCommands: Readonly<Record<string, FixWriter>> = {
  'virtual_machine group': (machine, group) =>
    `Add-ClusterVirtualMachineRole -VMId (${machine}).Id -Name ${group}\n# Compare again afterwards: the role has the default settings.`,
  'virtual_machine name': (machine, name) => `${machine} | Rename-VM -NewName ${name}`,
  'virtual_machine memory': setMemory,
  'virtual_machine minimum_memory': setMemory,
  'virtual_machine maximum_memory': setMemory,
  'virtual_machine processors': (machine, count) => `${machine} | Set-VM -ProcessorCount ${count}${isOff}`,
  'virtual_machine processor_compatibility': (machine, _, __, { values }) =>
    `${machine} | Set-VMProcessor -CompatibilityForMigrationEnabled $${String(values['processor_compatibility'])}${isOff}`,
  'virtual_machine protected_network': (machine, _, __, { values }) =>
    `${machine} | Get-VMNetworkAdapter | Set-VMNetworkAdapter -NotMonitoredInCluster $${String(values['protected_network'] === false)}`,
  'virtual_machine automatic_critical_error_action_timeout': (machine, _, __, { values }) =>
    `${machine} | Set-VM -AutomaticCriticalErrorActionTimeout ${Number(values['automatic_critical_error_action_timeout']) / 60_000}`,
  'virtual_machine virtual_tpm': addTpm,
  'virtual_machine static_mac_address': keepMacAddresses,
  'virtual_machine state': (machine, _, __, { values }) =>
    `${machine} | ${states[String(values['state'])] ?? 'Start-VM'}`,
  'virtual_machine host': moveMachine,
  'virtual_machine virtual_switches': connectSwitches,
  'virtual_machine configuration_path': moveConfiguration,
  'virtual_machine_configuration path': moveConfiguration,
  'vhd name': moveDisk,
  'vhd size': resizeDisk,
  'vhd parent': setParent,
  'workload monitored': monitor,
};

/** Turns off dynamic memory if the design has no limits for it. */
export function disableDynamicMemory(
  machine: string,
  real: ComparedElement,
  designed: ComparedElement,
): string | undefined {
  const { minimum_memory: minimum, maximum_memory: maximum } = designed.values;
  return minimum === undefined && maximum === undefined
    ? memoryCommand(machine, real, designed, ['-StaticMemory'])
    : undefined;
}

/** The command that returns a virtual machine outside the cluster. */
export function findUnclusteredMachine({ name, values }: ComparedElement): string {
  const { host } = values;
  const isKnown = typeof host === 'object' && host !== null && 'name' in host;
  return machineNamed(name, isKnown ? literal(String(host.name)) : undefined);
}

/**
 * Creates a virtual machine with empty disks if no node has it and `$CreateMachines` is set. Otherwise a retired or renamed server would get a
 * twin. For the same reason, no existing file is used: it can be the disk of another virtual machine, or the parent of one.
 */
export function createMachine(machine: VirtualMachine, host: string, design: Cluster, realNames: OtherNames): string {
  const refusal = `The virtual machine ${machine.name} does not exist. Restore it, or correct the design. With -CreateMachines (in a console: $CreateMachines = $true), this creates it with empty disks.`;
  const parents = new Set(machine.vhds.map(({ values }) => values.parent?.text.toLowerCase()));
  const files = machine.vhds
    .map(({ path }) => path.text)
    .filter((file) => !parents.has(file.toLowerCase()) && diskSharingParameters(file, design) === '');
  const isUsed = `Get-VHD -ComputerName ${literal(host)} -Path $file -ErrorAction SilentlyContinue`;
  return [
    `if (-not (${machineNamed(machine.name)})) {`,
    `    if (-not $CreateMachines) { throw ${literal(refusal)} }`,
    ...(files.length > 0
      ? [
          `    foreach ($file in ${literals(files.map((file) => pathInOtherCluster(realNames, file)))}) {`,
          `        if (${isUsed}) { throw "The file $file exists already. It can belong to another virtual machine. If not, create this one with New-VM." }`,
          '    }',
        ]
      : []),
    ...machineCreationCommands(machine, host, design, (path) => pathInOtherCluster(realNames, path)).map(
      (line) => `    ${line}`,
    ),
    '}',
  ].join('\n');
}
