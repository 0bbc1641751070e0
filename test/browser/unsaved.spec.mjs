// With Auto Save off, commands use the text in the editor, for every kind of file.
import { pick, runCommand } from './driver/commands.mjs';
import { focusEditor, openFile } from './driver/editor.mjs';
import { panel } from './driver/panel.mjs';
import { useWindow } from './driver/workbench.mjs';

const lab = 'wanted.hacluster';
const copy = 'copied.hacluster';
const designed = 'designed.hacluster';
const part = 'nodes.txt';
const inventory = 'RVTools_tabvInfo.csv';
const labText = `cluster "LAB" { version = "2022" }
node "HV01" { memory = 64GB }
node "HV02" { memory = 64GB }
`;
const machines = Array.from({ length: 20 }, (_, index) => `VM${String(index + 10)},poweredOn,4,16384,PROD\n`);

describe('unsaved changes', () => {
  const window = useWindow({
    designs: {
      [lab]: labText,
      [copy]: labText,
      [designed]: `${labText}include "${part}"\n`,
      [part]: '',
      [inventory]: 'VM,Powerstate,CPUs,Memory,Cluster\n' + machines.join(''),
    },
  });
  const append = async (page, file, line) => {
    await page.locator('.explorer-folders-view .monaco-list-row', { hasText: file }).dblclick();
    await page.locator('.tab.active', { hasText: file }).waitFor();
    await page.locator('.editor-group-container.active .view-lines').click();
    await page.keyboard.press('Control+End');
    await page.keyboard.insertText(line);
    await page.locator('.tab.dirty', { hasText: file }).waitFor();
  };

  it('count in the design that is compared with', async () => {
    const { page } = window();
    await append(page, copy, 'node "HV03" { memory = 64GB }');
    await openFile(page, lab);
    await runCommand(page, 'HA Cluster: Compare with…');
    await pick(page, copy);
    await panel(page).getByText('HV03').first().waitFor({ state: 'attached' });
    await runCommand(page, 'View: Close Editor');
  });

  it('count in an included file that is not a design', async () => {
    const { page } = window();
    await append(page, part, 'node "HV04" { memory = 64GB }');
    await openFile(page, designed);
    await runCommand(page, 'HA Cluster: Compare with…');
    await pick(page, copy);
    await panel(page).getByText('HV04').first().waitFor({ state: 'attached' });
    await runCommand(page, 'View: Close Editor');
  });

  it('count in an inventory, also while its page is open', async () => {
    const { page } = window();
    await append(page, inventory, 'NEW1,poweredOn,4,16384,PROD');
    await runCommand(page, 'HA Cluster: Import Cluster…');
    await pick(page, inventory);
    await panel(page)
      .getByText(/\b21\b/)
      .first()
      .waitFor();
    await focusEditor(page, inventory);
    await page.keyboard.press('Control+End');
    await page.keyboard.insertText('\nNEW2,poweredOn,4,16384,PROD');
    await page.locator('.tab', { hasText: 'Import Cluster' }).click();
    await panel(page)
      .getByText(/\b22\b/)
      .first()
      .waitFor();
  });
});
