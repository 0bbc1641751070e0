import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createDocument } from '../../src/language/document';
import type { Cluster } from '../../src/model/cluster';
import { readDesign } from '../../src/model/design';
import { inputOfScenario } from '../../src/run/input';
import { simulate } from '../../src/simulation/simulate';
import { ownDesign } from '../generate';
import { figureOf, processorTime, type Figure } from '../measure';
import { cibOf } from './cib';
import { processorTimeOf } from './processes';

/** Clusters that both simulate, and how often. */
const sizes = [
  { nodes: 16, machines: 1000 },
  { nodes: 64, machines: 1000 },
] as const;
const runs = 3;

/** Processor time in ms that `crm_simulate` needs to compute what follows the loss of a node; undefined if it fails or takes too long. */
function crmSimulate(file: string, node: string): number | undefined {
  return processorTimeOf('crm_simulate', ['--run', '--xml-file', file, '--node-fail', node]);
}

/** Whether the distribution's `crm_simulate` is here. */
function isInstalled(): boolean {
  return spawnSync('crm_simulate', ['--version']).status === 0;
}

function read(text: string): Cluster {
  return readDesign([createDocument('bench.hacluster', text)]).cluster;
}

/** Processor time in ms to read the design and simulate its first scenario, the loss of a node, from scratch. */
function readAndSimulate(text: string): number {
  return processorTime(() => {
    const cluster = read(text);
    const scenario = cluster.scenarios.all[0];
    return scenario && simulate(cluster, inputOfScenario(scenario));
  }).ms;
}

/**
 * The loss of one node beside Pacemaker's `crm_simulate` on equal clusters, where that is installed. It reads the cluster and
 * computes what follows (`--run`; carrying that out with `--simulate` takes minutes); we read it and carry out every step in
 * time. Its time is that of a process, ours is without the start of Node.
 */
export function measurePacemaker(folder: string): readonly Figure[] {
  if (!isInstalled()) {
    process.stdout.write('\nLeft out: crm_simulate, which is not installed: apt-get install pacemaker-cli-utils\n');
    return [];
  }
  mkdirSync(folder, { recursive: true });
  return sizes.flatMap(({ nodes, machines }) => {
    const text = ownDesign(nodes, machines);
    const cluster = read(text);
    const file = join(folder, `cib-${nodes}-${machines}.xml`);
    writeFileSync(file, cibOf(cluster));
    const what = `${nodes} nodes, ${machines} machines: read, and follow the loss of one node`;
    const theirs = Array.from({ length: runs }, () => crmSimulate(file, cluster.nodes.all[0]?.name ?? ''));
    const known = theirs.filter((ms) => ms !== undefined);
    const ours = Array.from({ length: runs }, () => readAndSimulate(text));
    if (known.length < runs) process.stdout.write(`\nLeft out: crm_simulate did not manage ${file}\n`);
    return [
      ...(known.length < runs ? [] : [figureOf(`crm_simulate, ${what}`, 'ms', known)]),
      figureOf(`this project, ${what}`, 'ms', ours),
    ];
  });
}
