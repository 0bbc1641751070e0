/** Finds out where the output of a command goes: to a terminal or to a pipe, with or without color. */

/** Standard output or standard error. */
export interface OutputStream {
  /** The width of the terminal; undefined for a pipe or a file. */
  readonly columns: number | undefined;
  readonly hasColor: boolean;
}

export interface Display {
  readonly stdout: OutputStream;
  readonly stderr: OutputStream;
  /** Whether a terminal also gets the details, which a pipe always gets. */
  readonly isVerbose: boolean;
}

export const pipe: OutputStream = { columns: undefined, hasColor: false };

export const pipes: Display = { stdout: pipe, stderr: pipe, isVerbose: false };

/** For a terminal that does not report its size. */
const usualColumns = 80;

/** Follows no-color.org and force-color.org. As in Node.js, `FORCE_COLOR` wins, and 0 or false turns color off. */
export function describeStream(
  { isTTY = false, columns = 0 }: { readonly isTTY?: boolean; readonly columns?: number },
  { FORCE_COLOR = '', NO_COLOR = '', TERM }: NodeJS.ProcessEnv,
): OutputStream {
  const hasColor =
    FORCE_COLOR === '' ? isTTY && NO_COLOR === '' && TERM !== 'dumb' : !['0', 'false'].includes(FORCE_COLOR);
  return { columns: isTTY ? columns || usualColumns : undefined, hasColor };
}
