// @module-tag slow

import { describe, expect, it, vi } from 'vitest';
import {
  DiagnosticRefreshRequest,
  type ClientCapabilities,
  type CodeAction,
  type Command,
} from 'vscode-languageserver/node';
import { findingsRequest } from '../../../src/protocol/overview';
import { headOf, machineGroup } from '../../simulation/support';
import { startClient, vscodeCapabilities, type TestClient } from '../client';

const uri = 'file:///designs/a.hacluster';
const code = 'capacity/not-tolerant';
const single = 'design/single-point-of-failure';
const design = [
  headOf({ nodes: 2, version: '2022' }),
  machineGroup({ name: 'VM1', group: 'owner = HV-01', memory: '20GB' }),
  machineGroup({ name: 'VM2', group: 'owner = HV-02', memory: '20GB' }),
].join('\n');

async function codesOf(one: TestClient): Promise<readonly unknown[]> {
  return (await one.findings(uri)).map((finding) => finding.code);
}

describe('findings that need simulations', () => {
  it('reach a client that pulls diagnostics, and stay after an edit until new ones replace them', async () => {
    let refreshed = 0;
    const able: ClientCapabilities = {
      ...vscodeCapabilities,
      workspace: { ...vscodeCapabilities.workspace, diagnostics: { refreshSupport: true } },
    };
    const one = await startClient(able, {
      prepare: (connection) => {
        connection.onRequest(DiagnosticRefreshRequest.type, () => {
          refreshed += 1;
        });
      },
    });
    one.open(uri, design);
    const simulationFindings = async (): Promise<readonly unknown[]> =>
      (await codesOf(one)).filter((found) => found === code || found === single);
    expect(await simulationFindings()).toEqual([]);
    await vi.waitUntil(() => refreshed > 0, { timeout: 10_000 });
    expect(await simulationFindings()).toEqual([code, single]);
    one.change(uri, 2, [{ text: design.replaceAll('memory = 20GB', 'memory = 2GB') }]);
    expect(await simulationFindings()).toEqual([code, single]);
    await vi.waitUntil(() => refreshed > 1, { timeout: 10_000 });
    expect(await simulationFindings()).toEqual([single]);
    one.change(uri, 3, [{ text: design.replace('"SAN" {', '"SAN" { kind = storage_spaces_direct') }]);
    expect(await simulationFindings()).toEqual([single]);
    await vi.waitUntil(() => refreshed > 2, { timeout: 10_000 });
    expect(await simulationFindings()).toEqual([code]);
  });

  async function clientWithShortage(): Promise<TestClient> {
    const client = await startClient();
    client.open(uri, design);
    await vi.waitUntil(async () => (await codesOf(client)).includes(code), { timeout: 10_000 });
    return client;
  }

  it('stay while the design has a syntax error, and follow their text', async () => {
    const client = await clientWithShortage();
    const shortageLine = async () =>
      (await client.findings(uri)).find((found) => found.code === code)?.range.start.line;
    const line = (await shortageLine()) ?? NaN;
    client.change(uri, 2, [{ text: `site\n${design.replace('20GB', '')}` }]);
    expect(await codesOf(client)).toContain('language/syntax');
    expect(await shortageLine()).toBe(line + 1);
  });

  it('disappear if the next simulation finds nothing', async () => {
    const client = await clientWithShortage();
    client.change(uri, 2, [{ text: `# hacluster-disable ${code} ${single}\n${design}` }]);
    expect(await codesOf(client)).toContain(code);
    await vi.waitUntil(async () => !(await codesOf(client)).includes(code), { timeout: 10_000 });
    expect(await codesOf(client)).not.toContain(single);
  });

  it('offer no fix while they are outdated, neither in the editor nor in the panel', async () => {
    const client = await clientWithShortage();
    const offersFixes = async () => {
      const row = (await client.request(findingsRequest, { uri }))?.listed.find((found) => found.code === code);
      const actions = row && (await client.codeActions(uri, row.range, ['quickfix']));
      const isForShortage = (action: CodeAction | Command): boolean =>
        'diagnostics' in action && action.diagnostics.some((found) => found.code === code);
      return { panel: row && row.fixes.length > 0, editor: actions?.some(isForShortage) };
    };
    expect(await offersFixes()).toEqual({ panel: true, editor: true });
    client.change(uri, 2, [{ text: `${design.replace('20GB', '21GB')}\nsite {` }]);
    expect(await offersFixes()).toEqual({ panel: false, editor: false });
  });

  it('are forgotten when the design is closed', async () => {
    const client = await clientWithShortage();
    client.close(uri);
    client.open(uri, `${design}\nsite {`);
    expect(await codesOf(client)).not.toContain(code);
  });

  it('are pushed to a client that does not pull, for the version they were found in', async () => {
    const one = await startClient({});
    one.open(uri, design);
    const withCode = (): boolean =>
      one.pushed.some(({ diagnostics }) => diagnostics.some((found) => found.code === code));
    await vi.waitUntil(withCode, { timeout: 10_000 });
    expect(one.pushed.find(({ diagnostics }) => diagnostics.some((found) => found.code === code))?.version).toBe(1);
  });
});
