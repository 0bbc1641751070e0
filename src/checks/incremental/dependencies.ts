/** Records which values of a design each rule has read. */

/** A calculation that is repeated when its inputs change. Only the inputs of the last run count. */
export interface CellReader {
  run: number;
}

/** Records which cells the current reader uses. */
export interface Notes {
  /** Returns a function that records the use of a cell in the table. It is called with the key of the cell. */
  readerOf(table: string): (key: string) => void;
  /** Like `readerOf`, for a single cell, which is looked up only once. */
  noteOf(table: string, key: string): () => void;
  /** Identifies the current run of a reader. What one run has read does not count for the next. */
  turn(): number;
}

/** Records which reader has used which cells. A cell is a value in a design, identified by table and key. */
export interface DependencyCells<R extends CellReader> extends Notes {
  /** Runs a reader. The cells it uses replace those of its last run. */
  during<T>(reader: R, work: () => T): T;
  /** Forgets the cells that a reader has used. */
  forget(reader: R): void;
  /** Returns the readers that used a cell in their last run. */
  readersOf(table: string, key: string): readonly R[];
  /** Moves up to `most` new notes to their cells. Returns whether there are more. `readersOf` moves all of them. */
  sort(most: number): boolean;
}

/**
 * Records that a reader used a cell in one of its runs. The notes of a cell are a linked list: most cells have one or two, and an array would
 * reserve memory for a dozen.
 */
interface Note<R> {
  readonly reader: R;
  readonly run: number;
  next: Note<R> | undefined;
}

/**
 * The notes about one cell. Notes of earlier runs are invalid. They are not removed immediately, but when they can
 * outnumber the valid ones.
 */
interface Cell<R> {
  /** The newest note comes first. */
  notes: Note<R> | undefined;
  count: number;
  /** Number of notes at which invalid ones are removed. */
  limit: number;
  /** Whether the cell must be kept without notes, because a function returned by `noteOf` refers to it. */
  isHeld: boolean;
}

/** Number of notes at which invalid ones are removed for the first time. */
const firstLimit = 8;

/**
 * New notes in the order in which they were made. They are moved to their cells later, because only the check of the
 * next version needs them there. This makes the first check faster, which records hundreds of thousands of notes.
 */
interface NewNotes<R> {
  readonly tables: Map<string, Cell<R>>[];
  readonly keys: string[];
  /** The runs that made the notes, and the number of the last one. */
  readonly runs: RunOfReader<R>[];
  turn: number;
  /** Number of notes that were already moved to their cells, and number of their runs. */
  sorted: number;
  sortedRuns: number;
}

/** A run of a reader. Its notes begin at index `first` and end at the first note of the next run. */
interface RunOfReader<R> {
  readonly reader: R;
  readonly run: number;
  readonly first: number;
}

function noNewNotes<R>(): NewNotes<R> {
  return { tables: [], keys: [], runs: [], turn: 0, sorted: 0, sortedRuns: 0 };
}

/** Creates a table without notes. */
export function createCells<R extends CellReader>(): DependencyCells<R> {
  const tables = new Map<string, Map<string, Cell<R>>>();
  let current: R | undefined;
  let turn = 0;
  let newNotes = noNewNotes<R>();

  const tableOf = (name: string): Map<string, Cell<R>> => {
    const table = tables.get(name) ?? new Map<string, Cell<R>>();
    tables.set(name, table);
    return table;
  };
  const cellIn = (table: Map<string, Cell<R>>, key: string): Cell<R> => {
    const known = table.get(key);
    if (known) return known;
    const made: Cell<R> = { notes: undefined, count: 0, limit: firstLimit, isHeld: false };
    table.set(key, made);
    return made;
  };
  const note = (cell: Cell<R>, reader: R, run: number): void => {
    const last = cell.notes;
    if (last?.reader === reader && last.run === run) return;
    if (cell.count >= cell.limit) removeInvalid(cell);
    cell.notes = { reader, run, next: cell.notes };
    cell.count += 1;
  };
  const sort = (most: number): boolean => {
    const { tables: at, keys, runs } = newNotes;
    const end = Math.min(keys.length, newNotes.sorted + most);
    for (let index = newNotes.sorted; index < end; index += 1) {
      if (runs[newNotes.sortedRuns]?.first === index) newNotes.sortedRuns += 1;
      const [table, key, made] = [at[index], keys[index], runs[newNotes.sortedRuns - 1]];
      // A reader that has run again since then has recorded its inputs again.
      if (!table || key === undefined || !made || made.reader.run !== made.run) continue;
      note(cellIn(table, key), made.reader, made.run);
    }
    newNotes.sorted = end;
    if (end < keys.length) return true;
    newNotes = noNewNotes();
    return false;
  };
  return {
    readerOf: (name) => {
      const table = tableOf(name);
      // Rules often use the same few cells in turns: those of the resources of a group.
      let last: string | undefined;
      let second: string | undefined;
      let third: string | undefined;
      let lastTurn = turn;
      return (key) => {
        if (!current) return;
        if (turn !== lastTurn) {
          lastTurn = turn;
          last = undefined;
          second = undefined;
        } else if (key === last || key === second || key === third) return;
        third = second;
        second = last;
        last = key;
        if (newNotes.turn !== turn) {
          newNotes.turn = turn;
          newNotes.runs.push({ reader: current, run: current.run, first: newNotes.keys.length });
        }
        newNotes.tables.push(table);
        newNotes.keys.push(key);
      };
    },
    noteOf: (name, key) => {
      const cell = cellIn(tableOf(name), key);
      cell.isHeld = true;
      return () => {
        if (current) note(cell, current, current.run);
      };
    },
    turn: () => turn,
    during: (reader, work) => {
      reader.run += 1;
      turn += 1;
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
    sort,
    readersOf: (name, key) => {
      sort(Infinity);
      const table = tableOf(name);
      const cell = table.get(key);
      if (!cell) return [];
      removeInvalid(cell);
      if (!cell.notes && !cell.isHeld) table.delete(key);
      const readers: R[] = [];
      for (let one = cell.notes; one; one = one.next) readers.push(one.reader);
      return readers;
    },
  };
}

/** Removes invalid notes. */
function removeInvalid<R extends CellReader>(cell: Cell<R>): void {
  let first: Note<R> | undefined;
  let last: Note<R> | undefined;
  let count = 0;
  for (let note = cell.notes; note; note = note.next) {
    if (note.reader.run !== note.run) continue;
    if (last) last.next = note;
    else first = note;
    last = note;
    count += 1;
  }
  if (last) last.next = undefined;
  cell.notes = first;
  cell.count = count;
  cell.limit = Math.max(firstLimit, 2 * count);
}
