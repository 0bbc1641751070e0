// The commands of the debugger, and the event at which the session is paused.
import { runCommand } from './commands.mjs';
import { until } from './until.mjs';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {{ event: string, line: string }} Position the top frame of the call stack, and the text of the line it is at */

const commands = {
  stepOver: 'Debug: Step Over',
  stepInto: 'Debug: Step Into',
  stepOut: 'Debug: Step Out',
  stepBack: 'HA Cluster: Step Back in the Simulation',
  continue: 'Debug: Continue',
  stop: 'Debug: Stop',
};

/**
 * @param {Page} page
 * @param {keyof typeof commands} action
 */
export async function debug(page, action) {
  // F1 inside a webview goes to the webview.
  await page.evaluate(() => document.activeElement instanceof HTMLElement && document.activeElement.blur());
  await runCommand(page, commands[action]);
}

/** @param {Page} page */
export const isDebugging = (page) => page.locator('.activitybar [aria-label*="active session"]').first();

/** @param {Page} page */
export const sessionEnded = (page) => isDebugging(page).waitFor({ state: 'detached' });

/**
 * Shows the variables and the call stack of the session, once it is paused. {@link currentPosition} reads them.
 * @param {Page} page
 */
export async function showRun(page) {
  await page.locator('.debug-top-stack-frame-line').first().waitFor();
  await page.evaluate(() => document.activeElement instanceof HTMLElement && document.activeElement.blur());
  await page.keyboard.press('Control+Shift+D');
  await page.locator('.debug-call-stack .stack-frame').first().waitFor();
}

/** @param {Page} page */
const whatIsShown = (page) =>
  page.evaluate(() => {
    const frame = document.querySelector('.debug-call-stack .stack-frame');
    const mark = document.querySelector('.debug-top-stack-frame-line');
    const editor = mark?.closest('.monaco-editor');
    const top = mark?.getBoundingClientRect().top ?? 0;
    const beside = (selector) =>
      [...(editor?.querySelectorAll(selector) ?? [])].find(
        (element) => Math.abs(element.getBoundingClientRect().top - top) < 2,
      )?.textContent ?? '';
    return {
      event: frame?.querySelector('.label')?.textContent ?? '',
      frameLine: Number.parseInt(frame?.querySelector('.line-number')?.textContent ?? '', 10),
      markedLine: Number.parseInt(beside('.line-numbers'), 10),
      line: beside('.view-line').replaceAll('\u00a0', ' ').trim(),
    };
  });

/**
 * @param {Page} page
 * @returns {Promise<Position>} once call stack and editor agree
 */
export async function currentPosition(page) {
  const { event, line } = await until(
    'the stopped line to be that of the call stack',
    () => whatIsShown(page),
    ({ frameLine, markedLine }) => frameLine === markedLine,
  );
  return { event, line };
}

/**
 * Runs a command and waits until the session is paused at another event.
 * @param {Page} page
 * @param {keyof typeof commands} action
 * @returns {Promise<Position>} the new event
 */
export async function stepTo(page, action) {
  const before = await currentPosition(page);
  await debug(page, action);
  await until(
    `another event than “${before.event}”`,
    () => whatIsShown(page),
    ({ event }) => event !== '' && event !== before.event,
  );
  return currentPosition(page);
}
