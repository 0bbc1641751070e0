import { describe, expect, it } from 'vitest';
import type { Design } from '../../../src/model/design';
import { runToEnd } from '../../../src/util/slices';
import type { PlanAction, PlanActionResult, PlanValues } from '../../../src/protocol/planning';
import { planAction } from '../../../src/server/features/planning';
import { CapacityPlanner } from '../../../src/server/features/capacity';
import { MaintenancePlanner } from '../../../src/server/features/maintenance';
import { designOf } from '../../support/design';
import { headOf, machineGroup, nodeName } from '../../simulation/support';

/** Three hosts with 32 GB, 30 GB of them for virtual machines; one virtual machine of a size on each of the first. */
function designWith(memory: readonly number[], group = '', more = ''): Design {
  const groups = memory.map((size, index) =>
    machineGroup({
      name: `VM${String(index + 1)}`,
      group: `owner = ${nodeName(index + 1)}  ${group}`,
      memory: `${String(size)}GB`,
    }),
  );
  const head = headOf({ nodes: 3, version: '2022', node: 'memory_reserve = 2GB' });
  return designOf([head, 'network "LAN" { speed = 10Gbps }', more, ...groups].join('\n'));
}

describe('the answers of Plan Capacity', () => {
  it.each<readonly [string, readonly number[], PlanValues, string, RegExp]>([
    ['as many as fit', [8], { vmMemory: 8 }, '5 more VMs', /^Why not 6\? After the loss of HV-0\d/],
    ['none', [24, 24], { vmMemory: 28 }, 'No more VMs', /^Why not 1\?/],
    ['too much already', [24, 24, 24], {}, 'No more VMs', /^Why\? After the loss of HV-01, VM1/],
  ])('%s', (_, memory, values, title, why) => {
    const found = runToEnd(new CapacityPlanner(designWith(memory)).more(values));
    expect(found.verdict.title).toBe(title);
    expect(`${found.why?.question ?? ''} ${found.why?.text ?? ''}`).toMatch(why);
  });

  it('says why the free memory differs from that of the design as it is', () => {
    const { bars } = runToEnd(new CapacityPlanner(designWith([8])).more({ vmMemory: 8 }));
    expect(bars[0]?.free.why).toMatch(/As the design is now, and without a failure, 30 GB are free\.$/);
  });

  it('compares a larger host with one more host', () => {
    const found = runToEnd(
      new CapacityPlanner(designWith([8])).replaced({ vmMemory: 8, host: 'hv-02', hostMemory: 64 }),
    );
    expect(found?.rows.map(({ label }) => label)).toEqual(['As it is', 'HV-02 with 64 GB', 'One more node with 32 GB']);
    expect(found?.rows[2]?.more).toBeGreaterThan(found?.rows[0]?.more ?? 0);
  });

  it.each<readonly [string, PlanValues, string, RegExp]>([
    [
      'hosts as they are',
      {},
      '3 nodes with 32 GB',
      /survives the loss of any one node\. 3 running VMs need 36\.2 GB, .* 3 nodes with 27 GB would be enough/,
    ],
    ['larger ones', { newMemory: 64 }, '2 nodes with 64 GB', /2 nodes with 39 GB would be enough too/],
    ['too small', { newMemory: 8 }, 'No number of nodes with 8 GB is enough', /need 36\.2 GB/],
  ])('counts the hosts that are needed: %s', (_, values, title, detail) => {
    const found = runToEnd(new CapacityPlanner(designWith([12, 12, 12])).hosts(values));
    expect(found.verdict).toMatchObject({ title, detail: expect.stringMatching(detail) as string });
  });
});

