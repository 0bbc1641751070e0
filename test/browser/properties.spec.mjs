// The Properties view, with the text editor closed.
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { drawn } from './driver/diagram.mjs';
import { answerNewDesign } from './driver/new-design.mjs';
import { propertiesView } from './driver/panel.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { treeRow } from './driver/side-bar.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

describe('the Properties view', () => {
  const window = useWindow({ own: { examples: false, isResized: true, settings: { 'files.autoSave': 'off' } } });
  const view = () => propertiesView(window().page);
  /** @param {string} name */
  const textbox = (name) => view().getByRole('textbox', { name, exact: true });
  /** @param {string} name */
  const button = (name) => view().getByRole('button', { name, exact: true });
  /** @param {string} name @param {string} value */
  const shows = (name, value) =>
    until(
      `${value} in ${name}`,
      () => textbox(name).inputValue(),
      (text) => text === value,
    );

  it('shows the cluster, and then the selected element', async () => {
    const { page } = window();
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.locator('.activitybar').getByRole('tab', { name: 'HA Cluster' }).click();
    await page.locator('.sidebar').getByRole('button', { name: 'New Design…' }).click();
    await answerNewDesign(page);
    await drawn(page, 'overview');
    await page.locator('.tab[data-resource-name$=".hacluster"]').click({ button: 'middle' });
    await view().getByRole('combobox', { name: 'Witness' }).waitFor();
    await screenshot(page, 'properties cluster');
    const pending = view().getByRole('status').filter({ hasText: 'Not applied yet' });
    assert.equal(await pending.count(), 0);
    await view().getByRole('combobox', { name: 'Witness' }).click();
    await view().getByRole('option', { name: 'Cloud' }).click();
    await pending.waitFor();
    await screenshot(page, 'properties witness');
    await treeRow(page, 'VM-01').click();
    await shows('Name', 'VM-01');
  });

  it('explains what it cannot read, and takes a change back', async () => {
    const before = await textbox('Memory').inputValue();
    await textbox('Memory').fill('much');
    await textbox('Memory').press('Enter');
    await view().getByRole('alert').filter({ hasText: 'Type a size' }).waitFor();
    await textbox('Memory').fill('6');
    await textbox('Memory').press('Enter');
    await shows('Memory', '6 GB');
    await textbox('Memory').press('Control+z');
    await shows('Memory', before);
  });

  it('shows a finding once, and folds its figures and all but two fixes', async () => {
    const before = await textbox('Memory').inputValue();
    await textbox('Memory').fill('56 GB');
    await textbox('Memory').press('Enter');
    await button('More Fixes…').waitFor();
    const finding = view().locator('.finding.error');
    assert.equal(await finding.locator('p').count(), 1);
    assert.equal(await finding.getByRole('button').count(), 3);
    await button('More Fixes…').press('Enter');
    await finding.locator('.help', { hasText: 'GB' }).waitFor();
    assert.ok((await finding.getByRole('button').count()) > 3);
    await textbox('Memory').press('Control+z');
    await shows('Memory', before);
  });

  it('renames, changes and adds with the keyboard, and saves the file', async () => {
    const { page, folder } = window();
    await textbox('Name').fill('SQL01');
    await page.keyboard.press('Tab');
    await page.keyboard.type('12gb\t');
    await treeRow(page, 'SQL01').waitFor();
    await button('Rename the folder, too').click();
    for (const name of [/^More settings/, /^Failover/]) await view().getByRole('button', { name }).press('Enter');
    await view().getByRole('combobox', { name: 'Priority' }).focus();
    for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key, { delay: 100 });
    await button('Add to Disks').click();
    await button('Virtual hard disk').click();
    await textbox('Size').fill('500');
    await textbox('Size').press('Enter');
    await textbox('Memory').click();
    await screenshot(page, 'properties virtual machine');
    await button('Save').waitFor();
    await page.keyboard.press('Control+s');
    await view()
      .getByRole('status')
      .filter({ hasText: /^Saved$/ })
      .waitFor();
    const text = readFileSync(path.join(folder, readdirSync(folder)[0] ?? ''), 'utf8');
    for (const part of [/memory += 12GB/, /priority += high/, /SQL01\\os\.vhdx/, /size = 500GB/])
      assert.match(text, part);
  });

  it('saves what is being typed, with Caps Lock and with a Cyrillic keyboard', async () => {
    const { folder } = window();
    const file = path.join(folder, readdirSync(folder)[0] ?? '');
    for (const [key, size] of Object.entries({ S: '11GB', ы: '13GB', s: '12GB' })) {
      await textbox('Memory').fill(size);
      await textbox('Memory').dispatchEvent('keydown', { key, keyCode: 83, ctrlKey: true });
      await until(`${size} in the file`, async () => readFileSync(file, 'utf8').includes(`= ${size}`));
      await shows('Memory', size.replace('GB', ' GB'));
    }
  });
});
