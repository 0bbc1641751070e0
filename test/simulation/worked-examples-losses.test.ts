import { describe, it } from 'vitest';
import { checkExample, designOf, none, onShare, service, share, type Example } from './membership-support';

/** Two sites, whose nodes may miss 20 heartbeats of each other; within a site 10. */
const sites = [
  'cluster "C" { version = "2022"  quorum { model = node_and_file_share_majority  witness = "\\\\DC\\Witness" } }',
  'site "East" { }',
  'site "West" { }',
  'node "E-1" { memory = 32GB  site = East }',
  'node "E-2" { memory = 32GB  site = East }',
  'node "W-1" { memory = 32GB  site = West }',
].join('\n');

/** HV-01 and HV-02 can communicate over two networks, HV-03 with both over one. */
const apart = [
  'cluster "C" { version = "2022"  quorum { model = node_majority } }',
  'network "LAN" { role = cluster_and_client }',
  'network "Heartbeat" { role = cluster }',
  'node "HV-01" { memory = 32GB  networks = ["LAN", "Heartbeat"] }',
  'node "HV-02" { memory = 32GB  networks = ["LAN", "Heartbeat"] }',
  'node "HV-03" { memory = 32GB  networks = ["LAN"] }',
  service('S', 'owner = HV-02'),
].join('\n');

const disks = [
  'storage "SAN" { }',
  'disk "Witness" { storage = SAN }',
  'disk "Volume" { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V" }',
].join('\n');

const quarantine = 'quarantine_threshold = 1  quarantine_duration = 10m';

