/** Random designs with a few mistakes, so that many findings and fixes occur. */
import fc from 'fast-check';
import { isFatal } from '../../src/analysis/failures/outcome';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { clusterOf } from '../support/design';
import { anyDesign } from './any-design';

const shared = 'C:\\ClusterStorage\\Volume1';

const replacing =
  (pattern: RegExp | string, replacement: string) =>
  (text: string): string =>
    text.replace(pattern, replacement);

const adding =
  (...lines: readonly string[]) =>
  (text: string): string =>
    [text, ...lines].join('\n');

const machine = (name: string, owner: string, contents: string, resources = ''): string =>
  `group ${name} { owner = ${owner}  ${resources}  virtual_machine ${name} { memory = 6GB  ${contents} } }`;

const listener = 'ip_address OrdersAddress  network_name Listener { depends_on = OrdersAddress }';

const availabilityGroup = (group: string, own: string): string =>
  `group Orders { owner = H1  ${group}  ${listener}
  availability_group Orders { depends_on = Listener  ${own}  replica H1  replica H2 } }`;

const mistakes: Readonly<Record<string, (text: string) => string>> = {
  'a misspelt attribute': replacing('node H2 { memory', 'node H2 { memroy'),
  'a misspelt name': replacing('storage = Shared', 'storage = Shraed'),
  'a name in another case': replacing('owner = H1', 'owner = h1'),
  'an undeclared site': replacing(/^site West .*/m, ''),
  'an undeclared storage': replacing('storage = Shared', 'storage = Elsewhere'),
  'no clustering feature': replacing('node H2 {', '$& features = ["Hyper-V"]'),
  'no Hyper-V role': replacing('node H1 {', '$& features = ["Failover-Clustering"]'),
  'a network only for clients': replacing('role = cluster_and_client', 'role = client'),
  'a witness without a vote': replacing('quorum { witness', 'quorum { model = node_majority  witness'),
  'a free disk and no witness': (text) =>
    `${text.replace(/quorum \{ witness = \S+ \}/, '')}\ndisk Spare { storage = SAN  size = 1GB }`,
  'a resiliency that is not possible': replacing('disk CSV2 {', '$& resiliency = dual_parity'),
  'a virtual machine outside the cluster': adding(
    `virtual_machine Local { host = H1  memory = 16GB  vhd "${shared}\\Local.vhd" }`,
  ),
  'one that fits on no other node': (text) =>
    `${text.replace(/(node H1 \{.*?memory = )\d+/, '$1512')}
virtual_machine Large { host = H1  memory = 100GB  vhd "${shared}\\Large.vhd" }`,
  'one that is off': adding(
    `virtual_machine Idle { host = H2  memory = 16GB  state = off  vhd "${shared}\\Idle.vhd" }`,
  ),
  'two roles on one disk': adding(
    'disk Both { storage = SAN  volume "W:" }',
    machine('W1', 'H1', 'vhd "W:\\1.vhd"', 'physical_disk Both'),
    machine('W2', 'H1', 'vhd "W:\\2.vhd"'),
  ),
  'a mount point in another role': adding(
    'disk Root { storage = SAN  volume "X:" }\ndisk Leaf { storage = SAN  volume "X:\\Leaf" }',
    machine('X1', 'H2', 'vhd "X:\\1.vhd"', 'physical_disk Root'),
    machine('X2', 'H2', 'vhd "X:\\Leaf\\2.vhd"', 'physical_disk Leaf'),
  ),
  'a disk in no role': adding(
    'disk Loose { storage = SAN  volume "Y:" }',
    machine('Y1', 'H1', 'vhd "Y:\\1.vhd"  configuration = YC  depends_on = YC', 'virtual_machine_configuration YC { path = "Y:\\1.xml" }'), // prettier-ignore
  ),
  'no dependency on a disk': adding(
    'disk Own { storage = SAN  volume "Z:" }',
    machine('Z2', 'H2', 'vhd "Z:\\2.vhd"  depends_on = Helper', 'physical_disk Own  generic_service Helper'),
  ),
  'a dependency on a shared volume': adding(
    'group Books { owner = H2  generic_service Log  resource Engine { type = "SQL Server"  depends_on = Log and CSV1 and CSV2 } }',
  ),
  'a virtual machine with such a dependency': adding(
    machine(
      'Z1',
      'H2',
      `vhd "${shared}\\Z.vhd"  configuration = ZC  depends_on = ZC and CSV1`,
      `virtual_machine_configuration ZC { path = "${shared}\\Z.xml" }`,
    ),
  ),
  'dependencies without parentheses, and twice': adding(
    'group Mixed { generic_service M1  generic_service M2 { depends_on = M1 and M1 }  generic_service M3 { depends_on = M1 and M2 or M1 } }',
  ),
  'a name without its address': adding('group Named { ip_address NamedAddress  network_name NamedName }'),
  'an address in another subnet': (text) =>
    `${text.replace(/network LAN \{(?!.*subnet)/, '$& subnet = "10.0.0.0/24"').replace('network Heartbeat {', '$& subnet = "10.1.0.0/24"')}
group Portal { ip_address PortalAddress { address = "10.1.0.5"  network = LAN } }`,
  'failback of an availability group': adding(availabilityGroup('auto_failback = true', '')),
  'owners of an availability group': adding(availabilityGroup('preferred_owners = [H2]', 'possible_owners = [H1, H2]')),
  'no restart': replacing('virtual_machine V1 {', '$& restart_action = none'),
};

/** Only a design that runs has survived anything. */
const runningDesign = anyDesign.filter((text) => !isFatal(new FailureSimulator(clusterOf(text)).atRest));

/** The text of a design with one to three mistakes. */
export const anyDesignWithMistakes: fc.Arbitrary<string> = fc
  .tuple(runningDesign, fc.uniqueArray(fc.constantFrom(...Object.values(mistakes)), { minLength: 1, maxLength: 3 }))
  .map(([design, chosen]) => chosen.reduce((text, mistake) => mistake(text), design));
