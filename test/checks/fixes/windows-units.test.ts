/** A time without a unit only gets that of Windows if no other can be meant. */
import { expect, it } from 'vitest';
import { errorsOf, fixText } from '../support';
import { design, parts } from './typed-design';

const inCluster = (text: string): string => design({ cluster: parts.cluster.replace('quorum', `${text}  quorum`) });
const inRole = (text: string): string => design({ role: parts.role.replace('owner', `${text}  owner`) });
const inMachine = (text: string): string => design({ role: parts.role.replace('memory', `${text}  memory`) });

it.each([
  ['SameSubnetDelay = 1000', 'same_subnet_delay = 1000ms', inCluster],
  ['same_subnet_delay = 1000', 'same_subnet_delay = 1000ms', inCluster],
  ['ResiliencyDefaultPeriod = 600', 'resiliency_default_period = 600s', inCluster],
  ['QuarantineDuration = 7200', 'quarantine_duration = 7200s', inCluster],
  ['FailoverPeriod = 6', 'failover_period = 6h', inRole],
  ['RestartPeriod = 900000', 'restart_period = 900000ms', inMachine],
  ['AutomaticCriticalErrorActionTimeout = 30', 'automatic_critical_error_action_timeout = 30m', inMachine],
])('%s is an error, and becomes %s', (typed, meant, within) => {
  expect(errorsOf(within(typed))).toHaveLength(1);
  expect(fixText(within(typed)).text).toBe(within(meant));
});

it('says what Windows counts in', () => {
  expect(errorsOf(inCluster('same_subnet_delay = 1000'))).toEqual([
    expect.stringContaining('same_subnet_delay needs a unit. Windows counts it in milliseconds: write 1000ms.'),
  ]);
});

it.each([
  ['resiliency_default_period = 4', inCluster],
  ['SameSubnetDelay = 1', inCluster],
  ['RestartPeriod = 15', inMachine],
  ['ResiliencyPeriod = 4294967295', inRole],
])('%s gets no unit unasked', (typed, within) => {
  expect(errorsOf(fixText(within(typed)).text)).toHaveLength(1);
});
