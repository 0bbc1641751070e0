/** The blocks for what a design is for: applications, their recovery targets, and copies outside the cluster. */
import { sources } from '../sources';
import { assumedAttribute } from './assumed';
import { plausible, usual } from './constraints';
import { descriptionAttribute } from './description';
import type { BlockSchema, FieldSchema } from './types';
import { durationUnits } from './units';

export const recoveryAttributes = {
  tier: {
    label: 'Tier',
    section: 'Recovery',
    type: 'reference',
    need: 'none',
    to: 'tier',
    unknownIfAbsent: false,
    doc: 'Tier with the recovery targets. A virtual machine without a tier gets the tier of its role.',
  },
  protected_by: {
    label: 'Protected by',
    section: 'Recovery',
    type: 'references',
    need: 'none',
    to: 'replication',
    orTo: ['backup'],
    unknownIfAbsent: false,
    doc: 'Replications and backups that copy its data. A virtual machine without protected_by gets the list of its role.',
  },
} as const satisfies Readonly<Record<string, FieldSchema>>;

/** The attributes that roles and virtual machines share. */
export const sharedAttributes = { ...recoveryAttributes, description: descriptionAttribute } as const;

export const dataSizeAttribute = {
  label: 'Data to restore',
  section: 'Recovery',
  type: 'size',
  usual: usual.data,
  min: 0,
  unknownIfAbsent: 'figure',
  doc: 'How much data a restore has to copy.',
} as const satisfies FieldSchema;

const target = { type: 'duration', min: 0, plausible: plausible.period } as const;

export const targetBlocks = {
  application: {
    noun: 'application',
    label: 'name',
    top: true,
    doc: 'Something that users work with, such as a shop. It is down while a service that it needs is down. It exists only in the design, not in the real cluster.',
    attributes: {
      needs: {
        label: 'Needs',
        position: 1,
        type: 'dependency',
        need: 'all',
        to: 'virtual_machine',
        orTo: ['group', 'workload', 'guest_cluster', 'nlb_cluster', 'server', 'application', 'resource'],
        required: true,
        doc: 'What must be working for the application to work. Example: (WEB-01 or WEB-02) and SQL-01. You can name virtual machines, roles, workloads, guest clusters, NLB clusters, servers, other applications, and single resources of a role.',
      },
      tier: {
        ...recoveryAttributes.tier,
        position: 2,
        doc: 'Tier with the recovery targets of the application. The services that the application needs do not inherit this tier.',
      },
      description: descriptionAttribute,
      assumed: assumedAttribute,
    },
  },
  tier: {
    noun: 'tier',
    label: 'name',
    top: true,
    doc: 'Recovery targets: how soon something has to be back (RTO), and how much of its latest data it may lose (RPO).',
    attributes: {
      rto: {
        ...target,
        label: 'RTO',
        position: 1,
        required: true,
        usual: usual.downtime,
        doc: 'Longest downtime after the failure of a component: a node, adapter, switch, server or witness.',
      },
      rpo: {
        ...target,
        label: 'RPO',
        position: 2,
        default: 0,
        doc: 'How much of the latest data may be lost when a component fails, as a time.',
      },
      disaster_rto: {
        ...target,
        label: 'RTO in a disaster',
        position: 3,
        defaultText: 'the same as rto',
        unknownIfAbsent: false,
        doc: 'Longest downtime after a disaster: the loss of a disk, storage, server with files, rack, site, or the link between sites.',
      },
      disaster_rpo: {
        ...target,
        label: 'RPO in a disaster',
        position: 4,
        defaultText: 'the same as rpo',
        unknownIfAbsent: false,
        doc: 'How much of the latest data may be lost in a disaster, as a time.',
      },
      description: descriptionAttribute,
      assumed: assumedAttribute,
    },
  },
  replication: {
    noun: 'replication',
    label: 'name',
    top: true,
    since: '2012',
    doc: 'Copies of virtual machines on a server outside the cluster, which an administrator can start. Hyper-V Replica or another product sends them.',
    source: sources.hyperVReplica,
    attributes: {
      destination: {
        label: 'Destination',
        position: 1,
        type: 'reference',
        need: 'none',
        to: 'server',
        required: true,
        property: 'ReplicaServerName',
        doc: 'Server with the replicas: a Hyper-V server, or the broker of another cluster. For a cloud service, also set method = other.',
      },
      interval: {
        label: 'Interval',
        position: 2,
        type: 'duration',
        min: 0,
        default: 5 * durationUnits.m,
        property: 'ReplicationFrequencySec',
        doc: 'How often changes are sent. Hyper-V Replica has 30s, 5m and 15m, and in Windows Server 2012 only 5m.',
        source: sources.hyperVReplica,
      },
      method: {
        label: 'Method',
        position: 3,
        type: 'keyword',
        words: ['hyper_v_replica', 'other'],
        default: 'hyper_v_replica',
        doc: 'Product that replicates. Use other for a product such as Azure Site Recovery. It can then have any interval, but the build script and the runbook have no commands for it.',
      },
    },
  },
  backup: {
    noun: 'backup',
    label: 'name',
    top: true,
    doc: 'A backup with any product. It is restored when data has been destroyed.',
    attributes: {
      destination: {
        label: 'Destination',
        position: 1,
        type: 'reference',
        need: 'none',
        to: 'server',
        orTo: ['storage', 'virtual_machine'],
        required: true,
        doc: 'Server, storage or virtual machine that holds the backup.',
      },
      interval: {
        label: 'Interval',
        position: 2,
        type: 'duration',
        usual: usual.backupInterval,
        min: durationUnits.s,
        default: durationUnits.d,
        doc: 'Time from one backup to the next.',
      },
      restore_speed: {
        label: 'Restore speed',
        position: 3,
        type: 'speed',
        usual: usual.restoreSpeed,
        min: 1,
        unknownIfAbsent: 'figure',
        doc: 'Rate that a restore really reaches. 200 MB/s are about 1600Mbps.',
      },
    },
  },
} as const satisfies Readonly<Record<string, BlockSchema>>;
