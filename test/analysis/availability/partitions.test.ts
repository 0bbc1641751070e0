import { expect, it } from 'vitest';
import { estimateAvailability } from '../../../src/analysis/availability/availability';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';

const rates = 'mtbf = 30d  mttr = 24h';

it.each([
  ['one network', '20GB', '', '', '', 292],
  ['two networks', '20GB', '', '', `network Second { role = cluster  ${rates} }`, 10],
  ['a network and the first node', '4GB', rates, '', '', 5],
  ['a network and the second node', '4GB', '', rates, '', 5],
])('gives each service its worse outcome if either node can keep quorum: %s', (_, memory, ofA, ofB, more, hours) => {
  const cluster = clusterOf(`cluster C { version = "2012R2"  quorum { witness = "//Files/Witness" } }
    network LAN { role = client }  network Heartbeat { role = cluster  ${rates} }  ${more}
    node A { memory = 32GB  ${ofA} }  node B { memory = 32GB  ${ofB} }
    group OnA { owner = A  virtual_machine OnA { memory = ${memory} } }
    group OnB { owner = B  virtual_machine OnB { memory = ${memory} } }`);
  const { subjects } = runToEnd(estimateAvailability(new FailureSimulator(cluster), ['node', 'network']));
  expect(subjects.map(({ downtime_ms }) => Math.round(downtime_ms / 3_600_000))).toEqual([hours, hours]);
});
