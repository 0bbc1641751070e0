/** Designs that need an administrator, and the instructions for their runs. */
import { findRecovery } from '../../../src/analysis/recovery/recovery';
import { writeString } from '../../../src/language/tokens';
import { describeRecovery, type RecoveryInstructions } from '../../../src/presentation/recovery/recovery';
import { inputOfScenario } from '../../../src/run/input';
import { simulate } from '../../../src/simulation/simulate';
import { clusterOf } from '../../support/design';

/** An availability group whose main site has all votes. `dr` and `name` are those of the third node and of the group. */
export function databaseDesign({ version = '2022', dr = 'DR', name = 'Sales', mode = 'asynchronous' } = {}): string {
  return `cluster SQL { version = "${version}" }
site London
site Leeds
defaults { node { memory = 64GB } }
node DB1 { site = London }
node DB2 { site = London }
node ${writeString(dr)} { site = Leeds  node_weight = 0 }
group Role {
  owner = DB1
  availability_group ${writeString(name)} {
    replica DB1
    replica DB2
    replica ${writeString(dr)} { mode = ${mode} }
  }
}`;
}

/** The listener of the availability group needs a domain controller, and the only one is in the main site. */
export const onlyController = `${databaseDesign()
  .replace('version =', 'domain_controllers = [DC]  version =')
  .replace(
    'owner = DB1',
    'owner = DB1  ip_address IP { address = "10.1.0.5" }  network_name Listener { depends_on = IP }',
  )
  .replace('replica DB1', 'depends_on = Listener  replica DB1')}
network LAN { subnet = "10.1.0.0/24" }
server DC { site = London }`;

/** A virtual machine on a replicated disk, and a witness that keeps quorum for either site. */
export function replicaDesign({ disk = 'shared_volume = true', replica = 'mode = asynchronous' } = {}): string {
  const folder = disk === '' ? 'V:' : String.raw`C:\ClusterStorage\Volume1`;
  return String.raw`cluster Metro { version = "2022"  quorum { witness = "account" } }
site North
site South
defaults { node { memory = 64GB } }
node N1 { site = North }
node S1 { site = South }
storage NorthSAN { site = North  nodes = [N1] }
storage SouthSAN { site = South  nodes = [S1] }
disk Data { storage = NorthSAN  ${disk}  volume "${folder}"  replica SouthSAN { ${replica} } }
group ERP { owner = N1  virtual_machine ERP { memory = 8GB  vhd "${folder}\erp.vhdx" } }`;
}

/** An availability group with a listener, whose sites have different subnets. `listener`: its addresses and its name. */
export function subnetDesign(listener = 'network_name Listener { depends_on = IPA }'): string {
  return databaseDesign()
    .replaceAll('site = London', 'site = London  networks = [A]')
    .replace('site = Leeds', 'site = Leeds  networks = [B]')
    .replace('owner = DB1', `owner = DB1  ip_address IPA { network = A }  ${listener}`)
    .replace('replica DB1', 'depends_on = Listener  replica DB1')
    .concat('\nnetwork A\nnetwork B');
}

/** Five nodes, of which the three in the rack have the majority. */
export function rackDesign(version = '2022', role = 'Files'): string {
  return `cluster C { version = "${version}" }
rack R1
defaults { node { memory = 64GB } }
${['A', 'B', 'C'].map((name) => `node ${name} { rack = R1 }`).join('\n')}
node D
node E
group ${writeString(role)} { owner = A  resource Service { type = "Generic Service" } }
virtual_machine Local { host = D  memory = 1GB }`;
}

/** Returns the instructions after some actions, which are separated by semicolons. */
export function instructionsAfter(design: string, actions: string): RecoveryInstructions {
  const lines = actions.split('; ').map((action) => `at ${action}`);
  const cluster = clusterOf(`${design}\nscenario S {\n${lines.join('\n')}\n}`);
  const [scenario] = cluster.scenarios.all;
  const run = scenario && simulate(cluster, inputOfScenario(scenario));
  const recovery = run && findRecovery(cluster, run);
  if (!recovery) throw new Error(`No step helps after ${actions}.`);
  return describeRecovery(cluster, run, recovery);
}
