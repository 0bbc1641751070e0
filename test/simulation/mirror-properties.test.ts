import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { mirrorsOf } from '../../src/model/mirrors';
import { dataLossIn } from '../../src/run/data-loss';
import { historyOf } from '../../src/run/history';
import { clusterOf } from '../support/design';
import { propertyRuns } from '../support/property-runs';
import { runOf } from './support';

/** Each fault with its repair. */
const faults = [
  ['fail array SAN', 'repair array SAN'],
  ['fail array SAN second', 'repair array SAN second'],
  ['fail storage SAN', 'repair storage SAN'],
  ['fail node A1', 'repair node A1'],
  ['fail node B1', 'repair node B1'],
  ['shutdown node A1', 'start node A1'],
  ['shutdown node B1', 'start node B1'],
  ['fail server Mediator', 'repair server Mediator'],
  ['fail site A', 'repair site A'],
  ['fail site B', 'repair site B'],
  ['disconnect site A from site B', 'connect site A to site B'],
  ['disconnect site B from site A', 'connect site A to site B'],
  ['disconnect site Gate from site A', 'connect site A to site Gate'],
  ['partition [A1] from [B1]', 'heal partition'],
] as const;

const anyDesign = fc
  .record({
    places: fc.constantFrom('A, B', 'A1, B1'),
    arbiter: fc.constantFrom('', 'arbiter = none', 'arbiter = Mediator', 'arbiter = Gate', 'arbiter = A'),
    witness: fc.constantFrom('"account"', 'Quorum'),
  })
  .map(
    ({ places, arbiter, witness }) => String.raw`cluster C { version = "2022"  quorum { witness = ${witness} } }
site A  site B  site Gate
server Mediator { site = Gate }
node A1 { site = A  memory = 64GB  boot_time = 2m }
node B1 { site = B  memory = 64GB  boot_time = 2m }
storage SAN { mirrored = [${places}]  ${arbiter}  repair_time = 30m }
disk Quorum { storage = SAN }
disk CSV1 { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
group ERP { owner = A1  virtual_machine ERP { memory = 8GB  vhd "C:\ClusterStorage\Volume1\ERP.vhdx" } }`,
  );

const anyStep = fc.tuple(fc.constantFrom(0, 5, 20, 600, 3600), fc.constantFrom(...faults), fc.nat(2));

/** Two steps in three are faults. Much later everything is repaired. */
const anyRun = fc.tuple(anyDesign, fc.array(anyStep, { maxLength: 6 })).map(([design, steps]) => {
  let second = 0;
  const actions = steps.map(([wait, [fail, repair], roll]) => `${(second += wait)}s ${roll === 0 ? repair : fail}`);
  const repairs = faults.map(([, repair], index) => `${second + 3600 + index * 600}s ${repair}`);
  return { design, actions: [...actions, ...repairs] };
});

const numRuns = propertyRuns(300);

describe('a mirror after any faults', () => {
  it('fails exactly while no array serves, and never lets an array that was outdated serve before it has caught up', () => {
    fc.assert(
      fc.property(anyRun, ({ design, actions }) => {
        const cluster = clusterOf(design);
        const run = runOf(cluster, actions);
        const names = mirrorsOf(cluster).flatMap(({ arrays }) => arrays.map(({ name }) => name));
        const history = historyOf(run);
        for (const { id, time_ms, subject, from, to } of run.events) {
          if (subject.kind === 'array' && from === 'outdated') expect(['catching_up', 'down']).toContain(to);
          if (run.events[id]?.time_ms === time_ms) continue;
          const state = history.at(id);
          const states = names.map((name) => state.get('array', name, 'state'));
          const serves = states.includes('online') || states.includes('serving_alone');
          expect(state.get('storage', 'SAN', 'state')).toBe(serves ? 'online' : 'failed');
          expect(states).not.toEqual(['serving_alone', 'serving_alone']);
        }
      }),
      { numRuns },
    );
  });

  it('is whole again after all repairs, and risks data only without an arbiter', () => {
    fc.assert(
      fc.property(anyRun, ({ design, actions }) => {
        const cluster = clusterOf(design);
        const run = runOf(cluster, actions);
        const state = historyOf(run).at(run.events.length);
        for (const { arrays, arbiter } of mirrorsOf(cluster)) {
          expect(arrays.map(({ name }) => state.get('array', name, 'state'))).toEqual(['online', 'online']);
          if (arbiter !== 'none') expect(dataLossIn(run)).toEqual([]);
        }
        expect(run.outages.filter(({ to_ms }) => to_ms === null)).toEqual([]);
      }),
      { numRuns },
    );
  });
});
