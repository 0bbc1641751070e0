/** The state of a cluster during a run. */
import type { Cluster } from '../../model/cluster';
import type { GuestCluster, NlbCluster } from '../../model/elements';
import { PlacementHistory } from '../../run/placements';
import type { EventDraft, Recorder } from '../../run/recorder';
import type { EventKind, Subject } from '../../run/trace';
import type { GroupPart } from '../structure/groups';
import type { DiskPart, MachinePart, Structure, WorkloadPart } from '../structure/structure';
import { AffectedGroups, createNestedClusters } from './collections';
import type { NestedClusters, OnDemand } from './collections';
import type { Consequences, Task, TaskQueue } from './planning';
import type { GroupRun, LocalMachine, MachineRun, NodeRun, ResourceRun, WorkloadRun } from './records';

/** A disk that is in no group: witness, Available Storage or Cluster Shared Volume. One node owns it. */
export interface UngroupedDisk {
  readonly key: string;
  readonly subject: Subject;
  readonly part: DiskPart;
  /** Its number among the subjects of the run. */
  readonly subjectNumber: number;
  owner: NodeRun | undefined;
}

/** Current faults, by key; the key of a path is `node storage`. */
export interface Faults {
  readonly disks: Set<string>;
  readonly storages: Set<string>;
  /** Pools of Storage Spaces Direct without quorum. */
  readonly pools: Set<string>;
  /** Disks in such pools whose data is not all available. */
  readonly volumes: Set<string>;
  readonly paths: Set<string>;
  readonly networks: Set<string>;
  /** Connections of nodes to networks: `node network`. */
  readonly links: Set<string>;
  /** Nodes disconnected from every cluster network. */
  readonly withoutNetworks: Set<string>;
  /** Nodes of a guest cluster that cannot reach clients, nor a witness that is not a disk. */
  readonly withoutClients: Set<string>;
  /** Sets of nodes that cannot communicate. */
  partitions: Partition[];
  witness: boolean;
  /** The witness share is on a virtual machine or clustered name that is unavailable. */
  witnessServer: boolean;
}

/** Keys of the nodes on two sides that cannot communicate. */
export interface Partition {
  readonly left: ReadonlySet<string>;
  readonly right: ReadonlySet<string>;
}

/** Two running members that cannot communicate, since when (ms), and the event that separated them. */
interface LostContact {
  readonly nodes: readonly [NodeRun, NodeRun];
  readonly since: number;
  readonly cause: number;
  /** Enough heartbeats were missed: they have declared each other down. */
  detected: boolean;
}

export interface Failure {
  readonly resource: ResourceRun;
  readonly cause: number;
}

/** An application that has failed in a running virtual machine, and the event from which on this can be detected. */
interface FailedWorkload {
  readonly run: WorkloadRun;
  readonly cause: number;
}

/** The shutdown of a host, and what has been done so far. */
interface Shutdown {
  /** The event after which it continues: the order, or the end of the drain. */
  cause: number;
  /** It starts again afterwards. */
  readonly restarts: boolean;
  wasDrained: boolean;
}

/** What a paused node resumes: resources that were or should be online, and planned retries. */
export interface PausedWork {
  readonly online: readonly ResourceRun[];
  readonly wanted: readonly ResourceRun[];
  readonly retries: readonly { readonly resource: ResourceRun; readonly retry: Task }[];
}

/** A node of a guest cluster, and its virtual machine. */
export interface GuestMember {
  readonly node: NodeRun;
  readonly machine: MachineRun;
  /** What it resumes; undefined while it is not paused. */
  pausedWork: PausedWork | undefined;
}

/**
 * A guest cluster: a run of its own inside that of the host cluster, with the same time and trace. Its nodes follow
 * their virtual machines; nothing in the guest cluster affects the host cluster.
 */
export interface GuestRun {
  readonly guest: GuestCluster;
  readonly subject: Subject;
  readonly engine: Engine;
  readonly members: readonly GuestMember[];
  /** Some hosts have no path to storage that its members access through them. */
  readonly someHostsLackPaths: boolean;
}

/**
 * The state of a host in its NLB cluster: it answers requests; it has failed and the others have not detected that;
 * it joins; it is being drained; it was drained; or it has left.
 */
type NlbHostState = 'serving' | 'silent' | 'joining' | 'draining' | 'drained' | 'out';

export interface NlbHost {
  readonly machine: MachineRun;
  state: NlbHostState;
  /** Its state before it failed, which it still has for the others. */
  before: 'serving' | 'joining' | 'draining';
  /** Planned time at which the others detect the failure. */
  detection: Task | undefined;
}

