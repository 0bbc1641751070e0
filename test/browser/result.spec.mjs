// The last phase of a run: what was lost, and what would have helped.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { pick, runCommand } from './driver/commands.mjs';
import { designFile } from './driver/design.mjs';
import { openFile } from './driver/editor.mjs';
import { drawn, goToPhase } from './driver/diagram.mjs';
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
    await runCommand(page, 'HA Cluster: Simulate Failover');
    await pick(page, 'WARD-1 fails');
    await page.keyboard.press('Enter');
    frame = await drawn(page, 'overview');
    await goToPhase(frame, 'Stays down');
    await frame.locator('.outages li', { hasText: 'LAB-01' }).locator('.outage', { hasText: 'stays down' }).waitFor();
    await frame.locator('.headline', { hasText: 'memory' }).waitFor();
  });

  it('shows the change that would have prevented the outage, beside the text', async () => {
    const { page } = window();
    const remedy = frame.locator('.remedies li').first();
    await remedy.waitFor();
    await screenshot(page, 'result');
    const title = await remedy.locator('b').innerText();
    await remedy.getByRole('button', { name: 'Show Change' }).click();
    await page.locator('.tab.active', { hasText: title }).waitFor();
    await page.locator('.monaco-diff-editor .view-line', { hasText: '64GB' }).first().waitFor();
    // Plain text has only the first color of the theme.
    await page
      .locator('.monaco-diff-editor .modified .view-line [class^=mtk]:not(.mtk1)', { hasText: 'node' })
      .first()
      .waitFor();
    await screenshot(page, 'result change');
  });

  it('applies a change, and shows the same run with it', async () => {
    const { page } = window();
    await frame.locator('.remedies li').first().getByRole('button', { name: 'Apply' }).click();
    await frame.locator('.headline', { hasText: 'back after' }).waitFor();
    await page.locator('.monaco-diff-editor').waitFor({ state: 'hidden' });
    await frame.locator('.effects-bar', { hasText: /^Applied .*Better: / }).waitFor();
    await screenshot(page, 'result applied');
  });

  it('shows the earlier result after Undo', async () => {
    await frame.getByRole('button', { name: 'Undo' }).click();
    await frame.locator('.headline', { hasText: 'memory' }).waitFor();
  });

  it('keeps the run as a scenario', async () => {
    const { page } = window();
    await frame.getByRole('button', { name: 'Add Scenario' }).click();
    await frame.locator('.effects-bar', { hasText: 'Added the scenario “WARD-1 fails”' }).waitFor();
    await runCommand(page, 'File: Save All Files');
    await until('the scenario', () =>
      /scenario "WARD-1 fails" \{\s+at 0s fail node "?WARD-1"?\s+expect cluster running/.test(
        readFileSync(path.join(window().folder, name), 'utf8'),
      ),
    );
  });

  it('saves the result as a report', async () => {
    const { page, folder } = window();
    await frame.getByRole('button', { name: 'Save Report…' }).click();
    await page.locator('.quick-input-widget input.input').waitFor();
    await page.keyboard.press('Enter');
    const file = path.join(folder, 'node-in-reserve-result.html');
    await until('the report', () => existsSync(file) && /Phase 1 of.*Outages<\/h2>/s.test(readFileSync(file, 'utf8')));
    const report = await until('its tab', async () => {
      // VS Code replaces frames while it loads a page.
      for (const shown of page.frames())
        if (
          await shown
            .locator('#phases')
            .count()
            .catch(() => 0)
        )
          return shown;
      return undefined;
    });
    await report.getByRole('button', { name: 'Next' }).click();
    await report.locator('.phase.current h3', { hasText: 'heartbeats' }).waitFor();
  });
});
