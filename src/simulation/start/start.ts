/** What a run begins with: where groups are, what they run, the votes, and what is wrong. */
import type { ClusterNode } from '../../model/elements';
import type { Votes } from '../../model/quorum';
import type { EventDraft, Recorder } from '../../run/recorder';
import type { ResourceState } from '../../run/trace';
import type { Tally } from '../questions/quorum';
import type { Faults } from '../state/engine';
import type { Consequences, TaskQueue } from '../state/planning';
import type { Load, NodeRun } from '../state/records';
import type { GroupPart } from '../structure/groups';
import type { MachinePart } from '../structure/structure';

/** The start of a group. */
export interface GroupStart {
  readonly owner: ClusterNode | undefined;
  /** By the position of its resources. */
  readonly states: readonly ResourceState[];
  readonly stranded: boolean;
}

/** The start of everything in a cluster; read when something is first needed. */
export interface InitialContents {
  groupStart(part: GroupPart): GroupStart;
  /** Returns the groups of each node, in the order of the file, by the key of the node. */
  readonly owned: ReadonlyMap<string, readonly GroupPart[]>;
  /** Memory that the groups of each node have reserved. */
  readonly loads: ReadonlyMap<string, Load>;
  /** Returns whether the guest of a virtual machine is available. */
  serves(machine: MachinePart): boolean;
}

/** What all clusters of a run share: planned tasks, the trace, and the time. */
export interface SharedByClusters {
  readonly queue: TaskQueue;
  readonly recorder: Recorder;
  /** Failed disks, storages, pools and volumes, which are the same for all clusters. */
  readonly faults: Pick<Faults, 'disks' | 'storages' | 'pools' | 'volumes'>;
  readonly clock: { now_ms: number };
  readonly consequences: Consequences;
}

/** The start of a cluster, the same for every run over it. */
export interface Start extends Omit<InitialContents, 'serves'> {
  readonly running: boolean;
  /** Positions of the nodes that have power and are not members. */
  readonly waiting: ReadonlySet<number>;
  /** Why these nodes are not members, and which pools have no quorum: events at 0 ms. */
  readonly initialEvents: readonly Pick<EventDraft, 'kind' | 'subject' | 'text'>[];
  /** Groups whose owner is not up, in the order of the file. */
  readonly stranded: readonly GroupPart[];
  /** Keys of the virtual machines outside any group that run. */
  readonly localsUp: ReadonlySet<string>;
  readonly diskOwners: readonly (NodeRun['node'] | undefined)[];
  /** Keys of disks in no group that no node can access. */
  readonly unavailableDisks: readonly string[];
  /** Missing paths to storages, as keys of faults: those of guests whose hosts have none. */
  readonly lostPaths: ReadonlySet<string>;
  /** Keys of the cluster's pools of Storage Spaces Direct without quorum. */
  readonly lostPools: ReadonlySet<string>;
  /** Keys of disks in these pools whose data is not all available. */
  readonly lostVolumes: ReadonlySet<string>;
  /** What should run and does not: reported by an event at 0 ms. */
  readonly problems: readonly StartProblem[];
}

/** The votes at the start of a run. */
export interface StartVotes {
  readonly counted: Votes;
  readonly tally: Tally;
  readonly hasWitness: boolean;
}

/** What should run at the start and does not, and the reason. */
export interface StartProblem {
  /** Position and key of the group. */
  readonly group: number;
  readonly key: string;
  /** Positions of the resources that have failed; none if the group waits. */
  readonly failed: readonly number[];
  /** Whether the group waits because of anti-affinity. */
  readonly conflict: boolean;
  readonly text: string;
}
