import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { rightCables } from '../diagram/cabled-designs';
import { clusterOf } from '../support/design';
import { salesDesign } from '../support/result';
import { hasBrowser, type Page } from './harness/browser.mjs';
import { allThemes, accessibilityProblems } from './accessibility';
import { exampleText, lastOf, send, unreadable, usePanels } from './panel-page';

const lab = exampleText('three-node-lab');
const failover = ['0s fail node LAB-02'];

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const textsOf = (page: Page, selector: string) => page.locator(selector).allInnerTexts();
const stepOf = (page: Page) => page.locator('.headline').getAttribute('data-step');
const isResult = async (page: Page) => (await page.locator('.result').count()) > 0;
const positionOf = async (page: Page) => [
  await stepOf(page),
  await page.locator('.headline').getAttribute('data-time'),
];

/** Goes to the next phase; false at the end. */
async function next(page: Page): Promise<boolean> {
  if (await isResult(page)) return false;
  const before = await positionOf(page);
  await button(page, 'Next').click();
  await expect.poll(() => positionOf(page)).not.toEqual(before);
  return true;
}

/** Returns the nodes, and the roles that are not online, that cannot be seen without scrolling. Other roles are in nodes. */
function outOfView(page: Page): Promise<readonly (string | null)[]> {
  return page.locator('.drawing [data-id]').evaluateAll((all) =>
    all
      .filter((shape) => {
        const id = shape.getAttribute('data-id') ?? '';
        const isAffected =
          !/^(disk|storage|witness|network|cluster|site)/.test(id) &&
          !['online', null].includes(shape.getAttribute('data-state'));
        return (id.startsWith('node:') || isAffected) && shape.getBoundingClientRect().bottom > window.innerHeight;
      })
      .map((shape) => shape.getAttribute('data-id')),
  );
}

const smallExamples = readdirSync('examples')
  .filter((file) => file.endsWith('.hacluster'))
  .map((file) => file.replace('.hacluster', ''))
  .map((name) => [name, clusterOf(exampleText(name)).nodes.all.map((node) => node.name)] as const)
  .filter(([, nodes]) => nodes.length <= 4);

