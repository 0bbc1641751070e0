/** The elements of an inventory, whichever tool has listed them. */
import type { Remark } from '../remark';
import type { Flaw } from '../unusable';

/** A remark about a host or virtual machine. It only reaches the report if its cluster is imported. */
export type InventoryNote = readonly [
  kind: Remark['kind'],
  sentence: (names: string) => string,
  option?: string | undefined,
  toConfirm?: (names: string) => string,
];

/** The location of a host or virtual machine in an inventory. */
export interface InventoryLocation {
  readonly cluster: string | undefined;
  readonly vcenter: string | undefined;
  readonly datacenter: string | undefined;
}

/** Sizes are in bytes. */
export interface InventoryDisk {
  readonly size: number | undefined;
  /** Its file, as in `[datastore] folder/name.vmdk` or `C:\ClusterStorage\Volume1\name.vhdx`. */
  readonly path: string | undefined;
  readonly isRaw: boolean;
  /** Whether its file grows with its content. */
  readonly isThin: boolean;
  /** Identifies a disk that several virtual machines can open; undefined for the others. */
  readonly shared: string | undefined;
}

export type MachineFigure = 'memory' | 'processors' | 'storage' | 'state';

/** Sizes are in bytes. */
export interface InventoryMachine extends InventoryLocation {
  readonly name: string;
  readonly memory: number | undefined;
  /** The memory that Hyper-V has assigned to it at the moment. */
  readonly assignedMemory: number | undefined;
  readonly processors: number | undefined;
  readonly state: 'running' | 'off' | 'saved';
  readonly host: string | undefined;
  /** The text in the column _Volume_. */
  readonly volume: string | undefined;
  readonly tier: string | undefined;
  readonly application: string | undefined;
  /** The restart priority of VMware, in lower case. */
  readonly priority: string | undefined;
  /** The names of the rules that keep it apart from others, or together with them. */
  readonly antiAffinity: readonly string[];
  readonly affinity: readonly string[];
  readonly guestOs: string | undefined;
  readonly generation: number | undefined;
  readonly disks: readonly InventoryDisk[];
  /** Whether its disks are made up from their total size. */
  readonly hasOnlyTotal: boolean;
  /** The figures that the input should have, and that cannot be read. */
  readonly unreadable: readonly MachineFigure[];
  /** The storage that is provisioned for it, if the input has no disks for it. */
  readonly unlistedStorage: number | undefined;
  readonly storageInUse: number | undefined;
  /** Why it is not imported, for example `templates`. */
  readonly leftOutAs: string | undefined;
  readonly flaw: Flaw | undefined;
  readonly notes: readonly InventoryNote[];
}

/** Sizes are in bytes. */
export interface InventoryHost extends InventoryLocation {
  readonly name: string;
  readonly memory: number | undefined;
  readonly processors: number | undefined;
  readonly cores: number | undefined;
  /** The number of capacity drives for a pool, and the size of each. */
  readonly drives: number | undefined;
  readonly driveSize: number | undefined;
  readonly isPaused: boolean;
  readonly vendor: string | undefined;
  readonly notes: readonly InventoryNote[];
}

export interface Datastore {
  readonly name: string;
  readonly size: number | undefined;
  readonly hosts: readonly string[];
}

export interface InventoryCluster {
  readonly name: string;
  /** The number of hosts that VMware keeps free for failures. */
  readonly failoverLevel: number | undefined;
  /** False if HA or its admission control is off, so that the level has no effect. */
  readonly isLevelInForce: boolean;
  /** The restart priority of VMware, in lower case. */
  readonly priority: string | undefined;
}

export interface Inventory {
  readonly machines: readonly InventoryMachine[];
  readonly hosts: readonly InventoryHost[];
  readonly datastores: readonly Datastore[];
  readonly clusters: readonly InventoryCluster[];
  /** Whether advice can name the sheets of RVTools. */
  readonly isRvtools: boolean;
  /** Says where the sizes of disks might be, for the case that none are found; empty if nowhere. */
  readonly possibleSizes: string;
}
