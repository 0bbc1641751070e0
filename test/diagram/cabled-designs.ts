/** Designs with switches, adapters, servers and replicas. */

import fc from 'fast-check';

const numbers = (count: number): readonly number[] => Array.from({ length: count }, (_, at) => at + 1);

function machine(name: string, owner: string, volume = 1): string {
  const disk = `vhd "C:\\ClusterStorage\\Volume${volume}\\${name}.vhdx"`;
  return `group ${name} { owner = ${owner}  virtual_machine ${name} { memory = 8GB  ${disk} } }`;
}

function sharedVolume(storage: string, number = 1, more = ''): string {
  const volume = `volume "C:\\ClusterStorage\\Volume${number}" { }`;
  return `disk CSV${number} { storage = ${storage}  size = 4TB  shared_volume = true  ${volume}  ${more} }`;
}

const iscsiNetworks = `network LAN
network Heartbeat { role = cluster }
network iSCSI-A { role = none }
network iSCSI-B { role = none }
storage Array { kind = iscsi  networks = [iSCSI-A, iSCSI-B] }
switch SAN1
switch SAN2`;

/** NIC2 of H3 is on the wrong switch. */
export const wrongCable = `cluster HV { version = "2019"  domain_controllers = [DC1, DC2]  quorum { witness = Witness } }
server DC1
switch LAN1
switch LAN2
${iscsiNetworks}
defaults {
  node {
    memory = 256GB
    adapter NIC1 { switch = LAN1  networks = [LAN, Heartbeat] }
    adapter NIC2 { switch = LAN2  networks = [LAN, Heartbeat] }
    adapter NIC3 { switch = SAN1  networks = [iSCSI-A] }
    adapter NIC4 { switch = SAN2  networks = [iSCSI-B] }
  }
}
node H1
node H2
node H3 { adapter NIC2 { switch = LAN1 } }
disk Witness { storage = Array  size = 1GB }
${sharedVolume('Array')}
${machine('DC2', 'H2')}
${machine('APP', 'H1')}
group Files {
  owner = H1
  file_server Files { scale_out = true }
  file_share Profiles { path = "C:\\ClusterStorage\\Volume1\\Profiles"  depends_on = Files }
}
`;

export const rightCables = wrongCable.replace(' { adapter NIC2 { switch = LAN1 } }', '');

/** Two nodes on one switch, with two direct cables. */
export const switchless = `cluster Shop { version = "2022"  quorum { witness = "\\\\NAS\\Witness"  local_account = true } }
switch Office
server NAS { switch = Office }
network LAN
network Link1 { role = cluster }
network Link2 { role = cluster }
defaults {
  node {
    memory = 128GB
    adapter NIC1 { switch = Office  networks = [LAN] }
    adapter NIC2 { networks = [Link1] }
    adapter NIC3 { networks = [Link2] }
  }
}
node A
node B
storage Pool { kind = storage_spaces_direct }
${sharedVolume('Pool')}
${machine('POS', 'A')}
`;

/** Racks of nodes with four adapters. Each rack has two switches below two core switches; all share two for storage. */
export function racks(count: number, nodesInRack: number, prefix = ''): string {
  const rack = (at: number): readonly string[] => [
    ...['A', 'B'].map((side) => `switch ${prefix}ToR${at}${side} { uplinks = [Core1, Core2] }`),
    ...numbers(nodesInRack).map(
      (slot) => `node ${prefix}HV${(at - 1) * nodesInRack + slot} {
  memory = 512GB
  adapter ${prefix}NIC1 { switch = ${prefix}ToR${at}A  networks = [LAN, Heartbeat] }
  adapter ${prefix}NIC2 { switch = ${prefix}ToR${at}B  networks = [LAN, Heartbeat] }
  adapter ${prefix}NIC3 { switch = SAN1  networks = [iSCSI-A] }
  adapter ${prefix}NIC4 { switch = SAN2  networks = [iSCSI-B] }
}`,
    ),
  ];
  return [
    'cluster PROD { version = "2022"  quorum { witness = "cloudaccount" } }\nswitch Core1\nswitch Core2',
    iscsiNetworks,
    ...numbers(count).flatMap(rack),
    sharedVolume('Array'),
    ...numbers(count * nodesInRack).map((at) => machine(`VM${at}`, `${prefix}HV${at}`)),
  ].join('\n');
}

