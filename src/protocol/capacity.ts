/** The values, answers and buttons of the page *Capacity*. Memory is in GB. Its requests are in planning.ts. */

import type { PlanAnswer, PlanReason, Explained } from './pages';

/** The values that the user has chosen. The server fills in the missing ones. */
export interface CapacityValues {
  /** Memory of each further virtual machine. */
  readonly vmMemory?: number;
  /** Hosts that can fail at once. */
  readonly failures?: number;
  /** The host that is replaced, and the memory of the new one. */
  readonly host?: string;
  readonly hostMemory?: number;
  /** Memory of each host when all are new. */
  readonly newMemory?: number;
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

/** An answer on the capacity page. */
export type CapacityResult = CapacityMore | CapacityReplaced | CapacityHosts;

/** The buttons of the capacity page. */
export type CapacityAction = 'addMachines' | 'stepThroughMore' | 'changeHost';
