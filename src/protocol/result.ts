/**
 * Requests for the result of a run, its remedies, and reports. Times are simulated, in ms; texts are ready for display.
 */

import { RequestType } from 'vscode-jsonrpc';
import type { Assumption } from '../simulation/rules';
import type { RunParams, CandidateRow, ExpectationRow } from './common';

/** An outage. `to_ms` is null if it lasts until the end of the run. */
export interface ResultBar {
  readonly from_ms: number;
  readonly to_ms: number | null;
  /** Whether the virtual machine was waiting for a node with enough memory. Otherwise it was failing over. */
  readonly waiting: boolean;
}

/** One row of the table of outages. */
export interface ResultOutage {
  readonly kind: 'virtual_machine' | 'group' | 'workload' | 'guest_cluster' | 'nlb_cluster';
  readonly name: string;
  /** Memory of a virtual machine; empty for other elements. */
  readonly memory: string;
  readonly bars: readonly ResultBar[];
  /** Total duration, for example `1 min 30.5 s`, `to the end` or `none`. */
  readonly total: string;
  /** The reason or the outcome, for example `moved to HV-04`. */
  readonly why: string;
}

export interface ResultView {
  readonly run: string;
  readonly session: string;
  readonly scenario: string;
  /** For example `PROD-HV, simulated to 31 min 21.5 s, 63 events`. */
  readonly subtitle: string;
  readonly verdict: { readonly good: boolean; readonly title: string; readonly sentence: string };
  readonly metrics: readonly { readonly value: string; readonly label: string; readonly why: string }[];
  readonly end_ms: number;
  /** Pairs of times. Nothing happens between them for so long that the axis omits the interval. */
  readonly folds: readonly number[];
  /**
   * Elements with an outage come first. `unharmed` counts the virtual machines without an outage that are not listed,
   * `unlisted` those with one.
   */
  readonly outages: readonly ResultOutage[];
  readonly unharmed: number;
  readonly unlisted: number;
  readonly expectations: readonly ExpectationRow[];
  /** The nodes that were rejected for the virtual machine that waited longest; null if none waited. */
  readonly wait: { readonly title: string; readonly candidates: readonly CandidateRow[] } | null;
  /** Assumptions that influenced the run, each with its section of the manual. */
  readonly assumptions: readonly Assumption[];
}

/** A change that would have prevented or shortened the outages of this run. */
export interface RemedyRow {
  readonly title: string;
  /** The new text in the design if it is a single line, for example `memory = 48GB`. */
  readonly line: string | null;
  /** For example `no cost` or `new hardware`. */
  readonly cost: string;
  /** The result with this change, for example `ERP1 down for 1 min 31.5 s, 5 of 5 pass`. */
  readonly outcome: string;
}

/**
 * The result of the run that the panels of a design show. null: the run has ended, or another one
 * is shown.
 */
export type ResultParams = RunParams;
export type ResultResult = ResultView | null;

/** Changes that would have helped. The run is simulated again for each, which can take a while. */
export type RemediesParams = RunParams;
export type RemediesResult = readonly RemedyRow[] | null;

/** The result as a report, including the suggested changes. */
export type ResultReportParams = RunParams & ReportOptions;
export type ResultReportResult = string | null;

/** The files of the design with one of the suggested changes. */
export interface RemedyEditParams extends RunParams {
  /** Index in the list of suggestions. */
  readonly remedy: number;
}
export type RemedyEditResult = readonly { readonly uri: string; readonly text: string }[] | null;

export type ReportFormat = 'html' | 'markdown';

/** How a report is written. */
export interface ReportOptions {
  readonly format: ReportFormat;
  /** Name of the program and date of the report, for its last line. */
  readonly origin: string;
}

/** Creates the report of a design. */
export interface DesignReportParams extends ReportOptions {
  readonly uri: string;
}

/** `refused`: the reason why there is no report. */
export type DesignReportResult = { readonly text: string } | { readonly refused: string };

/** Returns the verdict and the outages of a run. */
export const resultRequest = new RequestType<ResultParams, ResultResult, void>('hacluster/result');

/** Returns the changes that would have shortened the outages of a run. */
export const remediesRequest = new RequestType<RemediesParams, RemediesResult, void>('hacluster/savings');

/** Returns the edit for one of these changes. */
export const remedyEditRequest = new RequestType<RemedyEditParams, RemedyEditResult, void>('hacluster/savingChange');

/** Writes the report of a run. */
export const resultReportRequest = new RequestType<ResultReportParams, ResultReportResult, void>(
  'hacluster/resultReport',
);

/** Writes the report of a design. */
export const designReportRequest = new RequestType<DesignReportParams, DesignReportResult, void>(
  'hacluster/designReport',
);
