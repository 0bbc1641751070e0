// The text editor: opening a file, going to a line, its findings and their fixes.
import { listed, runCommand, typeInPalette } from './commands.mjs';
import { designFile } from './design.mjs';
import { until } from './until.mjs';

/** @typedef {import('playwright-core').Page} Page */

const editor = '.editor-instance .monaco-editor';

/**
 * Opens a file from the Explorer and gives it the keyboard.
 * @param {Page} page
 * @param {string} name
 */
export async function openFile(page, name) {
  const row = page.locator('.explorer-folders-view .monaco-list-row', { hasText: name });
  const tab = page.locator('.tab.active', { hasText: name });
  // Rows move if the Explorer removes a file of an earlier test at that moment.
  const isOpened = async () => {
    await row.dblclick();
    return tab.waitFor({ timeout: 10_000 }).then(
      () => true,
      () => false,
    );
  };
  await until(`the editor of ${name}`, isOpened, Boolean, 60_000);
  await page.locator(`${editor} .view-line`).first().waitFor();
  // The palette only offers the commands of a language once the editor has recognized it.
  await page.locator('[id="status.editor.mode"]', { hasText: 'HA Cluster Design' }).waitFor({ state: 'attached' });
}

/**
 * Gives the keyboard back to the editor of an open file.
 * @param {Page} page
 * @param {string} name
 */
export const focusEditor = (page, name) => page.locator(`.tab[data-resource-name="${name}"]`).click();

/**
 * @param {Page} page
 * @param {string} text part of a line on the screen
 */
export const line = (page, text) => page.locator(`${editor} .view-line`, { hasText: text }).first();

/**
 * @param {Page} page
 * @param {number} number from 1
 * @param {number} [column] from 1
 */
export async function goTo(page, number, column = 1) {
  const text = `:${number}:${column}`;
  await typeInPalette(page, { key: 'Control+G', text, take: (wait) => listed(page, String(number)).click(wait) });
  await page.locator('.quick-input-widget').waitFor({ state: 'hidden' });
}

/**
 * Types over a part of an open design. What another program writes to the disk is seen by a window only once it watches its folder.
 * @param {import('./workbench.mjs').Window} window
 * @param {string} name
 * @param {{ after: string, old: string, text: string }} change `old` is what follows on `after` in the saved file
 */
export async function typeOver({ page, folder }, name, { after, old, text }) {
  const { line: number, column } = designFile(folder, name).endOf(after + old);
  await focusEditor(page, name);
  await goTo(page, number, column);
  for (let left = old.length; left > 0; left -= 1) await page.keyboard.press('Backspace');
  await page.keyboard.insertText(text);
}

/**
 * @param {Page} page
 * @param {'error' | 'warning' | 'info' | 'hint'} severity
 */
export const squiggles = (page, severity) => page.locator(`${editor} .squiggly-${severity}`);

/** How long to wait for the menu of fixes before it is opened again, how long a click may take, and how often to try. */
const menu = { waitMs: 5000, clickMs: 30_000, tries: 6 };

/**
 * Applies a quick fix of the finding at the cursor. The editor closes its menu, or does not open it, when findings change at
 * that moment; a person would press the keys again.
 * @param {Page} page
 * @param {string} title part of the fix's title
 */
export async function applyFix(page, title) {
  const row = page.locator('.action-widget .monaco-list-row', { hasText: title }).first();
  for (let tries = 1; ; tries += 1) {
    await page.keyboard.press('Control+.');
    try {
      await row.waitFor({ timeout: menu.waitMs });
      await row.click({ timeout: menu.clickMs });
      return;
    } catch (error) {
      if (tries === menu.tries) throw error;
      await page.keyboard.press('Escape');
    }
  }
}

/**
 * Everything the Problems view says, one text a finding.
 * @param {Page} page
 * @returns {Promise<readonly string[]>}
 */
export async function problems(page) {
  await runCommand(page, 'Problems: Focus on Problems View');
  await page.locator('.markers-panel').waitFor();
  return page.locator('.markers-panel .monaco-list-row .marker-message-details-container').allInnerTexts();
}

/**
 * @param {Page} page
 * @returns {Promise<number>} the line the cursor is in, from 1, as the status bar says
 */
async function cursorLine(page) {
  const text = await page.locator('[id="status.editor.selection"]').innerText();
  return Number(/Ln (\d+)/.exec(text)?.[1]);
}

/**
 * @param {Page} page
 * @param {number} number from 1
 */
export const cursorAt = (page, number) =>
  until(
    `the cursor in line ${number}`,
    () => cursorLine(page),
    (at) => at === number,
  );
