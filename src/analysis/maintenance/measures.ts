/** What a plan does so that one element can be switched off. */
import type { ClusterNode, Group, VirtualMachine } from '../../model/elements';
import type { Loss } from '../failures/losses';
import type { GuestMeasures } from './member-relief';
import type { WorkElement } from './work-element';

/**
 * What a plan may do beside drains, stops for memory and steps for guests.
 * - `prevention`: keep quorum, switch replicas over, shut further nodes down, and stop what cannot run.
 * - `manual_moves`: pause the nodes, and move by hand what a drain would interrupt or leave behind.
 * - `memory_moves`: name the targets of roles, and move others to free memory.
 */
export type MeasureKind = 'prevention' | 'manual_moves' | 'memory_moves';

/** A move before a drain. */
export interface MemoryMove {
  readonly group: Group;
  readonly from: ClusterNode;
  readonly to: ClusterNode;
}

/** A node that is emptied and shut down. */
export interface LeavingNode {
  readonly node: ClusterNode;
  /** The networks and storages that it has no way to without the element; empty if it is in the element. */
  readonly loses: readonly { readonly kind: 'network' | 'storage'; readonly name: string }[];
}

/** A role, also one of a guest cluster, or a virtual machine that is not clustered. */
export type StopTarget = Group | VirtualMachine;

/** Why something is stopped for the work. */
export type StopReason =
  /** It would have to move, and the node with the most free memory for it lacks this much, MB. */
  | { readonly why: 'memory'; readonly node: string; readonly missingMb: number }
  /** It could stay on its node, but another role needs its memory. */
  | { readonly why: 'preempted' }
  /** It could stay on its node, but must not run beside another role that needs this node. */
  | { readonly why: 'rival'; readonly rival: string }
  /** It would be down anyway. For a role of a guest cluster, the loss is that of this cluster. */
  | { readonly why: 'cannot_run'; readonly loss: Loss }
  | { readonly why: 'cluster_stops' };

export type Stop = StopReason & { readonly target: StopTarget };

/** A planned failover, from one storage or node to another. All are given by their names. */
export interface Switchover {
  readonly of: 'disk' | 'availability_group';
  readonly name: string;
  readonly from: string;
  readonly to: string;
}

export interface QuorumMeasures {
  readonly removesWitness: boolean;
  readonly givesVotes: readonly ClusterNode[];
  readonly takesVotes: readonly ClusterNode[];
}

export interface Measures extends QuorumMeasures {
  readonly element: WorkElement;
  readonly kinds: ReadonlySet<MeasureKind>;
  readonly nodes: readonly LeavingNode[];
  readonly stops: readonly Stop[];
  readonly switchovers: readonly Switchover[];
  /** Moves before the drains, which would not find a suitable node with enough memory for each group. */
  readonly moves: readonly MemoryMove[];
  readonly guests: GuestMeasures | undefined;
  /** Whether the nodes are resumed with failback. Otherwise the roles are moved back one by one. */
  readonly usesFailback: boolean;
  /** Whether the cluster is stopped, because it cannot keep quorum or no node is left. */
  readonly stopsCluster: boolean;
  /** The arrays in a site or rack that are shut down before the rest, so that they hand over to their other array. */
  readonly handOvers: readonly WorkElement[];
  /** What is switched off after the nodes, in this order. */
  readonly equipment: readonly WorkElement[];
}

export const unchangedQuorum: QuorumMeasures = { removesWitness: false, givesVotes: [], takesVotes: [] };

/** Returns the measures that every plan begins with: the nodes of the element are drained. */
export function basicMeasures(element: WorkElement, kinds: Measures['kinds'], nodes: readonly ClusterNode[]): Measures {
  return {
    ...unchangedQuorum,
    element,
    kinds,
    nodes: nodes.map((node) => ({ node, loses: [] })),
    stops: [],
    switchovers: [],
    moves: [],
    guests: undefined,
    usesFailback: true,
    stopsCluster: false,
    handOvers: [],
    equipment: [],
  };
}

export function leavingNodes({ nodes }: Measures): readonly ClusterNode[] {
  return nodes.map(({ node }) => node);
}

/** Checks whether something is stopped only to free its memory, or because there is none for it. */
export function isForMemory({ why }: Stop): boolean {
  return why === 'memory' || why === 'preempted';
}

export function isDownFor(stop: Stop, why: Loss['why']): boolean {
  return stop.why === 'cannot_run' && stop.loss.why === why;
}
