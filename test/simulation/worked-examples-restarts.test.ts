import { expect, it } from 'vitest';
import { assumedOfRestarts } from '../../src/presentation/result/assumptions';
import { clusterOf } from '../support/design';
import { runOf } from './support';

it.each([
  ['', '0s restart node B', 300, true],
  ['', '0s restart server S', 300, true],
  ['node { boot_time = 0s }', '0s restart node B', 0, false],
  ['server { boot_time = 0s }', '0s restart server S', 0, false],
  ['node { boot_time = 2m }', '0s restart node B', 120, false],
  ['', '0s shutdown node B; 1m start node B', 60, false],
  ['', '0s fail server S; 1m repair server S', 60, false],
])('with the defaults “%s”, “%s” ends after %i s', (defaults, actions, seconds, isAssumed) => {
  const cluster = clusterOf(`cluster C { version = "2022"  quorum { witness = "account" } }
    defaults { ${defaults} }
    node A { memory = 8GB }
    node B { memory = 8GB }
    server S`);
  const run = runOf(cluster, actions.split('; '));
  expect(run.events.findLast(({ to }) => to === 'up')?.time_ms).toBe(seconds * 1000);
  expect(assumedOfRestarts(run).length > 0).toBe(isAssumed);
});
