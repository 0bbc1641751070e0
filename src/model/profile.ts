/** The features and limits of each Windows Server release, with their sources. */

import type { quorumModels } from '../language/schema/cluster';
import { sizeUnits } from '../language/schema/units';
import { atVersion, versions, type ByVersion, type Version } from '../language/schema/version';
import { sources, type Source } from '../language/sources';

export type QuorumModel = (typeof quorumModels)[number];

/** How a release selects the new owner node of a group. */
export type PlacementPolicy = 'next_in_list' | 'fewest_groups' | 'ranked';

/** Maximums for a virtual machine. Memory is in bytes. */
export interface MachineLimits {
  readonly memory: number;
  /** Virtual processors. */
  readonly processors: number;
  /** Virtual hard disks and pass-through disks on all controllers together. */
  readonly disks: number;
}

/** The attributes that say how many heartbeats a node can miss, beginning with that for the farthest nodes. */
export const heartbeatThresholds = ['cross_site_threshold', 'cross_subnet_threshold', 'same_subnet_threshold'] as const;

export type HeartbeatThreshold = (typeof heartbeatThresholds)[number];

/**
 * Features, limits and behavior of a Windows Server release. All values are in the table below, each with its source.
 * Rules and simulation must not contain such values of their own.
 */
export interface VersionProfile {
  readonly version: Version;
  /** Maximum number of nodes in a cluster. */
  readonly maximumNodes: number;
  /** Maximum number of running virtual machines in a cluster; undefined if Microsoft has published none. */
  readonly maximumMachines: number | undefined;
  /** Maximum number of running virtual machines on a node. */
  readonly maximumMachinesOnNode: number;
  /** Maximum number of servers in a Storage Spaces Direct pool; undefined in releases without this feature. */
  readonly maximumPoolServers: number | undefined;
  /** Maximums by generation of the virtual machine; undefined if the release does not support the generation. */
  readonly machineLimits: { readonly 1: MachineLimits; readonly 2: MachineLimits | undefined };
  /** The thresholds whose maximum is below that of the language. */
  readonly maximumThresholds: Readonly<Partial<Record<HeartbeatThreshold, number>>>;
  /** Whether Storage Spaces Direct can mirror a volume across two racks. */
  readonly rackAwarePools: boolean;
  /** Whether a drain puts the drives of the node into maintenance mode, in which a pool does not write to them. */
  readonly poolMaintenanceMode: boolean;
  /** Whether the cluster uses all adapters of a node in one subnet, and not just one of them. */
  readonly usesAllAdaptersInSubnet: boolean;
  readonly quorumModels: readonly QuorumModel[];
  readonly dynamicQuorum: boolean;
  readonly dynamicWitness: boolean;
  /** How long nodes wait before they take the witness from an owner that they have lost, in ms. */
  readonly witnessArbitrationDelay: number;
  /** Interval in ms at which the resource of a failed witness is restarted. */
  readonly witnessRestartInterval: number;
  readonly sharedVolumes: boolean;
  readonly liveMigration: boolean;
  /**
   * Maximum number of simultaneous live migrations, either of one node (incoming and outgoing) or between two nodes.
   */
  readonly liveMigrationsAtOnce: number;
  readonly liveMigrationsPer: 'pair' | 'node';
  /** Whether further live migrations are queued instead of refused. */
  readonly queuesLiveMigrations: boolean;
  /** Whether pausing a node can also move its groups to other nodes. */
  readonly drains: boolean;
  /** Whether a node is drained before it shuts down. */
  readonly drainsOnShutdown: boolean;
  readonly placement: PlacementPolicy;
  readonly priorities: boolean;
  /** Whether isolated nodes keep their virtual machines running for a while. */
  readonly computeResiliency: boolean;
  /** Whether groups wait in state `queued` if no node can take them, instead of failing. */
  readonly queuesGroups: boolean;
  /** Whether the site of a node influences placement. */
  readonly sites: boolean;
  /** Whether groups can preempt groups of lower priority if no node has enough memory. */
  readonly preemption: boolean;
  /** Maximum number of virtual machines that start on one node at the same time; undefined: unlimited. */
  readonly startsAtOnce: number | undefined;
  /** How long a group waits for its preferred owner when the cluster forms, in ms. */
  readonly groupWaitDelay: number;
}

