// The planning pages as a person uses them: values that change in place, the answers that follow, and their result in the design.
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { analyze } from './driver/commands.mjs';
import { debug, sessionEnded, showRun } from './driver/debugging.mjs';
import { focusEditor, openFile } from './driver/editor.mjs';
import { panel } from './driver/panel.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { fromContextMenu, treeRow } from './driver/side-bar.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'three-node-lab.hacluster';

describe('planning capacity', () => {
  const window = useWindow();
  /** @type {import('playwright-core').FrameLocator} */
  let frame;

  it('says how many more virtual machines fit, and follows the values', async () => {
    const { page } = window();
    await openFile(page, name);
    await analyze(page, 'Plan Capacity');
    frame = panel(page);
    await frame.getByText('How many more VMs fit').click();
    await frame.getByText(/^6 more VMs/).waitFor();
    await frame.getByText('Why not 7?').first().waitFor();
    await screenshot(page, 'capacity');
    await frame.getByRole('spinbutton', { name: 'Memory of each GB' }).fill('16');
    await frame.getByText(/^3 more VMs/).waitFor();
  });

  it('follows the text, and adds the virtual machines to it', async () => {
    const { page } = window();
    await frame.getByRole('button', { name: 'Add 3 VMs to Design' }).click();
    await frame.getByText(/^No more VMs/).waitFor();
    await screenshot(page, 'capacity after a change');
  });

  it('shows the change for another size of nodes, and makes it', async () => {
    const { page } = window();
    await frame.getByRole('button', { name: 'Other Size…' }).click();
    await frame.getByRole('spinbutton', { name: 'Memory of each node GB' }).fill('384');
    await frame.getByRole('heading', { name: /^You need 2 nodes of 384 GB/ }).waitFor();
    await frame.getByRole('button', { name: 'Show Change' }).click();
    await page.locator('.monaco-diff-editor').first().waitFor();
    await screenshot(page, 'capacity with its change');
    await frame.getByRole('button', { name: 'Apply to Design' }).click();
    await frame.getByText('With them, the design survives any one node.').waitFor();
    await screenshot(page, 'capacity with other nodes');
  });

  it('writes the growth into the design, and takes it back with one Undo', async () => {
    const { page } = window();
    const field = frame.getByRole('spinbutton', { name: 'Growth %' });
    await field.pressSequentially('25');
    await frame.getByText(/^(?:With|For) 25% growth,/).waitFor();
    await focusEditor(page, name);
    await page.keyboard.press('Control+z');
    await frame.getByText(/^(?:With|For) \d+% growth,/).waitFor({ state: 'detached' });
    assert.equal(await field.inputValue(), '');
  });
});

describe('the planning pages of a design', () => {
  const window = useWindow();

  for (const [command, view, verdict] of [
    ['Verify Failure Tolerance', 'Failures', /^Survives any one node, but not/],
    ['Estimate Availability', 'Availability', /^Down about/],
    ['Verify Moves', 'Moves', /^Every role starts/],
    ['Plan Maintenance', 'Maintenance', /^All 3 nodes are updated/],
  ]) {
    it(`open with the verdict of ${command}, in one tab`, async () => {
      const { page } = window();
      await (command === 'Verify Failure Tolerance' ? openFile(page, name) : focusEditor(page, name));
      await analyze(page, command);
      await panel(page).locator('.tabs [aria-current]', { hasText: view }).waitFor();
      await panel(page).locator('.answer h2:visible', { hasText: verdict }).waitFor();
      assert.equal(await page.locator('.tab', { hasText: 'Planning: ' }).count(), 1);
    });
  }

  it('keep their values while another is shown', async () => {
    const frame = panel(window().page);
    await frame.getByRole('textbox', { name: 'Start', exact: true }).fill('01:00');
    await window().page.keyboard.press('Enter');
    const verdict = frame.getByRole('heading', { name: /^All 3 nodes are updated by 2:/ });
    await verdict.waitFor();
    await frame.getByRole('button', { name: 'Moves' }).click();
    await verdict.waitFor({ state: 'hidden' });
    await frame.getByRole('button', { name: 'Maintenance', exact: true }).click();
    await verdict.waitFor();
  });
});

describe('planning maintenance', () => {
  const window = useWindow();
  /** @type {import('playwright-core').FrameLocator} */
  let frame;

  it('plans the updates of all nodes, and adds them to the design as a scenario', async () => {
    const { page } = window();
    await openFile(page, name);
    await analyze(page, 'Plan Maintenance');
    frame = panel(page);
    await frame.getByRole('heading', { name: /^All 3 nodes are updated by/ }).waitFor();
    await screenshot(page, 'maintenance');
    await frame.getByRole('button', { name: 'Add Scenario' }).click();
    await page.locator('.view-line', { hasText: 'scenario "Maintenance"' }).waitFor();
  });

  it('saves the checklist, and shows it', async () => {
    const { page, folder } = window();
    await frame.getByRole('button', { name: 'Save Checklist…' }).click();
    await page.locator('.quick-input-widget input.input').waitFor();
    await page.keyboard.press('Enter');
    const file = path.join(folder, 'three-node-lab-maintenance.html');
    await until('the checklist', () => existsSync(file) && readFileSync(file, 'utf8').includes('Before you begin'));
    const tab = page.getByRole('tab', { name: path.basename(file) });
    await tab.waitFor();
    await screenshot(page, 'maintenance-checklist');
    await tab.getByRole('button', { name: /^Close/ }).click();
  });

  it('saves the PowerShell commands', async () => {
    const { page, folder } = window();
    await frame.getByRole('button', { name: 'Save PowerShell Script…' }).click();
    await page.locator('.quick-input-widget input.input').waitFor();
    await page.keyboard.press('Enter');
    const file = path.join(folder, 'three-node-lab-maintenance.ps1');
    await until('the checklist', () => existsSync(file) && readFileSync(file, 'utf8').includes('Suspend-ClusterNode'));
    await page.getByRole('tab', { name: path.basename(file) }).waitFor();
  });

  it('plans to take a node out of service from its menu, for the time that is typed', async () => {
    const { page } = window();
    await page.locator('.activitybar [aria-label^="HA Cluster"]').first().click();
    await fromContextMenu(page, treeRow(page, 'LAB-02'), 'Plan to Take Out of Service');
    await frame.getByRole('heading', { name: /without node LAB-02/i }).waitFor();
    assert.equal(await frame.getByRole('combobox', { name: 'Out of service' }).inputValue(), 'node:LAB-02');
    await frame.getByRole('textbox', { name: 'For', exact: true }).fill('2,5 h');
    await page.keyboard.press('Enter');
    await frame.locator('.plan-row', { hasText: /^LAB-0222:\d\d to 0:3\d/ }).waitFor();
    await screenshot(page, 'maintenance of a node');
  });

  it('steps through the plan', async () => {
    const { page } = window();
    // The checklist covers the design, whose lines the debugger only shows while it is visible.
    await focusEditor(page, name);
    await frame.getByRole('button', { name: 'Step Through' }).click();
    await showRun(page);
    await screenshot(page, 'maintenance simulation');
    await debug(page, 'stop');
    await sessionEnded(page);
  });
});
