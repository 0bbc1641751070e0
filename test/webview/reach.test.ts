import { mkdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect, it } from 'vitest';
import { findRemedies } from '../../src/analysis/remedies/remedies';
import { roomAfter } from '../../src/analysis/room-after';
import { checkDesign } from '../../src/checks/check';
import { finished } from '../../src/model/slices';
import type { Moment } from '../../src/protocol/panel';
import { beforeAndAfter } from '../../src/server/pictures/compare';
import { resultOf } from '../../src/server/result/result';
import { savingRow } from '../../src/server/result/saving';
import { roomView, roomWay } from '../../src/server/room/words';
import { eventDetails } from '../../src/server/run-view/details';
import { eventPage } from '../../src/server/run-view/events';
import { fullHosts } from '../diagram/full-hosts';
import { pictureOf } from '../diagram/picture';
import { identity, ran } from '../server/run-view/support';
import { designOf } from '../support/design';
import { hasBrowser, type Page } from './harness/browser.mjs';
import { allThemes, obstacles } from './obstacles';
import { lastOf, send, show, stamp, usePanels } from './panel-page';

const pictures = fileURLToPath(new URL('../../out/panel/', import.meta.url));
const text = `${fullHosts}
scenario "HV-01 fails" {
  at 0s fail node "HV-01"
  expect ERP1 online within 5m
  expect WEB1 online within 5m
  at 30m repair node "HV-01"
}
`;
const design = designOf(text);
const { cluster } = design;
const { run, view } = ran(cluster, 'HV-01 fails');
const examined = { ...design, findings: checkDesign(design) };
const where = () => ({ uri: stamp.uri, line: 7 });

function momentAt(step: number): Moment {
  const event = run.events[step - 1];
  const said = { time_ms: event?.time_ms ?? 0, text: event?.text ?? 'Before the first event', changed: [] };
  return { run: identity.run, scenario: run.input.scenario, step, steps: run.events.length, ...said };
}

/** The step at which no node was found for ERP1. */
const decided = run.events.findIndex(({ kind, subject }) => kind === 'placement' && subject.name === 'ERP1') + 1;

/**
 * Checks the accessibility of a run, its result and the capacity after a failure, in a browser with the panel's content
 * security policy.
 */
describe.skipIf(!hasBrowser)('nobody is kept out (needs test/workbench)', () => {
  const panels = usePanels(text);
  const ofRun = { ...stamp, run: identity.run, step: decided };

  beforeAll(() => {
    mkdirSync(pictures, { recursive: true });
  });

  const openRun = async (theme: string, width = 1400): Promise<Page> => {
    const page = await panels.open('placement', theme, width, 1096);
    const moment = momentAt(decided);
    const picture = panels.picture('placement');
    await send(page, { type: 'moment', stamp: ofRun, moment });
    await send(page, { type: 'picture', stamp: ofRun, picture, moment });
    await send(page, { type: 'run', stamp: ofRun, run: view });
    const details = eventDetails(cluster, run, decided, { event: where, place: () => null });
    await send(page, { type: 'event', stamp: ofRun, details: { run: identity.run, ...details } });
    await send(page, { type: 'events', stamp: ofRun, page: { run: identity.run, ...eventPage(run, '', 0, 100) } });
    await page.locator('.events .now').waitFor();
    return page;
  };

  it.each(allThemes)(
    'from a run, its picture, time line, events and reasons, and from its result, in the %s theme',
    async (theme) => {
      const page = await openRun(theme);
      await page.locator('.time-scroll').focus();
      await page.keyboard.press('ArrowRight');
      await expect.poll(() => lastOf(page, 'goToStep')).toEqual({ type: 'goToStep', step: decided + 1 });
      await page.screenshot({ path: `${pictures}run-${theme}.png` });
      await expect.poll(() => obstacles(page)).toEqual([]);
      await page.getByRole('button', { name: 'Result', exact: true }).click();
      await send(page, { type: 'result', stamp: ofRun, result: resultOf(cluster, run, identity, where) });
      const found = finished(findRemedies(examined, run)).map(savingRow);
      await send(page, { type: 'savings', stamp: ofRun, run: identity.run, savings: found });
      await page.getByText('Move FILE1 to HV-02 before the failure').waitFor();
      await page.screenshot({ path: `${pictures}result-${theme}.png` });
      await expect.poll(() => obstacles(page)).toEqual([]);
      await page.close();
    },
  );

  it('from the result of a run, whose table becomes as narrow as its page', async () => {
    const page = await openRun('light');
    await page.getByRole('button', { name: 'Result', exact: true }).click();
    await send(page, { type: 'result', stamp: ofRun, result: resultOf(cluster, run, identity, where) });
    await page.locator('.outages .total').first().waitFor();
    await page.setViewportSize({ width: 500, height: 900 });
    const beyond = (): Promise<number> =>
      page.evaluate(() => {
        const table = document.querySelector('.outages');
        return (table?.getBoundingClientRect().right ?? Infinity) - window.innerWidth;
      });
    await expect.poll(beyond).toBeLessThanOrEqual(0);
    await page.screenshot({ path: `${pictures}result-narrow.png` });
    await expect.poll(() => obstacles(page)).toEqual([]);
    await page.close();
  });

  it('from a run beside an editor, where the reasons are behind a tab', async () => {
    const page = await openRun('light', 640);
    await page.locator('[role="tab"]').nth(1).click();
    await page.getByText('Candidates', { exact: true }).waitFor();
    await expect.poll(() => obstacles(page)).toEqual([]);
    await page.close();
  });

  it.each(allThemes)('from the capacity after a failure, in the %s theme', async (theme) => {
    const page = await panels.open('placement', theme, 1400, 900);
    const found = beforeAndAfter(cluster, 'HV-01');
    const node = cluster.nodes.get('hv-01');
    if (!found || !node) throw new Error('HV-01 is not in the design.');
    const after = roomAfter(cluster, [{ kind: 'node', name: node.name, key: node.key }], found.run);
    await show(page, await pictureOf(text, 'placement', { state: found.state, before: found.before }));
    await send(page, { type: 'room', stamp, room: roomView(cluster, node, after) });
    await page.getByText('Simulating changes…').waitFor();
    const ways = finished(findRemedies(examined, found.run)).map((way) => roomWay(way));
    await send(page, { type: 'roomWays', stamp, node: 'HV-01', ways });
    await page.getByText('Show change').first().click();
    await expect.poll(() => lastOf(page, 'showWay')).toMatchObject({ node: 'HV-01', way: 0, title: ways[0]?.title });
    await page.getByText('Step through this failure').click();
    await expect.poll(() => lastOf(page, 'stepThrough')).toEqual({ type: 'stepThrough', node: 'HV-01' });
    await page.screenshot({ path: `${pictures}room-${theme}.png` });
    await expect.poll(() => obstacles(page)).toEqual([]);
    expect(await page.evaluate(() => window.violations)).toEqual([]);
    await page.close();
  });
});
