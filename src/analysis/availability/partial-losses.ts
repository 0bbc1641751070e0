/** Which of the services that count as down still run in part. */
import { groupBy, unique } from '../../util/arrays';
import type { Loss } from '../failures/losses';
import { allDown } from '../failures/outcome';
import type { FailureOutcome } from '../failures/simulator';

/** Returns one loss for each service that runs in part after all of its losses, with the worst state of each role. */
export function partialLossesAmong(losses: readonly Loss[]): readonly Loss[] {
  return [...groupBy(losses, ({ service }) => service).values()]
    .filter((same) => same.every(({ parts }) => parts))
    .map((same) => {
      const parts = same
        .flatMap((loss) => loss.parts ?? [])
        .sort((left, right) => Number(left.isPartial) - Number(right.isPartial));
      return { ...same[0], parts: unique(parts, ({ name }) => name) };
    });
}

/** Returns the losses of all services but virtual machines, which never run in part. */
export function roleLossesIn(outcomes: readonly FailureOutcome[]): readonly Loss[] {
  return outcomes.flatMap((outcome) =>
    allDown(outcome)
      .filter(({ machine }) => !machine)
      .map(outcome.lossOf),
  );
}
