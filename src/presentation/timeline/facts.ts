/** Collects the facts of a phase: all that has happened since the phase before it was shown. */

import { runResult } from '../../analysis/result/result';
import { isDriveAction } from '../../language/schema/actions';
import type { Cluster } from '../../model/cluster';
import { volumesOf } from '../../run/status/pools';
import { statusesAt } from '../../run/status/statuses';
import { eventOf, formOf, subjectOf, type Run, type TraceEvent } from '../../run/trace';
import { present } from '../../util/arrays';
import { factKindOf, reliesOn, waitEndedBy } from './event-facts';
import { factOf, type Fact } from './fact';
import { downBeforeFacts, outageFacts } from './outage-facts';
import { openingAction, type Phase } from './phases';
import { futileRetries } from './retries';
import { reduceRoleFacts, roleOf } from './role-facts';

/** Returns the fact about the working volumes that are nearest to stopping after a step. */
function poolHealth(cluster: Cluster, run: Run, step: number): readonly Fact[] {
  const statuses = statusesAt(cluster, run, step);
  const latest = new Map(
    run.events.slice(0, step).flatMap((event) => volumesOf(event).map((volume) => [volume, event] as const)),
  );
  const degraded = [...latest]
    .filter(([, { code }]) => code === 'degraded')
    .map(([volume, event]) => ({ ...factOf('degraded', event), subject: subjectOf('disk', volume), step }))
    .filter(({ subject }) => statuses.of(subject)?.service !== 'unavailable');
  const worst = degraded.find(({ event }) => (event.details?.critical_nodes?.length ?? 0) > 0) ?? degraded[0];
  return degraded.filter(({ event }) => event === worst?.event);
}

/** All waits that end at the same time are reported together. */
function waitFacts(cluster: Cluster, run: Run, { first, stop, episode }: Phase): readonly Fact[] {
  const time_ms = eventOf(run.events, first)?.time_ms;
  const ends = run.events.slice(first - 1, episode.last).filter((event) => event.time_ms === time_ms);
  const waits = ends.flatMap((end) => {
    const kind = waitEndedBy(run, end);
    const start = eventOf(run.events, end.cause ?? 0);
    if (!kind || !start) return [];
    const { subject } = kind === 'retryPeriod' || kind === 'serviceRestart' ? end : start;
    return { ...factOf(kind, start), step: stop, subject };
  });
  // After a failed drive, the phase of that action has the health of the volumes.
  return ends[0]?.code === 'repaired' ? [...waits, ...poolHealth(cluster, run, stop)] : waits;
}

/** Of a retry that fails again, only the attempt and its nodes are reported, and what it does to other roles. */
function eventFacts(cluster: Cluster, run: Run, event: TraceEvent): readonly Fact[] {
  const kind = factKindOf(run, event);
  const mayRefuseAction = kind === 'refused' || kind === 'notPlaced';
  const refused = mayRefuseAction && runResult(cluster, run).refused.find(({ refusal }) => refusal === event);
  if (refused && refused.action.time_ms === event.time_ms)
    return [factOf('actionRefused', refused.action), { ...factOf('refused', event), reason: 'action' }];
  if (!futileRetries(run).has(event.id)) return present(kind).map((own) => factOf(own, event));
  const role = roleOf(cluster, event.subject);
  if (kind === 'preempted') return [factOf(kind, event)];
  return role && (kind !== undefined || reliesOn(event, 'retry-series'))
    ? [{ ...factOf('retried', event), subject: subjectOf('group', role.name) }]
    : [];
}

function quorumFacts(events: readonly TraceEvent[], facts: readonly Fact[]): readonly Fact[] {
  const counts = events.filter(({ kind, subject }) => kind === 'quorum' && subject.kind === 'cluster');
  const last = counts.at(-1);
  if (!last || last.to === 'stopped') return [];
  const hasLostVoter = facts.some(
    ({ kind, subject, event }) =>
      subject.cluster === undefined &&
      (kind === 'heartbeatsMissed' || kind === 'witnessLost' || formOf(event) === 'fail witness'),
  );
  const changes = counts.map((event) => ({ ...factOf('votesChanged', event), step: last.id }));
  return hasLostVoter ? [factOf('quorumHolds', last), ...changes] : changes;
}

/** Leaves out the facts that another one of the same phase implies. */
function withoutImplied(facts: readonly Fact[]): readonly Fact[] {
  const actions = facts.filter(({ kind }) => kind === 'action').map(({ event }) => event);
  const moveOrders = new Set(actions.filter((action) => formOf(action) === 'move group').map(({ id }) => id));
  const actedOn = new Set(actions.filter(({ id }) => !moveOrders.has(id)).map(({ subject }) => subject.name));
  const refused = new Set(facts.filter(({ kind }) => kind === 'actionRefused').map(({ event }) => event));
  const causesOfMoves = new Set(facts.filter(({ kind }) => kind === 'placed').map(({ event }) => event.cause));
  const hasMoves = facts.some(({ kind }) => kind === 'moved');
  return facts.filter(({ kind, subject, event }) => {
    if (kind === 'action') return !refused.has(event) && !(moveOrders.has(event.id) && causesOfMoves.has(event.id));
    if (kind === 'newPrimary') return event.kind !== 'group' || !hasMoves;
    const isStop = (kind === 'down' || kind === 'saved') && subject.kind !== 'application';
    return !isStop || !actedOn.has(subject.name);
  });
}

function inOrder(facts: readonly Fact[]): readonly Fact[] {
  return facts.toSorted((left, right) => left.step - right.step);
}

/** Returns the facts after the step `before`, in the order in which they happen. Those of the first phase begin with its action. */
export function factsOfPhase(cluster: Cluster, run: Run, phase: Phase, before: number): readonly Fact[] {
  if (phase.kind === 'result') return [];
  if (phase.kind === 'waits') return waitFacts(cluster, run, phase);
  const action = openingAction(run, phase);
  const events = run.events.slice(action ? action.id - 1 : before, phase.stop);
  const ofEvents = events.flatMap((event) => eventFacts(cluster, run, event));
  const facts = inOrder([
    ...ofEvents,
    ...quorumFacts(events, ofEvents),
    ...outageFacts(cluster, run, events),
    ...(events.some((event) => isDriveAction(formOf(event))) ? poolHealth(cluster, run, phase.stop) : []),
  ]);
  const downBefore = action ? downBeforeFacts(cluster, run, action, phase.stop) : [];
  return [...reduceRoleFacts(cluster, run, withoutImplied(facts)), ...downBefore];
}
