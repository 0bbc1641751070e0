import { describe, expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import { eventsLike, expectEvents } from '../support/events';
import { checkExample, type Example } from './membership-support';
import { headOf, machineGroup, runOf } from './support';

/** A client network for each site, each with a virtual switch of the same name; V and W are on the first node. */
const siteSwitches = [
  headOf({
    version: '2022',
    nodes: 4,
    each: ['East, Ring]', 'East, Ring]', 'West, Ring]', 'West, Ring]'].map((own) => `networks = [${own}`),
  }),
  ...['East', 'West'].map((name) => `network ${name} { virtual_switches = ["Production"] }`),
  'network Ring { role = cluster }',
  machineGroup({ name: 'V', group: 'owner = HV-01', machine: 'virtual_switches = ["Production"]' }),
].join('\n');

interface Plan {
  readonly version?: string;
  readonly nodes?: number;
  readonly machine?: string;
  readonly group?: string;
}

/** Virtual machines V and W on the first node; V is on virtual switch Production, which is on network LAN. */
function designOf({ version = '2019', nodes = 3, machine = '', group = '' }: Plan = {}): string {
  return [
    headOf({ version, nodes }),
    'network LAN { virtual_switches = ["Production"] }',
    'network Ring { role = cluster }',
    machineGroup({
      name: 'V',
      group: `owner = HV-01 ${group}`,
      machine: `virtual_switches = ["production"] ${machine}`,
    }),
    machineGroup({ name: 'W', group: 'owner = HV-01' }),
  ].join('\n');
}

const localMachine = 'virtual_machine V { host = HV-01  memory = 1GB  virtual_switches = ["production"] }';

const disconnect = 'at 1m disconnect node HV-01 from network LAN';

const examples: readonly Example[] = [
  {
    id: 'protected network',
    says: 'a virtual machine moves live to a node that has its network; others stay',
    design: designOf(),
    lines: [
      disconnect,
      'expect V online on HV-02 within 2m',
      'expect outage of V below 50s',
      'expect W online on HV-01 always',
    ],
  },
  {
    id: 'protected network',
    says: 'clients do not need a network for backups: they reach the virtual machine while it moves',
    design: `${designOf().replace('"production"', '"production", "Backup"')}\nnetwork Night { role = none  virtual_switches = ["Backup"] }`,
    lines: [
      'at 1m disconnect node HV-01 from network Night',
      'expect V online on HV-02 within 2m',
      'expect no outage of V',
    ],
  },
  {
    id: 'protected network',
    says: 'virtual switches of the same name can be on another network in each site',
    design: siteSwitches,
    lines: ['at 1m disconnect node HV-01 from network East', 'expect V online on HV-02 within 2m'],
  },
  ...[
    ['drain', '110s'],
    ['fail', '321s'],
  ].map(([verb = '', moved = '']): Example => ({
    id: 'protected network',
    says: `after ${verb} node, it goes to a node that has the network`,
    design: designOf({ version: '2022' }),
    lines: [
      'at 0s disconnect node HV-02 from network LAN',
      `at 1m ${verb} node HV-01`,
      `expect V owned by HV-03 at ${moved}`,
    ],
  })),
  {
    id: 'protected network',
    says: 'it passes over a node that has lost the network, too',
    design: designOf(),
    lines: [
      'at 0s disconnect node HV-02 from network LAN',
      disconnect,
      'expect V online on HV-03 within 2m',
      'expect outage of V below 50s',
    ],
  },
  {
    id: 'protected network',
    says: 'it stays where no node has the network, and leaves when one has it again',
    design: designOf({ nodes: 2 }),
    lines: [
      'at 1m fail network LAN',
      'expect V online on HV-01 at 10m',
      'at 10m disconnect node HV-01 from network LAN',
      'at 20m repair network LAN',
      'expect V online on HV-02 within 2m',
      'expect outage of V below 20m',
      'expect V serving at 30s',
      'expect V serving at 10m',
      'expect V serving',
    ],
    refuted: ['V serving at 10m'],
  },
  {
    id: 'protected network',
    says: 'it leaves as soon as a node with the network has enough memory',
    design: [designOf({ nodes: 2 }), machineGroup({ name: 'Big', group: 'owner = HV-02', memory: '28GB' })].join('\n'),
    lines: [
      disconnect,
      'expect V serving at 9m',
      'at 10m offline group Big',
      'expect V serving within 20m',
      'expect V online on HV-02',
    ],
    refuted: ['V serving at 9m'],
  },
  {
    id: 'protected network',
    says: 'it waits for memory like others after its node has failed',
    design: [designOf({ nodes: 2 }), machineGroup({ name: 'Big', group: 'owner = HV-02', memory: '28GB' })].join('\n'),
    lines: [
      disconnect,
      'at 5m fail node HV-01',
      'at 20m offline group Big',
      'expect W online on HV-02 within 20m',
      'expect V online on HV-02 within 20m',
    ],
  },
  {
    id: 'protected network',
    says: 'it also leaves later because of a network that clients do not need',
    design: [
      designOf({ nodes: 2 }).replace('"production"', '"production", "Backup"'),
      'network Night { role = none  virtual_switches = ["Backup"] }',
      machineGroup({ name: 'Big', group: 'owner = HV-02', memory: '28GB' }),
    ].join('\n'),
    lines: [
      'at 1m disconnect node HV-01 from network Night',
      'expect V online on HV-01 at 9m',
      'at 10m offline group Big',
      'expect V online on HV-02 within 20m',
      'expect no outage of V',
    ],
  },
  {
    id: 'protected network',
    says: 'it leaves before a group of lower priority takes the memory',
    design: [
      headOf({ version: '2019', nodes: 3 }),
      'network LAN { virtual_switches = ["Production"] }',
      'network Ring { role = cluster }',
      ...['V high', 'X medium', 'Low low'].map((words, index) => {
        const [name = '', priority = ''] = words.split(' ');
        const group = `owner = HV-0${String(index + 1)}  priority = ${priority}`;
        return machineGroup({ name, group, memory: '20GB', machine: 'virtual_switches = ["Production"]' });
      }),
    ].join('\n'),
    lines: [
      disconnect,
      'at 10m shutdown node HV-03',
      'at 20m start node HV-03',
      'expect V online on HV-03',
      'expect X online on HV-02 always',
    ],
  },
  ...(
    [
      ['is not protected', designOf({ machine: 'protected_network = false' })],
      ['runs on Windows Server 2012', designOf({ version: '2012' })],
      ['is not clustered', designOf().replace(/group "V" \{[^]*?\n\}/, localMachine)],
    ] as const
  ).map(([which, design]): Example => ({
    id: 'cut off',
    says: `clients cannot reach a virtual machine that ${which} until its network is back; neither can they reach its workload`,
    design: design.replace(
      'virtual_switches = ["production"]',
      'virtual_switches = ["production"]  workload Shop { online_time = 1m }',
    ),
    lines: [
      disconnect,
      'expect V online always',
      'expect V serving at 5m',
      'expect Shop serving at 5m',
      'at 6m fail workload Shop',
      'at 7m repair workload Shop',
      'expect Shop serving at 8m',
      'at 10m connect node HV-01 to network LAN',
      'expect V serving within 0s',
      'expect Shop serving within 0s',
      'expect outage of V below 541s',
    ],
    refuted: ['V serving at 5m', 'Shop serving at 5m', 'Shop serving at 8m'],
  })),
  {
    id: 'protected network',
    says: 'it does not fail back to a node that is back without the network',
    design: designOf({ nodes: 3, group: 'preferred_owners = [HV-01]  auto_failback = true' }),
    lines: [
      'at 0s disconnect node HV-01 from network LAN',
      'at 1m restart node HV-01',
      'expect V online on HV-02 at 10m',
      'expect V online on HV-02 at 20m',
      'expect V online on HV-02',
    ],
  },
  {
    id: 'protected network',
    says: 'it fails back when the node has the network again',
    design: designOf({ nodes: 3, group: 'preferred_owners = [HV-01]  auto_failback = true' }),
    lines: [
      'at 0s disconnect node HV-01 from network LAN',
      'at 1m restart node HV-01',
      'expect V online on HV-02 at 10m',
      'at 20m connect node HV-01 to network LAN',
      'expect V online on HV-01 within 2m',
    ],
  },
  {
    id: 'protected network',
    says: 'it also fails back when it has left because of the network alone',
    design: designOf({ nodes: 3, group: 'preferred_owners = [HV-01]  auto_failback = true' }),
    lines: [
      disconnect,
      'expect V online on HV-02 at 10m',
      'at 10m connect node HV-01 to network LAN',
      'expect V online on HV-01 within 2m',
    ],
  },
  {
    id: 'protected network',
    says: 'a node cannot lose a network that it never had',
    design: siteSwitches
      .replace('network West { virtual_switches = ["Production"] }', 'network West { }')
      .replace('owner = HV-01', 'owner = HV-03'),
    lines: ['at 1m disconnect node HV-02 from network Ring', 'expect V online on HV-03 always'],
  },
  {
    id: 'protected network',
    says: 'it leaves when a node with the network is back in service',
    design: designOf({ nodes: 2 }),
    lines: [
      'at 0s fail node HV-02',
      disconnect,
      'expect V online on HV-01 at 10m',
      'at 10m repair node HV-02',
      'expect V online on HV-02 within 2m',
    ],
  },
  {
    id: 'protected network',
    says: 'after a failover to a node without the network it moves on',
    design: designOf({ nodes: 3, group: 'preferred_owners = [HV-01, HV-02]' }),
    lines: [
      'at 0s disconnect node HV-02 from network LAN',
      'at 1m stop node HV-01',
      'expect V online on HV-03 within 10m',
    ],
  },
  ...(
    [
      ['not if the network is not protected', { machine: 'protected_network = false' }],
      ['not before Windows Server 2012 R2', { version: '2012' }],
    ] as const
  ).map(([says, plan]): Example => ({
    id: 'protected network',
    says,
    design: designOf(plan),
    lines: [disconnect, 'expect V online on HV-01 always'],
  })),
  {
    id: 'protected network',
    says: 'it does not return after a drain to a node that has lost the network in the meantime',
    design: designOf(),
    lines: [
      'at 0s drain node HV-01',
      'at 10m disconnect node HV-01 from network LAN',
      'at 20m resume node HV-01 failback',
      'expect W online on HV-01 within 2m',
      'expect V online on HV-02',
      'expect no outage of V',
    ],
  },
  ...['disconnect node HV-01 from network LAN', 'drain node HV-01'].map((action): Example => ({
    id: 'protected network',
    says: `a queued migration after ${action} finds another target if its own loses the network`,
    design: [
      designOf({ version: '2022' }),
      ...['X', 'Y'].map((name) =>
        machineGroup({ name, group: 'owner = HV-01', machine: 'virtual_switches = ["Production"]' }),
      ),
    ].join('\n'),
    lines: [`at 0s ${action}`, 'at 10s disconnect node HV-02 from network LAN', 'expect Y online on HV-03'],
  })),
  {
    id: 'isolation',
    says: 'an isolated node keeps its virtual machines until its resiliency period ends',
    design: designOf(),
    lines: ['at 1m isolate node HV-01', 'expect V owned by HV-01 at 4m', 'expect V online on HV-02 within 6m'],
  },
];

describe('virtual machines whose node loses their network', () => {
  it.each(examples)('$id: $says', checkExample);

  it('are reported once if they cannot leave it', () => {
    const run = runOf(clusterOf(designOf({ nodes: 2 })), ['1m fail network LAN']);
    expectEvents(eventsLike(run, 'cut_off, group V, rule leaves-lost-network'), ['60s, on HV-01']);
  });

  it('do not fail back to a node without it, which is reported once', () => {
    const design = designOf({ group: 'preferred_owners = [HV-01]  auto_failback = true' });
    const run = runOf(clusterOf(design), [
      '0s drain node HV-01',
      '10m disconnect node HV-01 from network LAN',
      '20m resume node HV-01 failback',
    ]);
    expectEvents(eventsLike(run, 'refused', 'not_placed'), ['group V: does not fail back: HV-01 has lost network LAN']);
  });

  it('are cut off only as long as they run', () => {
    const reasonsAfter = (action: string): readonly unknown[] =>
      runOf(clusterOf(designOf({ nodes: 2 })), ['0s fail network LAN', action]).outages.map(({ reason }) => reason);
    expect(reasonsAfter('5m repair network LAN')).toEqual(['cut_off']);
    expect(reasonsAfter('5m offline group V')).toEqual([undefined]);
  });

  it('cancel queued migrations when the network is back', () => {
    const design = [
      designOf({ version: '2022' }),
      machineGroup({ name: 'X', group: 'owner = HV-01', machine: 'virtual_switches = ["Production"]' }),
    ].join('\n');
    const run = runOf(clusterOf(design), [
      '0s disconnect node HV-01 from network LAN',
      '10s connect node HV-01 to network LAN',
    ]);
    expectEvents(run.events, [
      '0s, action',
      '0s, network LAN, to partitioned',
      '0s, placed, group V, on HV-02, rule leaves-lost-network: HV-01 has lost network LAN',
      '0s, migration_started, group V, target HV-02, duration_ms 49152',
      '0s, placed, group X, on HV-03, rule leaves-lost-network',
      '0s, migration_queued, group X: to HV-03 is queued',
      '10s, action',
      '10s, network LAN, to up',
      '10s, migration_canceled, group X: network LAN is available again; X keeps running',
      '10s, reachable, group V: Clients can reach V again: HV-01 has the network',
      '10s, reachable, group X',
      '49.152s, owner_changed, group V, on HV-02',
      '49.152s, owner_changed, disk V disk, on HV-02',
      '49.152s, migrated, resource V, on HV-02',
    ]);
    expect(run.events.map(({ cause }) => cause)).toEqual([null, 1, 2, 3, 2, 5, null, 7, 8, 8, 8, 4, 12, 12]);
  });
});
