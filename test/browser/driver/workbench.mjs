// Windows of the real workbench: one server and one browser for the whole run, and one window that groups of tests use in turn.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { removeTree } from '../../../scripts/lib/file-tree.mjs';
import { startInstalledWorkbench } from '../../../scripts/lib/installed-workbench.mjs';
import { examplesFolder } from '../../../scripts/lib/project.mjs';
import { launchBrowser, launchWorkbenchBrowser, newPage } from '../../../scripts/workbench/browser.mjs';
import { extensionsForTests, workspaceTrust } from '../../../scripts/workbench/settings.mjs';
import { takeScreenshot } from './screenshot.mjs';
import { setTheme } from './theme.mjs';
import { tidy } from './tidy.mjs';

/**
 * @typedef {import('playwright-core').Page} Page
 * @typedef {Readonly<Record<string, string>>} Designs further designs beside the examples, by file name
 * @typedef {object} Window
 * @property {Page} page
 * @property {string} folder open in it, with a copy of the examples
 */

/** The time limit for one step of a test, long enough for a busy machine. In ms. */
const patienceMs = 60_000;

const usualSettings = {
  'workbench.colorTheme': 'Light Modern',
  'window.autoDetectColorScheme': false,
  'editor.cursorBlinking': 'solid',
  'editor.minimap.enabled': false,
  'editor.stickyScroll.enabled': false,
  // The mouse rests where it has clicked, and a tooltip there would cover the target of the next click.
  'workbench.hover.delay': 3_600_000,
  // Tests find a line by its text, which a wrapped line has in two elements.
  '[hacluster]': { 'editor.wordWrap': 'off' },
  // Keys follow each other faster than a person presses them, so the editor adds nothing of its own between them.
  'editor.acceptSuggestionOnEnter': 'off',
  'editor.autoClosingBrackets': 'never',
  'editor.autoClosingQuotes': 'never',
  'editor.autoIndent': 'none',
};

/** Auto Save writes a file even after its editor is closed, which could be while the folder is restored for the next tests. */
const sharedSettings = { 'files.autoSave': 'off' };

/** @type {Promise<{ workbench: Awaited<ReturnType<typeof startInstalledWorkbench>>, browser: import('playwright-core').Browser }> | undefined} */
let running;
/** Browsers of the windows that tests resize. @type {import('playwright-core').Browser[]} */
const drawing = [];
/** The window that is used in turn, once it is open. @type {Window | undefined} */
let shared;

/** Workspace Trust is an option of the server, so windows with it need a second one. @type {typeof running} */
let runningRestricted;

/** @param {boolean} [isRestricted] */
async function start(isRestricted = false) {
  // Two runs at the same time write different logs.
  const purpose = process.argv.slice(2).find((name) => !name.startsWith('--')) ?? 'browser';
  const workbench = await startInstalledWorkbench({
    purpose: isRestricted ? `${purpose}-restricted` : purpose,
    settings: { [workspaceTrust]: isRestricted },
    builtIn: extensionsForTests,
    installed: process.env['HACLUSTER_INSTALLED'],
  });
  try {
    return { workbench, browser: await launchWorkbenchBrowser() };
  } catch (error) {
    await workbench.stop();
    throw error;
  }
}

/** Ends the servers and the browsers, if a test started them. */
export async function closeWorkbench() {
  for (const other of drawing) await other.close();
  // A start that failed has failed its tests already, and must not keep the other server running.
  for (const started of await Promise.allSettled([running, runningRestricted])) {
    const { workbench, browser } = (started.status === 'fulfilled' && started.value) || {};
    await browser?.close();
    await workbench?.stop();
  }
}

/** Restores the folder of a window to its original files. @param {string} folder @param {Designs} designs */
function fill(folder, designs) {
  const examples = new Set(readdirSync(examplesFolder));
  for (const name of readdirSync(folder)) {
    if (!examples.has(name)) removeTree(path.join(folder, name));
  }
  const all = [...examples].map((name) => [name, readFileSync(path.join(examplesFolder, name), 'utf8')]);
  for (const [name, text] of [...all, ...Object.entries(designs)]) {
    const file = path.join(folder, name);
    // A file that is removed and comes back at once may stay away from the Explorer.
    if (!existsSync(file) || readFileSync(file, 'utf8') !== text) writeFileSync(file, text);
  }
}

/**
 * Opens a window of its own.
 * @param {{ examples?: boolean, settings?: object, designs?: Designs, isResized?: boolean, isRestricted?: boolean, prepare?: (window: Window) => unknown }} options
 *   `examples`: false for an empty folder; `isResized`: true if a test changes the size, after which only a window that is
 *   always drawn works; `isRestricted`: true for a folder that is not trusted yet; `prepare`: runs before the
 *   workbench loads
 * @returns {Promise<Window>}
 */
export async function openWindow({
  examples = true,
  settings = {},
  designs = {},
  isResized = false,
  isRestricted = false,
  prepare,
} = {}) {
  const { workbench, browser } = await (isRestricted ? (runningRestricted ??= start(true)) : (running ??= start()));
  const folder = path.join(mkdtempSync(path.join(workbench.scratchFolder, 'window-')), 'examples');
  mkdirSync(folder);
  if (examples) fill(folder, designs);
  workbench.server.configure({ ...usualSettings, ...settings, [workspaceTrust]: isRestricted });
  if (isResized) drawing.push(await launchBrowser());
  const page = await newPage(isResized ? drawing.at(-1) : browser);
  page.setDefaultTimeout(patienceMs);
  await prepare?.({ page, folder });
  await page.goto(workbench.server.address({ folder }));
  const explorer = page.locator('.monaco-workbench .explorer-folders-view');
  // A prepared folder can have a startup design, whose side bar replaces the Explorer.
  if (!prepare) await (examples ? explorer.locator('.monaco-list-row').first() : explorer).waitFor();
  // The Explorer appears before extensions are registered. Until then, a saved simulation would open as text.
  await page.locator('.activitybar').getByRole('tab', { name: 'HA Cluster' }).waitFor();
  return { page, folder };
}

/** The window that is used in turn, as if it were new. @param {Designs} designs */
async function takeTurn(designs) {
  if (shared === undefined) return (shared = await openWindow({ designs, settings: sharedSettings }));
  // All windows of a server have the settings of the one that was opened last.
  (await running)?.workbench.server.configure({ ...usualSettings, ...sharedSettings, [workspaceTrust]: false });
  await tidy(shared.page);
  await setTheme(shared.page, 'light');
  fill(shared.folder, designs);
  return shared;
}

/**
 * Gives the tests of the surrounding `describe` a window, and leaves a screenshot of each that fails.
 * @param {{ own?: Parameters<typeof openWindow>[0], designs?: Designs }} [options]
 *   `own`: a window that nothing else has used, for tests of what a window remembers or of an empty folder
 * @returns {() => Window} for use inside the tests
 */
export function useWindow({ own, designs = {} } = {}) {
  /** @type {Window | undefined} */
  let window;
  before(async () => {
    window = await (own ? openWindow(own) : takeTurn(designs));
  });
  afterEach(async function () {
    const test = this.currentTest;
    if (window && test?.state === 'failed') await takeScreenshot(window.page, `failed ${test.fullTitle()}`);
  });
  after(async function () {
    const isClean = this.test?.parent?.tests.every(({ state }) => state === 'passed');
    if (!own && isClean) return;
    // The state that a failed test leaves behind could make others fail.
    const used = own ? window : shared;
    if (!own) shared = undefined;
    await used?.page.close();
  });
  return () => {
    if (window === undefined) throw new Error('The window is only there inside a test.');
    return window;
  };
}
