/** What the actions of a run have taken away: their own subjects, the services with an outage, and failed storage. */

import type { Cluster } from '../../model/cluster';
import { locationKinds } from '../../model/kinds';
import { historyOf } from '../../run/history';
import { machineSubject } from '../../run/subjects';
import { actionBehind, subjectKey, type Outage, type Run, type Subject, type TraceEvent } from '../../run/trace';
import { groupBy } from '../../util/arrays';
import { runResult } from '../result/result';

const faultVerbs: ReadonlySet<unknown> = new Set(['fail', 'crash', 'isolate', 'disconnect', 'partition']);

const kindsWithNodes: ReadonlySet<string> = new Set(['node', 'link', ...locationKinds]);

export class Losses {
  /** The faults, and any other action that has begun an outage. */
  readonly actions: readonly TraceEvent[];
  readonly #outages: ReadonlyMap<string, readonly Outage[]>;
  readonly #actionsBySubject: ReadonlyMap<string, readonly TraceEvent[]>;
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

  /** Returns the subjects of the actions that have taken nodes away up to a step. */
  nodesUntil(step: number): readonly Subject[] {
    return this.actions
      .filter(({ id, subject }) => id <= step && kindsWithNodes.has(subject.kind))
      .map(({ subject }) => subject);
  }

  /** Leaves out the outages that began before the first action. */
  outagesOf(subject: Subject): readonly Outage[] {
    const first = this.#performed[0]?.id ?? Infinity;
    return this.#outages.get(subjectKey(subject))?.filter(({ began }) => (began ?? 0) >= first) ?? [];
  }

  /** Returns the first step at which a subject enters one of some states. */
  stepInto(subject: Subject, ...states: readonly string[]): number | undefined {
    const history = historyOf(this.run);
    return history
      .changesOf(subject, 'state')
      .find((step) => states.includes(String(history.at(step).get(subject.kind, subject.name, 'state'))));
  }

  isLost(subject: Subject): boolean {
    if (this.actionOn(subject) || this.outagesOf(subject).length > 0) return true;
    return (
      ['disk', 'storage', 'server'].includes(subject.kind) && this.stepInto(subject, 'failed', 'down') !== undefined
    );
  }
}
