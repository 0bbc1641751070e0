import { describe, expect, it } from 'vitest';
import { possibleFaults } from '../../../src/analysis/failures/faults';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { clusterOf } from '../../support/design';
import { capacityOf } from '../../support/questions';

describe.each(['site', 'rack'] as const)('virtual machines in more than one %s', (kind) => {
  const design = (more: string, memory = '8GB') =>
    clusterOf(`cluster C { version = "2022"  must_survive = [node, ${kind}]  quorum { witness = "account" } }
      ${kind} East  ${kind} West  ${kind} Empty
      node A { memory = 64GB  ${kind} = East }  node B { memory = 64GB  ${kind} = West }
      group V { owner = A  virtual_machine V { memory = ${memory} } }
      group W { owner = B  virtual_machine W { memory = ${memory} } }  ${more}`);

  it.each([
    ['', ['storage', 'storage', undefined]],
    ['disk CSV { shared_volume = true }', ['storage', 'storage', undefined]],
    ['storage SAN  disk D { storage = SAN }  group Files { physical_disk D }', ['storage', 'storage', undefined]],
    [
      `storage SAN { ${kind} = East }  disk CSV { storage = SAN  shared_volume = true }`,
      [undefined, undefined, undefined],
    ],
  ])('with “%s” lack %j', (more, missing) => {
    const simulator = new FailureSimulator(design(more));
    const outcomes = possibleFaults(simulator.cluster, [kind]).map((fault) => simulator.fail([fault]));
    expect(outcomes.map(({ untested }) => untested?.missing)).toEqual(missing);
  });

  it('still need the memory for its loss', () => {
    const cluster = design('', '40GB');
    expect(new FailureSimulator(cluster).fail(possibleFaults(cluster, [kind]).slice(0, 1)).down).toHaveLength(1);
    expect(capacityOf(cluster).needed.count).toBe(4);
  });
});
