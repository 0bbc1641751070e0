import { testScenario, type ScenarioRun, type ScenarioRunResult } from './judge';
import type { TrialService } from './trials';

/** Runs a scenario in slices, so that other requests can run, until it is finished or canceled. */
function inTurns(trial: ScenarioRun, isCancelled: () => boolean): Promise<ScenarioRunResult | 'cancelled'> {
  return new Promise((resolve, reject) => {
    const work = testScenario(trial);
    const slice = (): void => {
      if (isCancelled()) {
        resolve('cancelled');
        return;
      }
      try {
        const next = work.next();
        if (next.done) resolve(next.value);
        else setTimeout(slice);
      } catch (error) {
        reject(error instanceof Error ? error : new Error(String(error)));
      }
    };
    setTimeout(slice);
  });
}

/** Runs scenarios in this thread, one at a time. Other requests can run in between. */
export function inlineTrials(): TrialService {
  let last: Promise<unknown> = Promise.resolve();
  return {
    begin: (trial) => {
      let isCancelled = false;
      const turn = (): Promise<ScenarioRunResult | 'cancelled'> => inTurns(trial, () => isCancelled);
      const result = last.then(turn);
      last = result.catch(() => undefined);
      return {
        result,
        cancel: () => {
          isCancelled = true;
        },
      };
    },
    dispose: () => undefined,
  };
}
