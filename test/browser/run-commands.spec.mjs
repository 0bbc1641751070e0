// Commands for a paused simulation, from the palette and from its panel, and a second simulation beside it.
import { analyze, answer, listed, pick, pickFault, pickFromMenu, runCommand } from './driver/commands.mjs';
import { focusEditor, openFile } from './driver/editor.mjs';
import { panel } from './driver/panel.mjs';
import { drawn, endSimulation, fromMenu, headline, shape } from './driver/diagram.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'two-nodes-2008.hacluster';
const other = 'node-in-reserve.hacluster';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {import('playwright-core').FrameLocator} FrameLocator */

/**
 * Takes an entry of a list of which several can be chosen.
 * @param {Page} page @param {string} label
 */
async function choose(page, label) {
  await pickFault(page, label);
  await page.keyboard.press('Enter');
}

/** @param {Page} page @param {string} group @param {string} node */
async function moveTo(page, group, node) {
  await pick(page, group);
  await listed(page, 'Best possible node').waitFor();
  await pick(page, node);
}

describe('a paused run', () => {
  const window = useWindow();
  /** @type {FrameLocator} */
  let frame;

  it('takes a fault from its panel', async () => {
    const { page } = window();
    await openFile(page, name);
    await runCommand(page, 'HA Cluster: Simulate Failover');
    await choose(page, 'VM1 crashes');
    frame = await drawn(page, 'overview');
    await headline(frame, 'VM1');
    await frame.getByRole('button', { name: 'Inject Failure…' }).click();
    await choose(page, 'Network Heartbeat fails');
    await headline(frame, 'Heartbeat');
  });

  it('takes a fault from the palette', async () => {
    const { page } = window();
    await focusEditor(page, name);
    await runCommand(page, 'HA Cluster: Inject Failure…');
    await choose(page, 'HostB fails');
    await headline(frame, 'HostB');
  });

  it('moves a group from the palette', async () => {
    const { page } = window();
    await runCommand(page, 'HA Cluster: Move or Migrate Role…');
    await moveTo(page, 'VM2', 'HostB');
    await headline(frame, 'VM2');
  });

  it('moves a group from the menu of its panel', async () => {
    const { page } = window();
    const column = page.locator('.editor-group-container', {
      has: page.locator('.tab', { hasText: 'Diagram: ' }),
    });
    await column.locator('.editor-actions .codicon-toolbar-more').click();
    await pickFromMenu(page, 'Move or Migrate Role…');
    await moveTo(page, 'VM1', 'HostB');
    await headline(frame, 'VM1');
    // The debugger shows the line later, which would move the cursor in the next test.
    await page.locator('.monaco-breadcrumb-item', { hasText: 'VM1' }).first().waitFor();
    await screenshot(page, 'run commands');
  });

  it('stays as it is while a move of another design is stepped through', async () => {
    const { page } = window();
    await openFile(page, other);
    await analyze(page, 'Verify Moves');
    await page.locator('.tab.active', { hasText: 'Planning: node-in-reserve' }).waitFor();
    const moves = panel(page);
    await moves.locator('tbody tr', { hasText: 'RECORDS-01' }).getByRole('img', { name: 'starts' }).first().click();
    await moves.getByRole('button', { name: 'Step Through' }).click();
    await page.locator('.tab.active', { hasText: 'Diagram: node-in-reserve' }).waitFor();
    await headline(panel(page), 'RECORDS-01');
    await screenshot(page, 'run commands two runs');
    await focusEditor(page, name);
    await headline(panel(page), 'VM1');
  });

  it('is branched from its panel', async () => {
    await fromMenu(frame, 'Branch Here');
    const { page } = window();
    await listed(page, 'Virtual machines').waitFor();
    await pick(page, 'Virtual machines');
    await pick(page, 'VM2 crashes');
    await page.keyboard.press('Enter');
    await panel(page).locator('.comparison', { hasText: 'VM2 crashes' }).waitFor();
  });
});

describe('a maximized panel', () => {
  const window = useWindow();

  it('keeps the window and its view during a simulation, and gives the window back', async () => {
    const { page } = window();
    await openFile(page, name);
    await runCommand(page, 'HA Cluster: Show Storage Ownership');
    await drawn(page, 'storage');
    const frame = panel(page);
    const width = () => frame.locator('body').evaluate((body) => body.clientWidth);
    const toggle = () => frame.getByRole('button', { name: 'Maximize or restore the panel' }).click();
    const before = await width();
    const isMaximized = async () => (await width()) > 2 * before;
    await toggle();
    await until('the whole window', isMaximized);
    await shape(frame, 'node:HostB').click();
    await frame.getByRole('button', { name: 'Simulate…' }).click();
    await choose(page, 'HostA fails');
    await headline(frame, 'HostA loses power');
    await frame.getByRole('button', { name: 'Next', exact: true }).click();
    await headline(frame, 'heartbeats');
    await drawn(page, 'storage');
    await until('the whole window', isMaximized);
    await toggle();
    await until('the earlier width', async () => Math.abs((await width()) - before) <= 1);
  });
});

describe('the context menu of the text', () => {
  const window = useWindow();

  it('has the less frequent commands in a submenu', async () => {
    const { page } = window();
    await openFile(page, name);
    await page.keyboard.press('Shift+F10');
    await page.getByRole('menuitem', { name: 'Simulate Failover' }).waitFor();
    await page.getByRole('menuitem', { name: 'HA Cluster' }).hover();
    await pickFromMenu(page, 'Show Storage Ownership');
    await drawn(page, 'storage');
  });
});

describe('several faults', () => {
  const window = useWindow();
  /** Chooses two faults for a simulation of the design. */
  const chooseTwo = async () => {
    const { page } = window();
    await focusEditor(page, name);
    await runCommand(page, 'HA Cluster: Simulate Failover');
    await listed(page, 'HostA fails').waitFor();
    await pick(page, 'HostA fails');
    await choose(page, 'Network Heartbeat fails');
  };
  /** @param {string} text @param {string} time */
  const happensAt = (text, time) =>
    panel(window().page).locator('.phases li', { hasText: text }).locator('.when', { hasText: time }).first().waitFor();

  it('happen one after the other', async () => {
    const { page } = window();
    await openFile(page, name);
    await chooseTwo();
    await pick(page, 'One after the other');
    await happensAt('HostA fails', '0 s');
    await happensAt('Heartbeat fails', '1 min');
    await endSimulation(panel(page));
  });

  it('happen at the times that the user enters', async () => {
    const { page } = window();
    await chooseTwo();
    await pick(page, 'Set Each Time');
    await page.locator('.quick-input-widget', { hasText: '(1 of 2)' }).waitFor();
    await answer(page, '0s');
    await page.locator('.quick-input-widget', { hasText: '(2 of 2)' }).waitFor();
    await answer(page, '90s');
    await happensAt('Heartbeat fails', '1 min 30');
  });

  it('are run again', async () => {
    const { page } = window();
    await endSimulation(panel(page));
    await focusEditor(page, name);
    await runCommand(page, 'HA Cluster: Run Last Simulation Again');
    await happensAt('Heartbeat fails', '1 min 30');
  });
});
