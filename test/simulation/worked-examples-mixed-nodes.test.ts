import { describe, expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import { checkExample, service, type Example } from './membership-support';
import { machineGroup, nodeName, runOf } from './support';

interface Unlike {
  readonly version: string;
  /** The attributes of each node besides its memory. */
  readonly nodes: readonly string[];
  readonly quorum?: string;
  readonly groups?: readonly string[];
}

/** A cluster in which each node is declared on its own. */
function unlike({ version, nodes, quorum = 'model = node_majority', groups = [] }: Unlike): string {
  return [
    `cluster "C" { version = "${version}"  quorum { ${quorum} } }`,
    'storage "SAN" { }',
    ...nodes.map((said, index) => `node "${nodeName(index + 1)}" { memory = 32GB  ${said} }`),
    ...groups,
  ].join('\n');
}

const diskForTwo = [
  'storage "Old" { nodes = [HV-01, HV-02] }',
  'disk "Quorum" { storage = Old }',
  service('S', 'owner = HV-03'),
];

const onDiskAlone = unlike({
  version: '2008',
  nodes: ['', '', ''],
  quorum: 'model = disk_only  witness = Quorum',
  groups: diskForTwo,
});

const twoDown = unlike({ version: '2008', nodes: ['state = down', 'state = down', ''], groups: [service('S', '')] });

const spare = 'node_weight = 0';
const mainAndSpare = unlike({ version: '2012R2', nodes: ['', '', '', spare, spare], groups: [service('S', '')] });
const mainLost = ['at 0s fail node HV-01', 'at 0s fail node HV-02', 'at 0s fail node HV-03'];

const makes = unlike({
  version: '2022',
  nodes: ['processor_vendor = intel', 'processor_vendor = amd', 'processor_vendor = intel'],
  groups: [
    machineGroup({ name: 'V', group: 'owner = HV-01' }),
    machineGroup({ name: 'W', group: 'owner = HV-03', memory: '8GB' }),
  ],
});

const east = 'site = East';
const sites = unlike({
  version: '2022',
  nodes: [east, 'site = West', east],
  groups: ['site "East" { }', 'site "West" { }', service('S', 'owner = HV-01')],
});

const preferring = 'preferred_owners = [HV-03, HV-02]  preferred_site = East';
const away = unlike({
  version: '2022',
  nodes: [east, 'site = West', 'site = West  state = down'],
  groups: ['site "East" { }', 'site "West" { }', service('S', preferring)],
});

const examples: readonly Example[] = [
  {
    says: 'a node that has never seen the disk is no member from the start',
    design: onDiskAlone,
    lines: ['at 1s pause node HV-01', 'expect node HV-03 down at 0s', 'expect cluster running always'],
  },
  {
    says: 'the last node with a vote is not stopped while others run without one',
    design: unlike({ version: '2012R2', nodes: ['', spare, spare], groups: [service('S', 'owner = HV-01')] }),
    lines: ['at 0s stop node HV-01', 'expect node HV-01 up always', 'expect S online on HV-01 always'],
  },
  {
    says: 'nor with a witness, which is no majority alone',
    design: unlike({
      version: '2012R2',
      nodes: ['', spare, spare],
      quorum: 'model = node_and_file_share_majority  witness = "\\\\DC\\W"',
    }),
    lines: ['at 0s stop node HV-01', 'expect node HV-01 up always', 'expect cluster running always'],
  },
  {
    says: 'a cluster forced to run on nodes without weight has a majority when most nodes are back',
    design: mainAndSpare,
    lines: [
      ...mainLost,
      'expect cluster stopped at 30s',
      'at 1m force quorum on node HV-04',
      'expect cluster running within 0s',
      'at 2m fail node HV-05',
      'expect cluster running at 3m',
      'at 4m repair node HV-05',
      'at 5m repair node HV-01',
      'expect cluster running at 6m',
      'at 7m fail node HV-01',
      'expect cluster stopped within 5s',
    ],
  },
  {
    says: 'a group that had to wait for a node goes to the site of its failed owner, as it would have at once',
    design: sites,
    lines: [
      'at 0s pause node HV-02',
      'at 0s pause node HV-03',
      'at 1m fail node HV-01',
      'at 10m resume node HV-02',
      'at 10m resume node HV-03',
      'expect S online on HV-03',
    ],
  },
  {
    says: 'a group without an owner begins on its first preferred owner that can take it, whatever site it prefers',
    design: away,
    lines: ['at 0s resume node HV-02', 'expect S online on HV-02 always'],
  },
  {
    says: 'a virtual machine leaves for a node of the same make, though another has more memory',
    design: makes,
    lines: ['at 0s drain node HV-01', 'expect V online on HV-03', 'expect no outage of V'],
  },
  {
    says: 'a virtual machine for which only nodes of another make are left stays where it is, and runs on',
    design: makes,
    lines: ['at 0s fail node HV-03', 'at 1h drain node HV-01', 'expect V online on HV-01', 'expect no outage of V'],
  },
  {
    says: 'and so it does when its node is quarantined',
    design: makes,
    lines: [
      ...[0, 2, 4].flatMap((time) => [
        `at ${String(time)}m isolate node HV-01`,
        `at ${String(time + 1)}m rejoin node HV-01`,
      ]),
      'expect node HV-01 quarantined within 0s',
      'expect V online on HV-03 within 2m',
    ],
  },
];

describe('worked examples of nodes that are unlike each other', () => {
  it.each(examples)('$says', (example) => {
    checkExample(example);
  });
});

describe('events at 0 ms for running nodes that are not members', () => {
  it.each([
    [
      'they do not see the disk',
      onDiskAlone,
      'HV-03 is not a cluster member: it cannot access disk witness Quorum, which has the only vote',
    ],
    ['they have no quorum', twoDown, 'The cluster is not running: 1 of 3 votes are present, but 2 are needed'],
  ])('%s', (_, design, text) => {
    const [first] = runOf(clusterOf(design), ['1s pause node HV-01']).events;
    expect(first).toMatchObject({ time_ms: 0, cause: null, text });
  });
});
