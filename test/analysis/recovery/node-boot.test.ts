import { expect, it } from 'vitest';
import { clusterOf } from '../../support/design';
import { planAfter } from '../../support/plan';
import { roleWithMachine } from '../../support/targets';

it.each([
  ['site Main', '20m', '1h', 'repair 120, node_boot 20'],
  ['site Main', '20m', '130m', 'repair 120, node_boot 20'],
  ['site Main', '20m', '3h', 'reaction 180'],
  ['site Main', '0s', '1h', 'repair 120'],
  ['storage Array', '20m', '1h', 'repair 120'],
])(
  'after %s, with a boot of %s and a reaction of %s, a restore waits for these minutes: %s',
  (fault, boot, reaction, waits) => {
    const cluster =
      clusterOf(`cluster C { version = "2022"  reaction_time = ${reaction}  quorum { witness = "account" } }
site Main { mttr = 2h }  site Away
node N1 { memory = 64GB  site = Main }  node N2 { memory = 64GB  site = Main  boot_time = ${boot} }
storage Array { kind = sas  site = Main  mttr = 2h }
disk One { storage = Array  shared_volume = true  volume "C:/ClusterStorage/One" }
server Vault { site = Away }  backup Daily { destination = Vault  restore_speed = 400Gbps }
${roleWithMachine('A', 'protected_by = [Daily]', 'One')}`);
    const parts = cluster.virtualMachines.all.flatMap((machine) => planAfter(cluster, [fault]).of(machine).parts);
    const before = parts.slice(
      0,
      parts.findIndex(({ kind }) => kind === 'restore'),
    );
    expect(before.map(({ kind, ms }) => `${kind} ${ms / 60_000}`).join(', ')).toBe(waits);
  },
);
