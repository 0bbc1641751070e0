import { describe, expect, it } from 'vitest';
import { edited } from '../support/infrastructure';
import { runOf } from '../support/result';
import { checkCase, machineOn, sql, stretched, type Case } from './infrastructure-designs';

const cut = '0s disconnect site East from site West';

/** Two nodes in each site, and one storage. */
function wide(witness: string, cluster = ''): string {
  return `cluster Wide { version = "2022"  ${cluster}  quorum { witness = ${witness} } }
site East
site West
network LAN
defaults { node { memory = 128GB } }
node E1 { site = East }
node E2 { site = East }
node W1 { site = West }
node W2 { site = West }
storage SAN { site = West }
disk CSV1 { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" }
${machineOn('APP', 'W1')}
`;
}

const share = '"\\\\FILES\\Witness"';

const threeSites = `cluster Three { version = "2022" }
site East
site West
site North
network LAN
defaults { node { memory = 64GB } }
node E { site = East }
node W { site = West }
node N { site = North }
group A { owner = E  generic_service A }
group B { owner = W  generic_service B }`;

const sqlInSites = edited(
  `site East\nsite West\n${sql}`,
  ['node DR {', 'node DR { site = West '],
  ['node DB1', 'node DB1 { site = East }'],
  ['node DB2', 'node DB2 { site = East }'],
);

const guestWitness = `cluster HV { version = "2022"  quorum { witness = "cloud" } }
site East
site West
server FILES { site = West }
defaults { node { memory = 64GB } }
node E { site = East }
node W { site = West }
virtual_machine V1 { host = E  memory = 4GB }
virtual_machine V2 { host = W  memory = 4GB }
guest_cluster G { members = [V1, V2]  quorum { witness = ${share} }  group Web { owner = V1  generic_service IIS } }`;

const cases: readonly Case[] = [
  {
    says: 'the site with the witness keeps quorum, but has no storage',
    design: wide(share, 'witness_site = East'),
    actions: [cut],
    outages: { APP: [[0, null]] },
    events: ['0s, link East to West, to down', '0s, paths_changed: E1 and E2 have no path to SAN'],
  },
  {
    says: 'everything returns with the link, whichever site is named first',
    design: wide(share, 'witness_site = East'),
    actions: [cut, '10m connect site West to site East'],
    outages: { APP: [[0, 941.5]] },
    events: ['600s, link East to West, to up'],
  },
  {
    says: 'the site with witness and storage goes on',
    design: wide(share, 'witness_site = West'),
    actions: [cut],
    outages: {},
  },
  {
    says: 'the server of the witness decides in the same way',
    design: `${wide(share)}server FILES { site = West }`,
    actions: [cut],
    outages: {},
  },
  {
    says: 'a disk witness only counts for the site of its storage',
    design: `${wide('Quorum')}disk Quorum { storage = SAN }`,
    actions: [cut],
    outages: {},
  },
  {
    says: 'a short loss has no consequences',
    design: wide(share, 'witness_site = East'),
    actions: [cut, '2s connect site East to site West'],
    outages: {},
  },
  {
    says: 'a link that is down cannot fail again',
    design: wide(share, 'witness_site = West'),
    actions: [cut, '1m disconnect site West from site East'],
    outages: {},
    events: ['60s, refused, link East to West: has already failed'],
  },
  {
    says: 'a synchronous replica takes over if its site wins the witness',
    design: stretched,
    actions: ['0s disconnect site South from site North'],
    outages: { ERP: [[0, 340.5]], Archive: [[20, null]] },
  },
  {
    says: 'it does so too if every node has paths to both storages',
    design: stretched.replace(/nodes = \[.*?\]/g, ''),
    actions: ['0s disconnect site South from site North'],
    outages: { ERP: [[0, 340.5]], Archive: [[20, null]] },
  },
  {
    says: 'the replica in the other site falls behind',
    design: sqlInSites,
    actions: [cut],
    outages: {},
    events: ['10s, replica AG on DR, to outdated'],
  },
  {
    says: 'of three sites, one leaves the cluster',
    design: threeSites,
    actions: [cut],
    outages: { B: [[20, 22]] },
  },
  {
    says: 'a site that is alone with its node and its majority still has its clients',
    design: edited(
      sqlInSites,
      ['node_weight = 0', ''],
      ['DB1 { site = East', 'DB1 { site = East  node_weight = 0'],
      ['DB2 { site = East', 'DB2 { site = East  node_weight = 0'],
      ['owner = DB1', 'owner = DR'],
    ),
    actions: [cut],
    outages: {},
  },
  {
    says: 'a guest cluster continues in the site of its witness',
    design: guestWitness,
    actions: [cut],
    outages: { G: [[20, 28]] },
    events: ['0s, paths_changed, guest_cluster G: V1 cannot access the file shares of FILES'],
  },
];

describe('the link between sites', () => {
  it.each(cases)('$says', checkCase);
});

it('the shares of a scale-out file server are lost with the last node that reaches their volume', () => {
  const design = String.raw`cluster C { version = "2012R2"  same_subnet_threshold = 60  quorum { witness = "\\FILES\Witness" } }
site East
site West
node E1 { memory = 32GB  site = East }
node E2 { memory = 32GB  site = East }
node W1 { memory = 32GB  site = West }
storage SAN { site = West  path_timeout = 5s }
disk CSV { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
group SOFS { owner = E1  file_server Shares { scale_out = true } }
group VM { owner = W1  virtual_machine VM { memory = 1GB  vhd "\\SOFS\VMs\vm.vhdx" } }`;
  const [, { events }] = runOf(design, `at ${cut}`);
  const loss = events.find(({ code }) => code === 'shares_changed');
  expect(events.find(({ id }) => id === loss?.cause)?.subject).toMatchObject({ kind: 'node', name: 'W1' });
});
