// A folder that is not trusted yet, as VS Code opens every new one.
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { answer, notification, pick, runCommand, startExport } from './driver/commands.mjs';
import { isDebugging } from './driver/debugging.mjs';
import { designFile } from './driver/design.mjs';
import { drawn, endSimulation, headline, shape, showDiagram } from './driver/diagram.mjs';
import { focusEditor, goTo, openFile, squiggles } from './driver/editor.mjs';
import { panel } from './driver/panel.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { fromContextMenu, treeRow } from './driver/side-bar.mjs';
import { repeatUntil, until } from './driver/until.mjs';
import { openWindow, useWindow } from './driver/workbench.mjs';

const name = 'two-nodes-2008.hacluster';
const broken = 'broken.hacluster';
const scenario = 'HostA loses power';

describe('Restricted Mode', () => {
  const window = useWindow({ own: { isRestricted: true, isResized: true, designs: { [broken]: 'nonsense\n' } } });
  before(() => window().page.setViewportSize({ width: 1440, height: 900 }));

  const explanation = (page = window().page) =>
    page.locator('.monaco-dialog-box', { hasText: 'nothing in a design is executed' });
  const question = (page = window().page) =>
    page.locator('.monaco-dialog-box', { hasText: 'Do you trust the authors' });
  /** @param {import('playwright-core').Locator} box @param {string | RegExp} button */
  const select = (box, button) => box.getByRole('button', { name: button }).click();

  const fail = async () => {
    const { page } = window();
    await runCommand(page, 'View: Show HA Cluster');
    await fromContextMenu(page, treeRow(page, 'HostA'), 'Fail');
  };
  /** Waits for the message that nothing was started, and closes it. */
  const expectRefusal = async () => {
    const { page } = window();
    const message = notification(page, 'The simulation was not started');
    await message.waitFor();
    assert.equal(await isDebugging(page).count(), 0);
    await runCommand(page, 'Notifications: Clear All Notifications');
    await message.waitFor({ state: 'detached' });
  };
  /** @param {RegExp} title @param {import('playwright-core').Locator} effect */
  const clickLens = (title, effect) =>
    repeatUntil(async (wait) => {
      const { page, folder } = window();
      await focusEditor(page, name);
      // The editor asks for the titles of lenses when they scroll into view.
      await goTo(page, 1);
      await goTo(page, designFile(folder, name).lineOf(`scenario "${scenario}"`));
      await page.locator('.codelens-decoration a:visible', { hasText: title }).first().click(wait);
    }, effect);
  const debugTest = async () => {
    const { page } = window();
    const row = page.locator('.test-explorer .monaco-list-row', { hasText: name });
    await runCommand(page, 'Testing: Focus on Test Explorer View');
    // Files that are found later move the row away from the mouse.
    await page.locator('.test-explorer .monaco-list-row', { hasText: 'two-switches' }).waitFor();
    await row.hover();
    await screenshot(page, 'restricted tests');
    await row.getByRole('button', { name: 'Debug Test', exact: true }).click();
  };

  it('checks and draws a design, and shows its verdicts', async () => {
    const { page } = window();
    await page.locator('.statusbar-item', { hasText: 'Restricted Mode' }).waitFor();
    await openFile(page, broken);
    await squiggles(page, 'error').first().waitFor();
    await openFile(page, name);
    await showDiagram(page, 'overview');
    await shape(await drawn(page, 'overview'), 'node:HostA').waitFor();
    await focusEditor(page, name);
    await runCommand(page, 'View: Show HA Cluster');
    await treeRow(page, 'Survives any one node').waitFor();
  });

  it('explains the question of VS Code first, and says what Cancel has done', async () => {
    const { page } = window();
    await fail();
    await explanation().waitFor();
    await screenshot(page, 'restricted explanation');
    await select(explanation(), 'Continue');
    await question().waitFor();
    await screenshot(page, 'restricted question');
    await select(question(), 'Cancel');
    await notification(page, 'Manage Workspace Trust').waitFor();
    await screenshot(page, 'restricted canceled');
    await expectRefusal();
  });

  it('also says so if the explanation is canceled', async () => {
    await fail();
    await select(explanation(), 'Cancel');
    await expectRefusal();
  });

  it('runs a scenario from its code lens without a question', async () => {
    const passed = window().page.locator('.editor-instance .testing-run-glyph.codicon-testing-passed-icon');
    await clickLens(/^Run$/, passed.first());
  });

  /** @type {Record<string, (window: import('./driver/workbench.mjs').Window) => Promise<void>>} */
  const ways = {
    'the command palette': async ({ page }) => {
      await runCommand(page, 'HA Cluster: Run Scenario');
      await pick(page, scenario);
    },
    'a code lens': () => clickLens(/^Step through$/, explanation()),
    F5: ({ page }) => page.keyboard.press('F5'),
    'Ctrl+F5': ({ page }) => page.keyboard.press('Control+F5'),
    'the Test Explorer': debugTest,
  };
  for (const [way, start] of Object.entries(ways)) {
    it(`explains a start from ${way}`, async () => {
      await focusEditor(window().page, name);
      await start(window());
      await select(explanation(), 'Continue');
      await select(question(), 'Cancel');
      await expectRefusal();
    });
  }

  it('explains it in Run and Debug', async () => {
    const { page } = window();
    await focusEditor(page, name);
    await runCommand(page, 'View: Show Run and Debug');
    await page.locator('.welcome-view-content', { hasText: 'nothing in a design is executed' }).waitFor();
    await screenshot(page, 'restricted run and debug');
  });

  it('opens the simulation once the folder is trusted, and asks no more', async () => {
    const { page } = window();
    await fail();
    await select(explanation(), 'Continue');
    await select(question(), /^Trust/);
    await headline(panel(page), 'HostA loses power');
    await screenshot(page, 'restricted trusted');
    assert.equal(await notification(page, 'The simulation was not started').count(), 0);
    await endSimulation(panel(page));
    await focusEditor(page, name);
    await debugTest();
    await isDebugging(page).waitFor();
  });

  it('explains the start of a saved simulation in another folder, and then shows it', async () => {
    const { page, folder } = window();
    const saved = 'saved.hatrace';
    await headline(panel(page), 'HostA loses power');
    await page.locator('.editor-instance .view-lines').first().click();
    await startExport(page, 'Save Trace…');
    const field = page.locator('.quick-input-widget input.input');
    await until(
      'a name to change',
      () => field.inputValue(),
      (proposed) => proposed.endsWith('.hatrace'),
    );
    await answer(page, path.join(folder, saved));
    await until('the saved simulation', () => existsSync(path.join(folder, saved)));

    const designs = { [saved]: readFileSync(path.join(folder, saved), 'utf8') };
    const { page: other } = await openWindow({ isRestricted: true, designs });
    // The banner moves the rows of the Explorer when it appears.
    await other.locator('.part.banner', { hasText: 'Restricted Mode' }).waitFor();
    await other.locator('.explorer-folders-view .monaco-list-row', { hasText: saved }).click();
    await select(explanation(other), 'Continue');
    await select(question(other), /^Trust/);
    await isDebugging(other).waitFor();
    await other.close();
  });
});
