import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { questionOf, smallestSets } from '../../src/analysis';
import { cutSets } from '../../src/analysis/availability/cut-sets';
import { failureEffects } from '../../src/analysis/tolerance/effects';
import type { EffectsRequest, FailureEffects } from '../../src/analysis/tolerance/effects';
import type { Cluster } from '../../src/model/cluster';
import { finished } from '../../src/model/slices';
import { atOnce, headOf, machineGroup } from '../simulation/support';
import { clusterOf } from '../support/design';
import { randomDesigns, textOf } from './random-design';

function effectsOf(cluster: Cluster, request: EffectsRequest, isAlike = true): readonly FailureEffects[] {
  return [...failureEffects(cluster, request, isAlike)].flatMap(({ found }) => found ?? []);
}

/** What is found, as lines: `HV-01: Big memory, Small 42`. */
function linesOf(cluster: Cluster, request: EffectsRequest): readonly string[] {
  const { faults, machines } = questionOf(cluster, request);
  return effectsOf(cluster, request).map(({ faults: set, effects }) => {
    const names = set.map((one) => faults[one]?.name).join(' + ');
    const told = effects.map(
      ({ machine, why, outage_ms }) =>
        `${machines[machine]?.machine.name ?? '?'} ${why ?? (outage_ms > 0 ? 'restarts' : 'none')}`,
    );
    return `${names}: ${told.join(', ')}`;
  });
}

describe('the effects of failures', () => {
  const cluster = clusterOf(
    [
      headOf({ nodes: 4, version: '2022', cluster: atOnce }),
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
        'HV-01: Big restarts',
        'HV-02: Other restarts, Small restarts',
        'HV-03: Third restarts',
        'HV-04: ',
        'SAN: Big disk, Other disk, Third disk, Small disk',
      ],
    ],
    [
      'of two at once those that keep down what survives each alone',
      { failures: 2, kinds: ['node'] },
      [
        'HV-01: Big restarts',
        'HV-02: Other restarts, Small restarts',
        'HV-03: Third restarts',
        'HV-04: ',
        'HV-01 + HV-02: Other memory, Big restarts, Small restarts',
        'HV-01 + HV-03: Third memory, Big restarts',
        'HV-01 + HV-04: Big memory',
        'HV-02 + HV-03: Third memory, Other restarts, Small restarts',
        'HV-02 + HV-04: Other memory, Small restarts',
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
    expect(questionOf(large, { failures: 2, kinds: ['disk', 'node'] })).toMatchObject({ alone: ['disk'], total: 407 });
    expect(questionOf(large, { failures: 1, kinds: ['disk', 'node'] })).toMatchObject({ alone: [], total: 404 });
  });

  it('are the same whether equivalent failures are simulated once or each', () => {
    fc.assert(
      fc.property(randomDesigns, (design) => {
        const random = clusterOf(textOf(design));
        const request: EffectsRequest = { failures: 2, kinds: ['node', 'disk'] };
        const sorted = (isAlike: boolean): unknown =>
          effectsOf(random, request, isAlike).map(({ faults, effects }) => ({
            faults,
            effects: effects.toSorted((one, other) => one.machine - other.machine),
          }));
        expect(sorted(true)).toEqual(sorted(false));
      }),
      { numRuns: 15 },
    );
  });

  it('contain the minimal cut sets of every virtual machine', () => {
    fc.assert(
      fc.property(randomDesigns, (design) => {
        const random = clusterOf(textOf(design));
        const request: EffectsRequest = { failures: 2, kinds: ['node', 'storage'] };
        const { faults, machines } = questionOf(random, request);
        const found = effectsOf(random, request);
        for (const [position, { machine }] of machines.entries()) {
          const of = { kind: 'resource', name: machine.name } as const;
          const { sets } = finished(cutSets(random, { of, order: 2, kinds: request.kinds }));
          const names = smallestSets(found, position).map((set) => set.map((one) => faults[one]?.name));
          expect(names).toEqual(sets.map((set) => set.map(({ name }) => name)));
        }
      }),
      { numRuns: 8 },
    );
  });
});
