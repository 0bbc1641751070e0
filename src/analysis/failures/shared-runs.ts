/** Several analyses of a design ask for the same single faults. All its simulators share these runs. */
import type { Cluster } from '../../model/cluster';
import type { TimedAction } from '../../run/input';
import type { Run } from '../../run/trace';
import { simulate } from '../../simulation/simulate';
import { memoize } from '../../util/memoize';
import { earlierFailures } from './faults';
import { servicesOf } from './services';

/** A run keeps its engine in memory, which grows with the design and with the events. Each variant counts as a design. */
export const sharedRunLimits = { designs: 3, services: 1000, events: 50_000 } as const;

/** A shorter run counts as this long, because its engine needs memory too. */
const minEventsOfRun = 200;

interface KeptRuns {
  readonly byActions: Map<string, Run>;
  events: number;
}

/** The latest first. The references are weak, so that the runs of a closed design are freed with it. */
let recentlyUsed: readonly WeakRef<KeptRuns>[] = [];

/** Empties the runs of the design that has not been used for the longest time, if there are too many designs. */
function markAsUsed(kept: KeptRuns): void {
  const all = [new WeakRef(kept), ...recentlyUsed.filter((other) => other.deref() !== kept)];
  recentlyUsed = all.slice(0, sharedRunLimits.designs);
  const oldest = all[sharedRunLimits.designs]?.deref();
  if (!oldest) return;
  oldest.byActions.clear();
  oldest.events = 0;
}

/** Checks whether there is at most one fault. The actions of a scenario have places, which their run keeps. */
function isSingleFault(actions: readonly TimedAction[]): boolean {
  const faults = actions.filter(({ phrase }) => phrase.form !== 'move witness');
  return faults.length <= 1 && actions.every(({ place, apart }) => !place && !apart);
}

export class SharedRuns {
  /** Every run begins with these. */
  readonly earlierFailures: readonly TimedAction[];
  readonly #kept: KeptRuns = { byActions: new Map(), events: 0 };

  constructor(readonly cluster: Cluster) {
    this.earlierFailures = earlierFailures(cluster);
  }

  run(later: readonly TimedAction[], events: number): Run {
    const { cluster } = this;
    const actions = [...this.earlierFailures, ...later];
    const input = { scenario: '', seed: 1, actions, expectations: [], until_ms: undefined, events };
    if (!isSingleFault(later) || servicesOf(cluster).length > sharedRunLimits.services) return simulate(cluster, input);
    markAsUsed(this.#kept);
    const key = [events, ...later.map(({ time_ms, text }) => `${time_ms} ${text}`)].join('\n');
    return this.#kept.byActions.get(key) ?? this.#keep(key, simulate(cluster, input));
  }

  #keep(key: string, run: Run): Run {
    const kept = this.#kept;
    kept.events += Math.max(minEventsOfRun, run.events.length);
    if (kept.events <= sharedRunLimits.events) kept.byActions.set(key, run);
    return run;
  }
}

export const sharedRunsOf = memoize((cluster: Cluster) => new SharedRuns(cluster));
