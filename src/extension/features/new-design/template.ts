/** Writes the text of a new design from the answers of the user. */

/** Kinds of storage for a new design. */
export type StorageKind = 'csv' | 'direct' | 'disks';

/** The user's answers, from which a new design is created. */
export interface Answers {
  readonly release: string;
  readonly hosts: number;
  /** Memory of each host in GB. */
  readonly memory: number;
  readonly storage: StorageKind;
  readonly machines: number;
}

/** A release with its limits (Microsoft's maximum scale limits) and supported storage, the most common first. */
export interface Release {
  readonly version: string;
  readonly name: string;
  readonly hosts: number;
  /** Maximum number of virtual machines on one host. */
  readonly machinesOnHost: number;
  readonly storage: readonly StorageKind[];
}

const modern = { hosts: 64, machinesOnHost: 1024, storage: ['csv', 'direct', 'disks'] } as const;

/** The newest release comes first and is the default. */
export const releases: readonly Release[] = [
  { version: '2025', name: 'Windows Server 2025', ...modern },
  { version: '2022', name: 'Windows Server 2022', ...modern },
  { version: '2019', name: 'Windows Server 2019', ...modern },
  { version: '2016', name: 'Windows Server 2016', ...modern },
  { version: '2012R2', name: 'Windows Server 2012 R2', hosts: 64, machinesOnHost: 1024, storage: ['csv', 'disks'] },
  { version: '2012', name: 'Windows Server 2012', hosts: 64, machinesOnHost: 1024, storage: ['csv', 'disks'] },
  { version: '2008R2', name: 'Windows Server 2008 R2', hosts: 16, machinesOnHost: 384, storage: ['csv', 'disks'] },
  { version: '2008', name: 'Windows Server 2008', hosts: 16, machinesOnHost: 192, storage: ['disks'] },
];

/** Number of servers that Storage Spaces Direct supports. */
const poolServers = { least: 2, most: 16 } as const;

/** Returns the kinds of storage that a cluster of this release and size supports. */
export function storageFor({ storage }: Release, hosts: number): readonly StorageKind[] {
  const fitsPool = hosts >= poolServers.least && hosts <= poolServers.most;
  return storage.filter((kind) => kind !== 'direct' || fitsPool);
}

/** Default answers. */
export const defaults = { hosts: '2 x 64GB', machines: '2' } as const;

export type Hosts = Pick<Answers, 'hosts' | 'memory'>;

/** Minimum and maximum memory of a host in GB. */
const hostMemory = { least: 4, most: 24 * 1024 } as const;

/** Parses a text such as `4 x 64GB`. Returns an error message if it is invalid. */
export function readHosts(text: string, { name, hosts: most }: Release): Hosts | string {
  const parts = /^\s*(\d+)\s*(?:hosts?|nodes?)?\s*(?:x|×|\*|,|with|of|à)?\s+?(\d+)\s*([GT])B?\s*$/i.exec(
    text.replace(/(\d)\s*([x×*,])\s*(\d)/i, '$1 $2 $3'),
  );
  if (!parts) return 'Enter the number of hosts and the memory of each, for example 4 x 64GB.';
  const hosts = Number(parts[1]);
  const memory = Number(parts[2]) * (parts[3]?.toUpperCase() === 'T' ? 1024 : 1);
  if (hosts < 1 || hosts > most) return `A cluster of ${name} has 1 to ${most} hosts.`;
  if (memory < hostMemory.least || memory > hostMemory.most) return 'Enter a memory of 4GB to 24TB for each host.';
  return { hosts, memory };
}

/**
 * Possible memory sizes of a virtual machine in MB. The first one that leaves enough space for all machines is used.
 */
const machineSizes = [4096, 2048, 1024, 512] as const;

/** Memory in GB that is reserved for the host: the default of `memory_reserve`. */
const reserve = 2;

/** Additional memory in MB that Hyper-V needs for a virtual machine of these sizes. */
const overhead = 64;

/** Returns how many virtual machines of a size fit if one host has failed. */
function capacity({ hosts, memory }: Hosts, size: number): number {
  return Math.max(1, hosts - 1) * Math.floor(((memory - reserve) * 1024) / (size + overhead));
}

/** Maximum number of virtual machines in a new design. */
const maxMachines = 500;

/** Parses the number of virtual machines. Returns an error message if it is invalid. */
export function readMachines(text: string, { machinesOnHost }: Release, hosts: Hosts): number | string {
  const limit = Math.max(1, hosts.hosts - 1) * machinesOnHost;
  const most = Math.min(maxMachines, limit, capacity(hosts, machineSizes[3]));
  const count = /^\s*\d+\s*$/.test(text) ? Number(text) : NaN;
  if (count >= 0 && count <= most) return count;
  if (Number.isNaN(count) || most === maxMachines) return `Enter a number from 0 to ${most}.`;
  return `Enter a number from 0 to ${most}: more cannot run after the failure of one host.`;
}

/** Returns names such as `VM-01` and `VM-02`, with numbers of equal length. */
function namesOf(prefix: string, count: number): readonly string[] {
  const digits = Math.max(2, String(count).length);
  return Array.from({ length: count }, (_, index) => `${prefix}-${String(index + 1).padStart(digits, '0')}`);
}

/** Drive letters for volumes. A to C are reserved, and D is often the DVD drive. */
const letters = 'E F G H I J K L M N O P Q R S T U V W X Y Z'.split(' ');

/** A disk with one volume. */
interface Volume {
  readonly path: string;
  /** The line that declares it. */
  readonly line: string;
}

/** Formats the number after a name, padded so that the columns of a list are aligned. */
function column(index: number, count: number): string {
  return String(index + 1).padEnd(String(count).length);
}

