/** Whole commands as users call them, with default options, each as a multiple of `check` on the same file. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { mixedDesign, mixedTiers } from './generate';
import { figureOf, type Figure, type Places } from './measure';

/** The designs, as numbers of nodes and virtual machines. */
export const commandSizes = [
  [8, 300],
  [64, 1000],
  [32, 3000],
  [64, 8000],
] as const;

/** The commands by their label, each with the arguments that it requires. */
export const measuredCommands: Readonly<Record<string, readonly string[]>> = {
  check: ['check'],
  verify: ['verify'],
  targets: ['targets'],
  cutsets: ['cutsets', '--of', 'VM1'],
  availability: ['availability'],
  capacity: ['capacity'],
  'capacity --no-alternatives': ['capacity', '--no-alternatives'],
  maintenance: ['maintenance'],
  'export --to html': ['export', '--to', 'html'],
};

/** The aims: a multiple of `check`, and the peak memory. */
export const maxTimesCheck = 4;
export const maxMemoryMb = 1024;

const runs = 3;

/** Returns the name of the figure of a command. The name of its peak memory has `, memory` appended. */
export function commandFigureName(label: string, [nodes, machines]: readonly [number, number]): string {
  return `${label}, ${nodes} nodes, ${machines} machines`;
}

/** Loaded before the command: reports the processor time and peak memory of all its threads. */
const reporter = `if (require('node:worker_threads').isMainThread)
  process.on('exit', () => require('node:fs').writeSync(3, JSON.stringify(process.resourceUsage())));`;

function usageOf(args: readonly string[]): { readonly ms: number; readonly mb: number } {
  const { status, output } = spawnSync(process.execPath, args, { stdio: ['ignore', 'ignore', 'inherit', 'pipe'] });
  if (status !== 0 && status !== 1) throw new Error(`${args.join(' ')} ended with status ${String(status)}.`);
  const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(String(output[3])) as NodeJS.ResourceUsage;
  return { ms: (userCPUTime + systemCPUTime) / 1000, mb: maxRSS / 1024 };
}

/** Measures every command on every design of at most so many virtual machines. */
export function measureCommands(_nodes: number, machines: number, { bundles }: Places): Promise<readonly Figure[]> {
  const folder = mkdtempSync(path.join(tmpdir(), 'hacluster-bench-'));
  const [design, preload] = [path.join(folder, 'design.hacluster'), path.join(folder, 'usage.cjs')];
  writeFileSync(preload, reporter);
  const figures: Figure[] = [];
  for (const size of commandSizes.filter(([, count]) => count <= machines)) {
    let aim: number | undefined;
    for (const [label, args] of Object.entries(measuredCommands)) {
      writeFileSync(design, mixedDesign(size[0], size[1]) + (label === 'targets' ? mixedTiers : ''));
      const usage = Array.from({ length: runs }, () =>
        usageOf(['-r', preload, path.join(bundles, 'cli.js'), ...args, design]),
      );
      const name = commandFigureName(label, size);
      const time = figureOf(
        name,
        'ms',
        usage.map(({ ms }) => ms),
        aim,
      );
      aim ??= maxTimesCheck * time.median;
      figures.push(
        time,
        figureOf(
          `${name}, memory`,
          'MB',
          usage.map(({ mb }) => mb),
          maxMemoryMb,
        ),
      );
    }
  }
  rmSync(folder, { recursive: true });
  return Promise.resolve(figures);
}
