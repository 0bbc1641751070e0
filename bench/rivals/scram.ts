import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findCutSets } from '../../src/analysis/availability/cut-sets';
import { possibleFaults, type Fault } from '../../src/analysis/failures/faults';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { createDocument } from '../../src/language/document';
import type { Cluster } from '../../src/model/cluster';
import { readDesign } from '../../src/model/design';
import { runToEnd } from '../../src/util/slices';
import { ownDesign } from '../generate';
import { figureOf, processorTime, type Figure, type Places } from '../measure';
import { processorTimeOf } from './processes';

/** Clusters, the most faults of a set, and what is compared: the whole process, or the calculation alone. */
const sizes = [
  { nodes: 8, machines: 200, order: 5, part: 'process' },
  { nodes: 16, machines: 200, order: 9, part: 'calculation' },
] as const;

/** Rounds in which both have their turn, and runs of a short process in each. */
const rounds = { all: 3, runs: 5 } as const;

const kinds = ['node', 'storage', 'network', 'witness'] as const;

const of = { kind: 'virtual_machine', name: 'VM1' } as const;

/**
 * The first virtual machine of a design from `generate.ts` as a fault tree in the Open-PSA Model Exchange Format: it is down without its storage,
 * without any network, and when more than half of the votes are lost at once. Events are numbered like `faults`.
 */
function faultTreeOf(faults: readonly Fault[]): string {
  const eventsOf = (...wanted: readonly Fault['kind'][]): readonly string[] =>
    faults.flatMap(({ kind }, number) => (wanted.includes(kind) ? [`<basic-event name="f${number}"/>`] : []));
  const votes = eventsOf('node', 'witness');
  return `<?xml version="1.0"?>
<opsa-mef>
  <define-fault-tree name="cluster">
    <define-gate name="down"><or>${eventsOf('storage').join('')}<gate name="quorum"/><gate name="networks"/></or></define-gate>
    <define-gate name="quorum"><atleast min="${Math.ceil(votes.length / 2)}">${votes.join('')}</atleast></define-gate>
    <define-gate name="networks"><and>${eventsOf('network').join('')}</and></define-gate>
  </define-fault-tree>
  <model-data>${faults.map((_, number) => `<define-basic-event name="f${number}"/>`).join('')}</model-data>
</opsa-mef>
`;
}

function setOf(numbers: readonly number[]): string {
  return numbers.toSorted((one, other) => one - other).join(' ');
}

/** What `scram` reports: its sets, sorted, and the time of the calculation alone, ms. */
interface Reported {
  readonly sets: readonly string[];
  readonly ms: number;
}

function runScram(given: readonly string[]): Reported | undefined {
  const { status, stdout } = spawnSync('scram', given, { encoding: 'utf8', maxBuffer: 1024 ** 3, timeout: 300_000 });
  if (status !== 0) return undefined;
  const sets = [...stdout.matchAll(/<product\b.*?<\/product>/gs)].map(([product]) =>
    setOf([...product.matchAll(/name="f(\d+)"/g)].map(([, number]) => Number(number))),
  );
  const seconds = /<calculation-time[^>]*>\s*<products>([^<]+)/.exec(stdout)?.[1];
  return { sets: sets.toSorted(), ms: Number(seconds) * 1000 };
}

function leaveOut(reason: string): readonly Figure[] {
  process.stdout.write(`\nLeft out: scram: ${reason}.\n`);
  return [];
}

/** A cluster whose smallest sets both find: as a design and as a fault tree. */
interface Task {
  readonly text: string;
  readonly order: number;
  readonly faults: readonly Fault[];
  readonly design: string;
  readonly tree: string;
}

function read(text: string): Cluster {
  return readDesign([createDocument('bench.hacluster', text)]).cluster;
}

function write(folder: string, { nodes, machines, order }: (typeof sizes)[number]): Task {
  const text = ownDesign(nodes, machines);
  const faults = possibleFaults(read(text), kinds);
  const [design, tree] = [join(folder, `cut-sets-${nodes}.hacluster`), join(folder, `cut-sets-${nodes}.xml`)];
  writeFileSync(design, text);
  writeFileSync(tree, faultTreeOf(faults));
  return { text, order, faults, design, tree };
}

/** Processor times of one round, ms. */
interface Round {
  readonly theirs: number;
  readonly ours: number;
}

/** Both calculate the same sets. Returns the reason if they cannot be compared. */
function calculate({ text, order, faults, tree }: Task): Round | string {
  const scram = ['--limit-order', String(order), tree];
  const reported = runScram(scram);
  const whole = processorTimeOf('scram', scram);
  if (!reported || whole === undefined) return `it failed with ${tree}`;
  const cluster = read(text);
  const { ms, result } = processorTime(() =>
    runToEnd(findCutSets(new FailureSimulator(cluster), { of, order, kinds })),
  );
  const numberOf = (fault: Fault): number =>
    faults.findIndex(({ kind, key }) => kind === fault.kind && key === fault.key);
  const sets = result.sets.map((set) => setOf(set.map(numberOf))).toSorted();
  if (sets.join() !== reported.sets.join()) return `its sets for ${tree} differ from ours`;
  // It measures by the clock, which also counts other work on the machine.
  return { theirs: Math.min(reported.ms, whole), ours: ms };
}

/** Both run from start to end. */
function runWhole({ order, design, tree }: Task, cli: string): Round | string {
  const own = [cli, 'cutsets', design, '--of', of.name, '--order', String(order), '--kinds', kinds.join()];
  const theirs = processorTimeOf('scram', ['--limit-order', String(order), tree], rounds.runs);
  const ours = processorTimeOf(process.execPath, own, rounds.runs);
  return theirs === undefined || ours === undefined ? `one of both failed with ${tree}` : { theirs, ours };
}

/** The smallest combinations of faults that take a virtual machine down, beside `scram` where that is installed. */
export function measureScram(_nodes: number, _machines: number, { bundles }: Places): Promise<readonly Figure[]> {
  return Promise.resolve(
    spawnSync('scram', ['--version']).status === 0
      ? sizes.flatMap((size) => compare(size, bundles))
      : leaveOut('it is not installed: apt-get install scram'),
  );
}

function compare(size: (typeof sizes)[number], bundles: string): readonly Figure[] {
  const folder = join(bundles, 'designs');
  mkdirSync(folder, { recursive: true });
  const task = write(folder, size);
  const checked = calculate(task);
  if (typeof checked === 'string') return leaveOut(checked);
  const times: Round[] = [];
  while (times.length < rounds.all) {
    const round = size.part === 'process' ? runWhole(task, join(bundles, 'cli.js')) : calculate(task);
    if (typeof round === 'string') return leaveOut(round);
    times.push(round);
  }
  const name = (who: string): string =>
    `cut sets of up to ${size.order} faults, ${size.nodes} nodes, ${who}, ${size.part}`;
  const theirs = figureOf(
    name('scram'),
    'ms',
    times.map((one) => one.theirs),
  );
  return [
    theirs,
    figureOf(
      name('this project'),
      'ms',
      times.map((one) => one.ours),
      size.part === 'process' ? undefined : theirs.median,
    ),
  ];
}
