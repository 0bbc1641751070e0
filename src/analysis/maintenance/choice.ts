/** The work on one element, and what the search decides about it. */
import type { ClusterNode, Group } from '../../model/elements';
import type { ClusterState } from '../../run/state';
import type { FailureSimulator } from '../failures/simulator';
import type { PlacementSnapshot } from '../placement/snapshot';
import type { LeavingNode, MeasureKind, QuorumMeasures, Stop, StopTarget } from './measures';
import type { GuestMeasures } from './member-relief';
import type { Claims } from './memory-plan';
import type { PlanRun } from './plan-run';
import type { WorkElement } from './work-element';

/** The work on one element, at its place in a plan. */
export interface ElementWork {
  readonly simulator: FailureSimulator;
  readonly element: WorkElement;
  readonly kinds: ReadonlySet<MeasureKind>;
  /** The time that the element is off. */
  readonly work_ms: number;
  /** The nodes of the elements that follow. */
  readonly laterNodes: readonly ClusterNode[];
  /** The state and the placement before the work. */
  readonly before: () => { readonly state: ClusterState; readonly snapshot: PlacementSnapshot };
  /** Returns a run of the plan so far that no other trial uses. */
  readonly newRun: () => PlanRun;
}

/** What the search decides. */
export interface Choice {
  /** The nodes outside the element that are shut down too. */
  readonly nodes: readonly LeavingNode[];
  /** Undefined: the smallest change that keeps quorum. */
  readonly quorum: QuorumMeasures | undefined;
  /** Decides who is stopped for memory, beside `stops`. Undefined: the cluster decides. */
  readonly claims: Claims | undefined;
  readonly stops: readonly Stop[];
  /** What is not stopped, although it cannot serve. */
  readonly leftRunning: readonly StopTarget[];
  /** The roles that move to their planned targets before the drain; undefined: the drain selects all targets. */
  readonly namedMoves: ReadonlySet<Group> | undefined;
  readonly guests: GuestMeasures | undefined;
  readonly usesFailback: boolean;
}

export function firstChoice({ kinds }: ElementWork): Choice {
  return {
    nodes: [],
    quorum: undefined,
    claims: kinds.has('prevention') ? new Map() : undefined,
    stops: [],
    leftRunning: [],
    namedMoves: undefined,
    guests: undefined,
    usesFailback: true,
  };
}