/** A Network Load Balancing (NLB) cluster in a run. */
export interface NlbRun {
  readonly nlb: NlbCluster;
  /** Its position in the file. */
  readonly position: number;
  readonly subject: Subject;
  readonly hosts: readonly NlbHost[];
  /** Planned end of the current convergence. */
  converging: Task | undefined;
  /** Last event of its membership. */
  lastEvent: number;
}

function noNestedCluster(): never {
  throw new Error('A cluster without guests has no run of one.');
}

/** What a run of a cluster is created with. */
type EngineSetup = Pick<
  Engine,
  | 'cluster'
  | 'queue'
  | 'recorder'
  | 'consequences'
  | 'structure'
  | 'nodes'
  | 'groups'
  | 'resources'
  | 'machines'
  | 'workloads'
  | 'localMachines'
  | 'ungroupedDisks'
  | 'faults'
  | 'coreOwner'
> & { readonly clock: { readonly now_ms: number } };

/**
 * The run of a cluster: its state, what is planned, and what the next step has to check. It is a class because everything reads it, which is
 * only fast if all of them have one shape.
 */
export class Engine {
  readonly cluster: Cluster;
  readonly queue: TaskQueue;
  readonly recorder: Recorder;
  readonly structure: Structure;
  readonly nodes: ReadonlyMap<string, NodeRun>;
  /** The same nodes by position. */
  readonly nodeList: readonly NodeRun[];
  readonly groups: OnDemand<GroupPart, GroupRun>;
  readonly resources: {
    has(key: string): boolean;
    get(key: string): ResourceRun | undefined;
    /** Returns all of them in the order of the design; creates those that do not exist yet. */
    values(): Iterable<ResourceRun>;
  };
  readonly machines: OnDemand<MachinePart, MachineRun>;
  readonly workloads: OnDemand<WorkloadPart, WorkloadRun>;
  readonly localMachines: readonly LocalMachine[];
  readonly ungroupedDisks: readonly UngroupedDisk[];
  /** Last event of this task that may have moved disks of virtual machines outside any group; 0 at the start of the run. */
  localDisksMoved: number | undefined = undefined;
  /** Guest clusters and NLB clusters in the virtual machines of this cluster. */
  guests: NestedClusters<GuestRun> = createNestedClusters([], noNestedCluster);
  nlbClusters: NestedClusters<NlbRun> = createNestedClusters([], noNestedCluster);
  readonly faults: Faults;
  /** Pairs of members that cannot communicate, by `number number`. */
  readonly lostContacts = new Map<string, LostContact>();
  /** Who reacts to what has changed. */
  readonly consequences: Consequences;
  /** The last event of this instant after which nodes may communicate again, or no longer. */
  contactChanged: number | undefined = undefined;
  /** The last event in which a network, a connection or a partition has changed. */
  networksChanged = 0;
  /** The last event in which a node lost or regained its path to a storage, by the key of the path. */
  readonly pathsChanged = new Map<string, number>();
  /** The server of the witness share, a virtual machine or name of the cluster, was affected by this task. */
  witnessServerChanged = false;
  /** Last event of this task that may have changed the quorum of a pool of Storage Spaces Direct. */
  poolsChanged: number | undefined = undefined;
  /** Time in ms that the repair of outdated copies in such pools still takes: `node disk`. */
  readonly outdatedCopies = new Map<string, number>();
  /** Repairs in such pools, by `node storage`: the copies, and the planned end. */
  readonly poolRepairs = new Map<string, { readonly copies: readonly string[]; readonly task: Task }>();
  /** Owner of the core group, which holds a witness that is not a disk. */
  coreOwner: NodeRun | undefined;
  /** Groups with a queued live migration, in order. */
  readonly queuedMigrations = new Set<GroupRun>();
  /** Groups whose live migration has started. */
  readonly activeMigrations = new Set<GroupRun>();
  /** Nodes whose stop is postponed until the membership is known, and the events that announced it. */
  postponedStops = new Map<NodeRun, number>();
  /** Nodes that are being drained. */
  readonly drainingNodes = new Set<NodeRun>();
  /** Groups that a drain has moved away and that return, with their node and the event that resumed it. */
  readonly returningGroups = new Map<GroupRun, { readonly node: NodeRun; readonly cause: number }>();
  /** Hosts that are being shut down. */
  readonly shutdowns = new Map<NodeRun, Shutdown>();
  /** Quarantined nodes whose virtual machines are being moved away. */
  readonly evacuatingNodes = new Set<NodeRun>();
  /** Nodes that are being stopped in order. */
  readonly stoppingNodes = new Set<NodeRun>();
  /** The state of nodes at each decision, from which the candidates of a placement are computed. */
  readonly placementHistory: PlacementHistory;
  /** The nodes that take groups, as found by the last decision. Replaced when they change, never modified. */
  availableNodes: readonly NodeRun[];
  running = true;
  /** When a witness was lost together with members that are not removed yet, ms: until then the witness counts as available. */
  witnessLostAt: number | undefined = undefined;
  /** The cluster was forced to start without a majority of votes, and has none yet. */
  forcedQuorum = false;
  /** Keys of the disks reported as unavailable. */
  readonly unavailableDisks = new Set<string>();
  // The next four sets may still contain groups to which they no longer apply. Whoever goes through a set must test the group itself.
  /** Groups whose node is gone and that no other node has taken yet. */
  readonly strandedGroups = new Set<GroupRun>();
  /** Groups that wait for a node. */
  readonly queuedGroups = new Set<GroupRun>();
  /** Groups that wait until preempted ones have left their node. */
  readonly preemptingGroups = new Set<GroupRun>();
  /** Groups with a virtual machine for which there is not enough memory beside the others of the group. */
  readonly groupsLackingMemory = new Set<GroupRun>();
  /** Virtual machines, clustered or not, whose node has lost a network of their clients. They remain here if they stop: they may start there again. */
  readonly cutOffMachines = new Set<MachineRun>();
  /** Groups that stay on a node without a network that their clients do not need; cleared when a network changes. */
  readonly groupsWithoutNetwork = new Set<GroupRun>();
  /** The last event in which clients lost or regained a virtual machine. */
  clientAccessChanged = 0;
  /** Groups that could not fail back, and the preferred nodes; tried again after a change. */
  readonly blockedFailbacks = new Map<GroupRun, readonly NodeRun[]>();
  /** Groups that wait for others to be online first. */
  readonly groupsAwaitingOthers = new Set<GroupRun>();
  /** Groups affected by this task. */
  readonly affectedGroups = new AffectedGroups();
  /** Failures not handled by the restart policy yet. */
  failures: Failure[] = [];
  /** Failed applications that the next health check of their virtual machine may detect; not planned yet. */
  failedWorkloads: FailedWorkload[] = [];
  /** Changed resources that others need without depending on them. */
  changedProviders: ResourceRun[] = [];
  /** Event after which groups that wait or could not fail back are tried again: memory, a node or storage may be available. */
  retryWaitingAfter: number | undefined = undefined;
  /** Nodes on which a virtual machine has finished starting, so that another can begin. */
  readonly nodesReadyForStarts: NodeRun[] = [];
  /** When the cluster formed again, ms; undefined if it has run from the start. */
  formedAt: number | undefined = undefined;
  /** Whether a count of votes is planned for this instant. */
  voteCountPlanned = false;
  /** Increases with every event that is not a repetition: an action, or a node or disk that fails or returns. */
  outsideChanges = 0;
  readonly #clock: EngineSetup['clock'];

