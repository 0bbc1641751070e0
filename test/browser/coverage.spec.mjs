// Scenarios run with coverage: the editor marks what they exercise, and what they do not.
import assert from 'node:assert/strict';
import { runCommand } from './driver/commands.mjs';
import { designFile } from './driver/design.mjs';
import { goTo, openFile } from './driver/editor.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'two-nodes-2008.hacluster';

/**
 * @param {import('playwright-core').Page} page
 * @param {'hit' | 'miss'} mark
 * @returns {Promise<readonly number[]>} numbers of the visible lines that have it
 */
const marked = async (page, mark) =>
  (await page.locator(`.editor-instance .line-numbers.coverage-deco-${mark}`).allInnerTexts()).map(Number);

describe('the coverage of scenarios', () => {
  const window = useWindow();

  it('appears beside the lines of the design', async () => {
    const { page, folder } = window();
    const design = designFile(folder, name);
    await openFile(page, name);
    // The Test Explorer has found it once it marks the line.
    await goTo(page, design.lineOf('scenario "HostA loses power"'));
    await page.locator('.editor-instance .testing-run-glyph').first().waitFor();
    await runCommand(page, 'Test: Run Test at Cursor with Coverage');
    await page.locator('.editor-instance .testing-run-glyph.codicon-testing-passed-icon').first().waitFor();
    const node = design.lineOf('node "HostA"');
    await goTo(page, node);
    await until(
      'the mark of the node that fails',
      () => marked(page, 'hit'),
      (lines) => lines.includes(node),
    );
    assert.ok((await marked(page, 'miss')).includes(design.lineOf('network "LAN"')));
    await screenshot(page, 'coverage');
  });
});
