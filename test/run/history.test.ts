import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { historyOf } from '../../src/run/history';
import { readDesign } from '../../src/model/design';
import { inputOfScenario } from '../../src/run/input';
import { simulate } from '../../src/simulation/simulate';
import { twoNodes } from '../server/two-nodes-2008';
import { documentOf } from '../support/design';
import { createTimeline } from '../support/timeline';

const { cluster } = readDesign([documentOf(twoNodes)]);
const [scenario] = cluster.scenarios.all;
if (!scenario) throw new Error('The design has no scenario.');
const run = simulate(cluster, inputOfScenario(scenario));
const history = historyOf(run);
const properties = run.events.flatMap(({ changes }) => changes.map(({ subject, property }) => ({ subject, property })));

describe('the history of a run', () => {
  it('has the same state at every step as a replay of the events', () => {
    const steps = fc.integer({ min: 0, max: run.events.length });
    fc.assert(
      fc.property(steps, (step) => {
        const played = createTimeline(run);
        played.goTo(step);
        const looked = history.at(step);
        for (const { subject, property } of properties) {
          const { kind, name, cluster: guest } = subject;
          expect(looked.get(kind, name, property, guest)).toBe(played.state.get(kind, name, property, guest));
        }
      }),
      { numRuns: 40 },
    );
  });

  it('lists the events that changed a property or an element', () => {
    const group = { kind: 'group', name: 'vm2' } as const;
    const touching = (property?: string): number[] =>
      run.events
        .filter(({ changes }) =>
          changes.some(
            (change) =>
              change.subject.kind === 'group' &&
              change.subject.name === 'VM2' &&
              (property === undefined || change.property === property),
          ),
        )
        .map(({ id }) => id);
    expect(history.changesOf(group)).toEqual(touching());
    expect(history.changesOf(group, 'owner')).toEqual(touching('owner'));
    expect(touching('owner').length).toBeGreaterThan(0);
    expect(history.changesOf({ kind: 'group', name: 'VM9' })).toEqual([]);
    expect(history.changesOf({ kind: 'node', name: 'HostA', cluster: 'another' })).toEqual([]);
  });

  it('finds names without case', () => {
    expect(history.at(run.events.length).get('group', 'vm2', 'owner')).toBe('HostB');
  });
});
