/** Commands beside those of an earlier release, as whole processes that take turns. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { mixedDesign } from '../generate';
import { figureOf, type Figure, type Places } from '../measure';
import { processorTimeOf } from './processes';

/** The commands, each with its numbers of nodes and virtual machines. */
const comparedCommands = [
  ['check', [64, 1000]],
  ['check', [8, 300]],
  ['capacity', [8, 300]],
  ['export --to html', [8, 300]],
] as const;

const runs = 3;

/** The name of a figure is that of the command, followed by `: now`, or by `: release` and its version. */
export function measureEarlier(
  _nodes: number,
  _machines: number,
  { bundles, earlier }: Places,
): Promise<readonly Figure[]> {
  if (earlier === undefined) return Promise.resolve([]);
  const version = execFileSync(process.execPath, [earlier, '--version'], { encoding: 'utf8' }).trim();
  const design = join(bundles, 'earlier.hacluster');
  const figures = comparedCommands.flatMap(([command, size]) => {
    writeFileSync(design, mixedDesign(size[0], size[1]));
    const timeOf = (program: string): number => {
      const ms = processorTimeOf(process.execPath, [program, ...command.split(' '), design]);
      if (ms === undefined) throw new Error(`${program} ${command} failed or took too long.`);
      return ms;
    };
    const before: number[] = [];
    const now: number[] = [];
    for (let run = 0; run < runs; run += 1) {
      before.push(timeOf(earlier));
      now.push(timeOf(join(bundles, 'cli.js')));
    }
    const name = `${command}, ${size[0]} nodes, ${size[1]} machines`;
    return [figureOf(`${name}: release ${version}`, 'ms', before), figureOf(`${name}: now`, 'ms', now)];
  });
  return Promise.resolve(figures);
}
