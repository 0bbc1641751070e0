import { describe, expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import { causesOfLike, eventsLike, expectEvents } from '../support/events';
import { checkExample, designOf, service, share, type Example } from './membership-support';
import { atOnce, headOf, machineGroup, runOf, withLocalParent } from './support';

const examples: readonly Example[] = [
  {
    says: 'virtual machines go live, one after the other where the release allows one, higher priority first',
    design: designOf({
      version: '2022',
      nodes: 3,
      groups: [
        machineGroup({ name: 'K', group: 'owner = HV-01' }),
        machineGroup({ name: 'L', group: 'owner = HV-01  priority = high' }),
      ],
    }),
    lines: [
      'at 0s drain node HV-01',
      'expect L owned by HV-01 at 49s',
      'expect K owned by HV-01 at 98s',
      'expect L owned by HV-01 at 50s',
      'expect K owned by HV-01 at 99s',
      'expect no outage of K',
      'expect no outage of L',
      'expect node HV-01 paused',
    ],
    refuted: ['L owned by HV-01 at 50s', 'K owned by HV-01 at 99s'],
  },
  {
    says: 'from 2012 to 2019 two go at a time, each at half the speed',
    design: designOf({
      version: '2016',
      nodes: 3,
      groups: ['K', 'L', 'M'].map((name) => machineGroup({ name, group: 'owner = HV-01' })),
    }),
    lines: [
      'at 0s drain node HV-01',
      'expect K owned by HV-01 at 98s',
      'expect L owned by HV-01 at 99s',
      'expect M owned by HV-01 at 99s',
    ],
    refuted: ['L owned by HV-01 at 99s'],
  },
  {
    says: 'where a target dies on the way the virtual machine goes to another node',
    design: designOf({
      version: '2022',
      nodes: 3,
      quorum: share,
      groups: [machineGroup({ name: 'V', group: 'owner = HV-01  preferred_owners = [HV-02, HV-03]' })],
    }),
    lines: ['at 0s drain node HV-01', 'at 20s fail node HV-02', 'expect V online on HV-03', 'expect no outage of V'],
  },
  {
    says: 'a virtual machine that is still arriving live stays where it was, and one that is only paused takes none either',
    design: designOf({
      version: '2022',
      nodes: 2,
      quorum: share,
      groups: [machineGroup({ name: 'V', group: 'owner = HV-02' })],
    }),
    lines: [
      'at 0s move group V to HV-01',
      'at 10s drain node HV-01',
      'at 1h resume node HV-01',
      'at 2h move group V to HV-01',
      'at 7210s pause node HV-01',
      'expect V owned by HV-02 always',
      'expect no outage of V',
    ],
  },
  {
    says: 'a virtual machine that arrives from a node which is drained too goes to a third one',
    design: designOf({ version: '2022', nodes: 3, groups: [machineGroup({ name: 'V', group: 'owner = HV-01' })] }),
    lines: [
      'at 0s drain node HV-01',
      'at 10s drain node HV-02',
      'expect V online on HV-01 at 50s',
      'expect V online on HV-03',
      'expect no outage of V',
    ],
  },
  {
    says: 'a node that dies in the middle of its drain leaves its groups to failover, and stays paused when it is back',
    design: designOf({
      version: '2022',
      nodes: 3,
      quorum: share,
      cluster: atOnce,
      groups: ['K', 'L'].map((name) => machineGroup({ name, group: 'owner = HV-01' })),
    }),
    lines: [
      'at 0s drain node HV-01',
      'at 20s fail node HV-01',
      'expect K online within 2m',
      'expect L online within 2m',
      'at 10m repair node HV-01',
      'expect node HV-01 paused',
    ],
  },
  {
    says: 'a node that is cut off in the middle of its drain is drained no longer, and paused when it is back',
    design: designOf({
      version: '2016',
      nodes: 3,
      groups: ['K', 'L'].map((name) => machineGroup({ name, group: 'owner = HV-01' })),
    }),
    lines: [
      'at 0s drain node HV-01',
      'at 10s isolate node HV-01',
      'at 1m rejoin node HV-01',
      'expect node HV-01 isolated at 21s',
      'expect node HV-01 paused',
      'expect K online on HV-01',
      'expect L online on HV-01',
    ],
  },
  {
    says: 'what no other node can take stays, and runs on',
    design: designOf({
      version: '2022',
      nodes: 2,
      quorum: share,
      groups: [
        machineGroup({ name: 'Big', group: 'owner = HV-01', memory: '24GB' }),
        machineGroup({ name: 'Other', group: 'owner = HV-02', memory: '24GB' }),
      ],
    }),
    lines: ['at 0s drain node HV-01', 'expect Big online on HV-01 always', 'expect no outage of Big'],
  },
  {
    says: 'a group that found no place moves live when memory becomes free during the drain',
    design: designOf({
      version: '2022',
      nodes: 3,
      groups: [
        machineGroup({ name: 'K', group: 'owner = HV-01  priority = high', memory: '8GB' }),
        machineGroup({ name: 'M', group: 'owner = HV-01', memory: '20GB' }),
        machineGroup({ name: 'Full', group: 'owner = HV-02', memory: '29GB' }),
        machineGroup({ name: 'Half', group: 'owner = HV-03', memory: '15GB' }),
      ],
    }),
    lines: [
      'at 0s shutdown node HV-01',
      'at 10s stop virtual_machine Full',
      'expect M online on HV-02',
      'expect no outage of M',
      'expect node HV-01 down',
    ],
  },
  {
    says: 'also when the drain would end at that instant, because the other group cannot leave after all',
    design: [
      designOf({
        version: '2022',
        nodes: 2,
        quorum: share,
        groups: [
          machineGroup({ name: 'K', group: 'owner = HV-01  priority = high', memory: '6GB' }),
          machineGroup({ name: 'M', group: 'owner = HV-01', memory: '18GB' }),
          machineGroup({ name: 'Own', group: 'owner = HV-02', memory: '8GB' }),
        ],
      }).replace('disk "K disk" { storage = SAN', 'disk "K disk" { storage = Old'),
      'storage Old { }',
    ].join('\n'),
    lines: [
      'at 0s drain node HV-01',
      'at 10s disconnect node HV-02 from storage Old',
      'expect K online on HV-01 always',
      'expect M online on HV-02',
      'expect no outage of M',
    ],
  },
  {
    says: 'before 2012 there is none, and pausing moves nothing',
    design: designOf({ version: '2008R2', nodes: 2, groups: [machineGroup({ name: 'V', group: 'owner = HV-01' })] }),
    lines: [
      'at 0s drain node HV-01',
      'expect node HV-01 up within 1s',
      'at 1m pause node HV-01',
      'expect node HV-01 paused',
      'expect V online on HV-01 always',
    ],
  },
  {
    says: 'groups that may fail back do so when the node is resumed, the others stay',
    design: designOf({
      version: '2022',
      nodes: 2,
      quorum: share,
      groups: [
        service('S', 'owner = HV-01  preferred_owners = [HV-01, HV-02]  auto_failback = true'),
        service('T', 'owner = HV-01  preferred_owners = [HV-01, HV-02]'),
      ],
    }),
    lines: [
      'at 0s drain node HV-01',
      'expect S online on HV-02 within 1s',
      'at 1h resume node HV-01',
      'expect S online on HV-01',
      'expect T online on HV-02',
    ],
  },
  {
    says: 'groups go back to a node that is started again before it is down',
    design: designOf({
      version: '2022',
      nodes: 2,
      quorum: share,
      groups: [machineGroup({ name: 'V', group: 'owner = HV-01  preferred_owners = [HV-01]  auto_failback = true' })],
    }),
    lines: [
      'at 0s stop node HV-01',
      'at 10s start node HV-01',
      'expect V online on HV-02 at 2m',
      'expect V online on HV-01',
    ],
  },
  {
    says: '2008 R2: a second live migration between two nodes is refused',
    design: designOf({
      version: '2008R2',
      nodes: 2,
      quorum: share,
      groups: ['K', 'L'].map((name) => machineGroup({ name, group: 'owner = HV-01' })),
    }),
    lines: [
      'at 0s move group K to HV-02',
      'at 10s move group L to HV-02',
      'expect K online on HV-02',
      'expect L online on HV-01',
    ],
  },
  {
    says: 'where it would go live the move is refused, and a drain leaves it: the virtual machine goes on where the parent is',
    design: withLocalParent({ version: '2022', nodes: 2 }),
    lines: [
      'at 0s move group V to HV-02',
      'expect V online on HV-01 at 10m',
      'at 20m drain node HV-01',
      'expect V online on HV-01',
      'expect no outage of V',
    ],
  },
  {
    says: 'a drained virtual machine goes to a node that has its virtual switch, although another ranks higher',
    design: [
      headOf({ version: '2022', nodes: 3 }).replace('node "HV-02" {', 'node "HV-02" { virtual_switches = ["Lab"] '),
      machineGroup({
        name: 'V',
        group: 'owner = HV-01  preferred_owners = [HV-02]',
        machine: 'virtual_switches = ["LAN"] ',
      }),
    ].join('\n'),
    lines: ['at 0s drain node HV-01', 'expect V online on HV-03', 'expect no outage of V'],
  },
];

describe('worked examples of pausing and draining', () => {
  it.each(examples)('$says', (example) => {
    checkExample(example);
  });
});

describe('a node that is drained', () => {
  it('is not reported as drained while a virtual machine is still being saved there', () => {
    const design = designOf({
      version: '2022',
      nodes: 2,
      quorum: share,
      cluster: atOnce,
      groups: [
        machineGroup({ name: 'K', group: 'owner = HV-01  priority = low', memory: '20GB' }),
        machineGroup({ name: 'L', group: 'owner = HV-02  priority = high', memory: '20GB' }),
      ],
    });
    const run = runOf(clusterOf(design), ['0s fail node HV-02', '30s drain node HV-01']);
    const expected = ['resource K, to offline, on HV-01', 'drained, node HV-01'];
    expectEvents(eventsLike(run, ...expected), expected);
  });

  it('takes groups again once it is back, if it is resumed while it is away', () => {
    const design = designOf({ version: '2022', nodes: 3, quorum: share });
    const lines = ['0s pause node HV-03', '10s isolate node HV-03', '1m rejoin node HV-03', '1m resume node HV-03'];
    const { events } = runOf(clusterOf(design), lines);
    expect(events.filter(({ subject, to }) => subject.name === 'HV-03' && to !== undefined).at(-1)?.to).toBe('up');
  });
});

describe('groups that wait for their owners when the cluster forms again', () => {
  it('go elsewhere each for its own reason', () => {
    const groups = [service('S', 'owner = HV-02'), service('T', 'owner = HV-03')];
    const design = designOf({ version: '2022', nodes: 3, quorum: share, groups });
    const { events } = runOf(clusterOf(design), [
      '0s fail node HV-01',
      '0s fail node HV-02',
      '0s fail node HV-03',
      '10m repair node HV-01',
      '11m force quorum on node HV-01',
    ]);
    expectEvents(causesOfLike({ events }, 'placed, on HV-01'), ['group S', 'group T']);
  });
});