/** Size of each virtual hard disk in GB. */
const diskSize = 40;

/** Returns the Cluster Shared Volumes: one for 25 virtual machines, but not more than there are hosts. */
function sharedVolumes({ hosts, machines, storage }: Answers): readonly Volume[] {
  const count = Math.max(1, Math.min(hosts, Math.ceil(machines / 25)));
  const size = Math.ceil(((machines / count + 1) * diskSize * 1.25) / 1024);
  return Array.from({ length: count }, (_, index) => {
    const path = `C:\\ClusterStorage\\Volume${index + 1}`;
    const number = column(index, count);
    const lun = storage === 'direct' ? '' : `lun = ${number}  `;
    const where = `storage = ${storage === 'direct' ? 'Pool' : 'SAN'}  ${lun}size = ${size}TB`;
    return { path, line: `disk CSV${number} { ${where}  shared_volume = true  volume "${path}" { } }` };
  });
}

/** Returns a disk for each virtual machine. If there are not enough drive letters, the others have a GUID. */
function ownVolumes({ machines }: Answers): readonly Volume[] {
  return Array.from({ length: machines }, (_, index) => {
    const guid = `{00000000-0000-0000-0000-${String(index + 1).padStart(12, '0')}}`;
    const letter = machines <= letters.length ? letters[index] : undefined;
    const number = column(index, machines);
    const volume = letter === undefined ? `volume { guid = "${guid}" }` : `volume "${letter}:" { }`;
    const path = letter === undefined ? `\\\\?\\Volume${guid}` : `${letter}:`;
    return { path, line: `disk LUN${number} { storage = SAN  lun = ${number}  size = 60GB  ${volume} }` };
  });
}

/** Returns a group with a virtual machine, whose files are on the volume. */
function groupLines(name: string, owner: string, memory: number, { path }: Volume, release: string): readonly string[] {
  const format = release.startsWith('2008') ? 'vhd' : 'vhdx';
  return [
    `group ${name} {`,
    `  owner = ${owner}`,
    '',
    `  virtual_machine ${name} {`,
    `    memory     = ${memory >= 1024 ? `${memory / 1024}GB` : `${memory}MB`}`,
    '    processors = 2',
    `    vhd "${path}\\${name}\\os.${format}" { size = ${diskSize}GB }`,
    '  }',
    '}',
    '',
  ];
}

/** Returns a suitable quorum model for the storage and the number of hosts. */
function quorumLines({ hosts, storage, release }: Answers): { model: string; witness: string | undefined } {
  const isOdd = hosts % 2 === 1;
  // In later releases, dynamic quorum removes the vote of the witness when it is not needed.
  const countsWitness = ['2008', '2008R2', '2012'].includes(release);
  if (hosts === 1 || (isOdd && countsWitness)) return { model: 'node_majority', witness: undefined };
  if (storage === 'direct')
    return { model: 'node_and_file_share_majority', witness: String.raw`"\\FILESERVER\Witness"` };
  return { model: 'node_and_disk_majority', witness: 'Witness' };
}

/** Returns a scenario in which a host fails and its first virtual machine starts on another one. */
function scenarioLines(hosts: readonly string[], machines: readonly string[]): readonly string[] {
  const [host = ''] = hosts;
  const [machine] = machines;
  const expected = machine === undefined ? 'cluster running' : `${machine} online within 10m`;
  return hosts.length === 1
    ? [
        `scenario "${host} restarts" {`,
        `  at 0s fail node ${host}`,
        `  at 5m repair node ${host}`,
        '',
        `  expect ${expected}`,
      ]
    : [`scenario "${host} fails" {`, `  at 0s fail node ${host}`, '', `  expect ${expected}`];
}

/** Creates the text of a design without errors and warnings. It ends with a scenario. */
export function designText(answers: Answers): string {
  const { release, hosts: hostCount, memory, storage, machines: machineCount } = answers;
  const hosts = namesOf('HV', hostCount);
  const machines = namesOf('VM', machineCount);
  const size =
    machineSizes.find((one) => capacity({ hosts: hostCount, memory }, one) >= machineCount) ?? machineSizes[3];
  const volumes = storage === 'disks' ? ownVolumes(answers) : sharedVolumes(answers);
  const { model, witness } = quorumLines(answers);
  const isPool = storage === 'direct';
  return [
    'cluster "HV-CLUSTER" {',
    `  version   = "${release}"`,
    `  tolerates = ${hostCount === 1 ? 0 : 1}  # host failures after which every virtual machine still runs`,
    '',
    '  quorum {',
    ...(witness === undefined ? [`    model = ${model}`] : [`    model   = ${model}`, `    witness = ${witness}`]),
    '  }',
    '}',
    '',
    'network "LAN"       { subnet = "10.0.0.0/24"      role = cluster_and_client }',
    'network "Heartbeat" { subnet = "192.168.50.0/24"  role = cluster }',
    '',
    ...(hostCount === 1 ? ['# hacluster-disable-next-line node/single'] : []),
    ...hosts.map((name) => `node ${name} { memory = ${memory}GB  processors = 16 }`),
    '',
    isPool ? 'storage Pool { kind = storage_spaces_direct }' : 'storage SAN { kind = fibre_channel }',
    '',
    ...(witness === 'Witness' ? ['disk Witness { storage = SAN  lun = 0  size = 1GB }', ''] : []),
    ...volumes.map(({ line }) => line),
    ...(volumes.length > 0 ? [''] : []),
    ...machines.flatMap((name, index) => {
      const volume = volumes[index % volumes.length];
      return volume ? groupLines(name, hosts[index % hosts.length] ?? '', size, volume, release) : [];
    }),
    ...scenarioLines(hosts, machines),
    '}',
    '',
  ].join('\n');
}
