import { describe, expect, it } from 'vitest';
import { sharedSteps } from '../../../src/run/history';
import { inputOfScenario } from '../../../src/run/input';
import type { Run } from '../../../src/run/trace';
import { alignedStep } from '../../../src/server/features/branch';
import { simulate } from '../../../src/simulation/simulate';
import { headOf, machineGroup } from '../../simulation/support';
import { clusterOf } from '../../support/design';

const cluster = clusterOf(
  [
    headOf({ nodes: 3, version: '2016' }),
    machineGroup({ name: 'VM1', group: 'owner = HV-01' }),
    machineGroup({ name: 'VM2', group: 'owner = HV-02' }),
    'scenario "One" { at 0s fail node HV-01 }',
    'scenario "Two" {\n  at 0s fail node HV-01\n  at 2m fail node HV-02\n}',
    'scenario "Other" { at 0s fail node HV-02 }',
  ].join('\n'),
);

function runOf(name: string): Run {
  const scenario = cluster.scenarios.get(name);
  if (!scenario) throw new Error(`No scenario ${name}.`);
  return simulate(cluster, inputOfScenario(scenario));
}

const [one, two, other] = [runOf('one'), runOf('two'), runOf('other')];

describe('two runs', () => {
  it('share their first events', () => {
    expect(sharedSteps(one, one)).toBe(one.events.length);
    expect(sharedSteps(one, other)).toBe(0);
    const shared = sharedSteps(one, two);
    expect(shared).toBeGreaterThan(0);
    expect(one.events.slice(0, shared).map(({ text }) => text)).toEqual(
      two.events.slice(0, shared).map(({ text }) => text),
    );
    expect(two.events[shared]?.text).not.toBe(one.events[shared]?.text);
  });

  it('are at the same step as long as they are equal', () => {
    for (let step = 0; step <= sharedSteps(one, two); step += 1) {
      expect([alignedStep(one, step, two), alignedStep(two, step, one)]).toEqual([step, step]);
    }
  });

  it.each([
    ['one that is longer', one, two],
    ['one that is shorter', two, one],
    ['one that differs from the beginning', one, other],
  ])('are aligned so that the other is never ahead of the leading one: %s', (_, lead, follower) => {
    let before = 0;
    for (let step = 0; step <= lead.events.length; step += 1) {
      const aligned = alignedStep(lead, step, follower);
      const now = lead.events[step - 1]?.time_ms ?? 0;
      expect(aligned).toBeGreaterThanOrEqual(before);
      expect(follower.events[aligned - 1]?.time_ms ?? 0).toBeLessThanOrEqual(now);
      const isWithin = lead.events[step]?.time_ms === now;
      if (step > 0 && !isWithin) expect(follower.events[aligned]?.time_ms ?? Infinity).toBeGreaterThan(now);
      before = aligned;
    }
  });
});
