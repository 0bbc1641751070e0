import fc from 'fast-check';
import { writeString } from '../../src/language/tokens';

/** What has a meaning in PowerShell, in its wildcards or in a terminal; the four typographic quotes end a text like a straight one. */
const parts = [
  ...["'", '\u2018', '\u2019', '\u201A', '\u201B', '"', '\u201C', '\u201D', '`', '$', '$(throw 1)', '$($at = 1)'],
  ...[
    '@(',
    ')',
    '{',
    '}',
    '#',
    '<#',
    '#>',
    ';',
    '|',
    '&',
    '%',
    '-',
    '--%',
    '*',
    '?',
    '~',
    '^',
    '=',
    '+',
    ',',
    '0',
    'x',
    'Z',
    'ü',
    '漢',
    ' ',
  ],
];

/** Different names without spaces at the ends, which imported names do not have. */
const names = fc.uniqueArray(
  fc.array(fc.constantFrom(...parts), { minLength: 1, maxLength: 8 }).map((chosen) => `n${chosen.join('')}n`),
  { minLength: 20, maxLength: 20, selector: (name) => name.toLowerCase() },
);

const words = fc.record({
  priority: fc.constantFrom('high', 'medium', 'low'),
  threshold: fc.integer({ min: 0, max: 9 }),
  hours: fc.integer({ min: 1, max: 48 }),
  operator: fc.constantFrom('and', 'or'),
  isAutomatic: fc.boolean(),
});

/** Designs with every kind of name that ends up in a build script. */
export const hostileDesigns = fc.tuple(names, words).map(([all, chosen]) => {
  const [cluster, a, b, lan, rack, csv, disk, one, two, three, both, vm1, vm2, vm3, vm4, role, ip1, ip2, name, other] =
    all.map(writeString) as [string, ...string[]];
  const folder = (machine = ''): string => `"C:\\ClusterStorage\\Data\\${machine.slice(1, -1)}\\os.vhdx"`;
  const { priority, threshold, hours, operator, isAutomatic } = chosen;
  return `
cluster ${cluster} { version = "2022"  quorum { model = node_and_disk_majority  witness = ${disk} }  same_subnet_threshold = 2${threshold} }
site Berlin { }
rack ${rack} { }
network "Cluster Network 1" { subnet = "10.0.4.0/24"  role = cluster }
network ${lan} { subnet = "10.0.0.0/22"  role = cluster_and_client }
node ${a} { memory = 64GB  rack = ${rack}  virtual_switches = [${other}] }
node ${b} { memory = 64GB  node_weight = 0  virtual_switches = [${other}] }
node HV3 { memory = 64GB }
storage iSCSI { kind = iscsi }
disk ${csv} { storage = iSCSI  size = 1TB  shared_volume = true  volume "C:\\ClusterStorage\\Data" }
disk ${disk} { storage = iSCSI  size = 1GB }
disk Archive1 { storage = iSCSI  size = 3GB  shared_volume = true  volume "C:\\ClusterStorage\\One" }
disk Archive2 { storage = iSCSI  size = 3GB  shared_volume = true  volume "C:\\ClusterStorage\\Two" }
group ${one} {
  owner = ${b}
  priority = ${priority}
  failover_threshold = ${threshold}
  failover_period = ${hours}h
  auto_failback = ${String(isAutomatic)}
  preferred_owners = [${b}, ${a}]
  anti_affinity_class_names = [${other}, ${two}]
  virtual_machine ${vm1} { memory = 1GB  possible_owners = [${b}]  virtual_switches = [${other}]  vhd ${folder(vm1)} { size = 1GB } }
}
group ${two} { owner = ${a}  virtual_machine ${three} { memory = 1GB  restart_threshold = 3  vhd ${folder(vm2)} { size = 1GB } } }
group ${three} { owner = ${a}  starts_after = [${two}]  virtual_machine ${two} { memory = 1GB  offline_action = shut_down  vhd ${folder(two)} { size = 1GB } } }
group ${both} {
  owner = ${a}
  virtual_machine ${vm3} { memory = 1GB  vhd ${folder(vm3)} { size = 1GB } }
  virtual_machine ${vm4} { memory = 1GB  vhd ${folder(vm4)} { size = 1GB } }
}
group Plain { owner = ${a} }
virtual_machine Outside { host = HV3  memory = 1GB }
affinity_rule ${other} { kind = different_node  groups = [${one}, ${both}] }
group ${role} {
  owner = ${a}
  ip_address ${ip1} { address = "10.0.0.8"  network = ${lan} }
  ip_address ${ip2} { address = "10.0.0.9"  network = ${lan} }
  network_name ${name} { computer_name = "ROLE"  depends_on = ${ip1} ${operator} ${ip2} }
  generic_service Spooler { service_name = "Spooler" }
  generic_application App { command_line = "C:\\Program Files\\app.exe /user:sa -p made-up" }
  generic_service ${vm2} { service_name = ${other}  depends_on = ${name} and (${ip1} or ${ip2}) }
}
`;
});
