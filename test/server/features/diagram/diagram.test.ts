import { describe, expect, it } from 'vitest';
import { inlineLayout, type LayoutEngine } from '../../../../src/diagram/layout/engine';
import { diagramRequest, locateRequest, shapeAtRequest, type DiagramResult } from '../../../../src/protocol/diagram';
import { faultsRequest } from '../../../../src/protocol/simulation';
import { startClient, vscodeCapabilities, type TestClient } from '../../client';
import { twoNodes, lineOf } from '../../two-nodes-2008';

const uri = 'untitled:Untitled-1';
const width = 540;
let client: TestClient;

function idsOf(result: DiagramResult): readonly string[] {
  return result.kind === 'diagram' ? result.diagram.shapes.map(({ id }) => id) : [];
}

describe('diagrams', () => {
  it.each([
    ['overview', ['network:LAN', 'node:HostA', 'resource:VM2', 'disk:LUN2']],
    ['storage', ['node:HostA', 'disk:LUN2', 'disk:LUN2>resource:VM2']],
    ['dependencies', ['group:VM2', 'resource:LUN2', 'resource:VM2 Configuration', 'resource:VM2']],
  ] as const)('show the %s of a design', async (view, ids) => {
    client = await startClient();
    client.open(uri, twoNodes);
    const result = await client.request(diagramRequest, { uri, width, view });
    expect(result).toMatchObject({ kind: 'diagram', version: 1, diagram: { view, width } });
    expect(idsOf(result)).toEqual(expect.arrayContaining([...ids]));
  });

  it('show the newest text', async () => {
    client = await startClient();
    client.open(uri, twoNodes);
    const line = lineOf(twoNodes, 'storage "SAN1"');
    const start = { line, character: 0 };
    client.change(uri, 2, [{ range: { start, end: start }, text: 'node "HostC" { memory = 8GB }\n' }]);
    const result = await client.request(diagramRequest, { uri, width, view: 'storage' });
    expect(result).toMatchObject({ version: 2 });
    expect(idsOf(result)).toContain('node:HostC');
  });

  it('are replaced by the line of a syntax error, unless the panel has no diagram yet', async () => {
    client = await startClient();
    client.open(uri, twoNodes.replace('lun     = 2', 'lun     = '));
    const result = await client.request(diagramRequest, { uri, width, view: 'storage' });
    expect(result).toMatchObject({ kind: 'unreadable', version: 1, line: lineOf(twoNodes, 'lun     = 2') });
    const partial = await client.request(diagramRequest, { uri, width, view: 'storage', anyway: true });
    expect(idsOf(partial)).toContain('node:HostA');
  });

  it('are drawn in spite of an error in a scenario', async () => {
    client = await startClient();
    client.open(uri, `${twoNodes}\nscenario Typed {\n  fail HostA\n}\n`);
    expect(idsOf(await client.request(diagramRequest, { uri, width, view: 'storage' }))).toContain('node:HostA');
  });

  it('are unknown for a document that is not open', async () => {
    client = await startClient();
    expect(await client.request(diagramRequest, { uri, width, view: 'storage' })).toEqual({ kind: 'unknown' });
  });

  it('need at most one more layout for requests that arrive together', async () => {
    const inner = inlineLayout();
    let openGate = (): void => undefined;
    const gate = new Promise<void>((resolve) => {
      openGate = resolve;
    });
    let runs = 0;
    const layout: LayoutEngine = {
      ...inner,
      layout: async (graph) => {
        runs += 1;
        await gate;
        return inner.layout(graph);
      },
    };
    client = await startClient(vscodeCapabilities, { layout });
    client.open(uri, twoNodes);
    const params = { uri, width, view: 'dependencies' } as const;
    const requests = Array.from({ length: 10 }, () => client.request(diagramRequest, params));
    await client.request(locateRequest, { uri, id: 'node:HostA' });
    openGate();
    const results = await Promise.all(requests);
    expect(results.map(({ kind }) => kind)).toEqual(requests.map(() => 'diagram'));
    const together = runs;
    await client.request(diagramRequest, params);
    expect(together).toBe(2 * (runs - together));
  });

  it('log an internal error with the version, and the next request works', async () => {
    const inner = inlineLayout();
    let broken = true;
    const layout: LayoutEngine = {
      ...inner,
      layout: (graph) => (broken ? Promise.reject(new Error('out of paper')) : inner.layout(graph)),
    };
    client = await startClient(vscodeCapabilities, { layout });
    client.open(uri, twoNodes);
    await expect(client.request(diagramRequest, { uri, width, view: 'dependencies' })).rejects.toThrow('out of paper');
    await expect.poll(() => client.logged.join('\n')).toContain(`${uri}, version 1: Error: out of paper`);
    broken = false;
    expect(await client.request(diagramRequest, { uri, width, view: 'dependencies' })).toMatchObject({
      kind: 'diagram',
    });
  });
});

describe('shapes and the text', () => {
  it.each([
    ['node:HostB', 'node "HostB"'],
    ['disk:LUN2', 'disk "LUN2"'],
    ['resource:VM2', 'virtual_machine "VM2"'],
    ['group:VM2', 'group "VM2"'],
  ])('%s is declared at %s', async (id, text) => {
    client = await startClient();
    client.open(uri, twoNodes);
    const found = await client.request(locateRequest, { uri, id });
    expect(found).toMatchObject({ uri, range: { start: { line: lineOf(twoNodes, text) } } });
  });

  it('an unknown shape has no declaration', async () => {
    client = await startClient();
    client.open(uri, twoNodes);
    expect(await client.request(locateRequest, { uri, id: 'node:HostZ' })).toBeNull();
  });

  it.each([
    ['storage', 'lun     = 2', 'disk:LUN2'],
    ['storage', 'node "HostB"', 'node:HostB'],
    ['dependencies', 'configuration = "VM2', 'resource:VM2'],
    ['dependencies', 'node "HostB"', 'node:HostB'],
  ] as const)('in the view of %s, the cursor at %s is in %s', async (view, text, id) => {
    client = await startClient();
    client.open(uri, twoNodes);
    const line = lineOf(twoNodes, text);
    expect(await client.request(shapeAtRequest, { uri, view, line, character: 4 })).toBe(id);
  });
});

describe('faults', () => {
  it('begin with the nodes that own groups, and each is an action of the language', async () => {
    client = await startClient();
    client.open(uri, twoNodes);
    const faults = await client.request(faultsRequest, { uri });
    expect(faults.slice(0, 3).map(({ action, description }) => [action, description])).toEqual([
      ['fail node HostA', 'owns VM2'],
      ['fail node HostB', 'owns VM1'],
      ['fail witness', 'Witness'],
    ]);
    expect(faults.find(({ action }) => action === 'fail disk LUN2')?.description).toBe('used by VM2');
    expect(faults.map(({ action }) => action)).toContain('move group VM2 to HostB');
    expect(faults.at(-1)).toMatchObject({ group: 'scenario', label: 'HostA loses power' });
  });

  it('put nodes without a group after those with one, and quote names that need it', async () => {
    client = await startClient();
    client.open(
      uri,
      'cluster "C" { version = "2022" }\nnode "HV 01" { memory = 8GB }\nnode B { memory = 8GB }\ngroup G { owner = B }\n',
    );
    const faults = await client.request(faultsRequest, { uri });
    expect(faults.slice(0, 2).map(({ action }) => action)).toEqual(['fail node B', 'fail node "HV 01"']);
  });
});
