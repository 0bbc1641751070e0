/** The messages and rows that all pages share. Pages import this file at run time, so it declares no requests. */

import type { Verdict } from './interchange';

/** Any message between a page and the extension. */
export interface PageMessage {
  readonly type: string;
}

/** Asks a page to store the state from which the extension restores it after a restart. */
export interface KeepMessage {
  readonly type: 'keep';
  readonly state: object;
}

/** Asks the extension to show a line of a design, from 0. */
export interface PlaceMessage {
  readonly type: 'place';
  readonly uri: string;
  readonly line: number;
}

/** A verdict, and the reason why it is not better. */
export interface PlanAnswer {
  readonly verdict: Verdict;
  /** `Why not 5?` and the reason; null where nothing limits it. */
  readonly why: PlanReason | null;
}
export interface PlanReason {
  readonly question: string;
  readonly text: string;
}

/** A figure and its explanation. */
export interface Explained {
  readonly text: string;
  readonly why: string;
}
