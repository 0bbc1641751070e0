import { mkdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { failureEffects, planEffects } from '../../src/analysis/tolerance/effects';
import type { FaultKind } from '../../src/analysis/failures/fault-kinds';
import type { Cluster } from '../../src/model/cluster';
import type { FromTolerancePage, ToTolerancePage, ToleranceTable } from '../../src/protocol/tolerance';
import { toleranceDetails } from '../../src/presentation/tolerance/details';
import { toleranceTable } from '../../src/presentation/tolerance/table';
import type { ToleranceResults } from '../../src/presentation/tolerance/verdict';
import { headOf, machineGroup, nodeName } from '../simulation/support';
import { clusterOf } from '../support/design';
import { hasBrowser, launch, type Browser, type Page } from './harness/browser.mjs';
import { serve } from './harness/serve.mjs';
import { allThemes, obstacles } from './obstacles';

const pictures = fileURLToPath(new URL('../../out/panel/', import.meta.url));

const kinds: readonly FaultKind[] = ['node', 'storage', 'disk', 'witness'];

/** A cluster with `nodes` hosts of 32 GB, and a virtual machine for each size, one host after the other. */
function clusterWith(nodes: number, sizes: readonly number[]): Cluster {
  const groups = sizes.map((size, index) =>
    machineGroup({
      name: `VM${String(index + 1).padStart(2, '0')}`,
      group: `owner = ${nodeName((index % nodes) + 1)}`,
      memory: `${String(size)}GB`,
    }),
  );
  return clusterOf([headOf({ nodes, version: '2022' }), ...groups].join('\n'));
}

/** What the server knows when all failures of a kind of design are simulated. */
function resultsOf(cluster: Cluster): ToleranceResults {
  const request = { failures: 1, kinds };
  const plan = planEffects(cluster, request);
  const found = [...failureEffects(new FailureSimulator(cluster), request)].flatMap((one) => one.found ?? []);
  return {
    cluster,
    failures: 1,
    plan,
    found,
    done: plan.total,
    words: '',
    state: 'done',
    kinds: kinds.map((kind) => ({ kind, count: 1, isChosen: true })),
    downtimes: plan.services.slice(0, 4).map((subject, index) => ({
      subject,
      downtime_ms: 3_600_000 / (index + 1),
      contributions: plan.faults
        .slice(0, 1)
        .map((fault) => ({ faults: [fault], downtime_ms: 1_800_000, times: 0.5, needsAdministrator: false })),
    })),
  };
}

const results = resultsOf(clusterWith(3, [20, 20, 4, 2, 4]));
const { table, grouping } = toleranceTable(1, results);

/** A table that shares columns, as those of large designs do. */
const large = toleranceTable(
  1,
  resultsOf(
    clusterWith(
      4,
      Array.from({ length: 60 }, () => 1),
    ),
  ),
).table;

/** The page of *Verify Failure Tolerance…* in a browser, with this test for the extension. */
describe.skipIf(!hasBrowser)('the page of failure tolerance in a browser (needs scripts/workbench)', () => {
  let browser: Browser;
  let served: Awaited<ReturnType<typeof serve>>;

  beforeAll(async () => {
    [browser, served] = await Promise.all([launch(), serve('webview/tolerance/main.ts')]);
    mkdirSync(pictures, { recursive: true });
  }, 60_000);
  afterAll(async () => {
    await browser.close();
    await served.close();
  });

  const send = (page: Page, message: ToTolerancePage): Promise<void> =>
    page.evaluate((one) => {
      window.postMessage(one, '*');
    }, message);
  const lastSent = async (page: Page): Promise<FromTolerancePage | undefined> => {
    const sent: readonly unknown[] = await page.evaluate(() => window.sent);
    return sent.at(-1) as FromTolerancePage | undefined;
  };
  const open = async (shown: ToleranceTable = table, theme = 'light', width = 1400): Promise<Page> => {
    const page = await browser.newPage({ viewport: { width, height: 800 }, reducedMotion: 'reduce' });
    await page.goto(`${served.address}/?theme=${theme}`);
    await page.waitForFunction(() => window.sent.length > 0);
    await send(page, { type: 'table', table: shown });
    await page.getByText(shown.verdict.title).waitFor();
    return page;
  };
  /** Selects the first cell with a virtual machine that stays down, and answers as the server would. */
  const select = async (page: Page): Promise<{ readonly row: string; readonly column: string }> => {
    await page.locator('td.down, td.waits').first().click();
    await expect.poll(async () => (await lastSent(page))?.type).toBe('details');
    const asked = await lastSent(page);
    if (asked?.type !== 'details') throw new Error('No cell is selected.');
    const { row, column } = asked;
    const failure = results.found.find(({ faults }) => faults.join('+') === row);
    const machines = grouping.columns.find(([first]) => String(first) === column);
    const place = { uri: 'file:///c.hacluster', line: 4 };
    const details = failure && machines && toleranceDetails(results, failure, machines, () => place);
    if (!details) throw new Error('The cell has no details.');
    await send(page, { type: 'details', row, column, details });
    await page.getByText(details.title).waitFor();
    return { row, column };
  };

  it.each(allThemes)('can be read by everybody, in the %s theme', async (theme) => {
    const page = await open(table, theme);
    await select(page);
    await page.screenshot({ path: `${pictures}tolerance-${theme}.png` });
    await expect.poll(() => obstacles(page)).toEqual([]);
    expect(await page.evaluate(() => window.violations)).toEqual([]);
    await page.close();
  });

  it.each<readonly [string, number, ToleranceTable]>([
    ['small', 500, table],
    ['small', 800, table],
    ['small', 2200, table],
    ['large', 500, large],
    ['large', 2200, large],
  ])('fits a %s design into a window of %i px', async (name, width, shown) => {
    const page = await open(shown, 'light', width);
    await page.screenshot({ path: `${pictures}tolerance-${name}-${String(width)}.png` });
    const tooWide = await page.locator('main').evaluate((main) => main.scrollWidth - main.clientWidth);
    expect(tooWide).toBe(0);
    await page.close();
  });

  it('keeps the headings of the rows in view when the table is scrolled sideways', async () => {
    const page = await open(large, 'light', 320);
    const hidden = await page.locator('.grid .heading span').evaluateAll(
      (all) =>
        all.filter((heading) => {
          const scroller = heading.closest('table')?.parentElement;
          scroller?.scrollTo({ left: 1000 });
          return heading.getBoundingClientRect().left < (scroller?.getBoundingClientRect().left ?? 0);
        }).length,
    );
    expect(hidden).toBe(0);
    await page.close();
  });

  it('steps through a failure, and saves it as a scenario', async () => {
    const page = await open();
    const cell = await select(page);
    await page.getByRole('button', { name: 'Step through' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'simulate', ...cell });
    await page.getByRole('button', { name: 'Save as scenario' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'save', ...cell });
    await page.close();
  });

  it.each<readonly [string, string, FromTolerancePage]>([
    ['two failures at once', '2', { type: 'verify', failures: 2, kinds: [...kinds] }],
    ['other kinds', 'disk', { type: 'verify', failures: 1, kinds: ['node', 'storage', 'witness'] }],
    [
      'the same again',
      'Simulate the failures of the current design',
      { type: 'verify', failures: 1, kinds: [...kinds] },
    ],
  ])('verifies %s', async (_, name, message) => {
    const page = await open();
    await page.getByRole('button', { name, exact: true }).click();
    await expect.poll(() => lastSent(page)).toEqual(message);
    await page.close();
  });

  it('shows how far it has come, stops, and says when the design has changed', async () => {
    const page = await open({ ...table, isWorking: true, done: 3 });
    await page.locator('progress').waitFor();
    await page.getByRole('button', { name: 'Stop' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'stop' });
    await send(page, { type: 'outdated' });
    await page.getByText('The design has changed since this verification.').waitFor();
    await page.close();
  });
});
