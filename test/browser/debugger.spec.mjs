// The views that VS Code has for every debugger, with a simulation in them.
import { pickFault, runCommand } from './driver/commands.mjs';
import { debug, sessionEnded, showRun, currentPosition, stepTo } from './driver/debugging.mjs';
import { openFile } from './driver/editor.mjs';
import { largeDesign } from './driver/generated-designs.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

/** @typedef {import('playwright-core').Page} Page */

/** @param {Page} page @param {string | RegExp} text */
const variable = (page, text) => page.locator('.debug-variables .monaco-list-row', { hasText: text }).first();

/** @param {Page} page @param {string} text */
const topFrame = (page, text) =>
  page.locator('.debug-call-stack .stack-frame').first().filter({ hasText: text }).waitFor();

/** @param {Page} page @param {string} fault as the list names it */
async function simulate(page, fault) {
  await runCommand(page, 'HA Cluster: Simulate Failover');
  await pickFault(page, fault);
  await page.keyboard.press('Enter');
  await showRun(page);
}

describe('the views of the debugger', () => {
  const window = useWindow({ designs: { 'large.hacluster': largeDesign({ racks: 1, nodes: 3, machines: 40 }) } });

  it('stop a run where a group fails, once that breakpoint is enabled', async () => {
    const { page } = window();
    await openFile(page, 'two-nodes-2008.hacluster');
    await simulate(page, 'LUN2 fails');
    const filter = page.locator('.debug-breakpoints .monaco-list-row', { hasText: 'Role failed' });
    await filter.locator('.monaco-custom-toggle').click();
    await filter.locator('.monaco-custom-toggle[aria-checked="true"]').waitFor();
    await debug(page, 'continue');
    await page.locator('.exception-widget', { hasText: 'Role failed' }).waitFor();
    await topFrame(page, 'VM2');
    await screenshot(page, 'debugger group failed');
    await filter.locator('.monaco-custom-toggle').click();
    await debug(page, 'stop');
    await sessionEnded(page);
  });

  it('step out of the changes of a group', async () => {
    const { page } = window();
    await simulate(page, 'HostA fails');
    await stepTo(page, 'stepOut');
    await topFrame(page, 'online on HostB');
  });

  it('complete an action in the console, and list its consequences', async () => {
    const { page } = window();
    await runCommand(page, 'Debug Console: Focus on Debug Console View');
    const input = page.locator('.repl-input-wrapper .monaco-editor');
    await input.click();
    await page.keyboard.type('fail no');
    await page.locator('.suggest-widget.visible .monaco-list-row', { hasText: 'node' }).first().waitFor();
    await page.keyboard.press('Tab');
    await input.locator('.view-line', { hasText: 'fail node' }).waitFor();
    await page.keyboard.type(' HostB');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Enter');
    await page.locator('.repl .monaco-list-row', { hasText: 'HostB loses power' }).first().waitFor();
    await topFrame(page, 'LUN1 stops on HostB');
    await screenshot(page, 'debugger console');
    // What is typed next goes to the console, not into the design.
    await until('the keyboard in the console', () => input.evaluate((element) => element.matches('.focused')));
    await page.keyboard.type('HostB.state');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Enter');
    await page.locator('.repl .monaco-list-row', { hasText: 'down' }).first().waitFor();
    await debug(page, 'stop');
    await sessionEnded(page);
  });

  it('list a large cluster in pages', async () => {
    const { page } = window();
    await runCommand(page, 'View: Show Explorer');
    await openFile(page, 'large.hacluster');
    await simulate(page, 'HV-01 fails');
    await currentPosition(page);
    await variable(page, /^Cluster/).click();
    await variable(page, /^Roles/).click();
    await variable(page, '[0..99]').waitFor();
    await variable(page, '[100..119]').click();
    await variable(page, '-3-').waitFor();
    await screenshot(page, 'debugger pages');
  });
});
