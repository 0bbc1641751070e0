/** What the account of a run is made of. */

import type { Subject, TraceEvent } from '../../run/trace';
import type { EventFactKind, WaitKind } from './event-facts';

/** How an outage begins, gets worse or ends. */
export type OutageFactKind =
  | 'downBefore'
  | 'down'
  | 'partlyDown'
  | 'paused'
  | 'withoutStorage'
  | 'cutOff'
  | 'newAddress'
  | 'saved'
  | 'takenOffline'
  | 'terminated'
  | 'booted'
  | 'restored'
  | 'resumed'
  | 'reconnected'
  | 'available';

export type FactKind =
  | EventFactKind
  | OutageFactKind
  | WaitKind
  | 'quorumHolds'
  | 'votesChanged'
  | 'degraded'
  | 'actionRefused'
  | 'retried'
  | 'notMoved';

/** Why a role changes its node. */
export type MoveReason = 'failover' | 'failback' | 'balancing' | 'lost_network' | 'follows_volume' | 'planned';

/** One thing that has happened to one element. Facts with the same kind and reason share a sentence. */
export interface Fact {
  readonly kind: FactKind;
  readonly subject: Subject;
  /** The facts of a phase are reported in the order of their steps. */
  readonly step: number;
  /** The event that has its figures. */
  readonly event: TraceEvent;
  /** Where it happens, or where the subject goes. */
  readonly node?: string | undefined;
  /** A word such as a `MoveReason`, or the obstacle to a start. */
  readonly reason?: string | undefined;
  /** It is a move without an outage. */
  readonly isLive?: boolean;
  /** It has happened on the node to which its role has moved in this phase, so it is reported after that move. */
  readonly isAfterMove?: boolean;
}

export type AlikeFacts = readonly [Fact, ...Fact[]];

export function factOf(kind: FactKind, event: TraceEvent): Fact {
  return { kind, subject: event.subject, step: event.id, event, node: event.node };
}
