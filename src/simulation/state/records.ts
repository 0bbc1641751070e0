/** The state of nodes, groups, resources and virtual machines during a run. */
import type { ClusterNode, Network, VirtualMachine, Workload } from '../../model/elements';
import type { GroupState, Rejection, ResourceState, Subject } from '../../run/trace';
import type { GroupPart, ResourcePart } from '../structure/groups';
import type { GroupList, OwnedGroups, WaitingStarts } from './collections';
import type { Task } from './planning';

/**
 * The state of a node besides its state in the trace. `service` is its cluster service: running; waiting, because it
 * has no quorum to join or form a cluster; or stopped.
 */
export interface NodeRun extends Load {
  readonly node: ClusterNode;
  readonly subject: Subject;
  /** Its number among the subjects of the run. */
  readonly subjectNumber: number;
  /** The number of its name among the words of the run. */
  readonly word: number;
  /** Its position among the nodes, from 0. */
  readonly position: number;
  powered: boolean;
  service: 'running' | 'waiting' | 'stopped';
  paused: boolean;
  /** Whether it belongs to the cluster membership: a failed node does until it is removed. */
  member: boolean;
  /** Whether it has the latest configuration of the cluster: it is a member, or was one when the cluster stopped. */
  hasLatestConfiguration: boolean;
  /** It is being stopped in order and takes no groups. */
  stopping: boolean;
  /** The host, or the virtual machine of a guest node, shuts down: it takes no groups, whether or not the cluster keeps quorum without it. */
  shuttingDown: boolean;
  /** The host was shut down: it has not failed, and is started by order. */
  isShutDown: boolean;
  /** Last event that changed its state. */
  lastEvent: number | null;
  /** Since when it has failed without being removed, ms. */
  silentSince: number | undefined;
  /** It is paused with its virtual machine, and resumes if that does soon enough. */
  frozen: boolean;
  /** Excluded from the cluster; its service waits to join. */
  excludedAs: 'isolated' | 'quarantined' | undefined;
  /** Times at which it left the cluster without being stopped, for the quarantine. */
  departures: readonly number[];
  /** Groups whose virtual machines ran when it lost power: the other nodes do not know their state. */
  groupsAtPowerLoss: readonly GroupRun[];
  /** Planned end of its isolation. */
  isolationEnd: Task | undefined;
  /** Planned end of its quarantine. */
  quarantineEnd: Task | undefined;
  /** The current drain, with the groups that cannot leave. */
  drain: Drain | undefined;
  /** Groups that were moved away by drains since the node was paused. */
  drainedGroups: readonly GroupRun[];
  /** Number of live migrations from it and to it. */
  migrations: number;
  /** Increases whenever one of them starts or ends. */
  migrationsRevision: number;
  /** Planned end of its boot after a repair. */
  bootEnd: Task | undefined;
  readonly groups: OwnedGroups;
  /** Groups on their way to it. */
  readonly incoming: GroupList;
  /** Memory for virtual machines in MB: all except the reserve of the parent partition. */
  readonly capacityMb: number;
  /** Virtual machines outside any group on this node. */
  localMachines: readonly LocalMachine[];
  /** Increases with every change of its groups; computed results are valid while it stays the same. */
  revision: number;
  /** Groups that can be preempted here, in order: see preemption.ts. */
  preemptable: PreemptableGroups | undefined;
  /** The state at the last decision: unreserved memory in MB, and why the node took no group, if so. */
  lastUncommittedMb: number;
  lastExclusion: Rejection | undefined;
  /** Number of virtual machines that should start here and have not begun to. */
  machinesToStart: number;
  /** Number of virtual machines that are starting here. */
  machinesStarting: number;
  /** The event in which one of them finished starting, until others have had their turn. */
  startFinished: number | undefined;
  /** Whether the next starts are decided at the end of this instant. */
  startsPlanned: boolean;
  readonly waitingStarts: WaitingStarts;
}

/** A drain: the event that began it, and groups that found no other node, with the event after which they were tried last. */
export interface Drain {
  readonly cause: number;
  readonly stuck: Map<GroupRun, number>;
}

/** Groups of a node that can be preempted, as of a revision of the node. */
interface PreemptableGroups {
  readonly revision: number;
  readonly groups: readonly GroupRun[];
}

/** Memory in MB on a node: `committedMb` is reserved by groups that will run there, `usedMb` is used by virtual machines now. */
export interface Load {
  committedMb: number;
  usedMb: number;
  /** Reserved memory of its own groups by priority, without those that are still on their way. */
  readonly byPriority: Map<number, number>;
}

