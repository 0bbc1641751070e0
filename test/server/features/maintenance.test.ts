import { describe, expect, it } from 'vitest';
import type { Design } from '../../../src/model/design';
import type { MaintenanceAction, TimeLineRow } from '../../../src/protocol/maintenance';
import type { PlanActionResult, PlanValues } from '../../../src/protocol/planning';
import { MaintenancePlanner, maintenanceActions } from '../../../src/server/features/maintenance';
import { runToEnd } from '../../../src/util/slices';
import { smallDesign, splitMemory } from '../../analysis/small-design';
import { headOf, machineGroup } from '../../simulation/support';
import { designOf } from '../../support/design';
import { applicationsOnThreeNodes, twoRooms } from '../../support/planned-work';
import { designWith } from './planning-design';

const viewOf = (design: Design, values: PlanValues) => runToEnd(new MaintenancePlanner(design).view(values));

/** Returns each step as its lines, without the checks: `Drain H1. 1 VM, 8 GB: V1 to H2.` */
function linesOf(design: Design, values: PlanValues): readonly (readonly string[])[] {
  return viewOf(design, values).steps.map(({ lines, risk }) => [
    ...lines
      .filter(({ kind }) => kind === 'step' || kind === 'work')
      .map(({ text, reason }) => `${text} ${reason}`.trim()),
    ...(risk === null ? [] : [risk]),
  ]);
}

const rooms = designOf(twoRooms);
const north = { element: 'site:North', work_ms: 4 * 3_600_000 };

