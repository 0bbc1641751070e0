import type { Runner } from 'mocha';

export interface Counts {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
}
/** The counts of the files without a failure, which do not run again. */
export type OtherFiles = Omit<Counts, 'failed'>;
export interface Judged extends Counts {
  /** The files to run again. */
  readonly failedIn: readonly string[];
  readonly others?: OtherFiles;
  readonly failedTests: readonly string[];
  /** The tests that passed only at their second try. */
  readonly flaky: readonly string[];
  readonly problem?: string;
}
export function countsLine(counts: Counts): string;
export function failedInLine(names: Iterable<string>, others: OtherFiles): string;
export function trackFailedFiles(runner: Runner, nameOf: (file: string) => string): () => string[];
export function progressLine(done: number, total: number): string;
export function readProgress(line: string): number | undefined;
export function trackProgress(runner: Runner, print: (line: string) => void): void;
export function trackDurations(runner: Runner, nameOf: (file: string) => string): () => string[];
export function slowestFiles(durations: readonly { readonly file: string; readonly ms: number }[]): string[];
export function explainsFailure(line: string): boolean;
export function failedTestLine(name: string): string;
export function broken(problem: string): Judged;
export function judge(run: { readonly code: number; readonly output: string }): Judged;
export function afterSecondTry(first: Judged, again: Judged): Judged;
export function summarize(
  results: readonly (Judged & { readonly title: string })[],
  isStrict: boolean,
): { readonly lines: readonly string[]; readonly total: Counts };
