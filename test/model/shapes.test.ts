import { describe, expect, it } from 'vitest';
import { createDocument } from '../../src/language/document';
import { readDesign } from '../../src/model/design';

const text = `cluster C { }
node A { memory = 8GB }
node B { processors = 4  memory = 8GB  networks = [] }
storage S { }
disk D1 { storage = S  volume "G:" }
disk D2 { clustered = true  storage = S }
group G1 { virtual_machine V1 { vhd "G:\\a.vhdx" { size = 1GB } } }
group G2 { owner = A  virtual_machine V2 { memory = 1GB  workload W  vhd "G:\\b.vhdx" { } } }
`;

describe('elements of one kind', () => {
  const { cluster } = readDesign([createDocument('a', text)]);

  it.each([
    ['nodes', cluster.nodes.all],
    ['disks', cluster.disks.all],
    ['groups', cluster.groups.all],
    ['virtual machines', cluster.virtualMachines.all],
    ['virtual hard disks', cluster.virtualMachines.all.flatMap(({ vhds }) => vhds)],
  ] as const)('have the same attributes in the same order, regardless of their text: %s', (_, all) => {
    const shapes = all.map((one) => [Object.keys(one), Object.keys(one.values)]);
    expect(new Set(shapes.map((shape) => JSON.stringify(shape))).size).toBe(1);
    expect(all.length).toBe(2);
  });
});
