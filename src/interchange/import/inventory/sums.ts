/** Finds the rows of a list that hold sums or averages of other rows. */
import { subtotalName, sumName, sumWords } from '../../../util/spreadsheet';
import type { ImportReport } from '../remark';
import { possibleFigures } from '../unusable';

/** The name has it as a part, as `Prod_Total` does. A virtual machine can have such a name, too. */
const withPart = new RegExp(`(?:^|[^a-z])${sumWords}(?:$|[^a-z])`, 'i');

const statistic = /^(?:average|avg|minimum|maximum|durchschnitt|mittelwert|anzahl|moyenne)\W*$/i;

/** A virtual machine can have one of these names, too. */
const shortStatistic = /^(?:mean|median|min|max|count)\W*$/i;

/** Checks whether a text has a word for sums, or is one such as `Average`. */
export function namesSummary(text: string): boolean {
  return subtotalName.test(text) || statistic.test(text);
}

/** Subtotals are nested, so a sum can begin after any of this many earlier ones. */
const maxNested = 50;

/** A row with more never counts. */
const [, maxMemory] = possibleFigures.memory;

const isAbout = (one: number, other: number): boolean => one > 0 && Math.abs(one - other) <= one / 200;

interface Row {
  readonly name: string;
  readonly memory: number;
  /** Its other numbers, such as processors and storage; 0 for an empty cell. */
  readonly others: readonly number[];
  /** Whether it has a value that a sum does not have, such as a state. */
  readonly isDescribed: boolean;
}

/** What makes a row the sum of a group: how many rows that has at least, and whether the memory alone decides. */
interface Evidence {
  readonly rows: number;
  readonly isMemoryEnough?: boolean;
}

/** Returns the rows that are the sum of the group of rows before them. */
function sumsOfRowsBefore(rows: readonly Row[], evidenceFor: (row: Row) => Evidence | undefined): readonly Row[] {
  const nothing = { count: 0, memory: 0, others: [] as readonly number[] };
  let total = nothing;
  // The totals before each group.
  const starts: (typeof total)[] = [];
  return rows.filter((row) => {
    const evidence = evidenceFor(row);
    const hasOthers = ({ others }: typeof total): boolean =>
      row.others.every((value, at) => value === 0 || isAbout(value, (total.others[at] ?? 0) - (others[at] ?? 0)));
    const isSum =
      evidence !== undefined &&
      [nothing, ...starts.slice(-maxNested)].some(
        (start) =>
          total.count - start.count >= evidence.rows &&
          isAbout(row.memory, total.memory - start.memory) &&
          (evidence.isMemoryEnough === true || hasOthers(start)),
      );
    if (isSum || row.memory === 0) starts.push(total);
    if (!isSum)
      total = {
        count: total.count + Math.sign(row.memory),
        memory: total.memory + row.memory,
        others: row.others.map((value, at) => value + (total.others[at] ?? 0)),
      };
    return isSum;
  });
}

function byName({ name, isDescribed }: Row): Evidence | undefined {
  if (subtotalName.test(name)) return { rows: 1, isMemoryEnough: !isDescribed };
  return !isDescribed && withPart.test(name) ? { rows: 2 } : undefined;
}

/** Sizes are often powers of two, so one machine can have the memory and processors of two others. A sum needs more rows or numbers than that. */
function byNumbers({ others }: Row): Evidence | undefined {
  const count = others.filter((value) => value > 0).length;
  return count === 0 ? undefined : { rows: count === 1 ? 3 : 2 };
}

