import { expect, it } from 'vitest';
import { designAssumptions } from '../../../src/presentation/assumptions';
import { clusterOf } from '../../support/design';

it.each([
  ['West', 'adapter', true],
  ['West', 'node', false],
  ['East', 'adapter', false],
] as const)('with a third node in %s, a verdict on each %s names the tie of a regroup: %s', (third, kind, isNamed) => {
  const nodes = ['East', 'East', third].map(
    (network, index) =>
      `node N${index} { adapter A { switch = S  networks = [${network}] }  adapter B { switch = S  networks = [Sync] } }`,
  );
  const cluster = clusterOf(
    `cluster C  switch S  network East  network West  network Sync { role = cluster }  ${nodes.join('  ')}`,
  );
  expect(designAssumptions(cluster, [kind]).some(({ text }) => text.includes('lose only each other'))).toBe(isNamed);
});
