// The table of virtual machines with the real clipboard, and Move to Volume in the menu and in the Storage view.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { runCommand } from './driver/commands.mjs';
import { showDiagram } from './driver/diagram.mjs';
import { focusEditor, openFile } from './driver/editor.mjs';
import { panel } from './driver/panel.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { fromContextMenu } from './driver/side-bar.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'a-table.hacluster';
const design = String.raw`cluster C { quorum { witness = "\\FS\W" } }
node H1 { memory = 256GB }
node H2 { memory = 256GB }
storage SAN { kind = fibre_channel }
disk CSV1 { storage = SAN  lun = 1  shared_volume = true  volume "C:\ClusterStorage\V1" }
disk CSV2 { storage = SAN  lun = 2  shared_volume = true  volume "C:\ClusterStorage\V2" }
group WEB1 { owner = H1  virtual_machine WEB1 { memory = 3GB  vhd "C:\ClusterStorage\V1\WEB1.vhdx" } }
group DB { owner = H2  virtual_machine DB { memory = 64GB  vhd "C:\ClusterStorage\V1\DB.vhdx" } }
group WEB2 { owner = H2  virtual_machine WEB2 { memory = 8GB  vhd "C:\ClusterStorage\V1\WEB2.vhdx" } }
`;

describe('the table of virtual machines', () => {
  const window = useWindow({ own: { designs: { [name]: design }, settings: { 'files.autoSave': 'afterDelay' } } });
  /** @param {number} row @param {number} column */
  const cell = (row, column) => panel(window().page).locator(`#machine-${row}-${column}`);
  /** @param {string} expected */
  const hasText = (expected) =>
    until(
      'the saved text',
      () => readFileSync(path.join(window().folder, name), 'utf8'),
      (text) => text === expected,
    );

  it('sorts, filters, copies, pastes and undoes', async () => {
    const { page } = window();
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await openFile(page, name);
    await runCommand(page, 'HA Cluster: Show Table of Virtual Machines');
    await panel(page).getByRole('columnheader', { name: 'Memory' }).click();
    await cell(0, 0).getByText('DB').waitFor();
    await cell(0, 7).getByText(/min/).waitFor();
    await panel(page).getByRole('textbox', { name: 'Filter' }).fill('web');
    await cell(0, 2).click();
    await page.keyboard.press('Shift+ArrowDown');
    await page.keyboard.press('Control+c');
    assert.deepEqual((await page.evaluate(() => navigator.clipboard.readText())).split(/\r?\n/), ['8 GB', '3 GB', '']);
    await page.evaluate(() => navigator.clipboard.writeText('1,5 GB\t2\r\n24\t4\r\n'));
    await page.keyboard.press('Control+v');
    await hasText(design.replace('8GB', '1.5GB  processors = 2').replace('3GB', '24GB  processors = 4'));
    await screenshot(page, 'table of virtual machines');
    await page.keyboard.press('Control+z');
    await hasText(design);
  });

  it('moves the selected rows to a volume, also if the page takes the focus back from the list', async () => {
    const { page } = window();
    const volume = page.locator('.quick-input-list .label-name').getByText('CSV2');
    await fromContextMenu(page, cell(0, 2), 'Move to Volume…');
    await volume.waitFor();
    await panel(page).getByRole('textbox', { name: 'Filter' }).press('End');
    await volume.click();
    await hasText(design.replaceAll('V1\\WEB', 'V2\\WEB'));
    await cell(1, 5).getByText('CSV2').waitFor();
  });

  it('leaves the last one to be dragged in the Storage view', async () => {
    const { page } = window();
    await page.locator('.tab', { hasText: 'Virtual Machines:' }).click({ button: 'middle' });
    await showDiagram(page, 'storage');
    await panel(page).locator('[data-id^="disk:CSV1>"][data-id$=":DB"]').hover();
    await page.mouse.down();
    await panel(page).locator('[data-id="disk:CSV2"]').hover({ force: true });
    await panel(page).getByText('Move its files to CSV2').waitFor();
    await screenshot(page, 'dragging to a volume');
    await page.mouse.up();
    await hasText(design.replaceAll('V1\\', 'V2\\'));
  });

  it('previews a pasted sheet that adds a virtual machine, and applies it in one step', async () => {
    const { page } = window();
    const moved = design.replaceAll('V1\\', 'V2\\');
    await focusEditor(page, name);
    await runCommand(page, 'HA Cluster: Show Table of Virtual Machines');
    await cell(0, 0).click();
    await page.evaluate(() =>
      navigator.clipboard.writeText('VM\tRAM\tNotes\r\nweb1\t2\told\r\nWEB2\t16\r\nNEW\t4\r\n'),
    );
    await page.keyboard.press('Control+v');
    await panel(page).getByRole('heading', { name: '1 VM is new, 2 have changed, 1 is missing' }).waitFor();
    await panel(page).locator('p:has(~ section table)', { hasText: 'not read: Notes.' }).waitFor();
    await panel(page).getByRole('checkbox', { name: 'DB', exact: true }).check();
    await panel(page).getByText('All 3 VMs need its data.').waitFor();
    await screenshot(page, 'update from a sheet');
    await panel(page).getByRole('button', { name: 'Apply 3 Changes' }).click();
    await until(
      'the updated text',
      () => readFileSync(path.join(window().folder, name), 'utf8'),
      (text) => /WEB1 \{ memory = 3GB.*\ngroup WEB2 .*16GB.*\n+group NEW/.test(text),
    );
    await panel(page).getByRole('button', { name: 'Undo' }).waitFor();
    // The table has taken the whole width.
    await page.locator('.tab', { hasText: 'Update from Inventory' }).click({ button: 'middle' });
    await page.locator('.tab', { hasText: 'Virtual Machines:' }).click({ button: 'middle' });
    await focusEditor(page, name);
    await page.keyboard.press('Control+z');
    await hasText(moved);
  });

  it('keeps one preview for a design, which does not offer to take back later work', async () => {
    const { page } = window();
    const previews = page.locator('.tab', { hasText: 'Update from Inventory' });
    await runCommand(page, 'HA Cluster: Show Table of Virtual Machines');
    for (const memory of [16, 32]) {
      await page.locator('.tab', { hasText: 'Virtual Machines:' }).click();
      await cell(0, 0).click();
      await page.evaluate((gb) => navigator.clipboard.writeText(`VM\tRAM\tVolume\r\nWEB2\t${gb}\tCSV1\r\n`), memory);
      await page.keyboard.press('Control+v');
      await panel(page).getByRole('button', { name: 'Apply 1 Change' }).click();
      await panel(page).getByText('Applied 1 change.').waitFor();
      assert.equal(await previews.count(), 1);
    }
    await page.locator('.tab', { hasText: 'Virtual Machines:' }).click();
    await cell(2, 2).getByText('32 GB').click();
    await page.keyboard.press('8');
    await page.keyboard.press('Enter');
    await hasText(design.replaceAll('V1\\', 'V2\\'));
    await previews.click();
    await panel(page).getByRole('checkbox', { name: 'WEB2 memory 32 GB', checked: false }).waitFor();
  });
});
