/** A role only fails over to a node with the features for it. */
import { describe, expect, it } from 'vitest';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { clusterOf } from '../support/design';
import { runOf } from './support';

describe('the features of the only other node', () => {
  it.each([
    ['failover_clustering, "Hyper-V"', []],
    ['failover_clustering', ['VM']],
    ['hyper_v', ['VM', 'Service']],
  ])('%s keep %j down', (features, expected) => {
    const cluster = clusterOf(`cluster C { version = "2022"  quorum { witness = "\\\\FILES\\Vote" } }
      node A { memory = 64GB }
      node B { memory = 64GB  features = [${features}] }
      group VM { owner = A  virtual_machine VM { memory = 8GB } }
      group Service { owner = A  generic_service Service }`);
    const { down } = new FailureSimulator(cluster).evaluate(runOf(cluster, ['0s fail node A']));
    expect(down.map(({ name }) => name)).toEqual(expected);
  });
});
