/** Small designs with switches, adapters and replicas. */

/** Three nodes, each with a team on two LAN switches and two iSCSI paths. `h3` is the body of node H3. */
export function cabledDesign(h3 = ''): string {
  return `cluster HV { version = "2019"  tolerates = 0  domain_controllers = [DC1] }
server DC1 { switch = LAN1 }
switch LAN1
switch LAN2
switch SAN1
switch SAN2
network LAN
network Heartbeat { role = cluster }
network iSCSI-A { role = none }
network iSCSI-B { role = none }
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
node H3 { ${h3} }
storage Array { kind = iscsi  networks = [iSCSI-A, iSCSI-B] }
disk CSV1 { storage = Array  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" }
group APP { owner = H1  virtual_machine APP { memory = 8GB  vhd "C:\\ClusterStorage\\Volume1\\app.vhdx" } }
`;
}

/** Two nodes on one switch, with two direct cables between them. */
export const switchlessDesign = `cluster Shop { version = "2022"  tolerates = 0 }
switch Office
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
`;

/** Two sites with a storage each, a replicated disk and an availability group. */
export const replicatedDesign = `cluster Metro { version = "2022"  tolerates = 0 }
site North
site South
defaults { node { memory = 256GB } }
node N1 { site = North }
node S1 { site = South }
node S2 { site = South }
storage NorthSAN { site = North  nodes = [N1] }
storage SouthSAN { site = South  nodes = [S1, S2] }
disk CSV1 { storage = NorthSAN  shared_volume = true  volume "C:\\ClusterStorage\\Volume1"  replica SouthSAN }
group ERP { owner = N1  virtual_machine ERP { memory = 8GB  vhd "C:\\ClusterStorage\\Volume1\\erp.vhdx" } }
group Sales {
  owner = N1
  availability_group Sales-AG {
    replica N1
    replica S1 { mode = synchronous }
  }
}
`;

/** Replaces texts that must occur in a design: `edited(design, [old, new], …)`. */
export function edited(design: string, ...changes: readonly (readonly [string, string])[]): string {
  return changes.reduce((text, [old, fresh]) => {
    if (!text.includes(old)) throw new Error(`The design does not contain ${old}`);
    return text.replaceAll(old, () => fresh);
  }, design);
}
