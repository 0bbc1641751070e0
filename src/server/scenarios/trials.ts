import type { ScenarioRun, ScenarioRunResult } from './judge';

/** A scenario that is running or queued. */
export interface TrialWork {
  /** 'cancelled' if it was canceled. Rejected if an error occurred. */
  readonly result: Promise<ScenarioRunResult | 'cancelled'>;
  cancel(): void;
}

/** Runs scenarios one after another, in this thread or in another one. */
export interface TrialService {
  begin(trial: ScenarioRun): TrialWork;
  dispose(): void;
}
