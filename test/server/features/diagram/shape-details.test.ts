import { describe, expect, it } from 'vitest';
import { shapeDetailsRequest, diagramTextRequest } from '../../../../src/protocol/diagram';
import { startClient, type TestClient } from '../../client';
import { twoNodes, lineOf } from '../../two-nodes-2008';

const uri = 'untitled:Untitled-1';
const broken = twoNodes.replace('"VM1 Configuration" and LUN1', '"VM1 Configuration"');
let client: TestClient;

describe('the details of a shape', () => {
  it.each([
    ['storage', 'node:HostA', [['State', 'up']], '32 GB memory'],
    [
      'storage',
      'disk:LUN2',
      [
        ['State', 'online'],
        ['Owner', 'HostA'],
      ],
      'holds G:',
    ],
    [
      'dependencies',
      'group:VM1',
      [
        ['State', 'online'],
        ['Owner', 'HostB'],
      ],
      '1 virtual machine',
    ],
    [
      'dependencies',
      'resource:VM1',
      [
        ['State', 'online'],
        ['Owner', 'HostB'],
      ],
      '4 GB memory',
    ],
  ] as const)('in the view of %s, of %s', async (view, id, facts, note) => {
    client = await startClient();
    client.open(uri, twoNodes);
    const details = await client.request(shapeDetailsRequest, { uri, view, id });
    expect(details?.facts.map(({ label, value }) => [label, value])).toEqual(facts);
    expect(details?.notes).toContain(note);
    expect(details?.findings).toEqual([]);
  });

  it('include its findings, with their place and preferred fix', async () => {
    client = await startClient();
    client.open(uri, broken);
    const details = await client.request(shapeDetailsRequest, { uri, view: 'dependencies', id: 'resource:VM1' });
    const [finding] = details?.findings ?? [];
    expect(finding).toMatchObject({ severity: 'error', code: 'vm/storage-dependency-missing', uri });
    expect(finding?.fixes[0]).toMatch(/LUN1/);
    expect(finding?.range.start.line).toBeGreaterThanOrEqual(lineOf(broken, 'virtual_machine "VM1"'));
  });

  it('are empty for an unknown element', async () => {
    client = await startClient();
    client.open(uri, twoNodes);
    const ask = (id: string) => client.request(shapeDetailsRequest, { uri, view: 'storage', id });
    expect(await ask('node:HostZ')).toBeNull();
    expect(await ask('toString:x')).toBeNull();
    expect(await client.request(shapeDetailsRequest, { uri: 'untitled:other', view: 'storage', id: 'x' })).toBeNull();
  });
});

describe('a diagram as text', () => {
  it.each([
    ['mermaid', /^flowchart LR\n[^]*subgraph/],
    ['dot', /^digraph [^]*subgraph cluster_/],
    ['svg', /^<svg [^>]*width="900"[^]*#FFFFFF/],
  ] as const)('in %s', async (format, pattern) => {
    client = await startClient();
    client.open(uri, twoNodes);
    const text = await client.request(diagramTextRequest, { uri, view: 'dependencies', format });
    expect(text).toMatch(pattern);
    expect(text).toContain('VM2 Configuration');
  });
});
