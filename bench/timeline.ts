import { createDocument } from '../src/language/document';
import { parseAction } from '../src/language/parser/parse';
import type { Cluster } from '../src/model/cluster';
import { readDesign } from '../src/model/design';
import { durationOf } from '../src/model/duration';
import { eventDetails } from '../src/presentation/timeline/event-details';
import { eventPage, linksInSlices } from '../src/presentation/timeline/events';
import { runViewOf, timelineInSlices } from '../src/presentation/timeline/view';
import type { TimedAction } from '../src/run/input';
import type { Run } from '../src/run/trace';
import { simulate } from '../src/simulation/simulate';
import { stretches } from './debug';
import { generateDesign } from './generate';
import { figureOf, processorTime, type Figure, type Places } from './measure';
import { identity, measurePanel, nowhere } from './timeline-panel';

/** Repetitions, and the node failures of the run: with 8,000 virtual machines it has 100,000 events. */
const sizes = { views: 5, pages: 40, details: 100, losses: 50 } as const;

function actionOf(line: string): TimedAction {
  const { time: at, action: phrase } = parseAction(line).statement;
  const time_ms = at && durationOf(at);
  if (time_ms === undefined || !phrase) throw new Error(`No action: ${line}`);
  return { time_ms, phrase, text: line, place: undefined };
}

/** One node after the other is lost for half an hour. */
function longRun(cluster: Cluster): Run {
  const names = cluster.nodes.all.map(({ name }) => name);
  const lines = Array.from({ length: sizes.losses }, (_, round) => {
    const name = names[round % names.length] ?? '';
    return [`${round}h fail node ${name}`, `${round * 60 + 30}m repair node ${name}`];
  });
  const actions = lines.flat().map(actionOf);
  return simulate(cluster, { scenario: 'bench', seed: 1, actions, expectations: [], until_ms: undefined });
}

function many(count: number, measure: (index: number) => number): readonly number[] {
  return Array.from({ length: count }, (_, index) => measure(index));
}

/** Measures what a panel receives for a long run: processor time in the server and on the screen, in ms. */
export async function measureTimeline(nodes: number, machines: number, places: Places): Promise<readonly Figure[]> {
  const { cluster } = readDesign([createDocument('bench.hacluster', generateDesign(nodes, machines))]);
  const run = longRun(cluster);
  const { length } = run.events;
  const views = many(sizes.views, () => processorTime(() => runViewOf(cluster, run, identity)).ms);
  const slices = stretches(timelineInSlices(cluster, run));
  const links = stretches(linksInSlices(run));
  const view = runViewOf(cluster, run, identity);
  const filter = processorTime(() => eventPage(run, 'quorum', 0, 100)).ms;
  const pages = many(sizes.pages, (index) => processorTime(() => eventPage(run, '', index * 100, 100)).ms);
  const details = many(sizes.details, (index) => {
    const step = Math.floor((index * length) / sizes.details);
    return processorTime(() => eventDetails(cluster, run, step, nowhere)).ms;
  });
  return [
    figureOf(`time line of ${length} events, ${view.rows.length} rows`, 'ms', views),
    figureOf('  its slices', 'ms', slices),
    figureOf('  its message', 'MB', [JSON.stringify(view).length / 1024 ** 2]),
    figureOf('a page of events', 'ms', pages),
    figureOf('the first filtered page', 'ms', [filter]),
    figureOf('links between its events', 'ms', [links.reduce((sum, one) => sum + one, 0)]),
    figureOf('details of an event', 'ms', details),
    ...(await measurePanel({ cluster, run, view }, places.harness)),
  ];
}
