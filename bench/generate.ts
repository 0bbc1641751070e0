import { execFileSync } from 'node:child_process';

/** Most that a generator may print, bytes. */
const mostOutput = 64 * 1024 ** 2;

let generator: string | undefined;

/** Takes designs from a script from now on, which prints one for `--nodes N --vms N`. */
export function generateWith(script: string): void {
  generator = script;
}

/** A design of any size: the script's where one was named, else our own. */
export function generateDesign(nodes: number, machines: number): string {
  if (generator === undefined) return ownDesign(nodes, machines);
  const size = ['--nodes', String(nodes), '--vms', String(machines)];
  return execFileSync(process.execPath, [generator, ...size], { encoding: 'utf8', maxBuffer: mostOutput });
}

/** A correct design of any size: every VM on a LUN of its own, spread over the nodes in turn, a witness disk, a scenario. */
export function ownDesign(nodes: number, machines: number): string {
  const numbers = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index + 1);
  const nodeName = (index: number): string => `HV-${String(index).padStart(2, '0')}`;
  const guid = (index: number): string => `{6f1e1d0c-2f3b-4d0e-9a39-${index.toString(16).padStart(12, '0')}}`;
  const path = (index: number, file: string): string => `\\\\?\\Volume${guid(index)}\\${file}`;
  return [
    'cluster "BENCH" {\n  version   = "2012R2"\n  tolerates = 1\n  quorum {\n    model   = node_and_disk_majority\n    witness = Witness\n  }\n}\n',
    'network "LAN"       { subnet = "10.0.0.0/16"     role = cluster_and_client }',
    'network "Heartbeat" { subnet = "192.168.50.0/24" role = cluster }\n',
    ...numbers(nodes).map((index) => `node "${nodeName(index)}" { memory = 1TB  processors = 64 }`),
    '\nstorage "SAN1" { kind = fibre_channel }\ndisk "Witness" { storage = SAN1  lun = 0  size = 1GB }',
    ...numbers(machines).map(
      (index) =>
        `disk "LUN${index}" { storage = SAN1  lun = ${index}  size = 100GB  volume { guid = "${guid(index)}" } }`,
    ),
    ...numbers(machines).map((index) =>
      [
        `\n# machine number ${index}\ngroup "VM${index}" {`,
        `  owner            = ${nodeName(((index - 1) % nodes) + 1)}`,
        `  preferred_owners = [${nodeName(((index - 1) % nodes) + 1)}, ${nodeName((index % nodes) + 1)}]`,
        `  physical_disk LUN${index}`,
        `  virtual_machine_configuration "VM${index} Configuration" {`,
        `    path       = "${path(index, `VM${index}.xml`)}"`,
        `    depends_on = LUN${index}`,
        '  }',
        `  virtual_machine "VM${index}" {`,
        '    memory        = 4GB',
        `    configuration = "VM${index} Configuration"`,
        `    vhd "${path(index, 'os.vhdx')}" { size = 60GB }`,
        `    depends_on    = "VM${index} Configuration" and LUN${index}`,
        '  }',
        '}',
      ].join('\n'),
    ),
    `\nscenario "One node is lost" {\n  at 0s fail node ${nodeName(1)}\n  expect cluster running\n}\n`,
  ].join('\n');
}

/** Sizes of virtual machines in GB, each as often as it is common. */
const mixedSizes = [1, 2, 2, 4, 4, 4, 4, 8, 8, 8, 8, 12, 16, 16, 32];

/**
 * A design like a real inventory: Windows Server 2025, virtual machines of mixed sizes and priorities on Cluster Shared Volumes, some guest
 * clusters and roles, and an `mtbf` for nodes and storage. The virtual machines take 70 % of the memory that is left after a node has failed.
 */
