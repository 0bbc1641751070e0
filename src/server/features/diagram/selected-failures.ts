/**
 * The outcome of the preview of each design. A large design is simulated in slices: at once after a click, and after a
 * pause if it was edited. Until then the diagram claims nothing.
 */

import type { FailurePreview } from '../../../diagram/preview';
import type { Cluster } from '../../../model/cluster';
import { memoize } from '../../../util/memoize';
import { runToEnd } from '../../../util/slices';
import { inSlices } from '../../jobs/scheduling';
import { failureOutcome } from './failure-outcome';

/** Time without an edit after which the failure is simulated, in ms. */
const pause_ms = 300;

/** With more resources, the simulation would delay the diagram after a keystroke. */
const maxResourcesAtOnce = 150;

/** Each can hold thousands of elements. */
const maxOutcomes = 20;

/** The outcomes that have been simulated, by the key of their elements. */
const outcomesOf = memoize<Cluster, Map<string, FailurePreview | null>>(() => new Map());

/** The preview that was last asked for. */
interface WantedPreview {
  readonly cluster: Cluster;
  readonly key: string;
  readonly timer?: ReturnType<typeof setTimeout>;
}

export class SelectedFailures {
  readonly #wanted = new Map<string, WantedPreview>();

  constructor(
    private readonly onSimulated: (uri: string) => void,
    private readonly onError: (error: unknown) => void,
  ) {}

  /** Returns null if there is no outcome, and undefined if it is not known yet. `onSimulated` is called when it is. */
  outcomeOf(uri: string, cluster: Cluster, elements: readonly string[]): FailurePreview | null | undefined {
    const key = JSON.stringify(elements);
    const outcomes = outcomesOf(cluster);
    const last = this.#wanted.get(uri);
    if (last?.cluster === cluster && last.key === key) return outcomes.get(key);
    this.cancel(uri);
    if (elements.length === 0) return null;
    if (outcomes.size >= maxOutcomes) outcomes.clear();
    const size = Math.max(cluster.resources.all.length, cluster.virtualMachines.all.length);
    if (size <= maxResourcesAtOnce && !outcomes.has(key))
      outcomes.set(key, runToEnd(failureOutcome(cluster, elements)));
    if (outcomes.has(key)) this.#wanted.set(uri, { cluster, key });
    else this.#simulateAfter(last?.key === key ? pause_ms : 0, uri, { cluster, key }, elements);
    return outcomes.get(key);
  }

  cancel(uri: string): void {
    clearTimeout(this.#wanted.get(uri)?.timer);
    this.#wanted.delete(uri);
  }

  dispose(): void {
    for (const uri of this.#wanted.keys()) this.cancel(uri);
  }

  #simulateAfter(delay_ms: number, uri: string, { cluster, key }: WantedPreview, elements: readonly string[]): void {
    const simulate = async (): Promise<void> => {
      const isWanted = (): boolean => this.#wanted.get(uri)?.timer === timer;
      const outcome = await inSlices(() => failureOutcome(cluster, elements), isWanted);
      if (outcome === undefined) return;
      outcomesOf(cluster).set(key, outcome);
      this.onSimulated(uri);
    };
    const timer = setTimeout(() => void simulate().catch(this.onError), delay_ms);
    this.#wanted.set(uri, { cluster, key, timer });
  }
}
