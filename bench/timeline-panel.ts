import { historyOf } from '../src/run/history';
import type { Cluster } from '../src/model/cluster';
import type { Moment, ToPanel } from '../src/protocol/panel';
import type { RunView } from '../src/protocol/run';
import type { Run } from '../src/run/trace';
import { createMaps } from '../src/server/pictures/maps';
import { createSentPictures } from '../src/server/pictures/sent';
import { eventDetails } from '../src/server/run-view/details';
import { eventPage } from '../src/server/run-view/events';
import type { Page } from '../test/webview/harness/browser.mjs';
import { figureOf, processorTime } from './measure';
import type { Figure } from './measure';
import { openHarness } from './pictures/pictures';

export const identity = { run: 'bench', session: 'bench' } as const;
export const nowhere = { event: () => null, place: () => null };

const uri = 'file:///bench.hacluster';
const steps = 60;

/** A run and what the time line shows of it. */
export interface ShownRun {
  readonly cluster: Cluster;
  readonly run: Run;
  readonly view: RunView;
}

/** Ms from a message to the moment at which the frame that shows it has been painted, by the clock of the page. */
function painted(page: Page, message: ToPanel): Promise<number> {
  return page.evaluate(
    (one) =>
      new Promise<number>((resolve) => {
        const start = performance.now();
        const shown = (): void => {
          const { port1, port2 } = new MessageChannel();
          port1.onmessage = () => resolve(performance.now() - start);
          port2.postMessage(0);
        };
        window.addEventListener('message', () => requestAnimationFrame(shown), { once: true });
        window.deliver(one);
      }),
    message,
  );
}

/** What the server sends for each step: the step, the changed shapes, and the details of the event. */
function messagesOf({
  cluster,
  run,
}: ShownRun): Readonly<Record<'moment' | 'picture' | 'details', (step: number) => ToPanel>> {
  const stamp = { uri, version: 1, run: identity.run, step: undefined };
  const history = historyOf(run);
  const maps = createMaps();
  const sent = createSentPictures();
  let known: number | undefined;
  const momentAt = (step: number): Moment => {
    const event = run.events[step - 1];
    const said = { time_ms: event?.time_ms ?? 0, text: event?.text ?? '', changed: [] };
    return { run: identity.run, scenario: 'bench', step, steps: run.events.length, ...said };
  };
  return {
    moment: (step) => ({ type: 'moment', stamp, moment: momentAt(step) }),
    picture: (step) => {
      const moment = momentAt(step);
      const picture = maps.of(uri, 'storage', cluster, { state: history.at(step), findings: [] });
      if (!picture) return { type: 'drawing', stamp };
      const result = sent.since(uri, known, { kind: 'picture', version: 1, picture, moment });
      known = result.kind === 'picture' || result.kind === 'change' ? result.serial : undefined;
      if (result.kind === 'change') return { type: 'change', stamp, change: result.change, moment };
      return { type: 'picture', stamp, picture, moment };
    },
    details: (step) => {
      return { type: 'event', stamp, details: { run: identity.run, ...eventDetails(cluster, run, step, nowhere) } };
    },
  };
}

/** Steps of the long run in the panel: until playhead, rows, list, picture and inspector are painted. */
export async function measurePanel(shown: ShownRun, folder: string): Promise<readonly Figure[]> {
  const harness = await openHarness(folder);
  if (!harness) return [];
  try {
    const page = await harness.browser.newPage({ viewport: { width: 1400, height: 900 }, reducedMotion: 'reduce' });
    await page.goto(`${harness.served.address}/?theme=light&view=storage`);
    await page.waitForFunction(() => window.sent.length > 0);
    const { moment, picture, details } = messagesOf(shown);
    const stamp = { uri, version: 1, run: identity.run, step: undefined };
    await painted(page, picture(0));
    await painted(page, moment(0));
    const first = await painted(page, { type: 'run', stamp, run: shown.view });
    await painted(page, { type: 'events', stamp, page: { run: identity.run, ...eventPage(shown.run, '', 0, 100) } });
    const [moments, pictures, drawn, said]: [number[], number[], number[], number[]] = [[], [], [], []];
    for (let step = 1; step <= steps; step += 1) {
      moments.push(await painted(page, moment(step)));
      const { result, ms } = processorTime(() => picture(step));
      drawn.push(ms);
      pictures.push(await painted(page, result));
      said.push(await painted(page, details(step)));
    }
    return [
      figureOf('time line on the screen, from its message', 'ms', [first]),
      figureOf('step on the screen, from its message', 'ms', moments),
      figureOf('  its picture, in the server', 'ms', drawn),
      figureOf('  its picture on the screen, from its message', 'ms', pictures),
      figureOf('  its details on the screen, from their message', 'ms', said),
    ];
  } finally {
    await harness.browser.close();
    await harness.served.close();
  }
}
