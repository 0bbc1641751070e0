import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { FromPlanPage, PlanValues, ToPlanPage } from '../../src/protocol/planning';
import { MaintenancePlanner } from '../../src/server/features/maintenance';
import { runToEnd } from '../../src/util/slices';
import { designOf } from '../support/design';
import { applicationsOnThreeNodes, twoRooms } from '../support/planned-work';
import { hasBrowser, type Page } from './harness/browser.mjs';
import { allThemes, accessibilityProblems } from './accessibility';
import { overflowOf, usePlanningPage } from './planning-tab';
import { screenshot } from './screenshot';

const design = designOf(readFileSync(new URL('../../examples/three-node-lab.hacluster', import.meta.url), 'utf8'));

const planner = new MaintenancePlanner(design);

const rooms = new MaintenancePlanner(designOf(twoRooms));
const withApplications = new MaintenancePlanner(designOf(applicationsOnThreeNodes));
const north = { element: 'site:North', work_ms: 4 * 3_600_000 };

describe.skipIf(!hasBrowser)('the maintenance page in a browser (needs scripts/workbench)', () => {
  const { blank, send, lastSent } = usePlanningPage<ToPlanPage, FromPlanPage>('maintenance');
  const answer = async (page: Page, values: PlanValues, of = planner): Promise<void> => {
    await send(page, { type: 'working', values });
    await send(page, { type: 'answer', answer: runToEnd(of.view(values)) });
    await send(page, { type: 'done' });
  };
  const open = async (theme?: string, width?: number): Promise<Page> => {
    const page = await blank(theme, width);
    await answer(page, {});
    await page.locator('summary:has-text("Steps")').click();
    await page.getByText('Why roles are interrupted').click();
    return page;
  };

  it.each([540, 800, 2200])('fits into a window of %i px', async (width) => {
    const page = await open('light', width);
    await screenshot(page, `maintenance-${width}`);
    expect(await overflowOf(page)).toBe(0);
  });

  const type = async (page: Page, name: string, text: string): Promise<void> => {
    await page.getByRole('textbox', { name, exact: true }).fill(text);
    await page.keyboard.press('Enter');
  };

  it('refuses a start at its field, and saves no checklist', async () => {
    const page = await open();
    await type(page, 'Start', '25:00');
    await page.getByText(/^Save Checklist/).click();
    expect(await page.locator('.work-fields [role=alert]').allInnerTexts()).toEqual([
      'Enter the start as hours and minutes, such as 20:30.',
    ]);
    expect(await lastSent(page)).toEqual({ type: 'ready' });
  });

  it('lets the server read a time, and shows its refusal at the field', async () => {
    const page = await open();
    const typed = { type: 'act', action: 'setDuration', texts: ['4'] };
    await type(page, 'For', '4');
    await expect.poll(() => lastSent(page)).toEqual(typed);
    await send(page, { type: 'refusedText', text: '4', message: 'Add a unit, such as 4 s or 4 min.' });
    await page.getByText('Add a unit').waitFor();
    await page.getByText(/^Save Checklist/).click();
    await screenshot(page, 'maintenance-refused');
    expect(await lastSent(page)).toEqual(typed);
    await type(page, 'For', '4 h');
    await expect.poll(() => page.locator('.work-fields [role=alert]').count()).toBe(0);
  });

  it('chooses an element, follows a menu, and says if the element is gone', async () => {
    const page = await blank();
    const list = page.getByRole('combobox', { name: 'Out of service' });
    await answer(page, {}, rooms);
    await list.selectOption('switch SW1');
    await expect.poll(() => lastSent(page)).toEqual({ type: 'change', values: { element: 'switch:SW1' } });
    await send(page, { type: 'values', values: north });
    await expect.poll(() => list.inputValue()).toBe('site:North');
    await answer(page, north);
    await page.getByText('The design no longer has site North').waitFor();
    await screenshot(page, 'maintenance-fallback');
    expect(await list.inputValue()).toBe('');
    await page.getByRole('button', { name: 'Dismiss' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'change', values: { work_ms: north.work_ms } });
  });

  it.each(allThemes)('shows the work on a site in the %s theme', async (theme) => {
    const page = await blank(theme);
    await answer(page, north, rooms);
    await expect
      .poll(() => page.locator('.work-steps b').allInnerTexts())
      .toEqual([
        'Shut down NAS and DC1, then SW1, and turn off site North.',
        'Turn on site North: SW1, then NAS and DC1, then N1 and N2.',
      ]);
    await screenshot(page, `maintenance-site-${theme}`);
    await expect.poll(() => accessibilityProblems(page)).toEqual([]);
  });

  it.each(allThemes)(
    'opens an application to its roles, and copies the announcement, in the %s theme',
    async (theme) => {
      const page = await blank(theme);
      await answer(page, {}, withApplications);
      await page.getByRole('button', { name: 'CRM', exact: true }).click();
      await expect.poll(() => page.locator('.plan-row.inner b').allInnerTexts()).toEqual(['V1', 'V2']);
      await screenshot(page, `maintenance-applications-${theme}`);
      await expect.poll(() => accessibilityProblems(page)).toEqual([]);
      await page.getByRole('button', { name: 'Copy Announcement' }).click();
      await expect.poll(() => lastSent(page)).toEqual({ type: 'act', action: 'copyAnnouncement' });
    },
  );

  it('draws each interruption of a role within the maintenance of its node', async () => {
    const page = await open();
    expect(await page.locator('.plan-row:has(.interruption) b').allTextContents()).toEqual(['BUILD-01']);
    const leftsOf = (selector: string): Promise<readonly number[]> =>
      page.locator(selector).evaluateAll((bars) => bars.map((bar) => Math.round(bar.getBoundingClientRect().left)));
    expect(await leftsOf('.plan-row .interruption')).toEqual(await leftsOf('.plan-row:has-text("LAB-02") .moving'));
  });

  it('shows the first nodes of a long plan, and all on request', async () => {
    const page = await open();
    const plan = runToEnd(planner.view({}));
    const steps = Array.from({ length: 64 }, (_, index) =>
      plan.steps.map((step) => ({ ...step, host: `HV-${String(index)}` })),
    );
    await send(page, { type: 'answer', answer: { ...plan, steps: steps.flatMap((copies) => copies.slice(0, 1)) } });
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
