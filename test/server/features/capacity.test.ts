import { describe, expect, it } from 'vitest';
import type { PlanValues } from '../../../src/protocol/planning';
import { CapacityPlanner } from '../../../src/server/features/capacity';
import { runToEnd } from '../../../src/util/slices';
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
    [
      { newMemory: 64, newProcessors: 16 },
      'You need 2 nodes of 64 GB and 8 cores',
      'online',
      /^2 nodes of 39 GB would be enough/,
    ],
    [{ growth: 50 }, 'With 50% growth, you need 4 nodes of 32 GB', 'pending', /^$/],
    [{ newMemory: 8 }, 'No number of nodes of 8 GB is enough', 'pending', /^$/],
  ])('counts the nodes that are needed for %o', (values, title, state, notes) => {
    const found = runToEnd(new CapacityPlanner(designWith([12, 12, 12])).hosts(values));
    expect(found.verdict).toMatchObject({ title, state });
    expect(found.note ?? '').toMatch(notes);
  });
});
