import { describe, expect, it } from 'vitest';
import { layersOf, layerStop } from '../../../src/presentation/timeline/layers';
import { phasesOf } from '../../../src/presentation/timeline/phases';
import type { RunPosition } from '../../../src/protocol/timeline';
import { headOf, runOf } from '../../simulation/support';
import { clusterOf } from '../../support/design';
import { example } from './support';

describe('the layers of resources in a run', () => {
  it.each([
    [
      'sql-and-file-server',
      'SQL-NODE-01',
      [
        'SQL Data, SQL Logs and SQL IP Address 1 (SQL01) are online | SQL Network Name (SQL01) is starting on SQL-NODE-02.',
        'SQL Network Name (SQL01) is online | SQL Server is starting on SQL-NODE-02.',
        'SQL Server is online | SQL Server Agent is starting on SQL-NODE-02.',
      ],
    ],
    ['two-nodes-2008', 'HostA', ['LUN1 and LUN2 are online | VM1 and VM2 are starting on HostB.']],
    ['three-node-lab', 'LAB-02', []],
  ])('%s, after %s fails', (name, node, expected) => {
    const cluster = example(name);
    const layers = layersOf(cluster, runOf(cluster, [`0s fail node ${node}`]));
    expect(layers.map(({ headline, sentence }) => `${headline} | ${sentence}`)).toEqual(expected);
  });

  it('are few, however long a chain is', () => {
    const chain = Array.from({ length: 20 }, (_, index) => `generic_service S${index + 1} { depends_on = S${index} }`);
    const cluster = clusterOf(
      `${headOf({ nodes: 2 })}\ngroup G { owner = HV-01  generic_service S0\n${chain.join('\n')} }`,
    );
    expect(layersOf(cluster, runOf(cluster, ['0s fail node HV-01']))).toHaveLength(6);
  });

  it.each([
    ['guests', '0s fail node APP-HV1, 1h fail node APP-HV2'],
    ['sql-and-file-server', '0s drain node SQL-NODE-01'],
    ['sql-and-file-server', '0s fail node SQL-NODE-01, 29s fail node SQL-NODE-02'],
  ])('are visited with every phase, in both directions: %s, %s', (name, actions) => {
    const cluster = example(name);
    const run = runOf(cluster, actions.split(', '));
    const stops = [...phasesOf(run, cluster), ...layersOf(cluster, run)]
      .map(({ stop }) => stop)
      .sort((one, other) => one - other);
    let position: RunPosition = { step: 0 };
    const walk = (direction: 1 | -1) => stops.map(() => (position = layerStop(cluster, run, position, direction)).step);
    expect(walk(1)).toEqual(stops);
    expect(walk(-1)).toEqual([...stops.toReversed().slice(1), 0]);
  });
});
