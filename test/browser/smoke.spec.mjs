// One pass through the workbench: a mistake is typed and fixed, the design is drawn, and a failover is stepped through.
import assert from 'node:assert/strict';
import { pick, runCommand } from './driver/commands.mjs';
import { designFile } from './driver/design.mjs';
import { drawn, endSimulation, headline, shape, showDiagram } from './driver/diagram.mjs';
import { applyFix, focusEditor, goTo, line, openFile, problems, squiggles } from './driver/editor.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'two-nodes-2008.hacluster';
const right = 'nodes = [HostA, HostB';
const wrong = 'nodes = [HostA, Host';

describe('the workbench', () => {
  const window = useWindow();

  it('marks a mistake as soon as it is typed', async () => {
    const { page, folder } = window();
    await openFile(page, name);
    await line(page, 'cluster').waitFor();
    const { line: number, column } = designFile(folder, name).endOf(right);
    await goTo(page, number, column);
    for (let typed = right.length; typed > wrong.length; typed -= 1) await page.keyboard.press('Backspace');
    await page.keyboard.press('Escape');
    await squiggles(page, 'error').first().waitFor();
  });

  it('lists it in the Problems view', async () => {
    const { page } = window();
    // That HostB has nothing to do is a remark on the design as it is.
    const texts = await until(
      'the problem and the remark',
      // A simulated finding stays if it has arrived before the mistake.
      async () => (await problems(page)).filter((text) => !text.includes('design/single-point-of-failure')),
      (all) => all.length === 2,
    );
    assert.match(texts[0], /No node is named Host\. Did you mean HostB\?/);
    assert.match(texts[1], /No role starts on HostB/);
    await screenshot(page, 'problems');
    await page.keyboard.press('Control+J');
  });

  it('removes it with its fix', async () => {
    const { page, folder } = window();
    const { line: number, column } = designFile(folder, name).endOf(wrong);
    await goTo(page, number, column);
    await applyFix(page, 'HostB');
    await squiggles(page, 'error').first().waitFor({ state: 'detached' });
    await line(page, right).waitFor();
  });

  it('draws dependencies and storage ownership', async () => {
    const { page } = window();
    await shape(await showDiagram(page, 'dependencies'), 'resource:VM1').waitFor();
    await focusEditor(page, name);
    await shape(await showDiagram(page, 'storage'), 'node:HostA').waitFor();
  });

  it('steps through a failover that is started from the palette', async () => {
    const { page } = window();
    await focusEditor(page, name);
    await runCommand(page, 'HA Cluster: Run Scenario');
    await pick(page, 'HostA loses power');
    const frame = await drawn(page, 'storage');
    await frame.getByRole('combobox', { name: 'View' }).selectOption('overview');
    await headline(frame, 'HostA loses power');
    await shape(frame, 'node:HostA', 'down').waitFor();
    await frame.getByRole('button', { name: 'Next' }).click();
    await headline(frame, 'The heartbeats of HostA are missed');
    await frame.getByRole('button', { name: 'Next' }).click();
    await headline(frame, 'VM1 and VM2 fail over to HostB');
    await frame.getByRole('button', { name: 'Next' }).click();
    await shape(frame, 'resource:VM1', 'online').waitFor();
    await endSimulation(frame);
  });
});
