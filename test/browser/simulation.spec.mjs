// A failover as a person steps through it: by phase and by event, in the panel, the debugger and the text.
import assert from 'node:assert/strict';
import { debug, isDebugging, sessionEnded, showRun, currentPosition, stepTo } from './driver/debugging.mjs';
import { openFile, typeOver } from './driver/editor.mjs';
import { drawn, endSimulation, fromMenu, goToPhase, headline, places, shape, showDiagram } from './driver/diagram.mjs';
import { screenshot, screenshotsInThemes } from './driver/screenshot.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'two-nodes-2008.hacluster';

describe('a failover', () => {
  const window = useWindow();
  /** @type {import('playwright-core').FrameLocator} */
  let frame;
  /** @param {string} text */
  const debuggerAt = (text) =>
    window().page.locator('.debug-call-stack .stack-frame').first().filter({ hasText: text }).waitFor();

  it('starts from a row of “If it fails”, with what stops', async () => {
    const { page } = window();
    await openFile(page, name);
    frame = await showDiagram(page, 'overview');
    await frame.locator('.single-faults button', { hasText: 'HostA' }).click();
    await headline(frame, 'VM1 and VM2 stop.');
    await shape(frame, 'node:HostA', 'down').waitFor();
    await shape(frame, 'resource:VM2', 'down').waitFor();
    await isDebugging(page).waitFor();
    assert.equal(await page.locator('.debug-toolbar').isVisible(), false);
  });

  it('goes to the next phase with its button, which keeps the focus, and the debugger follows', async () => {
    const { page } = window();
    await showRun(page);
    await frame.getByRole('button', { name: 'Next' }).click();
    await headline(frame, 'The heartbeats of HostA are missed');
    await debuggerAt('Role VM1 is offline on HostA');
    await until('the keyboard in the panel', () => frame.locator('body').evaluate(() => document.hasFocus()));
    await page.keyboard.press('Enter');
    await headline(frame, 'VM1 and VM2 fail over to HostB');
    await frame.locator('.candidates .chosen', { hasText: 'HostB' }).waitFor();
    await debuggerAt('Role VM1 is pending on HostB');
    await screenshotsInThemes(window().page, 'failover');
  });

  it('goes by single events, and back to the diagram from before', async () => {
    const { page } = window();
    const [before, here] = [await places(frame), await currentPosition(page)];
    assert.match((await stepTo(page, 'stepInto')).line, /virtual_machine "VM1"/);
    await headline(frame, 'LUN1 is online on HostB');
    await fromMenu(frame, 'Next Event');
    await headline(frame, 'VM1 Configuration comes online on HostB');
    await debuggerAt('VM1 Configuration comes online on HostB');
    assert.deepEqual(await stepTo(page, 'stepBack'), here);
    await headline(frame, 'VM1 and VM2 fail over to HostB');
    assert.deepEqual(await places(frame), before);
  });

  it('continues on another view', async () => {
    const { page } = window();
    await frame.getByRole('combobox', { name: 'View' }).selectOption('storage');
    await drawn(page, 'storage');
    await debug(page, 'continue');
    await headline(frame, 'All roles are back after');
    await shape(frame, 'disk:LUN2', 'online').waitFor();
    await screenshot(page, 'failover end');
    await goToPhase(frame, 'Fails');
    await shape(frame, 'disk:LUN2', 'down').waitFor();
  });

  it('says when the text has changed, runs again, and ends', async () => {
    const { page } = window();
    const notice = frame.locator('.notice', { hasText: 'The design has changed since this run started.' });
    await typeOver(window(), name, { after: 'size    = ', old: '200', text: '300' });
    await notice.getByText('Run Again').click();
    await notice.waitFor({ state: 'detached' });
    await headline(frame, 'HostA loses power');
    await endSimulation(frame);
    await sessionEnded(page);
    await shape(frame, 'node:HostA', 'up').waitFor();
  });
});
