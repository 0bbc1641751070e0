// The web build of the extension: it runs in the browser, as in vscode.dev, with its language server in a worker.
import assert from 'node:assert/strict';
import { mkdtempSync } from 'node:fs';
import path from 'node:path';
import { examplesFolder, inProject, root } from '../../scripts/lib/project.mjs';
import { launchWorkbenchBrowser, newPage } from '../../scripts/workbench/browser.mjs';
import { copyInto, scratchFolder } from '../../scripts/workbench/files.mjs';
import { startServer } from '../../scripts/workbench/server.mjs';
import { extensionsForTests } from '../../scripts/workbench/settings.mjs';
import { listed, pick, runCommand } from './driver/commands.mjs';
import { debug, sessionEnded, showRun, currentPosition, stepTo } from './driver/debugging.mjs';
import { designFile } from './driver/design.mjs';
import { focusEditor, goTo, openFile, squiggles } from './driver/editor.mjs';
import { shape, showDiagram } from './driver/diagram.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { serveFolder } from './driver/static-server.mjs';

const name = 'two-nodes-2008.hacluster';

/**
 * Makes the workbench of a page take an extension from an address, which is how a site such as vscode.dev gives it its own.
 * @param {import('playwright-core').Page} page
 * @param {string} address
 */
async function addWebExtension(page, address) {
  const { protocol, host } = new URL(address);
  const extension = { scheme: protocol.slice(0, -1), authority: host, path: '/' };
  await page.addInitScript((given) => {
    const watch = new MutationObserver(() => {
      const meta = document.getElementById('vscode-workbench-web-configuration');
      if (!meta) return;
      watch.disconnect();
      const settings = JSON.parse(meta.dataset.settings ?? '{}');
      meta.dataset.settings = JSON.stringify({ ...settings, additionalBuiltinExtensions: [given] });
    });
    watch.observe(document, { childList: true, subtree: true });
  }, extension);
}

/** Time for the first findings, number of reloads without them, and total time. Times in ms. */
const start = { waitMs: 30_000, tries: 3, wholeMs: 240_000 };

/**
 * Opens the design in a window whose extension runs, and waits for its first error. Some workbenches start their extension hosts twice
 * while they open, the second time without the extension under test. A reload of the window helps.
 * @param {import('playwright-core').Page} page
 * @param {number} line where the error is
 */
async function openDesign(page, line) {
  for (let tries = start.tries; ; tries -= 1) {
    try {
      await openFile(page, name);
      await goTo(page, line);
      await squiggles(page, 'error').first().waitFor({ timeout: start.waitMs });
      return;
    } catch (error) {
      if (tries <= 1) throw error;
      await page.reload();
    }
  }
}

describe('the extension in the browser', () => {
  let page;
  let folder;
  const ends = [];

  before(async () => {
    const scratch = scratchFolder('web');
    ends.push(() => scratch.remove());
    folder = copyInto(examplesFolder, mkdtempSync(path.join(scratch.folder, 'window-')));
    // An error that does not keep the design from being simulated.
    designFile(folder, name).change(String.raw`"G:\VM2\os.vhd"`, String.raw`"H:\VM2\os.vhd"`);
    const files = await serveFolder(root);
    ends.push(() => files.stop());
    const server = await startServer({ logFile: inProject('out/logs/web-extension.log'), builtIn: extensionsForTests });
    ends.push(() => server.stop());
    const browser = await launchWorkbenchBrowser();
    ends.push(() => browser.close());
    // The workbench's own policy lets it load from secure addresses only; this machine's files have none.
    page = await newPage(browser, { bypassCSP: true });
    if (process.env.VERBOSE) page.on('console', (message) => console.log(message.text().slice(0, 300)));
    await addWebExtension(page, files.address);
    await page.goto(server.address({ folder }));
  });
  afterEach(async function () {
    if (this.currentTest?.state === 'failed') await screenshot(page, `failed ${this.currentTest.fullTitle()}`);
  });
  after(async () => {
    for (const end of ends.reverse()) await end();
  });

  it('reports findings', async function () {
    this.timeout(start.wholeMs);
    await openDesign(page, designFile(folder, name).lineOf(String.raw`"H:\VM2\os.vhd"`));
  });

  it('draws the Overview', async () => {
    const frame = await showDiagram(page, 'overview');
    await shape(frame, 'resource:VM2').waitFor();
  });

  it('steps through a failover, and back', async () => {
    await focusEditor(page, name);
    await runCommand(page, 'HA Cluster: Simulate Failover');
    await listed(page, 'HostA fails').waitFor();
    await pick(page, 'HostA fails');
    await page.keyboard.press('Enter');
    await showRun(page);
    const { event } = await currentPosition(page);
    await stepTo(page, 'stepInto');
    assert.equal((await stepTo(page, 'stepBack')).event, event);
    await debug(page, 'stop');
    await sessionEnded(page);
  });
});
