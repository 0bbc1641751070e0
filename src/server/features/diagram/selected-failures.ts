/**
 * The outcome of the selected element of each design. The selection follows the text cursor, so in a large design its
 * failure is only simulated after a pause. Until then the diagram claims nothing.
 */

import type { FailurePreview } from '../../../diagram/preview';
import type { Cluster } from '../../../model/cluster';
import { memoize } from '../../../util/memoize';
import { runToEnd } from '../../../util/slices';
import { inSlices } from '../../jobs/scheduling';
import { elementToFail, failureOutcome, type DiagramSelection } from './failure-outcome';

/** Time without an edit or another selection after which the failure is simulated, in ms. */
const pause_ms = 300;

/** With more resources, the simulation would delay the diagram after a keystroke. */
const maxResourcesAtOnce = 150;

/** The outcomes that have been simulated, by their element. */
const outcomesOf = memoize<Cluster, Map<string, FailurePreview | null>>(() => new Map());

interface PendingFailure {
  readonly cluster: Cluster;
  readonly element: string;
  readonly timer: ReturnType<typeof setTimeout>;
}

export class SelectedFailures {
  readonly #pending = new Map<string, PendingFailure>();

  constructor(
    private readonly onSimulated: (uri: string) => void,
    private readonly onError: (error: unknown) => void,
  ) {}

  /** Returns what is known now. If more will be known, `onSimulated` is called then. */
  outcomeOf(uri: string, cluster: Cluster, selection: DiagramSelection | undefined): FailurePreview | undefined {
    const element = selection && elementToFail(cluster, selection);
    const pending = this.#pending.get(uri);
    if (pending?.cluster === cluster && pending.element === element) return undefined;
    this.cancel(uri);
    if (element === undefined) return undefined;
    const outcomes = outcomesOf(cluster);
    if (!outcomes.has(element)) {
      const size = Math.max(cluster.resources.all.length, cluster.virtualMachines.all.length);
      if (size > maxResourcesAtOnce) this.#simulateLater(uri, cluster, element);
      else outcomes.set(element, runToEnd(failureOutcome(cluster, element)));
    }
    return outcomes.get(element) ?? undefined;
  }

  cancel(uri: string): void {
    clearTimeout(this.#pending.get(uri)?.timer);
    this.#pending.delete(uri);
  }

  dispose(): void {
    for (const uri of this.#pending.keys()) this.cancel(uri);
  }

  #simulateLater(uri: string, cluster: Cluster, element: string): void {
    const simulate = async (): Promise<void> => {
      const isWanted = (): boolean => this.#pending.get(uri)?.timer === timer;
      const outcome = await inSlices(() => failureOutcome(cluster, element), isWanted);
      if (outcome === undefined) return;
      outcomesOf(cluster).set(element, outcome);
      this.#pending.delete(uri);
      this.onSimulated(uri);
    };
    const timer = setTimeout(() => void simulate().catch(this.onError), pause_ms);
    this.#pending.set(uri, { cluster, element, timer });
  }
}
