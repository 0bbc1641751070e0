// Findings and Undo while a page is the only editor of a design.
import { designFile } from './driver/design.mjs';
import { drawn, showDiagram } from './driver/diagram.mjs';
import { openFile } from './driver/editor.mjs';
import { panel, propertiesView } from './driver/panel.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'node-in-reserve.hacluster';

describe('a design with an error whose text is closed', () => {
  const window = useWindow({ own: { isResized: true, settings: { 'files.autoSave': 'off' } } });
  const textTab = () => window().page.locator(`.tab[data-resource-name="${name}"]`);
  /** @param {number} count */
  const hasErrors = (count) =>
    until(
      `${count} errors in the status bar`,
      () => window().page.locator('[id="status.problems"]').innerText(),
      (text) => Number.parseInt(text.trim()) === count,
    );
  const fix = async () => {
    await panel(window().page).locator('.findings').getByRole('button', { name: 'Write 64GB' }).click();
    await hasErrors(0);
  };

  it('keeps its findings in Problems', async () => {
    const { page, folder } = window();
    await page.setViewportSize({ width: 1440, height: 900 });
    designFile(folder, name).change('node "RESERVE" { memory = 64GB', 'node "RESERVE" { memory = 64');
    await openFile(page, name);
    await showDiagram(page, 'overview');
    await page.locator('.activitybar').getByRole('tab', { name: 'HA Cluster' }).click();
    await hasErrors(1);
    await textTab().click({ button: 'middle' });
    await textTab().waitFor({ state: 'detached' });
    await drawn(page, 'overview');
    // The findings of the text editor are removed a moment after its tab.
    await page.waitForTimeout(2000);
    await hasErrors(1);
    await screenshot(page, 'problems with text closed');
  });

  it('takes back a fix from the diagram, with Ctrl+Z and in the form', async () => {
    const { page } = window();
    await fix();
    await page.keyboard.press('Control+z');
    await hasErrors(1);
    await fix();
    await propertiesView(page).getByRole('button', { name: 'Undo' }).click();
    await hasErrors(1);
  });

  it('has no findings in Problems once its diagram is closed, too', async () => {
    const { page } = window();
    await propertiesView(page).getByRole('button', { name: 'Save' }).click();
    await page.locator('.tab.dirty').waitFor({ state: 'detached' });
    if ((await textTab().count()) > 0) await textTab().click({ button: 'middle' });
    await hasErrors(1);
    await page.locator('.tab', { hasText: 'Diagram:' }).click({ button: 'middle' });
    await hasErrors(0);
  });
});
