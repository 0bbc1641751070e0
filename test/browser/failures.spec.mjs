// The page Failures as a person uses it: the grid, the card of a cell, the simulation behind it, and a remedy.
import assert from 'node:assert/strict';
import { analyze } from './driver/commands.mjs';
import { debug, sessionEnded, showRun, currentPosition } from './driver/debugging.mjs';
import { designFile } from './driver/design.mjs';
import { focusEditor, openFile, problems } from './driver/editor.mjs';
import { panel } from './driver/panel.mjs';
import { drawn } from './driver/diagram.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'node-in-reserve.hacluster';

/** @typedef {import('playwright-core').FrameLocator} Frame */

/** @param {Frame} frame @param {RegExp} sentence */
const cellOf = (frame, sentence) => frame.getByRole('gridcell', { name: sentence }).first();

/** @param {Frame} frame */
const cardOf = (frame) => frame.getByRole('region', { name: 'Selected cell' });

/** @param {import('playwright-core').Page} page */
async function showPage(page) {
  await page.locator('.tab', { hasText: 'Planning: node-in-reserve' }).click();
  return panel(page);
}

describe('a single point of failure', () => {
  const window = useWindow();

  it('is noted in the design', async () => {
    const { page } = window();
    await openFile(page, name);
    await until(
      'the note',
      () => problems(page),
      (all) => all.some((text) => text.includes('SAN1 is a single point of failure')),
    );
  });

  it('is selected at first, and keeps its color when its risk is accepted', async () => {
    const { page } = window();
    await focusEditor(page, name);
    await analyze(page, 'Verify Failure Tolerance');
    const frame = panel(page);
    const card = cardOf(frame);
    await card.getByText(/^If SAN1 is lost/).waitFor();
    await card.getByRole('button', { name: 'Accept the Risk' }).click();
    await card.getByText('This risk is accepted.').waitFor();
    assert.equal(await frame.locator('[aria-selected="true"] > span').getAttribute('data-tone'), 'amber');
  });

  it('tries several failures at once', async () => {
    const frame = panel(window().page);
    await frame.getByText('Several failures at once').click();
    await frame.getByRole('button', { name: '2', exact: true }).click();
    await frame
      .getByRole('list', { name: 'What stays down' })
      .getByText(/fail at once/)
      .first()
      .waitFor();
    await screenshot(window().page, 'failures at once');
  });
});

describe('the grid of failures', () => {
  const window = useWindow();

  it('shows what each failure does to each virtual machine', async () => {
    const { page, folder } = window();
    designFile(folder, name).change('node "RESERVE" { memory = 64GB', 'node "RESERVE" { memory = 32GB');
    await openFile(page, name);
    await analyze(page, 'Verify Failure Tolerance');
    const frame = await showPage(page);
    await frame.getByRole('heading', { name: 'Does not survive the loss of WARD-1, WARD-2 or WARD-3' }).waitFor();
    await frame.locator('td > [data-tone="red"]').first().waitFor();
    await screenshot(page, 'failures');
  });

  it('selects a cell with the keyboard, and steps through it', async () => {
    const { page } = window();
    const frame = panel(page);
    const card = cardOf(frame);
    await cellOf(frame, /^If WARD-1 fails, IMAGING-01/).focus();
    await page.keyboard.press('ArrowRight');
    await card.getByText(/^If WARD-2 fails, IMAGING-01/).waitFor();
    await card.getByText(/no node has enough free memory/).waitFor();
    await screenshot(page, 'failures card');
    await page.keyboard.press('Enter');
    await drawn(page, 'overview');
    // The keyboard is in the panel, where F1 is the panel's.
    await focusEditor(page, name);
    await showRun(page);
    const { event } = await currentPosition(page);
    assert.match(event, /WARD-2/);
    await debug(page, 'stop');
    await sessionEnded(page);
  });

  it('shows the cells that a remedy changes, and has no red cell after it is applied', async () => {
    const { page } = window();
    let frame = await showPage(page);
    const remedy = () => frame.locator('.remedy-rows li[data-check="checked"]', { hasText: 'Then: Survives' }).first();
    await remedy().getByRole('button', { name: 'Show Change' }).click({ timeout: 120_000 });
    await frame.getByRole('region', { name: 'Changed cells' }).locator('[data-changed]').first().waitFor();
    await screenshot(page, 'failures changed cells');
    await page.locator('.monaco-diff-editor').first().waitFor();
    frame = await showPage(page);
    await remedy().getByRole('button', { name: 'Apply' }).click();
    await frame.getByRole('heading', { name: /^Survives any one node/ }).waitFor();
    assert.equal(await frame.locator('td > [data-tone="red"]').count(), 0);
  });

  it('saves a failure as a scenario of the design', async () => {
    const { page } = window();
    const frame = await showPage(page);
    await cellOf(frame, /^If WARD-2 fails, IMAGING-01/).click();
    await focusEditor(page, name);
    await cardOf(frame).getByRole('button', { name: 'Add Scenario' }).click();
    const lines = page.locator('.editor-instance .view-line', { hasText: 'scenario "Loss of WARD-2: IMAGING-01"' });
    await lines.first().waitFor();
  });
});
