import { describe, expect, it, vi } from 'vitest';
import { HoverRequest, MarkupContent } from 'vscode-languageserver/node';
import { createDocument } from '../../../src/language/document';
import type { JobName } from '../../../src/server/jobs/jobs';
import { startClient, vscodeCapabilities } from '../client';
import { countingJobs } from '../counted-jobs';

const uri = 'file:///designs/a.hacluster';
const design = `cluster C { version = "2022"  quorum { witness = "cloudaccount" } }
node N1 { memory = 64GB }
node N2 { memory = 64GB }
storage SAN
disk CSV { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V1" }
group Web { owner = N1  virtual_machine Web { memory = 20GB  vhd "C:\\ClusterStorage\\V1\\web.vhdx" } }
application Shop { needs = Web }
`;
const pending = '_Failures are being simulated. Point here again to see them._';
const patience = { timeout: 20_000 };

/** Opens a design. `linesAt` returns the lines about failures in the hover at the end of some text. */
async function editorWith(firstText: string) {
  const started: JobName[] = [];
  const client = await startClient(vscodeCapabilities, { createRunner: countingJobs(started) });
  let text = firstText;
  let version = 1;
  client.open(uri, text);
  const linesAt = async (header: string): Promise<readonly string[]> => {
    const position = createDocument(uri, text).positionAt(text.indexOf(header) + header.length);
    const hover = await client.connection.sendRequest(HoverRequest.type, { textDocument: { uri }, position });
    const markdown = MarkupContent.is(hover?.contents) ? hover.contents.value : '';
    const paragraphs = markdown.split('\n\n').slice(1);
    return paragraphs.filter((line) => !line.startsWith('- ')).map((line) => line.replaceAll('\\', ''));
  };
  return {
    linesAt,
    countJobs: () => started.filter((name) => name === 'failureHovers').length,
    simulatedLinesAt: async (header: string) => {
      await vi.waitUntil(async () => !(await linesAt(header)).includes(pending), patience);
      return linesAt(header);
    },
    type: async (newText: string) => {
      text = newText;
      client.change(uri, (version += 1), [{ text }]);
      await client.findings(uri);
    },
  };
}

describe('the hover says what failures do', () => {
  const ofWeb = ['If CSV or SAN fails, Web cannot be recovered.', 'If N1 fails, Web is back after 5 min 41 s.'];

  it.each([
    ['group Web', ofWeb],
    ['virtual_machine Web', ofWeb],
    ['application Shop', ofWeb.map((line) => line.replace('Web', 'Shop'))],
    ['node N1', ['If it fails: Shop is back after 5 min 41 s.']],
    ['node N2', ['If it fails: No outage.']],
    ['disk CSV', ['If it fails: Shop stays down; Web stays down.']],
  ])('%s', async (header, expected) => {
    expect(await (await editorWith(design)).simulatedLinesAt(header)).toEqual(expected);
  });

  it('and does not speak for the other resources of a role with a virtual machine', async () => {
    const editor = await editorWith(design.replace('owner = N1', '$&  generic_service Queue'));
    expect((await editor.simulatedLinesAt('group Web')).at(-1)).toBe('Not tested: its other resources.');
  });

  it('and names what is not tested', async () => {
    const secondDisk = 'disk CSV2 { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V2" }\n';
    const editor = await editorWith(design.replace(/vhd ".*?"/, '') + secondDisk);
    expect((await editor.simulatedLinesAt('group Web')).at(-1)).toBe('Not tested: the failure of CSV or CSV2.');
    expect(await editor.linesAt('disk CSV')).toEqual([expect.stringMatching(/not tested/i)]);
  });

  it('and names the virtual machines that may be on a node', async () => {
    const editor = await editorWith(`${design}virtual_machine Lone { memory = 1GB }`);
    expect(await editor.simulatedLinesAt('node N2')).toEqual(['If it fails: No outage.', 'Not tested for Lone.']);
  });
});

describe('the failures in a hover', () => {
  it('are not waited for, and are gone after an edit until they are simulated again', async () => {
    const editor = await editorWith(design);
    expect(await editor.linesAt('node N2')).toEqual([pending]);
    expect(await editor.simulatedLinesAt('node N2')).toEqual(['If it fails: No outage.']);
    await editor.type(design.replace('owner = N1', 'owner = N2'));
    expect(await editor.linesAt('node N2')).toEqual([pending]);
    expect(await editor.simulatedLinesAt('node N2')).toEqual([expect.stringContaining('Shop is back')]);
  });

  it('are kept after an edit of a comment', async () => {
    const editor = await editorWith(design);
    const lines = await editor.simulatedLinesAt('node N1');
    await editor.type(`# x\n${design}`);
    expect([await editor.linesAt('node N1'), editor.countJobs()]).toEqual([lines, 1]);
  });

  it('are left out while the design cannot be simulated', async () => {
    const editor = await editorWith(design);
    await editor.type(`${design}site {`);
    expect([await editor.linesAt('node N1'), editor.countJobs()]).toEqual([[], 0]);
  });

  it('are simulated without a hover, once for a series of edits', { tags: 'slow' }, async () => {
    const editor = await editorWith(design);
    for (const memory of ['2GB', '21GB', '22GB']) await editor.type(design.replace('20GB', memory));
    await vi.waitUntil(() => editor.countJobs() > 0, patience);
    await editor.simulatedLinesAt('node N1');
    expect(editor.countJobs()).toBe(1);
  });
});
