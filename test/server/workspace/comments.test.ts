/** An edit of comments or layout starts no simulation, and places and edits follow the text. */
// @module-tag slow
import { describe, expect, it, vi } from 'vitest';
import { HoverRequest, type TextEdit } from 'vscode-languageserver/node';
import { createDocument } from '../../../src/language/document';
import { format } from '../../../src/language/format/format';
import { diagramRequest } from '../../../src/protocol/diagram';
import { singleFaultsRequest } from '../../../src/protocol/overview';
import { planActionRequest, planInputRequest, planRequest } from '../../../src/protocol/planning';
import { sideBarRowsRequest } from '../../../src/protocol/side-bar';
import { work } from '../../../src/run/work';
import { headOf, machineGroup } from '../../simulation/support';
import { startClient, vscodeCapabilities, type TestClient } from '../client';
import { diskOf } from '../disk';

const uri = 'file:///designs/a.hacluster';
const partUri = 'file:///designs/part.hacluster';
const code = 'capacity/not-tolerant';
const part = machineGroup({ name: 'VM2', group: 'owner = HV-02', memory: '20GB' });
const design = [
  headOf({ nodes: 2, version: '2022' }),
  machineGroup({ name: 'VM1', group: 'owner = HV-01', memory: '20GB' }),
  'include "part.hacluster"',
  'scenario S { at 0s fail node HV-01 }\n',
].join('\n');
const patience = { timeout: 30_000 };

function edited(text: string, edits: readonly TextEdit[]): string {
  const document = createDocument(uri, text);
  return edits.reduceRight((changed, { range, newText }) => changed.change(range, newText), document).text();
}

async function shortageOf(client: TestClient) {
  return (await client.findings(uri)).find((finding) => finding.code === code);
}

/** Asks for everything that the editor shows. */
async function screenOf(client: TestClient) {
  const options = { view: 'overview', width: 540, previewed: ['node:HV-01'] } as const;
  const drawn = await client.request(diagramRequest, { uri, ...options });
  const parts = ['failures', 'hosts', 'more', 'maintenance'] as const;
  return {
    findings: (await client.findings(uri)).map(({ message }) => message),
    diagram: drawn.kind === 'diagram' && [drawn.revision, drawn.diagram],
    faults: await client.request(singleFaultsRequest, { uri }),
    sideBar: (await client.request(sideBarRowsRequest, { uri, keys: [] }))?.rows ?? [],
    input: await client.request(planInputRequest, { uri }),
    plans: await Promise.all(parts.map((name) => client.request(planRequest, { uri, part: name, values: {} }))),
  };
}

async function settledClient(): Promise<TestClient> {
  const client = await startClient(vscodeCapabilities, { files: diskOf({ [partUri]: part }) });
  client.open(uri, design);
  client.open(partUri, part);
  await vi.waitUntil(() => shortageOf(client), patience);
  const isSettled = async (): Promise<boolean> =>
    (await screenOf(client)).sideBar.every(({ icon }) => !icon.startsWith('loading'));
  await vi.waitUntil(isSettled, patience);
  // Otherwise, the runs for the hovers could begin at any time.
  const atRole = { textDocument: { uri: partUri }, position: { line: 0, character: part.indexOf('VM2') } };
  const hasHover = async (): Promise<boolean> =>
    JSON.stringify(await client.connection.sendRequest(HoverRequest.type, atRole)).includes('fails');
  await vi.waitUntil(hasHover, patience);
  return client;
}

/** The server starts its background work 400 ms after an edit. */
function typingPause(): Promise<unknown> {
  return new Promise((resolve) => setTimeout(resolve, 600));
}

describe('an edit of comments or layout', () => {
  it.each([
    ['a comment at the top', uri, [`# x\n${design}`]],
    ['a comment in each block', uri, [design.replaceAll('{', '{ /* x */')]],
    ['indenting everything', uri, [design.replaceAll(/^/gm, '    ')]],
    ['formatting', uri, [format(createDocument(uri, design))]],
    ['typing two slashes', uri, [`${design}/`, `${design}//`]],
    ['a comment in an included file', partUri, [part.replace('{', '{ # x\n')]],
  ])('starts no run and changes no answer: %s', async (_, file, texts) => {
    const client = await settledClient();
    const before = await screenOf(client);
    const done = { ...work };
    for (const [index, text] of texts.entries()) {
      client.change(file, index + 2, [{ text }]);
      await client.findings(uri);
    }
    expect(await screenOf(client)).toEqual(before);
    await typingPause();
    expect(work).toEqual(done);
    expect(client.logged).toEqual([]);
  });

  it('moves findings, their fixes and the edits of buttons with the text', async () => {
    const withComments = (text: string): string =>
      `# x\n${text.replaceAll(/^(cluster|node|group) .*?\{/gm, '$& /* x */')}`;
    const resultsOf = async (client: TestClient, text: string) => {
      const found = await shortageOf(client);
      const actions = found ? await client.codeActions(uri, found.range, ['quickfix']) : [];
      const fixes = actions.flatMap((action) => ('edit' in action ? (action.edit.documentChanges ?? []) : []));
      const button = await client.request(planActionRequest, { uri, action: 'setGrowth', values: {}, typed: 10 });
      const files = [
        ...fixes.flatMap((fix) => ('edits' in fix && fix.textDocument.uri === uri ? [fix.edits] : [])),
        ...('kind' in button && button.kind === 'edit' ? button.files.map(({ edits }) => edits) : []),
      ];
      const texts = files.map((edits) =>
        edited(
          text,
          edits.filter((edit) => 'newText' in edit),
        ),
      );
      return { line: found?.range.start.line ?? 0, texts };
    };
    const client = await settledClient();
    const before = await resultsOf(client, design);
    client.change(uri, 2, [{ text: withComments(design) }]);
    const after = await resultsOf(client, withComments(design));
    expect(before.texts.length).toBeGreaterThan(1);
    expect(after.line).toBe(before.line + 1);
    const withoutComments = (text: string): string => text.replaceAll(/# x\n| \/\* x \*\//g, '');
    expect(after.texts.map(withoutComments)).toEqual(before.texts);
  });

  it('is simulated if the comment hides a finding', async () => {
    const client = await settledClient();
    const { runs } = work;
    client.change(uri, 2, [{ text: `# hacluster-disable ${code}\n${design}` }]);
    await vi.waitUntil(async () => !(await shortageOf(client)), patience);
    expect((await client.findings(uri)).map((finding) => finding.code)).toContain('design/single-point-of-failure');
    expect(work.runs).toBeGreaterThan(runs);
  });
});

describe('any other edit', () => {
  it('leaves the verdicts of the side bar in their place, without color, until there are new ones', async () => {
    const client = await settledClient();
    const verdicts = async () =>
      (await client.request(sideBarRowsRequest, { uri, keys: [] }))?.rows.filter(({ page }) => page) ?? [];
    const before = await verdicts();
    client.change(uri, 2, [{ text: design.replace('20GB', '2GB') }]);
    expect((await verdicts()).map(({ label, tone }) => [label, tone])).toEqual(
      before.map(({ label }) => [label, 'off']),
    );
  });
});
