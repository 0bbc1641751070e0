import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { FromPlanPage, PlanResult, PlanValues, ToPlanPage } from '../../src/protocol/planning';
import { CapacityPlanner } from '../../src/server/features/capacity';
import { runToEnd } from '../../src/util/slices';
import { designOf } from '../support/design';
import { hasBrowser, type Page } from './harness/browser.mjs';
import { allThemes, accessibilityProblems } from './accessibility';
import { overflowOf, screenshots, usePlanningPage } from './planning-tab';

const design = designOf(readFileSync(new URL('../../examples/three-node-lab.hacluster', import.meta.url), 'utf8'));

const planner = new CapacityPlanner(design);

/** Returns the answers of the server for some values. */
function answersTo(values: PlanValues): readonly PlanResult[] {
  return [runToEnd(planner.more(values)), runToEnd(planner.replaced(values)), runToEnd(planner.hosts(values))].filter(
    (one) => one !== undefined,
  );
}

describe.skipIf(!hasBrowser)('the capacity page in a browser (needs scripts/workbench)', () => {
  const { blank, send, lastSent } = usePlanningPage<ToPlanPage, FromPlanPage>('capacity');
  const answer = async (page: Page, values: PlanValues): Promise<void> => {
    await send(page, { type: 'working', values });
    for (const one of answersTo(values)) await send(page, { type: 'answer', answer: one });
    await send(page, { type: 'done' });
  };
  const open = async (theme?: string, width?: number): Promise<Page> => {
    const page = await blank(theme, width);
    await answer(page, {});
    await page.getByText('What is needed?').waitFor();
    return page;
  };

  it.each([540, 800, 2200])('fits into a window of %i px', async (width) => {
    const page = await open('light', width);
    await page.screenshot({ path: `${screenshots}capacity-${width}.png` });
    expect(await overflowOf(page)).toBe(0);
  });

  it.each(allThemes)('is accessible in the %s theme', async (theme) => {
    const page = await open(theme);
    await page.getByText('6 more VMs', { exact: true }).first().waitFor();
    await page
      .getByText(/After the loss of LAB-02, BUILD-01 would need/)
      .first()
      .waitFor();
    await page.screenshot({ path: `${screenshots}capacity-${theme}.png` });
    await expect.poll(() => accessibilityProblems(page)).toEqual([]);
  });

  it('sends each value that is changed', async () => {
    const page = await open();
    await page.locator('[aria-label="How many more VMs fit?"] input[type=number]').focus();
    await page.keyboard.press('Control+A');
    await page.keyboard.type('16');
    await expect.poll(() => lastSent(page)).toEqual({ type: 'change', values: { vmMemory: 16 } });
    await page.getByRole('button', { name: '0', exact: true }).click();
    await page.locator('input[placeholder="0"]').focus();
    await page.keyboard.type('20');
    const values = { vmMemory: 16, failures: 0, growth: 20 };
    await expect.poll(() => lastSent(page)).toEqual({ type: 'change', values });
    await answer(page, values);
    await page
      .getByText(/With 20% growth, you need/)
      .first()
      .waitFor();
  });

  it('explains the number that is selected', async () => {
    const page = await open();
    const reason = page.locator('[aria-label="What if a node is replaced?"] .why');
    const reasons = new Set<string | null>();
    for (const name of [/^As it is/, /^One more node/]) {
      await page.getByRole('button', { name }).click();
      reasons.add(await reason.evaluate(({ textContent }) => textContent));
    }
    expect(reasons.size).toBe(2);
  });

  it('explains each figure that is selected', async () => {
    const page = await open();
    const count = await page.locator('.figure').evaluateAll((all) => {
      for (const figure of all) (figure as HTMLElement).click();
      return all.length;
    });
    const textsOf = (): Promise<readonly string[]> =>
      page.locator('.reason').evaluateAll((all) => all.map(({ textContent }) => textContent));
    await expect.poll(async () => (await textsOf()).length).toBe(count);
    expect((await textsOf()).join()).toMatch(/GB for VMs, of which .* are in use/);
  });
});
