/** One figure of the benchmark. */
export interface Figure {
  readonly name: string;
  readonly unit: 'ms' | 'MB' | 'B' | '1/s';
  readonly median: number;
  readonly p95: number;
  readonly runs: number;
  /** What the median is to be at most, in the same unit; at least where it counts what is done in a second. */
  readonly bar?: number;
  /** Median of the processor time of a call, ms: what other work on the machine does not count towards. Only for what is timed. */
  readonly processor?: number;
}

/** The folders that a part of the benchmark needs. */
export interface Places {
  /** The built language server and command. */
  readonly bundles: string;
  /** The `dist/cli.js` of an earlier release. */
  readonly earlier: string | undefined;
}

/** The value at a share (0 to 1) of the ordered values. */
function quantile(ordered: readonly number[], share: number): number {
  return ordered[Math.min(ordered.length - 1, Math.floor(share * ordered.length))] ?? Number.NaN;
}

/** Figures from measured values. */
export function figureOf(name: string, unit: Figure['unit'], values: readonly number[], bar?: number): Figure {
  const ordered = [...values].sort((a, b) => a - b);
  const figure = { name, unit, median: quantile(ordered, 0.5), p95: quantile(ordered, 0.95), runs: values.length };
  return bar === undefined ? figure : { ...figure, bar };
}

/** Times `runs` calls, each with its number, after `warmups` calls that do not count: by the clock, and by the processor. */
export async function time(name: string, runs: number, call: (run: number) => unknown, warmups = 0): Promise<Figure> {
  const values: number[] = [];
  const processor: number[] = [];
  for (let run = -warmups; run < runs; run += 1) {
    const before = process.cpuUsage();
    const start = performance.now();
    await call(run);
    const took = performance.now() - start;
    const { user, system } = process.cpuUsage(before);
    if (run < 0) continue;
    values.push(took);
    processor.push((user + system) / 1000);
  }
  return { ...figureOf(name, 'ms', values), processor: figureOf(name, 'ms', processor).median };
}

/**
 * How long a call takes where nothing else is to be done, at most, in ms: the lesser of clock and processor time. The clock counts what
 * others on the machine do meanwhile, the processor what this process does beside the call: its compiler and its garbage collector.
 */
export async function undisturbed<T>(call: () => Promise<T>): Promise<{ readonly ms: number; readonly result: T }> {
  const before = process.cpuUsage();
  const start = performance.now();
  const result = await call();
  const took = performance.now() - start;
  const { user, system } = process.cpuUsage(before);
  return { ms: Math.min(took, (user + system) / 1000), result };
}

/** Processor time of a call in ms, which other work on the machine does not count towards, and what the call gave. */
export function processorTime<T>(call: () => T): { readonly ms: number; readonly result: T } {
  const start = process.cpuUsage();
  const result = call();
  const { user, system } = process.cpuUsage(start);
  return { ms: (user + system) / 1000, result };
}

/** The figures as a table for people. */
export function tableOf(figures: readonly Figure[]): string {
  const rows = figures.map((one) => [
    one.name,
    one.median.toFixed(2),
    one.p95.toFixed(2),
    one.processor?.toFixed(2) ?? '',
    one.unit,
    String(one.runs),
    one.bar?.toFixed(0) ?? '',
    one.bar === undefined ? '' : `${((one.median / one.bar) * 100).toFixed(0)} %`,
  ]);
  const all = [['', 'median', '95 %', 'processor', 'unit', 'runs', 'bar', 'of it'], ...rows];
  const widths = all[0]?.map((_, column) => Math.max(...all.map((row) => (row[column] ?? '').length))) ?? [];
  return all
    .map((row) =>
      row
        .map((cell, column) => (column === 0 ? cell.padEnd(widths[0] ?? 0) : cell.padStart(widths[column] ?? 0)))
        .join('  '),
    )
    .join('\n');
}
