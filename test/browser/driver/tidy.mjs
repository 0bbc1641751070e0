// Restores a window that tests have used to its initial state.
import { runCommand } from './commands.mjs';
import { isDebugging } from './debugging.mjs';
import { until } from './until.mjs';

/** @typedef {import('playwright-core').Page} Page */

/** @param {Page} page */
async function stopSessions(page) {
  await until('the end of all debug sessions', async () => {
    await page.keyboard.press('Shift+F5');
    return (await isDebugging(page).count()) === 0;
  });
}

/** Closes all editors and discards unsaved changes. @param {Page} page */
async function closeEditors(page) {
  const tabs = page.locator('.editor-group-container .tab');
  if ((await tabs.count()) === 0) return;
  await page.keyboard.press('Control+K');
  await page.keyboard.press('Control+W');
  const discard = page.locator('.monaco-dialog-box .monaco-button', { hasText: "Don't Save" });
  await until('all editors to be closed', async () => {
    if (await discard.isVisible()) await discard.click();
    return (await tabs.count()) === 0;
  });
}

/**
 * Stops all simulations, closes all editors and shows the files.
 * @param {Page} page
 */
export async function tidy(page) {
  // F1 inside a webview goes to the webview.
  await page.evaluate(() => document.activeElement instanceof HTMLElement && document.activeElement.blur());
  await stopSessions(page);
  await closeEditors(page);
  if (await page.locator('.part.panel').isVisible()) await runCommand(page, 'View: Hide Panel');
  await page.keyboard.press('Control+Shift+E');
  await page.locator('.explorer-folders-view').waitFor();
}
