/** Leaves out the rows of a list that make no sense, so that one of them cannot block the answer for all others. */
import type { ImportReport } from './remark';

const terabyte = 1024 ** 4;

/** Hyper-V gives a virtual machine at least 32 MB. The upper limits are beyond what real ones have. Sizes are in bytes. */
export const possibleFigures = {
  memory: [32 * 1024 ** 2, 12 * terabyte],
  processors: [0, 2048],
  storage: [0, 1024 * terabyte],
} as const;

type Figure = keyof typeof possibleFigures;

/** Why a row makes no sense: it has no memory, or this figure is impossible. */
export type Flaw = 'noMemory' | Figure;

/** Returns the flaw in the figures of a virtual machine; undefined if there is none. `needsMemory`: false if it can rightly have none. */
export function flawIn(
  figures: Readonly<Partial<Record<Figure, readonly number[]>>>,
  needsMemory: boolean,
): Flaw | undefined {
  if (needsMemory && figures.memory?.length === 0) return 'noMemory';
  return (['memory', 'processors', 'storage'] as const).find((figure) => {
    const [min, max] = possibleFigures[figure];
    return figures[figure]?.some((value) => value < min || value > max);
  });
}

const reasons: Readonly<Record<Flaw, string>> = {
  noMemory: 'they have no memory',
  memory: 'their memory is below 32 MB or above 12 TB',
  processors: 'their number of processors is negative or above 2,048',
  storage: 'their storage is negative or above 1,024 TB',
};

/** Returns the rows without a flaw, and names the others. If all have one, a column is at fault and not a row, so they stay. */
export function withoutUnusable<T>(
  rows: readonly T[],
  what: 'Virtual machines' | 'Hosts',
  judge: (row: T) => { readonly name: string; readonly flaw: Flaw | undefined },
  report: ImportReport,
): readonly T[] {
  const usable = rows.filter((row) => judge(row).flaw === undefined);
  if (usable.length === 0) return rows;
  for (const { name, flaw } of rows.map(judge))
    if (flaw)
      report.leaveOutRow(
        name,
        (names) => `${what} that are left out because ${reasons[flaw]}: ${names}. To count one, correct its row.`,
        { toConfirm: (names) => `leaving out ${names} (${flaw === 'noMemory' ? 'no memory' : `impossible ${flaw}`})` },
      );
  return usable;
}
