import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { historyOf } from '../../src/run/history';
import type { FromBranchPage, ToBranchPage } from '../../src/protocol/branch';
import { inputOfScenario } from '../../src/run/input';
import { compareRuns } from '../../src/server/features/branch';
import type { RunningSimulation, Simulations } from '../../src/server/features/simulation/sessions';
import { simulate } from '../../src/simulation/simulate';
import { headOf, machineGroup } from '../simulation/support';
import { clusterOf } from '../support/design';
import { hasBrowser, launch, type Browser, type Page } from './harness/browser.mjs';
import { serve } from './harness/serve.mjs';
import { accessibilityProblems } from './accessibility';
import { screenshot } from './screenshot';

const names = { own: 'Fail node HV-01', other: 'Fail node HV-01, a branch' };

const cluster = clusterOf(
  [
    headOf({ nodes: 4, version: '2016' }),
    ...['VM1', 'VM2', 'VM3', 'VM4'].map((name, index) =>
      machineGroup({ name, group: `owner = HV-0${(index % 3) + 1}`, memory: '6GB' }),
    ),
    'scenario "Fail node HV-01" {\n  at 0s fail node HV-01\n  expect VM1 online within 5m\n}',
    `scenario "Branch" {
  at 0s fail node HV-01
  at 2m fail node HV-02
  at 2m fail node HV-03
  expect VM1 online within 5m
}`,
  ].join('\n'),
);

/** Returns a session with a scenario that is paused at a step, by default the last one. */
function sessionAt(session: string, name: string, wanted?: number): RunningSimulation {
  const scenario = cluster.scenarios.get(name.toLowerCase());
  if (!scenario) throw new Error(`No scenario “${name}”.`);
  const run = simulate(cluster, inputOfScenario(scenario));
  const history = historyOf(run);
  const steps = run.events.length;
  const step = wanted ?? steps;
  const design = { cluster } as RunningSimulation['presentation']['design'];
  const locate = (): undefined => undefined;
  const event = run.events[step - 1];
  const now = { step, steps, event, time_ms: event?.time_ms ?? 0, isWaiting: false, state: history.at(step) };
  return { session, run: session, presentation: { design, run, history, scenario: name, ...now, locate } };
}

/** Returns the message with the comparison of two sessions. */
function compared(own: RunningSimulation, other: RunningSimulation, lead: 'own' | 'other'): ToBranchPage {
  const simulations = { presentationIn: (id: string) => (id === 'own' ? own : other) } as Simulations;
  const difference = compareRuns(simulations, { session: 'own', other: 'other', lead });
  if (!difference) throw new Error('Nothing to compare.');
  return { type: 'difference', names, difference };
}

const own = sessionAt('own', 'Fail node HV-01', 12);
const branch = sessionAt('other', 'Branch');

/** Opens the page in a browser. This test takes the role of the extension. */
describe.skipIf(!hasBrowser)('two runs side by side in a browser (needs scripts/workbench)', () => {
  let browser: Browser;
  let served: Awaited<ReturnType<typeof serve>>;

  beforeAll(async () => {
    [browser, served] = await Promise.all([launch(), serve('webview/branch/main.ts')]);
  }, 60_000);
  afterAll(async () => {
    await browser.close();
    await served.close();
  });

  const send = (page: Page, message: ToBranchPage): Promise<void> =>
    page.evaluate((one) => {
      window.postMessage(one, '*');
    }, message);
  const lastSent = async (page: Page): Promise<FromBranchPage | undefined> => {
    const sent: readonly unknown[] = await page.evaluate(() => window.sent);
    return sent.at(-1) as FromBranchPage | undefined;
  };
  const open = async (message: ToBranchPage, theme = 'light', width = 1200): Promise<Page> => {
    const page = await browser.newPage({ viewport: { width, height: 1120 }, reducedMotion: 'reduce' });
    await page.goto(`${served.address}/?theme=${theme}`);
    await page.waitForFunction(() => window.sent.length > 0);
    await send(page, message);
    await page.locator('.pair').waitFor();
    return page;
  };

  const looks = ['light', 'dark', 'high-contrast', 'high-contrast-light'] as const;
  it.each(looks)('shows steps, states, key numbers and outages of both, in the %s theme', async (theme) => {
    const page = await open(compared(own, branch, 'other'), theme);
    for (const words of [
      'That is the result of the branch, with “fail node HV-02” at 2 min; 1 more action differs.',
      'Different outages',
      'With an outage',
      'HV-02 node',
    ]) {
      await page.getByText(words).first().waitFor();
    }
    await screenshot(page, `branch-${theme}`);
    await expect.poll(() => accessibilityProblems(page)).toEqual([]);
    expect(await page.evaluate(() => window.violations)).toEqual([]);
    await page.close();
  });

  it.each([440, 560, 1000])('cuts no words at a width of %i px', async (width) => {
    const page = await open(compared(own, branch, 'other'), 'dark', width);
    await screenshot(page, `branch-${width}`);
    const cut = await page
      .locator('.pair :is(th, td, h2, p)')
      .evaluateAll((cells) =>
        cells.filter((cell) => cell.scrollWidth > cell.clientWidth + 1).map(({ textContent }) => textContent),
      );
    expect(cut).toEqual([]);
    await page.close();
  });

  it('goes to an event, and asks for a fault to inject', async () => {
    const page = await open(compared(own, branch, 'other'));
    const { length } = own.presentation.run.events;
    await page.getByRole('button', { name: 'Go to Event' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'goToStep', run: 'own', step: length });
    await page.getByRole('button', { name: 'Inject Failure…' }).last().click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'injectFault', run: 'other' });
    await page.close();
  });

  it('says when both runs are equal, and when one of them has ended', async () => {
    const same = sessionAt('other', 'Fail node HV-01', 12);
    const page = await open(compared(own, same, 'own'));
    await page.getByText('Both runs are identical').waitFor();
    await page.getByRole('button', { name: 'Inject Failure into the Branch…' }).click();
    await expect.poll(() => lastSent(page)).toEqual({ type: 'injectFault', run: 'other' });
    await send(page, { type: 'ended', name: names.other });
    await page.getByText(`“${names.other}” has ended. The last comparison is shown.`).waitFor();
    await expect.poll(() => page.getByRole('button', { name: /Inject/ }).count()).toBe(0);
    await expect.poll(() => accessibilityProblems(page)).toEqual([]);
    await page.close();
  });
});
