import { describe, it } from 'vitest';
import { farmDesign, guestDesign } from './guests-support';
import { checkExample, designOf, networks, none, onShare, service, share, type Example } from './membership-support';
import { headOf, machineGroup } from './support';

const onVolume = [
  'disk "CSV" { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V1" { } }',
  'group "V" { owner = HV-01  virtual_machine "V" { memory = 4GB  vhd "C:\\ClusterStorage\\V1\\V.vhd" } }',
].join('\n');

const guests = guestDesign({ version: '2022', hosts: [1, 2, 3] });
const without = (network: string): readonly string[] => [`at 0s disconnect node HV-01 from network ${network}`];

/** Faults and orders while another change is still in progress. */
const examples: readonly Example[] = [
  {
    says: 'a virtual machine whose shared volume died while its node was isolated is paused until the volume is back',
    design: designOf({ version: '2019', nodes: 3, groups: [onVolume] }),
    lines: [
      'at 0s isolate node HV-01',
      'at 20s fail disk CSV',
      'at 1m rejoin node HV-01',
      'at 5m repair disk CSV',
      'expect outage of V below 301s',
      'expect outage of V below 3m',
    ],
    refuted: ['outage of V below 3m'],
  },
  {
    says: 'a node that dies after it has lost its networks is missed since then',
    design: designOf({ version: '2012R2', nodes: 3, groups: [service('S', 'owner = HV-01')] }),
    lines: [
      'at 0s isolate node HV-01',
      'at 4s fail node HV-01',
      'expect S offline at 4999ms',
      'expect S online within 1s',
    ],
  },
  {
    says: 'a guest whose host is isolated is missed since then, though it is paused only later',
    design: guests,
    lines: ['at 0s isolate node HV-01', 'expect Svc online on B within 22s'],
  },
  {
    says: 'a host that loses its networks one by one parts its guests from the others',
    design: `${guests}\n${networks}`,
    lines: [...without('LAN'), ...without('Heartbeat'), 'expect Svc online on B within 22s'],
  },
  {
    says: 'a host that keeps one of its networks does not',
    design: `${guests}\n${networks}`,
    lines: [...without('LAN'), 'expect Svc online on A always'],
  },
  {
    says: 'guests on one host reach each other whatever happens to its networks',
    design: guestDesign({ version: '2022', hosts: [1, 1, 2], quorum: none }).replace(
      'storage "SAN" { }',
      'storage "SAN" { kind = smb }',
    ),
    lines: ['at 0s isolate node HV-01', 'expect Svc online on A at 3m'],
  },
  {
    says: 'an NLB cluster goes on without a host whose own host is unreachable',
    design: farmDesign({ version: '2022', hosts: [1, 2, 3], minimum: 3 }),
    lines: [
      'at 0s isolate node HV-01',
      'at 9s rejoin node HV-01',
      'expect nlb_cluster WEB serving within 5s',
      'expect outage of nlb_cluster WEB below 15s',
      'expect no outage of nlb_cluster WEB',
    ],
    refuted: ['no outage of nlb_cluster WEB'],
  },
  {
    says: 'a group of priority 0 is moved when its node dies, and not started',
    design: designOf({
      version: '2012R2',
      nodes: 2,
      quorum: share,
      groups: [service('S', 'owner = HV-01  state = online  priority = no_auto_start'), service('T', 'owner = HV-01')],
    }),
    lines: [
      'at 0s fail node HV-01',
      'expect S owned by HV-02 within 1m',
      'expect S offline at 1h',
      'expect T online on HV-02',
      'at 2h online group S',
      'expect S online on HV-02',
    ],
  },
  {
    says: 'one that had to go offline with a node that was stopped starts when there is free memory again',
    design: designOf({
      version: '2022',
      nodes: 2,
      quorum: share,
      groups: [
        onShare('V', 'owner = HV-01', '20GB'),
        onShare('W', 'owner = HV-02  state = online  priority = no_auto_start', '20GB'),
      ],
    }),
    lines: ['at 0s stop node HV-02', 'at 30m start node HV-02', 'expect W online on HV-02'],
  },
  {
    says: 'nor is it when the cluster forms again',
    design: designOf({
      version: '2012R2',
      nodes: 2,
      groups: [service('S', 'owner = HV-01  state = online  priority = no_auto_start'), service('T', 'owner = HV-01')],
    }),
    lines: [
      'at 0s fail node HV-01',
      'at 0s fail node HV-02',
      'at 1m repair node HV-01',
      'at 1m repair node HV-02',
      'expect T online on HV-01',
      'expect S offline',
    ],
  },
  {
    says: 'a group whose failovers are used up still fails over when its node dies',
    design: designOf({
      version: '2019',
      nodes: 4,
      quorum: share,
      groups: [service('S', 'owner = HV-01  failover_threshold = 1  failover_period = 1h')],
    }),
    lines: [
      'at 0s fail resource S',
      'at 1m fail resource S',
      'expect S online on HV-02 within 1s',
      'at 10m fail node HV-02',
      'expect S online on HV-01 within 20s',
    ],
  },
  {
    says: 'a disk with a retry period of 0 is retried while time passes, and comes online after its repair',
    design: designOf({
      version: '2019',
      nodes: 3,
      groups: [
        'disk "L" { storage = SAN  volume "G:" { } }',
        'group "G" { owner = HV-01  physical_disk L { retry_period_on_failure = 0s  restart_delay = 0s } }',
      ],
    }),
    lines: ['at 0s fail disk L', 'at 10m repair disk L', 'expect group G online at 11m'],
  },
  {
    says: 'a group that still leaves a node when that takes groups again comes back to it',
    design: designOf({
      version: '2019',
      nodes: 3,
      groups: [machineGroup({ name: 'V', group: 'owner = HV-01  preferred_owners = [HV-01]  auto_failback = true' })],
    }),
    lines: [
      'at 0s drain node HV-01',
      'at 5s resume node HV-01',
      'expect V owned by HV-02 within 1m',
      'expect V owned by HV-01',
    ],
  },
  {
    says: 'a resource that somebody wants back while it does not stop in time is restarted like any that fails',
    design: [
      headOf({ version: '2019', nodes: 2, quorum: share }),
      'group "S" { owner = HV-01  generic_service "S" { offline_time = 5m  pending_timeout = 1m } }',
    ].join('\n'),
    lines: ['at 0s offline group S', 'at 10s online group S', 'expect S failed at 1m', 'expect S online within 2m'],
  },
  {
    says: 'nodes that were partitioned from the others together, and then die together, are missed since they were partitioned',
    design: designOf({
      version: '2016',
      nodes: 5,
      quorum: 'model = node_majority',
      groups: [service('S', 'owner = HV-01')],
    }),
    lines: [
      'at 0s partition [HV-01, HV-02] from [HV-03, HV-04, HV-05]',
      'at 3s fail node HV-01',
      'at 3s fail node HV-02',
      'expect S online within 12s',
    ],
  },
  {
    says: 'nodes that reach each other and have a majority form the cluster a minute after it has stopped for others',
    design: designOf({
      version: '2008',
      nodes: 3,
      quorum: 'model = node_majority',
      groups: [service('S', 'owner = HV-02')],
    }),
    lines: [
      'at 0s fail node HV-03',
      'at 60s isolate node HV-01',
      'at 62s repair node HV-03',
      'expect cluster stopped at 124s',
      'expect cluster running at 125s',
      'expect S online at 127s',
    ],
  },
  {
    says: 'a node that is still being stopped saves its virtual machines even if the last other one fails, and stays stopped after that',
    design: designOf({ version: '2022', nodes: 2, groups: [machineGroup({ name: 'V', group: 'owner = HV-01' })] }),
    lines: [
      'at 0s stop node HV-01',
      'at 20s fail node HV-02',
      'at 5m repair node HV-02',
      'expect cluster running at 50s',
      'expect cluster stopped at 1m',
      'expect node HV-01 down at 9m',
      'at 10m start node HV-01',
      'expect V online within 1m',
    ],
  },
  {
    says: 'a static vote is there until its node, which is being stopped, has left',
    design: designOf({
      version: '2008',
      nodes: 3,
      quorum: 'model = node_majority',
      groups: [machineGroup({ name: 'V', group: 'owner = HV-01' })],
    }),
    lines: [
      'at 0s stop node HV-01',
      'at 10s fail node HV-02',
      'expect cluster running at 20s',
      'expect cluster stopped',
    ],
  },
  {
    says: 'a group goes on as soon as its node is declared down, whoever else has fallen silent meanwhile',
    design: designOf({ version: '2022', nodes: 4, quorum: share, groups: [service('S', 'owner = HV-04')] }),
    lines: ['at 0s fail node HV-04', 'at 19s fail node HV-03', 'expect S online at 22s', 'expect cluster running'],
  },
  {
    says: 'a role serves without a virtual machine that is meant to be off, but not once it has failed',
    design: designOf({
      version: '2022',
      nodes: 2,
      quorum: share,
      groups: [
        'group G { owner = HV-01  generic_service S',
        '  virtual_machine On { memory = 1GB }  virtual_machine Off { memory = 1GB  state = off } }',
      ],
    }),
    lines: ['at 1m fail resource S permanently', 'expect group G serving at 30s', 'expect group G serving'],
    refuted: ['group G serving'],
  },
  {
    says: 'the outage of a role in guests counts from when its host began to hold I/O',
    design: `cluster C { version = "2022"  quorum { ${share} } }
      network LAN  network ISCSI { role = none }
      node H1 { memory = 32GB }  node H2 { memory = 32GB }
      storage Array { kind = iscsi  networks = [ISCSI] }
      disk Data { storage = Array  volume "S:" }
      group A { owner = H1  virtual_machine A { memory = 1GB  vhd "\\\\NAS\\VMs\\a.vhdx" } }
      group B { owner = H2  virtual_machine B { memory = 1GB  vhd "\\\\NAS\\VMs\\b.vhdx" } }
      guest_cluster G { members = [A, B]  storage = [Array]  group Db { owner = A  physical_disk Data } }`,
    lines: [
      'at 0s disconnect node H1 from network ISCSI',
      'expect outage of G below 1m',
      'expect outage of Db below 1m',
      'expect outage of G below 2m',
    ],
    refuted: ['outage of G below 1m', 'outage of Db below 1m'],
  },
  {
    says: 'a share that does not depend on its disk is not online without it',
    design: designOf({
      version: '2022',
      nodes: 2,
      quorum: share,
      groups: [
        'disk A { storage = SAN  volume "R:" }  disk B { storage = SAN  volume "S:" }',
        'group F { owner = HV-01  physical_disk A  physical_disk B  file_server Files { depends_on = A }',
        '  file_share Home { path = "R:\\Home"  depends_on = Files }  file_share Scans { path = "S:\\Scans"  depends_on = Files } }',
      ],
    }),
    lines: [
      'at 0s fail disk B',
      'expect Scans online',
      'expect Scans serving',
      'expect outage of Scans below 1m',
      'expect Home serving',
      'expect outage of Home below 1m',
    ],
    refuted: ['Scans online', 'Scans serving', 'outage of Scans below 1m'],
  },
  ...[
    ['at 0s stop node HV-02', 'at 0s fail node HV-01'],
    ['at 0s fail node HV-01', 'at 0s stop node HV-02'],
  ].map((lines): Example => {
    return {
      says: `a node that loses power does so before another is stopped at that instant: ${lines.join(', ')}`,
      design: designOf({ version: '2012R2', nodes: 3, groups: [service('S', 'owner = HV-03')] }),
      lines: [...lines, 'expect node HV-02 up at 4s', 'expect node HV-02 down', 'expect cluster running always'],
    };
  }),
  {
    says: 'a node that comes back at the instant at which a majority is declared down has not saved it',
    design: designOf({
      version: '2022',
      nodes: 5,
      quorum: 'model = node_majority',
      groups: [machineGroup({ name: 'V', group: 'owner = HV-05' })],
    }),
    lines: [
      'at 0s fail node HV-01',
      'at 0s fail node HV-02',
      'at 0s fail node HV-03',
      'at 5s repair node HV-01',
      'expect V online at 21s',
      'expect V online',
    ],
    refuted: ['V online at 21s'],
  },
];

describe('worked examples of overlapping events', () => {
  it.each(examples)('$says', (example) => {
    checkExample(example);
  });
});
