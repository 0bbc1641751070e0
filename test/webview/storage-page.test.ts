import { describe, expect, it } from 'vitest';
import { accessibilityProblems, allThemes } from './accessibility';
import { hasBrowser } from './harness/browser.mjs';
import { exampleText, lastOf, unreadable, usePanels } from './panel-page';

describe.skipIf(!hasBrowser)('the Storage view in the panel (needs scripts/workbench)', () => {
  const open = usePanels();

  it.each(allThemes)('unfolds the files of a selected disk accessibly in the %s theme', async (theme) => {
    const page = await open(exampleText('luns-and-mount-points'), { view: 'storage', theme });
    const link = page.locator('[data-id="contents:disk:LUN2"]');
    expect(await link.count()).toBe(0);
    await page.locator('[data-id="disk:LUN2"]').click();
    await link.click();
    await page.locator('[data-id="files:disk:LUN2"]').waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    expect(await unreadable(page)).toEqual([]);
  });

  it.each([
    ['three-node-lab', 'resource:WEB-01', 'CSV1', 'CSV2', true],
    ['two-nodes-2008', 'resource:VM1', 'LUN1', 'LUN2', false],
  ])('lets the reader of %s drag %s from %s to %s: %s', async (example, id, from, disk, isAccepted) => {
    const page = await open(exampleText(example), { view: 'storage' });
    const title = { position: { x: 40, y: 12 } };
    await page.locator(`[data-id="disk:${from}>${id}"]`).hover(title);
    await page.mouse.down();
    await page.locator(`[data-id="disk:${disk}"]`).hover({ ...title, force: true });
    await page.mouse.up();
    expect(await lastOf(page, 'dropOnDisk')).toEqual(
      isAccepted ? { type: 'dropOnDisk', id, disk, from: [from.toLowerCase()] } : undefined,
    );
  });

  const id = 'resource:WEB-01';
  const toCsv2 = { type: 'dropOnDisk', id, disk: 'CSV2', from: ['csv1'] };

  it.each([
    ['CSV2', 'LAB-03', 'Move it to LAB-03, and its files to CSV2', { ...toCsv2, node: 'LAB-03' }],
    ['CSV2', 'LAB-01', 'Move its files to CSV2', toCsv2],
    ['CSV1', 'LAB-03', 'Make LAB-03 the owner', { type: 'drop', id, node: 'LAB-03' }],
    ['CSV1', 'LAB-01', 'Drop it on another node', undefined],
  ])('takes a virtual machine in the cell of %s and %s', async (disk, node, hint, message) => {
    const page = await open(exampleText('three-node-lab'), { view: 'storage' });
    const row = await page.locator(`[data-id="disk:${disk}"]`).boundingBox();
    const column = await page.locator(`[data-id="node:${node}"]`).boundingBox();
    if (!row || !column) throw new Error('The cell is not drawn.');
    await page.locator(`[data-id="disk:CSV1>${id}"]`).hover();
    await page.mouse.down();
    for (const x of [12, 10]) await page.mouse.move(column.x + x, row.y + row.height - 6);
    await page.getByText(hint).waitFor();
    await page.mouse.up();
    expect((await lastOf(page, 'dropOnDisk')) ?? (await lastOf(page, 'drop'))).toEqual(message);
  });
});
