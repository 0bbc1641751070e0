/** Designs for the worked examples of switches, storage paths, replicas and domain controllers. */
import { expect } from 'vitest';
import { assumptionRules } from '../../src/simulation/assumptions';
import { assumptionsIn, type RuleId } from '../../src/simulation/rules';
import { clusterOf } from '../support/design';
import { eventsLike, expectEvents, expectInOrder } from '../support/events';
import { readable, runOf } from './support';

const volume = (number: number): string => `shared_volume = true  volume "C:\\ClusterStorage\\Volume${number}"`;

/** Returns a group with one virtual machine of the same name on a Cluster Shared Volume. */
export function machineOn(name: string, owner: string, memory = '8GB', more = '', volumeNumber = 1): string {
  const vhd = `vhd "C:\\ClusterStorage\\Volume${volumeNumber}\\${name}.vhdx"`;
  return `group ${name} { owner = ${owner}  virtual_machine ${name} { memory = ${memory}  ${more}  ${vhd} } }`;
}

/** Four nodes with Storage Spaces Direct, converged on two switches. */
export const converged = `cluster HCI { version = "2025"  quorum { witness = "cloud" } }
network LAN { virtual_switches = ["VMs"] }
network SMB1 { role = cluster  speed = 25Gbps }
network SMB2 { role = cluster  speed = 25Gbps }
switch ToR1
switch ToR2
defaults { node {
  memory = 512GB
  adapter NIC1 { switch = ToR1  networks = [LAN, SMB1] }
  adapter NIC2 { switch = ToR2  networks = [LAN, SMB2] }
} }
node N1
node N2
node N3
node N4
storage Pool { kind = storage_spaces_direct }
disk CSV1 { storage = Pool  ${volume(1)} }
${machineOn('ERP', 'N1', '32GB', 'virtual_switches = ["VMs"]')}
`;

/** Two nodes with direct cables for their storage, and one switch for clients and the witness. */
export const switchless = `cluster Shop { version = "2022"  quorum { witness = "\\\\NAS\\Witness"  local_account = true } }
switch Office { boot_time = 2m }
server NAS { switch = Office }
network LAN
network Link1 { role = cluster }
network Link2 { role = cluster }
defaults { node {
  memory = 128GB
  adapter NIC1 { switch = Office  networks = [LAN] }
  adapter NIC2 { networks = [Link1] }
  adapter NIC3 { networks = [Link2] }
} }
node A
node B
storage Pool { kind = storage_spaces_direct }
disk CSV1 { storage = Pool  ${volume(1)} }
${machineOn('POS', 'A')}
`;

/** Three nodes with two iSCSI paths each, a virtual machine and a scale-out file server. */
export const twoPaths = `cluster HV { version = "2019"  quorum { witness = Witness } }
switch LAN1
switch SAN1
switch SAN2
network LAN
network Heartbeat { role = cluster }
network iSCSI-A { role = none }
network iSCSI-B { role = none }
defaults { node {
  memory = 256GB
  adapter NIC1 { switch = LAN1  networks = [LAN] }
  adapter NIC3 { switch = SAN1  networks = [iSCSI-A] }
  adapter NIC4 { switch = SAN2  networks = [iSCSI-B] }
} }
node H1
node H2
node H3
storage Array { kind = iscsi  networks = [iSCSI-A, iSCSI-B] }
disk Witness { storage = Array }
disk CSV1 { storage = Array  ${volume(1)} }
${machineOn('APP', 'H1')}
group Files { owner = H2
  file_server SOFS { scale_out = true }
  file_share Profiles { path = "C:\\ClusterStorage\\Volume1\\Profiles"  depends_on = SOFS }
}
`;

/** Two sites with a storage each; one volume is replicated synchronously, the other asynchronously. */
export const stretched = `cluster Metro { version = "2022"  quorum { witness = "cloud" } }
site North
site South
network LAN
defaults { node { memory = 256GB } }
node S1 { site = South }
node S2 { site = South }
node N1 { site = North }
node N2 { site = North }
storage NorthSAN { site = North  nodes = [N1, N2] }
storage SouthSAN { site = South  nodes = [S1, S2] }
disk CSV1 { storage = NorthSAN  ${volume(1)}  replica SouthSAN }
disk CSV2 { storage = NorthSAN  ${volume(2)}  replica SouthSAN { mode = asynchronous } }
${machineOn('ERP', 'N1')}
${machineOn('Archive', 'N2', '8GB', '', 2)}
`;

/** A pool of six nodes in three racks, with a three-way mirror. */
export const threeRacks = `cluster HCI { version = "2022"  quorum { witness = "cloud" } }
${['A', 'B', 'C'].map((rack) => `rack ${rack}\nnode ${rack}1 { rack = ${rack} }\nnode ${rack}2 { rack = ${rack} }`).join('\n')}
defaults { node { memory = 64GB } }
storage Pool { kind = storage_spaces_direct }
disk CSV1 { storage = Pool  ${volume(1)} }
${machineOn('APP', 'C1')}
`;

/** An availability group with two automatic replicas and an asynchronous one. */
export const sql = `cluster SQL { version = "2022"  quorum { witness = "cloud" } }
network LAN
defaults { node { memory = 256GB } }
node DR { node_weight = 0 }
node DB1
node DB2
group Sales { owner = DB1
  ip_address Address { network = LAN }
  network_name Listener { depends_on = Address }
  availability_group AG { depends_on = Listener
    replica DB1
    replica DB2
    replica DR { mode = asynchronous }
  }
}
`;

/** Two nodes whose only domain controller is one of their virtual machines. */
export const virtualDomain = `cluster HV { version = "2019"  domain_controllers = [DC]  quorum { witness = Witness } }
defaults { node { memory = 64GB } }
node H1
node H2
storage SAN
disk Witness { storage = SAN }
disk CSV1 { storage = SAN  ${volume(1)} }
${machineOn('DC', 'H1')}
${machineOn('APP', 'H2')}
`;

/** Actions on a design, and what must come of them. */
export interface Case {
  readonly says: string;
  readonly design: string;
  readonly actions: readonly string[];
  /** All outages by the name of the service, in seconds from and to; null if it does not end. */
  readonly outages: Readonly<Record<string, readonly (readonly [number, number | null])[]>>;
  /** Events that must occur in this order, as patterns of `eventsLike`. */
  readonly events?: readonly string[];
  /** Events that must not occur. */
  readonly never?: readonly string[];
  readonly assumes?: readonly RuleId[];
}

/** Runs a case and compares the run with it. */
export function checkCase({ design, actions, outages, events = [], never = [], assumes = [] }: Case): void {
  const run = runOf(clusterOf(design), actions);
  const found: Record<string, (readonly [number, number | null])[]> = {};
  for (const { subject, from_ms, to_ms } of run.outages)
    (found[subject.name] ??= []).push([from_ms / 1000, to_ms === null ? null : to_ms / 1000]);
  expect(found, readable(run).join('\n')).toEqual(outages);
  expectInOrder(run, events);
  expectEvents(eventsLike(run, ...never), []);
  const named = assumptionsIn(run.events).map(({ text }) => text);
  expect(assumes.filter((rule) => !named.includes(assumptionRules[rule].text))).toEqual([]);
}
