import { describe, expect, it } from 'vitest';
import type { Diagram, Shape } from '../../src/diagram/diagram';
import { element } from '../../src/diagram/paint/tree';
import { sum } from '../../src/util/arrays';
import { scrollDistance } from '../../webview/diagram/scroll-targets';
import { racks } from '../diagram/cabled-designs';
import { clusterWith } from '../diagram/designs';
import { hasBrowser, type Page } from './harness/browser.mjs';
import { exampleText, lastOf, send, usePanels } from './panel-page';

const lab = exampleText('three-node-lab');

const shape = (id: string): string => `[data-id="${id}"]`;
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Waits until the upper and the lower edge of an element are on the screen, and nothing covers them. */
async function expectInView(page: Page, selector: string): Promise<void> {
  const isInView = (one: Element): boolean => {
    const { x, width, top, bottom } = one.getBoundingClientRect();
    return [top + 5, bottom - 5].every((y) => one.contains(document.elementFromPoint(x + width / 2, y)));
  };
  await expect.poll(() => page.locator(selector).evaluate(isInView), { message: selector }).toBe(true);
}

/** For frames, whose edges other shapes cover. */
const isWithinScroller = (page: Page, selector: string): Promise<boolean> =>
  page.locator(selector).evaluate((frame) => {
    const { top, bottom } = frame.getBoundingClientRect();
    const view = frame.closest('.scroller')?.getBoundingClientRect();
    return view !== undefined && top >= view.top && bottom <= view.bottom;
  });

const scrollToEnd = (page: Page) => page.locator('main .scroller').evaluate((one) => one.scrollTo(0, one.scrollHeight));

/** A diagram that is wider and higher than the panel. Its cards move down when something is selected. */
function largeDiagram(diagram: Diagram, { search = '', step = 0 }): Diagram {
  const shift = diagram.selected === undefined ? 0 : 700;
  const card = (id: string, of: string, x: number, y: number, more?: Partial<Shape>): Shape => ({
    ...{ id, element: of, kind: 'disk', name: id, accessibleName: id, x, y, width: 120, height: 40 },
    ...{
      state: undefined,
      findings: undefined,
      toggle: undefined,
      moveTargets: undefined,
      canForce: false,
      canRepair: false,
    },
    isMatch: search !== '' && of.includes(search),
    ...more,
  });
  const shapes = [
    card('node', 'node:LAB-01', 16, 8),
    card('member', 'application:Shop', 16, 440 + shift, { isReference: true }),
    card('tag', 'disk:CSV1', 20, 460 + shift, { isReference: true, width: 30, height: 16 }),
    card('application', 'application:Shop', 16, 1500 + shift),
    card('its member', 'resource:WEB-01', 16, 1540 + shift),
    card('volume', 'disk:CSV1', 1000, 2200 + shift, { accessibleName: `volume at step ${step}` }),
  ];
  const groups = shapes.map(({ id, x, y, width, height }) =>
    element('g', { 'data-id': id }, [element('rect', { x, y, width, height })], id),
  );
  return {
    ...diagram,
    width: 1200,
    height: 3600,
    headerHeight: 56,
    shapes,
    drawing: { ...diagram.drawing, children: groups },
  };
}

describe('the distance to scroll in a view from 0 to 100', () => {
  it.each([
    ['', 0],
    ['10..30', 0],
    ['150..170', 70],
    ['-50..-30', -50],
    ['200..500', 150],
    ['10..30 200..220 230..250', 150],
    ['10..30 200..220', 0],
  ])('to "%s" is %d', (text, distance) => {
    const extents = [...text.matchAll(/(\S+)\.\.(\S+)/g)].map(([, from, to]) => [Number(from), Number(to)] as const);
    expect(scrollDistance(extents, [0, 100])).toBe(distance);
  });
});

