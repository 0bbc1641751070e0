/** The loss of one node beside Pacemaker's `crm_simulate` on equal clusters, both as whole processes. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createDocument } from '../../src/language/document';
import { readDesign } from '../../src/model/design';
import { append } from '../../src/util/arrays';
import { mixedDesign } from '../generate';
import { figureOf, type Figure, type Places } from '../measure';
import { cibOf } from './cib';
import { processorTimeOf } from './processes';

/** The clusters, as numbers of nodes and virtual machines. */
export const pacemakerSizes = [
  [16, 1000],
  [64, 1000],
] as const;

/** The aim: so many times faster on a cluster of so many nodes. */
export const pacemakerAim = { times: 7, nodes: 64 };

const runs = 5;

/** Returns the name of the figure of one program on one cluster. */
export function lossFigureName(program: string, [nodes, machines]: readonly number[]): string {
  return `loss of one node, ${nodes} nodes, ${machines} machines: ${program}`;
}

/** Measures commands in turn, so that other work on the computer slows all alike. */
function measure(size: readonly number[], commands: Readonly<Record<string, readonly string[]>>): readonly Figure[] {
  const times = new Map<string, number[]>();
  for (let run = 0; run < runs; run += 1) {
    for (const [name, [program = '', ...args]] of Object.entries(commands)) {
      const ms = processorTimeOf(program, args);
      if (ms === undefined) throw new Error(`${program} ${args.join(' ')} failed or took too long.`);
      append(times, name, ms);
    }
  }
  return [...times].map(([name, all]) => figureOf(lossFigureName(name, size), 'ms', all));
}

function versionOf(node: string): string {
  return execFileSync(node, ['--print', 'process.versions.node'], { encoding: 'utf8' }).trim();
}

/** `crm_simulate --run` only decides what has to be done. Carrying that out with `--simulate` takes minutes. */
export function measurePacemaker(
  _nodes: number,
  _machines: number,
  { bundles, runtimes }: Places,
): Promise<readonly Figure[]> {
  if (spawnSync('crm_simulate', ['--version']).status !== 0) {
    process.stdout.write('\nLeft out: crm_simulate, which is not installed: apt-get install pacemaker-cli-utils\n');
    return Promise.resolve([]);
  }
  const folder = join(bundles, 'designs');
  mkdirSync(folder, { recursive: true });
  const [design, cib] = [join(folder, 'loss.hacluster'), join(folder, 'loss.xml')];
  const figures = pacemakerSizes.flatMap((size) => {
    const text = mixedDesign(size[0], size[1]);
    const { cluster } = readDesign([createDocument(design, text)]);
    writeFileSync(design, text);
    writeFileSync(cib, cibOf(cluster));
    const node = cluster.nodes.all[0]?.name ?? '';
    const own = [join(bundles, 'cli.js'), 'simulate', design, '--at', `0s fail node ${node}`];
    return measure(size, {
      crm_simulate: ['crm_simulate', '--run', '--xml-file', cib, '--node-fail', node],
      ...Object.fromEntries(
        [process.execPath, ...runtimes].map((runtime) => [`Node.js ${versionOf(runtime)}`, [runtime, ...own]]),
      ),
    });
  });
  return Promise.resolve(figures);
}
