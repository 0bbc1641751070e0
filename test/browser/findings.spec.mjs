// A mistake in a design: it is marked, explained and put right, all with the keyboard.
import assert from 'node:assert/strict';
import { designFile } from './driver/design.mjs';
import { applyFix, goTo, line, openFile, problems, squiggles } from './driver/editor.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const name = 'two-nodes-2008.hacluster';
const right = 'nodes = [HostA, HostB';
const wrong = 'nodes = [HostA, Host';

describe('a finding', () => {
  const window = useWindow();

  it('is marked as soon as it is typed', async () => {
    const { page, folder } = window();
    await openFile(page, name);
    await line(page, 'cluster').waitFor();
    const { line: number, column } = designFile(folder, name).endOf(right);
    await goTo(page, number, column);
    for (let typed = right.length; typed > wrong.length; typed -= 1) await page.keyboard.press('Backspace');
    await page.keyboard.press('Escape');
    await squiggles(page, 'error').first().waitFor();
  });

  it('appears in the Problems view', async () => {
    const { page } = window();
    // That HostB has nothing to do is a remark on the design as it is.
    const texts = await until(
      'the problem and the remark',
      () => problems(page),
      (all) => all.length === 2,
    );
    assert.match(texts[0], /No node is named Host\. Did you mean HostB\?/);
    assert.match(texts[1], /No role starts on HostB/);
    await screenshot(page, 'problems');
    await page.keyboard.press('Control+J');
  });

  it('disappears when its fix is applied', async () => {
    const { page, folder } = window();
    const { line: number, column } = designFile(folder, name).endOf(wrong);
    await goTo(page, number, column);
    await applyFix(page, 'HostB');
    await squiggles(page, 'error').first().waitFor({ state: 'detached' });
    await line(page, right).waitFor();
  });
});
