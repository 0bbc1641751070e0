import { describe, expect, it } from 'vitest';
import {
  moveResultLetter,
  moveDetails,
  moveRowsInSlices,
  emptyMoveTable,
  verdictOnMoves,
} from '../../src/presentation/moves';
import type { FromMovesPage, MoveTable, ToMovesPage } from '../../src/protocol/moves';
import { describeUnverified, initialMovesState, verdictAt } from '../../webview/moves/state';
import { cellAfter, type CellAt } from '../../webview/shared/Grid';
import { headOf, machineGroup } from '../simulation/support';
import { clusterOf } from '../support/design';
import { hasBrowser, type Page } from './harness/browser.mjs';
import { accessibilityProblems } from './accessibility';
import { overflowOf, usePlanningPage } from './planning-tab';
import { screenshot } from './screenshot';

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
const table = emptyMoveTable(cluster, 1);
const tried = [...moveRowsInSlices(cluster)].map((one) => ({
  ...one,
  type: 'tried' as const,
  id: 1,
  state: 'working' as const,
}));
const last = tried.at(-1);
if (!last) throw new Error('Nothing was tried.');
const judged = { ...last.progress, verdict: verdictOnMoves(cluster, last.progress) };
const done: ToMovesPage = { ...last, progress: judged, first: table.rows.length, rows: [], state: 'done' };

/** A table of the maximum size, and its cells. */
function large(): { readonly table: MoveTable; readonly cells: ToMovesPage } {
  const [count, width] = [8000, 64];
  const wide = Array.from({ length: width }, (_, index) => `HV-${String(index + 1).padStart(2, '0')}`);
  const rows = Array.from({ length: count }, (_, index) => ({
    group: `VM-${index + 1}`,
    size: '4 GB',
    detail: '4 GB',
  }));
  const letters = (row: number): string => {
    const cells: string[] = wide.map((_, column) => (column === row % width ? 'b' : 'a'));
    if (row % 1000 === 999) cells[63] = 'd';
    return cells.join('');
  };
  const verdict = {
    state: 'failed',
    title: '8 of 8,000 roles do not start on every possible owner',
    detail: '',
  } as const;
  const progress = { done: 504_000, total: 504_000, run: 10_012, failed: 8, failedRows: 8, verdict };
  return {
    table: { ...table, nodes: wide, rows },
    cells: { type: 'tried', id: 1, first: 0, rows: rows.map((_, row) => letters(row)), progress, state: 'done' },
  };
}

describe('the note on moves that were not verified', () => {
  const progress = { done: 1, total: 1, run: 1, failed: 0, failedRows: 0 };
  it.each([
    ['missing if all were verified', 'starts', 0, ''],
    ['about nodes that may not own a role', 'barred', 0, 'Not verified: nodes that are not possible owners.'],
    [
      'about roles in which nothing runs',
      'starts',
      1,
      'Not verified: 1 role without a virtual machine that should run.',
    ],
  ] as const)('is %s', (_, cell, idle, words) => {
    const rows = [`${moveResultLetter('here')}${moveResultLetter(cell)}`];
    const note = describeUnverified({
      ...initialMovesState,
      progress,
      rows,
      table: { ...table, nodes: ['A', 'B'], idle },
    });
    expect(note).toBe(words);
  });
});

describe('the next failure', () => {
  const [fails, starts] = [moveResultLetter('memory'), moveResultLetter('starts')];
  const shown = { ...initialMovesState, table: { ...table, nodes: ['A', 'B'] } };
  const modifiers = { ctrl: false, shift: false };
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
    expect(cellAfter(cells, 'f', modifiers)).toEqual(cell(to));
  });
});

