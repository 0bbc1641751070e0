import { describe, expect, it } from 'vitest';
import { describePhases } from '../../../src/presentation/timeline/story';
import { failDrive, twoWay } from '../../simulation/pool-design';
import { runOf } from '../../simulation/support';
import { clusterOf } from '../../support/design';

describe('the phases of a run with a pool', () => {
  const cluster = clusterOf(twoWay);

  it.each([
    [[failDrive('0s', 1)], 'Rebuilds for 4 h', 'N1 loses a drive'],
    [['0s drain node N2', '1h resume node N2'], 'Repairs for 30 min', 'N2 is drained'],
  ])('include the work of the pool after %j', (actions, work, headline) => {
    const phases = describePhases(cluster, runOf(cluster, actions));
    expect(phases[0]?.headline).toBe(headline);
    expect(phases.slice(-2).map(({ label, when, isWaiting }) => isWaiting && `${label} ${when}`)).toEqual([
      work,
      false,
    ]);
  });

  it('do not call a destroyed volume degraded', () => {
    const actions = [
      failDrive('0s', 1),
      failDrive('1m', 2),
      '2m repair drive on node N1',
      '2m repair drive on node N2',
    ];
    const [first, ...later] = describePhases(cluster, runOf(cluster, actions)).map(({ sentence }) => sentence);
    expect(first).toContain('degraded');
    expect(later.join()).not.toContain('degraded');
  });
});
