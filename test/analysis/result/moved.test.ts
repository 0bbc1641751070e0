import { expect, it } from 'vitest';
import { isRebalancing, movedRoles } from '../../../src/analysis/result/moved';
import { exampleText } from '../../diagram/examples';
import { runOf } from '../../support/result';

it('a later move of the load balancer is not a consequence of a failure', () => {
  const [cluster, run] = runOf(exampleText('three-node-lab'), 'at 0s fail node LAB-03');
  expect(run.events.some((event) => isRebalancing(run, event) && event.subject.name === 'BUILD-01')).toBe(true);
  expect(movedRoles(cluster, run).map(({ role }) => role.name)).toEqual(['SQL-01']);
});
