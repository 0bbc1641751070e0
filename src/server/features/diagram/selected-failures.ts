/**
 * The outcome of the selected element of each design. The selection follows the text cursor, so in a large design its
 * failure is only simulated after a pause. Until then the diagram claims nothing.
 */

import type { SelectedFailure } from '../../../diagram/views/input';
import type { Cluster } from '../../../model/cluster';
import { memoize } from '../../../util/memoize';
import { runToEnd } from '../../../util/slices';
import { inSlices } from '../../jobs/scheduling';
import { failureOfSelection, failureOutcome } from './failure-outcome';

/** Time without an edit or another selection after which the failure is simulated, in ms. */
const pause_ms = 300;

/** With more resources, the simulation would delay the diagram after a keystroke. */
const maxResourcesAtOnce = 150;

/** The outcomes that have been simulated, by their action. */
const outcomesOf = memoize<Cluster, Map<string, SelectedFailure | null>>(() => new Map());

interface PendingFailure {
  readonly cluster: Cluster;
  readonly action: string;
  readonly timer: ReturnType<typeof setTimeout>;
}

export class SelectedFailures {
  readonly #pending = new Map<string, PendingFailure>();

  constructor(
    private readonly onSimulated: (uri: string) => void,
    private readonly onError: (error: unknown) => void,
  ) {}

  /** Returns what is known now. If more will be known, `onSimulated` is called then. */
  outcomeOf(uri: string, cluster: Cluster, selected: string | undefined, show?: string): SelectedFailure | undefined {
    const action = selected === undefined ? undefined : failureOfSelection(cluster, selected, show);
    const pending = this.#pending.get(uri);
    if (pending?.cluster === cluster && pending.action === action) return undefined;
    this.cancel(uri);
    if (action === undefined) return undefined;
    const outcomes = outcomesOf(cluster);
    if (!outcomes.has(action)) {
      const size = Math.max(cluster.resources.all.length, cluster.virtualMachines.all.length);
      if (size > maxResourcesAtOnce) this.#simulateLater(uri, cluster, action);
      else outcomes.set(action, runToEnd(failureOutcome(cluster, action)));
    }
    return outcomes.get(action) ?? undefined;
  }

  cancel(uri: string): void {
    clearTimeout(this.#pending.get(uri)?.timer);
    this.#pending.delete(uri);
  }

  dispose(): void {
    for (const uri of this.#pending.keys()) this.cancel(uri);
  }

  #simulateLater(uri: string, cluster: Cluster, action: string): void {
    const simulate = async (): Promise<void> => {
      const isWanted = (): boolean => this.#pending.get(uri)?.timer === timer;
      const outcome = await inSlices(() => failureOutcome(cluster, action), isWanted);
      if (outcome === undefined) return;
      outcomesOf(cluster).set(action, outcome);
      this.#pending.delete(uri);
      this.onSimulated(uri);
    };
    const timer = setTimeout(() => void simulate().catch(this.onError), pause_ms);
    this.#pending.set(uri, { cluster, action, timer });
  }
}
