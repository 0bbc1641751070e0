import { expect, it } from 'vitest';
import { isRebalancing, movedRoles } from '../../../src/analysis/result/moved';
import { exampleText } from '../../diagram/examples';
import { runOf } from '../../support/result';
import { smallDesign } from '../small-design';

it('a later move of the load balancer is not a consequence of a failure', () => {
  const [cluster, run] = runOf(exampleText('three-node-lab'), 'at 0s fail node LAB-03');
  expect(run.events.some((event) => isRebalancing(run, event) && event.subject.name === 'BUILD-01')).toBe(true);
  expect(movedRoles(cluster, run).map(({ role }) => role.name)).toEqual(['SQL-01']);
});

it.each([
  ['at 0s fail node H1', ['H2', 'H3']],
  ['at 0s fail node H1; at 20m fail node H2', ['H3']],
])('roles have only moved to nodes that still run: %s', (statements, owners) => {
  const moved = movedRoles(...runOf(smallDesign(3, ['30@H1', '30@H1', '20@H2', '20@H3']), statements));
  expect(moved.map(({ owner }) => owner).sort()).toEqual(owners);
});
