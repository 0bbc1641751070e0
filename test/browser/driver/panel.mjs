// Finds the document of a webview, which is inside an outer frame of VS Code.

/** @typedef {import('playwright-core').Page} Page */

const inSideBar = '[src*="purpose=webviewView"]';

/** @param {import('playwright-core').Locator} frame */
const documentOf = (frame) => frame.contentFrame().locator('#active-frame').contentFrame();

/**
 * The webviews in editor tabs.
 * @param {Page} page
 */
export const panelFrames = (page) => page.locator(`iframe.webview.ready:not(${inSideBar})`);

/**
 * @param {Page} page
 * @param {number} [index] which of the webviews on the screen, from 0
 * @returns {import('playwright-core').FrameLocator} the extension's document
 */
export const panel = (page, index = 0) => documentOf(panelFrames(page).nth(index));

/** @param {Page} page */
export const propertiesView = (page) => documentOf(page.locator(`iframe.webview.ready${inSideBar}`));
