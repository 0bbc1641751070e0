/** Simulates one choice of measures for an element, with its way back. */
import type { Run } from '../../run/trace';
import { memoize } from '../../util/memoize';
import { bringBack } from './bring-back';
import type { Choice, ElementWork } from './choice';
import { takeDownFor, type ChosenDeparture } from './choose-measures';
import { outcomeOfStep, type StepOutcome } from './outcome';
import type { HostUpdate } from './step';

export interface Trial extends ChosenDeparture {
  readonly work: ElementWork;
  readonly choice: Choice;
  readonly update: HostUpdate;
}

export function trialOf(work: ElementWork, choice: Choice): Trial {
  const departure = takeDownFor(work, choice);
  const update = bringBack(work.simulator.cluster, departure.run, departure.drained, work.work_ms);
  return { ...departure, work, choice, update };
}

/** Reading the outages takes as long as the run so far, so it is only done for trials that are compared. */
export const resultOf = memoize(({ run }: Trial): Run => run.resultAt(run.now_ms));

export const outcomeOf = memoize((trial: Trial): StepOutcome =>
  outcomeOfStep(trial.work.simulator, resultOf(trial), trial.update),
);
