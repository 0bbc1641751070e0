import { describe, expect, it } from 'vitest';
import type { Design } from '../../../src/model/design';
import type { PlanValues } from '../../../src/protocol/planning';
import { MaintenancePlanner } from '../../../src/server/features/maintenance';
import { runToEnd } from '../../../src/util/slices';
import { smallDesign, splitMemory } from '../../analysis/small-design';
import { headOf, machineGroup } from '../../simulation/support';
import { designOf } from '../../support/design';
import { designWith } from './planning-design';

describe('the answers of Plan Maintenance', () => {
  const viewOf = (design: Design, values: PlanValues) => runToEnd(new MaintenancePlanner(design).view(values));

  const withSettings = ({ documents }: Design, settings: string): Design =>
    designOf(documents[0]?.text().replace(/^cluster .*?\{/m, `$& ${settings} `) ?? '');

  it.each<readonly [string, Design, PlanValues, string, RegExp]>([
    ['nothing is interrupted', designWith([4]), {}, 'All 3 nodes are updated by 23:01', /^No role is interrupted\.$/],
    [
      'after midnight',
      withSettings(designWith([4]), 'maintenance_start = "23:30"'),
      {},
      'All 3 nodes are updated by 0:31 (+1 day)',
      /./,
    ],
    ['one host', designWith([4]), { order: ['HV-03'] }, 'The node is updated by 22:21', /./],
    [
      'a low priority',
      designWith([4], 'priority = low'),
      {},
      'All 3 nodes are updated by 23:04',
      /^1 VM is interrupted/,
    ],
    [
      'a file server moves offline',
      designWith([4], '', 'group "FS" { owner = HV-02  file_server "Files" { } }'),
      {},
      'All 3 nodes are updated by 23:01',
      /^1 role is interrupted twice for /,
    ],
    [
      'no other host',
      designWith([20, 20, 20]),
      {},
      'This plan has an outage',
      /^VM1, VM2 and VM3 are off while a node restarts\. While HV-01 is off, the other nodes lack 192 MB of memory\.$/,
    ],
  ])('%s', (_, design, values, title, detail) => {
    expect(viewOf(design, values).verdict).toMatchObject({ title, detail: expect.stringMatching(detail) as string });
  });

  it('says what a second failure would do', () => {
    expect(viewOf(designWith([12, 12, 12]), {}).steps[0]?.risk?.text).toMatch(
      /^If HV-02 fails meanwhile, 1 VM stays down/,
    );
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

  it.each([
    [
      'live moves',
      smallDesign(3, splitMemory),
      { moveFirst: 'V3 from H2 to H3, then V1 from H1 to H2', moveBack: 'V1 from H2 to H1, then V3 from H3 to H2' },
      null,
    ],
    [
      'saving and restoring',
      smallDesign(2, ['40@H1', '40@H2']).replace('owner = H1', 'owner = H1  priority = high'),
      {
        savingInDrain: 'saving V2 takes 8 min 33 s',
        returning: 'what was drained or is off',
        savingInReturn: 'restoring V2 takes 8 min 33 s',
      },
      null,
    ],
    [
      'the saving of a low priority',
      smallDesign(2, ['8@H1']).replace('owner', 'priority = low  owner'),
      { savingInDrain: 'saving and restoring V1 take 3 min 27 s' },
      null,
    ],
    [
      'the saving of what is not clustered',
      smallDesign(2, [], 'virtual_machine P { host = H1  memory = 8GB }'),
      { savingInDrain: 'saving P takes 1 min 43 s', savingInReturn: 'restoring P takes 1 min 43 s' },
      null,
    ],
  ])('shows %s in a step', (_, text, step, advice) => {
    expect(viewOf(withSettings(designOf(text), 'move_first = true'), { order: ['H1'] })).toMatchObject({
      steps: [step],
      advice,
    });
  });

  it('plans no live moves unasked', () => {
    const view = viewOf(designOf(smallDesign(3, splitMemory)), { order: ['H1'] });
    expect(view).toMatchObject({ verdict: { state: 'failed' }, steps: [{ moveFirst: null }] });
  });

  it('updates the nodes that the order of the design leaves out last', () => {
    const { steps } = viewOf(withSettings(designWith([4]), 'maintenance_order = [HV-03, HV-01]'), {});
    expect(steps.map(({ host }) => host)).toEqual(['HV-03', 'HV-01', 'HV-02']);
  });

  it('labels the time line with times of day, and a long one with days', () => {
    const labelsFor = (updateMinutes: number): readonly string[] =>
      viewOf(withSettings(designWith([8]), `update_time = ${updateMinutes}m`), {}).ticks.map(({ label }) => label);
    expect(labelsFor(20).slice(0, 3)).toEqual(['22:00', '22:10', '22:20']);
    expect(labelsFor(24 * 60)).toEqual(['22:00', '+1 day', '+2 days', '+3 days']);
  });

  it.each([
    ['with a network', 'network LAN\nnetwork Fast { speed = 10Gbps }', { network: 'Fast', speed: 10 }],
    ['without a network', '', { network: null, speed: 1 }],
  ])('shows the speed that it assumes %s', (_, network, expected) => {
    const machine = machineGroup({ name: 'VM1', group: 'owner = HV-01', memory: '16GB' });
    const design = designOf([headOf({ nodes: 3, version: '2022' }), network, machine].join('\n'));
    expect(viewOf(design, {})).toMatchObject(expected);
  });
});
