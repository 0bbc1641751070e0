/**
 * Records which values of a design each rule has read, so that an edit only repeats the rules that it affects. Such a
 * value is called a cell, and is identified by a table and a key, for example `nodes` and the key of a node.
 */

/**
 * A calculation that is repeated when its inputs change. `run` counts its runs; only the reads of the last one are
 * valid.
 */
export interface CellReader {
  run: number;
}

/** Records which cells the running calculation reads. */
export interface ReadRecorder {
  /** Returns a function that records a read of a cell in the table. It is called with the key of the cell. */
  tableRecorder(table: string): (key: string) => void;
  /** Like `tableRecorder`, for a single cell, which is looked up only once. */
  cellRecorder(table: string, key: string): () => void;
  /** Identifies the current run among those of all readers. */
  runId(): number;
}

/** Records which reader has read which cells, and finds the readers of a cell. */
interface ReadTracker<R extends CellReader> extends ReadRecorder {
  /** Runs a reader. The cells that it reads replace those of its last run. */
  track<T>(reader: R, work: () => T): T;
  /** Forgets the reads of a reader. */
  forget(reader: R): void;
  /** Returns the readers that read a cell in their last run. */
  readersOf(table: string, key: string): readonly R[];
  /**
   * Moves up to `maxReads` pending reads to their cells. Returns whether there are more. `readersOf` moves all of them.
   */
  indexReads(maxReads: number): boolean;
}

/**
 * A read of a cell in one run of a reader. The reads of a cell are a linked list: most cells have one or two, and an
 * array would reserve memory for a dozen.
 */
interface Read<R> {
  readonly reader: R;
  readonly run: number;
  next: Read<R> | undefined;
}

/**
 * The reads of one cell. Reads of earlier runs are invalid. They are only removed when they can outnumber the valid
 * ones.
 */
interface Cell<R> {
  /** The newest read comes first. */
  reads: Read<R> | undefined;
  count: number;
  /** Number of reads at which invalid ones are removed. */
  limit: number;
  /** Whether the cell must be kept without reads, because a function returned by `cellRecorder` refers to it. */
  isPinned: boolean;
}

/** Number of reads at which invalid ones are removed for the first time. */
const initialLimit = 8;

/**
 * Reads in the order in which they were recorded. They are moved to their cells later, because only the check of the
 * next version needs them there. This speeds up the first check, which records hundreds of thousands of reads.
 */
interface PendingReads<R> {
  readonly tables: Map<string, Cell<R>>[];
  readonly keys: string[];
  /** The runs that made the reads; `runId` identifies the last one. */
  readonly runs: RunOfReader<R>[];
  runId: number;
  /** Number of reads that were already moved to their cells, and number of their runs. */
  indexed: number;
  indexedRuns: number;
}

/** A run of a reader. Its reads begin at index `first` and end at the first read of the next run. */
interface RunOfReader<R> {
  readonly reader: R;
  readonly run: number;
  readonly first: number;
}

function noPendingReads<R>(): PendingReads<R> {
  return { tables: [], keys: [], runs: [], runId: 0, indexed: 0, indexedRuns: 0 };
}

/** Creates a tracker without any reads. */
export function createReadTracker<R extends CellReader>(): ReadTracker<R> {
  const tables = new Map<string, Map<string, Cell<R>>>();
  let current: R | undefined;
  let runId = 0;
  let pending = noPendingReads<R>();

  const tableOf = (name: string): Map<string, Cell<R>> => {
    const table = tables.get(name) ?? new Map<string, Cell<R>>();
    tables.set(name, table);
    return table;
  };
  const cellIn = (table: Map<string, Cell<R>>, key: string): Cell<R> => {
    const known = table.get(key);
    if (known) return known;
    const entry: Cell<R> = { reads: undefined, count: 0, limit: initialLimit, isPinned: false };
    table.set(key, entry);
    return entry;
  };
  const read = (cell: Cell<R>, reader: R, run: number): void => {
    const last = cell.reads;
    if (last?.reader === reader && last.run === run) return;
    if (cell.count >= cell.limit) removeInvalid(cell);
    cell.reads = { reader, run, next: cell.reads };
    cell.count += 1;
  };
  const indexReads = (maxReads: number): boolean => {
    const { tables: at, keys, runs } = pending;
    const end = Math.min(keys.length, pending.indexed + maxReads);
    for (let index = pending.indexed; index < end; index += 1) {
      if (runs[pending.indexedRuns]?.first === index) pending.indexedRuns += 1;
      const [table, key, entry] = [at[index], keys[index], runs[pending.indexedRuns - 1]];
      // A reader that has run again since then has recorded its inputs again.
      if (!table || key === undefined || !entry || entry.reader.run !== entry.run) continue;
      read(cellIn(table, key), entry.reader, entry.run);
    }
    pending.indexed = end;
    if (end < keys.length) return true;
    pending = noPendingReads();
    return false;
  };
  return {
    tableRecorder: (name) => {
      const table = tableOf(name);
      // Skip the last three keys: rules often alternate between a few cells, those of the resources of a group.
      let last: string | undefined;
      let second: string | undefined;
      let third: string | undefined;
      let lastRunId = runId;
      return (key) => {
        if (!current) return;
        if (runId !== lastRunId) {
          lastRunId = runId;
          last = undefined;
          second = undefined;
        } else if (key === last || key === second || key === third) return;
        third = second;
        second = last;
        last = key;
        if (pending.runId !== runId) {
          pending.runId = runId;
          pending.runs.push({ reader: current, run: current.run, first: pending.keys.length });
        }
        pending.tables.push(table);
        pending.keys.push(key);
      };
    },
    cellRecorder: (name, key) => {
      const cell = cellIn(tableOf(name), key);
      cell.isPinned = true;
      return () => {
        if (current) read(cell, current, current.run);
      };
    },
    runId: () => runId,
    track: (reader, work) => {
      reader.run += 1;
      runId += 1;
      current = reader;
      try {
        return work();
      } finally {
        current = undefined;
      }
    },
    forget: (reader) => {
      reader.run += 1;
    },
    indexReads,
    readersOf: (name, key) => {
      indexReads(Infinity);
      const table = tableOf(name);
      const cell = table.get(key);
      if (!cell) return [];
      removeInvalid(cell);
      if (!cell.reads && !cell.isPinned) table.delete(key);
      const readers: R[] = [];
      for (let one = cell.reads; one; one = one.next) readers.push(one.reader);
      return readers;
    },
  };
}

/** Removes the reads of earlier runs. */
function removeInvalid<R extends CellReader>(cell: Cell<R>): void {
  let first: Read<R> | undefined;
  let last: Read<R> | undefined;
  let count = 0;
  for (let read = cell.reads; read; read = read.next) {
    if (read.reader.run !== read.run) continue;
    if (last) last.next = read;
    else first = read;
    last = read;
    count += 1;
  }
  if (last) last.next = undefined;
  cell.reads = first;
  cell.count = count;
  cell.limit = Math.max(initialLimit, 2 * count);
}
