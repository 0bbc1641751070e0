import { describe, it } from 'vitest';
import { checkExample, designOf, share, type Example } from './membership-support';
import { machineGroup } from './support';

/** Hosts with processors of these generations. */
function withProcessors(generations: readonly string[], machine = '', group = ''): string {
  const design = designOf({
    version: '2022',
    nodes: generations.length,
    quorum: share,
    groups: [machineGroup({ name: 'V', group: `owner = HV-01 ${group}`, machine })],
  });
  return generations.reduce(
    (text, name, index) =>
      text.replace(`node "HV-0${String(index + 1)}" {`, (found) => `${found} processor_generation = "${name}" `),
    design,
  );
}

const move = ['at 0s move group V to HV-02', 'expect V online on HV-02'];

const examples: readonly Example[] = [
  {
    says: 'a virtual machine does not move live to processors of another generation',
    design: withProcessors(['Skylake', 'Cascade Lake']),
    lines: move,
    refuted: ['V online on HV-02'],
  },
  {
    says: 'with processor compatibility it does',
    design: withProcessors(['Skylake', 'Cascade Lake'], 'processor_compatibility = true'),
    lines: [...move, 'expect no outage of V'],
  },
  {
    says: 'between equal processors nothing is needed',
    design: withProcessors(['Skylake', 'skylake']),
    lines: [...move, 'expect no outage of V'],
  },
  {
    says: 'after a failure it boots on any processor',
    design: withProcessors(['Skylake', 'Cascade Lake']),
    lines: ['at 0s fail node HV-01', 'expect V online on HV-02'],
  },
  {
    says: 'a saved virtual machine fails over to a host that can restore it, even if it prefers others',
    design: withProcessors(
      ['Skylake', 'Cascade Lake', 'Cascade Lake', 'Skylake'],
      '',
      'preferred_owners = [HV-02, HV-03]  failover_threshold = 2',
    ),
    lines: [
      'at 0s pause node HV-04',
      'at 1s stop node HV-01',
      'expect V failed at 8m',
      'at 9m resume node HV-04',
      'expect V online on HV-04 within 2h',
    ],
  },
];

describe('processors of different generations', () => {
  it.each(examples)('$says', checkExample);
});
