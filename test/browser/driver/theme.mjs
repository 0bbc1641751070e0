// The theme of a window.
import { pick, runCommand } from './commands.mjs';
import { panel, panelFrames } from './panel.mjs';

/** Name in the list of themes, name in the settings, and class of the workbench. */
export const themes = {
  light: { title: 'Light Modern', id: 'Light Modern', base: 'vs' },
  dark: { title: 'Dark Modern', id: 'Dark Modern', base: 'vs-dark' },
  'high-contrast': { title: 'Dark High Contrast', id: 'Default High Contrast', base: 'hc-black' },
};

/**
 * Changes the theme, and waits until the workbench and a webview in it have it. The keyboard is in the workbench then.
 * @param {import('playwright-core').Page} page
 * @param {keyof typeof themes} theme
 */
export async function setTheme(page, theme) {
  const { title, id, base } = themes[theme];
  const workbench = page.locator(`.monaco-workbench.${base}`);
  if ((await workbench.count()) > 0) return;
  // F1 inside a webview goes to the webview.
  await page.evaluate(() => document.activeElement instanceof HTMLElement && document.activeElement.blur());
  await runCommand(page, 'Preferences: Color Theme');
  await page.locator('.quick-input-widget input[placeholder*="Color Theme"]').fill(title);
  await pick(page, title);
  await workbench.waitFor();
  if ((await panelFrames(page).count()) === 0) return;
  await panel(page).locator(`body[data-vscode-theme-id="${id}"]`).waitFor();
}
