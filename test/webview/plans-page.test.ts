import { mkdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runToEnd } from '../../src/util/slices';
import type { FromPlanPage, PlanResult, PlanValues, ToPlanPage } from '../../src/protocol/planning';
import { CapacityPlanner } from '../../src/server/features/capacity';
import { MaintenancePlanner } from '../../src/server/features/maintenance';
import { designOf } from '../support/design';
import { hasBrowser, launch, type Browser, type Page } from './harness/browser.mjs';
import { serve } from './harness/serve.mjs';
import { allThemes, obstacles } from './obstacles';

const pictures = fileURLToPath(new URL('../../out/panel/', import.meta.url));
const design = designOf(readFileSync(new URL('../../examples/three-node-lab.hacluster', import.meta.url), 'utf8'));

const [capacity, maintenance] = [new CapacityPlanner(design), new MaintenancePlanner(design)];

type View = 'capacity' | 'maintenance';

/** What the server answers for values. */
function answersTo(view: View, values: PlanValues): readonly PlanResult[] {
  if (view === 'maintenance') return [runToEnd(maintenance.view(values))];
  return [
    runToEnd(capacity.more(values)),
    runToEnd(capacity.replaced(values)),
    runToEnd(capacity.hosts(values)),
  ].filter((one) => one !== undefined);
}

