/** The loss of one node, and of every node in turn, beside Pacemaker's `crm_simulate` on equal clusters, as whole processes. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createDocument } from '../../src/language/document';
import { readDesign } from '../../src/model/design';
import { sumBy } from '../../src/util/arrays';
import { formatNumber } from '../../src/util/text';
import { mixedDesign } from '../generate';
import { figureOf, type Figure, type Places } from '../measure';
import { cibOf } from './cib';
import { processorTimeOf } from './processes';

interface ComparedLoss {
  /** Which of the nodes fail, one at a time. */
  readonly failing: 'one' | 'each';
  readonly nodes: number;
  readonly machines: number;
}

/** Each of 64 nodes would keep `crm_simulate` busy for minutes. */
export const comparedLosses: readonly ComparedLoss[] = [
  { failing: 'one', nodes: 8, machines: 300 },
  { failing: 'one', nodes: 16, machines: 1000 },
  { failing: 'one', nodes: 64, machines: 1000 },
  { failing: 'each', nodes: 8, machines: 300 },
  { failing: 'each', nodes: 16, machines: 1000 },
];

const runs = 3;

/** Returns `each of 8 nodes, 300 VMs`. The names of the two figures of a comparison begin with it. */
export function lossLabel({ failing, nodes, machines }: ComparedLoss): string {
  return `${failing} of ${nodes} nodes, ${formatNumber(machines)} VMs`;
}

function timeOf(program: string, ...args: readonly string[]): number {
  const ms = processorTimeOf(program, args);
  if (ms === undefined) throw new Error(`${program} ${args.join(' ')} failed or took too long.`);
  return ms;
}

function compare(loss: ComparedLoss, bundles: string): readonly Figure[] {
  const folder = join(bundles, 'designs');
  mkdirSync(folder, { recursive: true });
  const [design, cib] = [join(folder, 'loss.hacluster'), join(folder, 'loss.xml')];
  const text = mixedDesign(loss.nodes, loss.machines);
  const { cluster } = readDesign([createDocument(design, text)]);
  writeFileSync(design, text);
  writeFileSync(cib, cibOf(cluster));
  const failing = cluster.nodes.all.map(({ name }) => name).slice(0, loss.failing === 'one' ? 1 : undefined);
  const command =
    loss.failing === 'one'
      ? ['simulate', '--at', `0s fail node ${failing.join()}`]
      : ['verify', '--kinds', 'node', '--failures', '1'];
  const theirs: number[] = [];
  const ours: number[] = [];
  // They take turns, so that other work on the computer slows both alike.
  for (let run = 0; run < runs; run += 1) {
    // `--run` only decides what has to be done. Carrying that out with `--simulate` takes minutes.
    theirs.push(sumBy(failing, (node) => timeOf('crm_simulate', '--run', '--xml-file', cib, '--node-fail', node)));
    ours.push(timeOf(process.execPath, join(bundles, 'cli.js'), ...command, design));
  }
  return [
    figureOf(`${lossLabel(loss)}: crm_simulate`, 'ms', theirs),
    figureOf(`${lossLabel(loss)}: hacluster`, 'ms', ours),
  ];
}

/** Compares the clusters of at most so many virtual machines. */
export function measurePacemaker(_nodes: number, machines: number, { bundles }: Places): readonly Figure[] {
  if (spawnSync('crm_simulate', ['--version']).status === 0)
    return comparedLosses.filter((one) => one.machines <= machines).flatMap((one) => compare(one, bundles));
  process.stdout.write('\nLeft out: crm_simulate, which is not installed: apt-get install pacemaker-cli-utils\n');
  return [];
}