describe.skipIf(!hasBrowser)('the page of moves in a browser (needs scripts/workbench)', () => {
  const { blank, send, lastSent } = usePlanningPage<ToMovesPage, FromMovesPage>('moves');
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
    await page.locator(`#move-${row}-${column}`).click();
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
  it.each(looks)('explains its signs, and names the result of each cell, in the %s theme', async (theme) => {
    const page = await open(theme);
    expect(await page.locator('.move-legend li').allInnerTexts()).toEqual([
      'starts',
      'is here',
      'not allowed',
      'does not start: no memory',
    ]);
    for (const words of ['starts', 'is here', 'no memory', 'not allowed']) {
      await page.locator(`td [aria-label="${words}"]`).first().waitFor();
    }
    await select(page, 2, 3);
    await page.getByRole('button', { name: 'Step Through' }).waitFor();
    await screenshot(page, `moves-${theme}`);
    await expect.poll(() => accessibilityProblems(page)).toEqual([]);
  });

  it('fits half a small window', async () => {
    const page = await open('dark', 540);
    await select(page, 2, 1);
    await screenshot(page, 'moves-narrow');
    expect(await overflowOf(page)).toBe(0);
  });

  it('shows 16 nodes in 540 px, with names of 24 characters', async () => {
    const page = await blank('light', 540);
    const names = Array.from({ length: 16 }, (_, index) => `CAMPUS-NORTH-HYPERV-00${index + 10}`);
    const rows = names.map((group) => ({ group, size: '128 GB', detail: '128 GB' }));
    await send(page, { type: 'table', table: { ...table, nodes: names, rows } });
    await page.locator('#move-0-15').waitFor();
    const overflowing = page.locator('.grid-scroll, .grid th, .grid th > *');
    await expect
      .poll(() =>
        overflowing.evaluateAll((all) => all.filter((element) => element.scrollWidth > element.clientWidth).length),
      )
      .toBe(0);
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
    expect(places).toEqual(['move-0-0', 'move-1-0', 'move-1-1', 'move-1-5', 'move-0-0', failing[0], failing.at(-1)]);
    await page.keyboard.press('Enter');
    const [, row, column] = /move-(\d+)-(\d+)/.exec(failing.at(-1) ?? '') ?? [];
    await expect.poll(() => lastSent(page)).toEqual({ type: 'simulate', row: Number(row), column: Number(column) });
  });

  it('links to the declaration, and steps through a move on a double click unless the role is already there', async () => {
    const page = await open();
    await select(page, 2, 3);
    await page.getByRole('button', { name: 'role VM03, line 42' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'place', uri: 'file:///moves.hacluster', line: 41 });
    await page.locator('#move-2-3').dblclick();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'simulate', row: 2, column: 3 });
    await page.locator('td.here').first().dblclick();
    await expect.poll(async () => (await lastSent(page))?.type).toBe('details');
  });

  it('filters the rows by failure and by name', async () => {
    const page = await open();
    const rows = page.locator('tbody th[scope="row"]');
    const failing = await page.locator('tr:has(td.fails)').count();
    expect(failing).toBeLessThan(await rows.count());
    await page.getByRole('button', { name: /^With a failure/ }).click();
    await expect.poll(() => rows.count()).toBe(failing);
    await page.locator('.filter-field').click();
    await page.keyboard.type('nothing like it');
    await page.getByText('No match for “nothing like it”.').waitFor();
    await page.getByRole('button', { name: 'Show All' }).click();
    await expect.poll(() => rows.count()).toBe(table.rows.length);
  });

  it('shows its progress, the moves that were not simulated, and that it was stopped', async () => {
    const page = await blank('light', 1200);
    await send(page, { type: 'table', table });
    const [first] = tried;
    if (!first) throw new Error('Nothing was tried.');
    const progress = { done: 20, total: 68, run: 12, failed: 0, failedRows: 0 };
    await send(page, { ...first, rows: [], progress });
    await page.getByText('20 of 68 moves verified.').waitFor();
    await page.locator('td [aria-label="not verified yet"]').first().waitFor();
    await page.getByRole('button', { name: 'Stop the verification' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'stop' });
    await send(page, { ...first, rows: [], progress, state: 'stopped' });
    await page.getByText('20 of 68 moves verified.').waitFor();
    await send(page, { type: 'outdated', isOutdated: true });
    await page.getByText('The design has changed since this verification.').waitFor();
    await page.getByRole('button', { name: 'Verify Again' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'again' });
  });

  it('lists the errors to fix before the moves can be verified', async () => {
    const page = await blank('light', 900);
    const place = { uri: 'file:///moves.hacluster', line: 6 };
    await send(page, { type: 'refused', problems: [{ message: 'No node is named Nobody.', place }] });
    await page.getByRole('button', { name: 'line 7' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'place', ...place });
    await expect.poll(() => accessibilityProblems(page)).toEqual([]);
  });

  it('draws only the visible cells of 8,000 roles on 64 nodes, with their heads', async () => {
    const page = await blank('dark', 1200);
    const { table: whole, cells } = large();
    await send(page, { type: 'table', table: whole });
    await send(page, cells);
    await page.locator('td.starts').first().waitFor();
    await page.locator('table.grid').focus();
    await page.keyboard.press('Control+End');
    await page.keyboard.press('Control+End');
    await page.locator('#move-7999-63').waitFor();
    await expect.poll(() => page.locator('td[role], td[id]').count()).toBeLessThan(1500);
    await page.locator('thead th:has-text("HV-64")').waitFor();
    await page.locator('tbody th:has-text("VM-8000")').waitFor();
    await screenshot(page, 'moves-large');
  });
});
