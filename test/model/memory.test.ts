import { describe, expect, it } from 'vitest';
import { sizeUnits } from '../../src/language/schema/units';
import { createDesignReader } from '../../src/model/design';
import { machineMb, machineOverheadMb, mbPerGb, nodeMb, recommendedReserve } from '../../src/model/memory';
import { clusterOf, documentOf } from '../support/design';

describe('memory', () => {
  it.each([
    ['memory = 512MB  memory_demand = 1000MB', 1200],
    ['memory = 2GB  memory_demand = 1000MB', 2048],
    ['memory = 512MB  maximum_memory = 1100MB  memory_demand = 1000MB', 1100],
    ['memory = 512MB  maximum_memory = 8GB', 512],
  ])('of a virtual machine with %s is %i MB and the overhead', (attributes, mb) => {
    const { virtualMachines } = clusterOf(`group G { virtual_machine V { ${attributes} } }`);
    expect(virtualMachines.all.map(machineMb)).toEqual([mb + machineOverheadMb]);
  });

  it('of a server of a pool shrinks by 4 GB for each TB of cache, also after an edit', () => {
    const head = 'node A { memory = 512GB  memory_reserve = 32GB }\nnode B { memory = 512GB  memory_reserve = 32GB }\n';
    const pool = 'storage P { kind = storage_spaces_direct  nodes = [A]  cache_size = 3TB }';
    const reader = createDesignReader();
    const before = documentOf(head + pool);
    const at = before.positionAt(head.length + pool.indexOf('3TB'));
    const after = before.change({ start: at, end: at }, '1');
    const usableGb = [before, after].map((document) =>
      reader.read([document]).cluster.nodes.all.map((node) => nodeMb(node) / mbPerGb),
    );
    expect(usableGb).toEqual([
      [468, 480],
      [428, 480],
    ]);
  });

  it.each([
    [4, 1, 3],
    [32, 4, 16],
    [64, 6, 16],
    [768, 62, 62],
  ])('of %i GB gets a recommended reserve of %i GB, and of %i GB with a pool', (gb, ...reserves) => {
    const found = [false, true].map((hasPool) => recommendedReserve(gb * sizeUnits.GB, hasPool) / sizeUnits.GB);
    expect(found).toEqual(reserves);
  });
});
