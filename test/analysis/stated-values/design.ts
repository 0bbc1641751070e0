/** A design with every kind of block, on each kind of storage, with its roles in the host cluster or in a guest cluster. */
import { blocks } from '../../../src/language/schema/schema';

/** The kinds of storage, and the share of a Scale-Out File Server whose folder is on a declared disk. */
export const storages = [...blocks.storage.attributes.kind.words, 'scale_out'] as const;

export interface Setup {
  readonly storage: (typeof storages)[number];
  readonly isGuest: boolean;
}

/** Values by `slot.attribute`; undefined leaves one out. `more` is text at the top level. */
export type Values = Readonly<Record<string, string | undefined>>;

/** `HOST_A` is the node A, or the host of the member A. `<slot>` stands for the attributes of a block. A slot with the name of a kind is the block that a test changes. */
const infrastructure = `site East { <site> }
site West
rack R1 { <rack> }
rack R2
rack R3
network LAN { <network> }
network LM { role = cluster  <LM> }
switch S1 { <switch> }
switch S2
server DC { <server> }
server Vault { <Vault> }
storage Array { <storage> }
storage Other { kind = sas  <Other> }
storage Third { kind = third_party }
disk Q { storage = Other  size = 1GB }
disk Data { <disk>  volume "VOLUME" { <volume> } }
disk P { storage = Other  volume "P:"  <P> }
disk T { storage = Third  volume "T:" }
tier Gold { <tier> }
backup Copy { <backup> }
replication Standby { <replication> }
application Shop { <application> }
`;

const roles = `group App { <App>
  physical_disk P { <physical_disk> }
  storage_class T { <storage_class> }
  ip_address IP { <ip_address> }
  network_name Name { <network_name> }
  file_server Files { <file_server> }
  file_share Share { <file_share> }
  generic_service Service { <generic_service> }
  generic_application Program { <generic_application> }
  generic_script Script { <generic_script> }
  resource Custom { <resource> }
}
group DB { owner = A  <DB>  availability_group AG { <availability_group>  replica A  replica B { <replica> } } }
`;

const host = `cluster Hosts { <cluster>  quorum { <quorum> } }
node A { <node> }
node B { <B> }
node C { <C> }
group R { <group>
  virtual_machine_configuration Settings { <virtual_machine_configuration> }
  virtual_machine V { <virtual_machine>  vhd "FOLDER/v.vhdx" { <vhd> }  workload Work { <workload> } }
}
group O { <O>  virtual_machine W { <W>  vhd "FOLDER/w.vhdx" { size = 100GB } } }
nlb_cluster Farm { <nlb_cluster> }
${roles}`;

const member = (name: string): string =>
  `node H${name} { memory = 64GB  <H${name}> }
group G${name} { owner = H${name}  virtual_machine ${name} { memory = 8GB  <M${name}>  vhd "FOLDER/${name}.vhdx" { size = 1GB } } }
`;

const guest = `cluster Hosts { <cluster>  quorum { witness = "hosts" } }
${['A', 'B', 'C'].map(member).join('')}
guest_cluster Guests { <guest_cluster>  quorum { <quorum> }
group R { <group>  generic_service V }
group O { <O>  generic_service W }
${roles}}
`;

const scaleOut = `group SOFS { owner = C
  file_server SOFS { scale_out = true }
  file_share VMs { path = "C:/ClusterStorage/Data/VMs" }
}`;

const usual: Values = {
  'cluster.version': '"2025"',
  'quorum.witness': '"account"',
  'network.subnet': '"10.0.0.0/24"',
  'node.memory': '64GB',
  'B.memory': '64GB',
  'C.memory': '64GB',
  'adapter.networks': '[LAN, LM]',
  'adapter.switch': 'S1',
  'disk.storage': 'Array',
  'disk.size': '1TB',
  'group.owner': 'A',
  'O.owner': 'B',
  'App.owner': 'A',
  'W.memory': '8GB',
  'virtual_machine.memory': '8GB',
  'virtual_machine.configuration': 'Settings',
  'virtual_machine.depends_on': 'Settings',
  'virtual_machine_configuration.path': '"FOLDER/v.xml"',
  'vhd.size': '100GB',
  'ip_address.address': '"10.0.0.6"',
  'network_name.depends_on': 'IP',
  'file_server.depends_on': 'Name and P',
  'storage_class.supports': '["2025"]',
  'file_share.path': '"P:/Share"',
  'guest_cluster.members': '[A, B, C]',
  'nlb_cluster.members': '[V, W]',
  'application.needs': 'R',
  'tier.rto': '1h',
  'backup.destination': 'Vault',
  'replication.destination': 'Vault',
};

function valuesOf(storage: Setup['storage']): Values {
  const kind = storage === 'scale_out' ? 'sas' : storage;
  const drives = kind === 'storage_spaces_direct' ? { 'storage.drives': '4', 'storage.drive_size': '2TB' } : {};
  return { 'storage.kind': kind, 'disk.shared_volume': kind === 'smb' ? undefined : 'true', ...drives };
}

const slots = /<(\w+)>/g;

/** The kinds of other slots that a test changes. W is in its short form, Loose is in no role, and Everywhere has no disk. */
const otherSlots: Readonly<Record<string, string>> = {
  W: 'virtual_machine',
  Loose: 'virtual_machine',
  Everywhere: 'file_server',
};

export function kindOfSlot(slot: string): string {
  return otherSlots[slot] ?? slot;
}

/** Checks whether the design of a setup has a slot. */
export function hasSlot({ isGuest }: Setup, slot: string): boolean {
  const optional = isGuest ? '' : '<adapter> <affinity_rule> <Loose> <Everywhere>';
  return (infrastructure + (isGuest ? guest : host) + optional).includes(`<${slot}>`);
}

export function designText({ storage, isGuest }: Setup, values: Values): string {
  const all = Object.entries({ ...usual, ...valuesOf(storage), ...values });
  const contentOf = (slot: string): string =>
    all
      .filter(([word, value]) => word.startsWith(`${slot}.`) && value !== undefined)
      .map(([word, value]) => `${word.slice(slot.length + 1)} = ${value}`.replace(/^more = /, ''))
      .join('  ')
      .replace(slots, (_, inner: string) => contentOf(inner));
  const volume = storage === 'smb' ? '\\\\Array\\Data' : 'C:/ClusterStorage/Data';
  const folder = storage === 'scale_out' ? '\\\\SOFS\\VMs' : volume;
  return [infrastructure, isGuest ? guest : host, storage === 'scale_out' ? scaleOut : '', values['more'] ?? '']
    .join('\n')
    .replace(slots, (_, slot: string) => contentOf(slot))
    .replaceAll('HOST_', isGuest ? 'H' : '')
    .replace('VOLUME', () => volume)
    .replaceAll('FOLDER', () => folder);
}
