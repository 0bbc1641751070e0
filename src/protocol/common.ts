/** Types that the messages of several features share. */

/** A node that was considered in a placement decision. */
export interface CandidateRow {
  readonly node: string;
  readonly chosen: boolean;
  /** Why it was or was not chosen. */
  readonly rule: string;
  /** Memory; null if this Windows release does not check it. */
  readonly free: string | null;
  readonly needs: string | null;
}

/** An expectation and its result at the current step. */
export interface ExpectationRow {
  readonly text: string;
  readonly state: 'open' | 'passed' | 'failed';
  readonly detail: string;
  /** Position of the expectation; the line counts from 0. */
  readonly place: { readonly uri: string; readonly line: number } | null;
}

/** `hacluster/run`: the run with this id, if the panels of the design show it. */
export interface RunParams {
  readonly uri: string;
  readonly run: string;
}
