// Depends On… in the menus of a resource, and the run of its preview.
import { listed } from './driver/commands.mjs';
import { endSimulation, goToPhase, headline, shape, showDiagram } from './driver/diagram.mjs';
import { line, openFile } from './driver/editor.mjs';
import { screenshot, screenshotsInThemes } from './driver/screenshot.mjs';
import { fromContextMenu, treeRow } from './driver/side-bar.mjs';
import { useWindow } from './driver/workbench.mjs';

describe('a resource in the Dependencies view', () => {
  const window = useWindow({ own: { isResized: true } });
  let frame;

  /** @param {import('playwright-core').Locator} target */
  async function tickDisk(target) {
    const { page } = window();
    await fromContextMenu(page, target, 'Depends On…');
    await listed(page, 'File Data').click();
    await screenshot(page, 'depends on');
    await page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
    const edited = line(page, /Address"\sand/);
    await edited.click({ position: { x: 40, y: 8 } });
    await page.keyboard.press('Control+z');
    await edited.waitFor({ state: 'detached' });
  }

  it('gets a dependency from the menu of its shape, and Undo takes it back', async () => {
    const { page } = window();
    await page.setViewportSize({ width: 1440, height: 900 });
    await openFile(page, 'sql-and-file-server.hacluster');
    await page.locator('.activitybar').getByRole('tab', { name: 'HA Cluster' }).click();
    frame = await showDiagram(page, 'dependencies');
    await tickDisk(shape(frame, 'resource:FS01'));
  });

  it('gets one from the menu of its row', () => tickDisk(treeRow(window().page, 'FS01')));

  it('has a preview that Step Through runs', async () => {
    await shape(frame, 'resource:File Data').click();
    await frame.locator('.what-if', { hasText: 'If File Data fails:' }).waitFor();
    await screenshotsInThemes(window().page, 'selected failure');
    await frame.getByRole('button', { name: 'Step Through', exact: true }).click();
    await goToPhase(frame, 'Stays down');
    await headline(frame, 'Files stays down');
    await endSimulation(frame);
  });
});
