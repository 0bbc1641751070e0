/** What a build script does with each block and attribute of the language. A new one does not compile without an entry. */
import type { blocks, BlockName } from '../../../language/schema/schema';

/** Work for the administrator: one line under "Not in this script", with the elements that state it. */
export interface LeftOut {
  readonly what: string;
  readonly advice: string;
}

/**
 * - `scripted`: it changes the steps of the script.
 * - `planning`: it only serves checks, simulation and planning, so nobody has to set it.
 * - `own note`: it is left out, and the code for its element writes the line, because that needs its value.
 */
export type Coverage = 'scripted' | 'planning' | 'own note' | LeftOut;

/** `assumed` is not a setting: it says which of the others a script leaves alone. */
type AttributeName<B extends BlockName> = Exclude<keyof (typeof blocks)[B]['attributes'], 'assumed'>;

export interface BlockCoverage<Name extends PropertyKey = string> {
  readonly block: Exclude<Coverage, 'own note'>;
  readonly attributes: Readonly<Record<Name, Coverage>>;
}

function each<const Name extends string>(coverage: Coverage, ...names: readonly Name[]): Record<Name, Coverage> {
  return Object.fromEntries(names.map((name) => [name, coverage])) as Record<Name, Coverage>;
}

const hardware = { what: 'The hardware of nodes', advice: 'Check it first.' };
const software = { what: 'Features and updates of nodes', advice: 'Install them first.' };
const connections = { what: 'Connections to networks', advice: 'Set them up on the nodes first.' };
const switches = { what: 'Switches', advice: 'Configure them first.' };
const adapters = { what: 'Adapters', advice: 'Cable and team them, and give them their addresses first.' };
const servers = { what: 'Servers outside the cluster', advice: 'Set them up first.' };
const storage = { what: 'Storage', advice: 'Set it up first.' };
const paths = {
  what: 'Paths to storage',
  advice: 'Connect the nodes, and configure Multipath I/O and its timeouts first.',
};
const diskPlaces = { what: 'Disks on their storage', advice: 'Create them there.' };
const guids = { what: 'GUIDs of the volumes on disks', advice: 'Windows chooses them: correct the design afterwards.' };
const replicas = {
  what: 'Storage Replica for disks',
  advice: 'Add the destination and log disks, then use New-SRPartnership.',
};
const availabilityGroups = {
  what: 'The replicas of availability groups',
  advice:
    'Add them in SQL Server, which also sets the owners of the role. Each instance needs Always On and an endpoint, and each database the full recovery model, a full backup, and seeding or a restore. Create logins, Agent jobs and backup jobs on every replica.',
};
const shares = {
  what: 'File shares of roles',
  advice: 'Create them with New-SmbShare -ScopeName. They are not resources of the cluster.',
};
const systems = { what: 'Operating systems of virtual machines', advice: 'Install them.' };
const workloads = {
  what: 'Workloads in virtual machines',
  advice: 'Install them. Add-ClusterVMMonitoredItem lets the cluster monitor one.',
};
const backups = { what: 'Backups', advice: 'Set them up in your backup software.' };
const guests = { what: 'Clusters inside virtual machines', advice: 'Create them there.' };

const reliability = each('planning', 'mtbf', 'mttr');

const heartbeats = [
  'same_subnet_delay', 'same_subnet_threshold', 'cross_subnet_delay', 'cross_subnet_threshold',
] as const; // prettier-ignore

/** A resource with the attributes that all resources have, and its own. */
function resource<Own extends object>(block: BlockCoverage['block'], own: Own) {
  const common = each(
    block, 'depends_on', 'possible_owners', 'restart_action', 'restart_threshold', 'restart_period', 'restart_delay',
    'retry_period_on_failure', 'pending_timeout', 'deadlock_timeout', 'looks_alive_poll_interval', 'is_alive_poll_interval',
  ); // prettier-ignore
  return { block, attributes: { ...common, ...each('planning', 'online_time', 'offline_time'), ...own } };
}

