import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { FromPlanPage, PlanResult, PlanValues, ToPlanPage } from '../../src/protocol/planning';
import { MaintenancePlanner } from '../../src/server/features/maintenance';
import { runToEnd } from '../../src/util/slices';
import { designOf } from '../support/design';
import { hasBrowser, type Page } from './harness/browser.mjs';
import { allThemes, accessibilityProblems } from './accessibility';
import { overflowOf, usePlanningPage } from './planning-tab';
import { screenshot } from './screenshot';

const design = designOf(readFileSync(new URL('../../examples/three-node-lab.hacluster', import.meta.url), 'utf8'));

const planner = new MaintenancePlanner(design);

/** Returns the answers of the server for some values. */
function answersTo(values: PlanValues): readonly PlanResult[] {
  return [runToEnd(planner.view(values))];
}

describe.skipIf(!hasBrowser)('the maintenance page in a browser (needs scripts/workbench)', () => {
  const { blank, send, lastSent } = usePlanningPage<ToPlanPage, FromPlanPage>('maintenance');
  const answer = async (page: Page, values: PlanValues): Promise<void> => {
    await send(page, { type: 'working', values });
    for (const one of answersTo(values)) await send(page, { type: 'answer', answer: one });
    await send(page, { type: 'done' });
  };
  const open = async (theme?: string, width?: number): Promise<Page> => {
    const page = await blank(theme, width);
    await answer(page, {});
    await page.getByText('Steps and their order').click();
    await page.getByText('Why roles are interrupted').click();
    return page;
  };

  it.each([540, 800, 2200])('fits into a window of %i px', async (width) => {
    const page = await open('light', width);
    await screenshot(page, `maintenance-${width}`);
    expect(await overflowOf(page)).toBe(0);
  });

  it.each([
    ['spinbutton', '0', 'Type a number from 0.1 to 10,080.'],
    ['spinbutton', '', 'Type a number from 0.1 to 10,080.'],
    ['textbox', '25:00', 'Enter the start as hours and minutes, such as 20:30.'],
  ])('refuses the %s “%s” at its field, and saves no checklist', async (role, text, message) => {
    const page = await open();
    await page.locator(`.assumptions >> role=${role}`).fill(text);
    await page.keyboard.press('Enter');
    await page.getByText(/^Save Checklist/).click();
    expect(await page.locator('.assumptions [role=alert]').allInnerTexts()).toEqual([message]);
    await screenshot(page, 'maintenance-refused');
    expect(await lastSent(page)).toEqual({ type: 'ready' });
  });

  it('draws each interruption of a role within the maintenance of its node', async () => {
    const page = await open();
    expect(await page.locator('.interrupted-role').allTextContents()).toEqual(['BUILD-01 twice 6 min 53 s']);
    const leftsOf = (selector: string): Promise<readonly number[]> =>
      page.locator(selector).evaluateAll((bars) => bars.map((bar) => Math.round(bar.getBoundingClientRect().left)));
    expect(await leftsOf('.plan-row .interruption')).toEqual(
      await leftsOf('.plan-row:has-text("LAB-02") :is(.draining, .returning)'),
    );
  });

  it('shows the first nodes of a long plan, and all on request', async () => {
    const page = await open();
    const plan = answersTo({})[0];
    if (plan?.part !== 'maintenance') throw new Error('There is no plan.');
    const steps = Array.from({ length: 64 }, (_, index) =>
      plan.steps.map((step) => ({ ...step, host: `HV-${String(index)}` })),
    );
    await send(page, { type: 'answer', answer: { ...plan, steps: steps.flatMap((one) => one.slice(0, 1)) } });
    await expect.poll(() => page.locator('.step').count()).toBe(16);
    await page.getByRole('button', { name: 'Show All 64 Nodes' }).first().click();
    await expect.poll(() => page.locator('.step').count()).toBe(64);
  });

  it.each(allThemes)('shows the maintenance of all nodes in the %s theme', async (theme) => {
    const page = await open(theme);
    await page.getByText(/All 3 nodes are updated by 23:/).waitFor();
    await screenshot(page, `maintenance-${theme}`);
    await expect.poll(() => accessibilityProblems(page)).toEqual([]);
  });

  it('changes the order of the nodes, and leaves one out', async () => {
    const page = await open();
    const names = (): Promise<readonly string[]> =>
      page.locator('.step h3').evaluateAll((all) => all.map(({ textContent }) => textContent));
    const [first = '', second = '', third = ''] = await names();
    await page.getByRole('button', { name: `Update ${first} later` }).click();
    const order = [second, first, third];
    await expect.poll(() => lastSent(page)).toEqual({ type: 'act', action: 'setOrder', texts: order });
    await answer(page, { order });
    await expect.poll(names).toEqual(order);
    await page.getByRole('button', { name: `Leave out ${third}` }).click();
    await answer(page, { order: order.slice(0, 2) });
    await page.getByRole('button', { name: 'Plan All Nodes' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'change', values: {} });
    await page.getByRole('button', { name: 'Step Through' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'act', action: 'stepThroughPlan' });
  });

  it('shows the progress of a long calculation, and stops it', async () => {
    const page = await open();
    await send(page, { type: 'working', values: {} });
    await send(page, { type: 'progress', done: 12, total: 64 });
    await expect.poll(() => page.locator('progress').getAttribute('value')).toBe('12');
    await page.getByRole('button', { name: 'Stop' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'stop' });
    await send(page, { type: 'stopped' });
    await page.getByText('these answers may be outdated').waitFor();
    await page.getByRole('button', { name: 'Repeat the calculation' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'again' });
  });

  it('steps through the maintenance of one node, and raises a low priority', async () => {
    const page = await open();
    await page.getByRole('button', { name: 'Simulate the maintenance of LAB-02' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'act', action: 'stepThroughPlan', host: 'LAB-02' });
    await page.getByRole('button', { name: 'Raise to Medium Priority' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'act', action: 'raisePriority' });
  });

  it('says why nothing can be planned', async () => {
    const page = await open();
    await send(page, { type: 'refused', message: 'The design has errors.' });
    await page.getByText('The design has errors.').waitFor();
  });
});
