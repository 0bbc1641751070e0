// The actions of a run as a person changes them: inject, give another time, remove, and run again.
import assert from 'node:assert/strict';
import { pickFault, runCommand } from './driver/commands.mjs';
import { sessionEnded } from './driver/debugging.mjs';
import { endSimulation, fromMenu, goToPhase, headline, showDiagram } from './driver/diagram.mjs';
import { focusEditor, openFile, typeOver } from './driver/editor.mjs';
import { screenshot, screenshotsInThemes } from './driver/screenshot.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'shop.hacluster';
const design = String.raw`cluster SHOP { version = "2022"  quorum { witness = "\\FILES\Witness" } }
node HV-1 { memory = 128GB }
node HV-2 { memory = 128GB }
storage SAN { kind = fibre_channel }
disk CSV1 { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
group TILL { owner = HV-1  virtual_machine TILL { memory = 32GB  vhd "C:\ClusterStorage\Volume1\till.vhdx" } }
group MAIL { owner = HV-1  virtual_machine MAIL { memory = 16GB  vhd "C:\ClusterStorage\Volume1\mail.vhdx" } }
`;

describe('the actions of a run', () => {
  const window = useWindow({ designs: { [name]: design } });
  /** @type {import('playwright-core').FrameLocator} */
  let frame;
  const title = () => frame.getByRole('button', { name: 'Change the actions' });
  const list = () => frame.getByRole('region', { name: 'Actions of the run' });
  /** @param {string} action */
  const timeOf = (action) => list().getByRole('textbox', { name: action });
  /** @param {string[]} expected */
  const shows = (...expected) =>
    until(
      expected.join(', '),
      () =>
        list()
          .locator('li')
          .evaluateAll((all) =>
            all.map((row) => `${row.querySelector('input').value}: ${row.querySelector('span').textContent}`),
          ),
      (rows) => rows.join() === expected.join(),
    );
  /** @param {import('playwright-core').Locator} control */
  const hasFocus = (control) =>
    until('the focus', () => control.evaluate((one) => document.hasFocus() && one === document.activeElement));
  /** Types into whatever has the focus. @param {string} time */
  const type = async (time, key = 'Enter') => {
    const { keyboard } = window().page;
    await keyboard.press('End');
    await keyboard.press('Shift+Home');
    await keyboard.type(time);
    await keyboard.press(key);
  };
  /** @param {string} label */
  const inject = async (label) => {
    const { page } = window();
    await list().getByRole('button', { name: 'Inject Failure…' }).click();
    await pickFault(page, label);
    await page.keyboard.press('Enter');
  };

  it('get a repair at the time that Waits shows', async () => {
    const { page } = window();
    await openFile(page, name);
    frame = await showDiagram(page, 'overview');
    await frame.locator('.single-faults button', { hasText: 'HV-1' }).click();
    await headline(frame, 'HV-1 loses power');
    await goToPhase(frame, 'Waits');
    assert.equal(await frame.locator('.timeline .now').innerText(), '2 min');
    await screenshot(page, 'run actions waits');
    await title().click();
    await inject('HV-1 is running again');
    await shows('0 s: HV-1 fails', '2 min: HV-1 is repaired');
    await goToPhase(frame, 'Available');
    await headline(frame, 'back after 3 min 21 s');
    await screenshotsInThemes(window().page, 'run actions');
  });

  it('keep a time that cannot be read in its field, until Escape', async () => {
    const { page } = window();
    await timeOf('HV-1 is repaired').click();
    await type('soon');
    await list().getByRole('alert').getByText('Type a time').waitFor();
    await shows('0 s: HV-1 fails', 'soon: HV-1 is repaired');
    await headline(frame, 'back after 3 min 21 s');
    await screenshot(page, 'run actions refused');
    await page.keyboard.press('Escape');
    await shows('0 s: HV-1 fails', '2 min: HV-1 is repaired');
  });

  it('get other times and another order, and keep the focus', async () => {
    const { page } = window();
    await type('90s');
    await headline(frame, 'back after 2 min 51 s');
    await page.keyboard.press('Escape');
    await hasFocus(title());
    await page.keyboard.press('Enter');
    await hasFocus(timeOf('HV-1 fails'));
    await type('5m');
    await shows('1 min 30 s: HV-1 is repaired', '5 min: HV-1 fails');
    await hasFocus(timeOf('HV-1 fails'));
    await type('0', 'Tab');
    await shows('0 s: HV-1 fails', '1 min 30 s: HV-1 is repaired');
    await hasFocus(list().getByRole('button', { name: 'Remove “HV-1 fails”' }));
  });

  it('are removed', async () => {
    await goToPhase(frame, 'HV-1 fails');
    await inject('HV-2 fails');
    await shows('0 s: HV-1 fails', '0 s: HV-2 fails', '1 min 30 s: HV-1 is repaired');
    await list().getByRole('button', { name: 'Remove “HV-1 is repaired”' }).click();
    await shows('0 s: HV-1 fails', '0 s: HV-2 fails');
    await headline(frame, 'The cluster stopped');
  });

  it('are all run again after an edit, and after the simulation has ended', async () => {
    const { page } = window();
    const notice = frame.locator('.notice', { hasText: 'has changed' });
    await typeOver(window(), name, { after: 'TILL { memory = ', old: '32', text: '24' });
    await notice.getByText('Run Again').click();
    await notice.waitFor({ state: 'detached' });
    await goToPhase(frame, 'Stops');
    await endSimulation(frame);
    await focusEditor(page, name);
    await runCommand(page, 'HA Cluster: Run Last Simulation Again');
    await goToPhase(frame, 'Stops');
    await title().click();
    await shows('0 s: HV-1 fails', '0 s: HV-2 fails');
  });

  it('are named if their element is gone', async () => {
    const { page } = window();
    await typeOver(window(), name, { after: 'node HV-', old: '2', text: '3' });
    await frame.locator('.notice', { hasText: 'has changed' }).waitFor();
    await fromMenu(frame, 'Run Again');
    await page.locator('.notification-toast', { hasText: '“fail node HV-2”' }).waitFor();
    await screenshot(page, 'run actions gone');
    assert.equal(await page.locator('.notification-toast', { hasText: 'HV-2' }).count(), 1);
    await list().getByRole('button', { name: 'Remove “HV-2 fails”' }).press('Enter');
    await shows('0 s: HV-1 fails');
    await hasFocus(timeOf('HV-1 fails'));
    await fromMenu(frame, 'Run Again');
    await frame.locator('.notice').waitFor({ state: 'detached' });
    await goToPhase(frame, 'Fails over');
    await headline(frame, 'to HV-3');
  });

  it('end the simulation when the last one is removed', async () => {
    await list().getByRole('button', { name: 'and end the simulation' }).click();
    await sessionEnded(window().page);
  });
});
