import { base, testPlaces, vm1, vm2, type Row } from './places';
import { subnetDesign } from '../../presentation/recovery/designs';
import { fabric } from '../support';

const group = (attributes: string, resources = 'generic_service S'): string =>
  `${fabric}group G { ${attributes}  ${resources} }\n`;

/** Returns a guest cluster of VM1 and VM2 with a group. */
const guest = (attributes: string, resources = 'generic_service S'): string =>
  `${base}${vm1}${vm2}guest_cluster GC { members = [VM1, VM2]  group G { ${attributes}  ${resources} } }\n`;

/** Returns a group with two IP addresses, each for the nodes of one subnet. */
const subnets = (attributes: string, first: string, second: string): string =>
  group(
    attributes,
    `ip_address IP1 { possible_owners = [${first}] }  ip_address IP2 { possible_owners = [${second}] }  network_name SQL { depends_on = IP1 or IP2 }`,
  );

/** Returns a group in a cluster of two nodes, each with a network for clients of its own. */
const sites = (resources: string): string => `cluster C { version = "2019"  quorum { witness = "\\\\DC\\W" } }
network Ring { }
network Spare { }
network East { role = client  subnet = "10.1.0.0/24" }
network West { role = client  subnet = "10.2.0.0/24" }
node A { memory = 1GB  networks = [Ring, Spare, East] }
node B { memory = 1GB  networks = [Ring, Spare, West] }
group G { ${resources} }\n`;

