import { describe, it } from 'vitest';
import { checkExample, designOf, type Example } from './membership-support';
import { atOnce, machineGroup } from './support';

/** A database D and a server E that starts after it, on a host that fails. */
function withOrder(order: string): string {
  return designOf({
    version: '2022',
    nodes: 3,
    cluster: atOnce,
    groups: [
      machineGroup({ name: 'D', group: 'owner = HV-01' }),
      machineGroup({ name: 'E', group: `owner = HV-01 ${order}` }),
    ],
  });
}

const examples: readonly Example[] = [
  {
    id: 'without an order',
    says: 'both start at the same time',
    design: withOrder(''),
    lines: ['at 0s fail node HV-01', 'expect D online at 45s', 'expect E online at 45s'],
  },
  {
    id: 'starts_after',
    says: 'the second starts when the first is online',
    design: withOrder('starts_after = [D]'),
    lines: ['at 0s fail node HV-01', 'expect D online at 45s', 'expect E online at 45s', 'expect E online at 70s'],
    refuted: ['E online at 45s'],
  },
  {
    id: 'GroupDependencyTimeout',
    says: 'where the first does not come online, the second starts after 10 minutes',
    design: withOrder('starts_after = [D]'),
    lines: [
      'at 0s fail resource D permanently',
      'at 0s fail node HV-01',
      'expect E online at 10m',
      'expect E online at 11m',
    ],
    refuted: ['E online at 10m'],
  },
  {
    id: 'starts_after',
    says: 'a virtual machine that crashes while its disk stays online is restarted at once',
    design: withOrder('starts_after = [D]'),
    lines: ['at 0s offline group D', 'at 2m crash virtual_machine E', 'expect E online at 150s'],
  },
];

describe('the start order of groups', () => {
  it.each(examples)('$id: $says', checkExample);
});