/** Losses that overlap: each is noticed in its own time, and votes are only adjusted after the last. */
const examples: readonly Example[] = [
  {
    says: 'a node in another site is missed later than one nearby that died after it',
    design: sites,
    lines: ['at 0s fail node W-1', 'at 3s fail node E-2', 'expect cluster running at 19s', 'expect cluster stopped'],
  },
  ...[
    ['fail node HV-01', '1s fail node HV-02', 'stopped'],
    ['fail node HV-01', '19s fail node HV-02', 'stopped'],
    ['isolate node HV-01', '5s isolate node HV-02', 'stopped'],
    ['isolate node HV-01', '9s fail node HV-03', 'stopped'],
    ['fail node HV-01', '30s fail node HV-02', 'running'],
  ].map(([first, second, state]) => ({
    says: `a node that is lost and not missed yet gives the witness no vote: ${first}, ${second}`,
    design: designOf({ version: '2022', nodes: 3, quorum: share }),
    lines: [`at 0s ${first}`, `at ${second}`, `expect cluster ${state} at 1m`],
  })),
  {
    says: 'no role fails over on the vote of a node that has failed and is not missed yet',
    design: designOf({ version: '2022', nodes: 3, quorum: none, groups: [service('S', 'owner = HV-01')] }),
    lines: [
      'at 0s fail node HV-01',
      'at 15s fail node HV-02',
      'expect cluster stopped at 21s',
      'expect S offline at 30s',
    ],
  },
  {
    says: 'votes are adjusted once a node that was not missed yet is back',
    design: designOf({ version: '2022', nodes: 3, quorum: share }),
    lines: [
      'at 0s fail node HV-01',
      'at 15s isolate node HV-02',
      'at 25s rejoin node HV-02',
      'at 5m fail node HV-03',
      'expect cluster running always',
    ],
  },
  {
    says: 'a disk witness that failed as the witness is repaired as a disk',
    design: [
      'cluster "C" { version = "2022"  quorum { witness = Witness } }',
      'storage "SAN" { }',
      'disk "Witness" { storage = SAN }',
      'node "HV-01" { memory = 32GB }',
      'node "HV-02" { memory = 32GB }',
    ].join('\n'),
    lines: [
      'at 0s fail witness',
      'at 10m repair disk Witness',
      'at 20m fail node HV-01',
      'expect cluster running always',
    ],
  },
  {
    says: 'cross_site_threshold decides when a node in another site is missed',
    design: `${sites.replace('version = "2022"', 'version = "2022"  cross_site_threshold = 60')}\n${service('S', 'owner = W-1')}`,
    lines: ['at 0s fail node W-1', 'expect S owned by W-1 at 59s', 'expect S online within 62s'],
  },
  {
    says: 'a node that is back in time is not thrown out for one that died meanwhile',
    design: designOf({ version: '2022', nodes: 3, quorum: none }),
    lines: [
      'at 0s isolate node HV-03',
      'at 5s fail node HV-01',
      'at 8s rejoin node HV-03',
      'expect node HV-03 up always',
      'expect cluster running always',
    ],
  },
  {
    says: 'a node that is being stopped has its vote until it leaves, whichever other one fails meanwhile',
    design: designOf({ version: '2022', nodes: 3, quorum: none, groups: [onShare('V', 'owner = HV-01', '20GB')] }),
    lines: ['at 0s stop node HV-01', 'at 20s fail node HV-02', 'expect cluster running always'],
  },
  {
    says: 'a witness that is lost together with a node is not counted with an earlier loss',
    design: designOf({ version: '2012', nodes: 4, quorum: share }),
    lines: [
      'at 0s fail node HV-04',
      'at 3s fail node HV-03',
      'at 3s fail witness',
      'expect cluster running at 7s',
      'expect cluster stopped',
    ],
  },
  {
    says: 'a node that waits to join does so as soon as the member that was missing is back',
    design: designOf({ version: '2022', nodes: 3, quorum: none }),
    lines: [
      'at 0s stop node HV-03',
      'at 1m fail node HV-02',
      'at 61s start node HV-03',
      'at 62s repair node HV-02',
      'expect node HV-03 up within 1s',
    ],
  },
  {
    says: 'a node that reaches the surviving side stays with it, even if it also reaches another',
    design: designOf({ version: '2022', nodes: 3, quorum: none, groups: [service('S', 'owner = HV-03')] }).replace(
      'node "HV-01" { ',
      'node "HV-01" { node_weight = 0  ',
    ),
    lines: ['at 0s partition [HV-01] from [HV-02]', 'expect S online on HV-03 always'],
  },
  {
    says: 'a node that has lost contact and then its power leaves, not the node that missed it first',
    design: apart,
    lines: [
      'at 0s disconnect node HV-01 from network LAN',
      'at 3s fail node HV-01',
      'expect node HV-03 up always',
      'expect S online on HV-02 always',
    ],
  },
  {
    says: 'of unreachable nodes, the one that has been missed the longest leaves first',
    design: designOf({ version: '2022', nodes: 5, quorum: share }),
    lines: [
      'at 0s isolate node HV-02',
      'at 3s fail node HV-03',
      'expect node HV-02 down at 21s',
      'expect node HV-01 up always',
    ],
  },
  {
    says: 'a node that has lost contact with one after the other leaves, not those that still reach each other',
    design: apart,
    lines: [
      'at 0s disconnect node HV-01 from network LAN',
      'at 3s disconnect node HV-01 from network Heartbeat',
      'expect node HV-01 down at 21s',
      'expect node HV-03 up always',
      'expect S online on HV-02 always',
    ],
  },
  {
    says: 'a group fails over to a node that answers, not to one that is cut off and not missed yet',
    design: designOf({ version: '2022', nodes: 3, quorum: share, groups: [service('S', 'owner = HV-01')] }),
    lines: [
      'at 0s isolate node HV-02',
      'at 2s fail resource S',
      'at 3s fail resource S',
      'expect S online on HV-03 within 1s',
    ],
  },
  {
    says: 'a shared volume is taken over when its node is declared down, by a node that answers',
    design: `${designOf({ version: '2022', nodes: 3, quorum: share })}\n${disks}`,
    lines: [
      'at 0s fail node HV-01',
      'at 3s fail witness',
      'expect Volume owned by HV-01 at 19s',
      'expect Volume owned by HV-02 at 20s',
      'at 1m isolate node HV-03',
      'at 62s disconnect node HV-02 from storage SAN',
      'expect Volume owned by HV-02 at 65s',
    ],
  },
  {
    says: 'a paused node takes no shared volume while another one can',
    design: `${designOf({ version: '2022', nodes: 3, quorum: share })}\n${disks}`,
    lines: ['at 0s pause node HV-02', 'at 1m fail node HV-01', 'expect Volume owned by HV-03'],
  },
  {
    says: 'a cluster forced to run on a node without a vote stays so while the witness alone votes',
    design: designOf({ version: '2022', nodes: 2, quorum: share, groups: [service('S', 'owner = HV-02')] }).replace(
      'node "HV-02" { ',
      'node "HV-02" { node_weight = 0  ',
    ),
    lines: [
      'at 0s fail node HV-01',
      'at 10m force quorum on node HV-02',
      'at 20m fail witness',
      'expect S online on HV-02',
    ],
  },
  {
    says: 'a virtual machine that fails on a quarantined node starts on another one',
    design: designOf({
      version: '2022',
      nodes: 2,
      quorum: share,
      cluster: quarantine,
      groups: [onShare('V', 'owner = HV-01')],
    }),
    lines: [
      'at 0s isolate node HV-01',
      'at 1m rejoin node HV-01',
      'at 65s crash virtual_machine V',
      'expect V online on HV-02 within 1m',
    ],
  },
];

describe('worked examples of losses that overlap', () => {
  it.each(examples)('$says', (example) => {
    checkExample(example);
  });
});
