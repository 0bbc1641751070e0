import { describe, it } from 'vitest';
import { checkExample, designOf, service, share, type Example } from './membership-support';
import { atOnce, headOf } from './support';

const losses = ['at 0s fail node HV-01', 'at 0s fail node HV-02', 'at 0s fail node HV-03'];
const back = ['at 10m repair node HV-01', 'at 10m repair node HV-02', 'at 10m repair node HV-03'];

/** Groups of virtual machines only, so that only memory counts. */
const machine = (name: string, memory: string, group: string): string =>
  `group "${name}" { ${group}  virtual_machine "${name}" { memory = ${memory} } }`;

/** A database of high priority and a large machine on one node, a larger one on the other. */
const full = [
  headOf({ version: '2022', nodes: 2, quorum: share, cluster: atOnce }),
  machine('DB', '12GB', 'owner = HV-01  priority = high'),
  machine('Old', '20GB', 'owner = HV-02  priority = low'),
];

/** Where groups start when the cluster forms again, and which groups wait for memory that others give up. */
const examples: readonly Example[] = [
  {
    says: 'a group starts on the first of its preferred owners, not where it was last',
    design: designOf({
      version: '2022',
      nodes: 3,
      quorum: share,
      groups: [service('S', 'owner = HV-01  preferred_owners = [HV-02, HV-01]')],
    }),
    lines: [...losses, ...back, 'expect S online on HV-02'],
  },
  {
    says: 'after all hosts were shut down, each group starts on its own',
    design: designOf({
      version: '2022',
      nodes: 2,
      quorum: share,
      groups: [machine('V', '4GB', 'owner = HV-01'), machine('W', '4GB', 'owner = HV-02')],
    }),
    lines: [
      'at 0s shutdown node HV-01',
      'at 0s shutdown node HV-02',
      'at 60m start node HV-01',
      'at 61m start node HV-02',
      'expect V online on HV-01 within 1m',
      'expect W online on HV-02 within 1m',
    ],
  },
  {
    says: 'a group that has run since does not wait for its node when that dies again',
    design: designOf({
      version: '2022',
      nodes: 3,
      quorum: 'model = node_majority',
      groups: [service('S', 'owner = HV-01')],
    }),
    lines: [
      ...losses,
      'at 600s repair node HV-02',
      'at 600s repair node HV-03',
      'at 630s repair node HV-01',
      'at 690s fail node HV-01',
      'expect S online within 21s',
    ],
  },
  {
    says: 'a group that fits in the free memory does not wait for the preemption of another',
    design: [...full, machine('Small', '1GB', 'owner = HV-01'), service('IP', 'owner = HV-01')].join('\n'),
    lines: ['at 0s fail node HV-01', 'expect Small online at 47s', 'expect IP online at 26s', 'expect DB online'],
  },
  {
    says: 'a group on a node that is being stopped preempts lower priorities at once',
    design: [...full, machine('Big', '10GB', 'owner = HV-01  priority = low')].join('\n'),
    lines: ['at 0s stop node HV-01', 'expect DB online on HV-02 within 10m', 'expect Old offline'],
  },
];

describe('worked examples of a cold start and of preemption', () => {
  it.each(examples)('$says', (example) => {
    checkExample(example);
  });
});