describe('the answers of Plan Maintenance', () => {
  const viewOf = (design: Design, values: PlanValues) => runToEnd(new MaintenancePlanner(design).view(values));

  it.each<readonly [string, Design, PlanValues, string, RegExp]>([
    [
      'nothing is interrupted',
      designWith([4]),
      {},
      'All 3 nodes are updated by 23:00',
      /^No service is interrupted\. A second/,
    ],
    ['after midnight', designWith([4]), { start: '23:30' }, 'All 3 nodes are updated by 0:30 (+1 day)', /./],
    ['one host', designWith([4]), { order: ['HV-03'] }, 'The node is updated by 22:20', /./],
    [
      'a low priority',
      designWith([4], 'priority = low'),
      {},
      'All 3 nodes are updated by 23:03',
      /^1 VM is interrupted/,
    ],
    [
      'a file server moves offline',
      designWith([4], '', 'group "FS" { owner = HV-02  file_server "Files" { } }'),
      {},
      'All 3 nodes are updated by 23:00',
      /^1 service is interrupted, for /,
    ],
    [
      'no other host',
      designWith([20, 20, 20]),
      {},
      'Not possible without an outage',
      /^VM1, VM2 and VM3 are off while a node restarts\.$/,
    ],
  ])('%s', (_, design, values, title, detail) => {
    expect(viewOf(design, values).verdict).toMatchObject({ title, detail: expect.stringMatching(detail) as string });
  });

  it('lists in each step what has to be off', () => {
    const low = machineGroup({ name: 'Low', group: 'owner = HV-03  priority = low', memory: '20GB' });
    const { steps } = viewOf(designWith([20, 20], 'priority = high', low), {});
    expect(steps.map(({ host, stopFirst, stuck }) => [host, stopFirst.names, stuck.names])).toEqual([
      ['HV-03', [], ['Low']],
      ['HV-01', ['Low'], []],
      ['HV-02', ['Low'], []],
    ]);
  });

  it('labels the time line with times of day, and a long one with days', () => {
    const labelsFor = (updateMinutes: number): readonly string[] =>
      viewOf(designWith([8]), { updateMinutes }).ticks.map(({ label }) => label);
    expect(labelsFor(20).slice(0, 3)).toEqual(['22:00', '22:10', '22:20']);
    expect(labelsFor(24 * 60)).toEqual(['22:00', '+1 day', '+2 days', '+3 days']);
  });

  it('takes the speed of the network from the page', () => {
    const drains = [{}, { speed: 1 }].map((values) => viewOf(designWith([16]), values).steps.map(({ drain }) => drain));
    expect(drains[0]).not.toEqual(drains[1]);
  });
});

describe('what a page can do with its answer', () => {
  const act = (action: PlanAction, values: PlanValues): PlanActionResult => {
    const design = designWith([8], 'priority = low');
    const [capacity, maintenance] = [new CapacityPlanner(design), new MaintenancePlanner(design)];
    const edit = (edits: readonly { readonly newText: string }[]): PlanActionResult => ({
      refused: edits.map(({ newText }) => newText).join(''),
    });
    const [document] = design.documents;
    if (!document) throw new Error('The design has no file.');
    return runToEnd(planAction({ capacity, maintenance }, action, { values, document, edit }));
  };
  it.each<readonly [PlanAction, PlanValues, RegExp]>([
    ['addMachines', { vmMemory: 16 }, /^\\n\\ngroup \\"NEW-1\\" \{ owner = \\"HV-02\\"/],
    ['changeHost', { host: 'HV-02', hostMemory: 64 }, /^64GB$/],
    ['addScenario', {}, /^\\n\\nscenario \\"Maintenance\\" \{\\n {2}at 0s drain node/],
    ['stepThroughMore', { vmMemory: 16 }, /0s fail node/],
    ['stepThroughPlan', {}, /0s drain node/],
    ['raisePriority', {}, /^medium$/],
    ['saveChecklist', {}, /Suspend-ClusterNode -Name 'HV-01' -Drain/],
  ])('%s', (action, values, expected) => {
    const result = act(action, values);
    expect('refused' in result ? JSON.stringify(result.refused).slice(1, -1) : JSON.stringify(result)).toMatch(
      expected,
    );
  });
});
