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

/** The clusters, as numbers of nodes and virtual machines. */
export const pacemakerSizes = [
  [8, 300],
  [16, 1000],
  [64, 1000],
] as const;

export const comparedLosses = ['one', 'each'] as const;

const runs = 5;

/** Returns `each of 8 nodes, 300 VMs`. The names of the two figures of a comparison begin with it. */
export function lossLabel(loss: (typeof comparedLosses)[number], [nodes, machines]: readonly [number, number]): string {
  return `${loss} of ${nodes} nodes, ${formatNumber(machines)} VMs`;
}

function timeOf(program: string, ...args: readonly string[]): number {
  const ms = processorTimeOf(program, args);
  if (ms === undefined) throw new Error(`${program} ${args.join(' ')} failed or took too long.`);
  return ms;
}

function compare(size: readonly [number, number], bundles: string): readonly Figure[] {
  const folder = join(bundles, 'designs');
  mkdirSync(folder, { recursive: true });
  const [design, cib] = [join(folder, 'loss.hacluster'), join(folder, 'loss.xml')];
  const text = mixedDesign(...size);
  const { cluster } = readDesign([createDocument(design, text)]);
  writeFileSync(design, text);
  writeFileSync(cib, cibOf(cluster));
  const nodes = cluster.nodes.all.map(({ name }) => name);
  const [first = ''] = nodes;
  // `--run` only decides what has to be done. Carrying that out with `--simulate` takes minutes.
  const theirs = (node: string): number => timeOf('crm_simulate', '--run', '--xml-file', cib, '--node-fail', node);
  const ours = (...args: readonly string[]): number =>
    timeOf(process.execPath, join(bundles, 'cli.js'), ...args, design);
  const repeated = (measure: () => number): readonly number[] => Array.from({ length: runs }, measure);
  const [one, each] = [lossLabel('one', size), lossLabel('each', size)];
  return [
    figureOf(
      `${one}: crm_simulate`,
      'ms',
      repeated(() => theirs(first)),
    ),
    figureOf(
      `${one}: simulate`,
      'ms',
      repeated(() => ours('simulate', '--at', `0s fail node ${first}`)),
    ),
    figureOf(`${each}: crm_simulate`, 'ms', [sumBy(nodes, theirs)]),
    figureOf(
      `${each}: verify`,
      'ms',
      repeated(() => ours('verify', '--kinds', 'node', '--failures', '1')),
    ),
  ];
}

/** Compares the clusters of at most so many virtual machines. */
export function measurePacemaker(_nodes: number, machines: number, { bundles }: Places): readonly Figure[] {
  if (spawnSync('crm_simulate', ['--version']).status === 0)
    return pacemakerSizes.filter(([, count]) => count <= machines).flatMap((size) => compare(size, bundles));
  process.stdout.write('\nLeft out: crm_simulate, which is not installed: apt-get install pacemaker-cli-utils\n');
  return [];
}
