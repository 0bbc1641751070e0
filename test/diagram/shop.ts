/** A design with applications, a start order, copies, and enough other virtual machines to merge. */

function machine(name: string, node: number, volume: number, ofGroup = '', own = ''): string {
  const vhd = `vhd "C:\\ClusterStorage\\V${volume}\\${name}.vhdx" { size = 100GB }`;
  return `group ${name} { owner = H${node}  ${ofGroup}  virtual_machine ${name} { memory = 4GB  ${vhd}  ${own} } }`;
}

const desktops = Array.from({ length: 30 }, (_, index) => `RDS${index + 1}`);

export const shop = [
  'cluster C { version = "2022"  quorum { witness = "\\\\FS\\Witness" } }',
  'network LAN { role = cluster_and_client }',
  'storage SAN',
  'server NAS',
  ...[1, 2, 3].flatMap((number) => [
    `node H${number} { memory = 256GB }`,
    `disk CSV${number} { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V${number}" }`,
  ]),
  machine('WEB1', 1, 1),
  machine('WEB2', 3, 2),
  machine('APP', 2, 1, 'starts_after = [DB]'),
  machine('DB', 3, 2, 'protected_by = [Nightly, Hourly]'),
  machine('ERP', 2, 3, '', 'workload Ledger'),
  ...desktops.map((name, index) => machine(name, (index % 3) + 1, 3)),
  'application Shop { needs = (WEB1 or WEB2) and APP and DB }',
  'application Accounts { needs = Ledger and NAS }',
  `application Desktops { needs = Accounts and (${desktops.join(' or ')}) }`,
  'backup Nightly { destination = NAS }',
  'backup Hourly { destination = NAS  interval = 1h }',
].join('\n');
