// Nothing moves on a page while its answers arrive, and an old answer stays until there is a new one.
import assert from 'node:assert/strict';
import { analyze, runCommand } from './driver/commands.mjs';
import { drawn, endSimulation, goToPhase } from './driver/diagram.mjs';
import { focusEditor, line, openFile, typeOver } from './driver/editor.mjs';
import { panel } from './driver/panel.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'waiting.hacluster';

/** A design that lacks memory, so that its pages search for remedies. */
const text = `cluster Office { version = "2022" }
network LAN
storage SAN
tier Gold { rto = 10m  rpo = 1h }
disk CSV { storage = SAN  size = 4TB  shared_volume = true  volume "C:\\ClusterStorage\\V1" { } }
${['A', 'B', 'C'].map((node) => `node ${node} { memory = 64GB }`).join('\n')}
${Array.from({ length: 12 }, (_, index) => {
  const machine = `virtual_machine VM${index} { memory = 11GB  vhd "C:\\ClusterStorage\\V1\\${index}.vhdx" }`;
  return `group VM${index} { owner = ${'ABC'[index % 3]}  tier = Gold  ${machine} }`;
}).join('\n')}
`;

/** @typedef {import('playwright-core').FrameLocator} Frame */

/**
 * Returns what has moved up or down in a page since it was loaded, as the browser has recorded it.
 * @param {Frame} frame
 * @returns {Promise<string[]>}
 */
const movedIn = (frame) =>
  frame.locator('body').evaluate(async () => {
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    const observer = new PerformanceObserver(() => undefined);
    observer.observe({ type: 'layout-shift', buffered: true });
    const sources = observer.takeRecords().flatMap((entry) => Reflect.get(entry, 'sources'));
    observer.disconnect();
    return sources
      .filter(({ previousRect, currentRect }) => Math.abs(previousRect.top - currentRect.top) >= 1)
      .map(({ node, previousRect, currentRect }) => {
        return `${node?.textContent?.slice(0, 40)}: from ${previousRect.top} to ${currentRect.top}`;
      });
  });

/** @param {Frame} frame */
const settled = (frame) =>
  until(
    'the last answer',
    () => frame.locator('progress, [aria-busy="true"], [data-outdated]').count(),
    (count) => count === 0,
    120_000,
  );

describe('waiting for answers', () => {
  const window = useWindow({ designs: { [name]: text } });

  it('moves nothing in the result of a run', async () => {
    const { page } = window();
    await openFile(page, name);
    await runCommand(page, 'HA Cluster: Show Overview Diagram');
    const frame = await drawn(page, 'overview');
    await frame.locator('.single-faults li button').first().click();
    await goToPhase(frame, 'Stays down');
    const byStepping = await movedIn(frame);
    await frame.locator('.remedies.best[aria-busy="false"]').waitFor({ timeout: 120_000 });
    await screenshot(page, 'waiting result');
    assert.deepEqual((await movedIn(frame)).slice(byStepping.length), []);
    await endSimulation(frame);
  });

  it('keeps the remedies below the selected cell when a page is shown again', async () => {
    const { page } = window();
    await analyze(page, 'Verify Failure Tolerance');
    await panel(page).locator('.cell-card b').waitFor({ timeout: 120_000 });
    await page.locator('.tab', { hasText: 'Diagram' }).click();
    await drawn(page, 'overview');
    await page.locator('.tab', { hasText: 'Planning' }).click();
    const frame = panel(page);
    await frame.locator('.cell-card b').waitFor();
    await frame.locator('.remedy-rows li').first().waitFor({ timeout: 120_000 });
    const gap = await frame.locator('main').evaluate((main) => {
      const boxOf = (selector) => main.querySelector(selector)?.getBoundingClientRect();
      return Number(boxOf('.remedy-rows')?.top) - Number(boxOf('.cell-card')?.bottom);
    });
    await screenshot(page, 'waiting shown again');
    assert.ok(gap > 0, `The remedies begin ${gap} px below the cell.`);
  });

  for (const [command, last] of [
    ['Show Overview Diagram', '.single-faults li'],
    ['Verify Failure Tolerance', '.failures-rest'],
    ['Plan Maintenance', '.answer .later'],
    ['Plan Capacity', '.alternatives tr'],
  ]) {
    it(`moves nothing after ${command}`, async () => {
      const { page } = window();
      await runCommand(page, 'View: Close All Editors');
      await openFile(page, name);
      await (command.startsWith('Show') ? runCommand(page, `HA Cluster: ${command}`) : analyze(page, command));
      const frame = panel(page);
      await frame.locator(last).first().waitFor({ timeout: 120_000 });
      await settled(frame);
      await screenshot(page, `waiting ${command}`);
      assert.deepEqual(await movedIn(frame), []);
    });
  }

  it('dims the old answer after an edit, but not after a comment', async () => {
    const { page } = window();
    const frame = panel(page);
    const verdict = frame.locator('.answer h2');
    const before = await verdict.innerText();
    await frame.locator('main').evaluate((main) => {
      const note = () => {
        const dimmed = main.querySelector('[data-outdated] .answer h2');
        if (!dimmed) return;
        const canApply = [...main.querySelectorAll('vscode-button')].some((button) => !Reflect.get(button, 'disabled'));
        main.dataset['dimmed'] ??= `${dimmed.textContent} ${canApply}`;
      };
      new MutationObserver(note).observe(main.children[0] ?? main, { subtree: true, attributes: true });
    });
    await focusEditor(page, name);
    await page.keyboard.press('Control+End');
    await page.keyboard.insertText('# remark');
    await line(page, /#\sremark/).waitFor();
    // The server answers in order, so it has seen the comment when the button has done its work.
    await frame.getByRole('button', { name: 'Show Change' }).click();
    await page.locator('.monaco-diff-editor').first().waitFor();
    assert.equal(await frame.locator('main').getAttribute('data-dimmed'), null);
    await runCommand(page, 'View: Close Editor');
    await typeOver(window(), name, { after: 'node A { memory = ', old: '64', text: '63' });
    const dimmed = await until('the dimmed answer', () => frame.locator('main').getAttribute('data-dimmed'));
    assert.equal(dimmed, `${before} false`);
    await screenshot(page, 'waiting after an edit');
  });
});