describe.skipIf(!hasBrowser)('zoom and scrolling (needs scripts/workbench)', () => {
  const open = usePanels();
  const large = { view: 'dependencies', size: [460, 600], replace: largeDiagram } as const;
  const faults = ['0s fail node LAB-02'];
  const laidOut = (page: Page, width: number) =>
    page.locator(`.drawing svg[viewBox^="0 0 ${width} "]`).last().waitFor();

  it.each([
    [-100, 400],
    [100, 1600],
  ])('Ctrl+wheel by %d ends at a layout of %d px, in which roles can be dragged', async (distance, width) => {
    const page = await open(lab, { size: [800, 1200] });
    await page.locator('.drawing').hover();
    await page.keyboard.down('Control');
    for (let notch = 0; notch < 7; notch += 1) await page.mouse.wheel(0, distance);
    await page.keyboard.up('Control');
    await laidOut(page, width);
    expect((await page.locator('.drawing').boundingBox())?.width).toBe(800);
    await page.locator(shape('resource:WEB-01')).hover();
    await page.mouse.down();
    await page.locator(shape('node:LAB-03')).hover({ position: { x: 40, y: 10 } });
    await page.mouse.up();
    expect(await lastOf(page, 'drop')).toMatchObject({ id: 'resource:WEB-01', node: 'LAB-03' });
  });

  it.each([{}, { faults }])('the menu zooms, and leads back, with %j', async (settings) => {
    const page = await open(lab, settings);
    for (const [label, width] of Object.entries({ 'Zoom Out': 600, 'Reset Zoom (now 90 %)': 540, 'Zoom In': 490 })) {
      await button(page, 'More actions').click();
      await page.getByText(label).click();
      await laidOut(page, width);
    }
  });

  it.each([
    ['tag', 'tag'],
    ['member', 'member'],
    ['volume', 'volume'],
  ])('a click on "%s" shows "%s" above the details', async (clicked, shown) => {
    const page = await open(lab, large);
    await page.locator(shape(clicked)).click();
    await page.locator('.selection .actions').first().waitFor();
    await expectInView(page, shape(shown));
  });

  it('a selection in the text and a search go to the element itself, not to a reference', async () => {
    const page = await open(lab, large);
    await send(page, { type: 'selected', id: 'application:Shop' });
    await expectInView(page, shape('application'));
    await page.keyboard.press('Control+f');
    await page.locator('.search input').fill('CSV1');
    await expectInView(page, shape('volume'));
    await page.keyboard.press('Enter');
    await page.locator(`${shape('volume')}[aria-current]`).waitFor();
    await expectInView(page, shape('volume'));
  });

  it('the arrow keys reach tags, and the header stays on the screen without covering them', async () => {
    const page = await open(lab, large);
    await page.locator(shape('application')).focus();
    await page.keyboard.press('ArrowLeft');
    await expectInView(page, `${shape('tag')}:focus`);
    await expectInView(page, shape('node'));
  });

  it('a wide diagram scrolls sideways, and the texts stay', async () => {
    const page = await open(lab, { ...large, faults });
    await page.mouse.move(200, 300);
    await page.mouse.wheel(400, 0);
    await expect.poll(async () => (await page.locator('.drawing').boundingBox())?.x).toBe(-400);
    for (const part of ['.stepper', '.below-diagram']) expect((await page.locator(part).boundingBox())?.x).toBe(0);
  });

  it.each([460, 1000])('in %d px, a step shows its change, the headline and the phases', async (width) => {
    const page = await open(lab, { ...large, size: [width, 600], faults });
    await page.locator(shape('node')).click();
    await page.locator('.selection').waitFor();
    await button(page, 'Next').click();
    for (const part of [shape('volume'), '.headline', '.phases']) await expectInView(page, part);
    await scrollToEnd(page);
    await expectInView(page, '.phases');
  });

  const sixVolumes = clusterWith({ nodes: 4, machines: 36, volumes: 6 });
  const lateVolume = ['0s fail disk CSV1', '1s fail disk CSV6', '1m repair disk CSV6'];
  const scrollTop = (page: Page) => page.locator('main .scroller').evaluate((view) => view.scrollTop);

  it.each([
    ['overview', 'storage:SAN'],
    ['dependencies', 'disk:CSV6'],
    ['storage', 'disk:CSV6'],
  ] as const)('in %s, the failure of a volume shows %s, and leaves the focus', async (view, id) => {
    const page = await open(sixVolumes, { view, size: [540, 600], faults: lateVolume });
    await button(page, 'Next').click();
    await page.locator('.headline:has-text("CSV6 fails")').waitFor();
    await expect.poll(() => isWithinScroller(page, shape(id))).toBe(true);
    expect(await button(page, 'Next').evaluate((next) => next.matches(':focus'))).toBe(true);
  });

  it('a diagram that the user has scrolled stays there until the next step', async () => {
    const page = await open(sixVolumes, { view: 'storage', size: [540, 600], faults: lateVolume });
    const forStep = await scrollTop(page);
    await scrollToEnd(page);
    await page.locator('.scroller[data-scrolled]').waitFor();
    const chosen = await scrollTop(page);
    expect(chosen).toBeGreaterThan(forStep);
    await page.setViewportSize({ width: 560, height: 560 });
    await laidOut(page, 560);
    expect(await scrollTop(page)).toBe(chosen);
  });

  it.each([
    [780, true],
    [380, false],
  ])('in a panel of %d px, the nodes of Network stay on the screen: %s', async (height, stays) => {
    const page = await open(racks(4, 4), { view: 'network', size: [540, height], faults: ['0s fail node HV16'] });
    await expectInView(page, shape('node:HV16'));
    const top = async () => (await page.locator(shape('node:HV16')).boundingBox())?.y;
    const before = await top();
    await page.locator('main .scroller').evaluate((view) => view.scrollBy(0, 150));
    expect(await scrollTop(page)).toBeGreaterThanOrEqual(150);
    expect((await top()) === before).toBe(stays);
  });

  it.each([540, 1000])('in %d px, the phases without space are counted, and can be reached', async (width) => {
    const twice = ['0s fail node LAB-02', '1h repair node LAB-02', '2h fail node LAB-03', '3h repair node LAB-03'];
    const page = await open(lab, { size: [width, 780], faults: twice });
    const counts = async () => (await page.locator('.more-phases').allInnerTexts()).map(Number);
    const [later = 0] = await counts();
    await button(page, `${later} later phases`).click();
    await page.getByRole('button', { name: /^\d+ earlier phases$/ }).waitFor();
    expect(sum(await counts())).toBe(later);
  });
});
