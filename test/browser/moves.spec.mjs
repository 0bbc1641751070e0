// The table of Verify Moves as a person uses it: a cell, its reason, the simulation behind it, and the table after a change.
import assert from 'node:assert/strict';
import { analyze, pickFromMenu, runCommand } from './driver/commands.mjs';
import { debug, sessionEnded, showRun, currentPosition, stepTo } from './driver/debugging.mjs';
import { designFile } from './driver/design.mjs';
import { focusEditor, openFile, typeOver } from './driver/editor.mjs';
import { panel } from './driver/panel.mjs';
import { drawn } from './driver/diagram.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'node-in-reserve.hacluster';

/** @param {import('playwright-core').FrameLocator} frame @param {string} group @param {string} verdict */
const cellOf = (frame, group, verdict) =>
  frame.locator('tbody tr', { has: frame.locator('th', { hasText: group }) }).getByRole('img', { name: verdict });

describe('verifying moves', () => {
  const window = useWindow();
  /** @type {import('playwright-core').FrameLocator} */
  let frame;

  it('shows the result of every move in a table', async () => {
    const { page, folder } = window();
    designFile(folder, name).change('node "RESERVE" { memory = 64GB', 'node "RESERVE" { memory = 32GB');
    await openFile(page, name);
    await analyze(page, 'Verify Moves');
    await page.locator('.tab', { hasText: 'Planning: node-in-reserve' }).waitFor();
    frame = panel(page);
    await cellOf(frame, 'RECORDS-01', 'is here').waitFor();
    await cellOf(frame, 'RECORDS-01', 'no memory').first().waitFor();
    await frame.locator('progress').waitFor({ state: 'detached' });
    await screenshot(page, 'moves');
  });

  it('says why a machine would not start where it is moved to', async () => {
    const { page } = window();
    await cellOf(frame, 'RECORDS-01', 'no memory').last().click();
    const details = frame.getByRole('region', { name: 'Selected cell' });
    await details.getByRole('heading', { name: 'RECORDS-01' }).waitFor();
    await details.getByText(/RESERVE has \d+ GB free/).waitFor();
    await screenshot(page, 'moves reason');
    await details.getByRole('button', { name: /^node RESERVE, line/ }).click();
    const lines = page.locator('.editor-instance .view-line', { hasText: 'node "RESERVE"' });
    await lines.first().waitFor();
  });

  it('opens the simulation behind the cell', async () => {
    const { page } = window();
    await frame.getByRole('button', { name: 'Step Through' }).click();
    await drawn(page, 'overview');
    // The keyboard is in the panel, where F1 is the panel's.
    await focusEditor(page, name);
    await showRun(page);
    const { event } = await currentPosition(page);
    assert.match(event, /RECORDS-01/);
    await screenshot(page, 'moves simulation');
    await debug(page, 'stop');
    await sessionEnded(page);
  });

  it('says that the text has changed, and tries the moves of the new one', async () => {
    const { page } = window();
    await page.locator('.tab', { hasText: 'Planning: node-in-reserve' }).click();
    frame = panel(page);
    await cellOf(frame, 'RECORDS-01', 'no memory').first().waitFor();
    await typeOver(window(), name, { after: 'node "RESERVE" { memory = ', old: '32', text: '96' });
    await frame.getByText('The design has changed since this verification.').waitFor();
    await frame.getByRole('button', { name: 'Verify Again' }).last().click();
    await frame.getByText('The design has changed since this verification.').waitFor({ state: 'detached' });
    await frame.locator('progress').waitFor({ state: 'detached' });
    await cellOf(frame, 'RECORDS-01', 'starts').first().waitFor();
    await focusEditor(page, name);
  });
});

describe('Explain State in the Variables view', () => {
  const window = useWindow();

  it('explains the element of the line, and goes to a cause', async () => {
    const { page } = window();
    await openFile(page, 'two-nodes-2008.hacluster');
    await runCommand(page, 'HA Cluster: Run Scenario…');
    await page.locator('.quick-input-widget .monaco-list-row').first().click();
    await showRun(page);
    await stepTo(page, 'continue');
    const changed = page.locator('.debug-variables .monaco-list-row', { hasText: 'role VM2 state' });
    const list = page.locator('.quick-input-widget');
    const ask = async () => {
      await changed.click({ button: 'right' });
      await pickFromMenu(page, 'Explain State');
      await list.getByText('Causes, latest first').waitFor({ timeout: 10_000 });
    };
    // At each stop VS Code gives the keyboard to the text, now and then late: that closes a list that is open by then.
    await ask().catch(ask);
    await screenshot(page, 'why');
    const before = await currentPosition(page);
    await list.locator('.monaco-list-row', { hasText: 'at ' }).last().click();
    await list.waitFor({ state: 'hidden' });
    await page.locator('.debug-call-stack .stack-frame').first().filter({ hasNotText: before.event }).waitFor();
    await debug(page, 'stop');
  });
});
