import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { createDocument } from '../src/language/document';
import { readDesign } from '../src/model/design';
import { inputOfScenario, type RunInput } from '../src/run/input';
import type { Run } from '../src/run/trace';
import { simulate } from '../src/simulation/simulate';
import { generateDesign } from './generate';
import { inputOf, longRun } from './losses';
import { figureOf, processorTime, time, type Figure, type Places } from './measure';

/** How often each run is measured, and losses of a node in the long run; that is repeated more often, since the first dozen are slower. */
const sizes = { runs: 5, losses: 100, longRuns: 25 } as const;

/** Losses of a node in the long run over a design as most are, which is counted beside the large one: each loss has fewer events. */
const usual = { nodes: 8, machines: 200, losses: 400 } as const;

/** What is asked of the simulation: ms for the loss of a node, events a second, bytes for each event. */
const bars = { loss: 100, rate: 1_000_000, bytes: 200 } as const;

/** In a process that does nothing else, as the command line has it: what other designs leave behind costs the collector time. */
function rateOf(bundles: string, nodes: number, machines: number, losses: number): Figure {
  const given = [join(bundles, 'rate.js'), String(losses), String(sizes.longRuns)];
  const input = generateDesign(nodes, machines);
  const rates = execFileSync(process.execPath, given, { encoding: 'utf8', input });
  const size = `${nodes} nodes with ${machines} machines`;
  const name = `events of a long run in a second of processor time, ${size}`;
  return figureOf(name, '1/s', rates.split(' ').map(Number), bars.rate);
}

/**
 * Bytes in use, including columns of numbers, which are outside the heap: those that one collection finds to be free are given back beside it,
 * and the next one waits for that.
 */
function bytesInUse(gc: NodeJS.GCFunction): number {
  gc();
  gc();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** Bytes for each event of a run that is kept; none where the process was not told to expose the collector. */
function bytesPerEvent(run: () => Run): readonly Figure[] {
  const { gc } = globalThis;
  if (!gc) return [];
  const before = bytesInUse(gc);
  const { events } = run();
  return [figureOf('bytes per event of a long run', 'B', [(bytesInUse(gc) - before) / events.length], bars.bytes)];
}

/** Runs of the simulation: milliseconds of processor time, events a second, bytes. */
export async function measureFaults(nodes: number, machines: number, places: Places): Promise<readonly Figure[]> {
  const { cluster } = readDesign([createDocument('bench.hacluster', generateDesign(nodes, machines))]);
  const scenario = cluster.scenarios.all[0];
  if (!scenario) return [];
  const loss = inputOfScenario(scenario);
  const names = cluster.nodes.all.map(({ name }) => name);
  const third = Math.floor(names.length / 3);
  const parted = inputOf([
    `0s partition [${names.slice(0, third).join(', ')}] from [${names.slice(third).join(', ')}]`,
  ]);
  const long = longRun(cluster, sizes.losses);
  const run = (input: RunInput) => (): Run => simulate(cluster, input);
  const first = await time('simulate the first loss after reading', 1, run(loss));
  return [
    first,
    await time('simulate nothing', sizes.runs, run(inputOf([])), 1),
    await time('simulate the loss of one node', sizes.runs, run(loss), 1),
    figureOf(
      'the same, processor time',
      'ms',
      Array.from({ length: sizes.runs }, () => processorTime(run(loss)).ms),
      bars.loss,
    ),
    await time('simulate a partition', sizes.runs, run(parted), 1),
    rateOf(places.bundles, nodes, machines, sizes.losses),
    rateOf(places.bundles, usual.nodes, usual.machines, usual.losses),
    ...bytesPerEvent(run(long)),
  ];
}
