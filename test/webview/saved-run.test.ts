/** The HTML report of a run, opened from its file. */
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { describePhases } from '../../src/presentation/timeline/story';
import { put, run, temporaryFolder } from '../cli/run';
import { runOf } from '../support/result';
import { accessibilityProblems } from './accessibility';
import { hasBrowser, launch, type Browser, type Page } from './harness/browser.mjs';

const name = '</svg></script><img src=x><!--';
const design = `cluster C { version = "2022"  quorum { witness = "account" } }
node A { memory = 64GB }
node "<iframe>" { memory = 64GB }
group "${name}" { owner = A  virtual_machine "${name}" { memory = 4GB } }`;
const headlines = describePhases(...runOf(design, 'at 0s fail node A')).map(({ headline }) => headline);
const folder = temporaryFolder();
const file = path.join(folder, 'run.html');

const shownIn = (page: Page) => page.locator('.phase:visible h3').allTextContents();

describe.skipIf(!hasBrowser)('a saved run (needs scripts/workbench)', () => {
  let browser: Browser;
  beforeAll(async () => {
    await run([
      'simulate',
      put(folder, 'design.hacluster', design),
      '--at',
      '0s fail node A',
      '--format',
      'html',
      '-o',
      file,
    ]);
    browser = await launch();
  });
  afterAll(() => browser.close());

  async function open(javaScriptEnabled = true): Promise<Page> {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, javaScriptEnabled });
    await page.goto(pathToFileURL(file).href);
    return page;
  }

  it('steps through the phases of the panel, and stops at the result', async () => {
    const page = await open();
    const targets: boolean[] = [];
    await page.getByRole('button', { name: 'Next' }).focus();
    for (const headline of headlines) {
      expect(await shownIn(page)).toEqual([headline]);
      const cards = await page.locator('.phase:visible [data-id^="resource:"] > title').allTextContents();
      targets.push(cards.join().includes('on <iframe>'));
      await page.keyboard.press('Enter');
    }
    expect(targets).toEqual([false, false, false, true, true]);
    await page.getByRole('button', { name: 'Back' }).click();
    expect(await shownIn(page)).toEqual([headlines.at(-2)]);
    expect(await page.locator('.phase:visible h4').allTextContents()).toEqual([`Why does ${name} go to <iframe>?`]);
    expect(await page.locator('.phase:visible .now').allTextContents()).toEqual(['4 min 20 s']);
  });

  it('follows the arrow keys', async () => {
    const page = await open();
    for (const key of ['ArrowRight', 'ArrowRight', 'ArrowLeft', 'Shift+ArrowRight']) await page.keyboard.press(key);
    expect(await shownIn(page)).toEqual([headlines[1]]);
  });

  it.each([1280, 390])('opens with its whole picture in view, at a width of %i px', async (width) => {
    const page = await browser.newPage({ viewport: { width, height: 720 } });
    await page.goto(pathToFileURL(file).href);
    const box = await page.locator('.image:visible > svg').boundingBox();
    expect(box && box.x + box.width).toBeLessThanOrEqual(width);
    expect(box && box.y + box.height).toBeLessThanOrEqual(720);
  });

  it.each(['on paper', 'without scripts'])('shows all phases and no buttons %s', async (where) => {
    const page = await open(where === 'on paper');
    if (where === 'on paper') await page.emulateMedia({ media: 'print' });
    expect(await shownIn(page)).toEqual(headlines);
    expect(await page.locator('button:visible').count()).toBe(0);
  });

  it('keeps names as text, and refers to no other file', async () => {
    const page = await open();
    expect((await page.locator('.phase:visible .timeline').allTextContents()).join()).toContain(name);
    expect(await page.locator('img, iframe, [src], [href]:not([href^="#"])').count()).toBe(0);
    expect(await page.locator('script').count()).toBe(1);
  });

  it.each(['light', 'dark'] as const)('is accessible in %s colors', async (colorScheme) => {
    const page = await open();
    await page.emulateMedia({ colorScheme });
    expect(await accessibilityProblems(page)).toEqual([]);
  });
});
