import { expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import { runOf } from './support';

const cluster =
  clusterOf(String.raw`cluster C { version = "2022"  domain_controllers = [DC]  quorum { witness = Witness } }
  node A { memory = 32GB }  node B { memory = 32GB }
  storage SAN  disk Witness { storage = SAN }  disk Data { storage = SAN  volume "H:" }
  group DC { owner = A  virtual_machine DC { memory = 16GB } }
  group High { owner = B  priority = high  physical_disk Data  generic_service Agent { restart_action = none }
    virtual_machine High { memory = 24GB  vhd "H:\High.vhd" } }`);

it.each([
  ['Data permanently', [], 'High', 'failed'],
  ['High permanently', [], 'High', 'failed'],
  ['Data on node A', [], 'High', 'memory'],
  ['Agent permanently', [], 'DC', 'preempted'],
  ['Data permanently', ['2h repair resource Data'], 'DC', 'preempted'],
])('a retry only preempts if the role can then start: fail resource %s, then %j', (fault, later, down, why) => {
  const run = runOf(cluster, ['0s fail node B', `30m fail resource ${fault}`, ...later]);
  const lasting = run.outages.filter(({ subject, to_ms }) => subject.kind === 'virtual_machine' && to_ms === null);
  expect(lasting.map(({ subject, waits }) => [subject.name, waits.at(-1)?.why])).toEqual([[down, why]]);
  expect(run.bounded).toBeFalsy();
});
