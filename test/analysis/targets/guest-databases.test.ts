import { expect, it } from 'vitest';
import { roleWithMachine, targetsVerdictOf } from '../../support/targets';

function designWith(inherited: string, members: string, role: string): string {
  return `cluster C { version = "2022"  quorum { witness = "account" } }
node A { memory = 64GB }
node B { memory = 64GB }
storage Array { kind = sas  mttr = 6h }
disk One { storage = Array  shared_volume = true  volume "C:/ClusterStorage/One" }
server Vault
backup Daily { destination = Vault  interval = 1d  restore_speed = 1Gbps }
backup Hourly { destination = Vault  interval = 1h  restore_speed = 1Gbps }
tier Top { rto = 10m  disaster_rto = 12h  disaster_rpo = 1d }
defaults { group { protected_by = [${inherited}] } }
${roleWithMachine('DB1', `owner = A  ${members}`, 'One')}
${roleWithMachine('DB2', `owner = B  ${members}`, 'One')}
guest_cluster Guests {
  members = [DB1, DB2]  quorum { witness = "guests" }
  group Orders { owner = DB1  tier = Top  ${role}  availability_group Orders { replica DB1  replica DB2 } }
}\n`;
}

// A restore of its own is unknown, because the database has no data_size.
it.each([
  ['Daily', '', '', 'met'],
  ['Daily, Hourly', '', '', 'met'],
  ['Daily', '', 'protected_by = [Daily]', 'met'],
  ['Daily', 'protected_by = [Hourly]', '', 'met'],
  ['Hourly', 'protected_by = [Daily]', '', 'unknown'],
  ['Daily', '', 'protected_by = [Hourly]', 'unknown'],
])(
  'a database returns with its members: defaults %s | members %s | role %s | %s',
  (inherited, members, role, status) => {
    expect(targetsVerdictOf(designWith(inherited, members, role)).status).toBe(status);
  },
);

it.each([
  ['shared_volume = true', 'met'],
  ['', 'unknown'],
])('beside an empty disk with "%s", its targets are %s', (values, status) => {
  expect(targetsVerdictOf(`${designWith('Daily', '', '')}disk Spare { storage = Array  ${values} }`).status).toBe(
    status,
  );
});
