import { expect, it } from 'vitest';
import { failuresInEffect } from '../../src/analysis/recovery/repairs';
import { runResult } from '../../src/analysis/result/result';
import { recoveryView } from '../../src/presentation/result/recovery';
import { runToEnd } from '../../src/util/slices';
import { runOf } from '../support/result';

const crash = 'at 0s crash cluster_service on node A';

function design({
  version = '2022',
  kind = 'smb',
  quorum = 'quorum { witness = "account" }',
  more = 'node B',
} = {}): string {
  return `cluster C { version = "${version}"  ${quorum} }  defaults { node { memory = 64GB } }
    node A  ${more}  storage Files { kind = ${kind} }
    group V { owner = A  virtual_machine V { memory = 1GB } }`;
}

const diskWitness = { quorum: 'quorum { witness = Q }', more: 'node B  storage SAN  disk Q { storage = SAN }' };

it.each([
  ['keeps serving from a file share', {}, 'at 90s rejoin node A', []],
  ['is paused on block storage', { kind: 'sas' }, 'at 90s rejoin node A', [[20, 90]]],
  ['fails over after the resiliency period', {}, '', [[260, 340.5]]],
  ['fails over although its node had the disk witness', diskWitness, '', [[260, 340.5]]],
  ['fails over at once before 2016', { ...diskWitness, version: '2012R2' }, '', [[10, 96.5]]],
  ['stops if its node had the only vote', { quorum: '' }, '', [[20, null]]],
  ['stops on the only node', { more: '' }, 'at 10m rejoin node A', [[0, 680.5]]],
])('after a crash of the cluster service, a virtual machine %s', (_, options, later, seconds) => {
  const [, { outages }] = runOf(design(options), `${crash}; ${later}`);
  expect(outages.map(({ from_ms, to_ms }) => [from_ms / 1000, to_ms && to_ms / 1000])).toEqual(seconds);
});

it('the members of a guest cluster stay in contact', () => {
  const more = `node B  group W { owner = B  virtual_machine W { memory = 1GB } }
    guest_cluster G { members = [V, W]  group Role { owner = W  generic_service Service } }`;
  const [, { outages }] = runOf(design({ more }), `${crash}; at 2m rejoin node A`);
  expect(outages).toEqual([]);
});

it.each(['crash cluster_service on node A', 'start node A', 'force quorum on node A'])(
  '“%s” is refused meanwhile',
  (action) => {
    const { refused } = runResult(...runOf(design({ more: '' }), `${crash}; at 10m ${action}`));
    expect(refused.map((refusal) => refusal.action.text)).toEqual([action]);
  },
);

it('the recovery names the cluster service', () => {
  const view = runToEnd(recoveryView(...runOf(design({ more: '' }), crash)));
  expect(view?.repairs).toBe('Repair the cluster service of A.');
});

it.each(['at 1m fail node A; at 2m repair node A', 'at 1m restart node A'])('“%s” ends the crash', (boot) => {
  const { isClusterRunning, down } = runResult(...runOf(design({ more: '' }), `${crash}; ${boot}`));
  expect([isClusterRunning, down]).toEqual([true, []]);
});

it.each([
  [`${crash}; at 1m restart node A`, []],
  [`${crash}; at 1m fail node A; at 2m repair node A`, []],
  [`${crash}; at 1m fail node A`, ['fail node']],
  [`${crash}; at 1m restart node B`, ['crash cluster_service']],
  ['at 0s restart node A; at 1h crash cluster_service on node A', ['crash cluster_service']],
  [`at 0s isolate node A; ${crash}; at 1m restart node A`, ['isolate node']],
])('after “%s”, these failures are in effect: %j', (actions, forms) => {
  const [, run] = runOf(design({}), actions);
  expect(failuresInEffect(run).map(({ phrase }) => phrase.form)).toEqual(forms);
});
