import { describe, expect, it } from 'vitest';
import { planMaintenance } from '../../../src/analysis/maintenance/planner';
import { pipe } from '../../../src/cli/terminal/display';
import { layOut } from '../../../src/cli/terminal/layout';
import { maintenanceText } from '../../../src/presentation/maintenance/text';
import { runToEnd } from '../../../src/util/slices';
import { nested, poolDesign, threeWay, twoWay } from '../../simulation/pool-design';
import { clusterOf } from '../../support/design';

function planned(design: string) {
  const cluster = clusterOf(design);
  const plan = runToEnd(planMaintenance(cluster, { order: undefined, update_ms: 1_200_000 }));
  return { plan, text: layOut(maintenanceText(cluster, { plan, questions: [] }), pipe, true) };
}

describe('the maintenance of a pool', () => {
  it.each([
    ['two nodes', twoWay, ['N2'], 'create V with nested resiliency'],
    ['three nodes', poolDesign({ nodes: 3 }), ['N2', 'N3'], 'create V with at least three copies'],
    ['nested resiliency', nested, undefined, undefined],
    ['three copies', threeWay, undefined, undefined],
  ])('names the drives that must not fail with %s', (_, design, nodes, advice) => {
    const { plan, text } = planned(design);
    expect(plan.isPossible).toBe(true);
    expect(plan.steps[0]?.driveRisk?.nodes).toEqual(nodes);
    expect(/create V with (nested resiliency|at least three copies)/.exec(text)?.[0]).toBe(advice);
  });

  it.each([
    ['', true],
    ['repair_time = 30m', false],
  ])('lists the time of the repair as assumed with "%s": %s', (pool, isListed) => {
    const { text } = planned(poolDesign({ nodes: 3, pool }));
    expect(text.includes('the storage repair takes 30 min. Set repair_time in the storage')).toBe(isListed);
  });

  it.each([
    ['down', '2019', ['N1', 'N3', 'N4']],
    ['paused', '2022', ['N1', 'N3', 'N4']],
    ['paused', '2019', []],
  ])('is refused while a node is %s in %s, if the pool lacks it', (state, version, refused) => {
    const { plan } = planned(
      poolDesign({ nodes: 4, resiliency: 'three_way_mirror', version, second: `state = ${state}` }),
    );
    expect(plan.refusedDrains.map(({ host }) => host)).toEqual(refused);
    expect(plan.isPossible).toBe(refused.length === 0);
    expect(plan.steps).toHaveLength(3 - refused.length);
  });
});
