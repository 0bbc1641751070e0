import type { DataPoint } from '../breakpoints/data';

/** A list whose rows are created on request, because lists of a large cluster have thousands of rows. */
export interface Lines {
  readonly count: number;
  /** Returns `count` rows, starting at `start`. undefined: all remaining rows. */
  list(start: number, count: number | undefined): readonly Variable[];
}

/** A row of the Variables view. */
export interface Variable {
  readonly name: string;
  readonly value: string;
  /** The expression that watches the value; undefined if it cannot be watched. */
  readonly expression?: string | undefined;
  /** The target of a data breakpoint on the value. */
  readonly point?: DataPoint | undefined;
  readonly children?: Lines | undefined;
}

/** A top-level section of the Variables view. `late`: computed only when the user expands it. */
export interface VariableScope {
  readonly name: string;
  readonly lines: Lines;
  readonly late?: true;
}

/** Creates a list with one row for each item. Rows are created when they are shown. */
export function variableLines<T>(declarations: readonly T[], make: (element: T) => Variable): Lines {
  return {
    count: declarations.length,
    list: (start, count) => declarations.slice(start, count === undefined ? undefined : start + count).map(make),
  };
}

/** A list without rows. */
export const noLines: Lines = { count: 0, list: () => [] };

/** Creates a short list. `make` is called once, when the list is first read. */
export function fewLines(make: () => readonly Variable[]): Lines {
  let made: readonly Variable[] | undefined;
  const all = (): readonly Variable[] => (made ??= make());
  return {
    get count() {
      return all().length;
    },
    list: (start, count) => all().slice(start, count === undefined ? undefined : start + count),
  };
}
