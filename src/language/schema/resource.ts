/** The blocks for the resources of a group, except virtual machines. */

import { sources } from '../sources';
import { assumedAttribute } from './assumed';
import type { AttributeSchema, BlockSchema } from './types';

const forever = 4_294_967_295;

/** Properties that all resources have. Durations are in ms. */
export const commonResourceAttributes = {
  depends_on: {
    type: 'dependency',
    need: 'all',
    property: 'Dependencies (Set-ClusterResourceDependency)',
    doc: 'Resources that have to be online before this one: names with and, or and parentheses.',
    source: sources.resourceDependencies,
  },
  possible_owners: {
    type: 'references',
    need: 'any',
    to: 'node',
    defaultText: 'every node',
    property: 'Possible owners (Set-ClusterOwnerNode -Resource)',
    doc: 'Nodes that can own the resource. Its role moves to no other node, unless `or` offers an alternative to the resource: then only the resource stays offline there.',
    source: sources.ownerNodes,
  },
  restart_action: {
    type: 'keyword',
    words: ['none', 'restart', 'restart_and_fail_over'],
    default: 'restart_and_fail_over',
    property: 'RestartAction',
    doc: 'What happens if the resource fails: nothing, restarts only, or restarts and then a failover of the role.',
    source: sources.resourceProperties,
  },
  restart_threshold: {
    type: 'integer',
    min: 0,
    max: forever,
    default: 1,
    property: 'RestartThreshold',
    doc: 'Number of restarts on the same node within restart_period before the role fails over.',
    source: sources.resourceProperties,
  },
  restart_period: {
    type: 'duration',
    min: 0,
    max: forever,
    default: { '2008': 900_000, '2022': 600_000 },
    property: 'RestartPeriod',
    doc: 'Period in which restarts are counted.',
    source: sources.resourceProperties,
  },
  restart_delay: {
    type: 'duration',
    min: 0,
    max: forever,
    default: 500,
    property: 'RestartDelay',
    doc: 'Delay before a restart.',
    source: sources.resourceProperties,
  },
  retry_period_on_failure: {
    type: 'duration',
    min: 0,
    max: forever,
    default: { '2008': 3_600_000, '2022': 600_000 },
    property: 'RetryPeriodOnFailure',
    doc: 'Time after which a failed resource is retried. A simulation uses 1s in place of 0.',
    source: sources.resourceProperties,
  },
  pending_timeout: {
    type: 'duration',
    min: 10,
    max: forever,
    default: 180_000,
    property: 'PendingTimeout',
    doc: 'Maximum time without progress while the resource comes online or goes offline.',
    source: sources.resourceProperties,
  },
  deadlock_timeout: {
    type: 'duration',
    min: 1000,
    max: forever,
    default: 300_000,
    property: 'DeadlockTimeout',
    doc: 'Time after which a resource that does not respond is terminated.',
    source: sources.resourceProperties,
  },
  looks_alive_poll_interval: {
    type: 'duration',
    min: 10,
    max: forever,
    default: 5000,
    property: 'LooksAlivePollInterval',
    doc: 'Time between two basic health checks.',
    source: sources.resourceProperties,
  },
  is_alive_poll_interval: {
    type: 'duration',
    min: 10,
    max: forever,
    default: 60_000,
    property: 'IsAlivePollInterval',
    doc: 'Time between two thorough health checks.',
    source: sources.resourceProperties,
  },
  assumed: assumedAttribute,
} as const satisfies Readonly<Record<string, AttributeSchema>>;

/** Returns the attributes for the times in ms that a resource takes to come online and to go offline. */
function transitions<On extends number, Off extends number>(online: On, offline: Off) {
  return {
    online_time: {
      type: 'duration',
      min: 0,
      default: online,
      doc: 'Time the resource needs to come online.',
    },
    offline_time: {
      type: 'duration',
      min: 0,
      default: offline,
      doc: 'Time the resource needs to go offline.',
    },
  } as const satisfies Readonly<Record<string, AttributeSchema>>;
}

const generic = { ...commonResourceAttributes, ...transitions(2000, 2000) } as const;

