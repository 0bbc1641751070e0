/** Requests for making a virtual machine highly available. */

import { RequestType } from 'vscode-jsonrpc';
import type { PlannedFile, WireRange } from './files';

/** The virtual machines of a design outside any group. The one at `position` comes first. */
export interface LooseMachinesParams {
  readonly uri: string;
  readonly position?: WireRange['start'];
}
export interface LooseMachine {
  readonly name: string;
  /** The node it runs on; null if the design does not specify it. */
  readonly host: string | null;
}
type LooseMachinesResult = readonly LooseMachine[];

/**
 * The changes that would make a virtual machine highly available. Nothing is changed
 * yet.
 */
export interface HighAvailabilityPlanParams {
  readonly uri: string;
  readonly machine: string;
}
/** A problem shown in the confirmation. An error prevents the change, a warning does not. */
export interface HighAvailabilityCheck {
  readonly severity: 'error' | 'warning';
  readonly message: string;
  readonly uri: string;
  readonly range: WireRange;
}
export interface HighAvailabilityPlanView {
  readonly machine: string;
  readonly checks: readonly HighAvailabilityCheck[];
  /** The elements that will be created, as short phrases. */
  readonly summary: readonly string[];
  /** The report in Markdown. */
  readonly report: string;
  /** Empty if there is an error. */
  readonly files: readonly PlannedFile[];
}
/** null: the design has no virtual machine of this name outside groups. */
export type HighAvailabilityPlanResult = HighAvailabilityPlanView | null;

/** Lists the virtual machines outside the cluster. */
export const looseMachinesRequest = new RequestType<LooseMachinesParams, LooseMachinesResult, void>(
  'hacluster/looseMachines',
);

/** Checks whether a virtual machine can be made highly available, and returns the edit. */
export const highAvailabilityPlanRequest = new RequestType<
  HighAvailabilityPlanParams,
  HighAvailabilityPlanResult,
  void
>('hacluster/highAvailabilityPlan');
