// A whole run with the keyboard alone: steps, a second fault and a branch.
import assert from 'node:assert/strict';
import { listed, typeInPalette } from './driver/commands.mjs';
import { drawn, headline } from './driver/diagram.mjs';
import { openFile } from './driver/editor.mjs';
import { panel } from './driver/panel.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

describe('a run with the keyboard alone', () => {
  const window = useWindow();
  const frame = () => panel(window().page);
  /** @param {string} key */
  const press = (key) => window().page.keyboard.press(key);
  /** @param {string} title */
  const command = (title) =>
    typeInPalette(window().page, {
      key: 'F1',
      text: `>${title}`,
      take: async (wait) => {
        await listed(window().page, title).waitFor(wait);
        await press('Enter');
      },
    });
  /** @param {string} label */
  const choose = async (label, expected = label) => {
    const { page } = window();
    await page.locator('.quick-input-list').getByRole('checkbox').first().waitFor();
    await page.keyboard.type(label);
    await page.locator('.quick-input-list .focused', { hasText: label }).waitFor();
    await press('Enter');
    await headline(frame(), expected);
  };
  /** @param {string} key @param {string} text */
  const step = async (key, text) => {
    await press(key);
    await frame().locator('.headline h1', { hasText: text }).waitFor();
  };
  const isInPanel = () =>
    frame()
      .locator('body')
      .evaluate((body) => body.ownerDocument.hasFocus());

  it('steps through the start order from the text, and back', async () => {
    await openFile(window().page, 'sql-and-file-server.hacluster');
    await command('HA Cluster: Show Resource Dependencies');
    await drawn(window().page, 'dependencies');
    await command('HA Cluster: Simulate Failover');
    await choose('SQL-NODE-01 fails', 'SQL-NODE-01 loses power');
    await step('F10', 'heartbeats');
    await step('F10', 'over to');
    await step('F10', 'online');
    await step('Control+F10', 'over to');
    assert.equal(await isInPanel(), false);
  });

  it('takes a second fault, and a branch instead of it', async () => {
    await command('HA Cluster: Inject Failure…');
    await choose('SQL-NODE-02 fails', 'SQL-NODE-02 loses power');
    await step('Control+F10', 'over to');
    await command('HA Cluster: Branch Here');
    await window()
      .page.locator('.quick-input-title', { hasText: /Branch at \d.*: instead of “SQL-NODE-02 fails”/ })
      .waitFor();
    await choose('SQL-NODE-01 is running again', 'SQL-NODE-01');
    await frame()
      .locator('.comparison tr', { hasText: /SQL-NODE-02 fails.*SQL-NODE-01 is repaired/ })
      .waitFor();
  });

  it('switches to the original and steps in the panel, which keeps the focus', async () => {
    const original = frame().locator('.run-switch button:focus', { hasText: 'Original' });
    await until('the focus on the switch', async () => {
      await press((await isInPanel()) ? 'Tab' : 'Control+2');
      return original.isVisible();
    });
    await press('Enter');
    await frame().getByRole('button', { name: 'Original', pressed: true }).waitFor();
    const position = () => frame().locator('.headline').getAttribute('data-step');
    for (const key of ['Control+F10', 'F10']) {
      const before = await position();
      await press(key);
      await until('another step', async () => (await position()) !== before);
    }
    await until('the focus in the panel', isInPanel);
  });

  it('ends both runs', async () => {
    await press('Shift+F5');
    await frame().locator('.headline').waitFor({ state: 'detached' });
  });
});
