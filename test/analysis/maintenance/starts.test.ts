import { describe, expect, it } from 'vitest';
import { patchNightKey } from '../../../src/analysis/grid/grid';
import type { Maintenance } from '../../../src/analysis/maintenance/plan';
import { simulateMaintenance } from '../../../src/analysis/maintenance/plan-runs';
import { planMaintenance } from '../../../src/analysis/maintenance/planner';
import { maintenanceSettingsOf } from '../../../src/model/maintenance';
import { cardOf } from '../../../src/presentation/grid/card';
import { serviceKeyOf } from '../../../src/presentation/grid/view';
import { maintenanceView } from '../../../src/presentation/maintenance/plan';
import { describePlanStarts } from '../../../src/presentation/maintenance/starts';
import { runToEnd } from '../../../src/util/slices';
import { run } from '../../cli/run';
import { clusterOf } from '../../support/design';

/** `machines`: the owner, the memory in GB and the priority of each, as in `N0:16 N1:8:low`. */
function designWith(nodes: number, settings: string, machines: string): string {
  const names = Array.from({ length: nodes }, (_, index) => `N${index}`);
  const roles = machines.split(' ').map((machine, index) => {
    const [owner = '', gb = '', priority = 'medium'] = machine.split(':');
    return `group V${index} { owner = ${owner}  priority = ${priority}  virtual_machine V${index} { memory = ${gb}GB } }`;
  });
  return [
    `cluster C { version = "2022"  ${settings}  maintenance_order = [${names.join(', ')}]  quorum { witness = "account" } }`,
    ...names.map((name) => `node ${name} { memory = 64GB }`),
    ...roles,
    '',
  ].join('\n');
}

function planOf(text: string): Maintenance {
  const cluster = clusterOf(text);
  return runToEnd(planMaintenance(cluster, maintenanceSettingsOf(cluster)));
}

const asWritten = 'This is the plan from the placement as written.';
const settled = 'This is the plan after the cluster has redistributed its roles.';

it.each([
  [3, '', 'N0:8 N1:8 N2:8', undefined],
  [3, 'auto_balancer_level = 3', 'N0:32 N0:8 N1:4', asWritten],
  [
    3,
    'auto_balancer_level = 2',
    'N1:40 N0:12:low N0:16 N0:16 N1:16',
    `${settled} From the placement as written, V1 is down for longer (up to 5 min 11 s at a time).`,
  ],
  [
    3,
    'move_first = true',
    'N1:40:low N1:4:high N0:16 N1:16:high N0:40',
    `${asWritten} After the cluster has redistributed its roles, the drains need other live moves before them.`,
  ],
])('a plan for %i nodes with "%s" and %s says: %s', (nodes, settings, machines, sentences) => {
  expect(describePlanStarts(planOf(designWith(nodes, settings, machines)))).toBe(sentences);
});

it('a step has the risk of a second failure that only the other start has', () => {
  const { steps, otherStart } = planOf(designWith(4, '', 'N1:8:high N1:4 N1:16:high N1:24 N2:32:high N2:24'));
  expect([otherStart?.hostsWithoutReserve, steps[0]?.risk?.isAfterSettling]).toEqual([['N0'], true]);
});

describe('a design whose load balancer takes the memory that a drain needs', () => {
  // V1 leaves N0 for N1, where V0 then no longer fits.
  const machines = 'N0:40 N0:16 N1:12 N2:40';
  const text = designWith(3, '', machines);

  it('has one run without an outage if the load balancer is off', () => {
    const cluster = clusterOf(designWith(3, 'auto_balancer_mode = off', machines));
    const runs = runToEnd(simulateMaintenance(cluster, maintenanceSettingsOf(cluster)));
    expect(runs.map(({ isPossible }) => isPossible)).toEqual([true]);
  });

  it('has the plan of the settled owners, with times from its first drain', () => {
    const plan = planOf(text);
    const ofSettledOwners = planOf(designWith(3, '', machines.replace('N0:16', 'N1:16')));
    const view = maintenanceView(clusterOf(text), plan);
    const expected = maintenanceView(clusterOf(text), ofSettledOwners);
    expect([plan.isPossible, plan.actions[0]?.time_ms]).toEqual([false, 3_600_000]);
    expect(view).toMatchObject({
      steps: expected.steps,
      timeLine: expected.timeLine,
      interrupted: expected.interrupted,
      displaced: expected.displaced,
    });
    expect(view.verdict.detail).toContain(settled);
  });

  it.each([
    ['text', settled],
    ['json', '"from":"settled"'],
    ['scenario', `# ${settled}\n  at 1h drain node N0`],
    ['powershell', settled],
  ])('names that start in the format %s', async (format, words) => {
    const { stdout, status } = await run(['maintenance', '-', '--format', format], text);
    expect([status, stdout]).toEqual([1, expect.stringContaining(words)]);
  });

  it('shows that start in the grid', () => {
    const cluster = clusterOf(text);
    const [service = ''] = cluster.virtualMachines.all.map(serviceKeyOf);
    const card = runToEnd(cardOf(cluster, { service, column: patchNightKey }));
    expect(card?.text).toContain('This is the outcome after the cluster has redistributed its roles.');
    expect(card?.actions[0]).toBe('1h drain node N0');
  });

  it('is not offered a move that the load balancer undoes', { tags: 'slow' }, async () => {
    const design = designWith(3, '', machines.replace('N0:16', 'N1:16'));
    const { stdout } = await run(['maintenance', '-', '--remedies'], design);
    expect(stdout).toContain('What would help');
    expect(stdout).not.toContain('Move V2 to N0');
  });
});
