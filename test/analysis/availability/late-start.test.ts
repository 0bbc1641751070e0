import { expect, it } from 'vitest';
import { estimateAvailability } from '../../../src/analysis/availability/availability';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';

// Huge never starts, so the failure is only tried at once, while Late still boots on B.
it.each([
  ['1m', 8],
  ['30m', 8.5],
])('a VM that starts late and boots for %s is down for %d h if its node fails for 8 h', (bootTime, hours) => {
  const cluster = clusterOf(`cluster C { version = "2022"  quorum { witness = "//Files/Witness" } }
    node A { memory = 32GB }  node B { memory = 32GB  mtbf = 365d  mttr = 8h  boot_time = 0s }
    group First { owner = A  priority = high  virtual_machine First { memory = 20GB } }
    group Late { owner = A  virtual_machine Late { memory = 20GB  boot_time = ${bootTime} } }
    group Huge { owner = A  priority = low  virtual_machine Huge { memory = 64GB } }`);
  const { subjects } = runToEnd(estimateAvailability(new FailureSimulator(cluster), ['node']));
  const late = subjects.find(({ subject }) => subject.name === 'Late');
  expect((late?.downtime_ms ?? NaN) / 3_600_000).toBeCloseTo(hours, 1);
});
