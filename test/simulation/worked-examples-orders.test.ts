import { describe, expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import { eventsLike, expectEvents, expectInOrder } from '../support/events';
import { checkExample, designOf, service, share, type Example } from './membership-support';
import { machineGroup, runOf } from './support';

/** A group that does not fail over by itself. */
const stranded = designOf({
  version: '2022',
  nodes: 3,
  groups: [service('S', 'owner = HV-01  failover_threshold = 0')],
});

const examples: readonly Example[] = [
  {
    says: 'a group whose node is dead is moved to a node that can take it, whatever its threshold',
    design: stranded,
    lines: [
      'at 0s fail node HV-01',
      'expect S failed at 9m',
      'at 10m move group S to HV-02',
      'expect S online on HV-02 within 1s',
    ],
  },
  {
    says: 'not before the others declare the node down',
    design: stranded,
    lines: ['at 0s fail node HV-01', 'at 5s move group S to HV-02', 'expect S owned by HV-01 always'],
  },
  {
    says: 'nor while it goes on unmonitored on an isolated node',
    design: designOf({ version: '2022', nodes: 3, groups: [machineGroup({ name: 'V', group: 'owner = HV-01' })] }),
    lines: [
      'at 0s isolate node HV-01',
      'at 1m move group V to HV-03',
      'expect V owned by HV-01 at 2m',
      'at 3m rejoin node HV-01',
      'expect V online on HV-01',
    ],
  },
  {
    says: 'what was offline by order stays so on its new owner',
    design: stranded,
    lines: [
      'at 0s fail node HV-01',
      'at 1m offline group S',
      'at 2m move group S to HV-02',
      'expect S owned by HV-02 within 0s',
      'expect S offline at 3m',
      'at 4m online group S',
      'expect S online on HV-02',
    ],
  },
  {
    says: 'a virtual machine that is taken offline at the same instant does not move live: it is offline on its new owner',
    design: designOf({ version: '2022', nodes: 3, groups: [machineGroup({ name: 'V', group: 'owner = HV-01' })] }),
    lines: ['at 0s offline group V', 'at 0s move group V to HV-02', 'expect V owned by HV-02', 'expect V offline'],
  },
  {
    says: 'a group that is brought online and whose node is dead looks for another one',
    design: stranded,
    lines: ['at 0s fail node HV-01', 'at 10m online group S', 'expect S online within 1s'],
  },
];

describe('a live migration that is refused', () => {
  it.each([
    [
      'a resource would be interrupted',
      '2022',
      'ip_address I',
      '0s pause node HV-03',
      'only virtual machines and their disks can be live migrated, and I would be',
    ],
    ['no machine runs', '2022', '', '0s offline group V', 'no virtual machine in the role is running'],
    ['a machine still starts', '2022', '', '599s crash virtual_machine V', 'V is still coming online'],
    [
      'the release has none',
      '2008',
      '',
      '0s pause node HV-03',
      'live migration requires Windows Server 2008 R2 or later',
    ],
  ])('says that %s', (_, version, besides, before, why) => {
    const group = machineGroup({ name: 'V', group: `owner = HV-01  ${besides}` });
    const design = designOf({ version, nodes: 3, groups: [group] });
    const run = runOf(clusterOf(design), [before, '10m move group V to HV-02 live']);
    expectInOrder(run, [`refused, group V: live migration is not possible because ${why}`]);
  });
});

describe('a waiting group that is brought online', () => {
  const machine = (name: string, group: string): string => machineGroup({ name, group, memory: '20GB' });
  const groups = [machine('K', 'owner = HV-01  priority = high'), machine('L', 'owner = HV-02  priority = low')];
  const design = designOf({ version: '2022', nodes: 2, quorum: share, groups });
  const told = (...lines: readonly string[]) =>
    eventsLike(runOf(clusterOf(design), ['0s fail node HV-01', ...lines]), '600s, not_placed, group L');

  it.each(['online group L', 'online resource L', 'start virtual_machine L'])(
    'is reported as still waiting: %s',
    (order) => {
      expectEvents(told(`10m ${order}`), ['group L: is still waiting: no node can run it']);
    },
  );

  it('is not reported as waiting if a node has enough memory at that instant', () => {
    expectEvents(told('10m repair node HV-01', '10m online group L'), []);
  });
});

describe('an action that has no effect', () => {
  const design = designOf({
    version: '2022',
    nodes: 2,
    quorum: share,
    groups: [machineGroup({ name: 'V', group: 'owner = HV-01' })],
  });

  it.each([
    ['online group V', 'V is already online'],
    ['start virtual_machine V', 'V is already online'],
    ['repair disk "V disk"', 'V disk has not failed'],
    ['repair storage SAN', 'SAN has not failed'],
    ['repair witness', 'The witness has not failed'],
    ['connect node HV-01 to storage SAN', 'HV-01 already has its path to SAN'],
    ['repair network LAN', 'LAN has not failed'],
    ['repair node HV-01', 'HV-01 has not failed'],
    ['resume node HV-01', 'HV-01 is not paused'],
    ['heal partition', 'There is no partition to heal'],
  ])('says why: %s', (action, why) => {
    const { events } = runOf(clusterOf(design), [`1m ${action}`]);
    expect(events.map(({ text }) => text)).toEqual([action, why]);
  });
});

describe('an action that cannot be carried out', () => {
  const groups = [service('S', 'owner = HV-01')];
  const all = designOf({ version: '2008', nodes: 3, groups });

  it.each([
    ['0s fail node HV-01', '0s fail node HV-02', 'S cannot be taken offline: the cluster is not running'],
    [
      '0s isolate node HV-01',
      '1s pause node HV-02',
      'Role S cannot be moved: HV-01 cannot communicate with the other nodes',
    ],
  ])('after %s and %s: %s', (first, second, why) => {
    const order = why.startsWith('S ') ? '1m offline group S' : '3s move group S to HV-03';
    const { events } = runOf(clusterOf(all), [first, second, order]);
    expect(events.map(({ text }) => text)).toContain(why);
  });
});

describe("worked examples of an administrator's actions", () => {
  it.each(examples)('$says', (example) => {
    checkExample(example);
  });
});
