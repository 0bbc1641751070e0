import { describe, expect, it } from 'vitest';
import { planMaintenance } from '../../../src/analysis/maintenance/planner';
import { runToEnd } from '../../../src/util/slices';
import { maintenanceScript } from '../../../src/presentation/maintenance/script';
import { clusterOf } from '../../support/design';
import { measuresOf } from '../../support/plan-steps';

/** A virtual machine that is saved on one node fails on the other. */
function design(first: string, second: string): string {
  return `cluster C { version = "2022"  quorum { witness = "account" } }
node A { memory = 32GB  ${first} }
node B { memory = 32GB  ${second} }
group S1 { owner = A  virtual_machine S1 { memory = 4GB } }
group S2 { owner = B  virtual_machine S2 { memory = 4GB } }
guest_cluster SQL { members = [S1, S2]  quorum { witness = "account" }  group Db { availability_group Db { replica S1  replica S2 } } }`;
}

describe('the next step of a plan', () => {
  it.each([
    ['processor_generation = "Old"', 'processor_generation = "New"'],
    ['processor_vendor = intel', 'processor_vendor = amd'],
  ])('waits for a virtual machine that has failed between %s and %s', (first, second) => {
    const cluster = clusterOf(design(first, second));
    const { interrupted } = runToEnd(planMaintenance(cluster, { order: undefined, update_ms: 1_200_000 }));
    expect(interrupted.filter(({ service }) => service.name === 'SQL').map(({ ms }) => ms)).toEqual([24_000]);
  });

  it.each([20, 21])('moves such a virtual machine back after an update of %i minutes', (minutes) => {
    const cluster = clusterOf(design('processor_vendor = intel', 'processor_vendor = amd'));
    const plan = runToEnd(planMaintenance(cluster, { order: undefined, update_ms: minutes * 60_000 }));
    expect(plan.steps.map(({ offlineMoves }) => offlineMoves)).toEqual([
      [{ group: 'S1', to: 'A' }],
      [{ group: 'S2', to: 'B' }],
    ]);
    expect(plan.interrupted.filter(({ ms }) => ms > (minutes + 5) * 60_000)).toEqual([]);
    expect(measuresOf(cluster, plan)).toContain('A: If S1 has failed on another node, move it to A and start it');
    expect(maintenanceScript(cluster, plan)).toMatch(
      /Move-ClusterGroup -Name 'S1' -Node 'A'.*\s+Start-ClusterGroup -Name 'S1'/,
    );
  });
});
