/** One design, one answer: commands agree with each other and with themselves. */
import { expect, it } from 'vitest';
import { compareSafety } from '../../src/analysis/changes/safer';
import { designsView } from '../../src/presentation/compare-table';
import { runToEnd } from '../../src/util/slices';
import { run } from '../cli/run';
import { clusterOf } from '../support/design';
import { clinic } from '../support/targets';

const adapters = 'adapter P1 { switch = S1  networks = [LAN] }  adapter P2 { switch = S2  networks = [LAN] }';
const teamed = `cluster C { version = "2022"  quorum { witness = "account" } }
switch S1
switch S2
network LAN
node A { memory = 64GB  ${adapters} }
node B { memory = 64GB  ${adapters} }
group Web { ip_address Address { network = LAN } }`;

it.each([
  [[], teamed, false],
  [['--of', 'Web'], teamed, false],
  [['--kinds', 'network'], teamed, true],
  [[], teamed.replace('version', 'must_survive = [node, network]  version'), true],
  [[], teamed.replaceAll(adapters, ''), true],
])(
  'cutsets %j fails a whole network only without its adapters, or on request (%#)',
  async (options, text, isListed) => {
    const { stdout, status } = await run(['cutsets', '-', '--order', '1', ...options], text);
    expect([status, stdout.includes('  network LAN\n')]).toEqual([0, isListed]);
  },
);

it('compare gives the time until the last application is back', () => {
  const comparison = runToEnd(compareSafety(clusterOf(clinic), clusterOf(clinic)));
  const row = designsView(comparison, { a: 'A', b: 'B' }).rows.find(({ label }) => label === 'Any one node');
  expect(row?.a.text).toBe('back after 8 min 41 s');
});

it('verify suggests the switches and adapters in place of their network', async () => {
  expect((await run(['verify', '-'], teamed)).stdout).toContain('use --kinds node,witness,switch,adapter.');
});
