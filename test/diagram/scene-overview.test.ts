import { describe, expect, it } from 'vitest';
import { sceneToJson, toDot, toMermaid } from '../../src/diagram/formats/text';
import type { ClusterState } from '../../src/run/state';
import { sceneOf, stateAfter } from './draw';
import { fullHosts } from './full-hosts';

/** Returns the virtual machines as `id < parent`, in the order of the scene. */
function homes(text: string, state?: ClusterState): readonly string[] {
  return sceneOf(text, 'overview', state)
    .nodes.filter(({ kind }) => kind === 'virtual_machine')
    .map(({ id, parent, state }) => `${id.slice(id.indexOf(':') + 1)} < ${parent ?? ''} ${state ?? ''}`);
}

const nodes = 'node A { memory = 8GB }\nnode B { memory = 8GB }\n';
const group = (name: string, lines: string) => `group "${name}" {\n ${lines}\n}\n`;
const machine = (name: string, lines = '') => `virtual_machine "${name}" { memory = 2GB  ${lines} }`;

describe('the scene of the Overview has virtual machines', () => {
  const table: readonly (readonly [name: string, text: string, expected: readonly string[]])[] = [
    ['on their owner', nodes + group('G', `owner = B\n ${machine('V')}`), ['V < node:B online']],
    [
      'on the first preferred owner that is up',
      `node A { memory = 8GB  state = down }\nnode B { memory = 8GB }\n${group('G', `preferred_owners = [A, B]\n ${machine('V')}`)}`,
      ['V < node:B online'],
    ],
    ['on their host outside any group', nodes + machine('V', 'host = B'), ['V < node:B online']],
    ['on their host while they are off', nodes + machine('V', 'host = B  state = off'), ['V < node:B offline']],
    ['apart where no host is declared', nodes + machine('V'), ['V < gathering:no node online']],
  ];
  it.each(table)('%s', (_, text, expected) => {
    expect(homes(text)).toEqual(expected);
  });

  it('at their old place while they wait for memory, and then on the node that took them over', () => {
    const state = stateAfter(fullHosts, '0s fail node HV-01');
    expect(homes(fullHosts, state).slice(0, 3)).toEqual([
      'ERP1 < node:HV-01 queued',
      'WEB1 < node:HV-04 online',
      'DC1 < node:HV-03 online',
    ]);
  });

  it('as down if they are outside any group and their node has failed', () => {
    const text = nodes + machine('V', 'host = B');
    expect(homes(text, stateAfter(text, '0s fail node B'))).toEqual(['V < node:B down']);
  });
});

describe('sites and racks', () => {
  it('hold their nodes, in the order of the first node', () => {
    const text =
      'site S { }\nrack R { site = S }\nnode A { memory = 1GB  rack = R }\nnode B { memory = 1GB }\nnode C { memory = 1GB  site = S }';
    const outline = sceneOf(text, 'overview').nodes.map(({ id, parent, detail }) => [id, parent, detail]);
    expect(outline.map(([id, parent]) => `${id ?? ''} < ${parent ?? ''}`)).toEqual([
      'site:S < ',
      'rack:R < site:S',
      'node:A < rack:R',
      'node:B < ',
      'node:C < site:S',
    ]);
    expect(outline[0]?.[2]).toBe('site, 2 nodes');
  });
});

describe('the Overview as a graph', () => {
  const text = `${nodes}${group('G', `owner = B\n ${machine('V')}`)}guest_cluster C { members = [V] }`;
  const scene = sceneOf(text, 'overview');

  it('is JSON with each machine in its node', () => {
    const { view, nodes: elements, edges } = sceneToJson(scene, 'overview', () => undefined);
    expect([view, elements.map(({ id, parent }) => `${id} < ${parent ?? ''}`)]).toEqual([
      'overview',
      ['node:A < ', 'node:B < ', 'resource:V < node:B', 'guest_cluster:C < '],
    ]);
    expect(edges).toEqual([
      { id: 'joins:guest_cluster:C>resource:V', from: 'guest_cluster:C', to: 'resource:V', kind: 'joins' },
    ]);
  });

  it('is Mermaid and DOT with each node as a box around its machines', () => {
    expect(toMermaid(scene)).toContain('  subgraph n1["B (8 GB, 6 GB for VMs)"]\n    n2["V (2 GB)"]\n  end\n');
    expect(toMermaid(scene)).toContain('  n3 --- n2\n');
    expect(toDot(scene)).toContain('  subgraph cluster_n1 {\n    label="B\\n8 GB, 6 GB for VMs";\n    n2 [');
  });
});
