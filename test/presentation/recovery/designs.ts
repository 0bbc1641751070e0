/** Designs that need an administrator, and the instructions for their runs. */
import { writeString } from '../../../src/language/tokens';
import { recoveryView } from '../../../src/presentation/result/recovery';
import type { RecoveryView } from '../../../src/protocol/result';
import { runToEnd } from '../../../src/util/slices';
import { runOf } from '../../support/result';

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
export function replicaDesign({
  version = '2022',
  disk = 'shared_volume = true',
  replica = 'mode = asynchronous',
} = {}): string {
  const folder = disk === '' ? 'V:' : String.raw`C:\ClusterStorage\Volume1`;
  return String.raw`cluster Metro { version = "${version}"  quorum { witness = "account" } }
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

export function witnessIn(site: string, design: string): string {
  return design
    .replace('quorum { witness = "account" }', '')
    .replace('version =', String.raw`witness_site = ${site}  quorum { witness = "\\FS\W" }  version =`);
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

/** Nodes H1, H2… with 128 GB each, and virtual machines such as `A:40`, in GB. `|` separates the nodes. */
export function memoryDesign(placement: string, version = '2022'): string {
  const nodes = placement.split(' | ').flatMap((machines, index) => [
    `node H${index + 1} { memory = 128GB }`,
    ...machines.split(' ').map((machine) => {
      const [name = '', gb = ''] = machine.split(':');
      return `group ${name} { owner = H${index + 1}  virtual_machine ${name} { memory = ${gb}GB } }`;
    }),
  ]);
  return [`cluster C { version = "${version}" }`, 'network LAN { speed = 10Gbps }', ...nodes].join('\n');
}

/** Returns what to do after some actions, which are separated by semicolons. */
export function recoveryAfter(design: string, actions: string): RecoveryView {
  const view = runToEnd(recoveryView(...runOf(design, `at ${actions.replaceAll('; ', '; at ')}`)));
  if (!view) throw new Error(`There is nothing to do after ${actions}.`);
  return view;
}

export function instructionsIn({ plan, followUps }: RecoveryView) {
  return [
    ...(plan?.steps.flatMap(({ instructions }) => instructions) ?? []),
    ...followUps.flatMap(({ steps }) => steps),
  ];
}
