// The diagram panel beside the editor: how diagram and text follow each other, fixes, export and themes.
import assert from 'node:assert/strict';
import path from 'node:path';
import { watchPolicy } from './driver/console.mjs';
import { designFile } from './driver/design.mjs';
import { cursorAt, focusEditor, goTo, line, openFile, typeOver } from './driver/editor.mjs';
import { faultOf, saveAs } from './driver/export.mjs';
import { drawn, places, shape, showDiagram } from './driver/diagram.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { setTheme, themes } from './driver/theme.mjs';
import { repeatUntil } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'two-nodes-2008.hacluster';

describe('the diagram panel', () => {
  const window = useWindow();
  let policy;
  let frame;

  it('opens beside the editor, which keeps the focus', async () => {
    const { page } = window();
    policy = watchPolicy(page);
    await openFile(page, name);
    frame = await showDiagram(page, 'overview');
    await frame.locator('.single-faults li', { hasText: 'HostA' }).waitFor();
    assert.ok(await page.evaluate(() => document.activeElement?.closest('.editor-instance') !== null));
  });

  it('selects the element that the cursor is in', async () => {
    const { page, folder } = window();
    await goTo(page, designFile(folder, name).lineOf('virtual_machine "VM1"'), 5);
    await shape(frame, 'resource:VM1').and(frame.locator('[aria-current="true"]')).waitFor();
  });

  it('leads from a shape to its declaration', async () => {
    const { page, folder } = window();
    await shape(frame, 'resource:VM2').click();
    await frame.locator('.selection').getByRole('button', { name: 'Go to Text' }).click();
    await cursorAt(page, designFile(folder, name).lineOf('virtual_machine "VM2"'));
  });

  it('has the menu of the side bar on a shape, for mouse and keyboard', async () => {
    const { page, folder } = window();
    const node = shape(frame, 'node:HostB');
    const openers = [() => node.click({ button: 'right', position: { x: 60, y: 14 } }), () => node.press('Shift+F10')];
    for (const open of openers) {
      await repeatUntil(open, page.getByRole('menuitem', { name: 'Drain' }));
      assert.equal(await page.getByRole('menuitem', { name: 'Paste' }).count(), 0);
      await node.and(frame.locator('[aria-current="true"]')).waitFor();
      const hasText = String(designFile(folder, name).lineOf('node "HostB"'));
      await page.locator('.active-line-number', { hasText }).waitFor();
      await screenshot(page, 'menu of a shape');
      assert.ok(await page.getByRole('menuitem', { name: 'Drain' }).isVisible());
      await page.keyboard.press('Escape');
      await page.getByRole('menuitem', { name: 'Drain' }).waitFor({ state: 'detached' });
    }
  });

  it('says what a drop would do, and cancels a drag with Escape', async () => {
    const { page } = window();
    await shape(frame, 'resource:VM1').hover();
    await page.mouse.down();
    await shape(frame, 'node:HostB').hover({ position: { x: 40, y: 60 } });
    await frame.getByText('Make HostB the owner').waitFor();
    await screenshot(page, 'dragging a role');
    await page.keyboard.press('Escape');
    await frame.locator('.drag').waitFor({ state: 'detached' });
    await page.mouse.up();
  });

  it('keeps its shapes in place while a line is changed', async () => {
    const before = await places(frame);
    await typeOver(window(), name, { after: 'memory         = ', old: '4', text: '6' });
    await shape(frame, 'resource:VM2').filter({ hasText: '6 GB' }).waitFor();
    assert.deepEqual(await places(frame), before);
  });

  it('keeps the last diagram while the text cannot be read, and says so', async () => {
    const { page, folder } = window();
    const before = await places(frame);
    await goTo(page, designFile(folder, name).lineOf('node "HostB"'), 1);
    await page.keyboard.type('= ');
    await frame.getByText(/cannot be read/).waitFor();
    assert.deepEqual(await places(frame), before);
    await page.keyboard.press('Backspace');
    await page.keyboard.press('Backspace');
    await frame.getByText(/cannot be read/).waitFor({ state: 'detached' });
  });

  it('applies the fix of a finding', async () => {
    const { page } = window();
    await typeOver(window(), name, { after: 'nodes = [HostA, Host', old: 'B', text: '' });
    await page.keyboard.press('Escape');
    const fix = frame.locator('.findings').getByRole('button', { name: 'Change to HostB' });
    await fix.click();
    await line(page, 'nodes = [HostA, HostB').waitFor();
    await fix.waitFor({ state: 'detached' });
  });

  for (const [format, what] of [
    ['SVG', /VM1 Configuration/],
    ['PNG', /IHDR/],
    ['Mermaid', /subgraph [^]*VM1 Configuration[^]* --> /],
    ['DOT', /subgraph cluster_[^]*VM1 Configuration[^]* -> /],
  ]) {
    it(`saves what it shows as ${format}`, async () => {
      const { page, folder } = window();
      await frame.locator('.tabs').getByText('Dependencies').click();
      await drawn(page, 'dependencies');
      const bytes = await saveAs(page, frame, format, path.join(folder, 'two-nodes-2008 dependencies'));
      const text = bytes.toString(format === 'PNG' ? 'latin1' : 'utf8');
      assert.match(text, what);
      if (format === 'SVG') assert.equal(await faultOf(frame, text), null);
    });
  }

  it('follows the design in front, in the same view', async () => {
    const { page } = window();
    await focusEditor(page, name);
    await openFile(page, 'three-node-lab.hacluster');
    await page.locator('.tab', { hasText: 'Diagram: three-node-lab' }).waitFor();
    await shape(await drawn(page, 'dependencies'), 'application:Shop').waitFor();
  });

  it('follows the theme without reloading', async () => {
    const { page } = window();
    await frame.locator('body').evaluate((body) => body.setAttribute('data-same', 'yes'));
    for (const theme of Object.keys(themes)) {
      await setTheme(page, theme);
      await screenshot(page, `dependencies ${theme}`);
    }
    assert.equal(await frame.locator('body').getAttribute('data-same'), 'yes');
  });

  it('never violates its content security policy', () => {
    assert.deepEqual(policy, []);
  });
});
