// What a window shows again after a restart of VS Code: one restart for all pages, because it takes longer than most tests.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { examplesFolder } from '../../scripts/lib/project.mjs';
import { analyze, listed, pick, pickFault, runCommand } from './driver/commands.mjs';
import { watchPolicy } from './driver/console.mjs';
import { designFile } from './driver/design.mjs';
import { focusEditor, openFile } from './driver/editor.mjs';
import { panel } from './driver/panel.mjs';
import { drawn, endSimulation, headline, shape, showDiagram } from './driver/diagram.mjs';
import { reloadKeeping } from './driver/reload.mjs';
import { useWindow } from './driver/workbench.mjs';

/** How long a window may take after a restart until it shows what it showed before. In ms. */
const restartMs = 90_000;

const small = 'two-nodes-2008.hacluster';
const reserve = 'node-in-reserve.hacluster';
const lab = 'three-node-lab.hacluster';
const built = 'as-built.hacluster';
const text = readFileSync(path.join(examplesFolder, small), 'utf8');
const changed = text.replace('preferred_owners = [HostA, HostB]', 'preferred_owners = [HostB, HostA]');

describe('a restart', () => {
  const window = useWindow({ designs: { [built]: changed } });
  let policy;

  /** Brings a page to the front. @param {string} title */
  const show = async (title) => {
    const { page } = window();
    await page.locator('.tab', { hasText: title }).click({ timeout: restartMs });
    return panel(page);
  };
  const noMemory = (frame) =>
    frame.locator('tbody tr', { hasText: 'RECORDS-01' }).getByRole('img', { name: 'no memory' });

  before(async () => {
    const { page, folder } = window();
    policy = watchPolicy(page);
    designFile(folder, reserve).change('node "RESERVE" { memory = 64GB', 'node "RESERVE" { memory = 32GB');

    await openFile(page, small);
    await runCommand(page, 'HA Cluster: Simulate Failover');
    await listed(page, 'HostA fails').waitFor();
    await pick(page, 'HostA fails');
    await pickFault(page, 'Network Heartbeat fails');
    await page.keyboard.press('Enter');
    await pick(page, 'One after the other');
    await headline(panel(page), 'HostA loses power');
    await endSimulation(panel(page));

    await focusEditor(page, small);
    await showDiagram(page, 'dependencies');

    await focusEditor(page, small);
    await runCommand(page, 'HA Cluster: Compare with…');
    await pick(page, built);
    await panel(page).getByText('Settings that differ').waitFor();

    // A design opens where the keyboard is: with the texts, not with the pages.
    await focusEditor(page, small);
    await openFile(page, lab);
    await analyze(page, 'Plan Capacity');
    await panel(page).getByText('How many more VMs fit').click();
    await panel(page).getByRole('spinbutton', { name: 'Memory of each GB' }).fill('16');
    await panel(page)
      .getByText(/^3 more VMs/)
      .waitFor();

    await focusEditor(page, lab);
    await openFile(page, reserve);
    await analyze(page, 'Verify Moves');
    await noMemory(panel(page)).first().waitFor();
    await focusEditor(page, reserve);
    await analyze(page, 'Verify Failure Tolerance');
    await panel(page).locator('.failure-grid').waitFor();

    await reloadKeeping(page, [
      /fail network Heartbeat/,
      /view[\\"]+:[\\"]+dependencies/,
      new RegExp(built),
      /vmMemory/,
      /view[\\"]+:[\\"]+failures/,
    ]);
  });

  it('shows the grid of failures again', async () => {
    const frame = await show('Planning: node-in-reserve');
    await frame.locator('.failure-grid').waitFor({ timeout: restartMs });
  });

  it('verifies moves again', async () => {
    const frame = await show('Planning: node-in-reserve');
    await frame.getByRole('button', { name: 'Moves' }).click();
    await noMemory(frame).first().waitFor({ timeout: restartMs });
  });

  it('keeps the values of a capacity plan', async () => {
    const frame = await show('Planning: three-node-lab');
    await frame.getByText('How many more VMs fit').click({ timeout: restartMs });
    await frame.getByText(/^3 more VMs/).waitFor({ timeout: restartMs });
  });

  it('compares the same designs again', async () => {
    const frame = await show('Compare');
    await frame.getByText('Settings that differ').click({ timeout: restartMs });
    const row = frame.getByRole('row', { name: /^Preferred owners/ });
    await row.getByRole('button', { name: /^line/ }).click();
    await window().page.locator(`.tab.active[data-resource-name="${small}"]`).waitFor();
  });

  it('keeps the view of the diagram', async () => {
    await focusEditor(window().page, small);
    await show('Diagram: ');
    await shape(await drawn(window().page, 'dependencies'), 'group:VM1').waitFor();
  });

  it('remembers the last simulation', async () => {
    const { page } = window();
    await focusEditor(page, small);
    await runCommand(page, 'HA Cluster: Run Last Simulation Again');
    await headline(panel(page), 'HostA loses power');
  });

  it('does not violate the content security policy', () => assert.deepEqual(policy, []));
});
