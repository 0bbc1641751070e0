/** The progress that long analyses report. */

/** Analyses are generators that yield this between runs, so that callers can show it or cancel. */
export interface Progress {
  readonly done: number;
  readonly total: number;
}
