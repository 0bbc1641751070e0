import { describe, expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import { checkExample, designOf, share, type Example, type Shape } from './membership-support';
import { atOnce, machineGroup, runOf } from './support';

/** Two hosts of 32 GB, and virtual machines of 4 GB on the first: from the sixth on it uses more than 80 % of its memory. */
function withMachines(count: number, shape: Partial<Shape> = {}): string {
  const names = ['K', 'L', 'M', 'N', 'O', 'P', 'Q', 'R'].slice(0, count);
  const groups = names.map((name) => machineGroup({ name, group: 'owner = HV-01' }));
  return designOf({ version: '2022', nodes: 2, quorum: share, groups, ...shape });
}

const nudge = 'at 0s fail network Heartbeat';

const examples: readonly Example[] = [
  {
    id: 'every 30 minutes',
    says: 'one virtual machine is enough, and it moves without an outage',
    design: withMachines(6),
    lines: [
      nudge,
      'expect K owned by HV-01 at 30m',
      'expect K owned by HV-02 at 31m',
      'expect L owned by HV-01 always',
      'expect no outage of K',
    ],
  },
  {
    id: 'threshold',
    says: 'at 80 % nothing moves',
    design: withMachines(5),
    lines: [nudge, 'expect K owned by HV-01 always'],
  },
  {
    id: 'AutoBalancerLevel 3',
    says: 'above 60 % virtual machines move',
    design: withMachines(5, { cluster: 'auto_balancer_level = 3' }),
    lines: [nudge, 'expect K owned by HV-02 at 31m', 'expect L owned by HV-01 always'],
  },
  {
    id: 'AutoBalancerMode 0',
    says: 'nothing moves',
    design: withMachines(6, { cluster: 'auto_balancer_mode = off' }),
    lines: [nudge, 'expect K owned by HV-01 always'],
  },
  {
    id: 'before 2016',
    says: 'there is no load balancing',
    design: withMachines(6, { version: '2012R2' }),
    lines: [nudge, 'expect K owned by HV-01 always'],
  },
  {
    id: 'AutoBalancerMode 1',
    says: 'a host that joins gets virtual machines at once',
    design: withMachines(7, { cluster: `auto_balancer_mode = on_join  ${atOnce}` }),
    lines: [
      'at 0s fail node HV-02',
      'at 2h repair node HV-02',
      'expect K owned by HV-01 at 2h',
      'expect K owned by HV-02 at 121m',
      'expect L owned by HV-02 at 122m',
      'expect M owned by HV-01',
    ],
  },
  {
    id: 'constraints',
    says: 'a virtual machine does not join another one of its anti-affinity class',
    design: withMachines(0, {
      groups: ['K', 'L', 'M', 'N', 'O', 'P', 'Z'].map((name) =>
        machineGroup({
          name,
          group: `owner = ${name === 'Z' ? 'HV-02' : 'HV-01'} ${'KZ'.includes(name) ? 'anti_affinity_class_names = ["A"]' : ''}`,
        }),
      ),
    }),
    lines: [nudge, 'expect K owned by HV-01 always', 'expect L owned by HV-02 at 31m'],
  },
  {
    id: 'constraints',
    says: 'a virtual machine does not move to a host that has lost its network',
    design: [
      withMachines(0, {
        groups: ['K', 'L', 'M', 'N', 'O', 'P'].map((name) =>
          machineGroup({
            name,
            group: 'owner = HV-01',
            machine: name === 'K' ? 'virtual_switches = ["External"]' : '',
          }),
        ),
      }),
      'network "Clients" { role = client  virtual_switches = ["External"] }',
    ].join('\n'),
    lines: [
      'at 0s disconnect node HV-02 from network Clients',
      'expect K owned by HV-01 always',
      'expect L owned by HV-02 at 31m',
    ],
  },
];

describe('load balancing between hosts', () => {
  it.each(examples)('$id: $says', checkExample);

  it('does not keep a run going while there is nothing to move', () => {
    const run = runOf(clusterOf(withMachines(5)), ['0s fail network Heartbeat']);
    expect([run.end_ms, run.waiting]).toEqual([0, []]);
  });
});
