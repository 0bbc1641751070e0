import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { stepperHash, stepperScript } from '../../../src/presentation/report/stepper';
import { exampleText } from '../../diagram/examples';
import { put, run, soundDesign, temporaryFolder } from '../run';

const design = put(temporaryFolder(), 'design.hacluster', `${soundDesign}\nscenario Nothing { }`);
const simulate = (...args: readonly string[]) => run(['simulate', design, '--format', 'html', ...args]);

it('allows its script by its hash', () => {
  expect(stepperHash).toBe(`sha256-${createHash('sha256').update(stepperScript).digest('base64')}`);
});

it('draws the first phases and the result of a long run, and says so', async () => {
  const actions = Array.from({ length: 60 }, (_, hour) => `${hour}h ${hour % 2 ? 'repair' : 'fail'} disk Witness`);
  const { stdout } = await simulate(...actions.flatMap((action) => ['--at', action]));
  const count = /The run has (\d+) phases\. This report shows the first 49 and the result\./.exec(stdout)?.[1];
  const numbers = Array.from(stdout.matchAll(/Phase (\d+) of/g), ([, number]) => number);
  expect(numbers.slice(47)).toEqual(['48', '49', count]);
});

it('reports a run in which nothing happens', async () => {
  expect((await simulate('--scenario', 'Nothing')).stdout).toContain('Simulation report <b>Nothing</b>');
});

it('does not write over the design', async () => {
  const { status, stderr } = await simulate('--scenario', 'Nothing', '-o', design);
  expect([status, stderr]).toEqual([2, expect.stringContaining('this command reads it')]);
});

it('reports a run in which a role stays down', async () => {
  const lab = put(temporaryFolder(), 'lab.hacluster', exampleText('three-node-lab'));
  const { status, stdout } = await run(['simulate', lab, '--format', 'html', '--at', '0s fail disk CSV2']);
  expect([status, stdout.includes('Shop stays down')]).toEqual([0, true]);
});