describe('the answers of Plan Maintenance', () => {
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
    ['one host', designWith([4]), { order: ['HV-03'] }, '1 of 3 nodes is updated by 22:21', /./],
    [
      'a low priority',
      designWith([4], 'priority = low'),
      {},
      'All 3 nodes are updated by 23:04',
      /^VM1 is interrupted/,
    ],
    [
      'a file server moves offline',
      designWith([4], '', 'group "FS" { owner = HV-02  file_server "Files" { } }'),
      {},
      'All 3 nodes are updated by 23:01',
      /^FS is interrupted twice for /,
    ],
    [
      'no other host',
      designWith([20, 20, 20]),
      {},
      'During the updates, 3 VMs are off for 28 min 38 s',
      /^VM1, VM2 and VM3 are off while a node restarts\. While HV-01 is off, the other nodes lack 192 MB of memory\.$/,
    ],
  ])('%s', (_, design, values, title, detail) => {
    expect(viewOf(design, values).verdict).toMatchObject({ title, detail: expect.stringMatching(detail) as string });
  });

  it('says what a second failure would do', () => {
    expect(viewOf(designWith([12, 12, 12]), {}).steps[0]?.risk).toMatch(/^If HV-02 fails meanwhile, 1 VM stays down/);
  });

  it('says in each step what has to be off', () => {
    const low = machineGroup({ name: 'Low', group: 'owner = HV-03  priority = low', memory: '20GB' });
    const [first, second] = linesOf(designWith([20, 20], 'priority = high', low), {});
    expect(first?.at(-1)).toMatch(/^No other node takes Low\./);
    expect(second?.[0]).toMatch(/^Shut down Low/);
  });

  // prettier-ignore
  it.each([
    [smallDesign(3, splitMemory), 'Move V2 to H3, then V1 to H2.'],
    [smallDesign(3, splitMemory), 'Move V1 to H1, then V2 to H2.'],
    [smallDesign(2, ['8@H1']), 'Drain H1. 1 VM, 8 GB: V1 to H2.'],
    [smallDesign(2, ['8@H1']).replace('owner', 'priority = low  owner'), 'V1 (saved) to H2. Saving and restoring V1 take 3 min 27 s.'],
    [smallDesign(2, [], 'virtual_machine P { host = H1  memory = 8GB }'), 'Saving P takes 1 min 43 s.'],
    [smallDesign(2, [], 'virtual_machine P { host = H1  memory = 8GB }'), 'Restoring P takes 1 min 43 s.'],
  ])('case %#: says in a step what moves', (text, sentence) => {
    expect(linesOf(withSettings(designOf(text), 'move_first = true'), { order: ['H1'] }).join('\n')).toContain(sentence);
  });

  it('plans no live moves unasked', () => {
    const view = viewOf(designOf(smallDesign(3, splitMemory)), { order: ['H1'] });
    expect(view).toMatchObject({ verdict: { state: 'failed' }, movesFirst: false });
  });

  it('updates the nodes that the order of the design leaves out last', () => {
    const { steps } = viewOf(withSettings(designWith([4]), 'maintenance_order = [HV-03, HV-01]'), {});
    expect(steps.map(({ host }) => host)).toEqual(['HV-03', 'HV-01', 'HV-02']);
  });

  it('labels the time line with times of day, and a long one with days', () => {
    const labelsFor = (updateMinutes: number): readonly string[] =>
      viewOf(withSettings(designWith([8]), `update_time = ${updateMinutes}m`), {}).timeLine.ticks.map(
        ({ label }) => label,
      );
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

describe('the plan for an element', () => {
  it('offers the elements by their kind', () => {
    const choices = viewOf(rooms, {}).choices.map(({ label, elements }) => [label, elements[0]]);
    expect(choices).toEqual([
      ['Nodes', { id: 'node:N1', label: 'node N1' }],
      ['Switches', { id: 'switch:SW1', label: 'switch SW1' }],
      ['Servers', { id: 'server:NAS', label: 'server NAS' }],
      ['Storage', { id: 'storage:SAN', label: 'storage SAN' }],
      ['Sites', { id: 'site:North', label: 'site North' }],
      ['Cluster', { id: 'cluster:PROD', label: 'the cluster' }],
    ]);
  });

  const withDownNode = designWith([4], '', 'node Spare { memory = 32GB  state = down }');
  // prettier-ignore
  it.each<readonly [PlanValues, string | null, string, string | null]>([
    [{ work_ms: 60_000 }, null, '20 min', null],
    [{ element: 'node:hv-02' }, 'node:HV-02', '20 min', null],
    [{ element: 'node:HV-02', work_ms: 5_400_000, order: ['HV-01'] }, 'node:HV-02', '1 h 30 min', null],
    [{ element: 'cluster:' }, `cluster:${withDownNode.cluster.name}`, '20 min', null],
    [north, null, '20 min', 'The design no longer has site North, so this is the plan for all nodes.'],
    [{ element: 'node:Spare' }, null, '20 min', 'Node Spare is down already, so this is the plan for all nodes.'],
  ])('%j is the plan for %s, off for %s', (values, element, duration, fallback) => {
    const view = viewOf(withDownNode, values);
    expect(view).toMatchObject({ element, duration, fallback });
    expect(view.steps).toHaveLength(element === null ? 3 : 1);
  });

  it('has the instructions with their times, and names a new day once', () => {
    const { lines = [] } = viewOf(rooms, north).steps[0] ?? {};
    expect(lines.filter(({ kind }) => kind === 'work').map(({ text, day }) => [text, day])).toEqual([
      ['Shut down NAS and DC1, then SW1, and turn off site North.', ''],
      ['Turn on site North: SW1, then NAS and DC1, then N1 and N2.', '+1 day'],
    ]);
    expect(lines.filter(({ day }) => day !== '')).toHaveLength(1);
    expect(lines[0]).toMatchObject({ time: '22:00', kind: 'check' });
  });
});

describe('the time line', () => {
  const nameOf = ({ name, roles }: TimeLineRow): string =>
    roles.length > 0 ? `${name} (${roles.map(nameOf).join(', ')})` : name;
  const withoutApplications = applicationsOnThreeNodes.replaceAll(/^application .*$/gm, '');

  // prettier-ignore
  it.each<readonly [string, Design, PlanValues, string]>([
    ['a site', rooms, north, 'Desktops (RDS) | Site North | N1 and N2 | S2'],
    ['a server that can just go', rooms, { element: 'server:DC1' }, 'Server DC1'],
    ['one node', designWith([4]), { element: 'node:HV-01' }, 'HV-01'],
    ['applications', designOf(applicationsOnThreeNodes), {}, 'CRM (V1, V2) | Desktops (V3) | 4 other VMs (V4, V7, V5, V6) | H1 | H2 | H3'],
    ['many roles', designOf(withoutApplications), {}, '7 VMs (V1, V4, V7, V2, V5, V3, V6) | H1 | H2 | H3'],
    ['few roles', designWith([4, 4], 'priority = low'), {}, 'VM1 | VM2 | HV-01 | HV-02 | HV-03'],
  ])('of %s', (_, design, values, expected) => {
    const { applications, roles, work, end_ms } = viewOf(design, values).timeLine;
    const rows = [...applications, ...roles, ...work];
    expect(rows.map(nameOf).join(' | ')).toBe(expected);
    expect(rows.flatMap(({ bars }) => bars).filter(({ from_ms, to_ms }) => from_ms < 0 || to_ms > end_ms)).toEqual([]);
  });
});

describe('the fields and buttons of Plan Maintenance', () => {
  /** An edit is returned as a refusal with its text. */
  const act = (action: MaintenanceAction, values: PlanValues, text = '', design = rooms): PlanActionResult => {
    const [document] = design.documents;
    if (!document) throw new Error('The design has no file.');
    const result = maintenanceActions[action](new MaintenancePlanner(design), {
      values,
      texts: [text],
      document,
      edit: (edits) => ({ refused: edits.map(({ newText }) => newText.trim()).join('') }),
    });
    return Symbol.iterator in result ? runToEnd(result) : result;
  };

  it.each([
    ['4 h', { kind: 'values', values: { work_ms: 14_400_000 } }],
    ['90 min', { kind: 'values', values: { work_ms: 5_400_000 } }],
    ['2,5 h', { kind: 'values', values: { work_ms: 9_000_000 } }],
    ['1 d 2 h 1 s', { kind: 'values', values: { work_ms: 93_601_000 } }],
    ['20', { kind: 'refusedText', text: '20', message: 'Add a unit, such as 20 s or 20 min.' }],
    ['0 s', { kind: 'refusedText', message: 'Type a time from 1 s to 7 d.' }],
    ['8 d', { kind: 'refusedText', message: 'Type a time from 1 s to 7 d.' }],
    ['', { kind: 'refusedText' }],
  ])('reads “%s” as the time of an element', (text, expected) => {
    expect(act('setDuration', north, text)).toMatchObject(expected);
  });

  const matching = (pattern: RegExp): unknown => expect.stringMatching(pattern);
  it.each<readonly [MaintenanceAction, PlanValues, object]>([
    ['setDuration', {}, { refused: matching(/update_time = 45m/) }],
    ['setDuration', { element: 'site:West' }, { refused: matching(/update_time = 45m/) }],
    ['stepThroughPlan', north, { name: 'Maintenance of site North' }],
    ['addScenario', north, { refused: matching(/^scenario "Maintenance of site North" \{[^]*shutdown site/) }],
    ['saveChecklist', north, { kind: 'saveReport', suffix: 'maintenance-site-North' }],
    ['saveScript', north, { suffix: '-maintenance-site-North.ps1' }],
    ['saveScript', {}, { suffix: '-maintenance.ps1' }],
    ['copyAnnouncement', north, { kind: 'copy', text: matching(/^Desktops: 22:00 to 2:\d\d \(\+1 day\)$/) }],
  ])('%s with %j', (action, values, expected) => {
    expect(act(action, values, '45 min')).toMatchObject(expected);
  });

  it('names a file with the letters and digits of an element', () => {
    const design = designWith([4], '', 'switch "Süd/1: core"');
    const result = act('saveScript', { element: 'switch:Süd/1: core' }, '', design);
    expect(result).toMatchObject({ suffix: '-maintenance-switch-Süd-1-core.ps1' });
  });
});
