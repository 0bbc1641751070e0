// Simulating and changing a design while the diagram is the only editor.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { answer, listed, notification, pick, runCommand, startExport } from './driver/commands.mjs';
import { designFile } from './driver/design.mjs';
import { drawn, endSimulation, goToPhase, headline, showDiagram } from './driver/diagram.mjs';
import { openFile } from './driver/editor.mjs';
import { panel, propertiesView } from './driver/panel.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { addToSection, fromContextMenu, treeRow } from './driver/side-bar.mjs';
import { repeatUntil, until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'node-in-reserve.hacluster';

describe('a design whose text is closed', () => {
  const window = useWindow({ own: { isResized: true, settings: { 'files.autoSave': 'off' } } });
  const frame = () => panel(window().page);
  const textTab = () => window().page.locator(`.tab[data-resource-name="${name}"]`);
  /** @param {string} label */
  const button = (label) => frame().getByRole('button', { name: label, exact: true }).first();
  /** @param {string} label */
  const textbox = (label) => propertiesView(window().page).getByRole('textbox', { name: label, exact: true });

  /** @param {string} size */
  async function setMemory(size) {
    await textbox('Memory').fill(size);
    await textbox('Memory').press('Enter');
  }

  async function closeText() {
    await textTab().click({ button: 'middle' });
    await textTab().waitFor({ state: 'detached' });
    await drawn(window().page, 'overview');
  }

  /** VS Code gives a file with unsaved changes a tab, which stays in the background. */
  async function assertDiagramInFront() {
    const { page } = window();
    assert.deepEqual(await page.locator('.tab.active').allInnerTexts(), ['Diagram: node-in-reserve']);
    assert.equal(await notification(page, 'has changed').count(), 0);
  }

  it('steps through a failure without opening the text', async () => {
    const { page, folder } = window();
    await page.setViewportSize({ width: 1440, height: 900 });
    designFile(folder, name).change('node "RESERVE" { memory = 64GB', 'node "RESERVE" { memory = 32GB');
    await openFile(page, name);
    await showDiagram(page, 'overview');
    await page.locator('.activitybar').getByRole('tab', { name: 'HA Cluster' }).click();
    await closeText();
    await fromContextMenu(page, treeRow(page, 'WARD-1'), 'Fail');
    await headline(frame(), 'WARD-1 loses power');
    await button('Next').click();
    await frame().locator('.phases .current', { hasText: 'Detected' }).waitFor();
    await button('Back').click();
    await headline(frame(), 'WARD-1 loses power');
    await goToPhase(frame(), 'Stays down');
    await button('Apply').waitFor();
    assert.equal(await textTab().count(), 0);
  });

  it('applies a change after the text was opened and closed', async () => {
    const { page } = window();
    await fromContextMenu(page, treeRow(page, 'WARD-1'), 'Go to Text');
    await page.locator('.tab.active', { hasText: name }).waitFor();
    await closeText();
    await goToPhase(frame(), 'Fails');
    await goToPhase(frame(), 'Stays down');
    assert.equal(await frame().locator('.notice', { hasText: 'has changed' }).count(), 0);
    await button('Apply').click();
    await headline(frame(), 'back after');
    await assertDiagramInFront();
  });

  it('keeps the run as a scenario, and steps through that', async () => {
    const { page } = window();
    await button('Add Scenario').click();
    await frame().locator('.effects-bar', { hasText: 'Added the scenario' }).waitFor();
    await frame().locator('.notice', { hasText: 'has changed' }).waitFor({ state: 'detached' });
    await screenshot(page, 'text closed');
    await assertDiagramInFront();
    await endSimulation(frame());
    await runCommand(page, 'HA Cluster: Run Scenario…');
    await pick(page, 'WARD-1 fails');
    await goToPhase(frame(), 'Fails over');
    await assertDiagramInFront();
  });

  it('says only in the panel that the design has changed, and runs again', async () => {
    const { page } = window();
    await treeRow(page, 'LAB-01').click();
    await setMemory('30');
    const notice = frame().locator('.notice', { hasText: 'has changed' });
    await notice.getByText('Run Again').click();
    await notice.waitFor({ state: 'detached' });
    await endSimulation(frame());
    await assertDiagramInFront();
  });

  it('adds, renames, fixes and deletes from the side bar', async () => {
    const { page, folder } = window();
    /** @param {string} part */
    const savedWith = async (part) => {
      await treeRow(page, 'LAB-01').press('Control+S');
      await until(part, () => readFileSync(path.join(folder, name), 'utf8').includes(part));
    };
    await addToSection(page, 'Roles', 'Virtual machine');
    const add = propertiesView(page).getByRole('button', { name: 'Add', exact: true });
    await add.waitFor();
    await textbox('Name').fill('Bakery');
    await add.click();
    await treeRow(page, 'Bakery').waitFor();
    await savedWith('\\Bakery\\os.vhdx');
    // Rows that are refreshed for a late finding lose their open menu.
    await treeRow(page, 'LAB-01', '1 problem').waitFor();
    await page
      .getByRole('treeitem')
      .filter({ hasText: /Needs \d{2,3} GB more memory/ })
      .waitFor();
    await fromContextMenu(page, treeRow(page, 'Bakery'), 'Rename…');
    await answer(page, 'Till');
    await pick(page, 'Rename the folder too');
    await treeRow(page, 'Till').waitFor();
    await savedWith('\\Till\\os.vhdx');
    await setMemory('900 GB');
    await page
      .getByRole('treeitem')
      .filter({ hasText: /Needs \d{4} GB more memory/ })
      .waitFor();
    await treeRow(page, 'Till', 'cannot start').hover();
    await repeatUntil(
      (wait) => treeRow(page, 'Till').getByRole('button', { name: 'Fix…' }).click(wait),
      page.locator('.quick-input-list').getByText('Reduce Till to').first(),
    );
    await pick(page, 'Reduce Till to');
    await treeRow(page, 'Till', 'online').waitFor();
    await fromContextMenu(page, treeRow(page, 'Till'), 'Delete');
    await treeRow(page, 'Till').waitFor({ state: 'detached' });
    await assertDiagramInFront();
  });

  it('offers the export in the command palette', async () => {
    const { page } = window();
    await startExport(page, 'Export as PowerShell or JSON…');
    await listed(page, 'a script that builds the cluster').waitFor();
    await page.keyboard.press('Escape');
  });

  it('says once that the design has changed while the panel is hidden', async () => {
    const { page } = window();
    await fromContextMenu(page, treeRow(page, 'WARD-2'), 'Fail');
    await headline(frame(), 'WARD-2 loses power');
    await textTab().click();
    await treeRow(page, 'LAB-01').click();
    await setMemory('28');
    await notification(page, 'has changed').getByRole('button', { name: 'Run Again' }).waitFor();
    assert.equal(await notification(page, 'has changed').count(), 1);
  });
});