export function mixedDesign(nodes: number, machines: number): string {
  // A fixed sequence (Lehmer's generator), so that every run measures the same design.
  let seed = 1;
  const pick = <T>(items: readonly T[]): T | undefined =>
    items[(seed = (seed * 48_271) % 2_147_483_647) % items.length];
  const times = (count: number, text: (number: number) => string): readonly string[] =>
    Array.from({ length: count }, (_, index) => text(index + 1));
  const sizes = Array.from({ length: machines }, () => pick(mixedSizes) ?? 0);
  const nodeGb = Math.ceil(sizes.reduce((sum, gb) => sum + gb, 0) / 0.7 / (nodes - 1)) + 4;
  const volumes = Math.ceil(machines / 125);
  const folderOf = (volume: number): string => `C:\\ClusterStorage\\Volume${volume}`;
  const rates = 'mtbf = 500d  mttr = 8h';
  // Each goes to the node with the least memory in use, as an administrator would place it.
  const loads = Array.from({ length: nodes }, () => 0);
  const machine = (number: number): string => {
    const gb = sizes[number - 1] ?? 0;
    const node = loads.indexOf(Math.min(...loads));
    loads[node] = (loads[node] ?? 0) + gb;
    const priority = pick(['high', 'medium', 'medium', 'medium', 'low']) ?? '';
    const vhd = `vhd "${folderOf((number % volumes) + 1)}\\VM${number}.vhdx" { size = 60GB }`;
    return `group VM${number} { owner = HV${node + 1}  priority = ${priority}  virtual_machine VM${number} { memory = ${gb}GB  ${vhd} } }`;
  };
  return [
    'cluster MIXED { version = "2025"  quorum { witness = "\\\\FILES\\Witness" } }',
    'network LAN { role = cluster_and_client }',
    'network Heartbeat { role = cluster }',
    ...times(nodes, (number) => `node HV${number} { memory = ${nodeGb}GB  memory_reserve = 4GB  ${rates} }`),
    `storage SAN { kind = fibre_channel  ${rates} }`,
    ...times(
      volumes,
      (number) => `disk CSV${number} { storage = SAN  shared_volume = true  volume "${folderOf(number)}" }`,
    ),
    ...times(machines, machine),
    ...times(
      Math.floor(machines / 100),
      (number) =>
        `guest_cluster GC${number} { members = [VM${number * 100 - 1}, VM${number * 100}]  quorum { witness = "\\\\FILES\\GC${number}" }  group App${number} { generic_service Service${number} { } } }`,
    ),
    ...times(
      2,
      (number) => `group Role${number} { owner = HV${number}  ip_address Address${number} { network = LAN } }`,
    ),
    '',
  ].join('\n');
}

/**
 * Two equal sites that each have memory for all virtual machines. Each node has a volume with a replica in the other
 * site. Some are asynchronous, so the loss of a site needs an administrator.
 */
export function twoSiteDesign(nodes: number, machines: number): string {
  const indexes = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index);
  const siteOf = (index: number): string => (index % 2 === 0 ? 'North' : 'South');
  const gbOf = (index: number): number => mixedSizes[index % mixedSizes.length] ?? 0;
  const nodeGb = Math.ceil(indexes(machines).reduce((sum, index) => sum + gbOf(index), 0) / 0.7 / (nodes / 2));
  const folderOf = (index: number): string => `C:\\ClusterStorage\\Volume${index % nodes}`;
  return [
    'cluster SITES { version = "2025"  quorum { witness = "cloudaccount" } }',
    'network LAN { role = cluster_and_client }',
    'network Heartbeat { role = cluster }',
    ...['North', 'South'].map((site) => {
      const names = indexes(nodes).flatMap((index) => (siteOf(index) === site ? `HV${index}` : []));
      return `site ${site}\nstorage ${site}SAN { site = ${site}  nodes = [${names.join(', ')}] }`;
    }),
    ...indexes(nodes).map((index) => `node HV${index} { site = ${siteOf(index)}  memory = ${nodeGb}GB }`),
    ...indexes(nodes).map((index) => {
      const replica = `replica ${siteOf(index + 1)}SAN { mode = ${index % 16 < 2 ? 'asynchronous' : 'synchronous'} }`;
      return `disk CSV${index} { storage = ${siteOf(index)}SAN  shared_volume = true  volume "${folderOf(index)}"  ${replica} }`;
    }),
    ...indexes(machines).map(
      (index) =>
        `group VM${index} { owner = HV${index % nodes}  virtual_machine VM${index} { memory = ${gbOf(index)}GB  vhd "${folderOf(index)}\\VM${index}.vhdx" } }`,
    ),
    '',
  ].join('\n');
}

/** Appended to `mixedDesign`, this gives every role a tier and a backup. */
export const mixedTiers = `tier Rest { rto = 15m  disaster_rto = 5d  disaster_rpo = 1d }
server NAS
backup Nightly { destination = NAS  restore_speed = 10Gbps }
defaults { group { tier = Rest  protected_by = [Nightly] } }
`;
