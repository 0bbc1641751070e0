// Reports and the pages of rules open rendered, beside the design.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { startExport } from './driver/commands.mjs';
import { openFile, problems } from './driver/editor.mjs';
import { panel } from './driver/panel.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

describe('a report', () => {
  const window = useWindow();

  it('is saved, and shown in a tab', async () => {
    const { page, folder } = window();
    await openFile(page, 'three-node-lab.hacluster');
    await startExport(page, 'Save Report…');
    await page.locator('.quick-input-title', { hasText: 'Save Report' }).waitFor();
    await page.keyboard.press('Enter');
    await page.locator('.tab.active', { hasText: 'three-node-lab-report.html' }).waitFor();
    await panel(page)
      .getByRole('heading', { level: 1, name: /the loss of/ })
      .waitFor();
    assert.match(readFileSync(path.join(folder, 'three-node-lab-report.html'), 'utf8'), /^<!doctype html>/);
    await screenshot(page, 'report');
  });
});

describe('a runbook', () => {
  const window = useWindow();

  it('is saved, and shown in a tab', async () => {
    const { page, folder } = window();
    await openFile(page, 'storage-replica.hacluster');
    await startExport(page, 'Save Runbook…');
    await page.locator('.quick-input-title', { hasText: 'Save Runbook' }).waitFor();
    await page.keyboard.press('Enter');
    await panel(page)
      .getByRole('heading', { name: /^Site North, / })
      .waitFor();
    assert.match(readFileSync(path.join(folder, 'storage-replica-runbook.md'), 'utf8'), /^# Metro: runbook/);
    await screenshot(page, 'runbook');
  });
});

describe('the page of a rule', () => {
  const name = 'misspelled.hacluster';
  const window = useWindow({ designs: { [name]: 'cluster C { version = "2022" }\nnode N1 { memmory = 64GB }\n' } });

  it('opens from the code of its finding', async () => {
    const { page } = window();
    await openFile(page, name);
    await until(
      'the finding',
      () => problems(page),
      (all) => all.some((one) => one.includes('memmory')),
    );
    await page.locator('.markers-panel a', { hasText: 'language/unknown-attribute' }).click();
    await panel(page).getByRole('heading', { level: 1 }).waitFor();
    await page.locator('.view-line', { hasText: 'memmory' }).waitFor();
    await screenshot(page, 'rule page');
  });
});
