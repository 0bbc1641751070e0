/** The page *Availability* in a browser. */
import { describe, expect, it } from 'vitest';
import type { FromAvailabilityPage } from '../../src/protocol/availability';
import type { ToPlanPage } from '../../src/protocol/planning';
import { availabilityAnswerOf } from '../../src/server/features/availability';
import { runToEnd } from '../../src/util/slices';
import { clusterOf } from '../support/design';
import { tieredDesign } from '../support/tiered-design';
import { accessibilityProblems, allThemes } from './accessibility';
import { hasBrowser, type Page } from './harness/browser.mjs';
import { usePlanningPage } from './planning-tab';
import { screenshot } from './screenshot';

const answer = runToEnd(availabilityAnswerOf(clusterOf(tieredDesign({ san: 'mtbf = 3000d  mttr = 8h' }))));

describe.skipIf(!hasBrowser)('the page Availability (needs scripts/workbench)', () => {
  const { blank, send, lastSent } = usePlanningPage<ToPlanPage, FromAvailabilityPage>('availability');
  const open = async (theme?: string): Promise<Page> => {
    const page = await blank(theme);
    await send(page, { type: 'answer', answer });
    await send(page, { type: 'done' });
    await page.getByText(answer.verdict.title).waitFor();
    return page;
  };

  it.each(allThemes)('has fields for each missing rate, and is accessible in the %s theme', async (theme) => {
    const page = await open(theme);
    expect(await page.locator('.rate').count()).toBe(answer.missing.length);
    await screenshot(page, `availability-${theme}`);
    await expect.poll(() => accessibilityProblems(page)).toEqual([]);
  });

  it('divides the bar of each row by its causes, and lists their times', async () => {
    const page = await open();
    const causes = answer.rows.flatMap((row) => row.causes);
    expect(await page.locator('.cause-time').allInnerTexts()).toEqual(causes.map(({ down }) => down));
    expect(await page.locator('.cause-bar i').count()).toBe(causes.length);
    expect((await page.locator('.cause-bar').first().boundingBox())?.width).toBeGreaterThan(400);
  });

  it('sends typed failure rates, and keeps one that is refused in its field', async () => {
    const page = await open();
    const field = page.locator('.rate input').first();
    await field.click();
    await page.keyboard.type('often');
    await page.getByRole('button', { name: 'Add to Design' }).click();
    await expect
      .poll(() => lastSent(page))
      .toMatchObject({ type: 'addRates', rates: { 0: { kind: 'node', mtbf: 'often', mttr: '' } } });
    await send(page, { type: 'ratesRefused', refusals: [{ kind: 'node', field: 'mtbf', message: 'Type a time.' }] });
    await page.getByText('Type a time.').waitFor();
    expect(
      await field.evaluate((input) => input instanceof HTMLInputElement && [input.value, input.ariaInvalid]),
    ).toEqual(['often', 'true']);
  });
});
