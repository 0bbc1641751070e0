import { describe, expect, it } from 'vitest';
import type { CapacityAlternatives } from '../../../src/protocol/capacity';
import type { PlanValues } from '../../../src/protocol/planning';
import { CapacityPlanner } from '../../../src/server/features/capacity';
import { runToEnd } from '../../../src/util/slices';
import { designOf } from '../../support/design';
import { designWith } from './planning-design';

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

  it.each<readonly [PlanValues, title: string, state: string, notes: RegExp]>([
    [{}, 'You need 3 nodes of 32 GB', 'online', /^$/],
    [{ newMemory: 64, newCores: 8 }, 'You need 2 nodes of 64 GB and 8 cores', 'online', /^$/],
    [{ newMemory: 64 }, 'You need 2 nodes of 64 GB and 16 cores', 'online', /^$/],
    [{ newMemory: 128 }, 'You need 2 nodes of 128 GB and 16 cores', 'online', /^2 nodes of 64 GB would be/],
    [{ growth: 50 }, 'With 50% growth, you need 4 nodes of 32 GB', 'pending', /^$/],
    [{ newMemory: 8, newCores: 8 }, 'No number of nodes of 8 GB and 8 cores is enough', 'pending', /^$/],
  ])('counts the nodes that are needed for %o', (values, title, state, notes) => {
    const found = runToEnd(new CapacityPlanner(designWith([12, 12, 12])).nodes.hosts(values));
    expect(found.verdict).toMatchObject({ title, state });
    expect(found.note ?? '').toMatch(notes);
  });

  const onDisk = (size: string): string =>
    `storage S\ndisk D { storage = S  size = ${size}  shared_volume = true  volume "C:\\ClusterStorage\\D" }
group F { virtual_machine F { memory = 1GB  vhd "C:\\ClusterStorage\\D\\f.vhdx" { size = ${size} } } }`;

  it.each<readonly [size: string, growth: number, state: string, row: string, detail: RegExp]>([
    ['8881GB', 0, 'online', '8.7 TB of 8.7 TB', /any one node\.$/],
    ['8881GB', 30, 'pending', '11.3 TB of 8.7 TB', /; with growth, 2\.6 TB of storage is missing\.$/],
    ['8830GB', 0, 'online', '8,830 GB of 8,830 GB', /any one node\.$/],
  ])('judges a full disk of %s with %d per cent of growth', (size, growth, state, row, detail) => {
    const { verdict, resources } = runToEnd(
      new CapacityPlanner(designWith([4], '', onDisk(size))).nodes.hosts({ growth }),
    );
    expect(verdict).toMatchObject({ state, detail: expect.stringMatching(detail) as string });
    expect(`${resources[2]?.needed ?? ''} of ${resources[2]?.available ?? ''}`).toBe(row);
  });

  it.each<readonly [more: string, detail: RegExp, storage: RegExp]>([
    ['', /; with growth, 4 nodes are needed\.$/, /^The design does not say how much storage its VMs have/],
    [
      onDisk('100GB'),
      /; with growth, 4 nodes are needed and 50 GB of storage is missing\.$/,
      /missing\. In the design, increase the size of D to 150GB\./,
    ],
  ])('names all that growth lacks, case %#', (more, detail, storage) => {
    const design = designWith([12, 12, 12], '', more);
    const { verdict, resources } = runToEnd(new CapacityPlanner(design).nodes.hosts({ growth: 50 }));
    expect(verdict.detail).toMatch(detail);
    expect(resources[2]?.why).toMatch(storage);
  });

  it.each([
    ['', false],
    [onDisk('100GB'), true],
  ])('says that more VMs have no disk space if the design has sizes, case %#', (more, isSaid) => {
    const { verdict } = runToEnd(new CapacityPlanner(designWith([8], '', more)).more({ vmMemory: 8 }));
    expect(verdict.detail.endsWith('Their disk space is not counted.')).toBe(isSaid);
  });

  it('says that a stopped VM is started instead of the extra ones', () => {
    const design = designWith([8], '', 'group Old { state = offline  virtual_machine Old { memory = 8GB } }');
    expect(runToEnd(new CapacityPlanner(design).more({ vmMemory: 8 })).stopped).toBe(
      'If the VM that is stopped now was started and no VM was added, the design would still survive.',
    );
  });

  it.each([
    [64, true],
    [128, false],
  ])('says whether nodes of %d GB lack room for a stopped virtual machine', (newMemory, isSaid) => {
    const design = designWith([12, 12, 12], '', 'group OLD { virtual_machine OLD { memory = 28GB  state = off } }');
    const { remarks } = runToEnd(new CapacityPlanner(design).nodes.hosts({ newMemory }));
    expect(remarks.some(({ title }) => title.endsWith('these nodes would not be enough'))).toBe(isSaid);
  });

  const cellsOf = ({ rows }: CapacityAlternatives): readonly string[] =>
    rows.map(({ nodes, remark, memory, cores }) => `${nodes} × ${memory}, ${cores} ${remark}`.trim());

  it.each<readonly [PlanValues, readonly string[]]>([
    [{}, ['2 × 128 GB, 16', '3 × 64 GB, 16', '4 × 32 GB, – today’s size']],
    [{ newMemory: 64, newCores: 16 }, ['2 × 128 GB, 16', '3 × 64 GB, 16', '4 × 32 GB, – today’s size']],
    [{ otherMemory: 96 }, ['2 × 96 GB, 16 your size', '4 × 32 GB, – today’s size']],
    [
      { otherMemory: 8, newMemory: 512, newCores: 24 },
      [
        '2 × 128 GB, 16',
        '2 × 512 GB, 24 your size',
        '3 × 64 GB, 16',
        '4 × 32 GB, – today’s size',
        'none × 8 GB, 16 your size',
      ],
    ],
  ])('lists the alternatives for %o', (values, rows) => {
    expect(cellsOf(runToEnd(new CapacityPlanner(designWith([24, 24, 24])).nodes.alternatives(values)))).toEqual(rows);
  });

  it('shows the alternatives as they are found', () => {
    const counts: number[] = [];
    runToEnd(new CapacityPlanner(designWith([24, 24, 24])).nodes.alternatives({}), ({ answer }) => {
      if (answer?.part === 'alternatives') counts.push(answer.rows.length);
    });
    expect(counts).toEqual([1, 2, 3]);
  });

  it('writes the selected nodes once, and then says that the design has them', () => {
    const values = { newMemory: 128, newCores: 16 };
    const change = runToEnd(new CapacityPlanner(designWith([24, 24, 24])).nodes.change(values));
    expect(change).toMatchObject({
      summary: 'The design now has 2 nodes of 128 GB and 16 cores. Deleted HV-03. Changed processor_ratio from 8 to 2.',
    });
    const changed = designOf('files' in change ? (change.files[0]?.text ?? '') : '');
    expect(runToEnd(new CapacityPlanner(changed).nodes.change(values))).toEqual({
      refused: 'The design has these nodes already.',
    });
  });
});
