/** What the actions of a run have taken away: their own subjects, the services with an outage, and failed storage. */

import type { Cluster } from '../../model/cluster';
import { historyOf } from '../../run/history';
import { totalDuration } from '../../run/outages';
import { statusesAt } from '../../run/status/statuses';
import { machineSubject } from '../../run/subjects';
import { actionBehind, subjectKey, type Outage, type Run, type Subject, type TraceEvent } from '../../run/trace';
import { groupBy } from '../../util/arrays';
import { runResult } from '../result/result';

const faultVerbs: ReadonlySet<unknown> = new Set(['fail', 'crash', 'isolate', 'disconnect', 'partition']);

const lostStates: Readonly<Partial<Record<Subject['kind'], string>>> = {
  disk: 'failed',
  storage: 'failed',
  server: 'down',
  cluster: 'stopped',
};

export class Losses {
  /** The faults, and any other action that has begun an outage. */
  readonly actions: readonly TraceEvent[];
  readonly #outages: ReadonlyMap<string, readonly Outage[]>;
  readonly #actionsBySubject: ReadonlyMap<string, readonly TraceEvent[]>;
  readonly #steps = new Map<string, number | undefined>();
  readonly #performed: readonly TraceEvent[];

  constructor(
    readonly cluster: Cluster,
    readonly run: Run,
  ) {
    const byKey = (outages: readonly Outage[]) =>
      groupBy(
        outages.filter(({ began }) => began !== null),
        ({ subject }) => subjectKey(subject),
      );
    this.#outages = new Map([...byKey(run.unlistedOutages), ...byKey(run.outages)]);
    this.#performed = run.events.filter(({ kind }) => kind === 'action');

    const refused = runResult(cluster, run).refused.map(({ action }) => action);
    const behindOutages = new Set([...this.#outages.values()].flat().map(({ began }) => this.actionAt(began ?? 0)));
    const isFault = (event: TraceEvent): boolean =>
      faultVerbs.has(event.action?.phrase.verb) && !refused.includes(event);
    this.actions = this.#performed.filter((event) => isFault(event) || behindOutages.has(event));
    this.#actionsBySubject = groupBy(this.actions, (action) => subjectKey(this.subjectOf(action)));
  }

  /** An action can name a virtual machine as a resource. */
  subjectOf({ subject }: TraceEvent): Subject {
    return machineSubject(this.cluster, subject) ?? subject;
  }

  /** Returns the action from which an event follows. For an event without one, such as load balancing, the last one before it. */
  actionAt(step: number): TraceEvent | undefined {
    return actionBehind(this.run.events, step) ?? this.#performed.findLast(({ id }) => id <= step);
  }

  actionOn(subject: Subject): TraceEvent | undefined {
    return this.#actionsBySubject.get(subjectKey(subject))?.[0];
  }

  /** Leaves out the outages that began before the first action. */
  outagesOf(subject: Subject): readonly Outage[] {
    const first = this.#performed[0]?.id ?? Infinity;
    return this.#outages.get(subjectKey(subject))?.filter(({ began }) => (began ?? 0) >= first) ?? [];
  }

  /** Returns the step at which something without outages is first lost: storage, a server, or the quorum of the cluster. */
  stepOfLoss(subject: Subject): number | undefined {
    const key = subjectKey(subject);
    if (!this.#steps.has(key)) this.#steps.set(key, this.#firstFailure(subject) ?? this.#firstWithoutPath(subject));
    return this.#steps.get(key);
  }

  #firstFailure(subject: Subject): number | undefined {
    const history = historyOf(this.run);
    const lost = lostStates[subject.kind];
    if (lost === undefined) return undefined;
    return history
      .changesOf(subject, 'state')
      .find((step) => history.at(step).get(subject.kind, subject.name, 'state') === lost);
  }

  /** A storage that no node reaches records no state of its own. */
  #firstWithoutPath(subject: Subject): number | undefined {
    if (subject.kind !== 'storage') return undefined;
    const { cluster, run } = this;
    const disks = cluster.disks.all.filter(({ values }) => values.storage?.key === subject.name.toLowerCase());
    const step = disks.map((disk) => this.stepOfLoss(disk)).find((own) => own !== undefined);
    return step !== undefined && statusesAt(cluster, run, step).of(subject)?.state === 'unreachable' ? step : undefined;
  }

  isLost(subject: Subject): boolean {
    return (
      this.actionOn(subject) !== undefined ||
      this.outagesOf(subject).length > 0 ||
      this.stepOfLoss(subject) !== undefined
    );
  }

  staysDown(subject: Subject): boolean {
    return totalDuration(this.outagesOf(subject)) === Infinity;
  }
}