/**
 * The state of a group besides its state in the trace: where it is and moves to, its attempts, and what it waits for. Times in ms.
 * `move`: it goes offline and starts on another node; `live`: its virtual machines move while they run; never both. `queued`: no node can
 * take it now; `stranded`: its node is gone, which a queued group can be, too. `unmonitored`: on a node without contact, nothing starts or stops it.
 */
export interface GroupRun {
  readonly part: GroupPart;
  readonly subject: Subject;
  /** An array of only this group, which many functions need. */
  asList: readonly GroupRun[];
  /** It was affected by this task and is in the list of affected groups. */
  isAffected: boolean;
  /** It was affected since the states of groups were last reported. */
  isUnreported: boolean;
  resources: readonly ResourceRun[];
  /** Those of its resources that are virtual machines. */
  machines: readonly ResourceRun[];
  owner: NodeRun | undefined;
  /** Position of its first node, -1 if there is none; and whether it has left that. */
  readonly firstOwner: number;
  hasLeftFirstOwner: boolean;
  state: GroupState;
  /** Last event that matters for its next steps. */
  cause: number | null;
  move: Move | undefined;
  live: LiveMigration | undefined;
  /** Times of automatic moves, for the failover threshold. */
  failovers: readonly number[];
  /** Nodes tried in this chain of attempts. */
  tried: readonly NodeRun[];
  /** Waits for a node that can take it. */
  queued: boolean;
  /** Waits because of its anti-affinity class (*Cluster affinity*). */
  hasAffinityConflict: boolean;
  /** Some of its resources may have failed for now or for good. */
  hasGivenUpResources: boolean;
  /** Its current reservations. */
  readonly reservation: Reservation;
  /** Goes offline with its node, which is being stopped, because no other node can take it. */
  stopsWithNode: boolean;
  /** The event after which it can start a virtual machine (*Understanding Hyper-V Virtual Machine Failover Policies*). */
  mayStartAfter: number | undefined;
  /** Planned search for a node. */
  nextPlacement: Task | undefined;
  /** Time in ms at which the cluster formed, after which it waits for its preferred owner. */
  ownerWaitStart: number | undefined;
  /** Its node is gone and no other has taken it yet. */
  stranded: boolean;
  /** Its node was down when the run began or the cluster formed: a start on another node is not a failover. */
  startsWithCluster: boolean;
  /** Nodes on which it has failed since `attemptsSince`, and whether the placement policy has selected one of them again. */
  failedOn: readonly NodeRun[];
  returnsToFailed: boolean;
  failedOnAsOf: number;
  /** The last report that it stays on its node. */
  lastStay: Stay | undefined;
  /** It runs unmonitored on an isolated node: planned end of its resiliency period. */
  unmonitored: Task | undefined;
  /** Planned end of its wait for other groups that must be online first; it is set until the group is online. */
  startOrderTimeout: Task | undefined;
  /** The event after which a failback is due as soon as the group is at rest. */
  failbackDueAfter: number | undefined;
  /** Planned opening of its failback window. */
  failbackPlanned: Task | undefined;
}

interface Stay {
  readonly text: string;
  readonly event: number;
  readonly stranded: boolean;
  readonly time_ms: number;
}

/** Memory in MB that a group has reserved on its owner and on the target of its move. */
export interface Reservation {
  owner: NodeRun | undefined;
  target: NodeRun | undefined;
  /** What it needs on its node, reserved or not. */
  neededMb: number;
  /** The part that is not reserved for now, because resources have failed. */
  idleMb: number;
  committedMb: number;
  /** Reserved on the target. */
  targetCommittedMb: number;
  usedMb: number;
  /** Used on the target already, by a live migration. */
  targetUsedMb: number;
  /** Number of virtual machines that should start on the owner and have not begun to. */
  machinesToStart: number;
  /** Increases with every change of these values or of a state in the group. */
  revision: number;
}

/**
 * Why a group moves: after a failure, to a node that was named in an order, or because the cluster selected the node
 * for another reason.
 */
export type MoveReason = 'failure' | 'order' | 'placement';

/** A planned move: first everything goes offline, then the target takes over. */
export interface Move {
  readonly target: NodeRun;
  readonly cause: number;
  /** Groups that are preempted for it first. */
  readonly preempts: readonly GroupRun[];
  /** A move after a failure counts for the failover threshold once it is finished. */
  readonly reason: MoveReason;
}

/** A network between two nodes by its key, and its speed in Mbit/s. The key is undefined if none is declared. */
export interface Link {
  readonly network: string | undefined;
  readonly speed: number;
}