type ProfileValues = Omit<VersionProfile, 'version'>;

interface SourcedValue<T> {
  readonly source: Source;
  readonly values: ByVersion<T>;
}

const majorities: readonly QuorumModel[] = [
  'node_majority',
  'node_and_disk_majority',
  'node_and_file_share_majority',
  'disk_only',
];

const { GB, TB } = sizeUnits;

/** Four IDE disks and 256 on SCSI controllers. Generation 2 has SCSI controllers only. */
const disks = { 1: 260, 2: 256 } as const;

/** Each value is valid from its release until the next one listed. */
const profileTable: { readonly [K in keyof ProfileValues]: SourcedValue<ProfileValues[K]> } = {
  maximumNodes: { source: sources.hyperVLimits, values: { '2008': 16, '2012': 64 } },
  maximumMachines: {
    source: sources.hyperVLimits,
    values: { '2008': undefined, '2008R2': 1000, '2012': 8000 },
  },
  maximumMachinesOnNode: {
    // If documents differ, the highest value is used, so that nothing is reported that may be allowed.
    source: sources.hyperVLimits,
    values: { '2008': 192, '2008R2': 384, '2012': 1024 },
  },
  maximumPoolServers: { source: sources.storageSpacesDirect, values: { '2008': undefined, '2016': 16 } },
  maximumThresholds: {
    source: sources.heartbeatLimits,
    values: { '2008': { same_subnet_threshold: 10, cross_subnet_threshold: 20 }, '2012': {} },
  },
  rackAwarePools: { source: sources.campusCluster, values: { '2008': false, '2025': true } },
  poolMaintenanceMode: { source: sources.poolMaintenance, values: { '2008': false, '2022': true } },
  usesAllAdaptersInSubnet: { source: sources.multiAdapterNetworks, values: { '2008': false, '2016': true } },
  machineLimits: {
    // If editions or documents differ, the highest value is used.
    source: sources.hyperVLimits,
    values: {
      '2008': { 1: { memory: 64 * GB, processors: 4, disks: disks[1] }, 2: undefined },
      '2012': { 1: { memory: TB, processors: 64, disks: disks[1] }, 2: undefined },
      '2012R2': {
        1: { memory: TB, processors: 64, disks: disks[1] },
        2: { memory: TB, processors: 64, disks: disks[2] },
      },
      '2016': {
        1: { memory: TB, processors: 64, disks: disks[1] },
        2: { memory: 12 * TB, processors: 240, disks: disks[2] },
      },
      '2022': {
        1: { memory: TB, processors: 64, disks: disks[1] },
        2: { memory: 240 * TB, processors: 1024, disks: disks[2] },
      },
      '2025': {
        1: { memory: TB, processors: 64, disks: disks[1] },
        2: { memory: 240 * TB, processors: 2048, disks: disks[2] },
      },
    },
  },
  quorumModels: {
    source: sources.quorum,
    values: { '2008': majorities, '2016': [...majorities, 'node_and_cloud_majority'] },
  },
  dynamicQuorum: { source: sources.quorum, values: { '2008': false, '2012': true } },
  dynamicWitness: { source: sources.quorum, values: { '2008': false, '2012R2': true } },
  witnessArbitrationDelay: { source: sources.clusterProperties, values: { '2008': 0, '2012': 6000 } },
  witnessRestartInterval: { source: sources.clusterProperties, values: { '2008': 3_600_000, '2012': 900_000 } },
  sharedVolumes: { source: sources.clusterSharedVolumes, values: { '2008': false, '2008R2': true } },
  liveMigration: { source: sources.liveMigration, values: { '2008': false, '2008R2': true } },
  liveMigrationsAtOnce: {
    // From 2012 to 2019, the number can be configured. The default is two.
    source: sources.liveMigration,
    values: { '2008': 1, '2012': 2, '2022': 1 },
  },
  liveMigrationsPer: { source: sources.liveMigration, values: { '2008': 'pair', '2012': 'node' } },
  queuesLiveMigrations: { source: sources.liveMigration, values: { '2008': false, '2012': true } },
  drains: { source: sources.drain, values: { '2008': false, '2012': true } },
  drainsOnShutdown: { source: sources.clusterProperties, values: { '2008': false, '2012R2': true } },
  placement: {
    source: sources.virtualMachineFailover,
    values: { '2008': 'next_in_list', '2008R2': 'fewest_groups', '2012': 'ranked' },
  },
  priorities: { source: sources.groupProperties, values: { '2008': false, '2012': true } },
  computeResiliency: { source: sources.computeResiliency, values: { '2008': false, '2016': true } },
  queuesGroups: {
    source: sources.virtualMachineFailover,
    values: { '2008': false, '2012': true },
  },
  sites: { source: sources.groupProperties, values: { '2008': false, '2016': true } },
  preemption: {
    source: sources.clusterProperties,
    values: { '2008': false, '2012': true },
  },
  startsAtOnce: {
    // Published for 2008 R2 and assumed for later releases.
    source: sources.virtualMachineFailover,
    values: { '2008': undefined, '2008R2': 32 },
  },
  groupWaitDelay: {
    source: sources.clusterProperties,
    values: { '2008': 0, '2012': 120_000 },
  },
};

