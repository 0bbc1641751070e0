/** How fast the page shows a run and its steps, from the message to the painted frame. */

import { drawDiagram } from '../src/diagram/draw';
import type { Cluster } from '../src/model/cluster';
import { sourceInRun } from '../src/presentation/diagram-source';
import type { ToPanel } from '../src/protocol/diagram-panel';
import type { RunView } from '../src/protocol/timeline';
import { historyOf } from '../src/run/history';
import type { Run } from '../src/run/trace';
import { inlineLayout } from '../src/diagram/layout/engine';
import type { Page } from '../test/webview/harness/browser.mjs';
import { openHarness } from './harness';
import { figureOf, type Figure } from './measure';

export const identity = { run: 'bench', session: 'bench' } as const;
export const nowhere = { event: () => null, place: () => null };

const viewport = { width: 540, height: 780 } as const;
const phases = 30;

interface ShownRun {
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

async function messageAt({ cluster, run }: ShownRun, step: number): Promise<ToPanel> {
  const { time_ms = 0, text = '' } = run.events[step - 1] ?? {};
  const source = sourceInRun(cluster, [], run, { step, state: historyOf(run).at(step) });
  const diagram = await drawDiagram(source, { view: 'overview', width: viewport.width, height: 290 }, inlineLayout());
  const currentStep = { run: identity.run, scenario: 'bench', step, steps: run.events.length, time_ms, text };
  return { type: 'diagram', version: 1, diagram, currentStep };
}

export async function measurePanel(shown: ShownRun, folder: string): Promise<readonly Figure[]> {
  const harness = await openHarness(folder);
  if (!harness) return [];
  try {
    const page = await harness.browser.newPage({ viewport, reducedMotion: 'reduce' });
    await page.goto(`${harness.served.address}/?theme=light`);
    await page.waitForFunction(() => window.sent.length > 0);
    await painted(page, await messageAt(shown, 0));
    const first = await painted(page, { type: 'run', run: shown.view });
    const steps: number[] = [];
    for (const { stop } of shown.view.phases.slice(0, phases))
      steps.push(await painted(page, await messageAt(shown, stop)));
    return [
      figureOf('time line on the screen, from its message', 'ms', [first]),
      figureOf('step on the screen, from its message', 'ms', steps),
    ];
  } finally {
    await harness.browser.close();
    await harness.served.close();
  }
}
