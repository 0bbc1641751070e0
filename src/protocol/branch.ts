/** The comparison of a simulation with its branch, and the messages of its page. */

import { RequestType } from 'vscode-jsonrpc';
import type { Step } from './diagram';
import type { PageVerdictView } from './pages';

/**
 * Compares two sessions at the same simulated time, which is the current time of the leading
 * session. Up to the point where the runs differ, this is the same event in both.
 */
export interface DifferenceParams {
  readonly session: string;
  readonly other: string;
  /** The leading session is the one that was moved last. */
  readonly lead: 'own' | 'other';
}

/** State of an element in one of the runs. */
export interface ComparedState {
  /** As written in the design language; null if it has none. */
  readonly state: string | null;
  /** For example `online on HostA`. */
  readonly text: string;
}

/** A node or group whose state differs between the runs. */
export interface DifferenceRow {
  readonly kind: 'node' | 'group';
  readonly name: string;
  readonly own: ComparedState;
  readonly other: ComparedState;
}

/** One of the two runs. */
export interface ComparedRun {
  /** The title of the run, which follows its actions. */
  readonly title: string;
  /** The result of the whole run. */
  readonly result: Omit<PageVerdictView, 'detail'>;
  /** The step that is compared. */
  readonly comparedStep: Step;
  /** The step at which its session is paused. */
  readonly pausedAt: number;
}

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

/** An action that only one of the runs has. */
export interface DifferentAction {
  readonly run: 'own' | 'other';
  readonly time_ms: number;
  readonly text: string;
}

export interface RunDifference {
  readonly cluster: string;
  /** The compared time, in ms. */
  readonly time_ms: number;
  readonly own: ComparedRun;
  readonly other: ComparedRun;
  /**
   * Where the runs begin to differ: the number of events they share, and the time of the first different event. null:
   * they are identical.
   */
  readonly fork: { readonly step: number; readonly time_ms: number } | null;
  /** The earliest first. */
  readonly actions: readonly DifferentAction[];
  /** The differences at this time. `unlisted` counts those that are left out because the list would be too long. */
  readonly rows: readonly DifferenceRow[];
  readonly unlisted: number;
  /** Number of nodes and groups with the same state in both runs. */
  readonly same: number;
  /** The key numbers of both runs as a whole. */
  readonly metrics: readonly ComparedMetric[];
  /** The differing outages of both runs. `unlistedOutages` counts those that are left out. */
  readonly outages: readonly ComparedOutage[];
  readonly unlistedOutages: number;
  /** End of the longer run. */
  readonly end_ms: number;
}
/** null: one of the sessions has ended. */
export type DifferenceResult = RunDifference | null;

/** Messages to the page that shows two runs side by side. */
export type ToBranchPage =
  | {
      readonly type: 'difference';
      /** Titles of the runs. The branch is on the right. */
      readonly names: { readonly own: string; readonly other: string };
      readonly difference: RunDifference;
    }
  /** A session has ended. The page keeps showing the last comparison. */
  | { readonly type: 'ended'; readonly name: string }
  | { readonly type: 'failed'; readonly message: string };

/** Messages from that page. `own` is the original run, `other` the branch. */
export type FromBranchPage =
  | { readonly type: 'goToStep'; readonly run: 'own' | 'other'; readonly step: number }
  /** Ask the user for an action to add to one of the runs. */
  | { readonly type: 'injectFault'; readonly run: 'own' | 'other' };

/** Type of the webview panels that compare two runs. */
export const branchPanelType = 'hacluster.branch';

/** Compares two runs. */
export const differenceRequest = new RequestType<DifferenceParams, DifferenceResult, void>('hacluster/difference');
