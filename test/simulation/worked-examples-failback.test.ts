import { describe, expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import { eventsLike, expectEvents } from '../support/events';
import { checkExample, designOf, service, share, type Example } from './membership-support';
import { atOnce, machineGroup, runOf } from './support';

const home = 'owner = HV-01  preferred_owners = [HV-01]  auto_failback = true';

const second = 'owner = HV-02  preferred_owners = [HV-01, HV-02]  auto_failback = true';

const night = 'failback_window_start = 22  failback_window_end = 4';

/** V prefers HV-01 and goes back at night; W takes the memory there. */
const crowded = designOf({
  version: '2022',
  nodes: 3,
  groups: [
    machineGroup({ name: 'V', group: `${home}  ${night}`, memory: '20GB' }),
    machineGroup({ name: 'W', group: 'owner = HV-03', memory: '20GB' }),
  ],
});

const takeRoom = ['at 9h drain node HV-01', 'at 10h resume node HV-01', 'at 11h move group W to HV-01'];

const two = (...groups: readonly string[]): string => designOf({ version: '2022', nodes: 2, quorum: share, groups });

const apart = 'anti_affinity_class_names = ["X"]';

const rivals = designOf({
  version: '2022',
  nodes: 3,
  cluster: atOnce,
  groups: [
    machineGroup({ name: 'V', group: `${home}  ${apart}` }),
    machineGroup({ name: 'W', group: `${home.replace('owner = HV-01', 'owner = HV-02')}  ${apart}` }),
  ],
});

const examples: readonly Example[] = [
  {
    says: 'a group that found no free memory on its preferred node goes back as soon as there is some, in its window',
    design: crowded,
    lines: [
      ...takeRoom,
      'expect V owned by HV-02 at 23h',
      'at 25h move group W to HV-03',
      'expect V online on HV-01 within 10m',
      'expect no outage of V',
    ],
  },
  {
    says: 'or when the window opens next',
    design: crowded,
    lines: [
      ...takeRoom,
      'at 30h move group W to HV-03',
      'expect V owned by HV-02 at 45h',
      'expect V online on HV-01',
      'expect no outage of V',
    ],
  },
  {
    says: 'a group that waited when its preferred node came back, and found free memory elsewhere, goes back too',
    design: designOf({
      version: '2022',
      nodes: 3,
      quorum: share,
      groups: [
        machineGroup({ name: 'V', group: home, memory: '20GB' }),
        machineGroup({ name: 'W', group: 'owner = HV-02', memory: '21GB' }),
        machineGroup({ name: 'X', group: 'owner = HV-03', memory: '21GB' }),
      ],
    }),
    lines: [
      'at 0s fail node HV-01',
      'at 1m fail node HV-03',
      'at 10m repair node HV-01',
      'expect X online on HV-01 within 1m',
      'at 20m repair node HV-03',
      'expect V online on HV-03 within 1m',
      'at 1h offline group X',
      'expect V online on HV-01',
    ],
  },
  {
    says: 'a node that has its path back is active for what is on that storage',
    design: two(machineGroup({ name: 'V', group: home })),
    lines: [
      'at 0s disconnect node HV-01 from storage SAN',
      'expect V online on HV-02 within 1m',
      'at 1h connect node HV-01 to storage SAN',
      'expect V online on HV-01',
    ],
  },
  {
    says: 'also where the node has come back without it',
    design: two(machineGroup({ name: 'V', group: home })),
    lines: [
      'at 0s fail node HV-01',
      'at 5m disconnect node HV-01 from storage SAN',
      'at 10m repair node HV-01',
      'expect V owned by HV-02 at 50m',
      'at 1h connect node HV-01 to storage SAN',
      'expect V online on HV-01',
    ],
  },
  {
    says: 'what has not begun by the end of the window waits for the next',
    design: two(
      ...['V', 'W'].map((name) =>
        machineGroup({ name, group: `${home}  failback_window_start = 22  failback_window_end = 23`, memory: '9GB' }),
      ),
    ),
    lines: [
      'at 9h drain node HV-01',
      'at 1379m resume node HV-01',
      'expect V online on HV-01 at 1390m',
      'expect W owned by HV-02 at 45h',
      'expect W online on HV-01',
    ],
  },
  {
    says: 'of two groups of a class that prefer one node only the first goes back while others are free',
    design: rivals,
    lines: [
      'at 0s fail node HV-01',
      'expect V online on HV-03 within 1m',
      'at 10m repair node HV-01',
      'expect V online on HV-01 within 2m',
      'expect W owned by HV-02 always',
    ],
  },
  {
    says: 'where it shares its node anyway it goes back though another of its class is there',
    design: two(
      machineGroup({ name: 'V', group: `${home}  ${night}  ${apart}` }),
      machineGroup({ name: 'W', group: `owner = HV-02  ${apart}` }),
      machineGroup({ name: 'X', group: `owner = HV-02  ${apart}` }),
    ),
    lines: [
      'at 9h drain node HV-01',
      'at 10h resume node HV-01',
      'at 11h move group X to HV-01',
      'expect V owned by HV-02 at 21h',
      'expect V online on HV-01',
    ],
  },
  {
    says: 'a group goes back to its second preferred owner while the first has no free memory, and later to that one',
    design: designOf({
      version: '2022',
      nodes: 3,
      cluster: atOnce,
      groups: [
        machineGroup({ name: 'V', group: second, memory: '20GB' }),
        machineGroup({ name: 'W', group: 'owner = HV-01', memory: '20GB' }),
      ],
    }),
    lines: [
      'at 0s fail node HV-02',
      'expect V online on HV-03 within 2m',
      'at 10m repair node HV-02',
      'expect V online on HV-02 within 10m',
      'at 1h move group W to HV-03',
      'expect V online on HV-01 within 20m',
    ],
  },
  {
    says: 'a group goes back to its second preferred owner where one of its class is on the first',
    design: designOf({
      version: '2008R2',
      nodes: 3,
      groups: [service('V', `${second}  ${apart}`), service('W', `owner = HV-01  ${apart}`)],
    }),
    lines: [
      'at 0s fail node HV-02',
      'at 10m repair node HV-02',
      'expect V owned by HV-03 at 9m',
      'expect V online on HV-02',
    ],
  },
  {
    says: 'a node that is back but still paused sends no group anywhere, also not to another preferred owner',
    design: designOf({
      version: '2019',
      nodes: 3,
      groups: [service('S', 'owner = HV-01  preferred_owners = [HV-01, HV-02]  auto_failback = true')],
    }),
    lines: [
      'at 0s pause node HV-01',
      'at 1m move group S to HV-03',
      'at 10m stop node HV-01',
      'at 15m start node HV-01',
      'expect S owned by HV-03 at 19m',
      'at 20m resume node HV-01',
      'expect S online on HV-01',
    ],
  },
  {
    says: 'a virtual machine on a file share goes back when its preferred node reaches the share again',
    design: String.raw`cluster PROD { version = "2012R2"  quorum { witness = "\\FS\witness" } }
node A { memory = 64GB }
node B { memory = 64GB }
storage NAS { kind = smb }
disk VMs { storage = NAS  size = 2TB  volume "\\NAS\VMs" }
group SQL {
  owner = A  preferred_owners = [A, B]  auto_failback = true
  virtual_machine SQL { memory = 16GB  vhd "\\NAS\VMs\SQL.vhdx" }
}`,
    lines: [
      'at 0s disconnect node A from storage NAS',
      'expect SQL online on B at 59m',
      'at 1h connect node A to storage NAS',
      'expect SQL online on A within 10m',
    ],
  },
];

describe('worked examples of failback', () => {
  it.each(examples)('$says', (example) => {
    checkExample(example);
  });
});

describe('a group that cannot go back', () => {
  it('says so once, and does not keep the run from ending', () => {
    const lines = ['9h drain node HV-01', '10h resume node HV-01', '11h move group W to HV-01'];
    const moves = [24, 48, 72].map((hour) => `${String(hour)}h crash virtual_machine W`);
    const { events, end_ms } = runOf(clusterOf(crowded), [...lines, ...moves]);
    expectEvents(eventsLike({ events }, 'not_placed, group V', 'refused, group V'), ['not_placed']);
    expect(end_ms).toBeLessThan(73 * 3_600_000);
  });
});
