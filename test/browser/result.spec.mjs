// The page with the result of a run: what was lost, and what would have helped.
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { pick, runCommand } from './driver/commands.mjs';
import { designFile } from './driver/design.mjs';
import { openFile } from './driver/editor.mjs';
import { drawn } from './driver/picture.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'node-in-reserve.hacluster';

describe('the result of a run', () => {
  const window = useWindow();
  /** @type {import('playwright-core').FrameLocator} */
  let frame;

  it('reports a virtual machine that no node has enough memory for', async () => {
    const { page, folder } = window();
    designFile(folder, name).change('node "RESERVE" { memory = 64GB', 'node "RESERVE" { memory = 32GB');
    await openFile(page, name);
    await runCommand(page, 'HA Cluster: Simulate Failover…');
    await pick(page, 'WARD-1');
    await page.keyboard.press('Enter');
    frame = await drawn(page, 'storage');
    await frame.getByRole('button', { name: 'Result', exact: true }).click();
    const result = frame.getByRole('main', { name: 'Result of the run' });
    await result
      .locator('.outages tr', { hasText: 'LAB-01' })
      .locator('.total', { hasText: 'until the end' })
      .waitFor();
  });

  it('says why of a figure, by keyboard', async () => {
    const figure = frame.locator('.figures details').first();
    await figure.locator('summary').press('Enter');
    await figure.locator('p').waitFor();
    await screenshot(window().page, 'result why');
    await figure.locator('summary').press('Enter');
  });

  it('shows the change that would have saved it, beside the text', async () => {
    const { page } = window();
    const saving = frame.locator('.savings li').first();
    await saving.waitFor();
    await screenshot(page, 'result');
    const title = await saving.locator('b').innerText();
    await saving.getByRole('button', { name: 'Show change' }).click();
    await page.locator('.tab.active', { hasText: title }).waitFor();
    await page.locator('.monaco-diff-editor .view-line', { hasText: 'RESERVE' }).first().waitFor();
    await screenshot(page, 'result change');
  });

  it('saves the result as a report', async () => {
    const { page, folder } = window();
    await frame.getByRole('button', { name: 'Save the result as a report' }).click();
    await page.locator('.quick-input-widget input.input').waitFor();
    await page.keyboard.press('Enter');
    const file = path.join(folder, 'node-in-reserve-result.html');
    await until('the report', () => existsSync(file) && readFileSync(file, 'utf8').includes('1 Outages</h2>'));
  });

  it('leads back to the run', async () => {
    await frame.getByRole('button', { name: 'Back to the simulation' }).click();
    await frame.locator('.time-scroll').waitFor();
    assert.equal(await frame.getByRole('main', { name: 'Result of the run' }).count(), 0);
  });
});