export const scriptCoverage: { readonly [B in BlockName]: BlockCoverage<AttributeName<B>> } = {
  cluster: {
    block: 'scripted',
    attributes: {
      ...each('scripted', 'version', ...heartbeats, 'cross_site_delay', 'cross_site_threshold', 'preferred_site'),
      ...each('scripted', 'dynamic_quorum', 'lower_quorum_priority_node', 'cluster_enforced_anti_affinity'),
      ...each('scripted', 'resiliency_default_period', 'resiliency_level', 'quarantine_threshold'),
      ...each('scripted', 'quarantine_duration', 'auto_balancer_mode', 'auto_balancer_level'),
      maximum_parallel_migrations: 'scripted',
      ...each('planning', 'tolerates', 'domain_controllers', 'processor_ratio', 'witness_site', 'regroup_time'),
      ...each('planning', 'must_survive', 'growth', 'free_space', 'processors_per_core', 'reaction_time'),
      ...each('planning', 'maintenance_start', 'update_time', 'maintenance_order', 'move_first'),
      ...each('planning', 'customer', 'author', 'description'),
    },
  },
  quorum: { block: 'scripted', attributes: { model: 'scripted', witness: 'scripted', local_account: 'scripted' } },
  network: {
    block: 'scripted',
    attributes: {
      ...each('scripted', 'subnet', 'role'),
      ...each(connections, 'speed', 'virtual_switches', 'site'),
      description: 'planning',
      ...reliability,
    },
  },
  node: {
    block: 'scripted',
    attributes: {
      ...each('scripted', 'node_weight', 'site', 'rack'),
      ...each(hardware, 'memory', 'processors', 'cores', 'processor_vendor', 'processor_generation', 'local_volumes'),
      ...each(software, 'features', 'updates'),
      networks: connections,
      ...each('own note', 'virtual_switches', 'devices'),
      ...each('planning', 'memory_reserve', 'state', 'boot_time', 'description'),
      ...reliability,
    },
  },
  site: { block: 'scripted', attributes: reliability },
  rack: { block: 'scripted', attributes: { site: 'scripted', ...reliability } },
  switch: {
    block: switches,
    attributes: { ...each(switches, 'uplinks', 'site', 'rack'), boot_time: 'planning', ...reliability },
  },
  adapter: { block: adapters, attributes: { ...each(adapters, 'networks', 'switch'), ...reliability } },
  server: {
    block: servers,
    attributes: {
      ...each(servers, 'memory', 'switch', 'site', 'rack'),
      protected_by: { ...backups, what: 'Backups of servers' },
      data_size: 'planning',
      boot_time: 'planning',
      ...reliability,
    },
  },
  storage: {
    block: storage,
    attributes: {
      ...each(storage, 'kind', 'site', 'rack', 'drives', 'drive_size', 'drive_type', 'cache_size'),
      ...each(paths, 'nodes', 'networks', 'switches', 'path_timeout'),
      rack_aware: 'scripted',
      ...each('planning', 'repair_time', 'rebuild_time'),
      description: 'planning',
      ...reliability,
    },
  },
  disk: {
    block: 'scripted',
    attributes: {
      ...each('scripted', 'size', 'clustered', 'shared_volume', 'resiliency', 'thin'),
      ...each(diskPlaces, 'storage', 'lun'),
      ...reliability,
    },
  },
  volume: { block: 'scripted', attributes: each(guids, 'guid', 'guid_on') },
  replica: {
    block: replicas,
    attributes: { ...each(replicas, 'mode', 'failover_mode'), ...each('planning', 'repair_time', 'lag') },
  },
  group: {
    block: 'scripted',
    attributes: {
      ...each('scripted', 'owner', 'state', 'preferred_owners', 'preferred_site', 'priority', 'starts_after'),
      ...each('scripted', 'failover_threshold', 'failover_period', 'resiliency_period', 'anti_affinity_class_names'),
      ...each('scripted', 'auto_failback', 'failback_window_start', 'failback_window_end'),
      description: 'planning',
      protected_by: 'scripted',
      tier: 'planning',
    },
  },
  affinity_rule: { block: 'scripted', attributes: each('scripted', 'kind', 'groups') },
  physical_disk: resource('scripted', {}),
  storage_class: resource('scripted', each('planning', 'supports')),
  ip_address: resource('scripted', each('scripted', 'address', 'prefix_length', 'network')),
  network_name: resource('scripted', { computer_name: 'scripted', reconnect_time: 'planning' } as const),
  file_server: resource('scripted', each('scripted', 'scale_out')),
  file_share: resource(shares, each(shares, 'path')),
  generic_service: resource('scripted', each('scripted', 'service_name')),
  generic_application: resource('scripted', each('scripted', 'command_line')),
  generic_script: resource('scripted', each('scripted', 'script_file_path')),
  availability_group: {
    ...resource('scripted', { ...each(availabilityGroups, 'possible_owners'), data_size: 'planning' }),
    block: availabilityGroups,
  },
  resource: resource('scripted', { type: 'scripted', path: 'own note' }),
  virtual_machine: resource('scripted', {
    ...each('scripted', 'memory', 'minimum_memory', 'maximum_memory', 'processors', 'processor_compatibility'),
    ...each('scripted', 'generation', 'virtual_switches', 'protected_network', 'configuration', 'configuration_path'),
    ...each('scripted', 'offline_action', 'shutdown_action', 'check_heartbeat', 'host'),
    ...each('scripted', 'automatic_critical_error_action_timeout', 'virtual_tpm', 'static_mac_address'),
    assigned_devices: 'own note',
    guest_os: systems,
    description: 'planning',
    ...each('planning', 'memory_demand', 'boot_time', 'reconnect_time', 'state', 'tier'),
    protected_by: 'scripted',
  }),
  virtual_machine_configuration: resource('scripted', each('scripted', 'path')),
  vhd: { block: 'scripted', attributes: { ...each('scripted', 'kind', 'parent', 'size'), used_size: 'planning' } },
  passthrough_disk: { block: 'scripted', attributes: {} },
  workload: { block: workloads, attributes: { monitored: workloads, online_time: 'planning' } },
  guest_cluster: {
    block: guests,
    attributes: each(guests, 'members', 'version', 'storage', ...heartbeats, 'dynamic_quorum'),
  },
  nlb_cluster: { block: guests, attributes: { members: guests, minimum: 'planning' } },
  application: { block: 'planning', attributes: each('planning', 'needs', 'tier', 'description', 'assumed') },
  tier: {
    block: 'planning',
    attributes: each('planning', 'rto', 'rpo', 'disaster_rto', 'disaster_rpo', 'description'),
  },
  replication: { block: 'scripted', attributes: each('scripted', 'destination', 'interval', 'method') },
  backup: { block: backups, attributes: { ...each(backups, 'destination', 'interval'), restore_speed: 'planning' } },
  rules: { block: 'planning', attributes: each('planning', 'off', 'error', 'warning', 'info', 'hint') },
  scenario: { block: 'planning', attributes: {} },
  // What these two contain counts as the blocks that it is written for.
  defaults: { block: 'planning', attributes: {} },
  include: { block: 'planning', attributes: {} },
};
