/** The values, answers and buttons of the page *Capacity*. Memory is in GB. Its requests are in planning.ts. */

import type { Assumption } from './assumptions';
import type { PlanAnswer, PlanReason, Explained } from './pages';

/** The values that the user has chosen. The server fills in the missing ones. */
export interface CapacityValues {
  /** Memory of each additional virtual machine. */
  readonly vmMemory?: number;
  /** Nodes that can fail at once. */
  readonly failures?: number;
  /** The node that is replaced, and the memory of the new one. */
  readonly host?: string;
  readonly hostMemory?: number;
  /** Memory and logical processors of each node when all are new. 0 processors: as in the design. */
  readonly newMemory?: number;
  readonly newProcessors?: number;
  /** In percent. */
  readonly growth?: number;
}

/** Memory of a node after a failure, as shares of the whole. */
export interface HostBar {
  readonly host: string;
  readonly used: number;
  readonly added: number;
  /** `16 GB free` */
  readonly free: Explained;
}

/** How many more virtual machines fit. */
export interface CapacityMore extends PlanAnswer {
  readonly part: 'more';
  /** `PROD-HV, 4 nodes, 38 VMs` */
  readonly about: string;
  readonly vmMemory: number;
  readonly more: number;
  /** The number with which the design no longer survives. */
  readonly tooMany: number;
  /** The owners that they need; null if the cluster can place them. */
  readonly placement: string | null;
  /** Whether the virtual machines that are stopped now could be started instead; null: everything runs. */
  readonly stopped: string | null;
  /** Whether the failure that prevents one more can be simulated in a copy of the design. */
  readonly canStepThrough: boolean;
  /** Virtual machines of different sizes, to choose one like them. */
  readonly like: readonly { readonly name: string; readonly memory: number }[];
  /** `Memory with 4 more VMs, after the failover from HV-01` */
  readonly title: string;
  readonly bars: readonly HostBar[];
  /** Nodes that are not among the bars. */
  readonly others: number;
}

/** How many more fit if a node is replaced. */
export interface CapacityReplaced extends PlanAnswer {
  readonly part: 'replaced';
  readonly host: string;
  readonly hostMemory: number;
  readonly hosts: readonly string[];
  /** The first is the design as it is, the second the one with the new node. */
  readonly rows: readonly { readonly label: string; readonly more: number; readonly why: PlanReason | null }[];
}

/** The demand for memory, processors or storage, and the supply after the loss of nodes. */
export interface ResourceRow {
  readonly name: string;
  readonly needed: string;
  /** Null if the design does not declare it. */
  readonly available: string | null;
  /** Demand divided by supply; null as `available`. */
  readonly share: number | null;
  readonly why: string;
  /** Whether it decides the number of nodes. */
  readonly isLimit: boolean;
}

/** The steps from the drives of a pool to its usable space. */
export interface PoolSteps {
  readonly title: string;
  readonly steps: readonly { readonly name: string; readonly size: string; readonly why: string }[];
}

/** Which nodes and storage are needed. */
export interface CapacityHosts extends PlanAnswer {
  readonly part: 'hosts';
  readonly failures: number;
  readonly newMemory: number;
  /** 0 if the nodes declare none. */
  readonly newProcessors: number;
  /** `With 6 nodes, after the loss of one` */
  readonly title: string;
  readonly resources: readonly ResourceRow[];
  readonly pools: readonly PoolSteps[];
  /** What the design lacks with its own nodes. */
  readonly today: PlanReason | null;
  /** That smaller nodes would do, or that the recommended reserve needs more. */
  readonly note: string | null;
  readonly assumptions: readonly Assumption[];
  /** The number of nodes for some sizes of memory. */
  readonly rows: readonly {
    readonly memory: number;
    /** Null: no number is enough. */
    readonly hosts: number | null;
    /** Memory that is left for virtual machines after the loss. */
    readonly free: Explained | null;
  }[];
}

/** An answer on the capacity page. */
export type CapacityResult = CapacityMore | CapacityReplaced | CapacityHosts;

/** The buttons of the capacity page. */
export type CapacityAction = 'addMachines' | 'stepThroughMore' | 'changeHost';
