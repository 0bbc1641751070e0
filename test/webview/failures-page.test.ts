/** The page *Failures* in a browser. The test answers its queries as the server would. */
import { describe, expect, it } from 'vitest';
import type { FailuresAnswer, FromFailuresPage } from '../../src/protocol/failures';
import type { FromPlanPage, ToPlanPage } from '../../src/protocol/planning';
import { FailuresPlanner } from '../../src/server/features/failures';
import { runToEnd } from '../../src/util/slices';
import { clusterOf, designOf } from '../support/design';
import { failuresPageOf, gridViewOf } from '../support/grid';
import { answersOf, fullNodes, twoLocations } from '../support/questions';
import { harbor } from '../support/targets';
import { tieredDesign } from '../support/tiered-design';
import { accessibilityProblems, allThemes } from './accessibility';
import { hasBrowser, type Page } from './harness/browser.mjs';
import { overflowOf, sendToTab, sentByTab, usePlanningPage } from './planning-tab';
import { screenshot } from './screenshot';

const shop = tieredDesign();
const manyNodes = fullNodes(Array.from({ length: 20 }, () => [1]));

/** Returns `Shop 6m` for each cell that a selector finds: the first word of its row, and its text. */
function cellsAt(page: Page, selector: string): Promise<readonly string[]> {
  return page
    .locator(`[role=grid] tbody td${selector}`)
    .evaluateAll((cells) =>
      cells.map((cell) => `${cell.parentElement?.querySelector('th')?.textContent.split(' ')[0]} ${cell.textContent}`),
    );
}

function countOf(page: Page, selector: string): Promise<number> {
  return page.locator(`[role=grid] ${selector}`).count();
}