const rows: readonly Row[] = [
  {
    code: 'replica/address-missing',
    what: 'a replica in another subnet',
    text: subnetDesign().replace('"Sales"', '«"Sales"»'),
    says: ['cannot run on DR, because it has no IP address in network B'],
  },
  {
    code: 'replica/address-missing',
    what: 'not with an address in each subnet',
    text: subnetDesign('ip_address IPB { network = B }  network_name Listener { depends_on = IPA or IPB }'),
  },
  {
    code: 'replica/address-missing',
    what: 'not for a node without a replica',
    text: subnetDesign().replace(/replica "DR".*/, ''),
  },
  {
    code: 'replica/address-missing',
    what: 'not if only one node is left',
    text: subnetDesign().replace('replica DB2', ''),
  },

  {
    code: 'group/no-possible-owner',
    what: 'not if one of several addresses is enough',
    text: subnets('', 'HV-01', 'HV-02'),
  },
  {
    code: 'group/owner-not-possible',
    what: 'not if one of two addresses can come online',
    text: subnets('owner = HV-01', 'HV-01', 'HV-02'),
  },
  {
    code: 'group/owner-not-possible',
    what: 'if neither of two addresses can come online',
    text: subnets('owner = «HV-01»', 'HV-02', 'HV-02'),
    says: ['Role G cannot start on its owner HV-01, which is not a possible owner of IP1 or IP2.'],
    besides: 'group/single-possible-owner',
  },
  {
    code: 'group/no-possible-owner',
    what: 'if no address can come online anywhere',
    text: subnets('', '', '').replace('group G', '«group G»'),
    says: ['IP1 or IP2 can have no owner'],
  },
  {
    code: 'group/no-possible-owner',
    what: 'two lists without a node in common',
    text: `${fabric}«group G» {
  generic_service S { possible_owners = [HV-01] }
  generic_service T { possible_owners = [HV-02] }
}\n`,
    says: ['S can only run on HV-01 and T can only run on HV-02'],
  },
  {
    code: 'group/no-possible-owner',
    what: 'an empty list',
    text: group('', 'generic_service S { possible_owners = «[]» }'),
    says: ['S can have no owner'],
  },
  {
    code: 'group/no-possible-owner',
    what: 'in a guest cluster, a virtual machine that is not a member',
    text: `${guest('', 'generic_service S { possible_owners = «[Other]» }')}virtual_machine Other { memory = 1GB }\n`,
    says: ['no member'],
  },
  {
    code: 'group/no-possible-owner',
    what: 'not if a name may mean any node',
    text: group('', 'generic_service S { possible_owners = [HV-09] }'),
    besides: 'language/unresolved-reference',
  },
  {
    code: 'group/no-possible-owner',
    what: 'not if one node remains, or without a list',
    text: `${group('', 'generic_service S { possible_owners = [HV-01, HV-02] }  generic_service T { possible_owners = [hv-02] }')}${vm1
      .replace('physical_disk LUN1', '')
      .replaceAll(/ and LUN1| {2}depends_on = LUN1/g, '')
      .replaceAll('F:', 'C:')}`,
    besides: 'storage/path-not-clustered',
  },

  {
    code: 'group/single-possible-owner',
    what: 'a list with one node',
    text: group('', 'generic_service S  generic_service T { possible_owners = «[HV-02]» }'),
    says: ['Role G cannot fail over: only HV-02 can own it.'],
  },
  {
    code: 'group/single-possible-owner',
    what: 'lists with one node in common',
    about: ['group g'],
    text: `${fabric}node HV-03 { memory = 1GB }
«group G» {
  generic_service S { possible_owners = [HV-01, HV-02] }
  generic_service T { possible_owners = [HV-02, HV-03] }
}\n`,
    says: ['only HV-02'],
  },
  {
    code: 'group/single-possible-owner',
    what: 'an IP address in a network of one node',
    text: sites('«ip_address E» { address = "10.1.0.9" }  network_name N { depends_on = E }'),
    says: ['Role G cannot fail over: only A is connected to the network of E.'],
  },
  {
    code: 'group/no-possible-owner',
    what: 'an IP address in a network of no node',
    text: `network DMZ { subnet = "10.9.0.0/24" }\n${sites('«ip_address E» { address = "10.9.0.9" }  network_name N { depends_on = E }')}`,
    says: ['Role G cannot come online: no possible owner is connected to the network of E.'],
  },
  {
    code: 'group/owner-not-possible',
    what: 'a node without the network of an IP address',
    text: sites('owner = «B»\n  ip_address E { address = "10.1.0.9" }  network_name N { depends_on = E }'),
    says: [
      'Role G cannot start on its owner B, which is not connected to the network of E. The role can only come online on A.',
    ],
  },
  {
    code: 'group/single-possible-owner',
    what: 'not with an address for each network, joined by "or"',
    text: sites(
      'ip_address E { network = East }  ip_address W { network = West }  network_name N { depends_on = E or W }',
    ),
  },
  {
    code: 'group/single-possible-owner',
    what: 'not in a cluster with one node',
    text: 'cluster C { }\nnode A { memory = 1GB }\ngroup G { generic_service S { possible_owners = [A] } }\n',
  },

  {
    code: 'group/owner-not-possible',
    what: 'a node that is not in the list',
    text: group('owner = «HV-01»', 'generic_service S { possible_owners = [HV-02] }'),
    says: ['Role G cannot start on its owner HV-01, which is not a possible owner of S.'],
  },
  {
    code: 'group/owner-not-possible',
    what: 'in a guest cluster, a virtual machine that is not a member',
    text: `${guest('owner = «Other»')}virtual_machine Other { memory = 1GB }\n`,
    says: ['not a member of GC'],
  },
  {
    code: 'group/owner-not-possible',
    what: 'a possible owner, a member, an undeclared node, or no possible owner at all',
    text: `${guest('owner = VM2', 'generic_service S { possible_owners = [VM2] }')}group H { owner = HV-09  generic_service T { possible_owners = [HV-01] } }\n`,
    besides: 'language/unresolved-reference',
  },
  {
    code: 'group/owner-not-possible',
    what: 'not if no node can own the group',
    text: group('owner = HV-01', 'generic_service S { possible_owners = [] }'),
    besides: 'group/no-possible-owner',
  },
  {
    code: 'group/preferred-not-possible',
    what: 'one node of the list',
    text: group('preferred_owners = [«HV-01», HV-02]', 'generic_service S { possible_owners = [HV-02] }'),
    says: ['Role G never moves to its preferred owner HV-01, which is not a possible owner of S.'],
  },
  {
    code: 'group/preferred-not-possible',
    what: 'not in any order if every node can own it',
    text: group('preferred_owners = [HV-02, HV-01]'),
  },

  {
    code: 'group/failback-without-effect',
    what: 'no preferred owners, and an empty list',
    text: `${group('auto_failback = «true»')}group H { auto_failback = «true»  preferred_owners = []  generic_service T }\n`,
    says: ['G', 'H'],
  },
  {
    code: 'group/failback-without-effect',
    what: 'an availability group, which takes no list',
    text: `${group('').replace('2008', '2022')}group H { auto_failback = «true»  availability_group A { replica HV-01  replica HV-02 } }\n`,
    says: ['Turn failback off, and return it with a planned failover.'],
  },
  {
    code: 'group/failback-without-effect',
    what: 'not with preferred owners, without failback, or if the list has an error',
    text: `${group('auto_failback = true  preferred_owners = [HV-01]')}group H { auto_failback = false  generic_service T }
group I { auto_failback = true  prefered_owners = [HV-01]  generic_service U }\n`,
    besides: 'language/unknown-attribute',
  },

  {
    code: 'group/failback-window',
    what: 'only a start or only an end',
    text: `${group('failback_window_start = «22»')}group H { failback_window_end = «0»  generic_service T }\n`,
    says: [
      'failback_window_start has no effect without failback_window_end',
      'failback_window_end has no effect without',
    ],
  },
  {
    code: 'group/failback-window',
    what: 'the same start and end',
    text: group('failback_window_start = «3»  failback_window_end = 3'),
    says: ['starts and ends at 3:00'],
  },
  {
    code: 'group/failback-window',
    what: 'not across midnight, without a window, or if an hour has an error',
    text: `${group('failback_window_start = 22  failback_window_end = 3')}group H { failback_window_start = 3  failback_window_end = 33  generic_service T }\n`,
    besides: 'language/out-of-range',
  },

  {
    code: 'group/never-fails-over',
    what: 'a threshold of 0',
    about: ['group g'],
    text: group('failover_threshold = «0»', 'generic_service S  generic_service T'),
    says: ['Role G never fails over: its failover threshold is 0.'],
  },
  {
    code: 'group/never-fails-over',
    what: 'not with a threshold of 1 or the default',
    text: group('failover_threshold = 1'),
  },

  {
    code: 'resource/timeouts',
    what: 'the retry comes before the restart period is over',
    text: group(
      '',
      'generic_service S { retry_period_on_failure = «5m» }  generic_service T { restart_period = «2h» }',
    ),
    says: ['The retry_period_on_failure of S (5m) must be at least its restart_period (15m).', 'restart_period (2h)'],
  },
  {
    code: 'resource/timeouts',
    what: 'pending for longer than the deadlock timeout',
    text: group(
      '',
      'generic_service S { pending_timeout = «10m» }  generic_service T { deadlock_timeout = «1m» }  generic_service U { deadlock_timeout = 2m  pending_timeout = «150s» }',
    ),
    says: [
      'The pending_timeout of S (10m) never takes effect: its deadlock_timeout (5m) ends first.',
      'pending_timeout of T (3m)',
      'U',
    ],
  },
  {
    code: 'resource/timeouts',
    what: 'not if they are equal',
    text: group('', 'generic_service S { pending_timeout = 5m  retry_period_on_failure = 15m }'),
  },
  {
    code: 'resource/timeouts',
    what: 'once if the value is in defaults',
    text: `cluster C { }
defaults { generic_service { pending_timeout = «10m» } }
node A { memory = 1GB }
group G { generic_service S  generic_service T }\n`,
  },
];

testPlaces(rows);
