import { describe, expect, it } from 'vitest';
import { shop } from '../diagram/shop';
import { accessibilityProblems } from './accessibility';
import { hasBrowser } from './harness/browser.mjs';
import { unreadable, usePanels } from './panel-page';

describe.skipIf(!hasBrowser)('applications in the panel', () => {
  const open = usePanels();

  it('are drawn alone after a double click, until Show is All', async () => {
    const page = await open(shop, { view: 'dependencies' });
    const applications = page.locator('[data-id^="application:"]');
    await page.locator('[data-id="application:Shop"]').dblclick({ position: { x: 40, y: 20 } });
    await expect.poll(() => applications.count()).toBe(1);
    expect([await unreadable(page), await accessibilityProblems(page)]).toEqual([[], []]);
    await page.locator('.show-control select').selectOption('All');
    await expect.poll(() => applications.count()).toBe(3);
  });

  it('come first in the time line, whose merged rows unfold', async () => {
    const design = shop + ['W', 'X', 'Y', 'Z'].map((name) => `\napplication ${name} { needs = Shop }`).join('');
    const page = await open(design, { view: 'dependencies', faults: ['0s fail node H3'] });
    const names = async () => (await page.locator('.timeline .name').allInnerTexts()).slice(0, 4);
    await page.locator('.timeline button:has-text("W and 3 more")').click();
    await expect.poll(names).toEqual(['Shop', 'W and 3 more', 'W', 'X']);
  });
});
