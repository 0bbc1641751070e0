import { expect, it } from 'vitest';
import { machinesStartingLate } from '../../src/analysis/result/late-starts';
import { describeResult } from '../../src/presentation/result/headline';
import { recoveryView } from '../../src/presentation/result/recovery';
import { runToEnd } from '../../src/util/slices';
import { runOf } from '../support/result';

function failStorage(later: string, version = '2025', machine = '') {
  const text = `cluster C { version = "${version}" }  defaults { node { memory = 64GB } }  node A  node B  node D
    storage SAN  disk CSV { storage = SAN  shared_volume = true }
    group V { owner = A  virtual_machine V { memory = 1GB  ${machine} } }`;
  return runOf(text, `at 0s fail storage SAN; ${later}`);
}

it.each([
  ['at 29m repair storage SAN', '2025', '', []],
  ['at 31m repair storage SAN', '2025', '', ['V']],
  ['at 90m repair storage SAN', '2012R2', '', ['V']],
  ['at 90m repair storage SAN', '2025', 'automatic_critical_error_action_timeout = 2h', []],
  ['at 10m repair storage SAN', '2025', 'automatic_critical_error_action_timeout = 1m', []],
  ['', '2025', '', []],
])('“%s” on %s with “%s” assumes the start of %j', (later, version, machine, names) => {
  const [, run] = failStorage(later, version, machine);
  expect(machinesStartingLate(run)).toEqual(names);
});

it('the result stays green, and shows the assumption', () => {
  const text =
    'This assumes that V starts by itself. After more than 30 min without storage, an administrator may have to start a virtual machine.';
  expect(describeResult(...failStorage('at 90m repair storage SAN'))).toMatchObject({
    mark: 'green',
    notes: [{ text }],
  });
});

it('the repair ends with the start of the virtual machines', () => {
  expect(runToEnd(recoveryView(...failStorage('')))?.repairs).toBe(
    'Repair storage SAN. Afterwards, start the virtual machines that are still off.',
  );
});
