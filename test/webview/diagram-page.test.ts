import { describe, expect, it } from 'vitest';
import type { GreenState } from '../../src/protocol/pages';
import { shapeAfterKey } from '../../webview/diagram/navigation';
import { wrongCable } from '../diagram/cabled-designs';
import { twelveApplications } from '../diagram/twelve-applications';
import { hasBrowser, type Page } from './harness/browser.mjs';
import { allThemes, accessibilityProblems } from './accessibility';
import { exampleText, lastOf, send, unreadable, usePanels } from './panel-page';

const lab = exampleText('three-node-lab');

const crowded = `${lab}\n${Array.from(
  { length: 12 },
  (_, index) => `group "APP-${index}" {
  owner = LAB-01
  virtual_machine "APP-${index}" { memory = 1GB  vhd "C:\\ClusterStorage\\Volume1\\${index}.vhdx" { } }
}`,
).join('\n')}\n`;

const shape = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const focused = (page: Page) => page.evaluate(() => document.activeElement?.getAttribute('data-id'));

describe('the keys of a diagram', () => {
  const box = (id: string, x: number, y: number) => ({ id, x, y, width: 100, height: 30 });
  const shapes = [box('a', 0, 0), box('a1', 0, 40), box('b', 120, 0), box('b1', 120, 40), box('below', 0, 100)];
  it.each([
    ['a', 'ArrowDown', 'a1'],
    ['b', 'ArrowDown', 'b1'],
    ['b1', 'ArrowDown', 'below'],
    ['below', 'ArrowUp', 'a1'],
    ['a1', 'ArrowRight', 'b'],
    ['a', 'ArrowLeft', undefined],
    ['a', 'End', 'below'],
    ['a', 'x', undefined],
  ])('lead from %s with %s to %s', (from, key, to) => {
    const start = shapes.find(({ id }) => id === from);
    expect(start && shapeAfterKey(shapes, start, key)?.id).toBe(to);
  });
});

