// The planning pages as a person uses them: values that change in place, the answers that follow, and their result in the design.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { runCommand } from './driver/commands.mjs';
import { debug, sessionEnded, showRun } from './driver/debugging.mjs';
import { openFile } from './driver/editor.mjs';
import { panel } from './driver/panel.mjs';
import { screenshot } from './driver/screenshot.mjs';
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
    await runCommand(page, 'HA Cluster: Plan Capacity…');
    frame = panel(page);
    await frame.getByRole('heading', { name: '6 more VMs', exact: true }).waitFor();
    await frame.getByText('Why not 7?').first().waitFor();
    await screenshot(page, 'capacity');
    await frame.getByRole('spinbutton', { name: 'Memory of each GB' }).fill('16');
    await frame.getByRole('heading', { name: '3 more VMs', exact: true }).waitFor();
  });

  it('follows the text, and adds the virtual machines to it', async () => {
    const { page } = window();
    await frame.getByRole('button', { name: 'Add 3 VMs to Design' }).click();
    await frame.getByRole('heading', { name: 'No more VMs', exact: true }).waitFor();
    await frame.getByText('LAB-CLUSTER, 3 nodes, 7 VMs').waitFor();
    await screenshot(page, 'capacity after a change');
  });
});

describe('saving a report', () => {
  const window = useWindow();

  it('writes a page whose figures say why', async () => {
    const { page, folder } = window();
    await openFile(page, name);
    await runCommand(page, 'HA Cluster: Save Report…');
    await page.locator('.quick-input-title', { hasText: 'Save Report' }).waitFor();
    await page.keyboard.press('Enter');
    const file = path.join(folder, 'three-node-lab-report.html');
    await until(
      'the report',
      () => existsSync(file) && readFileSync(file, 'utf8').includes('Without any one node, the remaining 2'),
    );
  });
});

describe('planning maintenance', () => {
  const window = useWindow();
  /** @type {import('playwright-core').FrameLocator} */
  let frame;

  it('plans the updates of all hosts, and adds them to the design as a scenario', async () => {
    const { page } = window();
    await openFile(page, name);
    await runCommand(page, 'HA Cluster: Plan Maintenance…');
    frame = panel(page);
    await frame.getByRole('heading', { name: /^All 3 nodes are updated by/ }).waitFor();
    await screenshot(page, 'maintenance');
    await frame.getByRole('button', { name: 'Add the plan to the design as a scenario' }).click();
    await page.locator('.view-line', { hasText: 'scenario "Maintenance"' }).waitFor();
  });

  it('saves the PowerShell commands', async () => {
    const { page, folder } = window();
    await frame.getByRole('button', { name: 'Save the commands as a PowerShell checklist' }).click();
    await page.locator('.quick-input-widget input.input').waitFor();
    await page.keyboard.press('Enter');
    const file = path.join(folder, 'three-node-lab-maintenance.ps1');
    await until('the checklist', () => existsSync(file) && readFileSync(file, 'utf8').includes('Suspend-ClusterNode'));
  });

  it('steps through the plan', async () => {
    const { page } = window();
    await frame.getByRole('button', { name: 'Step Through' }).click();
    await showRun(page);
    await screenshot(page, 'maintenance simulation');
    await debug(page, 'stop');
    await sessionEnded(page);
  });
});
