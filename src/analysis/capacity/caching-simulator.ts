/** Lets the check of the targets read the runs that have already shown that a variant survives. */
import { faultsKey, type Fault } from '../failures/faults';
import { FailureSimulator } from '../failures/simulator';

type Outcomes = ReturnType<FailureSimulator['outcomesAt']>;

/** Keeps the runs of single faults in memory, if the design has tiers. */
export class CachingSimulator extends FailureSimulator {
  readonly #known = new Map<string, Outcomes>();

  override outcomesAt(faults: readonly Fault[], time_ms: number): Outcomes {
    const key = `${time_ms} ${faultsKey(faults)}`;
    const outcomes = this.#known.get(key) ?? super.outcomesAt(faults, time_ms);
    if (faults.length === 1 && this.cluster.tiers.all.length > 0) this.#known.set(key, outcomes);
    return outcomes;
  }
}
