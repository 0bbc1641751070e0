import { expect, it } from 'vitest';
import { findRecovery } from '../../src/analysis/recovery/recovery';
import { runResult } from '../../src/analysis/result/result';
import { verdictForRun } from '../../src/analysis/result/verdict';
import { describeResult } from '../../src/presentation/result/headline';
import { recoveryView } from '../../src/presentation/result/recovery';
import { runToEnd } from '../../src/util/slices';
import { expectInOrder } from '../support/events';
import { reasonsIn, runOf } from '../support/result';
import { farmDesign, guestDesign, hostsOf } from './guests-support';
import { virtualDomain } from './infrastructure-designs';

const restart = 'restart virtual_machine';
const single = (machine = '', version = '2012') => hostsOf({ hosts: [1], machine, version });
const local = (machine = '') => `${single()}\nvirtual_machine L { host = HV-01  memory = 1GB  ${machine} }`;

it.each([
  ['clustered', single(), 'A', '', ['A 0-90']],
  ['not clustered', local(), 'L', '', ['L 0-90']],
  ['without a boot time', single('boot_time = 0s'), 'A', '', ['A 0-30']],
  ['in a guest cluster', guestDesign({ hosts: [1, 2, 3] }), 'A', '', ['A 0-90', 'FC 0-3']],
  ['in an NLB cluster', farmDesign({ hosts: [1, 2], minimum: 1 }), 'A', '', ['A 0-90']],
  ['moved live', single(), 'A', 'at 10s move group A live', ['A 0-90']],
  ['stopped', single(), 'A', 'at 10s stop virtual_machine A', ['A 0-']],
  ['saved', local(), 'L', 'at 10s save virtual_machine L; at 100s start virtual_machine L', ['L 0-193.8']],
  ['failed over', single(), 'A', 'at 10s fail node HV-01', ['A 0-102.5']],
  ['lost with its host', local(), 'L', 'at 0s move group A live; at 25s fail node HV-01', ['L 0-']],
])('restarts a guest: %s', (_, design, name, later, expected) => {
  const [, { outages }] = runOf(design, `at 0s ${restart} ${name}; ${later}`);
  expect(
    outages.map(({ subject, from_ms, to_ms }) => `${subject.name} ${from_ms / 1000}-${to_ms ? to_ms / 1000 : ''}`),
  ).toEqual(expected);
  expect(outages[0]?.waits[0]?.why).toBe('starting');
});

it('does not change the resource', () => {
  const [cluster, run] = runOf(single('shutdown_action = failed'), `at 0s ${restart} A`);
  expect(run.events.filter(({ kind }) => kind === 'resource')).toEqual([]);
  expect(verdictForRun(cluster, run).mark).toBe('green');
});

it.each([
  [virtualDomain, 'DC', ['0s, domain_lost', '90s, domain_available']],
  [guestDesign({ hosts: [1, 2, 3], machine: 'boot_time = 0s' }), 'A', ['30s, node A, to up']],
])('takes the guest out of its domain or guest cluster until it has booted: %#', (design, name, events) => {
  expectInOrder(runOf(design, `at 0s ${restart} ${name}`)[1], events);
});

it.each([
  [single('state = off'), `at 0s ${restart} A`, 'A is not running'],
  [local('state = saved'), `at 0s ${restart} L`, 'L is not running'],
  [local(), `at 0s fail node HV-01; at 0s ${restart} L`, 'L is not running'],
  [single(), `at 0s fail node HV-01; at 0s ${restart} A`, 'A is not running'],
  [single(), `at 0s ${restart} A; at 1m ${restart} A`, 'A is still starting'],
])('refuses the restart: %#', (design, actions, why) => {
  const { refused } = runResult(...runOf(design, actions));
  expect(refused.map(({ refusal }) => refusal.text)).toEqual([`${why}, so it cannot be restarted`]);
});

const monitored = 'workload Shop { monitored = true }';

it.each([
  ['only raises an alert', single(monitored, '2008'), '', [`${restart} A`]],
  ['is not monitored', single('workload Shop'), '', [`${restart} A`]],
  ['is outside the cluster', local(monitored), '', [`${restart} L`]],
  ['is restarted by the cluster', single(monitored), '', undefined],
  ['needs no paused node', single('workload Shop'), 'at 1m pause node HV-02', [`${restart} A`]],
  ['shares its guest', single('workload Shop  workload Mail'), 'at 1m fail workload Mail', [`${restart} A`]],
  ['is saved', single('workload Shop'), 'at 1m save virtual_machine A', ['online group A', `${restart} A`]],
])('finds the steps for a failed workload that %s', (_, design, later, expected) => {
  const recovery = findRecovery(...runOf(design, `at 0s fail workload Shop; ${later}`));
  expect(recovery?.steps.map(({ action }) => action.text)).toEqual(expected);
});

it('describes the step, and the run that takes it', () => {
  const design = single(monitored, '2008');
  expect(runToEnd(recoveryView(...runOf(design, 'at 0s fail workload Shop')))).toMatchObject({
    isInRunbook: false,
    plan: {
      headline: 'Shop stays down until an administrator acts',
      steps: [
        {
          title: 'Restart A',
          caution: 'First try to start Shop in the guest: the restart interrupts everything in A.',
        },
      ],
    },
  });
  const recovered = runOf(design, `at 0s fail workload Shop; at 5m ${restart} A`);
  expect(describeResult(...recovered).sentence).toContain('An administrator restarted A.');
  expect(reasonsIn(...recovered)['Shop']).toBe(`waited until “${restart} A”`);
});

it('does not say that a restarting guest waited for the drain that saved it', () => {
  const design = `${single()}\ngroup L { owner = HV-01  priority = low  virtual_machine L { memory = 1GB } }`;
  expect(reasonsIn(...runOf(design, `at 0s ${restart} L; at 20s drain node HV-01`))['L']).toMatch(/^moved to /);
});
