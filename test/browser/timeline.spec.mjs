// The panel of a run: time line, events and reasons of the moment that the debugger shows too.
import assert from 'node:assert/strict';
import { pick, runCommand } from './driver/commands.mjs';
import { sessionEnded, showRun } from './driver/debugging.mjs';
import { openFile, typeOver } from './driver/editor.mjs';
import { drawn } from './driver/picture.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { setTheme, themes } from './driver/theme.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'figure1.hacluster';

/**
 * Starts the failover of HostA from the palette and waits for its time line.
 * @param {import('playwright-core').Page} page
 * @returns {Promise<import('playwright-core').FrameLocator>} the panel
 */
async function failOver(page) {
  await openFile(page, name);
  await runCommand(page, 'HA Cluster: Simulate Failover…');
  await pick(page, 'HostA');
  await page.keyboard.press('Enter');
  const frame = await drawn(page, 'storage');
  await frame.locator('.time-scroll').waitFor();
  await frame.locator('.events .now').waitFor();
  return frame;
}

/**
 * @param {import('playwright-core').FrameLocator} frame
 * @returns {Promise<number>} the current step of the time line
 */
const stepOf = async (frame) => Number(await frame.locator('.time-scroll').getAttribute('aria-valuenow'));

/**
 * @param {import('playwright-core').FrameLocator} frame
 * @param {(step: number) => boolean} holds
 */
const stepWhere = (frame, holds) => until('another step', () => stepOf(frame), holds);

describe('the time line of a run', () => {
  const window = useWindow();
  /** @type {import('playwright-core').FrameLocator} */
  let frame;

  it('appears beside the editor when a failover starts', async () => {
    frame = await failOver(window().page);
    assert.ok((await stepOf(frame)) > 0);
    await frame.locator('.run-foot', { hasText: '1 node down' }).waitFor();
  });

  it('steps with its buttons and keys, and the debugger with it', async () => {
    const { page } = window();
    await showRun(page);
    // The debugger takes the keyboard when it shows a step, and the panel takes it back.
    const debuggerFollowed = async () => {
      const text = await frame.locator('.events .now .text').textContent();
      await page
        .locator('.debug-call-stack .stack-frame', { hasText: text ?? '' })
        .first()
        .waitFor();
      await until('the keyboard in the panel', () => frame.locator('body').evaluate(() => document.hasFocus()));
    };
    const first = await stepOf(frame);
    await frame.getByRole('button', { name: 'Step', exact: true }).click();
    await stepWhere(frame, (step) => step === first + 1);
    await debuggerFollowed();
    await frame.locator('.time-scroll').focus();
    await page.keyboard.press('ArrowRight');
    const here = await stepWhere(frame, (step) => step === first + 2);
    await debuggerFollowed();
    await until('the keyboard on the time line', () =>
      frame.locator('.time-scroll').evaluate((line) => document.activeElement === line),
    );
    await page.keyboard.press('Home');
    await stepWhere(frame, (step) => step === 0);
    assert.notEqual(here, 0);
  });

  it('goes where it is dragged to', async () => {
    const { page } = window();
    const box = await frame.locator('.time-scroll').boundingBox();
    assert.ok(box);
    await page.mouse.move(box.x + 150, box.y + 70);
    await page.mouse.down();
    await page.mouse.move(box.x + box.width - 4, box.y + 70, { steps: 4 });
    await page.mouse.up();
    const steps = Number(await frame.locator('.time-scroll').getAttribute('aria-valuemax'));
    await stepWhere(frame, (step) => step === steps);
  });

  it('plays from the start at the speed that is chosen, and pauses', async () => {
    await frame.getByRole('button', { name: 'To the start' }).click();
    await stepWhere(frame, (step) => step === 0);
    await frame.getByRole('button', { name: '5×', exact: true }).click();
    await frame.getByRole('button', { name: '20×', exact: true }).waitFor();
    await frame.getByRole('button', { name: 'Play', exact: true }).click();
    await stepWhere(frame, (step) => step > 3);
    await frame.getByRole('button', { name: 'Pause', exact: true }).click();
    await frame.getByRole('button', { name: 'Play', exact: true }).waitFor();
  });

  it('narrows the events down, and says why a node was taken', async () => {
    const { page } = window();
    await frame.locator('.filter-field').click();
    await page.keyboard.type('group VM2 fails over');
    await frame.locator('.events .text', { hasText: 'Group VM2 fails over to HostB' }).click();
    await frame.getByRole('tab').nth(1).click();
    await frame.getByRole('heading', { name: 'Placement on HostB' }).waitFor();
    await frame.locator('.candidates .chosen', { hasText: 'HostB' }).waitFor();
    await screenshot(page, 'run reasons');
  });

  it('looks right half-way through a failover in every theme', async () => {
    const { page } = window();
    await frame.getByRole('tab', { name: /^Events/ }).click();
    await frame.locator('.filter-field input').fill('LUN2 comes online');
    await frame.locator('.events .text', { hasText: 'LUN2 comes online on HostB' }).click();
    await frame.locator('.events .now', { hasText: 'LUN2 comes online on HostB' }).waitFor();
    for (const theme of Object.keys(themes)) {
      await setTheme(page, theme);
      await screenshot(page, `run ${theme}`);
    }
  });

  it('says when the text has changed, and runs again', async () => {
    const { page } = window();
    await typeOver(window(), name, { after: 'size    = ', old: '200', text: '300' });
    await frame.getByText('The design has changed since this run started.').waitFor();
    await frame.locator('.message').getByText('Run again').click();
    await frame.getByText('The design has changed since this run started.').waitFor({ state: 'detached' });
    await frame.getByRole('button', { name: 'Stop', exact: true }).click();
    await sessionEnded(page);
    await frame.locator('.transport').waitFor({ state: 'detached' });
  });
});
