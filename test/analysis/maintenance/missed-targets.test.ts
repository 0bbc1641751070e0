import { expect, it } from 'vitest';
import { run } from '../../cli/run';
import { edited } from '../../support/infrastructure';
import { clinic } from '../../support/targets';

// With a low priority, SQL is saved and restored twice, for more than 3 minutes each time.
it.each([
  ['low', '2m', ', but Records misses its RTO of 2 min.'],
  ['low', '5m', '.'],
  ['medium', '2m', '.'],
])('with priority %s and an RTO of %s, the headline ends with "%s"', async (priority, rto, end) => {
  const { stdout, status } = await run(['maintenance', '-'], edited(clinic, ['high', priority], ['10m', rto]));
  expect([/^All 3 nodes are updated after [\w ]+(.*)/.exec(stdout)?.[1], status]).toEqual([end, 0]);
});
