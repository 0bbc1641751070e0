import { mkdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { letterOf, moveDetails, rowsInTurn, tableOf } from '../../src/presentation/moves';
import type { FromMovesPage, MoveTable, ToMovesPage } from '../../src/protocol/moves';
import { coverageOf, nothingShown, verdictAt } from '../../webview/moves/state';
import { cellAfter, type CellAt } from '../../webview/shared/Grid';
import { headOf, machineGroup } from '../simulation/support';
import { clusterOf } from '../support/design';
import { hasBrowser, launch, type Browser, type Page } from './harness/browser.mjs';
import { serve } from './harness/serve.mjs';
import { obstacles } from './obstacles';

const pictures = fileURLToPath(new URL('../../out/panel/', import.meta.url));

const sizes = ['4GB', '8GB', '14GB', '2GB', '12GB'];
const nodes = 6;
const cluster = clusterOf(
  [
    headOf({ nodes, version: '2022' }),
    ...Array.from({ length: 14 }, (_, index) =>
      machineGroup({
        name: `VM${String(index + 1).padStart(2, '0')}`,
        group: `owner = HV-0${(index % nodes) + 1}`,
        memory: sizes[index % sizes.length] ?? '4GB',
        ...(index % 5 === 3 && { machine: 'possible_owners = [HV-01, HV-02, HV-03, HV-04, HV-05]' }),
      }),
    ),
    machineGroup({ name: 'Idle', group: 'owner = HV-01  state = offline' }),
  ].join('\n'),
);
const table = tableOf(cluster, 1);
const tried = [...rowsInTurn(cluster)].map((one) => ({
  ...one,
  type: 'tried' as const,
  id: 1,
  state: 'working' as const,
}));
const last = tried.at(-1);
if (!last) throw new Error('Nothing was tried.');
const done: ToMovesPage = { ...last, first: table.rows.length, rows: [], state: 'done' };

/** A table of the maximum size, and its cells. */
function large(): { readonly table: MoveTable; readonly cells: ToMovesPage } {
  const [count, width] = [8000, 64];
  const wide = Array.from({ length: width }, (_, index) => `HV-${String(index + 1).padStart(2, '0')}`);
  const rows = Array.from({ length: count }, (_, index) => ({ group: `VM-${index + 1}`, detail: '4 GB' }));
  const letters = (row: number): string => {
    const cells: string[] = wide.map((_, column) => (column === row % width ? 'b' : 'a'));
    if (row % 1000 === 999) cells[63] = 'd';
    return cells.join('');
  };
  const progress = { done: 504_000, total: 504_000, run: 10_012, failed: 8, failedRows: 8 };
  return {
    table: { ...table, nodes: wide, rows },
    cells: { type: 'tried', id: 1, first: 0, rows: rows.map((_, row) => letters(row)), progress, state: 'done' },
  };
}

describe('what the foot says was not tried', () => {
  const progress = { done: 1, total: 1, run: 1, failed: 0, failedRows: 0 };
  it.each([
    ['nothing, where all was', 'starts', 0, undefined],
    ['nodes that may not own a group', 'barred', 0, 'Not verified: nodes that are not possible owners.'],
    ['groups in which nothing runs', 'starts', 1, 'Not verified: 1 group without a virtual machine that should run.'],
  ] as const)('is %s', (_, cell, idle, words) => {
    const rows = [`${letterOf('here')}${letterOf(cell)}`];
    const said = coverageOf({ ...nothingShown, progress, rows, table: { ...table, nodes: ['A', 'B'], idle } });
    expect(said).toEqual(['1 move was simulated.', ...(words === undefined ? [] : [words])]);
  });
});

describe('the next failure', () => {
  const [fails, starts] = [letterOf('memory'), letterOf('starts')];
  const shown = { ...nothingShown, table: { ...table, nodes: ['A', 'B'] } };
  const held = { ctrl: false, shift: false };
  it.each([
    ['the first cell, where none is selected', [`${fails}${starts}`, `${starts}${fails}`], undefined, [0, 0]],
    ['one further on', [`${starts}${starts}`, `${starts}${fails}`], undefined, [1, 1]],
    ['the one after what is selected', [`${fails}${starts}`, `${starts}${fails}`], [0, 0], [1, 1]],
    ['the first one again after the last', [`${fails}${starts}`, `${starts}${fails}`], [1, 1], [0, 0]],
    ['none where all start', [`${starts}${starts}`, `${starts}${starts}`], undefined, undefined],
  ] as const)('is %s', (_, rows, from, to) => {
    const cell = (at: readonly [number, number] | undefined) => at && { row: at[0], column: at[1] };
    const isFailure = (at: CellAt): boolean => verdictAt({ ...shown, rows }, at)?.tone === 'fails';
    const cells = { rows: [0, 1], columns: 2, selected: cell(from), isFailure };
    expect(cellAfter(cells, 'f', held)).toEqual(cell(to));
  });
});

/** Opens the page of moves in a browser. This test takes the role of the extension. */
describe.skipIf(!hasBrowser)('the page of moves in a browser (needs scripts/workbench)', () => {
  let browser: Browser;
  let served: Awaited<ReturnType<typeof serve>>;

  beforeAll(async () => {
    [browser, served] = await Promise.all([launch(), serve('webview/moves/main.ts')]);
    mkdirSync(pictures, { recursive: true });
  }, 60_000);
  afterAll(async () => {
    await browser.close();
    await served.close();
  });

  const send = (page: Page, message: ToMovesPage): Promise<void> =>
    page.evaluate((one) => {
      window.postMessage(one, '*');
    }, message);
  const sentBy = async (page: Page): Promise<readonly FromMovesPage[]> => {
    const sent: readonly unknown[] = await page.evaluate(() => window.sent);
    return sent as readonly FromMovesPage[];
  };
  const blank = async (theme: string, width: number): Promise<Page> => {
    const page = await browser.newPage({ viewport: { width, height: 640 }, reducedMotion: 'reduce' });
    await page.goto(`${served.address}/?theme=${theme}`);
    await page.waitForFunction(() => window.sent.length > 0);
    return page;
  };
  const open = async (theme = 'light', width = 1200): Promise<Page> => {
    const page = await blank(theme, width);
    await send(page, { type: 'table', table });
    for (const message of tried) await send(page, message);
    await send(page, done);
    await page.locator('td.fails').first().waitFor();
    return page;
  };
  /** Selects a cell and sends its details, as the server would. */
  const select = async (page: Page, row: number, column: number): Promise<void> => {
    await page.locator(`#cell-${row}-${column}`).click();
    const [group, node] = [
      cluster.groups.get(table.rows[row]?.group.toLowerCase() ?? ''),
      cluster.nodes.get(table.nodes[column]?.toLowerCase() ?? ''),
    ];
    if (!group || !node) throw new Error('There is no such cell.');
    const lineOf = (): { uri: string; line: number } => ({ uri: 'file:///moves.hacluster', line: 41 });
    const details = moveDetails(cluster, { group, node, isHere: false }, lineOf);
    await send(page, { type: 'details', row, column, details });
    await page.getByText(details.title, { exact: true }).waitFor();
  };

  const looks = ['light', 'dark', 'high-contrast', 'high-contrast-light'] as const;
  it.each(looks)('describes the result of each cell in words, in the %s theme', async (theme) => {
    const page = await open(theme);
    for (const words of ['starts', 'is here', 'no memory', 'not allowed']) {
      await page.getByText(words, { exact: true }).first().waitFor();
    }
    await select(page, 2, 3);
    await page.getByText('Step through this move').waitFor();
    await page.screenshot({ path: `${pictures}moves-${theme}.png` });
    await expect.poll(() => obstacles(page)).toEqual([]);
    expect(await page.evaluate(() => window.violations)).toEqual([]);
    await page.close();
  });

  it('fits half a small window', async () => {
    const page = await open('dark', 560);
    await select(page, 2, 1);
    await page.screenshot({ path: `${pictures}moves-narrow.png` });
    await page.close();
  });

  it('goes by keys from cell to cell, to the next failure, and into the simulation of a move', async () => {
    const page = await open();
    await page.locator('table.grid').focus();
    const at = (): Promise<string | null> => page.locator('table.grid').getAttribute('aria-activedescendant');
    const places: (string | null)[] = [];
    for (const key of ['ArrowDown', 'ArrowDown', 'ArrowRight', 'End', 'Control+Home', 'f', 'Shift+F']) {
      await page.keyboard.press(key);
      places.push(await at());
    }
    const failing = await page.locator('td.fails').evaluateAll((cells) => cells.map(({ id }) => id));
    expect(places).toEqual(['cell-0-0', 'cell-1-0', 'cell-1-1', 'cell-1-5', 'cell-0-0', failing[0], failing.at(-1)]);
    await page.keyboard.press('Enter');
    const [, row, column] = /cell-(\d+)-(\d+)/.exec(failing.at(-1) ?? '') ?? [];
    await expect
      .poll(async () => (await sentBy(page)).at(-1))
      .toEqual({ type: 'simulate', row: Number(row), column: Number(column) });
    await page.close();
  });

  it('leads to the declaration, steps through on a double click, and never from where nothing is tried', async () => {
    const page = await open();
    await select(page, 2, 3);
    await page.getByRole('button', { name: 'group VM03, line 42' }).click();
    await expect
      .poll(async () => (await sentBy(page)).at(-1))
      .toEqual({ type: 'place', uri: 'file:///moves.hacluster', line: 41 });
    await page.locator('#cell-2-3').dblclick();
    await expect.poll(async () => (await sentBy(page)).at(-1)).toEqual({ type: 'simulate', row: 2, column: 3 });
    await page.locator('td.here').first().dblclick();
    await expect.poll(async () => (await sentBy(page)).at(-1)?.type).toBe('details');
    await page.close();
  });

  it('shows the rows with a failure alone, and those of a name', async () => {
    const page = await open();
    const rows = page.locator('tbody th[scope="row"]');
    const failing = await page.locator('tr:has(td.fails)').count();
    expect(failing).toBeLessThan(await rows.count());
    await page.getByRole('button', { name: /^With a failure/ }).click();
    await expect.poll(() => rows.count()).toBe(failing);
    await page.locator('.filter-field').click();
    await page.keyboard.type('nothing like it');
    await page.getByText('No match for “nothing like it”.').waitFor();
    await page.getByRole('button', { name: 'Show all' }).click();
    await expect.poll(() => rows.count()).toBe(table.rows.length);
    await page.close();
  });

  it('says how far it has come, what was not run, and that it was stopped', async () => {
    const page = await blank('light', 1200);
    await send(page, { type: 'table', table });
    const [first] = tried;
    if (!first) throw new Error('Nothing was tried.');
    const progress = { done: 20, total: 68, run: 12, failed: 0, failedRows: 0 };
    await send(page, { ...first, rows: [], progress });
    await page.getByText('Verifying moves: 20 of 68.').waitFor();
    await page.getByText('not verified yet').first().waitFor();
    await page.getByText('12 moves were simulated; 8 more are equivalent to one of these.').waitFor();
    await page.getByRole('button', { name: 'Stop the verification' }).click();
    await expect.poll(async () => (await sentBy(page)).at(-1)).toEqual({ type: 'stop' });
    await send(page, { ...first, rows: [], progress, state: 'stopped' });
    await page.getByText('Stopped after 20 of 68 moves. All of them succeed.').waitFor();
    await send(page, { type: 'outdated' });
    await page.getByText('The design has changed since these moves were verified.').waitFor();
    await page.getByRole('button', { name: 'Verify again' }).last().click();
    await expect.poll(async () => (await sentBy(page)).at(-1)).toEqual({ type: 'again' });
    await page.close();
  });

  it('lists the errors to fix before the moves can be verified', async () => {
    const page = await blank('light', 900);
    const place = { uri: 'file:///moves.hacluster', line: 6 };
    await send(page, { type: 'refused', problems: [{ message: 'No node is named Nobody.', place }] });
    await page.getByRole('button', { name: 'line 7' }).click();
    await expect.poll(async () => (await sentBy(page)).at(-1)).toEqual({ type: 'place', ...place });
    await expect.poll(() => obstacles(page)).toEqual([]);
    await page.close();
  });

  it('draws of 8,000 groups on 64 nodes what can be seen, and keeps its heads', async () => {
    const page = await blank('dark', 1200);
    const { table: whole, cells } = large();
    await send(page, { type: 'table', table: whole });
    await send(page, cells);
    await page.locator('td.starts').first().waitFor();
    await page.locator('table.grid').focus();
    await page.keyboard.press('Control+End');
    await page.keyboard.press('Control+End');
    await page.locator('#cell-7999-63').waitFor();
    await expect.poll(() => page.locator('td[role], td[id]').count()).toBeLessThan(800);
    await page.locator('thead th:has-text("HV-64")').waitFor();
    await page.locator('tbody th:has-text("VM-8000")').waitFor();
    await page.screenshot({ path: `${pictures}moves-large.png` });
    await page.close();
  });
});
