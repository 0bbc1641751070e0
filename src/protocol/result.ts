/**
 * Requests for the result of a run, its remedies, and reports. Times are simulated, in ms; texts are ready for display.
 */

import { NotificationType, RequestType } from 'vscode-jsonrpc';
import type { Assumption } from '../simulation/rules';
import type { RunParams, CandidateRow, ExpectationRow } from './common';
import type { PlannedFile } from './files';
import type { RemedyList } from './remedies';

/** Something that must be known about a run, beside its headline. */
export interface ResultNote {
  readonly kind: 'caution' | 'outage';
  readonly text: string;
}

/** A setting that decides a part of a downtime, and where it is or would be stated. */
export interface DowntimeSetting {
  readonly text: string;
  readonly place: ExpectationRow['place'];
}

/** Where the time in a headline goes. `at`, `start` and `share` are fractions of the width of the chart. */
export interface DowntimeView {
  /** Can be empty. */
  readonly lead: string;
  readonly rto?: { readonly text: string; readonly at: number } | undefined;
  readonly parts: readonly {
    readonly title: string;
    readonly time: string;
    readonly start: number;
    readonly share: number;
    readonly isLongest: boolean;
    readonly settings: readonly DowntimeSetting[];
  }[];
}

/** What the panel shows below the last phase, which has the headline. */
export interface ResultView {
  readonly run: string;
  readonly downtime?: DowntimeView | undefined;
  readonly notes: readonly ResultNote[];
  /** The lines of the design that keep services down. */
  readonly links?: readonly { readonly label: string; readonly uri: string; readonly line: number }[];
  /** An administrator has stepped in. */
  readonly isRecovered: boolean;
  /** The run meets its RTO, so remedies are only searched on request. */
  readonly meetsTarget?: boolean;
  readonly expectations: readonly ExpectationRow[];
  /** The nodes that were rejected for the role that stays down or waited longest; null if there is none. */
  readonly wait: { readonly title: string; readonly candidates: readonly CandidateRow[] } | null;
  /** Assumptions that influenced the run, each with its section of the manual. */
  readonly assumptions: readonly Assumption[];
}

/** One step for an administrator. Empty texts have nothing to say. */
export interface Instruction {
  readonly title: string;
  /** Which data can be lost. */
  readonly warning: string;
  readonly text: string;
  /** Where the commands are typed. */
  readonly where: string;
  readonly language: 'powershell' | 'sql';
  /** None if the step is only described in words. */
  readonly commands: readonly string[];
  /** What shows that it has worked. */
  readonly expect: string;
  /** Microsoft's description of the step. */
  readonly page?: { readonly title: string; readonly url: string };
}

/** One simulated step, or several alike, with the checks before and after. */
export interface StepView {
  readonly number: string;
  readonly title: string;
  /** What must be known before the instructions are read; can be empty. */
  readonly caution: string;
  readonly mayLoseData: boolean;
  readonly instructions: readonly Instruction[];
}

/** Instructions that follow a recovery. They are not simulated. */
export interface FollowUp {
  readonly title: string;
  readonly lead: string;
  readonly steps: readonly Instruction[];
}

/** The steps that bring back what stays down. */
interface RecoveryPlan {
  /** They take the place of those of the last phase. */
  readonly headline: string;
  readonly sentence: string;
  /** The repairs that make the forced steps needless. It is shown before the steps, and can be empty. */
  readonly instead: string;
  readonly steps: readonly StepView[];
  /** The steps as actions with their times, such as `5m force quorum on node DR`. */
  readonly actions: readonly string[];
}

/** The way back from a replica server or backup. It is calculated, and cannot be stepped through. */
export interface CopyEstimate {
  readonly title: string;
  /** Who is back when, and with which loss of data. */
  readonly lines: readonly string[];
  readonly assumed: string;
}

/** What to do about the services that stay down. */
export interface RecoveryView {
  /** null if no step helps. */
  readonly plan: RecoveryPlan | null;
  /** What stays down in spite of any steps, and has to be repaired; empty if nothing. */
  readonly repairs: string;
  readonly copies: readonly CopyEstimate[];
  /** The run has one failure and otherwise only steps of its recovery, so that the runbook covers it. */
  readonly isInRunbook: boolean;
  /** What to do until the repair, and the way back, after the forced steps of the run and those of the plan. */
  readonly followUps: readonly FollowUp[];
}

/**
 * The result of the run that the panels of a design show. null: the run has ended, or another one
 * is shown.
 */
export type ResultParams = RunParams;
export type ResultResult = ResultView | null;

/** Changes that would have helped. The run is simulated again for each, which can take a while. */
export interface RemediesParams extends RunParams {
  /** Set if the user does not wait for them yet. The answer is then null if no idle time may be used for them. */
  readonly isIdle?: boolean;
}
export type RemediesResult = RemedyList | null;

/** The result as a report, including the suggested changes. */
export type ResultReportParams = RunParams & ReportOptions;
export type ResultReportResult = string | null;

/** The files of the design with one of the suggested changes. */
export interface RemedyEditParams extends RunParams {
  readonly title: string;
}
export type RemedyEditResult =
  readonly { readonly uri: string; readonly text: string }[] | { readonly refused: string } | null;

/** Edits for the current text, or why there are none. */
export type ResultEdits =
  | {
      readonly files: readonly PlannedFile[];
      readonly summary: string;
      /** The id of the element that the edits add. */
      readonly added?: string | undefined;
    }
  | { readonly refused: string }
  | null;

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
  /** For the first page: `2026-12-20`. */
  readonly date: string;
}

/** `refused`: the reason why there is no report. */
export type DesignReportResult = { readonly text: string } | { readonly refused: string };

/** Returns the verdict and the outages of a run. */
export const resultRequest = new RequestType<ResultParams, ResultResult, void>('hacluster/result');

/** Returns what to do about a run. `recovery` is null if there is nothing to say; the answer is null if the run is no longer shown. */
export const recoveryRequest = new RequestType<RunParams, { readonly recovery: RecoveryView | null } | null, void>(
  'hacluster/recovery',
);

/** Returns the changes that would have shortened the outages of a run. */
export const remediesRequest = new RequestType<RemediesParams, RemediesResult, void>('hacluster/savings');

/** Sends the list each time a change was found or checked. */
export const runRemediesNotification = new NotificationType<RunParams & { readonly remedies: RemedyList }>(
  'hacluster/runRemediesFound',
);

/** Has one of these changes checked before all others. */
export const pointAtRunRemedyNotification = new NotificationType<RemedyEditParams>('hacluster/pointAtRunRemedy');

/** Returns the files with one of these changes. */
export const remedyEditRequest = new RequestType<RemedyEditParams, RemedyEditResult, void>('hacluster/savingChange');

/** Returns the edits that make one of these changes. */
export const applyRemedyRequest = new RequestType<RemedyEditParams, ResultEdits, void>('hacluster/applyRemedy');

/** Returns the edits that add a run to its design as a scenario. */
export const addScenarioRequest = new RequestType<RunParams, ResultEdits, void>('hacluster/addScenario');

/** Writes the report of a run. */
export const resultReportRequest = new RequestType<ResultReportParams, ResultReportResult, void>(
  'hacluster/resultReport',
);

/** Writes the report of a design. */
export const designReportRequest = new RequestType<DesignReportParams, DesignReportResult, void>(
  'hacluster/designReport',
);

/** Names the part of the report of a design that is being calculated. */
export const reportProgressNotification = new NotificationType<{ readonly uri: string; readonly part: string }>(
  'hacluster/reportProgress',
);
