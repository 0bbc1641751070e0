/** Whole commands as users call them, with default options, on designs of usual sizes and on the largest. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { formatNumber } from '../src/util/text';
import { mixedDesign, mixedTiers, twoSiteDesign } from './generate';
import { figureOf, type Figure, type Places } from './measure';

export interface MeasuredDesign {
  readonly nodes: number;
  readonly machines: number;
  readonly sites: 1 | 2;
}

export const usualDesigns: readonly MeasuredDesign[] = [
  { nodes: 4, machines: 60, sites: 1 },
  { nodes: 4, machines: 60, sites: 2 },
  { nodes: 8, machines: 300, sites: 1 },
  { nodes: 8, machines: 300, sites: 2 },
];

/** `check` comes first, because the `aim` of the others is a multiple of its time. */
export const measuredCommands: readonly { readonly args: readonly string[]; readonly aim?: number }[] = [
  { args: ['check'] },
  { args: ['verify'], aim: 4 },
  { args: ['targets'], aim: 4 },
  { args: ['capacity'], aim: 3 },
  { args: ['export', '--to', 'html'], aim: 5 },
];

const maxMemoryMb = 1024;

/** Returns `300 VMs, 8 nodes, 2 sites`. The names of the figures of a design begin with it. */
export function designLabel({ nodes, machines, sites }: MeasuredDesign): string {
  return `${formatNumber(machines)} VMs, ${nodes} nodes, ${sites === 1 ? '1 site' : '2 sites'}`;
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

function runCommand(args: readonly string[], text: string, runs: number, { bundles }: Places) {
  const folder = mkdtempSync(path.join(tmpdir(), 'hacluster-bench-'));
  const file = path.join(folder, 'design.hacluster');
  const preload = path.join(folder, 'usage.cjs');
  writeFileSync(preload, reporter);
  writeFileSync(file, text);
  const usage = Array.from({ length: runs }, () =>
    usageOf(['-r', preload, path.join(bundles, 'cli.js'), ...args, file]),
  );
  rmSync(folder, { recursive: true });
  return usage;
}

/** Runs a command on a design several times, and returns the processor time of each run in ms. */
export function processorTimes(args: readonly string[], text: string, runs: number, places: Places): readonly number[] {
  return runCommand(args, text, runs, places).map(({ ms }) => ms);
}

/** Returns the time of each command, and then the peak memory of all. */
function measureDesign(design: MeasuredDesign, runs: number, places: Places): readonly Figure[] {
  const text = (design.sites === 1 ? mixedDesign : twoSiteDesign)(design.nodes, design.machines);
  const figures: Figure[] = [];
  let peakMb = 0;
  for (const { args, aim } of measuredCommands) {
    const usage = runCommand(args, text + (args[0] === 'targets' ? mixedTiers : ''), runs, places);
    const times = usage.map(({ ms }) => ms);
    figures.push(
      figureOf(`${designLabel(design)}: ${args.join(' ')}`, 'ms', times, aim && figures[0] && aim * figures[0].median),
    );
    peakMb = Math.max(peakMb, ...usage.map(({ mb }) => mb));
  }
  return [...figures, figureOf(`${designLabel(design)}: peak memory`, 'MB', [peakMb], maxMemoryMb)];
}

/** Measures the usual designs of at most so many virtual machines. */
export function measureCommands(_nodes: number, machines: number, places: Places): readonly Figure[] {
  return usualDesigns.filter((one) => one.machines <= machines).flatMap((one) => measureDesign(one, 3, places));
}

/** Runs each command only once, because together they take minutes. */
export function measureLargeCommands(nodes: number, machines: number, places: Places): readonly Figure[] {
  return measureDesign({ nodes, machines, sites: 1 }, 1, places);
}