/** A live migration. */
export interface LiveMigration extends Pick<Move, 'target' | 'cause'> {
  /** Revision of the group at which the migration was last found possible; -1 before. */
  checkedAtRevision: number;
  /** The event after which it was due, if it is a failback. */
  failbackDueAfter: number | undefined;
  /** Its planned end; undefined while it is queued. */
  task: Task | undefined;
  /** The event with which it started. */
  started: number;
  /** Its network, and the speed of that in Mbit/s. */
  link: Link;
  /** The number of live migrations that share its network on its source or target, itself included. */
  sharing: number;
  /** Revisions of the migrations of its source and target when these were last counted. */
  sharingAsOf: number;
  /** The network that its node has lost, if that is the reason. */
  readonly lostNetwork: Network | undefined;
}

/** The state of a resource besides its state in the trace: its attempts, and what is planned for it. Times in ms. */
export interface ResourceRun {
  readonly part: ResourcePart;
  readonly subject: Subject;
  /** Its virtual machine, once it was needed. */
  machine: MachineRun | undefined;
  readonly group: GroupRun;
  state: ResourceState;
  /** Whether it should be online, by the last order of an administrator. */
  wanted: boolean;
  /** Has failed, and stays so until it is restarted or the group moves; `given_up`: until its retry period is over, or for good. */
  halted: false | 'restarts' | 'given_up';
  /** Times of restarts, for the restart threshold. */
  readonly restarts: number[];
  /** Planned end of its pending state. */
  transition: Task | undefined;
  /** When it last came online, ms: health checks count from then. */
  onlineSince: number;
  /** It was online when it last failed. */
  wasOnline: boolean;
  /** The health check that will detect its failure. */
  healthCheck: Task | undefined;
  /** Number of series of attempts after its retry period. */
  retries: number;
  /** There was not enough memory when it last tried to start. */
  lacksMemory: boolean;
  /** Planned restart or retry. */
  retry: Task | undefined;
  /** Nodes on which a series of attempts has failed since the last outside change, to detect repetitions with the same result. */
  seriesFailedOn: readonly NodeRun[];
  /** How many series of attempts have failed since then. */
  failedSeries: number;
  /** It cannot come online until it is repaired. */
  broken: boolean;
  /** A virtual machine with a saved state: it is restored, not booted. */
  saved: boolean;
  /** The node on which its state was saved: only processors of the same manufacturer can restore it. */
  savedOn: NodeRun | undefined;
  lastEvent: number | null;
  /** The resource that an administrator took offline, and this one with it: they come back together. */
  offlineWith: ResourceRun | undefined;
  /** A virtual machine that was turned off without its storage: it starts when that is available. */
  awaitsStorage: boolean;
}

/** No nodes. */
export const noNodes: readonly NodeRun[] = [];

/**
 * The condition of the guest in a virtual machine: available; starting; frozen (saved, or paused without its
 * storage), and will resume; shutting down in order; shut down; or off.
 */
export type MachineCondition = 'serving' | 'starting' | 'frozen' | 'leaving' | 'shut_down' | 'off';

/** A virtual machine as users see it, clustered or not. */
export interface MachineRun {
  readonly machine: VirtualMachine;
  readonly subject: Subject;
  /** Time in ms that its guest needs until it is available. */
  readonly bootTime: number;
  /** Its number among the subjects of the run. */
  readonly subjectNumber: number;
  readonly workloads: readonly WorkloadRun[];
  /** It is paused because its storage is unavailable. */
  paused: boolean;
  /** When it will have been paused for too long. */
  pauseEnd: Task | undefined;
  /** Planned end of its boot. */
  booting: Task | undefined;
  /** The rest of its boot when its state was last kept, ms. */
  bootLeft: number;
  condition: MachineCondition;
  /** Last event of the virtual machine itself. */
  lastEvent: number | null;
}

/** An application in a virtual machine; `machine` is the name of that. */
export interface WorkloadRun {
  readonly workload: Workload;
  readonly machineName: string;
  readonly subject: Subject;
  /** Its number among the subjects of the run. */
  readonly subjectNumber: number;
  failed: boolean;
  starting: Task | undefined;
  /** The rest of its start when the state of its virtual machine was last kept, ms. */
  startLeft: number;
  /** The health check of its virtual machine that will detect the failure. */
  healthCheck: Task | undefined;
  lastEvent: number | null;
}

/** A virtual machine outside any group: it stops with its host. */
export interface LocalMachine {
  readonly run: MachineRun;
  readonly host: NodeRun;
  wanted: boolean;
  active: boolean;
  /** Its state was saved: it is restored, not booted. */
  saved: boolean;
  /** It should have started while its host could not access its disks, and starts when they are available. */
  lacksDisk: boolean;
  /** Planned end of its start: until then it does not run. */
  starting: Task | undefined;
  /** Planned end of its shutdown, or of saving its state: until then it uses memory of its host. */
  stopping: Task | undefined;
}
