/** The values, answers and buttons of the page *Capacity*. Memory is in GB. Its requests are in planning.ts. */

import type { Assumption } from './assumptions';
import type { PlanAnswer, PlanReason, Explained } from './pages';

/** The kinds of elements whose loss new nodes can be sized for. */
export type SizedKind = 'node' | 'site' | 'rack';

/** The values of the form that Import and Capacity share. The server fills in the missing ones. */
export interface SizingValues {
  /** Nodes that can fail at once. */
  readonly failures?: number | undefined;
  readonly kinds?: readonly SizedKind[] | undefined;
  /** In percent. */
  readonly growth?: number | undefined;
  /** Virtual processors for each core. */
  readonly perCore?: number | undefined;
}

/** What that form offers, and the values that apply. */
export interface SizingForm {
  readonly tolerances: readonly {
    /** `any one node or site` */
    readonly label: string;
    readonly failures: number;
    readonly kinds: readonly SizedKind[];
  }[];
  readonly failures: number;
  readonly kinds: readonly SizedKind[];
  /** For new nodes, unless the user types another number. */
  readonly perCore: number;
  /** Null if the nodes declare no processors. */
  readonly perCoreToday: number | null;
}

/** The values that the user has chosen. The server fills in the missing ones. */
export interface CapacityValues extends SizingValues {
  /** Memory of each additional virtual machine. */
  readonly vmMemory?: number;
  /** The node that is replaced, and the memory of the new one. */
  readonly host?: string;
  readonly hostMemory?: number;
  /** The selected size of new nodes. Without memory, the nodes are like those of the design; without cores, they get enough. */
  readonly newMemory?: number | undefined;
  readonly newCores?: number | undefined;
  /** The size that the user has typed. It stays in the table while another is selected. */
  readonly otherMemory?: number | undefined;
  readonly otherCores?: number | undefined;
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

/** The size of a node. `cores` is null if the design declares none. */
export interface NodeSizeView {
  readonly memory: number;
  readonly cores: number | null;
}

export interface RemarkView {
  readonly title: string;
  readonly text: string;
}

/** Which nodes and storage are needed. */
export interface CapacityHosts extends PlanAnswer {
  readonly part: 'hosts';
  /** The values for which this was calculated. */
  readonly values: CapacityValues;
  /** What the loss of a site or rack leaves running today, and would not with these nodes. */
  readonly givenUp: RemarkView | null;
  readonly form: SizingForm;
  readonly size: NodeSizeView;
  /** Whether some number of these nodes is enough. */
  readonly isEnough: boolean;
  /** `With 6 nodes, after the loss of one` */
  readonly title: string;
  /** Beside the title: the ratio of the design, if new nodes have another. */
  readonly ratio: string | null;
  readonly resources: readonly ResourceRow[];
  readonly pools: readonly PoolSteps[];
  /** What the design lacks with its own nodes. */
  readonly today: PlanReason | null;
  /** What decides the number of nodes, and what a realistic reserve or ratio would change. */
  readonly remarks: readonly RemarkView[];
  /** That smaller nodes would do. */
  readonly note: string | null;
  readonly assumptions: readonly Assumption[];
}

/** The nodes that are needed of one size. */
export interface AlternativeRow {
  /** A usual size, one that the user has typed, or that of the design. */
  readonly origin: 'usual' | 'typed' | 'design';
  readonly size: NodeSizeView;
  readonly nodes: string;
  /** `and a witness`, `your size` */
  readonly remark: string;
  readonly memory: string;
  readonly cores: string;
  readonly licensed: string;
  readonly total: string;
  readonly limit: string;
}

/** The alternatives that have been found so far. */
export interface CapacityAlternatives {
  readonly part: 'alternatives';
  /** Beside the title: their order, or how far the search is. */
  readonly remark: string;
  readonly rows: readonly AlternativeRow[];
  readonly assumptions: readonly Assumption[];
}

/** An answer on the capacity page. */
export type CapacityResult = CapacityMore | CapacityReplaced | CapacityHosts | CapacityAlternatives;

/** The buttons of the capacity page. */
export type CapacityAction = 'useNodes' | 'showNodes' | 'addMachines' | 'stepThroughMore' | 'changeHost';
