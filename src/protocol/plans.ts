import { NotificationType, RequestType } from 'vscode-jsonrpc';
import type { PlannedFile } from './files';
import type { Refused, Verdict } from './interchange';

/** The pages *Plan Capacity* and *Plan Maintenance*: values that the user changes, and answers that follow. Memory in GB. */

/** What the user has chosen; the server suggests what is missing. */
export interface PlanValues {
  /** Memory of each further virtual machine. */
  readonly vmMemory?: number;
  /** Hosts that can fail at once. */
  readonly failures?: number;
  /** The host that is replaced, and the memory of the new one. */
  readonly host?: string;
  readonly hostMemory?: number;
  /** Memory of each host when all are new. */
  readonly newMemory?: number;
  /** Hosts to update, in their order. */
  readonly order?: readonly string[];
  /** Updates and restart of one host. */
  readonly updateMinutes?: number;
  /** Speed of the networks for live migrations, Gbit/s. */
  readonly speed?: number;
  /** Time of day at which the maintenance starts: `22:00`. */
  readonly start?: string;
}

/** An answer, and why it is not better. */
export interface PlanAnswer {
  readonly verdict: Verdict;
  /** `Why not 5?` and the reason; null where nothing limits it. */
  readonly why: PlanReason | null;
}
export interface PlanReason {
  readonly question: string;
  readonly text: string;
}

/** A figure, and what it consists of. */
export interface Explained {
  readonly text: string;
  readonly why: string;
}

/** Memory of a host after a failure, as shares of the whole. */
export interface HostBar {
  readonly host: string;
  readonly used: number;
  readonly added: number;
  /** `16 GB free` */
  readonly free: Explained;
}

export interface CapacityMore extends PlanAnswer {
  readonly part: 'more';
  /** `PROD-HV, 4 nodes, 38 VMs` */
  readonly about: string;
  readonly vmMemory: number;
  readonly failures: number;
  readonly more: number;
  /** Whether what is stopped now could be started instead; null: everything runs. */
  readonly stopped: string | null;
  /** Whether the failure that prevents one more can be simulated in a copy of the design. */
  readonly canStepThrough: boolean;
  /** Virtual machines of different sizes, to choose one like them. */
  readonly like: readonly { readonly name: string; readonly memory: number }[];
  /** `With 4 more, after the loss of HV-01` */
  readonly title: string;
  readonly bars: readonly HostBar[];
  /** Hosts that are not among the bars. */
  readonly others: number;
}

export interface CapacityReplaced extends PlanAnswer {
  readonly part: 'replaced';
  readonly host: string;
  readonly hostMemory: number;
  readonly hosts: readonly string[];
  /** The first is the design as it is, the second the one with the new host. */
  readonly rows: readonly { readonly label: string; readonly more: number; readonly why: PlanReason | null }[];
}

export interface CapacityHosts extends PlanAnswer {
  readonly part: 'hosts';
  readonly newMemory: number;
  readonly rows: readonly {
    readonly memory: number;
    /** Null: no number is enough. */
    readonly hosts: number | null;
    /** Memory that is left for virtual machines after the loss. */
    readonly free: Explained | null;
  }[];
}

/** The first names of a list, and how many more there are. */
export interface NameList {
  readonly names: readonly string[];
  readonly others: number;
}

/** The maintenance of one host. Times in ms from the start; texts are times of day or durations. */
export interface MaintenanceStepView {
  readonly host: string;
  readonly from_ms: number;
  readonly drained_ms: number;
  readonly resumed_ms: number;
  readonly returned_ms: number;
  readonly to_ms: number;
  /** `22:00 to 22:25` */
  readonly when: string;
  /** `10 VMs, 152 GB` */
  readonly load: string;
  readonly drain: Explained;
  /** Updates and restart; at least as long as the host takes to start. */
  readonly update: Explained;
  /** How long the host, or its virtual machines, take to return; null: no time. */
  readonly back: Explained | null;
  /** How long the storage is repaired after that; null: it needs no repair. */
  readonly repair: Explained | null;
  readonly targets: readonly {
    readonly host: string;
    readonly machines: readonly { readonly name: string; readonly isInterrupted: boolean }[];
    /** Virtual machines that are not listed. */
    readonly others: number;
  }[];
  /** Groups to stop before the drain, which needs their memory. */
  readonly stopFirst: NameList;
  /** Virtual machines that the cluster stops when the host shuts down, to free memory for others. */
  readonly preempted: NameList;
  /** What is off until the host is back. */
  readonly stuck: NameList;
  /** That quorum or a pool is lost, or else what would stay down if another host failed meanwhile; null: nothing. */
  readonly risk: { readonly text: string; readonly until_ms: number } | null;
}

