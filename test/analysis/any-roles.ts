/** Random designs with the roles and guest clusters that the survival proof has to tell apart. */
import fc from 'fast-check';
import { clusters, clusterText } from './random-cluster';

export const address = 'ip_address Address { network = LAN }';

/** The resources of a role without virtual machines. Some cannot start on every node, or on none. */
const roleResources = [
  address,
  `${address}  network_name Name { depends_on = Address }`,
  'ip_address Address { network = LAN  possible_owners = [H1, H2] }',
  'ip_address Address { network = LAN  address = "10.9.9.9" }',
  `${address}  physical_disk Data  network_name Name { depends_on = Address }  file_server Files { depends_on = Data and Name }`,
  'generic_service Service { online_time = 10m }',
  'generic_service Service { online_time = 10m  pending_timeout = 1m }',
  String.raw`generic_application Tool { command_line = "C:\ClusterStorage\Volume1\tool.exe" }`,
  String.raw`generic_application Tool { command_line = "S:\tool.exe" }  physical_disk Data`,
];

export function designWithRole(resources: string, networks: readonly string[], roleSetting: string): string {
  return String.raw`cluster C { version = "2022"  quorum { witness = "\\FILES\Witness" } }
network LAN { role = cluster_and_client  subnet = "10.0.0.0/24" }
network Office { role = cluster_and_client  subnet = "10.1.0.0/24" }
network Heartbeat { role = cluster }
${networks.map((setting, index) => `node H${index + 1} { memory = 64GB  ${setting} }`).join('\n')}
storage SAN
disk CSV { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
disk Data { storage = SAN  volume "S:" }
group VM { owner = H2  virtual_machine VM { memory = 8GB  vhd "C:\ClusterStorage\Volume1\vm.vhdx" } }
group Role { owner = H1  ${roleSetting}  ${resources} }`;
}

const withRoles = fc
  .tuple(
    fc.constantFrom(...roleResources),
    fc.array(fc.constantFrom('', '', '', '', 'networks = [Heartbeat, Office]'), { minLength: 1, maxLength: 4 }),
    fc.constantFrom('', '', 'priority = high', 'failover_threshold = 0', 'preferred_owners = [H2]'),
  )
  .map(([resources, networks, roleSetting]) => designWithRole(resources, ['', ...networks], roleSetting));

const anyMember = fc.record({
  owner: fc.integer({ min: 1, max: 4 }),
  volume: fc.constantFrom('Volume1', 'Volume1', 'Volume2'),
  setting: fc.constantFrom('', '', '', 'boot_time = 5s', 'boot_time = 20m', 'state = off'),
});

/** The witness of the guest cluster needs the domain. */
export const withGuestWitness = fc
  .tuple(
    fc.array(anyMember, { minLength: 1, maxLength: 4 }),
    fc.constantFrom('2008R2', '2012', '2012R2', '2022'),
    fc.constantFrom(...roleResources.slice(0, 2)),
  )
  .map(([members, version, resources]) =>
    [
      designWithRole(resources, ['', '', '', '', ''], ''),
      'disk Second { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/Volume2" }',
      ...members.map(
        ({ owner, volume, setting }, index) =>
          `group M${index} { owner = H${owner}  virtual_machine M${index} { memory = 1GB  ${setting}  vhd "C:/ClusterStorage/${volume}/${index}.vhdx" } }`,
      ),
      String.raw`guest_cluster Inner { version = "${version}"  members = [${members.map((_, index) => `M${index}`).join(', ')}]
  quorum { witness = "\\FILES\Inner" }  group App { generic_service Store } }`,
    ].join('\n'),
  );

export const anyDesignWithRoles = fc.oneof(clusters.map(clusterText), withRoles, withGuestWitness);
