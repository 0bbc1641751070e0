// Keys that are pressed in a page right after a click, before VS Code has noticed that the page has the focus.
import assert from 'node:assert/strict';
import { analyze, runCommand } from './driver/commands.mjs';
import { designFile } from './driver/design.mjs';
import { showDiagram } from './driver/diagram.mjs';
import { focusEditor, goTo, line, openFile } from './driver/editor.mjs';
import { panel, propertiesView } from './driver/panel.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'three-node-lab.hacluster';

/** VS Code asks a page every 250 ms whether it has the focus. */
const focusPolling_ms = 300;

describe('the editing keys in a page', () => {
  const window = useWindow({ own: { settings: { 'files.autoSave': 'off' } } });
  const textEditor = () => window().page.locator('.editor-instance .monaco-editor').first();
  const property = (label) => propertiesView(window().page).getByRole('textbox', { name: label, exact: true });
  const hasName = (expected) =>
    until(
      `the form of ${expected}`,
      () => property('Name').inputValue(),
      (text) => text === expected,
    );

  /**
   * Goes from the text to a control, and presses keys at once. Each key that VS Code would give to the text comes first once.
   * @param {import('playwright-core').Locator} control
   * @param {string[]} [lastKeys] take back what was typed
   */
  async function pressEditingKeys(control, lastKeys = ['Escape']) {
    const { page } = window();
    const otherKeys = ['Control+x', 'Control+v', 'Home', 'Delete', 'End', 'Backspace', 'Control+a', 'x'];
    for (const keys of [['Control+z'], ['Control+y'], ['Control+a', ...otherKeys, ...lastKeys]]) {
      await focusEditor(page, name);
      await page.waitForTimeout(focusPolling_ms);
      await control.click();
      for (const key of keys) await page.keyboard.press(key);
      assert.equal(await textEditor().locator(':focus').count(), 0, `The text has the focus after ${keys[0]}.`);
    }
    assert.equal(await page.locator('.tab.dirty').count(), 0);
  }

  it('stay in the fields and lists of Properties', async () => {
    const { page, folder } = window();
    await openFile(page, name);
    await page.locator('.activitybar').getByRole('tab', { name: 'HA Cluster' }).click();
    await focusEditor(page, name);
    await goTo(page, designFile(folder, name).lineOf('node "LAB-02"'), 9);
    await hasName('LAB-02');
    await pressEditingKeys(property('Memory'));
    await pressEditingKeys(propertiesView(page).getByRole('combobox').first());
  });

  it('stay in the diagram and in its search', async () => {
    const { page } = window();
    const frame = await showDiagram(page, 'overview');
    await pressEditingKeys(frame.locator('.tabs [aria-current]'), []);
    await page.keyboard.press('Control+f');
    await pressEditingKeys(frame.locator('.search input'));
    await page.locator('.tab', { hasText: 'Diagram:' }).click({ button: 'middle' });
  });

  it('stay in a number field, which says what it allows', async () => {
    const { page } = window();
    await focusEditor(page, name);
    await analyze(page, 'Plan Maintenance');
    await pressEditingKeys(panel(page).getByRole('textbox', { name: 'For', exact: true }), ['0', 'Enter']);
    await panel(page).getByRole('alert').getByText('Type a time').waitFor();
    await page.locator('.editor-group-container').last().locator('.tab.active').click({ button: 'middle' });
  });

  it('stay in the table', async () => {
    const { page } = window();
    await focusEditor(page, name);
    await runCommand(page, 'HA Cluster: Show Table of Virtual Machines');
    await panel(page).getByRole('columnheader', { name: 'Memory' }).waitFor();
    await runCommand(page, 'View: Move Editor into Next Group');
    await pressEditingKeys(panel(page).getByRole('textbox', { name: 'Filter' }), ['Backspace']);
  });

  it('leave F1 to VS Code', async () => {
    const { page } = window();
    await property('Memory').press('F1');
    const palette = page.locator('.quick-input-widget input.input');
    await palette.waitFor();
    await palette.press('Escape');
    await palette.waitFor({ state: 'hidden' });
  });

  it('keep the form of an element that F2 renames in the text', async () => {
    const { page, folder } = window();
    await focusEditor(page, name);
    await goTo(page, designFile(folder, name).lineOf('node "LAB-02"'), 10);
    await hasName('LAB-02');
    await page.keyboard.press('F2');
    await page.locator('.rename-box input').fill('SPARE');
    await page.keyboard.press('Enter');
    await line(page, 'node "SPARE"').waitFor();
    await hasName('SPARE');
  });
});