export interface MaintenanceView extends PlanAnswer {
  readonly part: 'maintenance';
  readonly about: string;
  readonly updateMinutes: number;
  /** Null: the design has no networks. */
  readonly speed: number | null;
  readonly start: string;
  /** Whether virtual machines return to their host. */
  readonly returns: boolean;
  /** Why the hosts are in this order; null if the user has chosen it. */
  readonly order: string | null;
  /** Hosts that are not updated. */
  readonly left: readonly string[];
  readonly steps: readonly MaintenanceStepView[];
  readonly ticks: readonly { readonly at_ms: number; readonly label: string }[];
  /** Services that are interrupted, grouped by the reason. */
  readonly interrupted: readonly {
    readonly why: string;
    /** Whether they would move live with a higher priority. */
    readonly canRaise: boolean;
    readonly machines: readonly { readonly name: string; readonly duration: Explained }[];
    /** Those that are not listed. */
    readonly others: number;
  }[];
}

export type PlanPart = 'more' | 'replaced' | 'hosts' | 'maintenance';
export type PlanResult = CapacityMore | CapacityReplaced | CapacityHosts | MaintenanceView;

/** Answers one part of a page. Null: a newer request has taken its place. */
export interface PlanParams {
  readonly uri: string;
  readonly part: PlanPart;
  readonly values: PlanValues;
}
export type PlanRequestResult = PlanResult | Refused | null;

/** `hacluster/planProgress` (server to extension): how far a long calculation has come. */
export interface PlanProgressParams {
  readonly uri: string;
  readonly done: number;
  readonly total: number;
}

/** `hacluster/stopPlan` (extension to server): nobody waits for the answers any more. */
export interface StopPlanParams {
  readonly uri: string;
}

/** What a page can do with its answer. */
export type PlanAction =
  | 'addMachines'
  | 'stepThroughMore'
  | 'changeHost'
  | 'stepThroughPlan'
  | 'raisePriority'
  | 'addScenario'
  | 'saveChecklist';

/** What the extension has to do for an action. */
export interface PlanActionParams {
  readonly uri: string;
  readonly action: PlanAction;
  readonly values: PlanValues;
}
export type PlanActionResult =
  | { readonly kind: 'edit'; readonly files: readonly PlannedFile[] }
  /** `text`: another design than the one in the editor. */
  | {
      readonly kind: 'simulate';
      readonly name: string;
      readonly text: string | null;
      /** With their times: `0s fail node HV-01`. */
      readonly actions: readonly string[];
    }
  | { readonly kind: 'save'; readonly text: string; readonly label: string; readonly ending: string }
  | Refused;

export type ToPlanPage =
  | { readonly type: 'answer'; readonly answer: PlanResult }
  | { readonly type: 'working'; readonly values: PlanValues }
  | { readonly type: 'progress'; readonly done: number; readonly total: number }
  | { readonly type: 'stopped' }
  | { readonly type: 'done' }
  | { readonly type: 'refused'; readonly message: string };

export type FromPlanPage =
  | { readonly type: 'ready' }
  | { readonly type: 'change'; readonly values: PlanValues }
  | { readonly type: 'stop' | 'again' }
  /** `host`: only the plan for this host. */
  | { readonly type: 'act'; readonly action: PlanAction; readonly host?: string };

/** Types of the webview panels. */
export const planPanelTypes = { capacity: 'hacluster.capacity', maintenance: 'hacluster.maintenance' } as const;

/** Plans capacity or maintenance. */
export const planRequest = new RequestType<PlanParams, PlanRequestResult, void>('hacluster/plan');

/** Returns the edit or the file for a button of a plan. */
export const planActionRequest = new RequestType<PlanActionParams, PlanActionResult, void>('hacluster/planAction');

/** Reports the progress of a plan. */
export const planProgressNotification = new NotificationType<PlanProgressParams>('hacluster/planProgress');

/** Stops the work on a plan. */
export const stopPlanNotification = new NotificationType<StopPlanParams>('hacluster/stopPlan');
