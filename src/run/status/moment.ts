/** The point in time that statuses are about: a step of a run, or the start of the cluster. */

import type { Cluster } from '../../model/cluster';
import { findGroup } from '../../model/guest-clusters';
import { shouldRun } from '../../model/owners';
import { isOffByDesign, memberOfSubject } from '../applications';
import type { RunInput } from '../input';
import { observedState } from '../observed';
import type { ClusterState } from '../state';
import { eventOf, subjectKey, type Run, type Subject } from '../trace';
import { isShownState, type ShownState } from './states';

/** The elements that do not start as declared, and a simulated state that has them. */
export interface Deviations {
  readonly names: ReadonlySet<string>;
  readonly state: ClusterState;
}

/** A run after `step` events. */
export interface RunStep {
  readonly run: Run;
  readonly step: number;
  /** The step from which the design does not say whether a service, application or storage works, by the key of its subject. */
  readonly untestedSince?: ReadonlyMap<string, number> | undefined;
}

export interface Moment {
  readonly cluster: Cluster;
  /** Left out: everything is as the design declares it. */
  readonly state?: ClusterState | undefined;
  /** Without `state`: the exceptions to what is declared. */
  readonly deviations?: Deviations | undefined;
  /** Left out: `state` is that of the start. */
  readonly at?: RunStep | undefined;
}

/** Returns the state to show an element from; undefined if it is shown as declared. */
export function stateFor(name: string, state?: ClusterState, deviations?: Deviations): ClusterState | undefined {
  return state ?? (deviations?.names.has(name) ? deviations.state : undefined);
}

/** Whether a failure has happened whose effect on an element the design does not describe. */
export function isUntestedAt({ at }: Moment, subject: Subject): boolean {
  return at !== undefined && (at.untestedSince?.get(subjectKey(subject)) ?? Infinity) <= at.step;
}

/** Returns the time of a step in ms; -1 before the first event. */
export function timeOfStep({ run, step }: RunStep): number {
  return eventOf(run.events, step)?.time_ms ?? -1;
}

/** Returns the actions up to the time of a step, in order. */
export function actionsUntil(at: RunStep): RunInput['actions'] {
  const now_ms = timeOfStep(at);
  return at.run.input.actions
    .filter(({ time_ms }) => time_ms <= now_ms)
    .sort((left, right) => left.time_ms - right.time_ms);
}

/** Returns the state that the design declares for an element. */
export function declaredState(cluster: Cluster, subject: Subject): ShownState {
  switch (subject.kind) {
    case 'node':
      return cluster.nodes.get(subject.name.toLowerCase())?.values.state ?? 'up';
    case 'network':
    case 'switch':
    case 'adapter':
    case 'server':
    case 'link':
      return 'up';
    case 'cluster':
      return 'running';
    case 'replica':
      return 'secondary';
    case 'disk': {
      const role = findGroup(cluster, cluster.diskResources.get(subject.name.toLowerCase())?.group);
      return role && !shouldRun(role) ? 'offline' : 'online';
    }
    default: {
      const member = memberOfSubject(cluster, subject);
      return member && isOffByDesign(cluster, member) ? 'offline' : 'online';
    }
  }
}

/** Returns the observed state of an element, or the declared one if it has none. */
export function observedAt({ cluster, state, deviations }: Moment, subject: Subject): ShownState {
  const recorded = stateFor(subject.name, state, deviations);
  const observed = recorded && observedState(cluster, recorded, subject);
  if (observed === undefined) return declaredState(cluster, subject);
  return isShownState(observed) ? observed : 'down';
}
