import { expect, it } from 'vitest';
import { roleWithMachine, targetsVerdictOf } from '../../support/targets';

it.each([
  ['Away', '32GB', 'medium', 'met'],
  ['Away', '12GB', 'medium', 'unknown'],
  ['Daily', '32GB', 'low', 'met'],
  ['Daily', '32GB', 'medium', 'unknown'],
])('with %s on a server of %s, and a %s VM without files, another VM is %s', (copy, memory, priority, expected) => {
  const { results } = targetsVerdictOf(`cluster C { quorum { witness = "account" } }
    node A { memory = 64GB }  node B { memory = 64GB }  storage Array { kind = sas  mttr = 2h }  storage Other { kind = sas }
    disk One { storage = Array  shared_volume = true  volume "C:/ClusterStorage/One" }
    disk Two { storage = Other  shared_volume = true  volume "C:/ClusterStorage/Two" }
    server Standby { memory = ${memory} }  replication Away { destination = Standby }
    backup Daily { destination = Standby  restore_speed = 1Gbps }  tier Top { rto = 4h  rpo = 1d }
    ${roleWithMachine('Known', `tier = Top  protected_by = [${copy}]`, 'One')}
    group Vague { tier = Top  priority = ${priority}  protected_by = [${copy}]  virtual_machine Vague { memory = 8GB } }`);
  expect(results.find(({ holder, scope }) => holder.name === 'Known' && scope === 'disaster')?.status).toBe(expected);
});
