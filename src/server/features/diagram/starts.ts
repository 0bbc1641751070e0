/**
 * The start of each open design, for diagrams and the side bar. Simulating that of a large design takes too long for a
 * keystroke, so it is done after a pause. Until then the design is shown as declared, except for the roles that did not
 * start as declared the last time.
 */

import type { DiagramSource } from '../../../diagram/views/input';
import type { Finding } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import { findDeviations, isStartSlow, sourceAsDeclared, sourceAtStart } from '../../../presentation/diagram-source';
import type { Deviations } from '../../../run/status/moment';
import { runToEnd } from '../../../util/slices';
import { inSlices } from '../../jobs/scheduling';

/** Time without a newer version after which the start is simulated, in ms. */
const pause_ms = 500;

/** The version of a design that was last shown. */
interface ShownStart {
  readonly cluster: Cluster;
  /** Those of an earlier version while `timer` is set. Undefined if the start was not slow. */
  readonly deviations?: Deviations | undefined;
  readonly timer?: ReturnType<typeof setTimeout>;
}

export class Starts {
  readonly #shown = new Map<string, ShownStart>();

  constructor(
    private readonly onSimulated: (uri: string) => void,
    private readonly onError: (error: unknown) => void,
  ) {}

  /** Returns what to show now. If that is preliminary, `onSimulated` is called later. */
  sourceOf(uri: string, cluster: Cluster, findings: readonly Finding[]): DiagramSource {
    const last = this.#shown.get(uri);
    if (!isStartSlow(cluster, findings)) this.#show(uri, { cluster });
    else if (!last) this.#show(uri, { cluster, deviations: runToEnd(findDeviations(cluster)) });
    else if (last.cluster !== cluster || !(last.timer ?? last.deviations)) this.#simulateLater(uri, cluster, last);
    return this.isPreliminary(uri)
      ? sourceAsDeclared(cluster, findings, last?.deviations)
      : sourceAtStart(cluster, findings);
  }

  isPreliminary(uri: string): boolean {
    return this.#shown.get(uri)?.timer !== undefined;
  }

  /** Frees a design that was closed. */
  forget(uri: string): void {
    clearTimeout(this.#shown.get(uri)?.timer);
    this.#shown.delete(uri);
  }

  dispose(): void {
    for (const uri of this.#shown.keys()) this.forget(uri);
  }

  #show(uri: string, start: ShownStart): void {
    this.forget(uri);
    this.#shown.set(uri, start);
  }

  #simulateLater(uri: string, cluster: Cluster, last: ShownStart): void {
    const simulate = async (): Promise<void> => {
      const isWanted = (): boolean => this.#shown.get(uri)?.timer === timer;
      const deviations = await inSlices(() => findDeviations(cluster), isWanted);
      if (!deviations) return;
      this.#show(uri, { cluster, deviations });
      this.onSimulated(uri);
    };
    const timer = setTimeout(() => void simulate().catch(this.onError), pause_ms);
    this.#show(uri, { cluster, deviations: last.deviations, timer });
  }
}
