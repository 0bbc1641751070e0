import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { candidatesOf } from '../../src/run/placements';
import { endState } from '../../src/run/state';
import { clusterOf } from '../support/design';
import { eventsLike, expectEvents, expectInOrder } from '../support/events';
import { propertyRuns } from '../support/property-runs';
import { cad, desktop, gpu, localTpm, machine, outside, render, withGpus } from '../support/ties';
import { checkExample, type Example } from './membership-support';
import { runOf } from './support';

// prettier-ignore
const examples: readonly Example[] = [
  { says: 'a local TPM waits for its node', design: withGpus([desktop]),
    lines: ['at 0s fail node A', 'expect Desktop offline at 20m', 'at 30m repair node A', 'expect Desktop online on A within 10m'] },
  { says: 'without an owner, it stays where the cluster has placed it', design: withGpus([machine('Desktop', '', localTpm)]),
    lines: ['at 0s move group Desktop to A', 'expect Desktop online on P', 'expect no outage of Desktop'] },
  { says: 'it moves while it is off, and returns to start', design: withGpus([desktop]),
    lines: ['at 0s offline group Desktop', 'at 5m move group Desktop to B', 'expect Desktop owned by B at 6m', 'at 10m online group Desktop', 'expect Desktop online on A'] },
  { says: 'a shared TPM migrates live', design: withGpus([desktop.replace('local', 'shared')]),
    lines: ['at 0s drain node A', 'expect Desktop online on P', 'expect no outage of Desktop'] },
  { says: 'a device decides the failover, not memory', design: withGpus([cad]),
    lines: ['at 0s fail node A', 'expect CAD online on B'] },
  { says: 'a device that is in use is taken when it becomes free', design: withGpus([cad, render]),
    lines: ['at 0s fail node A', 'expect CAD offline at 20m', 'at 30m offline group Render', 'expect CAD online on B within 5m'] },
  { says: 'also from a virtual machine outside the cluster, which then cannot start', design: withGpus([cad, outside]),
    lines: ['at 0s fail node A', 'expect CAD offline at 20m', 'at 30m stop virtual_machine Outside', 'at 40m start virtual_machine Outside', 'expect CAD online on B', 'expect Outside serving at 50m'],
    refuted: ['Outside serving at 50m'] },
  { says: 'so is one that was only reserved', design: withGpus([cad, machine('V2', 'owner = A', gpu), machine('V3', 'owner = A', gpu)]),
    lines: ['at 0s offline group V2', 'expect V3 online on B within 5m'] },
  { says: 'a local TPM does not start on its node while that shuts down', design: withGpus([desktop]),
    lines: ['at 0s shutdown node A', 'at 1s offline group Desktop', 'at 1s online group Desktop', 'expect A down at 10m', 'at 20m start node A', 'expect Desktop online on A within 15m'] },
  { says: 'a device is reserved for the group on its way', design: withGpus([cad, machine('Render', 'owner = B  state = offline', gpu)]),
    lines: ['at 0s move group CAD to B', 'at 1s online group Render', 'expect CAD online on B', 'expect Render online on A'] },
  { says: 'the first placement counts devices', design: withGpus([machine('CAD', '', gpu), machine('Render', '', gpu)]),
    lines: ['expect CAD online on A', 'expect Render online on B'] },
  { says: 'of two on one owner, the second starts on another node', design: withGpus([cad, machine('Render', 'owner = A', gpu)]),
    lines: ['expect CAD online on A', 'expect Render online on B'] },
  { says: 'before 2025 a device ties it', design: withGpus([cad], '2022'),
    lines: ['at 0s fail node A', 'expect CAD offline at 20m'] },
];

describe('a TPM or a device', () => {
  it.each(examples)('$says', checkExample);

  it.each([
    ['drain node A', 'resource CAD, on A: is shut down on A'],
    ['shutdown node A', 'resource CAD, on A: shut down'],
    ['move group CAD', 'resource CAD, on A: shut down'],
    ['move group CAD to B live', 'refused, group CAD: because CAD has an assigned device'],
    ['move group CAD to P', 'not_placed, group CAD: it has no free device'],
    ['save virtual_machine CAD', 'refused, resource CAD: has an assigned device, so it cannot be saved'],
  ])('%s: %s', (action, event) => {
    expectInOrder(runOf(clusterOf(withGpus([cad])), [`0s ${action}`]), [event]);
  });

  it.each([
    [withGpus([desktop]), ['down', 'local_tpm', 'local_tpm']],
    [withGpus([cad, render]), ['down', 'no_device', 'no_device']],
    [withGpus([cad], '2019'), ['down', 'tied_by_device', 'tied_by_device']],
  ])('is the reason for which nodes are rejected (%#)', (design, reasons) => {
    const placement = runOf(clusterOf(design), ['0s fail node A']).events.find(({ kind }) => kind === 'placement');
    expect(placement && candidatesOf(placement).map(({ rejected_by }) => rejected_by)).toEqual(reasons);
  });

  it('is never used twice or away from its node, and leaves nothing waiting that could run', { tags: 'slow' }, () => {
    const names = ['V1', 'V2', 'V3'];
    const group = fc.constantFrom(
      '',
      'owner = A',
      'owner = B  priority = high',
      'preferred_owners = [A]  auto_failback = true',
    );
    const on = (verbs: readonly string[], targets: readonly string[]): fc.Arbitrary<string> =>
      fc
        .tuple(fc.constantFrom(...verbs), fc.constantFrom(...targets))
        .map(([verb, target]) => verb.replace('_', target));
    const action = fc.oneof(
      on(
        ['fail node _', 'repair node _', 'drain node _', 'resume node _ failback', 'shutdown node _', 'start node _'],
        ['A', 'B'],
      ),
      on(
        ['move group _', 'move group _ to B', 'offline group _', 'online group _', 'fail resource _'],
        [...names, 'Desktop'],
      ),
    );
    const actions = fc.array(fc.tuple(fc.constantFrom(0, 1, 20, 600), action), { maxLength: 8, size: 'max' });
    const property = fc.property(fc.tuple(group, group, group), actions, (groups, steps) => {
      const cluster = clusterOf(withGpus([desktop, ...names.map((name, at) => machine(name, groups[at] ?? '', gpu))]));
      let time = 0;
      const run = runOf(
        cluster,
        steps.map(([delay, text]) => `${(time += delay)}s ${text}`),
      );
      const hosts = new Map([...names, 'Desktop'].map((name) => [name, run.initial.get('resource', name, 'on')]));
      for (const { changes } of run.events) {
        for (const { subject, property: changed, after } of changes)
          if (subject.kind === 'resource' && changed === 'on' && hosts.has(subject.name))
            hosts.set(subject.name, after);
        const used = names.flatMap((name) => hosts.get(name) ?? []);
        expect(used.toSorted()).toEqual(['A', 'B'].filter((node) => used.includes(node)));
        expect(hosts.get('Desktop') ?? 'A').toBe('A');
      }
      expectEvents(
        eventsLike(run, ...names.flatMap((name) => [`saving, resource ${name}`, `migrated, resource ${name}`])),
        [],
      );
      const state = endState(run);
      const isFree = (node: string): boolean =>
        state.get('node', node, 'state') === 'up' && !names.some((name) => hosts.get(name) === node);
      if (state.get('cluster', 'C', 'state') === 'running' && ['A', 'B'].some(isFree))
        expect(names.filter((name) => state.get('group', name, 'status') === 'queued')).toEqual([]);
    });
    fc.assert(property, { numRuns: propertyRuns(200) });
  });
});