export const resourceBlocks = {
  physical_disk: {
    label: 'disk',
    need: 'all',
    doc: 'The cluster resource of a declared disk. Its role owns the disk.',
    source: sources.physicalDisk,
    property: 'Physical Disk',
    attributes: { ...commonResourceAttributes, ...transitions(1000, 1000) },
  },
  storage_class: {
    label: 'disk',
    need: 'all',
    doc: 'A disk resource of third-party storage software. Its name is that of a disk whose storage is third_party.',
    source: sources.achievingAvailability,
    attributes: {
      ...commonResourceAttributes,
      ...transitions(1000, 1000),
      supports: {
        type: 'strings',
        need: 'none',
        doc: 'Windows Server releases that the software supports for clustered disks.',
        source: sources.achievingAvailability,
      },
    },
  },
  ip_address: {
    label: 'name',
    doc: 'An IP address that moves with the role.',
    source: sources.resourceDependencies,
    property: 'IP Address',
    attributes: {
      ...commonResourceAttributes,
      ...transitions(1000, 500),
      address: {
        type: 'string',
        property: 'Address',
        doc: 'The IPv4 or IPv6 address. Without one, a script creates the resource with DHCP.',
        source: sources.resourceDependencies,
      },
      prefix_length: {
        type: 'integer',
        min: 1,
        max: 128,
        defaultText: 'that of the subnet of its network',
        property: 'SubnetMask, PrefixLength',
        doc: 'Length of the prefix of the address, for scripts: 32 is the mask 255.255.255.255.',
      },
      network: {
        type: 'reference',
        need: 'all',
        to: 'network',
        property: 'Network',
        defaultText: 'the network whose subnet contains the address',
        doc: 'Network of the address. The address fails on nodes that lose the network.',
        source: sources.resourceDependencies,
      },
    },
  },
  network_name: {
    label: 'name',
    doc: 'A name that clients connect to. It requires an IP address.',
    source: sources.resourceDependencies,
    property: 'Network Name',
    attributes: {
      ...commonResourceAttributes,
      ...transitions(2000, 500),
      computer_name: {
        type: 'string',
        property: 'Name',
        defaultText: 'the name of the resource',
        doc: 'The name on the network, for scripts. That of a SQL Server listener differs from the name of its resource.',
      },
    },
  },
  file_server: {
    label: 'name',
    doc: 'A clustered file server.',
    source: sources.resourceDependencies,
    property: 'File Server',
    attributes: {
      ...generic,
      scale_out: {
        type: 'boolean',
        default: false,
        since: '2012',
        property: 'Scale Out File Server',
        doc: 'Whether it serves its shares on every node at once. It then needs no IP address or network name.',
        source: sources.scaleOutFileServer,
      },
    },
  },
  file_share: {
    label: 'name',
    doc: 'A file share on a clustered file server.',
    source: sources.resourceDependencies,
    attributes: {
      ...generic,
      path: {
        type: 'path',
        need: 'all',
        property: 'SharePath',
        doc: 'Folder to share.',
        source: sources.resourceDependencies,
      },
    },
  },
  generic_service: {
    label: 'name',
    doc: 'A Windows service that the cluster starts and monitors.',
    source: sources.resourceDependencies,
    property: 'Generic Service',
    attributes: {
      ...generic,
      service_name: { type: 'string', property: 'ServiceName', doc: 'Name of the service.' },
    },
  },
  generic_application: {
    label: 'name',
    doc: 'A program that the cluster starts and monitors.',
    source: sources.resourceDependencies,
    property: 'Generic Application',
    attributes: {
      ...generic,
      command_line: {
        type: 'string',
        property: 'CommandLine',
        doc: 'Command that starts the program.',
      },
    },
  },
  generic_script: {
    label: 'name',
    doc: 'A script that brings an application online and takes it offline.',
    source: sources.resourceDependencies,
    property: 'Generic Script',
    attributes: {
      ...generic,
      script_file_path: {
        type: 'path',
        need: 'all',
        property: 'ScriptFilepath',
        doc: 'Path of the script.',
      },
    },
  },
  availability_group: {
    label: 'name',
    doc: 'A SQL Server availability group. The owner of its role is the primary, and its replicas determine the possible and preferred owners.',
    source: sources.failoverModes,
    property: 'SQL Server Availability Group',
    blocks: ['replica'],
    attributes: { ...commonResourceAttributes, ...transitions(10_000, 2000) },
  },
  resource: {
    label: 'name',
    doc: 'A resource of any other type.',
    attributes: {
      ...generic,
      type: {
        type: 'string',
        property: 'ResourceType',
        doc: 'Resource type, as in Failover Cluster Manager.',
      },
    },
  },
} as const satisfies Readonly<Record<string, BlockSchema>>;
