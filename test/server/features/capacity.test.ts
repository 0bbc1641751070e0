import { describe, expect, it } from 'vitest';
import { readDesign } from '../../../src/model/design';
import type { CapacityAction, CapacityAlternatives } from '../../../src/protocol/capacity';
import type { PlanValues } from '../../../src/protocol/planning';
import { capacityActions, CapacityPlanner } from '../../../src/server/features/capacity';
import type { PlanActionContext } from '../../../src/server/features/planner';
import { runToEnd } from '../../../src/util/slices';
import { designOf, documentOf } from '../../support/design';
import { designWith } from './planning-design';

describe('the answers of Plan Capacity', () => {
  it.each<readonly [string, readonly number[], PlanValues, string, RegExp]>([
    [
      'as many as fit',
      [8],
      { vmMemory: 8 },
      '5 more VMs of 8 GB fit today, not counting disk space.',
      /^Why not 6\? After the loss of HV-0\d/,
    ],
    ['none', [24, 24], { vmMemory: 28 }, 'No more VMs of 28 GB fit today.', /^Why not 1\?/],
    ['too much already', [24, 24, 24], {}, 'No more VMs of 24 GB fit today.', /^Why\? After the loss of HV-01, VM1/],
  ])('%s', (_, memory, values, title, why) => {
    const found = runToEnd(new CapacityPlanner(designWith(memory)).more(values));
    expect(found.answer).toBe(title);
    expect(`${found.why.question} ${found.why.text}`).toMatch(why);
  });

  it.each<readonly [PlanValues, title: string, state: string]>([
    [{}, 'Your 3 nodes of 32 GB are enough', 'online'],
    [{ newMemory: 64, newCores: 8 }, 'You need 2 nodes of 64 GB and 8 cores', 'online'],
    [{ newMemory: 64 }, 'You need 2 nodes of 64 GB and 16 cores', 'online'],
    [{ newMemory: 128 }, 'You need 2 nodes of 128 GB and 16 cores', 'online'],
    [{ newMemory: 8, newCores: 8 }, 'No number of nodes of 8 GB and 8 cores is enough', 'pending'],
  ])('counts the nodes that are needed for %o', (values, title, state) => {
    const found = runToEnd(new CapacityPlanner(designWith([12, 12, 12])).nodes.hosts(values));
    expect(found.verdict).toMatchObject({ title, state });
  });

  it('proposes nodes for a mere list of virtual machines, and writes them with a witness that needs no domain', () => {
    const { nodes } = new CapacityPlanner(
      designOf('cluster C { domain_controllers = [] }\ngroup V { virtual_machine V { memory = 80GB } }'),
    );
    expect(runToEnd(nodes.hosts({})).verdict).toMatchObject({
      state: 'online',
      title: expect.stringMatching(/^You need 2 nodes and a witness, with 96 GB/) as string,
    });
    expect(runToEnd(nodes.alternatives({})).rows.map(({ origin }) => origin)).toEqual(['usual']);
    const change = runToEnd(nodes.change({}));
    const { cluster } = designOf('files' in change ? (change.files[0]?.text ?? '') : '');
    expect(cluster.nodes.all).toHaveLength(2);
    expect(cluster.switches.all).toHaveLength(2);
    expect(cluster.quorum?.values.model).toBe('node_and_cloud_majority');
  });

  it.each<readonly [CapacityAction, before: string, typed: number | undefined, after: string]>([
    ['setGrowth', '', 12.5, 'growth = 12.5'],
    ['setFreeSpace', 'free_space = 10', 30, 'free_space = 30'],
    ['setPerCore', 'processors_per_core = 4', undefined, ''],
    ['setFreeSpace', '', 100, 'free_space must be 0 to 90.'],
  ])('%s in a cluster with "%s" and the number %s', (action, before, typed, after) => {
    const document = documentOf(`cluster C { tolerates = 1  ${before} }`);
    const design = readDesign([document]);
    let text = '';
    const edit: PlanActionContext['edit'] = (edits) => {
      text = edits.reduce((one, { range, newText }) => one.change(range, newText), document).text();
      return { kind: 'edit', files: [] };
    };
    const result = capacityActions[action](new CapacityPlanner(design), { values: {}, typed, document, edit });
    expect('refused' in result ? result.refused : text.replace(/^.*tolerates = 1|\}/g, '').trim()).toBe(after);
  });

  const cellsOf = ({ rows }: CapacityAlternatives): readonly string[] =>
    rows.map(({ nodes, remark, memory, cores }) => `${nodes} × ${memory}, ${cores} ${remark}`.trim());

  it.each<readonly [PlanValues, readonly string[]]>([
    [{}, ['2 × 96 GB, 16', '3 × 64 GB, – with more memory', '4 × 32 GB, – today’s size']],
    [
      { newMemory: 64, newCores: 16 },
      ['2 × 96 GB, 16', '3 × 64 GB, – with more memory', '3 × 64 GB, 16 your size', '4 × 32 GB, – today’s size'],
    ],
    [{ otherMemory: 96 }, ['2 × 96 GB, 16 your size', '3 × 64 GB, – with more memory', '4 × 32 GB, – today’s size']],
    [
      { otherMemory: 8, newMemory: 512, newCores: 24 },
      [
        '2 × 96 GB, 16',
        '2 × 512 GB, 24 your size',
        '3 × 64 GB, – with more memory',
        '4 × 32 GB, – today’s size',
        'none × 8 GB, 16 your size',
      ],
    ],
  ])('lists the alternatives for %o', (values, rows) => {
    expect(cellsOf(runToEnd(new CapacityPlanner(designWith([24, 24, 24])).nodes.alternatives(values)))).toEqual(rows);
  });

  it('shows alternatives before all are found, but none that a later one replaces', () => {
    // 4 nodes of 768 GB are found before 3 nodes of 1 TB, which beat them.
    const machines = Array.from(
      { length: 8 },
      (_, at) => `group V${at} { virtual_machine V${at} { memory = 230GB  processors = 32 } }`,
    );
    const design = designOf(
      `cluster C { quorum { witness = "cloud" } }\nnode A { memory = 1TB }\nnode B { memory = 1TB }\n${machines.join('\n')}`,
    );
    const shown: (readonly string[])[] = [];
    const all = runToEnd(new CapacityPlanner(design).nodes.alternatives({}), ({ answer }) => {
      if (answer?.part === 'alternatives') shown.push(cellsOf(answer));
    });
    expect(cellsOf(all)).toEqual(expect.arrayContaining(shown.flat()));
    expect(shown.at(-2)?.length).toBeGreaterThan(1);
  });

  it('writes the selected nodes once, and then says that the design has them', () => {
    const values = { newMemory: 128, newCores: 16 };
    const change = runToEnd(new CapacityPlanner(designWith([24, 24, 24])).nodes.change(values));
    expect(change).toMatchObject({
      summary:
        'The design now has 2 nodes of 128 GB and 16 cores. Set memory_reserve to 11GB. Deleted HV-03. Set processors_per_core to 4.',
    });
    const changed = designOf('files' in change ? (change.files[0]?.text ?? '') : '');
    expect(runToEnd(new CapacityPlanner(changed).nodes.change(values))).toEqual({
      refused: 'The design has these nodes already.',
    });
  });
});

