import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { describePhases } from '../../src/presentation/timeline/story';
import { endState } from '../../src/run/state';
import { statusesAt } from '../../src/run/status/statuses';
import { clusterOf } from '../support/design';
import { propertyRuns } from '../support/property-runs';
import { failDrive, nested, poolDesign, repairDrive, threeWay, twoWay } from './pool-design';
import { runOf } from './support';

const designs = [twoWay, nested, threeWay, poolDesign({ nodes: 2, size: '7800GB' }), poolDesign({ nodes: 3 })];
const verbs = ['fail drive on', 'fail drive on', 'repair drive on', 'fail', 'repair', 'drain', 'resume', 'restart'];

const anyHistory = fc
  .record({
    design: fc.constantFrom(...designs),
    steps: fc.array(fc.tuple(fc.constantFrom(0, 1, 20, 300), fc.constantFrom(...verbs), fc.nat(3)), { maxLength: 7 }),
  })
  .map(({ design, steps }) => {
    const { length } = clusterOf(design).nodes.all;
    let minute = 0;
    const actions = steps.map(([wait, verb, node]) => `${(minute += wait)}m ${verb} node N${(node % length) + 1}`);
    return { design, actions, minute };
  });

const numRuns = propertyRuns(150);

describe('a pool after any actions', () => {
  it('loses a volume with the next drive exactly in the nodes that its status names', () => {
    fc.assert(
      fc.property(anyHistory, fc.nat(3), ({ design, actions, minute }, position) => {
        const cluster = clusterOf(design);
        const [storage] = cluster.storages.all;
        const [disk] = cluster.disks.all;
        const node = cluster.nodes.all[position % cluster.nodes.all.length];
        if (!storage || !disk || !node) throw new Error('No pool');
        // Nothing else happens at this time.
        const time_ms = (minute + 12) * 60_000 + 7;
        const before = statusesAt(cluster, runOf(cluster, actions, time_ms)).infrastructure;
        const run = runOf(cluster, [...actions, `${time_ms}ms fail drive on node ${node.name}`], time_ms);
        if (run.events.at(-1)?.code === 'refused') return;
        const works = (state: string): boolean => state === 'online' || state === 'degraded';
        const isSafe =
          works(before.diskState(disk)) && !before.pools.healthOf(storage, disk).criticalNodes.includes(node.name);
        expect(works(statusesAt(cluster, run).infrastructure.diskState(disk))).toBe(isSafe);
      }),
      { numRuns },
    );
  });

  it('is healthy again when everything is repaired', () => {
    fc.assert(
      fc.property(anyHistory, ({ design, actions }) => {
        const cluster = clusterOf(design);
        const repairs = cluster.nodes.all.flatMap(({ name }, index) => [
          `100h repair node ${name}`,
          `101h resume node ${name}`,
          ...Array<string>(4).fill(repairDrive('102h', index + 1)),
        ]);
        const run = runOf(cluster, [...actions, failDrive('99h', 1), ...repairs, '120h repair disk V']);
        const statuses = statusesAt(cluster, run);
        expect([...cluster.storages.all, ...cluster.disks.all].map((element) => statuses.of(element)?.state)).toEqual([
          'online',
          'online',
        ]);
        expect(endState(run).get('cluster', 'C', 'state')).toBe('running');
      }),
      { numRuns },
    );
  });

  it('has each event in exactly one phase', () => {
    fc.assert(
      fc.property(anyHistory, ({ design, actions }) => {
        const cluster = clusterOf(design);
        const run = runOf(cluster, actions);
        const phases = describePhases(cluster, run);
        expect(phases.map(({ first }) => first)).toEqual([1, ...phases.slice(0, -1).map(({ last }) => last + 1)]);
        expect(phases.at(-1)?.stop).toBe(run.events.length);
        expect(phases.map(({ stop }) => stop)).toEqual(
          phases.map(({ stop }) => stop).sort((left, right) => left - right),
        );
      }),
      { numRuns },
    );
  });
});
