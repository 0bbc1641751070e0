/** Reduces the facts about each role in a phase to where it ends, why it went there, and what has failed on the way. */

import { movesStoppedByPriority } from '../../analysis/downtime/settings';
import type { Cluster } from '../../model/cluster';
import { isConfiguration, type Group } from '../../model/elements';
import { findGroup } from '../../model/guest-clusters';
import { historyOf } from '../../run/history';
import { isPlanned, triggerOf } from '../../run/placements';
import { causesOf, eventOf, formOf, subjectOf, type Run, type Subject, type TraceEvent } from '../../run/trace';
import { groupBy } from '../../util/arrays';
import { factKindOf, reliesOn } from './event-facts';
import type { Fact, MoveReason } from './fact';
import { obstacleToPlacement, obstacleToStart } from './obstacles';

export function roleOf(cluster: Cluster, { kind, name }: Subject): Group | undefined {
  const key = name.toLowerCase();
  if (kind === 'group') return findGroup(cluster, key);
  if (kind === 'disk') return findGroup(cluster, cluster.diskResources.get(key)?.group);
  const isResource = kind === 'resource' || kind === 'virtual_machine';
  return isResource ? findGroup(cluster, cluster.resources.get(key)?.group) : undefined;
}

function reasonOfMove(run: Run, role: Group, decision: TraceEvent | undefined): MoveReason {
  if (!decision) return 'planned';
  const trigger = triggerOf(decision);
  if (trigger === 'node failure' || trigger === 'resource failure') return 'failover';
  if (reliesOn(decision, 'leaves-lost-network')) return 'lost_network';
  const cause = eventOf(run.events, decision.cause ?? 0);
  if (cause && reliesOn(cause, 'load-balancing')) return 'balancing';
  if (cause?.code === 'follows_volume') return 'follows_volume';
  if (!cause || !isPlanned(decision)) return 'planned';
  const hasOwnerReturned = cause.kind === 'node' && cause.to === 'up' && cause.subject.name === decision.node;
  return (hasOwnerReturned && role.values.auto_failback) || formOf(cause) === 'resume node' ? 'failback' : 'planned';
}

/** `isNew`: the move has begun in this phase. Otherwise an earlier one has said what it is for. */
function completeMove(run: Run, role: Group, fact: Fact, isNew: boolean): Fact {
  const chain = causesOf(run.events, fact.event);
  const decision = chain.find(({ kind, subject }) => kind === 'placement' && subject.name === role.name);
  // A live migration begins or is queued in the event after its decision.
  const next = decision && eventOf(run.events, decision.id + 1);
  const owner = fact.event.changes.find(({ property }) => property === 'owner')?.after;
  const reason = reasonOfMove(run, role, decision);
  return {
    ...fact,
    node: typeof owner === 'string' ? owner : fact.node,
    reason: isNew || reason === 'failover' ? reason : 'planned',
    isLive: next?.code === 'migration_started' || next?.code === 'migration_queued',
  };
}

function isSavedForPriority(cluster: Cluster, run: Run, role: Group, save: TraceEvent): boolean {
  const decision = causesOf(run.events, save).find(({ kind }) => kind === 'placement');
  return movesStoppedByPriority(cluster, run, role).some(({ id }) => id === decision?.id);
}

/** Whether a decision leaves a role on its node, where it then starts. */
function keepsOwner(run: Run, { event, subject, node }: Fact): boolean {
  return historyOf(run).at(event.id).get('group', subject.name, 'owner') === node;
}

/** The configuration of a virtual machine has a name that its owner has never written. */
function nameOfFailed(cluster: Cluster, role: Group, subject: Subject): Subject {
  const resource = cluster.resources.get(subject.name.toLowerCase());
  return resource && isConfiguration(resource) ? subjectOf('group', role.name) : subject;
}

/** Returns the obstacle to a start, unless this is a restart and an earlier phase has named the same one. */
function newObstacle(cluster: Cluster, run: Run, event: TraceEvent, facts: readonly Fact[]): string | undefined {
  const obstacle = obstacleToStart(cluster, run, event);
  const restart = eventOf(run.events, event.cause ?? 0);
  const earlier = eventOf(run.events, restart?.cause ?? 0);
  if (earlier?.subject.name !== event.subject.name || factKindOf(run, earlier) !== 'failedStart') return obstacle;
  const isKnown = facts.every((fact) => fact.event !== earlier) && obstacleToStart(cluster, run, earlier) === obstacle;
  return isKnown ? undefined : obstacle;
}

type Reduce = (fact: Fact) => Fact | readonly Fact[];

/** Returns a function that completes or drops each of the facts about a role. */
function reducerOf(cluster: Cluster, run: Run, role: Group, facts: readonly Fact[]): Reduce {
  const lastStep = (...kinds: readonly Fact['kind'][]): number =>
    facts.findLast(({ kind }) => kinds.includes(kind))?.step ?? 0;
  const moved = lastStep('moved');
  const decided = lastStep('moved', 'placed', 'notPlaced');
  const placed = lastStep('placed');
  const failed = lastStep('failedStart');
  const isPreempted = lastStep('preempted') > 0;
  const isTakenOffline = placed > 0 && lastStep('down', 'partlyDown', 'saved') > placed;
  const start = { kind: 'started', subject: subjectOf('group', role.name) } as const;
  return (fact) => {
    const { kind, step, event } = fact;
    switch (kind) {
      case 'moved':
        return step === moved ? completeMove(run, role, fact, placed > 0) : [];
      case 'placed': {
        if (step < decided) return [];
        if (keepsOwner(run, fact)) return { ...fact, ...start };
        const departure = completeMove(run, role, fact, true);
        return isTakenOffline && departure.reason === 'planned' ? [] : departure;
      }
      case 'saved':
        if (isPreempted) return [];
        return isSavedForPriority(cluster, run, role, event) ? { ...fact, reason: 'low_priority' } : fact;
      case 'down':
      case 'partlyDown':
        if (isPreempted) return [];
        return isTakenOffline ? { ...fact, kind: 'takenOffline' } : fact;
      case 'notPlaced':
        if (step < decided) return [];
        return { ...fact, kind: isPlanned(event) ? 'notMoved' : kind, reason: obstacleToPlacement(event) };
      case 'diskOwner':
        return step > moved ? { ...fact, reason: 'role' } : [];
      case 'started':
        return step > failed && moved === 0 ? { ...fact, ...start } : [];
      case 'resourceFailed':
        return { ...fact, subject: nameOfFailed(cluster, role, fact.subject) };
      case 'failedStart':
        return {
          ...fact,
          subject: nameOfFailed(cluster, role, fact.subject),
          reason: newObstacle(cluster, run, event, facts),
          isAfterMove: moved > 0 && step > moved,
        };
      default:
        return fact;
    }
  };
}

/** Facts that concern no role stay as they are. */
export function reduceRoleFacts(cluster: Cluster, run: Run, facts: readonly Fact[]): readonly Fact[] {
  const byRole = groupBy(facts, ({ subject }) => roleOf(cluster, subject));
  const reducers = new Map([...byRole].map(([role, own]) => [role, role && reducerOf(cluster, run, role, own)]));
  return facts.flatMap((fact) => reducers.get(roleOf(cluster, fact.subject))?.(fact) ?? fact);
}
