// Finds the document of a webview, which is inside an outer frame of VS Code.

/** @typedef {import('playwright-core').Page} Page */

/**
 * @param {Page} page
 * @param {number} [index] which of the webviews on the screen, from 0
 * @returns {import('playwright-core').FrameLocator} the extension's document
 */
export const panel = (page, index = 0) =>
  page.locator('iframe.webview.ready').nth(index).contentFrame().locator('#active-frame').contentFrame();
