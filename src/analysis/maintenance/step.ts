/** One step of a plan, as its run shows it: an element is taken out of service, and brought back. */
import type { ClusterNode, Group } from '../../model/elements';
import type { TimedAction } from '../../run/input';
import type { Loss } from '../failures/losses';
import type { Measures, MemoryMove, StopTarget } from './measures';
import type { GuestStep } from './member-relief';

/** A virtual machine that leaves a host before the host is updated. */
export interface MaintenanceMove {
  readonly machine: string;
  readonly to: string;
  /** `saved`: it is saved, moved and restored, and out of service meanwhile. `restarted`: it is shut down or turned off instead. */
  readonly mode: 'live' | 'saved' | 'restarted';
  readonly ms: number;
}

/** A group and the node that it moves to. */
export interface GroupMove {
  readonly group: string;
  readonly to: string;
}

/** What an administrator does before the drain of a host, before its failback, and when it is back. */
export type GuestSteps = Readonly<Record<'before' | 'beforeFailback' | 'after', readonly GuestStep[]>>;

/** The work on one element in the run. What is reported of a host holds for all nodes that are shut down for it. Times are in ms. */
export interface HostUpdate {
  /** The name of the element. In the patch night, that is a host. */
  readonly host: string;
  readonly measures: Measures;
  /** Those of the run from `from_ms` on. */
  readonly actions: readonly TimedAction[];
  readonly from_ms: number;
  /** When the groups have left, and the element is off. */
  readonly drained_ms: number;
  /** When it is switched on again. */
  readonly started_ms: number;
  /** When it has booted. It is resumed then, unless its failback has to wait. */
  readonly booted_ms: number;
  readonly resumed_ms: number;
  /** When its groups are back. */
  readonly returned_ms: number;
  /** When its replicas and its copies in storage pools are up to date again, too: only then may the next host be taken down. */
  readonly to_ms: number;
  readonly moves: readonly MaintenanceMove[];
  /** Roles without virtual machines that move. */
  readonly roleMoves: readonly GroupMove[];
  /** The role moves of availability groups: SQL Server fails them over before the drain. */
  readonly failovers: readonly GroupMove[];
  /** Virtual machines that do not run on another host after the drain, including those that are not clustered. */
  readonly stuck: readonly string[];
  /** The same for roles without virtual machines. */
  readonly stuckRoles: readonly string[];
  /** The stuck virtual machines that the cluster moves when the host shuts down. */
  readonly atShutdown: readonly MaintenanceMove[];
  /** The same for stuck roles. */
  readonly rolesAtShutdown: readonly GroupMove[];
  /** The groups of stuck virtual machines that a node could have taken with more free memory. */
  readonly lackingMemory: readonly Group[];
  /** The groups on which the drain fails. */
  readonly leftBehind: readonly Group[];
  /** Why the drain has left services behind. */
  readonly refusals: readonly Loss[];
  /** Stuck virtual machines and roles that are off until the host is back. */
  readonly off: readonly string[];
  /** Groups that the cluster stops to free memory for others. */
  readonly preempted: readonly Group[];
  /** The roles of the cluster among `measures.stops`. */
  readonly stoppedFirst: readonly Group[];
  /** Groups that have failed or were stopped first, and are moved to start them when the host is back. */
  readonly offlineMoves: readonly GroupMove[];
  /** Groups that are moved one by one, and back later, where no drain can do that. */
  readonly movedFirst: readonly GroupMove[];
  /** Live moves before the drain, which would not find memory for all groups. */
  readonly memoryMoves: readonly MemoryMove[];
  /** The moves that undo them when the host is back. */
  readonly movesBack: readonly MemoryMove[];
  readonly guestSteps: GuestSteps;
  /** Why it is resumed without failback: its storage has an outdated copy of a disk, or the witness of a guest cluster does not vote yet. */
  readonly noFailback: 'outdated_copy' | 'guest_witness' | undefined;
}

/** A drain that the pool of the host refuses, and the text of the event that says why. */
export interface RefusedDrain {
  readonly host: string;
  readonly text: string;
}

/** What was stopped together. */
export interface StoppedTogether {
  readonly targets: readonly StopTarget[];
  /** The name of the node that each role of the design was on before anything was stopped. */
  readonly owners: ReadonlyMap<Group, string>;
}

/** The state of a step when its element is off. */
export interface DrainedHost extends Omit<
  HostUpdate,
  | 'actions'
  | 'started_ms'
  | 'booted_ms'
  | 'resumed_ms'
  | 'returned_ms'
  | 'to_ms'
  | 'atShutdown'
  | 'rolesAtShutdown'
  | 'off'
  | 'movesBack'
  | 'offlineMoves'
  | 'noFailback'
> {
  /** In the order in which they were stopped. */
  readonly stopped: readonly StoppedTogether[];
  /** The node that each group of the leaving nodes was on. */
  readonly homes: ReadonlyMap<Group, ClusterNode>;
}
