// Starts Chromium for the workbench: an installed one, or else the one from npm.
import { existsSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { chromium } from 'playwright-core';
import { PlainError } from '../lib/plain-error.mjs';
import { frameArgs, newUndrawnPage } from './frames.mjs';

/** Names of installed programs that are compatible with playwright-core. */
const programs = ['chromium', 'google-chrome', 'google-chrome-stable'];

/** Browsers that playwright-core finds itself on systems where browsers are usually not in PATH. */
const channels = { darwin: 'chrome', win32: 'msedge' };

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

/** @returns {string | undefined} */
function installedChromium() {
  const folders = [...(process.env.PATH ?? '').split(path.delimiter), '/usr/bin'];
  return folders
    .flatMap((folder) => programs.map((program) => path.join(folder, program)))
    .find((file) => existsSync(file));
}

/**
 * Unpacks the Chromium of npm's @sparticuz/chromium, which is made for AWS Lambda. It unpacks the required system
 * libraries only if the environment looks like Lambda. It also changes environment variables, which are restored
 * afterwards.
 * @returns {Promise<import('playwright-core').LaunchOptions>}
 */
async function packagedChromium() {
  const before = { ...process.env };
  process.env.AWS_EXECUTION_ENV ??= 'AWS_Lambda_nodejs22.x';
  try {
    const { default: packaged } = await import('@sparticuz/chromium');
    const executablePath = await packaged.executablePath();
    const env = {
      ...before,
      LD_LIBRARY_PATH: path.join(os.tmpdir(), 'al2023/lib'),
      FONTCONFIG_PATH: path.join(os.tmpdir(), 'fonts'),
    };
    return { executablePath, env };
  } finally {
    for (const name of Object.keys(process.env)) if (!(name in before)) delete process.env[name];
    Object.assign(process.env, before);
  }
}

/**
 * Selects the browser. The environment variable `CHROMIUM` contains the path of a program, or `npm` for the packaged
 * browser.
 * @returns {Promise<import('playwright-core').LaunchOptions>}
 */
async function choice() {
  const wanted = process.env.CHROMIUM ?? '';
  if (wanted !== '' && wanted !== 'npm') return { executablePath: wanted };
  const found = wanted === 'npm' ? undefined : installedChromium();
  if (found) return { executablePath: found };
  if (process.platform === 'linux' && process.arch === 'x64') return packagedChromium();
  const channel = channels[process.platform];
  if (channel) return { channel };
  throw new PlainError('No Chromium found: install one, or name its program in the environment variable CHROMIUM.');
}

/** Call this before several processes launch browsers: one could start the program that another is still unpacking. */
export async function unpackBrowser() {
  await choice();
}

/** @returns {Promise<import('playwright-core').Browser>} a headless browser */
export const launchBrowser = async () => chromium.launch({ ...(await choice()), headless: true, args });

/** Browsers whose pages are only drawn for screenshots. @type {WeakSet<import('playwright-core').Browser>} */
const undrawn = new WeakSet();

/** @returns {Promise<import('playwright-core').Browser>} a headless browser for workbenches; see `frames.mjs` */
export async function launchWorkbenchBrowser() {
  const chosen = await choice();
  // The one from npm is a headless shell.
  const isShell = chosen.env !== undefined;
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
