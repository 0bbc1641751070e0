/** Finds the rows of a list that hold sums of other rows. */
import type { ImportReport } from '../remark';

const words =
  '(?:grand ?|sub-?|sous-|zwischen|teil|gesamt)?(?:totals?|totale|totaal|sums?|summe|somme|suma|ergebnis|gesamt)';

/** The whole name is a word for sums. */
const onlyWord = new RegExp(`^${words}\\b(?!-\\d)[^a-z]*$`, 'i');

/** The name has such a word, as `Production Total` does. */
const withWord = new RegExp(`(?:^|[\\s(:])${words}(?:$|[\\s):])`, 'i');

/** The name has it as a part, as `Prod_Total` does. A virtual machine can have such a name, too. */
const withPart = new RegExp(`(?:^|[^a-z])${words}(?:$|[^a-z])`, 'i');

/** Checks whether a text has a word for sums. */
export function hasWordForSums(text: string): boolean {
  return withWord.test(text);
}

/** Subtotals are nested, so a sum can begin after any of this many earlier ones. */
const maxNested = 50;

const isAbout = (one: number, other: number): boolean => one > 0 && Math.abs(one - other) <= one / 200;

interface Row {
  readonly name: string;
  readonly memory: number;
  /** Whether it has a value that a sum does not have, such as a state. */
  readonly isDescribed: boolean;
}

/** Returns the rows whose memory is that of the group of rows before them. `leastRows`: how many rows such a group must have. */
function sumsOfRowsBefore(rows: readonly Row[], leastRows: (row: Row) => number): readonly Row[] {
  const nothing = { count: 0, memory: 0 };
  let total = nothing;
  // The totals before each group.
  const starts: (typeof total)[] = [];
  return rows.filter((row) => {
    const least = leastRows(row);
    const isSum =
      least <= total.count &&
      [nothing, ...starts.slice(-maxNested)].some(
        ({ count, memory }) => total.count - count >= least && isAbout(row.memory, total.memory - memory),
      );
    if (isSum || row.memory === 0) starts.push(total);
    else total = { count: total.count + 1, memory: total.memory + row.memory };
    return isSum;
  });
}

/**
 * Leaves out the rows with the sums of a table. A row that has none of the `descriptive` fields is one if its name is a word for sums, or if it has
 * more memory than any row with such a field. A row whose memory is that of the group above or below it is one if its name has such a word, or if
 * only it lacks these fields.
 */
export function withoutSums<
  Field extends string,
  T extends {
    readonly text: (field: Field | 'name') => string | undefined;
    readonly number: (field: 'memory') => number | undefined;
  },
>(all: readonly T[], descriptive: readonly Field[], report: ImportReport): readonly T[] {
  const rows = all.map((row) => ({
    row,
    name: row.text('name') ?? '',
    memory: row.number('memory') ?? 0,
    isDescribed: descriptive.some((field) => row.text(field) !== undefined),
  }));
  const described = rows.filter(({ isDescribed }) => isDescribed);
  const largest = described.length === 0 ? Infinity : described.reduce((max, { memory }) => Math.max(max, memory), 0);
  const named = rows.filter(({ name }) => name !== '');
  const byName = ({ name, isDescribed }: Row): number =>
    hasWordForSums(name) ? 1 : !isDescribed && withPart.test(name) ? 2 : Infinity;
  const byBareness = ({ isDescribed }: Row): number =>
    !isDescribed && described.length > rows.length / 2 ? 2 : Infinity;
  const sums = new Set([
    ...named.filter(({ name, memory, isDescribed }) => !isDescribed && (onlyWord.test(name) || memory > largest)),
    ...sumsOfRowsBefore(named, (row) => Math.min(byName(row), byBareness(row))),
    ...sumsOfRowsBefore(named.toReversed(), byName),
  ]);
  const kept = named.filter((row) => !sums.has(row));
  for (const row of named) {
    if (sums.has(row)) report.collect('left_out', row.name, (names) => `Left out as totals: ${names}.`);
    else if (!row.isDescribed && row.memory > 0 && hasWordForSums(row.name))
      report.collect(
        'assumed',
        row.name,
        (names) =>
          `These rows are named like totals, but are not the sum of the rows beside them: ${names}. They count: if they are totals, delete them.`,
      );
  }
  const [last, ...others] = kept.toReversed();
  if (
    last &&
    described.length === 0 &&
    others.length > 2 &&
    last.memory > 0 &&
    last.memory === others.reduce((sum, { memory }) => sum + memory, 0)
  )
    report.add(
      'assumed',
      last.name,
      `The last row, ${last.name}, has the memory of all others together. It counts: if it is their sum, delete it.`,
    );
  return rows.filter((row) => !sums.has(row)).map(({ row }) => row);
}
