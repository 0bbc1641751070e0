import { describe, expect, it } from 'vitest';
import { shop } from '../diagram/shop';
import { twelveApplications } from '../diagram/twelve-applications';
import { accessibilityProblems, allThemes } from './accessibility';
import { hasBrowser, type Page } from './harness/browser.mjs';
import { exampleText, lastOf, send, unreadable, usePanels } from './panel-page';

const lab = exampleText('three-node-lab');
const title = { position: { x: 40, y: 20 } };

const shape = (page: Page, id: string) => page.locator(`.drawing [data-id="${id}"]`);
const question = (page: Page) =>
  expect.poll(async () => (await page.locator('.what-if h1').allInnerTexts()).join().replace(/:.*/, ':'));

describe.skipIf(!hasBrowser)('a preview (needs scripts/workbench)', () => {
  const open = usePanels();

  it('is neither opened nor changed by the text cursor', async () => {
    const page = await open(lab, { view: 'storage' });
    for (const expected of ['', 'If CSV1 fails:']) {
      await send(page, { type: 'selected', id: 'disk:CSV2' });
      await page.locator('[data-id="disk:CSV2"][aria-current]').waitFor();
      await question(page).toBe(expected);
      await shape(page, 'disk:CSV1').click(title);
      await question(page).toBe('If CSV1 fails:');
    }
    await page.getByRole('button', { name: 'Close the preview (Escape)' }).click();
    await question(page).toBe('');
  });

  it('has a graph that is also a list, unfolds, and shows its cards in the diagram', async () => {
    const page = await open(lab, { view: 'storage' });
    await shape(page, 'disk:CSV2').click(title);
    await page.locator('.impact li:has-text("Shop: stays down, because of SQL-01.") span').waitFor();
    await page.locator('.impact [aria-label$="more VMs"]').click();
    await page.locator('.impact [aria-label="BUILD-01"]').focus();
    await page.keyboard.press('Enter');
    await page.locator('.drawing [data-id$="resource:BUILD-01"][aria-current]').waitFor();
    await question(page).toBe('If CSV2 fails:');
  });

  it('gains and loses elements with Ctrl+click and Shift+Enter', async () => {
    const page = await open(lab);
    await shape(page, 'node:LAB-01').click(title);
    await page.keyboard.down('Control');
    await shape(page, 'node:LAB-02').click(title);
    await page.keyboard.up('Control');
    await question(page).toBe('If LAB-01 and LAB-02 fail:');
    await page.getByRole('button', { name: 'Step Through', exact: true }).click();
    expect((await lastOf(page, 'stepThrough'))?.actions).toEqual(['fail node LAB-01', 'fail node LAB-02']);
    await shape(page, 'node:LAB-01').focus();
    await page.keyboard.press('Shift+Enter');
    await question(page).toBe('If LAB-02 fails:');
  });

  it.each([465, 1200])('leaves the diagram half of a panel of %d by 618 px', async (width) => {
    const page = await open(lab, { size: [width, 618] });
    await shape(page, 'storage:Array').click(title);
    const content = page.locator('.preview .selection-body > *').first();
    await content.evaluate((element) => (element as HTMLElement).style.setProperty('height', '500px'));
    expect((await page.locator('.scroller').boundingBox())?.height).toBe(309);
    const { y = 0, height = 0 } = (await page.locator('.preview').boundingBox()) ?? {};
    expect(y + height).toBe(618);
    expect((await content.boundingBox())?.width).toBe((await lastOf(page, 'options'))?.options.detailsWidth);
  });

  it.each([
    ['dependencies', 'resource:WEB1', 540],
    ['dependencies', 'resource:WEB1', 1400],
    ['dependencies', 'application:Shop', 465],
    ['dependencies', 'disk:CSV2', 465],
    ['storage', 'node:H2', 540],
  ] as const)('in %s does not move %s in %d px', async (view, id, width) => {
    const page = await open(shop, { view, size: [width, 780] });
    const box = page.locator(`.drawing [data-id="${id}"] rect`).first();
    const center = async () => {
      const { x = NaN, y = NaN, width: across = 0, height = 0 } = (await box.boundingBox()) ?? {};
      return [x + across / 2, y + height / 2];
    };
    const before = await center();
    await shape(page, id).click(title);
    await page.locator('.preview').waitFor();
    expect(await center()).toEqual(before);
  });

  it('has one graph in Dependencies, and its details stay below a card that is clicked near the bottom', async () => {
    const page = await open(twelveApplications, { view: 'dependencies', size: [1400, 800] });
    const card = shape(page, 'application:Active Directory Logon');
    const box = () => page.locator('[data-id="application:Active Directory Logon"] rect').first().boundingBox();
    const before = await box();
    await card.click(title);
    await page.locator('.preview .finding').waitFor();
    expect([await box(), await page.locator('.impact-picture').count()]).toEqual([before, 0]);
    const { y = NaN, height = NaN } = before ?? {};
    expect((await page.locator('.preview').boundingBox())?.y).toBeGreaterThan(y + height);
  });

  it.each(allThemes)('is accessible in the %s theme', async (theme) => {
    const page = await open(lab, { theme, size: [460, 600] });
    await shape(page, 'node:LAB-01').click(title);
    await question(page).toBe('If LAB-01 fails:');
    expect([await accessibilityProblems(page), await unreadable(page)]).toEqual([[], []]);
  });
});
