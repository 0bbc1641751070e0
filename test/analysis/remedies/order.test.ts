// @module-tag slow
import { expect, it } from 'vitest';
import { remediesOfTargets } from '../../support/remedies';

interface Parts {
  readonly cluster?: string;
  readonly sites?: readonly [string, string];
  readonly roles?: readonly [string, string];
  readonly more?: string;
}

/** Two nodes without a witness. */
function design({ cluster = '', sites = ['', ''], roles = ['', ''], more = '' }: Parts): string {
  const machine = (name: string): string =>
    `virtual_machine ${name} { memory = 8GB  vhd "C:/ClusterStorage/V/${name}.vhdx" { size = 200GB } }`;
  return `cluster C { version = "2025"  reaction_time = 1h  ${cluster} }
tier Usual { rto = 30m  disaster_rto = 2d  disaster_rpo = 1d }
defaults { group { tier = Usual } }
node A { memory = 96GB  ${sites[0]} }
node B { memory = 96GB  ${sites[1]} }
storage SAN
disk V { storage = SAN  size = 2TB  shared_volume = true  volume "C:/ClusterStorage/V" }
group ERP { owner = A  ${roles[0]}  ${machine('ERP')} }
group Files { owner = B  ${roles[1]}  ${machine('Files')} }
${more}`;
}

const nightly = 'server Vault\nbackup Nightly { destination = Vault  interval = 1d  restore_speed = 1Gbps }';
const backedUp = { roles: ['protected_by = [Nightly]', 'protected_by = [Nightly]'], more: nightly } as const;

it.each<readonly [string, Parts, string]>([
  [
    'a witness that makes the loss of a link worse',
    {
      ...backedUp,
      cluster: 'domain_controllers = []',
      sites: ['site = East', 'site = West'],
      more: `${nightly}\nsite East\nsite West`,
    },
    'Use a cloud witness',
  ],
  ['a backup that needs a second change', {}, 'Back up ERP and Files, and use a file share witness on another server'],
  [
    'a replica that only one service needs',
    {
      cluster: 'quorum { witness = "account" }',
      roles: ['tier = Strict  protected_by = [Nightly]', ''],
      more: `${nightly}\ntier Strict { rto = 30m  disaster_rto = 2h  disaster_rpo = 15m }
server Standby { memory = 64GB }\nreplication ToStandby { destination = Standby  interval = 5m }`,
    },
    'Add Files to Nightly, and add ERP to ToStandby',
  ],
])('the first remedy of missed targets, with %s', (_, parts, title) => {
  const [first] = remediesOfTargets(design(parts));
  expect([first?.title, first?.mark === 'red']).toEqual([title, false]);
});
