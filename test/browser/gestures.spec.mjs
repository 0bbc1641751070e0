// The keys and drags of the diagram that VS Code takes part in, in a maximized panel.
import assert from 'node:assert/strict';
import { endSimulation, shape, showDiagram } from './driver/diagram.mjs';
import { line, openFile } from './driver/editor.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const title = { position: { x: 40, y: 12 } };

describe('a maximized diagram', () => {
  const window = useWindow({ own: { isResized: true } });
  let frame;
  const width = () => frame.locator('body').evaluate((body) => body.clientWidth);
  /** @param {string} hasText */
  const asks = (hasText) => frame.locator('.what-if', { hasText }).waitFor();
  const maximize = async () => {
    await frame.getByRole('button', { name: 'Maximize or restore the panel' }).click();
    await until(
      'a wide diagram',
      () => frame.locator('.drawing').boundingBox(),
      (box) => box.width > 1300,
    );
  };

  it('keeps the window and the preview when a role is dragged', async () => {
    const { page } = window();
    await page.setViewportSize({ width: 1440, height: 900 });
    await openFile(page, 'three-node-lab.hacluster');
    await page.locator('.activitybar').getByRole('tab', { name: 'HA Cluster' }).click();
    frame = await showDiagram(page, 'storage');
    await maximize();
    await shape(frame, 'node:LAB-03').click(title);
    await asks('If LAB-03 fails:');
    const role = shape(frame, 'disk:CSV1>resource:WEB-01');
    await role.hover(title);
    await page.mouse.down();
    await shape(frame, 'node:LAB-03').hover({ ...title, force: true });
    await screenshot(page, 'gestures drag');
    await page.mouse.up();
    await role.filter({ hasText: 'back after' }).waitFor();
    assert.ok((await width()) > 1300);
  });

  it('renames with F2, deletes with Delete, and takes that back', async () => {
    const { page } = window();
    await shape(frame, 'node:LAB-03').click(title);
    await page.keyboard.press('F2');
    await page.locator('.quick-input-widget input:focus').fill('THIRD');
    await page.keyboard.press('Enter');
    await asks('If THIRD fails:');
    const role = shape(frame, 'disk:CSV2>resource:BUILD-01');
    await role.click(title);
    await asks('BUILD-01');
    await page.keyboard.press('Delete');
    await role.waitFor({ state: 'detached' });
    await page.keyboard.press('Control+z');
    await role.and(frame.locator('[aria-current]')).waitFor();
    assert.ok((await width()) > 1300);
  });

  it('copies its picture with Ctrl+C', async () => {
    const { page } = window();
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.keyboard.press('Control+c');
    await page.locator('.statusbar', { hasText: 'Copied the picture.' }).waitFor();
    assert.deepEqual(await page.evaluate(async () => (await navigator.clipboard.read())[0].types), ['image/png']);
  });

  it('gives the window back with Escape, and has not scrolled the text', async () => {
    const { page } = window();
    await page.keyboard.press('Escape');
    await frame.locator('.what-if').waitFor({ state: 'detached' });
    await page.keyboard.press('Escape');
    await until('a narrow panel', width, (px) => px < 600);
    await line(page, /^cluster\s/).waitFor();
  });

  it('shows the declaration after a double click', async () => {
    await maximize();
    await shape(frame, 'disk:CSV2').dblclick(title);
    await until('a narrow panel', width, (px) => px < 600);
    await line(window().page, /disk\s"CSV2"/).waitFor();
    await screenshot(window().page, 'gestures double click');
  });

  it('steps through the failure of several elements', async () => {
    const { page } = window();
    await showDiagram(page, 'overview');
    await shape(frame, 'node:LAB-01').click(title);
    await asks('LAB-01');
    await shape(frame, 'node:LAB-02').click({ ...title, modifiers: ['Control'] });
    await asks('If LAB-01 and LAB-02 fail:');
    await screenshot(page, 'gestures two nodes');
    await frame.getByRole('button', { name: 'Step Through', exact: true }).click();
    await shape(frame, 'node:LAB-01', 'down').waitFor();
    await shape(frame, 'node:LAB-02', 'down').waitFor();
    await endSimulation(frame);
  });
});
