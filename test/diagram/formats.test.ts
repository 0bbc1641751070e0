import { describe, expect, it } from 'vitest';
import { pngScale } from '../../src/diagram/formats/pixels';
import { mermaidWarning, sceneToJson, toDot, toMermaid } from '../../src/diagram/formats/text';
import { sceneOf } from './draw';
import { twoNodes } from './two-nodes-2008';

const range = { start: { line: 1, character: 0 }, end: { line: 1, character: 5 } };

describe('a scene as JSON', () => {
  it('has each element with its parent, state and place', () => {
    const json = sceneToJson(sceneOf(twoNodes, 'storage'), 'storage', (id) => (id === 'disk:LUN2' ? range : undefined));
    expect(json.version).toBe(1);
    expect(json.nodes.find(({ id }) => id === 'disk:LUN2')).toEqual({
      id: 'disk:LUN2',
      kind: 'disk',
      label: 'LUN2',
      detail: 'SAN1 · LUN 2 · 200 GB',
      parent: 'node:HostA',
      state: 'online',
      service: 'available',
      range,
    });
  });

  it('follows dependencies through gates, and marks the alternatives of an OR', () => {
    const text =
      'group G {\n network_name N { depends_on = (I or J) and K }\n ip_address I { }\n ip_address J { }\n ip_address K { }\n}';
    const { nodes, edges } = sceneToJson(sceneOf(text, 'dependencies'), 'dependencies', () => undefined);
    expect(nodes.map(({ id }) => id)).toEqual(['group:G', 'resource:N', 'resource:I', 'resource:J', 'resource:K']);
    const plain = edges.map(({ from, to, kind, any_of: choice }) => `${from} ${kind} ${to} ${choice ?? ''}`.trim());
    expect(plain).toEqual([
      'resource:N depends_on resource:I gate:N/0',
      'resource:N depends_on resource:J gate:N/0',
      'resource:N depends_on resource:K',
    ]);
  });

  it('has every kind of edge that the storage view shows', () => {
    const kinds = sceneToJson(sceneOf(twoNodes, 'storage'), 'storage', () => undefined).edges.map(({ kind }) => kind);
    expect([...new Set(kinds)].sort()).toEqual(['holds', 'owns', 'parent_of', 'reaches', 'stores']);
  });
});

const nasty =
  'group "a\\"]; x[<b>" {\n ip_address "i & | #" { }\n network_name n { depends_on = "i & | #" }\n}'.replace(
    '\\"',
    '""',
  );

describe('a scene as Mermaid', () => {
  it('is a flow chart with the groups as boxes', () => {
    const text = 'group G {\n network_name N { depends_on = I or J }\n ip_address I { }\n ip_address J { }\n}';
    expect(toMermaid(sceneOf(text, 'dependencies'))).toBe(`flowchart LR
  subgraph n0["G (no owner)"]
    n1["N (Network Name)"]
    n2["I (IP Address)"]
    n3["J (IP Address)"]
    n4{{"OR"}}
  end
  n1 --> n4
  n4 --> n2
  n4 --> n3
`);
  });

  it('escapes characters in names that have a meaning in Mermaid', () => {
    const lines = toMermaid(sceneOf(nasty, 'dependencies')).split('\n');
    for (const line of lines.filter((one) => one.includes('"'))) {
      expect(line).toMatch(/^ *(subgraph )?n\d+(\[|\{\{)"[^"<>&`]*"(\]|\}\})$/);
    }
  });
});

describe("the warning about Mermaid's default limits", () => {
  const chart = (edges: number): string => {
    const resources = Array.from({ length: edges }, (_, index) => ` ip_address I${index} { depends_on = N }`);
    return toMermaid(sceneOf(`group G {\n network_name N { }\n${resources.join('\n')}\n}`, 'dependencies'));
  };
  const long = (length: number): string => 'flowchart LR\n  n0["--> n1"]\n'.padEnd(length, ' ');

  it.each([
    ['500 edges', chart(500), undefined],
    ['501 edges', chart(501), /501 edges \(limit 500\).*initialize\(\{ maxEdges: 501 \}\)/],
    ['50,000 characters', long(50_000), undefined],
    ['50,001 characters', long(50_001), /50001 characters \(limit 50000\).*\{ maxTextSize: 50001 \}/],
    ['too much of both', chart(2000), /2000 edges .* and \d+ characters .*maxEdges: 2000, maxTextSize: \d+ \}/],
  ])('%s', (_, text, expected) => {
    if (expected) expect(mermaidWarning(text)).toMatch(expected);
    else expect(mermaidWarning(text)).toBeUndefined();
  });
});

describe('a scene as DOT', () => {
  it('is a graph with the groups as clusters', () => {
    const text = 'group G {\n network_name N { depends_on = X }\n}';
    expect(toDot(sceneOf(text, 'dependencies'))).toBe(`digraph "" {
  rankdir=LR;
  subgraph cluster_n0 {
    label="G\\nno owner";
    n1 [label="N\\nNetwork Name", shape=box];
    n2 [label="X\\nNot declared", shape=box];
  }
  n1 -> n2 [style=dotted, color=red, label="missing"];
}
`);
  });

  it('escapes quotation marks in names', () => {
    const strings = toDot(sceneOf(nasty, 'dependencies')).replace(/"(?:[^"\\]|\\.)*"/g, '…');
    expect(strings).toBe(`digraph … {
  rankdir=LR;
  subgraph cluster_n0 {
    label=…;
    n1 [label=…, shape=box];
    n2 [label=…, shape=box];
  }
  n2 -> n1;
}
`);
  });
});

describe('the scale of a PNG file', () => {
  it.each([
    [{ width: 1400, height: 900 }, 2],
    [{ width: 16_000, height: 100 }, 1],
    [{ width: 100, height: 64_000 }, 0.25],
  ])('of %j is %d', (size, scale) => {
    expect(pngScale(size)).toBe(scale);
  });
});
