import type { ScenarioRunResult } from './judge';

/**
 * A request to the worker thread: run a scenario of the design in `files`. undefined: of the design that the thread
 * already has.
 */
export interface TrialRequest {
  readonly files: readonly { readonly file: string; readonly text: string }[] | undefined;
  readonly name: string;
  readonly coverage: boolean;
}

export type TrialResponse = { readonly result: ScenarioRunResult } | { readonly problem: string };
