import { expect, it } from 'vitest';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { designFailures } from '../../src/analysis/tolerance/single-faults';
import { verdictOnFailures } from '../../src/presentation/tolerance/single-faults';
import { runToEnd } from '../../src/util/slices';
import { clusterOf } from '../support/design';

it.each([
  ['disk_only', 'node, witness', 'red'],
  ['disk_only', 'node', 'amber'],
  ['node_and_disk_majority', 'node, witness', 'amber'],
])('with %s, a design that must survive [%s] is %s', (model, kinds, mark) => {
  const cluster = clusterOf(`cluster C { must_survive = [${kinds}]  quorum { witness = Witness  model = ${model} } }
    node A { memory = 32GB }  node B { memory = 32GB }
    storage SAN  disk Witness { storage = SAN }  disk Data { storage = SAN  shared_volume = true }
    group V { virtual_machine V { memory = 2GB } }`);
  expect(verdictOnFailures(cluster, runToEnd(designFailures(new FailureSimulator(cluster)))).mark).toBe(mark);
});
