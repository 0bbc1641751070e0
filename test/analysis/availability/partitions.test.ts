import { expect, it } from 'vitest';
import { estimateAvailability } from '../../../src/analysis/availability/availability';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';

it('counts the worse outcome for each service if either node can keep quorum', () => {
  const cluster = clusterOf(`cluster C { version = "2012R2"  quorum { witness = "//Files/Witness" } }
    network LAN { role = client }  network Heartbeat { role = cluster  mtbf = 365d  mttr = 8h }
    node A { memory = 32GB }  node B { memory = 32GB }
    group OnA { owner = A  virtual_machine OnA { memory = 20GB } }
    group OnB { owner = B  virtual_machine OnB { memory = 20GB } }`);
  const { subjects } = runToEnd(estimateAvailability(new FailureSimulator(cluster), ['network']));
  expect(subjects.map(({ downtime_ms }) => Math.round(downtime_ms / 3_600_000))).toEqual([8, 8]);
});
