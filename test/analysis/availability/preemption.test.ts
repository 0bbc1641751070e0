import { expect, it } from 'vitest';
import { estimateAvailability } from '../../../src/analysis/availability/availability';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';

it.each([
  ['8GB', 0],
  ['16GB', 7],
])('if an administrator resumes its node for two others, a low-priority VM of %s is down for %i h', (memory, hours) => {
  const cluster = clusterOf(`cluster C { version = "2012R2"  quorum { witness = "//Files/Witness" } }
    node A { memory = 32GB  mtbf = 365d  mttr = 8h }  node B { memory = 32GB  state = paused }
    group First { owner = A  virtual_machine First { memory = 10GB } }
    group Second { owner = A  virtual_machine Second { memory = 10GB } }
    group Low { owner = B  priority = low  virtual_machine Low { memory = ${memory} } }`);
  const { subjects } = runToEnd(estimateAvailability(new FailureSimulator(cluster), ['node']));
  const low = subjects.find(({ subject }) => subject.name === 'Low');
  expect((low?.downtime_ms ?? NaN) / 3_600_000).toBeCloseTo(hours, 1);
});
