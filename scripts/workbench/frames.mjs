// Pages that are only drawn for screenshots. Drawing every change, without a graphics card, takes a third of the processor time.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** Let a program say when a frame begins, and whether it is drawn. Only headless shells of Chromium can do that. */
export const frameArgs = ['--enable-begin-frame-control', '--run-all-compositor-stages-before-draw'];

/** Time between two frames, in ms. */
const intervalMs = 25;

/** How long a busy machine may take for a screenshot, in ms. */
const pictureLimitMs = 60_000;

/** Screenshots that wait for the next frame of their page. @type {WeakMap<object, ((png: Buffer) => void)[]>} */
const wanted = new WeakMap();

/** By browser, the pages that get frames in turn: a browser takes only one frame at a time. */
const drawing = new WeakMap();

/** @param {{ page: import('playwright-core').Page, session: import('playwright-core').CDPSession }} given */
async function beginFrame({ page, session }) {
  const waiting = wanted.get(page);
  const frame = waiting.length > 0 ? { screenshot: { format: 'png' } } : { noDisplayUpdates: true };
  try {
    const { screenshotData } = await session.send('HeadlessExperimental.beginFrame', frame);
    if (screenshotData) waiting.shift()(Buffer.from(screenshotData, 'base64'));
  } catch (error) {
    if (!page.isClosed() && !/closed|crashed/.test(error.message)) throw error;
  }
}

/**
 * Begins one frame after the other until the browser is closed.
 * @param {import('playwright-core').Browser} browser
 * @param {Set<Parameters<typeof beginFrame>[0]>} pages
 */
async function runFrames(browser, pages) {
  while (browser.isConnected()) {
    for (const given of pages) {
      if (given.page.isClosed()) pages.delete(given);
      else await beginFrame(given);
    }
    await new Promise((resolve) => setTimeout(resolve, intervalMs));
  }
}

/**
 * @param {import('playwright-core').Browser} browser started with `frameArgs`
 * @param {import('playwright-core').BrowserContextOptions} options
 * @returns {Promise<import('playwright-core').Page>}
 */
export async function newUndrawnPage(browser, options) {
  const all = await browser.newBrowserCDPSession();
  const contexts = async () => (await all.send('Target.getBrowserContexts')).browserContextIds;
  const others = await contexts();
  const context = await browser.newContext(options);
  const browserContextId = (await contexts()).find((id) => !others.includes(id));
  const opened = context.waitForEvent('page');
  const size = options.viewport ?? {};
  await all.send('Target.createTarget', {
    url: 'about:blank',
    browserContextId,
    enableBeginFrameControl: true,
    ...size,
  });
  const page = await opened;
  const session = await context.newCDPSession(page);
  wanted.set(page, []);
  if (!drawing.has(browser)) {
    drawing.set(browser, new Set());
    void runFrames(browser, drawing.get(browser));
  }
  drawing.get(browser).add({ page, session });
  return page;
}

/**
 * Saves a picture of a page, drawn or not.
 * @param {import('playwright-core').Page} page
 * @param {string} file
 */
export async function saveScreenshot(page, file) {
  const waiting = wanted.get(page);
  if (!waiting) return void (await page.screenshot({ path: file }));
  const png = await new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`No picture for ${file}: the page is frozen.`)), pictureLimitMs);
    waiting.push((picture) => {
      clearTimeout(timer);
      resolve(picture);
    });
  });
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, png);
}