function profileOf(version: Version): VersionProfile {
  return {
    version,
    maximumNodes: atVersion(profileTable.maximumNodes.values, version),
    maximumMachines: atVersion(profileTable.maximumMachines.values, version),
    maximumMachinesOnNode: atVersion(profileTable.maximumMachinesOnNode.values, version),
    maximumPoolServers: atVersion(profileTable.maximumPoolServers.values, version),
    maximumThresholds: atVersion(profileTable.maximumThresholds.values, version),
    rackAwarePools: atVersion(profileTable.rackAwarePools.values, version),
    poolMaintenanceMode: atVersion(profileTable.poolMaintenanceMode.values, version),
    usesAllAdaptersInSubnet: atVersion(profileTable.usesAllAdaptersInSubnet.values, version),
    machineLimits: atVersion(profileTable.machineLimits.values, version),
    quorumModels: atVersion(profileTable.quorumModels.values, version),
    dynamicQuorum: atVersion(profileTable.dynamicQuorum.values, version),
    dynamicWitness: atVersion(profileTable.dynamicWitness.values, version),
    witnessArbitrationDelay: atVersion(profileTable.witnessArbitrationDelay.values, version),
    witnessRestartInterval: atVersion(profileTable.witnessRestartInterval.values, version),
    sharedVolumes: atVersion(profileTable.sharedVolumes.values, version),
    liveMigration: atVersion(profileTable.liveMigration.values, version),
    liveMigrationsAtOnce: atVersion(profileTable.liveMigrationsAtOnce.values, version),
    liveMigrationsPer: atVersion(profileTable.liveMigrationsPer.values, version),
    queuesLiveMigrations: atVersion(profileTable.queuesLiveMigrations.values, version),
    drains: atVersion(profileTable.drains.values, version),
    drainsOnShutdown: atVersion(profileTable.drainsOnShutdown.values, version),
    placement: atVersion(profileTable.placement.values, version),
    priorities: atVersion(profileTable.priorities.values, version),
    computeResiliency: atVersion(profileTable.computeResiliency.values, version),
    queuesGroups: atVersion(profileTable.queuesGroups.values, version),
    sites: atVersion(profileTable.sites.values, version),
    preemption: atVersion(profileTable.preemption.values, version),
    startsAtOnce: atVersion(profileTable.startsAtOnce.values, version),
    groupWaitDelay: atVersion(profileTable.groupWaitDelay.values, version),
  };
}

/** Returns the first release that supports a quorum model. */
export function firstWithModel(model: QuorumModel): Version {
  return versions.find((version) => profileFor(version).quorumModels.includes(model)) ?? versions[0];
}

/** Returns the maximum of a release for an attribute of a cluster; undefined unless the value exceeds it. */
export function exceededMaximum(version: Version, attribute: string, value: unknown): number | undefined {
  const threshold = heartbeatThresholds.find((name) => name === attribute);
  const maximum = threshold && profileFor(version).maximumThresholds[threshold];
  return maximum !== undefined && Number(value) > maximum ? maximum : undefined;
}

export const profiles: ReadonlyMap<Version, VersionProfile> = new Map(
  versions.map((version) => [version, profileOf(version)]),
);

/** Returns the profile of a release. */
export function profileFor(version: Version): VersionProfile {
  return profiles.get(version) ?? profileOf(version);
}
