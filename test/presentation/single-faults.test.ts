import { describe, expect, it } from 'vitest';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { designFailures } from '../../src/analysis/tolerance/single-faults';
import { singleFaultRows } from '../../src/presentation/tolerance/single-faults';
import { runToEnd } from '../../src/util/slices';
import { machineOn } from '../simulation/infrastructure-designs';
import { clusterOf } from '../support/design';
import { twoSubnets } from '../support/two-subnets';

describe('the row of nodes with equally long outages', () => {
  it.each(['A', 'D'])('names %s if it has the most virtual machines', (fullest) => {
    const nodes = ['A', 'B', 'C', 'D', 'E'];
    const cluster = clusterOf(String.raw`cluster Five { version = "2025" }
storage SAN
disk Data { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
${nodes.map((node) => `node ${node} { memory = 256GB }`).join('\n')}
${[...nodes, fullest].map((node, index) => machineOn(`VM${index}`, node)).join('\n')}`);
    const rows = singleFaultRows(cluster, runToEnd(designFailures(new FailureSimulator(cluster))));
    expect(rows.find(({ label }) => label === 'Any of 5 nodes')?.text).toContain(`(worst: ${fullest})`);
  });
});

describe('the row of disks of different roles', () => {
  it('names the roles that the worst disk does not affect', () => {
    const cluster = clusterOf(twoSubnets);
    const rows = singleFaultRows(cluster, runToEnd(designFailures(new FailureSimulator(cluster))));
    expect(rows.find(({ label }) => label === 'Any of 5 disks')?.text).toBe(
      'Sales stays down (worst: Root); others affect Files',
    );
  });
});
