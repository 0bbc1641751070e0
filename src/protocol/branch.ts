/** The comparison of a simulation with its branch. `own` is the original run, and `other` the branch. */

import { RequestType } from 'vscode-jsonrpc';

/** A key number of a whole run, for both runs. */
export interface ComparedMetric {
  readonly label: string;
  readonly own: string;
  readonly other: string;
}

/** An outage. `to_ms` is null if it lasts until the end of the run. */
export interface ComparedBar {
  readonly from_ms: number;
  readonly to_ms: number | null;
}

/** The outages of one element: their total duration, and when they happen. */
export interface ComparedOutage {
  readonly name: string;
  readonly own: { readonly total: string; readonly bars: readonly ComparedBar[] };
  readonly other: { readonly total: string; readonly bars: readonly ComparedBar[] };
}

export interface RunDifference {
  /** The key numbers of both runs as a whole. */
  readonly metrics: readonly ComparedMetric[];
  /** The differing outages of both runs. `unlistedOutages` counts those that are left out. */
  readonly outages: readonly ComparedOutage[];
  readonly unlistedOutages: number;
  /** End of the longer run. */
  readonly end_ms: number;
}

export interface BranchView extends RunDifference {
  /** The run that the panel shows. */
  readonly shown: 'own' | 'other';
}

/** The other session of a pair, and its position at the same time. null if there is none. */
export type OtherRunResult = {
  readonly session: string;
  readonly step: number;
  readonly isWaiting?: boolean | undefined;
} | null;

export const otherRunRequest = new RequestType<{ readonly session: string }, OtherRunResult, void>(
  'hacluster/otherRun',
);