describe.skipIf(!hasBrowser)('the page of a simulation (needs scripts/workbench)', () => {
  const open = usePanels();

  it.each([
    ['dependencies', 7],
    ['storage', 4],
  ] as const)('steps through the start of a role in %s with %d stops, and back', async (view, count) => {
    const page = await open(exampleText('sql-and-file-server'), { view, faults: ['0s fail node SQL-NODE-01'] });
    const steps = [await stepOf(page)];
    while (await next(page)) {
      steps.push(await stepOf(page));
      expect(await page.locator('.headline.event').count()).toBe(0);
      const [, time_ms] = await positionOf(page);
      expect((await textsOf(page, '.stepper .current .when')).join()).toContain(`${Number(time_ms) / 1000}\u00A0s`);
    }
    expect(steps).toHaveLength(count);
    await button(page, 'Back').click();
    await expect.poll(() => stepOf(page)).toBe(steps.at(-2));
  });

  it('gives the first bar to the selected element', async () => {
    const page = await open(lab, { faults: failover });
    const first = async () => (await textsOf(page, '.timeline .name'))[0];
    expect(await first()).not.toBe('LAB-02');
    await send(page, { type: 'selected', id: 'node:LAB-02' });
    await expect.poll(first).toBe('LAB-02');
  });

  it('says how to recover from a lost site', async () => {
    const page = await open(salesDesign, { faults: ['0s fail site London'] });
    while (await next(page));
    await expect
      .poll(() => textsOf(page, '.headline h1'), { timeout: 20_000 })
      .toEqual(['Sales stays down until an administrator acts. Data may be lost']);
    expect(await textsOf(page, '.recovery summary b')).toEqual(['Force quorum on DR', 'Force AG to DR']);
    expect(await page.locator('.instructions:visible').count()).toBe(0);
    await page.locator('.recovery summary').first().click();
    await button(page, /The way back/).click();
    expect(await page.locator('.instructions:visible').count()).toBe(2);
    expect(await accessibilityProblems(page)).toEqual([]);
  });

  describe.each([
    [540, 780],
    [460, 600],
  ])('in %d × %d px', (width, height) => {
    it.each(smallExamples)('shows every node and affected role of %s in every phase', async (name, nodes) => {
      const faults = nodes.slice(0, 2).map((node, index) => `${index}h fail node "${node}"`);
      const page = await open(exampleText(name), { size: [width, height], faults });
      do {
        expect(await page.locator('[data-id^="node:"]').count()).toBe(nodes.length);
        // In the result, the downtime and the best remedy come first.
        if (!(await isResult(page))) expect(await outOfView(page)).toEqual([]);
        expect(await unreadable(page)).toEqual([]);
      } while (await next(page));
    });
  });

  it.each([540, 1100])('always shows the outage of the subject in %d px', async (width) => {
    const page = await open(exampleText('hyper-converged'), { size: [width, 600], faults: ['0s fail node HCI-2'] });
    do {
      const lane = await page.locator('.timeline li:has-text("ERP database")').boundingBox();
      expect((lane?.y ?? NaN) + (lane?.height ?? NaN)).toBeLessThanOrEqual(600);
    } while (await next(page));
  });

  it('says nothing about remedies if none helps a green run', async () => {
    const page = await open(exampleText('sql-two-sites'), { faults: ['0s fail node DB1'] });
    await page.locator('.phases button').last().click();
    await page.locator('.downtime').waitFor();
    await expect.poll(() => page.locator('.remedies').count(), { timeout: 20_000 }).toBe(0);
  });

  it('keeps nodes and buttons in their places, and ends with the result', async () => {
    const page = await open(lab, { faults: failover });
    const places = () =>
      Promise.all([
        page.locator('[data-id="node:LAB-03"]').boundingBox(),
        button(page, 'Next').boundingBox(),
        page.locator('.stepper').boundingBox(),
      ]);
    const first = await places();
    const labels: string[] = [];
    do {
      labels.push(...(await textsOf(page, '.current .phase-label')));
      const moved = (await isResult(page)) ? 1 : 0;
      expect((await places()).slice(moved)).toEqual(first.slice(moved));
    } while (await next(page));
    expect(labels).toEqual(['Fails', 'Detected', 'Waits', 'Fails over', 'Available']);
    expect((await textsOf(page, '.outage')).join(', ')).toMatch(/^\d min[^,]*, \d min[^,]*$/);
    await button(page, 'boot_time (guessed)').click();
    expect(await lastOf(page, 'place')).toMatchObject({ type: 'place' });
  });

  it.each([
    ['green', lab, ['0s fail node LAB-03'], 4],
    ['green', lab, failover, 3],
    [
      'red',
      exampleText('node-in-reserve').replace('"RESERVE" { memory = 64GB', '"RESERVE" { memory = 32GB'),
      ['0s fail node WARD-1'],
      0,
    ],
  ])('begins a %s result with its parts and its best remedy', async (_, design, faults, parts) => {
    const page = await open(design, { faults, size: [460, 600] });
    while (!(await isResult(page))) await next(page);
    await page.locator('.remedies.best li').waitFor();
    expect(await page.locator('.downtime li').count()).toBe(parts);
    const topOf = async (selector: string) => (await page.locator(selector).boundingBox())?.y ?? NaN;
    expect(await topOf('.result-summary')).toBeGreaterThanOrEqual(await topOf('main > .scroller'));
    expect(await topOf('.remedies.best')).toBeLessThan(await topOf('.drawing'));
    expect(await topOf('.drawing')).toBeLessThan(await topOf('.stepper'));
    expect(await accessibilityProblems(page)).toEqual([]);
  });

  it.each([540, 1100])('opens the first decision of the failover in %d px', async (width) => {
    const page = await open(lab, { faults: failover, size: [width, 780] });
    await button(page, /^Fails over/).click();
    await page.locator('.candidates').waitFor();
    expect(await textsOf(page, '.candidates th')).toEqual(['LAB-01', 'LAB-03', 'LAB-02']);
    expect(await unreadable(page)).toEqual([]);
  });

  it('says how many votes a stopped cluster lacked, and shows no role as online', async () => {
    const page = await open(exampleText('two-nodes-2008'), { faults: ['0s fail node HostA', '2m fail witness'] });
    await button(page, /^Stops/).click();
    await page.getByText(/The cluster stopped: 1 of 3 votes, 2 needed/).waitFor();
    expect(
      await page.locator('.timeline [data-state="online"], [data-id^="resource:"][data-state="online"]').count(),
    ).toBe(0);
  });

  it('goes to a single event, and explains it', async () => {
    const page = await open(lab, { faults: failover });
    await button(page, /^Show All \d+ Events/).click();
    await page.locator('.filter-field').click();
    await page.keyboard.type('BUILD-01 fails over');
    await expect.poll(() => textsOf(page, '.events .text')).toEqual(['Role BUILD-01 fails over to LAB-01']);
    await page.locator('.events button').click();
    await page.getByText(/^Event \d+ of \d+, at 4\smin/).waitFor();
    await button(page, /^Causes and changes/).click();
    await button(page, 'LAB-02 loses power').click();
    await expect.poll(() => stepOf(page)).toBe('2');
  });

  it.each(allThemes)('estimates the ways from copies in the %s theme', async (theme) => {
    const page = await open(exampleText('small-business'), { theme, faults: ['0s fail storage Array'] });
    await page.locator('.phases button').last().click();
    await button(page, 'Save Runbook…').waitFor();
    expect(await textsOf(page, '.copy-estimate')).toHaveLength(2);
    expect(await accessibilityProblems(page)).toEqual([]);
    await button(page, 'Save Runbook…').click();
    expect(await lastOf(page, 'command')).toMatchObject({ command: 'saveRunbook' });
  });

  it('offers a marked remedy for an amber run without an outage', async () => {
    const withoutWitness = `cluster C { version = "2022" }
node A { memory = 64GB }
node B { memory = 64GB }
group Mail { owner = A  generic_service Store }`;
    const page = await open(withoutWitness, { faults: ['0s fail node B'] });
    while (await next(page));
    await page.locator('.remedies.best [aria-label=Success]').waitFor();
    expect(await textsOf(page, '.remedies.best b')).toEqual(['Use a file share witness on another server']);
  });

  it('only searches remedies on request if the run meets its RTO', async () => {
    const withTier = `cluster C { version = "2022"  quorum { witness = "account" } }
node A { memory = 64GB }
node B { memory = 64GB }
tier Gold { rto = 1h }
group V { owner = A  tier = Gold  virtual_machine V { memory = 1GB } }`;
    const page = await open(withTier, { faults: ['0s fail node A'] });
    while (await next(page));
    await button(page, 'What Would Shorten It?').waitFor();
    expect(await page.locator('.remedies').count()).toBe(0);
    await button(page, 'What Would Shorten It?').click();
    await page.locator('.remedies.best li').waitFor();
  });

  it('lists the only event of a run', async () => {
    const page = await open(rightCables, { faults: ['0s disconnect node H3 from storage Array'] });
    await button(page, 'Show the Event').click();
    await button(page, 'Hide the Event').waitFor();
  });

  it('plays the phases until it is paused', async () => {
    const page = await open(lab, { faults: failover });
    await button(page, 'More actions').click();
    await page.getByText('Play').click();
    await page.getByText('The heartbeats of LAB-02 are missed').waitFor();
    await button(page, 'Pause').click();
    await expect.poll(() => button(page, 'Pause').count()).toBe(0);
  });

  it.each(allThemes)('is accessible in the %s theme', async (theme) => {
    const page = await open(lab, { theme, faults: ['0s fail node LAB-03'] });
    await button(page, /^Change the actions/).click();
    await send(page, {
      type: 'refusedChange',
      change: { id: '0s fail node LAB-03', time: 'x', reason: 'Type a time.' },
    });
    await page.getByText('Type a time.').waitFor();
    await button(page, /events in this phase/).click();
    await page.locator('.events li').first().waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    await button(page, /^Fails over/).click();
    await page.locator('.candidates').waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.locator('.phases button').last().click();
    await button(page, 'Show Change').first().click();
    expect(await lastOf(page, 'showRemedy')).toMatchObject({ title: (await textsOf(page, '.remedies.best b'))[0] });
    expect(await accessibilityProblems(page)).toEqual([]);
  });
});
