/** The blocks for networks, nodes, sites, racks, storage and disks. */

import { sources } from '../sources';
import { assumedAttribute } from './assumed';
import type { BlockSchema } from './types';

/** The attributes of all elements that can fail in the availability calculation. */
export const reliabilityAttributes = {
  mtbf: {
    type: 'duration',
    min: 0,
    doc: 'Mean time between two failures, for the availability calculation.',
  },
  mttr: {
    type: 'duration',
    min: 0,
    doc: 'Mean time to repair, for the availability calculation.',
  },
} as const;

export const fabricBlocks = {
  network: {
    label: 'name',
    top: true,
    doc: 'A network that nodes are connected to.',
    attributes: {
      subnet: {
        type: 'string',
        property: 'Address',
        doc: 'Address and prefix length of the network, for example "10.0.0.0/24".',
      },
      role: {
        type: 'keyword',
        words: ['none', 'cluster', 'client', 'cluster_and_client'],
        default: 'cluster_and_client',
        property: 'Role',
        doc: 'Whether the network is used for cluster communication (heartbeats), for clients, or for both. Windows does not support the role client, so scripts do not set it.',
        source: sources.networkRole,
      },
      speed: {
        type: 'speed',
        min: 1,
        default: 1000,
        property: 'LinkSpeed',
        doc: 'Speed of the network. The simulation uses the fastest cluster network for live migration.',
        source: sources.liveMigration,
      },
      virtual_switches: {
        type: 'strings',
        doc: 'Virtual switches that are connected to the network, by name. Virtual machines on them leave a node that loses the network (from 2012R2 on).',
        source: sources.networkAdapter,
      },
      ...reliabilityAttributes,
    },
  },
  node: {
    label: 'name',
    top: true,
    doc: 'A server in the cluster. Node IDs follow the order in the file.',
    blocks: ['adapter'],
    attributes: {
      memory: {
        type: 'size',
        required: true,
        min: 1,
        doc: 'Physical memory of the host.',
      },
      memory_reserve: {
        type: 'size',
        min: 0,
        default: 2_147_483_648,
        doc: 'Memory reserved for the parent partition. Virtual machines can use the rest.',
      },
      processors: {
        type: 'integer',
        min: 1,
        max: 2048,
        doc: 'Logical processors of the host.',
      },
      processor_vendor: {
        type: 'keyword',
        words: ['intel', 'amd'],
        doc: 'Manufacturer of the processors. Live migration requires the same on both nodes.',
        source: sources.validation,
      },
      processor_generation: {
        type: 'string',
        isLabel: true,
        doc: 'Generation of the processors, by any name. Between different ones, only virtual machines with processor_compatibility move live.',
        source: sources.processorCompatibility,
      },
      networks: {
        type: 'references',
        to: 'network',
        defaultText: 'every network',
        doc: 'Networks that the node is connected to. For a network that an adapter lists, the adapters decide.',
      },
      features: {
        type: 'strings',
        defaultText: 'all required features are installed',
        doc: 'Installed roles and features, such as failover_clustering and hyper_v.',
        source: sources.achievingAvailability,
      },
      updates: {
        type: 'strings',
        defaultText: 'all required updates are installed',
        doc: 'Installed updates, by KB number.',
        source: sources.achievingAvailability,
      },
      node_weight: {
        type: 'integer',
        min: 0,
        max: 1,
        default: 1,
        since: '2008R2',
        property: 'NodeWeight',
        doc: 'Whether the node has a quorum vote.',
        source: sources.quorum,
      },
      site: {
        type: 'reference',
        to: 'site',
        doc: 'Site of the node.',
      },
      rack: {
        type: 'reference',
        to: 'rack',
        doc: 'Rack of the node.',
      },
      local_volumes: {
        type: 'strings',
        defaultText: '["C:"]',
        doc: 'Local drives of the node.',
      },
      virtual_switches: {
        type: 'strings',
        doc: 'Virtual switches of the node, by name.',
        source: sources.validation,
      },
      state: {
        type: 'keyword',
        words: ['up', 'down', 'paused'],
        default: 'up',
        property: 'State',
        doc: 'State of the node at the start of a simulation.',
      },
      boot_time: {
        type: 'duration',
        min: 0,
        default: 0,
        doc: 'Time that the host needs to start, until its cluster service is running.',
      },
      ...reliabilityAttributes,
    },
  },
  site: {
    label: 'name',
    top: true,
    doc: 'A site: nodes, storage, switches and servers that can fail together.',
    attributes: { ...reliabilityAttributes, assumed: assumedAttribute },
  },
  rack: {
    label: 'name',
    top: true,
    doc: 'A rack: nodes, switches and servers that can fail together.',
    attributes: {
      site: { type: 'reference', to: 'site', doc: 'Site of the rack.' },
      ...reliabilityAttributes,
    },
  },
  storage: {
    label: 'name',
    top: true,
    doc: 'A storage system, and the nodes that have a path to it.',
    attributes: {
      kind: {
        type: 'keyword',
        words: ['fibre_channel', 'iscsi', 'sas', 'smb', 'storage_spaces_direct', 'third_party'],
        default: 'fibre_channel',
        valuesSince: { storage_spaces_direct: '2016' },
        doc: 'How the nodes are connected to it.',
      },
      nodes: {
        type: 'references',
        to: 'node',
        defaultText: 'every node',
        doc: 'Nodes that have a path to this storage.',
      },
      networks: {
        type: 'references',
        to: 'network',
        defaultText: 'its paths do not depend on any network',
        doc: 'Networks that lead to the storage. A node has one path for each adapter on one of them.',
        source: sources.multipath,
      },
      path_timeout: {
        type: 'duration',
        min: 0,
        defaultText: '20s; 60s for smb, and for iscsi with one path',
        property: 'PDORemovePeriod, MaxRequestHoldTime, SessTimeout',
        doc: 'How long I/O waits after a node has lost its last path. Then the node is disconnected from the storage.',
        source: sources.multipath,
      },
      site: {
        type: 'reference',
        to: 'site',
        doc: 'Site of the storage. Without one, it counts as mirrored to the sites of all its nodes.',
      },
      repair_time: {
        type: 'duration',
        min: 0,
        default: 1_800_000,
        since: '2016',
        doc: 'Storage Spaces Direct: time until the data on a server that returns is up to date. Until then the server does not count for the volumes.',
        source: sources.poolMaintenance,
      },
      drives: {
        type: 'integer',
        min: 1,
        max: 1000,
        since: '2016',
        doc: 'Storage Spaces Direct: number of capacity drives in each node.',
        source: sources.planVolumes,
      },
      drive_size: {
        type: 'size',
        min: 1,
        since: '2016',
        doc: 'Storage Spaces Direct: size of each capacity drive. Sizes are binary: a drive labeled 3.84 TB has 3576GB.',
        source: sources.planVolumes,
      },
      drive_type: {
        type: 'keyword',
        words: ['ssd', 'hdd'],
        default: 'ssd',
        since: '2016',
        property: 'MediaType',
        doc: 'Storage Spaces Direct: type of the capacity drives. It determines the efficiency of parity.',
        source: sources.volumeResiliency,
      },
      cache_size: {
        type: 'size',
        min: 0,
        since: '2016',
        doc: 'Storage Spaces Direct: size of all cache drives in each node. Each TB adds 4GB to memory_reserve.',
        source: sources.planVolumes,
      },
      ...reliabilityAttributes,
    },
  },
  disk: {
    label: 'name',
    top: true,
    doc: 'A disk (LUN) on a storage system. A clustered disk moves between the nodes with its group.',
    blocks: ['volume', 'replica'],
    attributes: {
      storage: {
        type: 'reference',
        to: 'storage',
        required: true,
        doc: 'Storage that the disk is on.',
      },
      lun: {
        type: 'integer',
        min: 0,
        doc: 'Logical unit number on the storage.',
      },
      size: {
        type: 'size',
        min: 0,
        doc: 'Usable capacity. In Storage Spaces Direct, its copies need more in the pool.',
      },
      clustered: {
        type: 'boolean',
        default: true,
        doc: 'Whether the disk is in the cluster.',
        source: sources.achievingAvailability,
      },
      shared_volume: {
        type: 'boolean',
        default: false,
        since: '2008R2',
        property: 'IsClusterSharedVolume',
        doc: 'Whether the disk is a Cluster Shared Volume (CSV), which is open on every node.',
        source: sources.clusterSharedVolumes,
      },
      resiliency: {
        type: 'keyword',
        words: [
          'two_way_mirror',
          'three_way_mirror',
          'nested_two_way_mirror',
          'mirror_accelerated_parity',
          'dual_parity',
          'four_copies',
        ],
        defaultText:
          'two_way_mirror with two servers, otherwise three_way_mirror; four_copies in two racks with two servers or more each',
        since: '2016',
        valuesSince: { nested_two_way_mirror: '2019', four_copies: '2025' },
        property: 'ResiliencySettingName',
        doc: 'Storage Spaces Direct: how the volume stores its data, and so how many servers it can lose.',
        source: sources.volumeResiliency,
      },
      ...reliabilityAttributes,
      assumed: assumedAttribute,
    },
  },
  volume: {
    label: 'optional path',
    doc: 'A volume on a disk: with a drive letter, mounted in a folder, as a Cluster Shared Volume, or known only by its GUID. On storage of kind smb, it is a file share, such as "\\\\SOFS\\VMs".',
    attributes: {
      guid: {
        type: 'string',
        doc: 'GUID that the cluster uses for the volume.',
        source: sources.achievingAvailability,
      },
      guid_on: {
        type: 'strings',
        keyed: 'node',
        doc: 'Additional GUIDs that only this node has for the volume.',
        source: sources.achievingAvailability,
      },
    },
  },
} as const satisfies Readonly<Record<string, BlockSchema>>;