  constructor(parts: EngineSetup) {
    this.cluster = parts.cluster;
    this.queue = parts.queue;
    this.recorder = parts.recorder;
    this.consequences = parts.consequences;
    this.structure = parts.structure;
    this.nodes = parts.nodes;
    this.nodeList = [...parts.nodes.values()];
    this.groups = parts.groups;
    this.resources = parts.resources;
    this.machines = parts.machines;
    this.workloads = parts.workloads;
    this.localMachines = parts.localMachines;
    this.ungroupedDisks = parts.ungroupedDisks;
    this.faults = parts.faults;
    this.coreOwner = parts.coreOwner;
    this.placementHistory = new PlacementHistory(this.nodeList);
    this.availableNodes = this.nodeList;
    this.#clock = parts.clock;
  }

  /** The current time in ms, one for the whole run. */
  get now(): number {
    return this.#clock.now_ms;
  }
}

/** Adds an event at the current time; returns its id. */
export function record(engine: Engine, draft: EventDraft): number {
  return engine.recorder.record(engine.now, draft);
}

/** Records an action that has no effect, and the reason. */
export function recordRefusal(
  engine: Engine,
  draft: Pick<EventDraft, 'kind' | 'subject' | 'node' | 'cause' | 'text'>,
): void {
  record(engine, { ...draft, details: { refused: true } });
}

/** Records that a subject has a new state. Returns the event, or `cause` if it has that state already. */
export function recordState(
  engine: Engine,
  kind: EventKind,
  subject: Subject,
  to: string,
  cause: number,
  text: string,
): number {
  const from = engine.recorder.state.get(subject.kind, subject.name, 'state');
  if (from === to) return cause;
  return record(engine, {
    kind,
    subject,
    ...(typeof from === 'string' ? { from } : {}),
    to,
    cause,
    text,
    sets: [{ subject, property: 'state', value: to }],
  });
}
