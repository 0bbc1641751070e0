import { describe, expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import { checkExample, designOf, onShare, share, type Example } from './membership-support';
import { atOnce, headOf, machineGroup, runOf } from './support';

/** High takes the memory of Low when HV-01 has failed; Idle is off. */
const crowded = designOf({
  version: '2022',
  nodes: 2,
  quorum: share,
  groups: [
    onShare('H', 'owner = HV-01  priority = high', '16GB'),
    onShare('L', 'owner = HV-02  priority = low', '20GB'),
    onShare('I', 'owner = HV-01', '20GB').replace('{ memory', '{ state = off  memory'),
  ],
});

const rival = 'anti_affinity_class_names = ["X"]';

/** Groups that wait for memory or for a node, and what ends their waiting earlier. */
const examples: readonly Example[] = [
  {
    says: 'a group does not wait for a preemption when its own node is back and has free memory',
    design: crowded,
    lines: [
      'at 0s fail node HV-01',
      'at 15s repair node HV-01',
      'expect H online on HV-01 within 30s',
      'expect L online',
    ],
  },
  {
    says: 'a group starts when a live migration to the node with enough memory is canceled',
    design: [
      designOf({
        version: '2022',
        nodes: 3,
        cluster: atOnce,
        groups: [
          machineGroup({ name: 'K', group: 'owner = HV-01', memory: '20GB' }),
          machineGroup({ name: 'M', group: 'owner = HV-03', memory: '20GB' }),
        ],
      }).replace('disk "K disk" { storage = SAN', 'disk "K disk" { storage = Old'),
      'storage Old { }',
    ].join('\n'),
    lines: [
      'at 0s move group K to HV-02',
      'at 1s fail node HV-03',
      'at 20s disconnect node HV-02 from storage Old',
      'expect K online on HV-01 always',
      'expect M online on HV-02',
    ],
  },
  {
    says: 'nor does it when its own node has some later, and the other one takes no groups any more',
    design: crowded,
    lines: [
      'at 0s fail node HV-01',
      'at 15s repair node HV-01',
      'at 15s start virtual_machine I',
      'at 20s stop virtual_machine I',
      'at 30s pause node HV-02',
      'expect H online on HV-01 within 30s',
    ],
  },
  {
    says: 'what leaves a node that is being stopped goes to one that was paused for a moment',
    design: designOf({
      version: '2022',
      nodes: 2,
      quorum: share,
      groups: [onShare('V', 'owner = HV-01', '1GB'), onShare('W', 'owner = HV-01', '24GB')],
    }),
    lines: [
      'at 0s stop node HV-01',
      'at 5s pause node HV-02',
      'at 8s resume node HV-02',
      'expect V online on HV-02 within 1m',
    ],
  },
  {
    says: 'a preempted group comes back when the preempting group has moved on',
    design: designOf({
      version: '2022',
      nodes: 3,
      groups: [
        onShare('H', 'owner = HV-01  priority = high', '16GB'),
        onShare('L', 'owner = HV-02  priority = low', '20GB'),
        onShare('M', 'owner = HV-03  priority = medium', '18GB'),
      ],
    }),
    lines: ['at 0s pause node HV-01', 'at 0s fail resource H permanently', 'expect L online_pending on HV-02 at 5m'],
  },
  {
    says: 'no group is preempted for a group whose disk is unavailable everywhere',
    design: [
      headOf({ version: '2022', nodes: 3, quorum: share }),
      machineGroup({ name: 'K', group: 'owner = HV-01  priority = high', memory: '26GB' }),
      machineGroup({ name: 'L', group: 'owner = HV-03  priority = low', memory: '20GB' }),
    ].join('\n'),
    lines: ['at 0s fail disk "K disk"', 'expect no outage of L'],
  },
  {
    says: 'a node that reaches the others again is a member before what is ordered at that instant',
    design: designOf({ version: '2022', nodes: 3, groups: [onShare('V', 'owner = HV-02')] }),
    lines: [
      'at 0s isolate node HV-02',
      'at 15s rejoin node HV-02',
      'at 15s drain node HV-02',
      'expect node HV-02 paused within 1s',
      'expect V online on HV-01',
    ],
  },
  {
    says: 'a preempted group fails back when the preempting group has left',
    design: designOf({
      version: '2022',
      cluster: 'auto_balancer_mode = off',
      nodes: 2,
      quorum: share,
      groups: [
        onShare('L', 'owner = HV-01  priority = low  preferred_owners = [HV-01]  auto_failback = true', '8GB'),
        onShare('M', 'owner = HV-01', '20GB'),
        onShare('N', 'owner = HV-02  preferred_owners = [HV-02]  auto_failback = true', '8GB'),
      ],
    }),
    lines: [
      'at 0s fail node HV-02',
      'at 10m repair node HV-02',
      'expect L owned by HV-02 at 11m',
      'expect L online on HV-01',
    ],
  },
  {
    says: 'a group takes no memory where enforced anti-affinity keeps it from starting',
    design: [
      headOf({ version: '2022', nodes: 4, cluster: 'cluster_enforced_anti_affinity = true' }),
      machineGroup({ name: 'K', machine: 'possible_owners = [HV-01]', memory: '1GB' }),
      machineGroup({ name: 'L', group: rival, machine: 'possible_owners = [HV-01, HV-02]', memory: '1GB' }),
      machineGroup({ name: 'M', group: rival, machine: 'possible_owners = [HV-01, HV-02]', memory: '1GB' }),
      machineGroup({
        name: 'O',
        group: 'owner = HV-02  priority = low',
        machine: 'possible_owners = [HV-02]',
        memory: '29GB',
      }),
    ].join('\n'),
    lines: ['at 0s fail disk "K disk"', 'expect L online', 'expect M online'],
  },
];

describe('more virtual machines than may start at once', () => {
  const low = Array.from({ length: 32 }, (_, index) =>
    onShare(`L${String(index)}`, 'owner = HV-01  priority = low', '512MB'),
  );
  const design = designOf({
    version: '2022',
    nodes: 2,
    quorum: share,
    groups: [...low, onShare('H', 'owner = HV-01  priority = high', '512MB')],
  });

  it.each([
    ['a node that is lost', ['at 0s fail node HV-01']],
    [
      'a power loss of everything',
      ['at 0s fail node HV-01', 'at 0s fail node HV-02', 'at 10m repair node HV-01', 'at 10m repair node HV-02'],
    ],
  ])('2.3, 3.5: start by priority after %s', (_, lines) => {
    const begun = runOf(
      clusterOf(design),
      lines.map((line) => line.replace('at ', '')),
    ).events.filter(({ to, subject }) => to === 'online_pending' && /^[HL]\d*$/.test(subject.name));
    expect(begun[0]?.subject.name).toBe('H');
    expect(begun).toHaveLength(33);
  });
});

describe('groups with more virtual machines than may start at once', () => {
  const group = (name: string, priority: string): string => {
    const machines = Array.from(
      { length: 20 },
      (_, index) =>
        `  virtual_machine "${name}${String(index)}" { memory = 512MB  vhd "C:\\ClusterStorage\\V\\${name}${String(index)}.vhd" }`,
    );
    return [`group "${name}" { owner = HV-01  priority = ${priority}`, ...machines, '}'].join('\n');
  };

  it('2.3: start by priority too', () => {
    const volume =
      'storage "Files" { kind = smb }\ndisk "Volume" { storage = Files  shared_volume = true  volume "C:\\ClusterStorage\\V" }';
    const design = designOf({
      version: '2022',
      nodes: 2,
      quorum: share,
      groups: [volume, group('L', 'low'), group('H', 'high')],
    });
    const { events } = runOf(clusterOf(design), ['0s fail node HV-01']);
    const begun = events
      .filter(({ to, subject }) => to === 'online_pending' && /^[HL]\d+$/.test(subject.name))
      .map(({ subject }) => subject.name.charAt(0));
    expect(begun.join('')).toBe('H'.repeat(20) + 'L'.repeat(20));
  });
});

describe('worked examples of groups that wait no longer than they have to', () => {
  it.each(examples)('$says', (example) => {
    checkExample(example);
  });
});
