import { describe, expect, it } from 'vitest';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { reportedFailures } from '../../src/analysis/tolerance/report';
import { clusterReport } from '../../src/presentation/report/content';
import { runToEnd } from '../../src/util/slices';
import { clusterOf } from '../support/design';
import { cabledDesign, replicatedDesign } from '../support/infrastructure';

const miswired = cabledDesign('adapter NIC2 { switch = LAN1 }');

describe('the inventory of the report', () => {
  it.each([
    [['LAN1', '', 'NIC1 of H1, H2 and H3; NIC2 of H3; DC1'], miswired],
    [['LAN2', '', 'NIC2 of H1 and H2'], miswired],
    [['CSV1', 'SouthSAN', 'synchronous', 'automatic'], replicatedDesign],
    [['Sales-AG', 'S1', 'asynchronous', 'manual'], replicatedDesign.replace('= synchronous', '= asynchronous')],
  ])('has the row %j', (row, design) => {
    const cluster = clusterOf(design);
    const { sections } = clusterReport(cluster, runToEnd(reportedFailures(new FailureSimulator(cluster))), []);
    const inventory = sections.find(({ title }) => title === 'Inventory');
    expect(inventory?.tables.flatMap(({ rows }) => rows)).toContainEqual(row);
  });
});
