/** What the + buttons of the side bar, the command *Add…* and completion offer. */

export interface Addition {
  readonly label: string;
  readonly description: string;
  /** A kind of src/checks/edits/add-elements.ts, or `switches` for two of them with their cables. */
  readonly adds: string;
}

const tier = {
  adds: 'tier',
  label: 'Tier',
  description: 'how soon roles must be back, and how much data they may lose',
} as const;

const copies = [
  { adds: 'backup', label: 'Backup', description: 'with any product' },
  { adds: 'replication', label: 'Replication', description: 'Hyper-V Replica to a server outside the cluster' },
] as const;

export const additions = {
  recovery: [...copies, tier],
  roles: [
    { adds: 'virtual_machine', label: 'Virtual machine', description: 'with a virtual hard disk' },
    { adds: 'file_server', label: 'File server', description: 'with a disk, an IP address and a name' },
    { adds: 'sql_server', label: 'SQL Server', description: 'failover cluster instance with its agent' },
    { adds: 'availability_group', label: 'Availability group', description: 'with replicas and a listener' },
    {
      adds: 'dtc',
      label: 'Distributed Transaction Coordinator',
      description: 'DTC with a disk, an IP address and a name',
    },
    { adds: 'group', label: 'Empty role', description: 'to which you add resources' },
    { adds: 'guest_cluster', label: 'Guest cluster', description: 'a failover cluster of virtual machines' },
    { adds: 'nlb_cluster', label: 'NLB cluster', description: 'virtual machines that share the load' },
    { adds: 'affinity_rule', label: 'Affinity rule', description: 'keeps roles together or apart' },
    { adds: 'application', label: 'Application', description: 'what users work with, and the roles that it needs' },
    tier,
  ],
  nodes: [
    { adds: 'node', label: 'Node', description: 'connected like the others' },
    { adds: 'site', label: 'Site', description: 'a location that can fail as a whole' },
    { adds: 'rack', label: 'Rack', description: 'hardware that can fail together' },
  ],
  storage: [
    { adds: 'disk', label: 'Disk', description: 'a Cluster Shared Volume (CSV), or one with a drive letter' },
    { adds: 'storage', label: 'Storage', description: 'an array or a pool' },
    { adds: 'quorum', label: 'Witness', description: 'a file share, a disk or a cloud account' },
    ...copies,
  ],
  networks: [
    { adds: 'network', label: 'Network', description: 'connected to every node' },
    { adds: 'switch', label: 'Switch', description: 'with an adapter of every node' },
    { adds: 'switches', label: 'Two switches', description: 'with an adapter of every node on each' },
    { adds: 'server', label: 'Server', description: 'outside the cluster, such as a domain controller' },
  ],
  scenarios: [{ adds: 'scenario', label: 'Scenario', description: 'a failure, and what you expect afterwards' }],
} as const satisfies Readonly<Record<string, readonly Addition[]>>;

/** Every kind once, by the section of the side bar. */
export const additionSections: Readonly<Record<string, readonly Addition[]>> = {
  Roles: additions.roles,
  Nodes: additions.nodes,
  Storage: additions.storage,
  Networks: additions.networks,
  Scenarios: additions.scenarios,
};

export const allAdditions: readonly Addition[] = Object.values(additionSections).flat();
