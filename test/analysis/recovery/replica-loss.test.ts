/** What is lost when a replica takes over: in the steps of a recovery, and in the targets. */
import { expect, it } from 'vitest';
import { recoveryLines } from '../../../src/presentation/recovery/text';
import { targetsText } from '../../../src/presentation/targets/text';
import { TargetsPlanner } from '../../../src/server/features/targets';
import { runToEnd } from '../../../src/util/slices';
import { databaseDesign, recoveryAfter, replicaDesign, witnessIn } from '../../presentation/recovery/designs';
import { designOf } from '../../support/design';

const database = (mode: string): string => witnessIn('London', databaseDesign({ mode }));
const twoDisks = `${witnessIn('North', replicaDesign({ replica: '' }))}
disk Bulk { storage = NorthSAN  shared_volume = true  volume "C:/ClusterStorage/Bulk"  replica SouthSAN { mode = asynchronous  lag = 2m } }
group Logs { owner = N1  virtual_machine Logs { memory = 8GB  vhd "C:/ClusterStorage/Bulk/logs.vhdx" } }`;
const [cut, joined] = ['disconnect site London from site Leeds', 'connect site London to site Leeds'];

// prettier-ignore
it.each([
  [database('asynchronous  lag = 10m'), `0s ${cut}; 1m fail site London`, 'DR is up to 11 min behind.'],
  [database('asynchronous'), `0s ${cut}; 1m fail site London`, 'DR is at least 1 min behind.'],
  [database('synchronous'), `0s ${cut}; 1m fail site London`, 'DR is up to 1 min behind.'],
  [database('synchronous'), `0s ${cut}; 1m ${joined}; 5h ${cut}; 302m fail site London`, 'DR is up to 2 min behind.'],
  [twoDisks, '0s disconnect site North from site South; 1m fail site North', 'SouthSAN is up to 1 min behind for Data, and up to 3 min behind for Bulk.'],
])('counts from the loss of contact, and adds the lag: %#', (design, actions, expected) => {
  expect(recoveryLines(recoveryAfter(design, actions)).join('\n')).toContain(expected);
});

function targetsOf(design: string): string {
  const tiered = `${design}\ntier Gold { rto = 2h  rpo = 30s }\ndefaults { group { tier = Gold } }`;
  return targetsText(runToEnd(new TargetsPlanner(designOf(tiered), []).view()));
}

it.each([
  ['30s', /ERP .* 30 s +30 s +met[^]*includes the 20 s for which its primary still writes/],
  ['5s', /Disaster.*\n.*\n +ERP .* 20 s +30 s +met/],
])('needs a lag of %s to cover the time until a failed link is noticed', (lag, expected) => {
  expect(targetsOf(replicaDesign({ replica: `mode = asynchronous  lag = ${lag}` }))).toMatch(expected);
});
