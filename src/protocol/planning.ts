/** The requests and page messages that the pages of failures, availability, capacity and maintenance share. */

import { NotificationType, RequestType } from 'vscode-jsonrpc';
import type { AvailabilityAnswer, ToAvailabilityPage } from './availability';
import type { FailuresAction, FailuresAnswer, FailuresValues, ToFailuresPage } from './failures';
import type { CapacityValues, CapacityResult, CapacityAction } from './capacity';
import type { PlannedFile } from './files';
import type { RefusedInput } from './interchange';
import type { MaintenanceValues, MaintenanceView, MaintenanceAction } from './maintenance';
import type { Parsed } from './schemas/common';
import type { fromPlanPage } from './schemas/planning';

/** The values of a page. */
export type PlanValues = CapacityValues & MaintenanceValues & FailuresValues;

/** An answer on a page. */
export type PlanResult = CapacityResult | MaintenanceView | FailuresAnswer | AvailabilityAnswer;

/** The name under which an answer is requested. */
export type PlanPart = PlanResult['part'];

/** Answers one part of a page. Null: a newer request has taken its place. */
export interface PlanParams {
  readonly uri: string;
  readonly part: PlanPart;
  readonly values: PlanValues;
}
export type PlanRequestResult = PlanResult | RefusedInput | null;

/** The progress of a long calculation. */
export interface PlanProgressParams {
  readonly uri: string;
  readonly part: PlanPart;
  readonly done: number;
  readonly total: number;
  /** What is known so far. */
  readonly answer?: PlanResult;
}

/** The answers that are no longer needed. */
export interface StopPlanParams {
  readonly uri: string;
  readonly parts: readonly PlanPart[];
}

/** A button of a page. */
export type PlanAction = CapacityAction | MaintenanceAction | FailuresAction;

/** Asks for the edit, simulation or file that a button stands for. */
export interface PlanActionParams {
  readonly uri: string;
  readonly action: PlanAction;
  readonly values: PlanValues;
  /** The number in a field that edits the design, or the index of its choice; undefined if it is empty. */
  readonly typed?: number | undefined;
  /** What a button refers to, and what was typed. */
  readonly texts?: readonly string[] | undefined;
  /** What a saved document says about how it was made. */
  readonly origin?: string | undefined;
}

/** The answer to a field whose text only the server can read. */
export type FieldResult =
  | { readonly kind: 'values'; readonly values: PlanValues }
  | { readonly kind: 'refusedText'; readonly text: string; readonly message: string };

export type PlanActionResult =
  /** `summary`: the message that is shown afterwards. `isTyped`: the focus stays in the field. */
  | {
      readonly kind: 'edit';
      readonly files: readonly PlannedFile[];
      readonly summary?: string;
      readonly isTyped?: true;
    }
  /** The new texts of files, to be shown beside the current ones. */
  | {
      readonly kind: 'compare';
      readonly title: string;
      readonly files: readonly { readonly uri: string; readonly text: string }[];
    }
  /** `text`: another design than the one in the editor. */
  | {
      readonly kind: 'simulate';
      readonly name: string;
      readonly text: string | null;
      /** With their times: `0s fail node HV-01`. */
      readonly actions: readonly string[];
    }
  /** Opens the form of an element at an attribute. */
  | { readonly kind: 'form'; readonly element: string; readonly attribute: string }
  /** Opens the form for a new element of a kind. */
  | { readonly kind: 'newForm'; readonly adds: string }
  | { readonly kind: 'save'; readonly text: string; readonly label: string; readonly suffix: string }
  /** A document in both formats. The user chooses one by the name of its file. */
  | { readonly kind: 'saveReport'; readonly suffix: string; readonly html: string; readonly markdown: string }
  | { readonly kind: 'copy'; readonly text: string; readonly summary: string }
  | FieldResult
  | RefusedInput;

/** Messages to a page. */
export type ToPlanPage =
  /** `isEarly`: a more complete answer follows, such as one with its open questions. */
  | { readonly type: 'answer'; readonly answer: PlanResult; readonly isEarly?: boolean }
  | { readonly type: 'working'; readonly values: PlanValues }
  /** Values that a command or the server has set. They replace those on the page. */
  | { readonly type: 'values'; readonly values: PlanValues }
  | { readonly type: 'refusedText'; readonly text: string; readonly message: string }
  | { readonly type: 'progress'; readonly done: number; readonly total: number }
  | { readonly type: 'stopped' }
  | { readonly type: 'done' }
  | { readonly type: 'refused'; readonly message: string }
  | ToFailuresPage
  | ToAvailabilityPage;

/** Messages from a page. */
export type FromPlanPage = Parsed<ReturnType<typeof fromPlanPage<PlanAction, PlanValues>>>;

/** Plans capacity or maintenance. */
export const planRequest = new RequestType<PlanParams, PlanRequestResult, void>('hacluster/plan');

/** Returns a text that changes whenever the plans of a design can; null if the design is not open. */
export const planInputRequest = new RequestType<{ readonly uri: string }, string | null, void>('hacluster/planInput');

/** Returns the edit or the file for a button of a plan. */
export const planActionRequest = new RequestType<PlanActionParams, PlanActionResult, void>('hacluster/planAction');

/** Reports the progress of a plan. */
export const planProgressNotification = new NotificationType<PlanProgressParams>('hacluster/planProgress');

/** Stops the work on a plan. */
export const stopPlanNotification = new NotificationType<StopPlanParams>('hacluster/stopPlan');
