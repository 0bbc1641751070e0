import { testPlaces, type Row } from './places';

const hardware = `site East
site West
rack R { site = East }
network LAN
server Vault
backup Nightly { destination = Vault }
replication Away { destination = Vault }
tier Gold { rto = 15m }
tier Bronze { rto = 4h }
node A { memory = 64GB  site = East }
node B { memory = 64GB  site = West }
defaults { virtual_machine { memory = 4GB } }
`;

const vm = (name: string, role = '', machine = ''): string =>
  `group ${name} { ${role}  virtual_machine ${name} { ${machine} } }\n`;
const web = (number: number, role = '', machine = ''): string =>
  vm(`WEB${number}`, `anti_affinity_class_names = ["Web"]  ${role}`, machine);
const backedUp = ['DB', 'ERP', 'MAIL'].map((name) => vm(name, 'protected_by = [Nightly]')).join('');
const paths = (networks: string): string => `network P { role = none }
network Q { role = none }
network Guests
switch S
storage Array { kind = iscsi  networks = [P, Q] }
node D { memory = 64GB  adapter N1 { switch = S  networks = ${networks} }  adapter N2 { switch = S  networks = ${networks.replace(/[«»]/g, '')} } }`;

/** Each row has declarations, and words of the message. */
function rows(code: string, table: readonly (readonly [string, string?])[]): readonly Row[] {
  return table.map(([text, says]) => ({
    code,
    what: text,
    text: `${/^cluster/m.test(text) ? '' : 'cluster C\n'}${hardware}${text}\n`,
    besides: 'language/wrong-type',
    says: says === undefined ? [] : [says],
  }));
}