describe.skipIf(!hasBrowser)('the page Failures (needs scripts/workbench)', () => {
  const { blank, send, lastSent } = usePlanningPage<ToPlanPage, FromPlanPage | FromFailuresPage>('failures');
  const open = async (answer: FailuresAnswer, theme?: string, width?: number): Promise<Page> => {
    const page = await blank(theme, width);
    await send(page, { type: 'answer', answer });
    await send(page, { type: 'done' });
    await page.locator('main[aria-busy=false] [role=grid]').waitFor();
    return page;
  };
  /** Waits for a query, and replies to it. */
  const reply = async (page: Page, text: string, expected: object): Promise<void> => {
    await expect.poll(() => lastSent(page)).toMatchObject({ type: 'ask', query: expected });
    const asked = await lastSent(page);
    if (asked?.type !== 'ask') throw new Error('The page has asked for nothing.');
    const found = runToEnd(new FailuresPlanner(designOf(text)).reply(asked.query, {}));
    await send(page, { type: 'reply', id: asked.id, reply: found ?? null });
  };
  const selected = (page: Page) => cellsAt(page, '[aria-selected=true]');

  it('begins with the cell of its headline and its card, and asks for nothing', async () => {
    const answer = failuresPageOf(shop);
    const page = await open(answer);
    expect(await selected(page)).toEqual(['Shop 10h']);
    expect((await page.locator('[aria-label="Selected cell"]').allInnerTexts()).join()).toContain(answer.card?.title);
    expect(await lastSent(page)).not.toMatchObject({ type: 'ask' });
    expect(await countOf(page, 'tbody td[tabindex="0"]')).toBe(1);
  });

  it('moves the selection with the keys, and stops at the edges', async () => {
    const page = await open(failuresPageOf(shop));
    const place = () =>
      page
        .locator('[role=grid] td[aria-selected=true]')
        .evaluateAll((cells) =>
          cells.flatMap((cell) =>
            cell instanceof HTMLTableCellElement ? [cell.closest('tr')?.rowIndex, cell.cellIndex] : [],
          ),
        );
    const last = await countOf(page, 'thead th');
    await page.locator('[role=grid] td[aria-selected=true]').focus();
    for (const [key, row, column] of [
      ['Home', 1, 1],
      ['ArrowDown', 2, 1],
      ['ArrowUp', 1, 1],
      ['ArrowRight', 1, 2],
      ['ArrowDown', 2, 2],
      ['ArrowDown', 2, 2],
      ['End', 2, last],
      ['ArrowRight', 2, last],
      ['ArrowLeft', 2, last - 1],
      ['PageUp', 1, last - 1],
    ] as const) {
      await page.keyboard.press(key);
      await expect.poll(place, { message: key }).toEqual([row, column]);
    }
  });

  it('opens an application into its members with the keys', async () => {
    const page = await open(failuresPageOf(shop));
    await page.locator('[role=grid] td[aria-selected=true]').focus();
    for (const key of ['Home', 'ArrowLeft', 'Enter']) await page.keyboard.press(key);
    await expect.poll(() => countOf(page, 'tbody tr')).toBe(4);
    expect(await countOf(page, 'tbody [aria-expanded=true]')).toBe(1);
    await page.keyboard.press('Enter');
    await expect.poll(() => countOf(page, 'tbody tr')).toBe(2);
  });

  it('folds the nodes of a large cluster into one column, which opens on a click', async () => {
    const page = await open({ ...failuresPageOf(shop), grid: gridViewOf(manyNodes) });
    const folded = await countOf(page, 'thead th');
    expect(await overflowOf(page)).toBe(0);
    await page.locator('[role=grid] thead [aria-expanded=false]').click();
    await expect.poll(() => countOf(page, 'thead th')).toBeGreaterThan(folded + 10);
    expect(await overflowOf(page)).toBe(0);
    await page.getByRole('button', { name: 'Fold Columns' }).click();
    await expect.poll(() => countOf(page, 'thead th')).toBe(folded);
  });

  it.each([
    [540, 0],
    [300, 1],
  ])('fills a page of %i px, and has %i rows of slanted headings', async (width, slanted) => {
    const page = await open(failuresPageOf(shop), undefined, width);
    await expect.poll(() => countOf(page, '.slanted')).toBe(slanted);
    expect((await page.locator('[role=grid]').boundingBox())?.width).toBeGreaterThan(0.75 * width);
    expect(await page.locator('.grid-scroller').evaluate((own) => own.scrollWidth - own.clientWidth)).toBe(0);
  });

  it('switches to the lost data, and keeps its selection', async () => {
    const page = await open(failuresPageOf(shop));
    await page.getByRole('button', { name: 'Lost data' }).click();
    await expect.poll(() => selected(page)).toEqual(['Shop 24h']);
    expect((await cellsAt(page, '')).filter((cell) => /\d[sm]$/.test(cell))).toEqual([]);
  });

  it('asks for the card of another cell, whose buttons name that cell', async () => {
    const page = await open(failuresPageOf(shop));
    await page.locator('[role=grid] td[aria-label^="If H1 fails, Shop"]').click();
    const address = { service: 'application shop', column: 'node h1' };
    await reply(page, shop, { topic: 'card', address });
    const texts = [address.service, address.column];
    for (const [name, action] of [
      ['Step Through', 'stepThroughCell'],
      ['Add Scenario', 'addCellScenario'],
    ] as const) {
      await page.getByRole('button', { name }).click();
      await expect.poll(() => lastSent(page)).toEqual({ type: 'act', action, texts });
    }
    await page.locator('[role=grid] td[aria-selected=true]').focus();
    await page.keyboard.press('Enter');
    await expect.poll(() => lastSent(page)).toEqual({ type: 'act', action: 'stepThroughCell', texts });
  });

  it('accepts the risk of a single point of failure', async () => {
    const page = await open(failuresPageOf(shop));
    await page.locator('[role=grid] td[aria-label^="If SAN is lost, MAIL"]').click();
    await reply(page, shop, { topic: 'card' });
    await page.getByRole('button', { name: 'Accept the Risk' }).click();
    const fix = { action: 'acceptPoint', kind: 'storage', name: 'SAN' };
    await expect.poll(() => sentByTab(page)).toContainEqual({ type: 'fix', fix });
  });

  it('searches, and keeps the search while the tab shows another page', async () => {
    const page = await open(failuresPageOf(shop));
    await page.getByRole('button', { name: 'Search' }).click();
    await page.locator('.filter-field').click();
    await page.keyboard.type('mail');
    await reply(page, shop, { topic: 'search', words: 'mail' });
    await expect.poll(() => countOf(page, 'tbody tr')).toBe(1);
    await sendToTab(page, { type: 'view', view: 'maintenance' });
    await expect.poll(() => countOf(page, 'tr:visible')).toBe(0);
    await sendToTab(page, { type: 'view', view: 'failures' });
    await page.locator('[role=grid]').waitFor();
    expect(await countOf(page, 'tbody tr')).toBe(1);
  });

  it('tries several failures at once on request', async () => {
    const text = tieredDesign({ memory: '40GB' });
    const page = await open(failuresPageOf(text));
    await page.locator('.combinations summary').click();
    await page.locator('[aria-label="Failures at once"] button:text("2")').click();
    await reply(page, text, { topic: 'combinations', failures: 2, kinds: ['node'] });
    await expect.poll(() => page.locator('.combinations li').count()).toBe(3);
    await page.locator('.combinations li button').first().click();
    await expect.poll(() => lastSent(page)).toMatchObject({ action: 'stepThroughCell' });
  });

  it('asks for the patch night of a large design', async () => {
    const page = await open({ ...failuresPageOf(shop), lacksPatchNight: true });
    await page.getByRole('button', { name: 'Calculate', exact: true }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'change', values: { includesPatchNight: true } });
  });

  it.each(allThemes)('is accessible, and fits 540 px, in the %s theme', async (theme) => {
    const page = await open(failuresPageOf(harbor), theme);
    await screenshot(page, `failures-${theme}`);
    expect([await accessibilityProblems(page), await overflowOf(page)]).toEqual([[], 0]);
    expect(await countOf(page, 'tbody td:not([aria-label])')).toBe(0);
  });

  it('sends the fix of an assumption', async () => {
    const fix = { action: 'setSite', kind: 'storage', name: 'SAN' } as const;
    const assumptions = [{ text: 'SAN has no site.', advice: '', untested: 0, fix }];
    const page = await open({ ...failuresPageOf(shop), assumptions });
    await page.getByText('What this assumes').click();
    await page.getByRole('button', { name: 'Set Site…' }).click();
    await expect.poll(() => sentByTab(page)).toContainEqual({ type: 'fix', fix });
  });

  it('shows an assumption without a click, and sends the answers about locations and the order', async () => {
    const designs = [
      twoLocations('site', 'storage SAN\nserver DC1\nserver DC2'),
      fullNodes([
        [40, 16],
        [25, 25],
        [20, 20, 20, 5],
      ]),
    ];
    const questions = designs.flatMap((text) => answersOf(clusterOf(text)).ofSurvival);
    const assumptions = [{ text: 'NAS names no switch.', advice: '', untested: 0, isShown: true, fix: null }] as const;
    const page = await open({ ...failuresPageOf(shop), questions, assumptions }, undefined, 500);
    await page.getByText('NAS names no switch.').waitFor();
    expect(await overflowOf(page)).toBe(0);
    await page.getByText('It is mirrored').click();
    await page.locator('.open-questions select').last().selectOption('West');
    await page.locator('.open-questions :text-is("Set")').last().click();
    await page.getByRole('button', { name: 'Raise the Priority' }).click();
    await expect
      .poll(async () => (await sentByTab(page)).slice(-3))
      .toMatchObject([
        { answer: { action: 'setMirrored', names: ['SAN'] } },
        { answer: { action: 'setLocations', texts: ['', 'West'] } },
        { answer: { action: 'raisePriority', texts: ['V00'] } },
      ]);
  });

  it('has a button for each change that ends the question about the owners', async () => {
    const questions = answersOf(clusterOf(fullNodes([[66], [26], [40, 14]]))).ofSurvival;
    const page = await open({ ...failuresPageOf(shop), questions }, undefined, 500);
    for (const name of ['Add the Memory', 'Raise the Priority', 'Turn On Failback'])
      await page.getByRole('button', { name }).click();
    expect(await overflowOf(page)).toBe(0);
    await expect
      .poll(async () => (await sentByTab(page)).at(-1))
      .toMatchObject({ answer: { action: 'enableFailback', texts: ['V21'] } });
  });
});