describe.skipIf(!hasBrowser)('the page of a design (needs scripts/workbench)', () => {
  const open = usePanels();

  it.each(allThemes)('is accessible in every view in the %s theme', async (theme) => {
    const page = await open(`${lab}network Clients { role = client }\n`, { theme });
    await page.locator('.finding').first().waitFor();
    await page.locator('.single-faults li').first().waitFor();
    for (const view of ['Overview', 'Dependencies', 'Storage']) {
      await button(page, view).click();
      await page.locator(`.drawing[aria-label*="${view}" i]`).waitFor();
      expect(await accessibilityProblems(page)).toEqual([]);
    }
  });

  it.each(allThemes)('shows a wrong cable accessibly in a narrow panel in the %s theme', async (theme) => {
    const page = await open(wrongCable, { view: 'network', theme, size: [460, 600] });
    await button(page, 'Fail LAN1').first().click();
    expect(await lastOf(page, 'fail')).toEqual({ type: 'fail', id: 'switch:LAN1' });
    expect(await accessibilityProblems(page)).toEqual([]);
    expect(await unreadable(page)).toEqual([]);
  });

  it('has the failure of a node in view in a window of 1280 x 720', async () => {
    const page = await open(lab, { size: [460, 620] });
    const row = page.locator('.single-faults li:has-text("LAB-03")');
    await row.waitFor();
    expect(await row.evaluateAll(([item]) => item?.getBoundingClientRect().bottom)).toBeLessThan(620);
  });

  it('keeps the old verdict until there is a new one, which is not green before its open questions', async () => {
    const page = await open(lab);
    const rows = page.locator('.single-faults .rows:not(.outdated) li');
    await rows.first().waitFor();
    const faults = { verdict: null, rows: [], notes: [], assumptions: [] };
    const row = {
      label: 'A',
      faults: [],
      outcome: 'staysDown',
      mark: 'red',
      text: '',
      needsAdministrator: false,
      detail: '',
      action: '',
    } as const;
    const verdict = { state: 'online' as GreenState, title: 'Old', detail: '' };
    await send(page, { type: 'singleFaults', revision: 0, faults: { ...faults, verdict } });
    await send(page, { type: 'partialFaults', revision: 1, rows: [row] });
    await page.getByText('simulating…').waitFor();
    await page.locator('.design-verdict.outdated:has-text("Old")').waitFor();
    expect(await rows.count()).toBe(0);
    await send(page, { type: 'partialFaults', revision: 1, verdict, rows: [row] });
    await page.getByText('still checking for open questions…').waitFor();
    expect(await rows.count()).toBe(1);
    expect(await page.locator('.design-verdict .icon.present').count()).toBe(0);
    await send(page, { type: 'singleFaults', revision: 1, faults: { ...faults, verdict } });
    await page.locator('.design-verdict .icon.present').waitFor();
  });

  it.each([460, 540, 1100])('fits into %d px', async (width) => {
    const page = await open(exampleText('sql-and-file-server'), { size: [width, 600] });
    await page.locator('.single-faults li').first().waitFor();
    expect(await unreadable(page)).toEqual([]);
  });

  it('says what happens if an element fails, and starts its simulation', async () => {
    const page = await open(lab);
    await button(page, /^Array.*stay down/).click();
    expect(await lastOf(page, 'simulate')).toEqual({ type: 'simulate', action: '0s fail storage Array' });
    expect(await page.locator('.design-verdict h1').allInnerTexts()).toEqual([
      expect.stringMatching(/^Survives any one node, but not/),
    ]);
  });

  it('has one row for the failures without an outage, which the keyboard unfolds', async () => {
    const page = await open(lab);
    await button(page, /^2 others.*No outage/).focus();
    expect(await page.locator('.single-faults li:has-text("No outage")').count()).toBe(1);
    await page.keyboard.press('Enter');
    await button(page, /^Witness.*No outage/).click();
    expect(await lastOf(page, 'simulate')).toEqual({ type: 'simulate', action: '0s fail witness' });
  });

  it('marks what needs the selected element, and offers its failure', async () => {
    const page = await open(lab, { view: 'dependencies' });
    await shape(page, 'disk:CSV2').click();
    await page.locator('[data-id="resource:SQL-01"][aria-label*="stays down"]').waitFor();
    expect(await lastOf(page, 'select')).toEqual({ type: 'select', id: 'disk:CSV2' });
    await button(page, 'Step Through').click();
    expect(await lastOf(page, 'stepThrough')).toEqual({ type: 'stepThrough', actions: ['fail disk CSV2'] });
  });

  it('has all its tabs in the narrowest panel, also in a wide font', async () => {
    const page = await open(lab, { view: 'dependencies' });
    await page.setViewportSize({ width: 460, height: 600 });
    await page.evaluate(() => document.body.style.setProperty('--vscode-font-family', '"DejaVu Sans", Verdana'));
    await page.locator('.diagram-column[style*="460px"]').waitFor();
    await expect.poll(() => page.locator('.tabs > .in-menu').allTextContents()).toEqual([]);
  });

  it('is used with the keyboard alone', async () => {
    const page = await open(lab);
    expect(await page.locator('.drawing [tabindex="0"]').count()).toBe(1);
    await shape(page, 'node:LAB-02').focus();
    await page.keyboard.press('ArrowDown');
    expect(await focused(page)).toBe('resource:WEB-02');
    await page.keyboard.press('Enter');
    await page.locator('[data-id="resource:WEB-02"][aria-current="true"]').waitFor();
    await page.getByText('If WEB-02 crashes:').waitFor();
    expect(await focused(page)).toBe('resource:WEB-02');
    await page.keyboard.press('Control+Enter');
    expect(await lastOf(page, 'reveal')).toEqual({ type: 'reveal', id: 'resource:WEB-02' });
    await page.keyboard.press('Escape');
    await expect.poll(() => page.locator('.selection').count()).toBe(0);
  });

  it('selects the shape of an element that was selected elsewhere', async () => {
    const page = await open(lab);
    await send(page, { type: 'selected', id: 'group:WEB-02' });
    await page.locator('[data-id="resource:WEB-02"][aria-current="true"]').waitFor();
    expect(await lastOf(page, 'select')).toBeUndefined();
  });

  it('gives a shape the context menu of its element', async () => {
    const page = await open(lab);
    expect(JSON.parse((await shape(page, 'node:LAB-02').getAttribute('data-vscode-context')) ?? '')).toEqual({
      uri: 'file:///design.hacluster',
      element: 'node:LAB-02',
      haclusterMenu: expect.stringMatching(/^fail drain .* goToText more$/) as string,
      preventDefaultContextMenuItems: true,
    });
  });

  it.each([
    ['node:LAB-03', 'Make LAB-03 the owner', { type: 'drop', id: 'resource:WEB-01', node: 'LAB-03' }],
    ['node:LAB-02', 'LAB-02 is not a possible owner', undefined],
    ['storage:Array', 'Drop it on another node', undefined],
  ])('a role that is dragged to %s says "%s"', async (target, hint, message) => {
    const page = await open(lab.replace('virtual_machine "WEB-01" {', '$& possible_owners = [LAB-01, LAB-03]'));
    // The verdict arrives later, and can move the diagram under the pointer.
    await page.locator('.single-faults li').first().waitFor();
    await shape(page, 'resource:WEB-01').hover();
    await page.mouse.down();
    await shape(page, target).hover({ position: { x: 40, y: 14 } });
    await page.getByText(hint).waitFor();
    await page.mouse.up();
    await expect.poll(() => page.locator('.drag').count()).toBe(0);
    expect(await lastOf(page, 'drop')).toEqual(message);
  });

  it('unfolds a merged card for a search, and for a click', async () => {
    const page = await open(crowded);
    expect(await shape(page, 'resource:APP-7').count()).toBe(0);
    await page.keyboard.press('Control+f');
    await page.locator('.search input:focus').waitFor();
    await page.keyboard.type('app-7');
    await page.getByText('1 match').waitFor();
    await shape(page, 'resource:APP-7').waitFor();
    await page.keyboard.press('Escape');
    await expect.poll(() => shape(page, 'resource:APP-7').count()).toBe(0);
    await button(page, /^13 VMs/).click();
    await shape(page, 'resource:APP-7').waitFor();
  });

  it('offers the fix of a finding', async () => {
    const page = await open(lab.replace('owner    = LAB-02', 'owner    = LAB-2'));
    await button(page, /Change to LAB-0/)
      .first()
      .click();
    expect(await lastOf(page, 'fix')).toMatchObject({
      uri: 'file:///design.hacluster',
      range: { start: { character: 13 } },
    });
  });

  it.each(['overview', 'storage'] as const)(
    'has the errors as the headline of %s, with a link to the first',
    async (view) => {
      const page = await open(`group Lost { owner = N7 }\n${lab}`, { view });
      await page.locator('h1:has-text("The design has 1 error")').waitFor();
      await button(page, 'Line 1').click();
      expect(await lastOf(page, 'place')).toMatchObject({ line: 0 });
    },
  );

  it('keeps the verdict as the headline if the only error is a lack of memory', async () => {
    const page = await open(`${lab}\ngroup Huge { owner = LAB-01  virtual_machine Huge { memory = 900GB } }`);
    await page.locator('.finding:has-text("error:")').first().waitFor();
    await page.locator('.design-verdict h1:has-text("Huge does not run")').waitFor();
  });

  it('has one card with one fix for all alternatives that nothing keeps apart', async () => {
    const page = await open(twelveApplications, { view: 'dependencies' });
    await button(page, 'Put 5 sets of alternatives into anti-affinity classes').waitFor();
    expect(await page.locator('.finding:has-text("Nothing keeps")').count()).toBe(1);
  });

  it('keeps the diagram in its place while a line cannot be read', async () => {
    const page = await open(lab);
    await page.locator('.single-faults li').first().waitFor();
    const before = await shape(page, 'node:LAB-01').boundingBox();
    await send(page, { type: 'unreadable', line: 26, message: 'Expected a value.' });
    await button(page, 'Line 27').click();
    expect(await shape(page, 'node:LAB-01').boundingBox()).toEqual(before);
    expect(await lastOf(page, 'place')).toMatchObject({ line: 26 });
  });

  it('shows names as text', async () => {
    const name = '<img src=x onerror=alert(1)>';
    const page = await open(lab.replace('node "LAB-01"', `node "${name}" { memory = 64GB }\nnode "LAB-01"`));
    await shape(page, `node:${name}`).click({ position: { x: 20, y: 20 } });
    await page.getByText(`If ${name} fails:`).waitFor();
    expect(await page.locator('img').count()).toBe(0);
  });

  it('offers a new design if there is nothing to draw', async () => {
    const page = await open('');
    await button(page, 'New Design…').click();
    expect(await lastOf(page, 'command')).toEqual({ type: 'command', command: 'newDesign' });
  });
});
