import { describe, expect, it } from 'vitest';
import { planEffects, smallestSetsOf, type EffectsRequest } from '../../../src/analysis/tolerance/effects';
import type { Cluster } from '../../../src/model/cluster';
import { atOnce, headOf, machineGroup } from '../../simulation/support';
import { clusterOf } from '../../support/design';
import { tableOutcomes } from '../../support/tolerance';

/** What is found, as lines: `HV-01: Big memory, Small interrupted`. */
function linesOf(cluster: Cluster, request: EffectsRequest): readonly string[] {
  const { services } = planEffects(cluster, request);
  return tableOutcomes(cluster, request).map(({ faults, effects, lost }) => {
    const outcomes = effects.map(
      ({ service, level }) =>
        `${services[service]?.name ?? '?'} ${lost.find((one) => one.service.position === service)?.why ?? level}`,
    );
    return `${faults.map(({ name }) => name).join(' + ')}: ${outcomes.join(', ')}`;
  });
}

describe('the effects of failures', () => {
  const cluster = clusterOf(
    [
      headOf({ nodes: 4, version: '2022', cluster: `${atOnce}  auto_balancer_mode = off` }),
      machineGroup({ name: 'Big', group: 'owner = HV-01', memory: '20GB' }),
      machineGroup({ name: 'Other', group: 'owner = HV-02', memory: '20GB' }),
      machineGroup({ name: 'Third', group: 'owner = HV-03', memory: '20GB' }),
      machineGroup({ name: 'Small', group: 'owner = HV-02' }),
      machineGroup({ name: 'Tied', group: 'owner = HV-01', machine: 'possible_owners = [HV-01]' }),
    ].join('\n'),
  );

  it.each<readonly [string, EffectsRequest, readonly string[]]>([
    [
      'each single failure',
      { failures: 1, kinds: ['node', 'storage'] },
      [
        'HV-01: Big interrupted, Tied unprotected',
        'HV-02: Other interrupted, Small interrupted',
        'HV-03: Third interrupted',
        'HV-04: ',
        'SAN: Big disk, Other disk, Third disk, Small disk, Tied disk',
      ],
    ],
    [
      'of two at once those that keep down what survives each alone',
      { failures: 2, kinds: ['node'] },
      [
        'HV-01: Big interrupted, Tied unprotected',
        'HV-02: Other interrupted, Small interrupted',
        'HV-03: Third interrupted',
        'HV-04: ',
        'HV-01 + HV-02: Big interrupted, Other memory, Small interrupted, Tied unprotected',
        'HV-01 + HV-03: Big interrupted, Third memory, Tied unprotected',
        'HV-01 + HV-04: Big memory, Tied unprotected',
        'HV-02 + HV-03: Other interrupted, Third memory, Small interrupted',
        'HV-02 + HV-04: Other memory, Small interrupted',
        'HV-03 + HV-04: Third memory',
      ],
    ],
  ])('are those of %s', (_, request, lines) => {
    expect(linesOf(cluster, request)).toEqual(lines);
  });

  it('begin with what is down without any failure', () => {
    const full = clusterOf(
      [
        headOf({ nodes: 2, version: '2022' }),
        ...['A', 'B', 'C'].map((name) => machineGroup({ name, group: 'owner = HV-01', memory: '20GB' })),
      ].join('\n'),
    );
    expect(linesOf(full, { failures: 1, kinds: ['witness'] })[0]).toBe(': C memory');
  });

  it('of kinds with too many combinations are those of single failures', () => {
    const disks = Array.from({ length: 400 }, (_, index) => `disk "D${index}" { storage = SAN }`).join('\n');
    const large = clusterOf(`${headOf({ nodes: 3 })}\n${disks}`);
    expect(planEffects(large, { failures: 2, kinds: ['disk', 'node'] })).toMatchObject({ alone: ['disk'], total: 407 });
    expect(planEffects(large, { failures: 1, kinds: ['disk', 'node'] })).toMatchObject({ alone: [], total: 404 });
  });

  it('give the smallest sets that keep a service down', () => {
    const found = tableOutcomes(cluster, { failures: 2, kinds: ['node'] });
    const sets = [0, 3, 4].map((service) => smallestSetsOf(found, service));
    expect(sets).toMatchObject([[[{ name: 'HV-01' }, { name: 'HV-04' }]], [], [[{ name: 'HV-01' }]]]);
  });
});
