// Runs a test script in the extension host of a workbench in a browser, as @vscode/test-electron does on a desktop.
import { format } from 'node:util';
import { launchWorkbenchBrowser, newPage } from './browser.mjs';
import { saveScreenshot } from './frames.mjs';
import { startServer } from './server.mjs';
import { extensionsForTests } from './settings.mjs';

/** Time limit for the whole suite, including start-up. */
const limitMs = 900_000;

/** Built-in extensions to load; launch.test.ts needs those for JSON. */
const builtIn = [...extensionsForTests, 'json', 'json-language-features', 'configuration-editing'];

/**
 * Adds two functions to the page that the workbench calls: one for each output line of the extension host, and one when
 * `run()` has finished.
 * @param {import('playwright-core').Page} page
 * @param {(line: string) => void} onLine
 * @param {string} timeoutPicture path of the screenshot that is saved if the time limit is exceeded
 * @returns {Promise<{ result: Promise<number> }>} result is the exit code of the suite
 */
async function listen(page, onLine, timeoutPicture) {
  let settle;
  const result = new Promise((resolve) => (settle = resolve));
  await page.exposeFunction('codeAutomationLog', (_type, parts) => onLine(format(...parts)));
  await page.exposeFunction('codeAutomationExit', (code) => settle(code));
  page.once('crash', () => {
    console.error('The page of the workbench crashed.');
    settle(1);
  });
  const timer = setTimeout(async () => {
    await saveScreenshot(page, timeoutPicture).catch((error) => console.error(`No screenshot: ${error.message}`));
    console.error(`The suite did not end within ${limitMs / 1000} s; the screen is in ${timeoutPicture}.`);
    settle(1);
  }, limitMs);
  void result.then(() => clearTimeout(timer));
  return { result };
}

/**
 * @param {object} options
 * @param {string} options.extensionFolder the extension under test
 * @param {string} options.testsEntry script that exports `run(): Promise<void>`
 * @param {string} options.workspace folder to open
 * @param {string} options.logFile log file of the server
 * @param {string} options.timeoutPicture path of the screenshot that is saved if the time limit is exceeded
 * @param {(line: string) => void} options.onLine called for every output line of the extension host and the workbench
 * @returns {Promise<number>} exit code, 0 if `run()` succeeded
 */
export async function runInWorkbench({ extensionFolder, testsEntry, workspace, logFile, timeoutPicture, onLine }) {
  const server = await startServer({ logFile, builtIn, development: true });
  try {
    const browser = await launchWorkbenchBrowser();
    try {
      const page = await newPage(browser);
      const { result } = await listen(page, onLine, timeoutPicture);
      await page.goto(server.address({ folder: workspace, extensionFolder, testsEntry }));
      return await result;
    } finally {
      await browser.close();
    }
  } finally {
    await server.stop();
  }
}