describe('the drives of a pool in Plan Capacity', () => {
  const pooled = (drives: string): string => `cluster C { version = "2025"  quorum { witness = "account" } }
${[1, 2, 3].map((number) => `node N${number} { memory = 64GB  memory_reserve = 8GB }`).join('\n')}
storage Pool { kind = storage_spaces_direct  ${drives} }
disk V { storage = Pool  size = 10TB  shared_volume = true  volume "C:/ClusterStorage/V" }
group VM { virtual_machine VM { memory = 8GB  vhd "C:/ClusterStorage/V/os.vhdx" { size = 1TB } } }`;
  const plannerOf = (drives: string) => new CapacityPlanner(designOf(pooled(drives))).nodes;

  it('are asked for, with the raw space that the pool needs', () => {
    const { verdict, drives } = runToEnd(plannerOf('').hosts({}));
    expect([verdict.state, drives?.count, drives?.type]).toEqual(['pending', undefined, 'SSD']);
    expect(verdict.detail).toContain(
      'The drives of Pool are not stated: it needs 30 TB (33 TB on the labels) of drives for all copies, and 3 more drives as a reserve.',
    );
    expect(runToEnd(plannerOf('drives = 6  drive_size = 2TB').hosts({})).verdict.state).toBe('online');
  });

  it.each([
    ['drive_size = 2TB', '3 nodes of 64 GB and 6 drives'],
    ['drives = 12  drive_size = 2TB', 'The minimum is 3 nodes with 6 drives in each.'],
  ])('are in the verdict for %s', (drives, expected) => {
    const { title, detail } = runToEnd(plannerOf(drives).hosts({})).verdict;
    expect(`${title} ${detail}`).toContain(expected);
  });

  it('are enough if only a volume has to be enlarged', () => {
    const design = designOf(pooled('drives = 4  drive_size = 2TB').replace('10TB', '1100GB'));
    const { verdict } = runToEnd(new CapacityPlanner(design).nodes.hosts({}));
    expect([verdict.state, verdict.title]).toEqual(['pending', 'To keep 20% free, add 190 GB to V']);
  });

  it.each<readonly [PlanValues, origin: string, nodes: number, drives: number]>([
    [{}, 'design', 3, 6],
    [{ keepsDrives: true }, 'drives', 5, 4],
  ])('are offered and written for %o', (values, origin, count, drives) => {
    const planner = plannerOf('drives = 4  drive_size = 2TB');
    expect(runToEnd(planner.alternatives(values)).rows).toContainEqual(
      expect.objectContaining({ origin, nodes: String(count), drives: String(drives) }),
    );
    const change = runToEnd(planner.change(values));
    const { nodes, storages } = designOf('files' in change ? (change.files[0]?.text ?? '') : '').cluster;
    expect([nodes.all.length, storages.all[0]?.values.drives]).toEqual([count, drives]);
  });

  it.each<readonly [CapacityAction, typed: number | undefined, after: string]>([
    ['setDrives', 6, 'drives = 6 }'],
    ['setDrives', undefined, 'storage_spaces_direct }'],
    ['setDrives', 0, '0 is not valid for drives.'],
    ['setDriveSize', 7.68, 'drive_size = 7152GB'],
    ['setDriveType', 0, 'drive_type = nvme'],
    ['setDriveType', -1, '-1 is not valid for drive_type.'],
  ])('%s takes the number %s', (action, typed, after) => {
    const document = documentOf(pooled('drives = 4'));
    let text = '';
    const edit: PlanActionContext['edit'] = (edits) => {
      text = edits.reduce((before, { range, newText }) => before.change(range, newText), document).text();
      return { kind: 'edit', files: [] };
    };
    const planner = new CapacityPlanner(readDesign([document]));
    const result = capacityActions[action](planner, { values: {}, typed, document, edit });
    expect('refused' in result ? result.refused : text.replaceAll(/ +/g, ' ')).toContain(after);
  });
});
