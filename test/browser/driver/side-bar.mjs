// The side bar of the extension, used with the mouse.

/** @typedef {import('playwright-core').Page} Page */

/**
 * A row by the beginning of its label and, if given, a part of its description.
 * @param {Page} page
 * @param {string} label
 * @param {string} [description]
 */
export const treeRow = (page, label, description = '') =>
  page.locator(`.sidebar .monaco-list-row[aria-label^="${label}"][aria-label*="${description || label}"]`).first();

/**
 * Clicks an item of the open context menu. In its first 100 ms a menu takes no click, so the button stays down for longer.
 * @param {Page} page
 * @param {string} label
 */
export const clickMenuItem = (page, label) =>
  page.getByRole('menuitem').getByText(label, { exact: true }).click({ delay: 200 });

/**
 * Right-clicks a row or a shape, and clicks an item of its menu.
 * @param {Page} page
 * @param {import('playwright-core').Locator} target
 * @param {string} label
 * @param {string} [submenu] the submenu that has the item
 */
export async function fromContextMenu(page, target, label, submenu) {
  await target.click({ button: 'right', position: { x: 60, y: 12 } });
  if (submenu) await page.getByRole('menuitem', { name: submenu, exact: true }).hover();
  await clickMenuItem(page, label);
}

/**
 * Clicks the + of a section, and selects what to add.
 * @param {Page} page
 * @param {string} section
 * @param {string} kind
 */
export async function addToSection(page, section, kind) {
  await scrollTreeToTop(page);
  await treeRow(page, section).hover();
  await treeRow(page, section).getByRole('button', { name: /^Add / }).click();
  await page.locator('.quick-input-list .label-name').getByText(kind, { exact: true }).click();
}

/**
 * VS Code only creates the rows that are in view.
 * @param {Page} page
 */
async function scrollTreeToTop(page) {
  await page.locator('.sidebar .monaco-list').last().hover();
  for (let turn = 0; turn < 10; turn += 1) await page.mouse.wheel(0, -1000);
}