/** The planning pages in a browser, with this test for the extension. */
describe.skipIf(!hasBrowser)('the planning pages in a browser (needs scripts/workbench)', () => {
  let browser: Browser;
  let served: Awaited<ReturnType<typeof serve>>;

  beforeAll(async () => {
    [browser, served] = await Promise.all([launch(), serve('webview/planning/main.ts')]);
    mkdirSync(pictures, { recursive: true });
  }, 60_000);
  afterAll(async () => {
    await browser.close();
    await served.close();
  });

  const send = (page: Page, message: ToPlanPage): Promise<void> =>
    page.evaluate((one) => {
      window.postMessage(one, '*');
    }, message);
  const lastSent = async (page: Page): Promise<FromPlanPage | undefined> => {
    const sent: readonly unknown[] = await page.evaluate(() => window.sent);
    return sent.at(-1) as FromPlanPage | undefined;
  };
  const answer = async (page: Page, values: PlanValues, view: View = 'capacity'): Promise<void> => {
    await send(page, { type: 'working', values });
    for (const one of answersTo(view, values)) await send(page, { type: 'answer', answer: one });
    await send(page, { type: 'done' });
  };
  const open = async (theme = 'light', width = 1400, view: View = 'capacity'): Promise<Page> => {
    const page = await browser.newPage({ viewport: { width, height: 900 }, reducedMotion: 'reduce' });
    await page.goto(`${served.address}/?theme=${theme}&view=${view}`);
    await page.waitForFunction(() => window.sent.length > 0);
    await answer(page, {}, view);
    await page.getByText(view === 'capacity' ? 'How many nodes are needed?' : 'all others move live.').waitFor();
    return page;
  };

  it.each(allThemes)('answers in words that everybody can read, in the %s theme', async (theme) => {
    const page = await open(theme);
    await page.getByText('6 more VMs', { exact: true }).waitFor();
    await page
      .getByText(/After the loss of LAB-02, BUILD-01 would need/)
      .first()
      .waitFor();
    await page.screenshot({ path: `${pictures}capacity-${theme}.png` });
    await expect.poll(() => obstacles(page)).toEqual([]);
    expect(await page.evaluate(() => window.violations)).toEqual([]);
    await page.close();
  });

  it.each<readonly [View, number]>([
    ['capacity', 540],
    ['capacity', 800],
    ['capacity', 2200],
    ['maintenance', 540],
    ['maintenance', 2200],
  ])('fits %s into a window of %i px', async (view, width) => {
    const page = await open('light', width, view);
    await page.screenshot({ path: `${pictures}${view}-${String(width)}.png` });
    const tooWide = await page.locator('main').evaluate((main) => main.scrollWidth - main.clientWidth);
    expect(tooWide).toBe(0);
    await page.close();
  });

  it('sends each value that is changed in place, and keeps it for a restart', async () => {
    const page = await open();
    await page.locator('.amount input[type=number]').first().focus();
    await page.keyboard.press('Control+A');
    await page.keyboard.type('16');
    await expect.poll(() => lastSent(page)).toEqual({ type: 'change', values: { vmMemory: 16 } });
    await page.getByRole('button', { name: '0', exact: true }).click();
    const values = { vmMemory: 16, failures: 0 };
    await expect.poll(() => lastSent(page)).toEqual({ type: 'change', values });
    expect(await page.evaluate(() => sessionStorage.getItem('kept'))).toContain(JSON.stringify(values));
    await answer(page, values);
    await page.getByText(/The design runs while no node fails/).waitFor();
    await page.close();
  });

  it('explains the number that is selected', async () => {
    const page = await open();
    const reason = page.locator('.question:nth-child(2) .why');
    const reasons = new Set<string | null>();
    for (const name of [/^As it is/, /^One more node/]) {
      await page.getByRole('button', { name }).click();
      reasons.add(await reason.evaluate(({ textContent }) => textContent));
    }
    expect(reasons.size).toBe(2);
    await page.close();
  });

  it.each<readonly [View, string, string, RegExp]>([
    ['capacity', '.figure', '.reason', /GB for VMs, of which .* are in use/],
    ['maintenance', '.asked summary', '.asked[open] p', /^Live migrations over a network of /],
  ])('says why of each figure on the page %s', async (view, figures, reasons, expected) => {
    const page = await open('light', 1400, view);
    const count = await page.locator(figures).evaluateAll((all) => {
      for (const figure of all) (figure as HTMLElement).click();
      return all.length;
    });
    const textsOf = (): Promise<readonly string[]> =>
      page.locator(reasons).evaluateAll((all) => all.map(({ textContent }) => textContent));
    await expect.poll(async () => (await textsOf()).length).toBe(count);
    expect((await textsOf())[0]).toMatch(expected);
    await page.close();
  });

  it('shows the first hosts of a long plan, and all on request', async () => {
    const page = await open('light', 1400, 'maintenance');
    const plan = answersTo('maintenance', {})[0];
    if (plan?.part !== 'maintenance') throw new Error('There is no plan.');
    const steps = Array.from({ length: 64 }, (_, index) =>
      plan.steps.map((step) => ({ ...step, host: `HV-${String(index)}` })),
    );
    await send(page, { type: 'answer', answer: { ...plan, steps: steps.flatMap((one) => one.slice(0, 1)) } });
    await expect.poll(() => page.locator('.step').count()).toBe(12);
    await page.getByRole('button', { name: 'Show all 64 nodes' }).first().click();
    await expect.poll(() => page.locator('.step').count()).toBe(64);
    await page.close();
  });

  it.each(allThemes)('shows the maintenance of all hosts in the %s theme', async (theme) => {
    const page = await open(theme, 1400, 'maintenance');
    await page.getByText(/All 3 nodes are updated by 23:/).waitFor();
    await page.screenshot({ path: `${pictures}maintenance-${theme}.png` });
    await expect.poll(() => obstacles(page)).toEqual([]);
    expect(await page.evaluate(() => window.violations)).toEqual([]);
    await page.close();
  });

  it('changes the order of the hosts, and leaves one out', async () => {
    const page = await open('light', 1400, 'maintenance');
    const names = (): Promise<readonly string[]> =>
      page.locator('.step h3').evaluateAll((all) => all.map(({ textContent }) => textContent));
    const [first = '', second = '', third = ''] = await names();
    await page.getByRole('button', { name: `Update ${first} later` }).click();
    const order = [second, first, third];
    await expect.poll(() => lastSent(page)).toEqual({ type: 'change', values: { order } });
    await answer(page, { order }, 'maintenance');
    await expect.poll(names).toEqual(order);
    await page.getByRole('button', { name: `Leave out ${third}` }).click();
    await answer(page, { order: order.slice(0, 2) }, 'maintenance');
    await page.getByRole('button', { name: 'Plan all nodes' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'change', values: { order } });
    await page.getByRole('button', { name: 'Step Through' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'act', action: 'stepThroughPlan' });
    await page.close();
  });

  it('shows how far a long calculation has come, and stops it', async () => {
    const page = await open('light', 500, 'maintenance');
    await send(page, { type: 'working', values: {} });
    await send(page, { type: 'progress', done: 12, total: 64 });
    expect(await page.locator('progress').evaluate((bar) => bar.getAttribute('value'))).toBe('12');
    const cut = await page.locator('h1').evaluate((title) => title.scrollWidth - title.clientWidth);
    expect(cut).toBe(0);
    await page.getByRole('button', { name: 'Stop' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'stop' });
    await send(page, { type: 'stopped' });
    await page.getByRole('button', { name: 'Calculate' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'again' });
    await page.close();
  });

  it('steps through the maintenance of one host, and raises a low priority', async () => {
    const page = await open('light', 1400, 'maintenance');
    await page.getByRole('button', { name: 'Simulate the maintenance of LAB-02' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'act', action: 'stepThroughPlan', host: 'LAB-02' });
    await page.getByRole('button', { name: 'Raise to Medium Priority' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'act', action: 'raisePriority' });
    await page.close();
  });

  it('says why nothing can be planned', async () => {
    const page = await open();
    await send(page, { type: 'refused', message: 'The design has errors.' });
    await page.getByText('The design has errors.').waitFor();
    await page.close();
  });
});
