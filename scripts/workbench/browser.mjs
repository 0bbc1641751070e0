// Starts the browser that `chromium.mjs` finds, and opens pages for workbenches.
import path from 'node:path';
import { chromium } from 'playwright-core';
import { PlainError } from '../lib/plain-error.mjs';
import { howToGetChromium, installChromium } from './chromium.mjs';
import { frameArgs, newUndrawnPage } from './frames.mjs';

/** Containers have no user namespaces for the sandbox. It is not needed because only local pages are opened. */
const args = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-dev-shm-usage',
  '--disable-sync',
  '--no-first-run',
];

function choice() {
  const found = installChromium();
  if (!found) throw new PlainError(`There is no browser. ${howToGetChromium}`);
  return found;
}

/** @returns {Promise<import('playwright-core').Browser>} a headless browser */
export const launchBrowser = async () => chromium.launch({ ...choice(), headless: true, args });

/** Browsers whose pages are only drawn for screenshots. @type {WeakSet<import('playwright-core').Browser>} */
const undrawn = new WeakSet();

/** @returns {Promise<import('playwright-core').Browser>} a headless browser for workbenches; see `frames.mjs` */
export async function launchWorkbenchBrowser() {
  const chosen = choice();
  const isShell = /headless.shell/.test(path.basename(chosen.executablePath ?? ''));
  const browser = await chromium.launch({ ...chosen, headless: true, args: isShell ? [...args, ...frameArgs] : args });
  if (isShell) undrawn.add(browser);
  return browser;
}

/**
 * Disables animations in every frame of a page. Endless ones, such as progress bars, would be redrawn 60 times a
 * second.
 */
function standStill() {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync('*, *::before, *::after { animation: none !important; transition: none !important }');
  document.adoptedStyleSheets.push(sheet);
}

/**
 * Opens a page for a workbench, without animations. These would take a third of the processor time.
 * @param {import('playwright-core').Browser} browser
 * @param {import('playwright-core').BrowserContextOptions} [options]
 * @returns {Promise<import('playwright-core').Page>}
 */
export async function newPage(browser, options = {}) {
  const all = { viewport: { width: 1400, height: 900 }, reducedMotion: 'reduce', ...options };
  const page = await (undrawn.has(browser) ? newUndrawnPage(browser, all) : browser.newPage(all));
  await page.addInitScript(standStill);
  // VS Code starts parts of itself, such as code lenses, when the browser is idle, which a busy or undrawn page never is.
  // Without the function it uses timers.
  await page.addInitScript(() => (globalThis.requestIdleCallback = undefined));
  return page;
}
