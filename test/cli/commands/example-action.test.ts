import { expect, it } from 'vitest';
import { run, soundDesign } from '../run';

const designs = {
  san: soundDesign,
  pool: `cluster C { version = "2025" }
    node A { memory = 64GB }
    node B { memory = 64GB }
    storage Pool { kind = storage_spaces_direct }`,
};

it.each([
  ['san', 'fail HostB', '0s fail node HostB'],
  ['san', '5m kill HostB', '5m fail node HostB'],
  ['san', '0s fail LUN2', '0s fail disk LUN2'],
  ['san', '0s move VM2', '0s move group VM2'],
  ['san', '0s fail HV-01', '0s fail node HostA'],
  ['san', '0s repair storage X', '0s repair storage SAN'],
  ['san', '0s fail drive X', '0s fail node HostA'],
  ['san', '5 fail node HostA', '0s fail node HostA'],
  ['san', '', '0s fail node HostA'],
  ['pool', '0s fail drive X', '0s fail drive on node A'],
  ['pool', '0s fail drive B', '0s fail drive on node B'],
] as const)('with a %s, the refused action "%s" gets the example "%s"', async (design, typed, example) => {
  for (const [command, option] of [
    ['simulate', '--at'],
    ['graph', '--after'],
  ] as const) {
    const { status, stderr } = await run([command, '-', option, typed], designs[design]);
    expect([status, stderr]).toEqual([2, expect.stringContaining(`Example: ${option} "${example}"`)]);
    expect(await run([command, '-', option, example], designs[design])).toMatchObject({ status: 0 });
  }
});
