import { describe, expect, it } from 'vitest';
import { mixedDesign, mixedTiers } from '../../../bench/generate';
import { runCall } from '../../../src/cli/commands';
import { parseArguments } from '../../../src/cli/parse';
import { pipe, type OutputStream } from '../../../src/cli/terminal/display';
import { work } from '../../../src/run/work';
import { sampleOf } from '../../support/sample';
import { run } from '../run';

const terminal = { columns: 200, hasColor: false };
const design = `${mixedDesign(3, 6)}${mixedTiers.replace('15m', '3m')}`;

/** Returns the texts in the order in which they are printed, each with the number of runs before it. */
async function printedBy(args: readonly string[], text: string, stream: OutputStream) {
  const parsed = parseArguments([...args, '-']);
  if (!('call' in parsed)) throw new Error('The arguments are invalid.');
  const printed: { text: string; runs: number }[] = [];
  const print = (part: string): void => {
    printed.push({ text: part, runs: work.runs });
  };
  const display = { stdout: stream, stderr: stream, isVerbose: false };
  print((await runCall(parsed.call, new TextEncoder().encode(text), undefined, display, print)).stdout);
  return printed;
}

describe.each(
  sampleOf<[string[], RegExp, RegExp]>([
    [['capacity'], /Your \d nodes/, /On today’s nodes/],
    [['capacity', '--vm-memory', '1GB'], /^On today’s nodes/, /Your \d nodes/],
    [['targets'], /Disaster/, /Then:/],
    [['verify', '--failures', '2'], /does not survive/, /Then:/],
    [['simulate', '--at', '0s fail storage SAN'], /What happens/, /To recover/],
  ]),
)('%j', (args, first, later) => {
  it('prints its answer in a terminal before it calculates the rest', async () => {
    const printed = await printedBy(args, design, terminal);
    const texts = printed.map(({ text }) => text);
    expect(texts[0]).toMatch(first);
    expect(texts.slice(1).join('')).toMatch(later);
    expect(printed[0]?.runs).toBeLessThan(work.runs);
    expect(texts.join('')).toBe((await run([...args, '-'], design, terminal)).stdout);
  });

  it('prints once to a pipe, and as JSON', async () => {
    expect(await printedBy(args, design, pipe)).toHaveLength(1);
    expect(await printedBy([...args, '--format', 'json'], design, terminal)).toHaveLength(1);
  });
});

it.each([
  ['an open question', design.replaceAll(/(?= {2}vhd)/g, '  maximum_memory = 512GB'), /dynamic memory/],
  ['an error', `${design}\ngroup Broken { network_name Name }`, /Role Broken has an error/],
])('the headline of capacity comes with %s', async (_, text, expected) => {
  const [first] = await printedBy(['capacity', '--no-alternatives'], text, terminal);
  expect(first?.text).toMatch(expected);
});