/** Returns the rows that are totals, and those that only may be. */
function findSums(rows: readonly Row[]): { readonly sums: ReadonlySet<Row>; readonly doubtful: ReadonlySet<Row> } {
  const described = rows.filter(({ isDescribed }) => isDescribed);
  const areMostDescribed =
    described.length > 0 && described.length >= rows.filter(({ name }) => !namesSummary(name)).length / 2;
  const isBare = ({ isDescribed }: Row): boolean => !isDescribed && areMostDescribed;
  const isStatistic = (row: Row): boolean =>
    statistic.test(row.name) ? !row.isDescribed : shortStatistic.test(row.name) && isBare(row);
  const listed = rows.filter((row) => !isStatistic(row));
  const sums = new Set([
    ...rows.filter((row) => isStatistic(row) || (!row.isDescribed && sumName.test(row.name))),
    ...sumsOfRowsBefore(listed, (row) => byName(row) ?? (isBare(row) ? byNumbers(row) : undefined)),
    ...sumsOfRowsBefore(listed.toReversed(), byName),
  ]);
  const kept = rows.filter((row) => !sums.has(row));
  const largest = described.reduce((max, { memory }) => Math.max(max, memory), 0);
  const isNamed = ({ name, memory, isDescribed }: Row): boolean =>
    !isDescribed && memory > 0 && (subtotalName.test(name) || shortStatistic.test(name));
  const doubtful = new Set([
    ...kept.filter((row) => isNamed(row) || (isBare(row) && row.memory > largest)),
    ...sumsOfRowsBefore(kept, (row) => (isBare(row) ? { rows: 2, isMemoryEnough: true } : undefined)),
    ...[kept, kept.toReversed()].flatMap((some) =>
      sumsOfRowsBefore(some, (row) => (row.isDescribed ? undefined : byNumbers(row))),
    ),
  ]);
  return { sums, doubtful };
}

/** How to find the totals in one kind of list. */
export interface SumSigns<Field extends string> {
  /** The fields that a total does not have. */
  readonly descriptive: readonly Field[];
  /** The numbers beside the memory that a total can have. */
  readonly numbers: readonly Field[];
  /** Whether a row that may be a total counts. More virtual machines are the worse outcome, and so are fewer hosts. */
  readonly countsInDoubt: boolean;
}

/** Leaves out the rows with the sums of a table, and reports those that may be sums. */
export function withoutSums<
  Field extends string,
  T extends {
    readonly text: (field: Field | 'name') => string | undefined;
    readonly number: (field: Field | 'memory') => number | undefined;
  },
>(all: readonly T[], { descriptive, numbers, countsInDoubt }: SumSigns<Field>, report: ImportReport): readonly T[] {
  const rows = all.map((row) => ({
    row,
    name: row.text('name') ?? '',
    memory: row.number('memory') ?? 0,
    others: numbers.map((field) => row.number(field) ?? 0),
    isDescribed: descriptive.some((field) => row.text(field) !== undefined),
  }));
  const named = rows.filter(({ name }) => name !== '');
  const { sums, doubtful } = findSums(named);
  for (const row of named) {
    if (sums.has(row)) report.leaveOutRow(row.name, (names) => `Left out as totals: ${names}.`);
    else if (doubtful.has(row) && countsInDoubt && row.memory <= maxMemory)
      report.collect(
        'missing',
        row.name,
        (names) =>
          `These rows may be totals, by their name or their memory: ${names}. They count: if they are totals, delete them.`,
        { mayBeSum: true },
      );
    else if (doubtful.has(row) && !countsInDoubt)
      report.leaveOutRow(
        row.name,
        (names) =>
          `These rows may be totals, by their name or their memory: ${names}. They do not count: if they are hosts, fill in their cluster.`,
      );
  }
  const kept = rows.filter((row) => !sums.has(row) && (countsInDoubt || !doubtful.has(row)));
  const [last, ...others] = kept.filter(({ name }) => name !== '').toReversed();
  if (
    last &&
    !rows.some(({ isDescribed }) => isDescribed) &&
    others.length > 2 &&
    last.memory > 0 &&
    last.memory === others.reduce((sum, { memory }) => sum + memory, 0)
  )
    report.add(
      'missing',
      last.name,
      `The last row, ${last.name}, has the memory of all others together. It counts: if it is their sum, delete it.`,
      { mayBeSum: true },
    );
  return kept.map(({ row }) => row);
}
