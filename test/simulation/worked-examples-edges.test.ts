import { describe, it } from 'vitest';
import { guestDesign } from './guests-support';
import { checkExample, designOf, none, service, share, type Example } from './membership-support';
import { headOf, machineGroup } from './support';

const volumes = [1, 2, 3, 4].map(
  (number) =>
    `disk "CSV${number}" { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V${number}" { } }`,
);

const onDiskAlone = designOf({
  version: '2012R2',
  nodes: 3,
  quorum: 'model = disk_only  witness = Witness',
  groups: [service('S', 'owner = HV-02')],
});

const lostThree = ['HV-01', 'HV-02', 'HV-03'].map((node) => `at 0s fail node ${node}`);

const home = 'owner = HV-01  preferred_owners = [HV-01, HV-02]  auto_failback = true';

const examples: readonly Example[] = [
  {
    says: 'a group that failed elsewhere goes back to its preferred owner like any other',
    design: [
      headOf({ nodes: 2 }),
      machineGroup({ name: 'V', group: home, memory: '20GB' }),
      machineGroup({ name: 'W', group: 'owner = HV-02', memory: '20GB' }),
    ].join('\n'),
    lines: [
      'at 0s fail node HV-01',
      'expect V failed at 9m',
      'at 10m repair node HV-01',
      'expect V online on HV-01 within 1m',
    ],
  },
  {
    says: '2012 R2 without clustered virtual machines misses five heartbeats',
    design: designOf({ version: '2012R2', nodes: 3, groups: [service('S', 'owner = HV-01')] }),
    lines: ['at 0s fail node HV-01', 'expect S offline at 4999ms', 'expect S online within 5s'],
  },
  {
    says: '2012 R2 with a clustered virtual machine misses ten',
    design: designOf({
      version: '2012R2',
      nodes: 3,
      groups: [service('S', 'owner = HV-01'), machineGroup({ name: 'V', group: 'owner = HV-02' })],
    }),
    lines: ['at 0s fail node HV-01', 'expect S offline at 9999ms', 'expect S online within 10s'],
  },
  {
    says: 'what the design says itself counts on 2012 R2, even if it is the default of later releases',
    design: designOf({
      version: '2012R2',
      nodes: 3,
      cluster: 'same_subnet_threshold = 10',
      groups: [service('S', 'owner = HV-01')],
    }),
    lines: ['at 0s fail node HV-01', 'expect S offline at 9999ms', 'expect S online within 10s'],
  },
  {
    says: 'a guest cluster of 2012 R2 clusters no virtual machines: five heartbeats, unless it says otherwise',
    design: guestDesign({ version: '2012R2', hosts: [1, 2, 3] }),
    lines: ['at 0s crash virtual_machine A', 'expect Svc offline at 4s', 'expect Svc online on B within 7s'],
  },
  {
    says: 'a guest cluster of 2012 R2 that names a threshold has it',
    design: guestDesign({ version: '2012R2', hosts: [1, 2, 3], guest: 'same_subnet_threshold = 10' }),
    lines: ['at 0s crash virtual_machine A', 'expect Svc offline at 9s', 'expect Svc online on B within 12s'],
  },
  {
    says: 'a node that does not see the disk is no member, and joins when it does',
    design: onDiskAlone,
    lines: [
      'at 0s disconnect node HV-02 from storage SAN',
      'expect node HV-02 down within 0s',
      'expect S online on HV-01 within 0s',
      'expect cluster running always',
      'at 1m start node HV-02',
      'expect node HV-02 down at 2m',
      'at 3m connect node HV-02 to storage SAN',
      'expect node HV-02 up within 0s',
    ],
  },
  {
    says: 'without the disk there is no cluster, unless it is forced to run',
    design: onDiskAlone,
    lines: [
      'at 0s fail disk Witness',
      'expect cluster stopped within 0s',
      'at 1m force quorum on node HV-02',
      'expect cluster running',
      'expect node HV-01 up',
    ],
  },
  {
    says: 'a forced cluster takes no vote away: it outlives a node that would have held the only one',
    design: designOf({ version: '2012R2', nodes: 5, groups: [service('S', 'owner = HV-05')] }),
    lines: [
      ...lostThree,
      'at 2m force quorum on node HV-04',
      'expect S online on HV-05 within 1s',
      'at 3m fail node HV-04',
      'expect cluster running always',
      'expect S online on HV-05 always',
    ],
  },
  {
    says: 'with a majority of all votes back the forced state is over, and the cluster stops again without one',
    design: designOf({ version: '2012R2', nodes: 5 }),
    lines: [
      ...lostThree,
      'at 1m force quorum on node HV-04',
      'at 2m repair node HV-01',
      'expect cluster running at 3m',
      'at 4m fail node HV-01',
      'at 4m fail node HV-05',
      'expect cluster stopped within 5s',
    ],
  },
  {
    says: 'from 2012 R2 on shared volumes are spread over the nodes, and again when one is lost or back',
    design: designOf({ version: '2012R2', nodes: 3, groups: volumes }),
    lines: [
      'at 0s fail node HV-02',
      'expect CSV1 owned by HV-01 always',
      'expect CSV2 owned by HV-02 within 0s',
      'expect CSV3 owned by HV-03 always',
      'expect CSV2 owned by HV-03 at 1m',
      'expect CSV4 owned by HV-01 at 1m',
      'at 2m fail node HV-03',
      'expect CSV2 owned by HV-01 within 10s',
      'at 4m repair node HV-02',
      'expect CSV1 owned by HV-02 within 0s',
      'expect CSV2 owned by HV-02 within 0s',
    ],
    refuted: ['CSV1 owned by HV-01 always', 'CSV3 owned by HV-03 always'],
  },
  {
    says: 'before, one node may hold them all',
    design: designOf({ version: '2012', nodes: 3, groups: volumes }),
    lines: ['at 0s fail node HV-01', 'expect CSV1 owned by HV-02 within 5s', 'expect CSV4 owned by HV-02 within 5s'],
  },
  {
    says: 'a live migration to a node without free memory fails, and the virtual machine goes on where it is',
    design: [
      headOf({ version: '2008R2', nodes: 3, quorum: none }),
      machineGroup({ name: 'V', group: 'owner = HV-01', memory: '20GB' }),
      machineGroup({ name: 'W', group: 'owner = HV-02', memory: '20GB' }),
    ].join('\n'),
    lines: [
      'at 0s move group V to HV-02 live',
      'expect V online on HV-01 at 10m',
      'at 10m move group V to HV-03 live',
      'expect V online on HV-03 within 5m',
      'expect no outage of V',
    ],
  },
  {
    says: 'a virtual machine that fails ends its live migration, and its restart policy acts where it is',
    design: designOf({ version: '2022', nodes: 3, groups: [machineGroup({ name: 'V', group: 'owner = HV-01' })] }),
    lines: [
      'at 0s move group V to HV-02 live',
      'at 10s crash virtual_machine V',
      'expect V online on HV-01 within 21s',
      'expect V owned by HV-01 always',
    ],
  },
  {
    says: 'a witness that fails with the last node but one is part of one loss',
    design: designOf({ version: '2022', nodes: 2, quorum: share }),
    lines: ['at 0s fail node HV-02', 'at 0s fail witness', 'expect cluster stopped'],
  },
];

describe('worked examples at the edges of the rules', () => {
  it.each(examples)('$says', (example) => {
    checkExample(example);
  });
});