// prettier-ignore
testPlaces([
  ...rows('application/unexpected-need', [
    [`${web(1)}${web(2)}application S { needs = WEB1 or «WEB1» }`, 'WEB1 is named twice'],
    [`${web(1)}${web(2)}${vm('DB')}application S { needs = (WEB1 and DB) or (WEB2 and DB) }`],
    [`${web(1)}${web(2)}application S { needs = «WEB1» }`, 'pairs it with WEB2'],
    [`${vm('X')}${vm('Y')}nlb_cluster Farm { members = [X, Y] }\napplication S { needs = «X» }`, 'other members of Farm'],
    [`${vm('X')}${vm('Y')}nlb_cluster Farm { members = [X, Y] }\napplication S { needs = X or Y }`],
    [`${vm('X', 'state = offline')}application S { needs = «X» }`, 'not running at the start'],
    [`${vm('X', 'priority = low')}application S { needs = «X»  tier = Gold }`, 'priority low'],
    [`${vm('X', 'priority = low')}application S { needs = X  tier = Bronze }`],
    [`${vm('DB')}${vm('X', 'starts_after = [DB]')}application S { needs = «X» }`, 'does not need DB'],
    [`cluster C { domain_controllers = [DC] }\n${vm('DC')}${vm('X', 'starts_after = [DC]')}application S { needs = X }`],
  ]),
  ...rows('group/priority-order', [
    [vm('DB', 'priority = «low»') + vm('X', 'starts_after = [DB]') + vm('Y', 'starts_after = [DB]'), 'lower priority than X'],
    [vm('DB', 'priority = low') + vm('X', 'priority = low  starts_after = [DB]')],
    [vm('DB', 'priority = «low»  tier = Gold'), 'strictest tier'],
    [`cluster C { domain_controllers = [DC] }\n${vm('DC', 'priority = «low»')}`, 'is a domain controller'],
    [`cluster C { domain_controllers = [DC] }\n${vm('DB')}${vm('DC', 'starts_after = [«DB»]')}`, 'starts after DB'],
    [`cluster C { domain_controllers = [DC1, DC2] }\n${vm('DC1')}${vm('DC2', 'starts_after = [DC1]')}`],
  ]),
  ...rows('design/placement-conflict', [
    [vm('X', 'preferred_site = West  preferred_owners = «[A]»'), 'none of its preferred owners'],
    [vm('X', 'preferred_site = West  preferred_owners = [B, A]')],
    [vm('X', 'preferred_site = «West»', 'possible_owners = [A]'), 'no node there can own it'],
    [vm('X', 'preferred_site = West  owner = «A»'), 'starts on A in another site'],
    [vm('X', 'owner = «A»  preferred_owners = [B]  auto_failback = true'), 'fails back to B'],
    ['cluster C { preferred_site = East  lower_quorum_priority_node = «A» }', 'lose its vote first'],
    ['cluster C { preferred_site = East  lower_quorum_priority_node = B }'],
    ['cluster C { preferred_site = «Office» }\nsite Office', 'no node with a vote'],
    ['switch S { site = West  rack = «R» }', 'its rack R is in site East'],
    [`${vm('X', 'preferred_site = East')}${vm('Y', 'preferred_site = West')}affinity_rule T { kind = «same_node»  groups = [X, Y] }`, 'prefer different sites'],
  ]),
  ...rows('design/differs-from-peers', [
    [`${backedUp}«group HR» { virtual_machine HR }`, 'HR is the only virtual machine without a backup'],
    [backedUp + vm('HR', 'protected_by = «[Away]»')],
    [backedUp + vm('HR', 'protected_by = []')],
    [backedUp + vm('HR') + vm('LAB')],
    [backedUp + vm('HR', 'state = offline')],
    [web(1, 'protected_by = [Nightly, Away]') + web(2, 'protected_by = «[Nightly]»'), 'does not have Away in protected_by'],
    [web(1, 'protected_by = [Away]') + web(2, 'protected_by = [Nightly]')],
    [web(1) + web(2, 'starts_after = [WEB1]')],
    [web(1, '', 'memory = 32GB') + web(2, '', 'memory = «3GB»'), 'less than half the memory'],
    [`${web(1)}${web(2)}«group WEB3» { virtual_machine WEB3 }\nnode D { memory = 64GB  site = East }`, 'in no anti-affinity class'],
    ['node D { memory = 64GB  site = East }\nnode E { memory = «46GB»  site = East }', 'another value for memory than A and D'],
    ['node D { memory = 64GB  site = East }\nnode E { memory = 32GB  cores = 8  site = East }'],
    ['network P { speed = «1Gbps» }\nnetwork Q { speed = 10Gbps }\nstorage S { networks = [P, Q] }', 'P is slower than Q'],
  ]),
  ...rows('value/without-effect', [
    ['storage NAS { kind = smb }\ndisk Sh { storage = NAS  «shared_volume = true»  volume "\\\\NAS\\VMs" }', 'is a file share'],
    [vm('X', 'protected_by = [Nightly, Away]', 'protected_by = «[Away]»'), 'Nightly does not apply to X'],
    [vm('X', 'protected_by = [Nightly]', 'protected_by = [Nightly, Away]')],
    ['group G { tier = Gold  virtual_machine X { tier = Bronze }  virtual_machine Y }'],
    [vm('X', '«failback_window_start = 22»  failback_window_end = 4'), 'auto_failback is not true'],
    [vm('X', 'auto_failback = maybe  failback_window_start = 22  failback_window_end = 4')],
    [vm('X', '', '«host = A»'), 'starts on the owner of its role'],
    ['virtual_machine X { host = A }'],
    ['cluster C { auto_balancer_mode = off  «auto_balancer_level = 2» }'],
    ['cluster C { quorum { witness = "account"  «local_account = true» } }'],
  ]),
  ...rows('value/unusual', [
    ['cluster C { growth = «0.25» }', 'It is in per cent'],
    ['cluster C { growth = 0  reaction_time = 0s }'],
    ['site S { mttr = «2m» }', 'mttr = 2m is unusually low'],
    ['site S { mttr = 2ms }'],
    ['backup Monthly { destination = Vault  interval = «1m» }', 'its name says monthly'],
    ['backup Biweekly { destination = Vault  interval = 14d }'],
    ['tier T { rto = 1d  disaster_rto = «4h» }', 'stricter than rto'],
  ]),
  ...rows('storage/paths-teamed', [[paths('[P, «Q»]'), 'N1 and N2 are a team'], [paths('[P, Q, Guests]')], [paths('[P]')]]),
  ...rows('resource/sql-unsupported', [
    ['group G { resource One { type = "SQL Server" }  «resource Two» { type = "SQL Server" } }', 'Two needs a role of its own'],
    ['group G { «resource Agent» { type = "SQL Server Agent" } }', 'belongs in the role of its SQL Server instance'],
  ]),
  ...rows('dependency/incomplete', [
    ['group G { ip_address IP  network_name N { depends_on = IP }  «resource Broker» { type = "Virtual Machine Replication Broker" } }'],
  ]),
  ...rows('guest/too-few', [[`${vm('X')}${vm('Y')}nlb_cluster F { members = «[X, Y]»  minimum = 2 }`, 'needs all of them']]),
]);
