import { describe, expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import { eventsLike } from '../support/events';
import { checkExample, designOf, type Example, type Shape } from './membership-support';
import { machineGroup, runOf } from './support';

const machines = ['K', 'L', 'M'].map((name) => machineGroup({ name, group: 'owner = HV-01' }));

/** Three nodes, and three virtual machines of 4 GB on the first: a live migration takes 49.2 s at 1 Gb/s. */
function withMachines(shape: Partial<Shape>, ...networks: readonly string[]): string {
  return designOf({ version: '2022', nodes: 3, groups: [...networks, ...machines], ...shape });
}

const fast = 'network "Fast" { role = cluster  speed = 10Gbps }';

const examples: readonly Example[] = [
  {
    id: 'speed',
    says: 'the fastest cluster network carries the migration',
    design: withMachines({}, fast),
    lines: ['at 0s move group K to HV-02', 'expect K owned by HV-01 at 4s', 'expect K owned by HV-02 at 5s'],
  },
  {
    id: 'speed',
    says: 'a drain takes as long as its migrations one after the other',
    design: withMachines({}, fast),
    lines: ['at 0s drain node HV-01', 'expect M owned by HV-01 at 14s', 'expect M owned by HV-01 at 15s'],
    refuted: ['M owned by HV-01 at 15s'],
  },
  {
    id: 'speed',
    says: 'a network that has failed, or that only one of the nodes has, carries none',
    design: withMachines({}, fast),
    lines: [
      'at 0s disconnect node HV-02 from network Fast',
      'at 0s move group K to HV-02',
      'expect K owned by HV-01 at 49s',
    ],
  },
  {
    id: 'speed',
    says: 'if its network fails, it is canceled, and a drain begins it again over the next one',
    design: withMachines({}, fast),
    lines: [
      'at 0s drain node HV-01',
      'at 4s fail network Fast',
      'expect K owned by HV-01 at 53s',
      'expect node HV-01 paused at 160s',
      'expect M owned by HV-01 at 160s',
      'expect no outage of K',
    ],
    refuted: ['M owned by HV-01 at 160s'],
  },
  {
    id: 'speed',
    says: 'a storage network carries none',
    design: withMachines({}, 'network "Storage" { role = none  speed = 100Gbps }'),
    lines: ['at 0s move group K to HV-02', 'expect K owned by HV-01 at 49s', 'expect K owned by HV-02 at 50s'],
  },
  {
    id: 'maximum_parallel_migrations',
    says: 'as many as the cluster allows go at the same time, and share the speed of the network',
    design: withMachines({ cluster: 'maximum_parallel_migrations = 3' }),
    lines: [
      'at 0s drain node HV-01',
      'expect K owned by HV-01 at 147s',
      'expect M owned by HV-01 at 147s',
      'expect M owned by HV-01 at 148s',
    ],
    refuted: ['M owned by HV-01 at 148s'],
  },
  {
    id: 'maximum_parallel_migrations',
    says: 'a migration becomes faster when the other has ended',
    design: withMachines(
      { cluster: 'maximum_parallel_migrations = 2' },
      machineGroup({ name: 'Large', group: 'owner = HV-02', memory: '8GB' }),
    ),
    lines: [
      'at 0s move group Large to HV-03',
      'at 0s move group K to HV-03',
      'expect K owned by HV-01 at 98s',
      'expect K owned by HV-03 at 99s',
      'expect Large owned by HV-02 at 147s',
      'expect Large owned by HV-03 at 148s',
    ],
  },
];

describe('the time of live migrations', () => {
  it.each(examples)('$id: $says', checkExample);
});

describe('an event reports the result of a live migration', () => {
  const canceled = 'The live migration of K to HV-02 is canceled';
  it.each([
    ['its source is isolated', 'isolate node HV-01', canceled],
    ['its source fails', 'fail node HV-01', canceled],
    ['its target is isolated', 'isolate node HV-02', `${canceled}; K keeps running on its node`],
    ['its target fails', 'fail node HV-02', `${canceled}; K keeps running on its node`],
  ])('if %s', (_, fault, expected) => {
    const run = runOf(clusterOf(withMachines({})), ['0s move group K to HV-02', `10s ${fault}`]);
    expect(eventsLike(run, 'migration_canceled').map(({ text }) => text)).toEqual([expected]);
  });
});
