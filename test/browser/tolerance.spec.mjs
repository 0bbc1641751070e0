// Verify Failure Tolerance as a person uses it: the table, the reason for a cell, the simulation behind it, and a scenario.
import assert from 'node:assert/strict';
import { runCommand } from './driver/commands.mjs';
import { debug, sessionEnded, showRun, currentPosition } from './driver/debugging.mjs';
import { designFile } from './driver/design.mjs';
import { focusEditor, openFile, problems } from './driver/editor.mjs';
import { panel } from './driver/panel.mjs';
import { drawn } from './driver/diagram.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'node-in-reserve.hacluster';

/** @param {import('playwright-core').FrameLocator} frame @param {string} failure @param {string} result */
const cellOf = (frame, failure, result) =>
  frame.locator('tbody tr', { has: frame.locator('th', { hasText: failure }) }).locator('td', { hasText: result });

describe('finding single points of failure', () => {
  const window = useWindow();

  it('notes the storage in the design', async () => {
    const { page } = window();
    await openFile(page, name);
    await until(
      'the note',
      () => problems(page),
      (all) => all.some((one) => one.includes('SAN1 is a single point of failure')),
    );
  });

  it('lists them, and says what an outage consists of', async () => {
    const { page } = window();
    await focusEditor(page, name);
    await runCommand(page, 'HA Cluster: Verify Failure Tolerance');
    const frame = panel(page);
    await frame.getByRole('heading', { name: '2 single points of failure' }).waitFor();
    await frame.getByText(/^After the loss of storage SAN1 with its 3 disks, .* stays down: disk CSV/).waitFor();
    await cellOf(frame, 'WARD-1', '1 min').first().click();
    await frame.getByText('Why so long').click();
    await frame.getByRole('list', { name: 'Why so long' }).getByText('has booted').waitFor();
    await screenshot(page, 'tolerance outage');
  });
});

describe('verifying the failure tolerance', () => {
  const window = useWindow();
  /** @type {import('playwright-core').FrameLocator} */
  let frame;

  it('shows what each failure does to each virtual machine', async () => {
    const { page, folder } = window();
    designFile(folder, name).change('node "RESERVE" { memory = 64GB', 'node "RESERVE" { memory = 32GB');
    await openFile(page, name);
    await runCommand(page, 'HA Cluster: Verify Failure Tolerance');
    await page.locator('.tab', { hasText: 'Planning: node-in-reserve' }).waitFor();
    frame = panel(page);
    await cellOf(frame, 'WARD-1', 'down').first().waitFor();
    await frame.getByRole('heading', { name: 'Does not survive the loss of WARD-1, WARD-2 or WARD-3' }).waitFor();
    await frame.locator('progress').waitFor({ state: 'detached' });
    await screenshot(page, 'tolerance');
  });

  it('says why a virtual machine does not run', async () => {
    const { page } = window();
    await cellOf(frame, 'WARD-2', 'down').first().click();
    const details = frame.getByRole('region', { name: 'Selected cell' });
    await details.getByRole('heading', { name: /^WARD-2 fails: IMAGING-01 stays down/ }).waitFor();
    await details.getByText(/^It needs .* Free memory when the cluster tried to place it: RESERVE/).waitFor();
    await screenshot(page, 'tolerance reason');
  });

  it('steps through the failure', async () => {
    const { page } = window();
    await frame.getByRole('region', { name: 'Selected cell' }).getByRole('button', { name: 'Step Through' }).click();
    await drawn(page, 'overview');
    // The keyboard is in the panel, where F1 is the panel's.
    await focusEditor(page, name);
    await showRun(page);
    const { event } = await currentPosition(page);
    assert.match(event, /WARD-2/);
    await debug(page, 'stop');
    await sessionEnded(page);
  });

  it('saves the failure as a scenario of the design, which does not outdate the table', async () => {
    const { page } = window();
    await page.locator('.tab', { hasText: 'Planning: node-in-reserve' }).click();
    frame = panel(page);
    await cellOf(frame, 'WARD-2', 'down').first().click();
    await frame.getByRole('heading', { name: /^WARD-2 fails: IMAGING-01 stays down/ }).waitFor();
    await frame.getByRole('button', { name: 'Add Scenario' }).click();
    const lines = page.locator('.editor-instance .view-line', { hasText: 'scenario "Loss of WARD-2: IMAGING-01"' });
    await lines.first().waitFor();
    await frame.getByText('The design has changed since this verification.').waitFor({ state: 'detached' });
    await screenshot(page, 'tolerance scenario');
  });

  it('applies a remedy, and then shows the headline that it promised', async () => {
    const { page } = window();
    await runCommand(page, 'HA Cluster: Plan Maintenance');
    const remedy = frame.locator('.page:not([hidden]) .remedy-rows li', { hasText: 'are updated by' }).first();
    const promised = /Then: (.*?)\./.exec(await remedy.innerText())?.[1] ?? 'no promise';
    await screenshot(page, 'remedies');
    await remedy.getByRole('button', { name: 'Apply' }).click();
    await frame.getByRole('heading', { name: promised }).waitFor();
  });
});
