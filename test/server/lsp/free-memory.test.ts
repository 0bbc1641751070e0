import { describe, expect, it } from 'vitest';
import { createDocument } from '../../../src/language/document';
import { createDesignReader, readDesign } from '../../../src/model/design';
import { memoryAfterFailures, freeMemoryOfNodes, describeFreeMemory } from '../../../src/server/lsp/free-memory';
import { base, subjectOf } from './subject';

const mbPerGb = 1024;

/** Returns the host memory that a virtual machine uses, in GB: its own memory and an overhead of 64 MB. */
const machine = (gb: number): number => gb + 64 / mbPerGb;

function freeIn(text: string): readonly (readonly [string, number])[] {
  return [...freeMemoryOfNodes(subjectOf(text).design.cluster)].map(([key, mb]) => [key, mb / mbPerGb]);
}

describe('the free memory of the nodes', () => {
  const nodes = 'node A { memory = 16GB }\nnode B { memory = 8GB  memory_reserve = 1GB }\n';

  it.each([
    ['without machines', '', 14, 7],
    ['with a group that has an owner', 'group G { owner = B  virtual_machine V { memory = 2GB } }', 14, 7 - machine(2)],
    [
      'with a group that prefers one',
      'group G { preferred_owners = [B]  virtual_machine V { memory = 2GB } }',
      14,
      7 - machine(2),
    ],
    ['with a group that says nothing', 'group G { virtual_machine V { memory = 2GB } }', 14 - machine(2), 7],
    ['with a group that is offline', 'group G { state = offline  virtual_machine V { memory = 2GB } }', 14, 7],
    ['with a machine that is off', 'group G { virtual_machine V { memory = 2GB  state = off } }', 14, 7],
    ['with a machine outside groups', 'virtual_machine V { memory = 2GB  host = B }', 14, 7 - machine(2)],
    ['with too many', 'group G { owner = B  virtual_machine V { memory = 9GB } }', 14, 7 - machine(9)],
  ])('%s', (_, text, onA, onB) => {
    expect(freeIn(nodes + text)).toEqual([
      ['a', onA],
      ['b', onB],
    ]);
  });

  it.each([
    ['nothing runs', '', [0, 7], [0, 14]],
    [
      'a group would move',
      'group G { owner = A  virtual_machine V { memory = 9GB } }',
      [machine(9), 7],
      [0, 14 - machine(9)],
    ],
    ['what is in no group stays', 'virtual_machine V { memory = 2GB  host = A }', [0, 7], [0, 14 - machine(2)]],
  ])('after the failure of a node, where %s', (_, text, ofA, ofB) => {
    const after = memoryAfterFailures(subjectOf(nodes + text).design.cluster);
    const amounts = [...after.values()].map(({ needed, free }) => [needed / mbPerGb, free / mbPerGb]);
    expect(amounts).toEqual([ofA, ofB]);
  });

  it.each([
    ['where one node has no figure', 'node A { memory = 1GB }\nnode B { }'],
    ['where the cluster places a virtual machine by load', `${nodes}group G { virtual_machine V { memory = 2GB } }`],
    ['where there is one node', 'node A { memory = 1GB }'],
    ['where the other is down', 'node A { memory = 1GB }\nnode B { memory = 1GB  state = down }'],
  ])('is not calculated after a failure %s', (_, text) => {
    expect(memoryAfterFailures(subjectOf(text).design.cluster).size).toBe(0);
  });

  it('matches the text after every edit', () => {
    const reader = createDesignReader();
    let document = createDocument('a', base);
    freeMemoryOfNodes(reader.read([document]).cluster);
    for (const [from, to] of [
      ['memory        = 4GB', 'memory        = 6GB'],
      ['owner = HostA', 'owner = "Host B"'],
      ['node HostA { memory = 32GB', 'node HostA { memory = 64GB'],
      ['scenario', 'virtual_machine X { memory = 1GB  host = HostA }\nscenario'],
      ['group "VM1"', 'group'],
    ] as const) {
      const start = document.text().indexOf(from);
      const range = { start: document.positionAt(start), end: document.positionAt(start + from.length) };
      document = document.change(range, to);
      const fresh = readDesign([createDocument('a', document.text())]);
      const { cluster } = reader.read([document]);
      expect([...freeMemoryOfNodes(cluster)]).toEqual([...freeMemoryOfNodes(fresh.cluster)]);
      expect([...memoryAfterFailures(cluster)]).toEqual([...memoryAfterFailures(fresh.cluster)]);
    }
  });

  it.each([
    [12 * mbPerGb, '12 GB free'],
    [1.5 * mbPerGb, '1.5 GB free'],
    [2048 * mbPerGb, '2048 GB free'],
    [-512, '512 MB short'],
    [0, '0 MB free'],
  ])('formats %d MB', (mb, free) => {
    expect(describeFreeMemory(mb)).toBe(free);
  });
});
