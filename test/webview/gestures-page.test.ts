import { describe, expect, it } from 'vitest';
import { wrongCable } from '../diagram/cabled-designs';
import { shop } from '../diagram/shop';
import { hasBrowser, type Page } from './harness/browser.mjs';
import { exampleText, lastOf, send, usePanels } from './panel-page';

const lab = exampleText('three-node-lab');
const title = { position: { x: 40, y: 12 } };

const shape = (page: Page, id: string) => page.locator(`.drawing [data-id="${id}"]`);
const scrollTop = (page: Page) => page.locator('main .scroller').evaluate((scroller) => scroller.scrollTop);

describe.skipIf(!hasBrowser)('the gestures of a diagram (needs scripts/workbench)', () => {
  const open = usePanels();

  it.each([
    ['dependencies', 'resource:FS01', [1, 2], exampleText('sql-and-file-server')],
    ['storage', 'disk:CSV1', [2, 0], lab],
    ['network', 'switch:LAN1', [1, 4], wrongCable],
  ] as const)('in %s, the pointer on %s highlights %j cards and lines', async (view, id, counts, text) => {
    const page = await open(text, { view });
    await shape(page, id).hover(title);
    const count = (tag: string) => page.locator(`svg:not(.header) > .highlight ${tag}`).count();
    await expect.poll(async () => [await count('rect'), await count('path')]).toEqual(counts);
    expect(await page.locator('.drawing').getAttribute('title')).toBe(await shape(page, id).getAttribute('aria-label'));
  });

  it('Escape goes back one level', async () => {
    const page = await open(shop, { view: 'dependencies' });
    await page.locator('.show-control select').selectOption('Shop');
    await expect.poll(() => page.locator('[data-id^="application:"]').count()).toBe(1);
    await shape(page, 'application:Shop').click();
    await page.keyboard.press('Control+f');
    await page.locator('.search input:focus').waitFor();
    await page.getByRole('button', { name: 'More actions' }).click();
    for (const expected of ['search selected show', 'selected show', 'show', '']) {
      await page.keyboard.press('Escape');
      const options = (await lastOf(page, 'options'))?.options;
      const levels = (['search', 'selected', 'show'] as const).filter((level) => options?.[level] !== undefined);
      expect([levels.join(' '), await lastOf(page, 'restoreWindow')]).toEqual([expected, undefined]);
    }
    await page.keyboard.press('Escape');
    expect(await lastOf(page, 'restoreWindow')).toBeDefined();
  });

  it.each([
    [{}, [[], ['node:LAB-01']]],
    [{ faults: ['0s fail node LAB-03'] }, [undefined, undefined]],
  ])('with %j, F2 and Delete also act on %j', async (settings, others) => {
    const page = await open(lab, settings);
    await shape(page, 'node:LAB-01').click(title);
    await shape(page, 'node:LAB-02').focus();
    await page.keyboard.press('Shift+Enter');
    await page.locator('[data-id="node:LAB-02"][aria-current]').waitFor();
    await page.keyboard.press('F2');
    await page.keyboard.press('Delete');
    expect([(await lastOf(page, 'rename'))?.others, (await lastOf(page, 'delete'))?.others]).toEqual(others);
  });

  it('a drag of the background scrolls, and keeps the preview', async () => {
    const page = await open(lab, { size: [540, 600] });
    await shape(page, 'node:LAB-01').click(title);
    await page.locator('.preview').waitFor();
    await page.mouse.move(5, 250);
    const before = await scrollTop(page);
    await page.mouse.down();
    await page.mouse.move(5, 170);
    await page.mouse.up();
    expect(await scrollTop(page)).toBe(before + 80);
    expect((await lastOf(page, 'options'))?.options.previewed).toEqual(['node:LAB-01']);
  });

  it('a role is dropped on a node above the scrolled Storage view, which stays where it is', async () => {
    const page = await open(lab, { view: 'storage', size: [540, 300] });
    await shape(page, 'disk:CSV2>resource:WEB-02').hover(title);
    const before = await scrollTop(page);
    const node = await shape(page, 'node:LAB-01').boundingBox();
    await page.mouse.down();
    await page.mouse.move((node?.x ?? 0) + 20, (node?.y ?? 0) + 20);
    await page.getByText('Make LAB-01 the owner').waitFor();
    await page.mouse.up();
    expect(await lastOf(page, 'drop')).toEqual({ type: 'drop', id: 'resource:WEB-02', node: 'LAB-01' });
    await send(page, { type: 'selected', id: 'resource:WEB-02' });
    await page.locator('.drawing [aria-current]').waitFor();
    expect([before > 0, await scrollTop(page)]).toEqual([true, before]);
  });
});