/** Two nodes with twelve adapters each, and many servers. */
export const manyAdapters = [
  'cluster Dense { version = "2022"  quorum { witness = "cloudaccount" } }\nnetwork LAN\nnode A\nnode B',
  ...numbers(3).map((at) => `switch S${at}`),
  ...numbers(8).map((at) => `server Server${at} { ${at % 2 === 0 ? 'switch = S1' : ''} }`),
  'defaults { node {\nmemory = 64GB',
  ...numbers(12).map((at) => `adapter "Slot ${at} Port 1" { switch = S${(at % 3) + 1}  networks = [LAN] }`),
  '} }',
].join('\n');

export const stretched = `cluster Metro { version = "2022"  quorum { witness = "cloudaccount" } }
site North
site South
network LAN
network Replication { role = cluster }
defaults { node { memory = 256GB } }
node N1 { site = North }
node N2 { site = North }
node S1 { site = South }
node S2 { site = South }
storage NorthPool { kind = storage_spaces_direct  site = North  nodes = [N1, N2] }
storage SouthPool { kind = storage_spaces_direct  site = South  nodes = [S1, S2] }
${sharedVolume('NorthPool', 1, 'replica SouthPool')}
${sharedVolume('NorthPool', 2, 'replica SouthPool { mode = asynchronous }')}
${machine('ERP', 'N1')}
${machine('Archive', 'N2', 2)}
`;

export const availabilityGroup = `cluster SQL { version = "2022"  quorum { witness = "cloudaccount" } }
network LAN
network Heartbeat { role = cluster }
defaults { node { memory = 256GB } }
node DB1
node DB2
node DR { node_weight = 0 }
group Sales {
  owner = DB1
  ip_address Sales-Address { network = LAN }
  network_name Sales-Listener { depends_on = Sales-Address }
  availability_group Sales-AG {
    depends_on = Sales-Listener
    replica DB1
    replica DB2
    replica DR { mode = asynchronous }
  }
}
`;

const index = fc.nat({ max: 4 });
const randomAdapter = fc.record({
  plug: fc.option(index),
  networks: fc.subarray(['LAN', 'Heartbeat', 'iSCSI-A', 'iSCSI-B']),
});

/** Random cabling, mostly with errors: undeclared switches, loops of uplinks, direct cables without an end. */
export const randomCabling = fc
  .record({
    uplinks: fc.array(fc.array(index, { maxLength: 2 }), { maxLength: 5 }),
    servers: fc.array(fc.option(index), { maxLength: 4 }),
    nodes: fc.array(fc.array(randomAdapter, { maxLength: 6 }), { maxLength: 7 }),
  })
  .map(({ uplinks, servers, nodes }) => {
    const plugOf = (plug: number | null): string => (plug === null ? '' : `switch = S${plug}`);
    const switches = uplinks.map((others, at) =>
      others.length === 0
        ? `switch S${at}`
        : `switch S${at} { uplinks = [${others.map((one) => `S${one}`).join(', ')}] }`,
    );
    const nodeTexts = nodes.map((adapters, at) => {
      const blocks = adapters.map(
        ({ plug, networks }, slot) => `adapter NIC${slot} { ${plugOf(plug)}  networks = [${networks.join(', ')}] }`,
      );
      return `node N${at} {\n${blocks.join('\n')}\n}`;
    });
    const serverTexts = servers.map((plug, at) => `server Server${at} { ${plugOf(plug)} }`);
    return [iscsiNetworks, ...switches, ...serverTexts, ...nodeTexts].join('\n');
  });
