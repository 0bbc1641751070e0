// The command palette, menus and quick picks.
import { until } from './until.mjs';

/** @typedef {import('playwright-core').Page} Page */

const rows = '.quick-input-widget .quick-input-list .monaco-list-row';

/** The palette closes when it loses the focus, for example to a step that ends late, so it is opened several times. */
const palette = { tries: 6, timeout: 10_000 };

/**
 * Playwright's `fill` focuses first and types later. If the debugger takes the focus in between, it types into the design.
 * @param {HTMLInputElement} input
 * @param {string} text
 */
function setText(input, text) {
  if (!input.checkVisibility()) throw new Error('The palette has closed.');
  input.focus();
  input.value = text;
  input.dispatchEvent(new Event('input', { bubbles: true }));
}

/**
 * Opens the palette and types into it, once more where it was closed meanwhile.
 * @param {Page} page
 * @param {{ key: string, text: string, take: (wait: { timeout: number }) => Promise<void> }} how `take` chooses what the text has found
 */
export async function typeInPalette(page, { key, text, take }) {
  const input = page.locator('.quick-input-widget input.input');
  const { timeout } = palette;
  for (let tries = palette.tries; ; tries -= 1) {
    try {
      await page.keyboard.press(key);
      await input.waitFor({ timeout });
      await input.evaluate(setText, text, { timeout });
      await take({ timeout });
      return;
    } catch (error) {
      if (tries <= 1) throw error;
    }
  }
}

/**
 * Runs a command by its title. The keyboard must be in the workbench: F1 inside a webview goes to the webview.
 * @param {Page} page
 * @param {string} title as the palette shows it, "Category: Title"
 */
export const runCommand = (page, title) =>
  typeInPalette(page, {
    key: 'F1',
    text: `>${title}`,
    take: (wait) => page.locator(rows, { hasText: title }).first().click(wait),
  });

/**
 * An entry of the list that is being shown.
 * @param {Page} page
 * @param {string} label
 */
export const listed = (page, label) => page.locator(rows, { hasText: label }).first();

/**
 * Takes an entry of the list that is being shown.
 * @param {Page} page
 * @param {string} label
 */
export const pick = (page, label) => listed(page, label).click();

/**
 * Opens a planning page from the palette.
 * @param {Page} page
 * @param {string} label such as "Plan Capacity"
 */
export async function analyze(page, label) {
  await runCommand(page, 'HA Cluster: Analyze');
  await pickFromCommands(page, 'What do you want to know?', label);
}

/**
 * Starts an export from the palette.
 * @param {Page} page
 * @param {string} label such as "Save Report…"
 */
export async function startExport(page, label) {
  await runCommand(page, 'HA Cluster: Export');
  await pickFromCommands(page, 'What do you want to save?', label);
}

/**
 * Waits for the list by its placeholder, because the palette before it can have rows with the same words.
 * @param {Page} page
 * @param {string} placeholder
 * @param {string} label
 */
async function pickFromCommands(page, placeholder, label) {
  await page.getByPlaceholder(placeholder).waitFor();
  await pick(page, label);
}

/**
 * Ticks a failure in the list of failures. It is searched if its section is folded.
 * @param {Page} page
 * @param {string} label
 */
export async function pickFault(page, label) {
  await page.locator(rows).getByRole('checkbox').first().waitFor();
  if (!(await listed(page, label).isVisible())) await page.locator('.quick-input-widget input.input').fill(label);
  await pick(page, label);
}

/**
 * Takes an entry of the menu that is being shown. In its first 100 ms a menu takes no click, so the entry is clicked until it is gone.
 * @param {Page} page
 * @param {string} label
 */
export async function pickFromMenu(page, label) {
  const entry = page.locator('.context-view .action-label', { hasText: label });
  await entry.waitFor();
  await until(`the menu with “${label}” to close`, async () => {
    await entry.evaluateAll(([element]) => element?.dispatchEvent(new MouseEvent('mouseup', { bubbles: true })));
    return !(await entry.isVisible());
  });
}

/**
 * Answers the input box that is being shown.
 * @param {Page} page
 * @param {string} text
 */
export async function answer(page, text) {
  const input = page.locator('.quick-input-widget input.input');
  await input.waitFor();
  await input.fill(text);
  await page.keyboard.press('Enter');
}

/**
 * @param {Page} page
 * @param {string} text part of what the notification says
 */
export const notification = (page, text) => page.locator('.notification-list-item', { hasText: text });
