import { machineGroup as group, sharedVolume } from '../../support/shared-volume';
import { smallDesign } from '../../analysis/small-design';
import { testPlaces, type Row } from './places';

const small = { HostA: 'memory = 18GB', HostB: 'memory = 34GB' };
const marked = { HostA: 'memory = «18GB»', HostB: 'memory = 34GB' };
const free = ['tolerates = 0'];
const apart = ['anti_affinity_class_names = ["DC"]'];
const loose = (inner: string): string =>
  `virtual_machine OLD-01 { memory = 9GB  host = HostA  vhd "C:\\VMs\\old.vhd" { }  ${inner} }\n`;

const overcommitted: readonly Row[] = [
  {
    code: 'capacity/node-overcommitted',
    what: 'two virtual machines need more than the node has without its reserve',
    text:
      sharedVolume(marked, free) +
      group('MAIL', { owner: 'HostA', memory: '8GB' }) +
      group('ERP', { owner: 'HostA', memory: '8GB' }),
    says: [
      'HostA has too little memory to start ERP. Its virtual machines need 16.1 GB, including 64 MB of overhead for each, but it has only 16 GB for them. It starts on another node if one has enough memory.',
    ],
  },
  {
    code: 'capacity/node-overcommitted',
    what: 'they need exactly what the node has',
    text:
      sharedVolume(small, free) +
      group('MAIL', { owner: 'HostA', memory: '8GB' }) +
      group('ERP', { owner: 'HostA', memory: '8064MB' }),
  },
  {
    code: 'capacity/node-overcommitted',
    what: 'on 2008 the start fails',
    text: sharedVolume(small, free, '2008R2') + group('MAIL', { owner: 'HostA', memory: '«17GB»' }),
    says: ['too little memory to start MAIL'],
  },
  {
    code: 'capacity/node-overcommitted',
    what: 'a virtual machine outside any group starts first',
    text: sharedVolume(marked, free) + group('MAIL', { owner: 'HostA', memory: '8GB' }) + loose(''),
    says: ['It starts on another node if one has enough memory.'],
  },
  {
    code: 'capacity/node-overcommitted',
    what: 'virtual machines that are off, and groups that are offline, need no memory',
    text:
      sharedVolume(small, free) +
      loose('state = off') +
      group('MAIL', { owner: 'HostA', memory: '8GB' }) +
      group('ERP', { owner: 'HostA', memory: '8GB', group: ['state = offline'] }) +
      group('CRM', { owner: 'HostA', memory: '8GB', group: ['priority = no_auto_start'] }) +
      group('BI', { owner: 'HostA', memory: '8GB', machine: ['state = saved'] }),
  },
  {
    code: 'capacity/node-overcommitted',
    what: 'a node that is down runs nothing',
    text:
      sharedVolume({ HostA: 'memory = 18GB  state = down', HostB: 'memory = 34GB' }, free) +
      group('MAIL', { owner: 'HostA', memory: '17GB' }),
  },
  {
    code: 'capacity/node-overcommitted',
    what: 'without an owner, 2008 R2 uses the first preferred owner',
    text:
      sharedVolume(small, free, '2008R2') +
      group('MAIL', { memory: '«17GB»', group: ['preferred_owners = [HostA, HostB]'] }),
  },
  {
    code: 'capacity/node-overcommitted',
    what: 'from 2012 on the group starts on a node with enough memory',
    text: sharedVolume(small, free) + group('MAIL', { memory: '17GB', group: ['preferred_owners = [HostA, HostB]'] }),
  },
  {
    code: 'capacity/node-overcommitted',
    what: 'a memory value with an error',
    text:
      sharedVolume({ HostA: 'memory = 18', HostB: 'memory = 34GB' }) +
      group('MAIL', { owner: 'HostA', memory: '17GB' }),
    besides: 'language/wrong-type',
  },
];

const reserve: readonly Row[] = [
  {
    code: 'capacity/idle-reserve',
    what: 'a node without groups',
    text: sharedVolume().replace('node HostB', '«node HostB»') + group('MAIL', { owner: 'HostA' }),
    says: ['No role starts on HostB, so HostA carries its share of the load.'],
  },
  {
    code: 'capacity/idle-reserve',
    what: 'a virtual machine outside any group counts',
    text: sharedVolume() + group('MAIL', { owner: 'HostB' }) + loose('').replace('memory = 9GB', 'memory = 1GB'),
  },
  {
    code: 'capacity/idle-reserve',
    what: 'a single role without virtual machines',
    text: `${sharedVolume()}group APP { owner = HostA  generic_service APP { } }`,
  },
  {
    code: 'capacity/idle-reserve',
    what: 'a stretch cluster: only in the site in which roles start',
    text: `cluster Stretch { }
site North
site South
node N1 { memory = 32GB  site = North }
«node N2» { memory = 32GB  site = North }
node S1 { memory = 32GB  site = South }
group MAIL { owner = N1  virtual_machine MAIL { memory = 4GB } }`,
  },
  {
    code: 'capacity/idle-reserve',
    what: 'availability groups: only on a node without a replica',
    text: `cluster SQL { }
node A { memory = 32GB }
node B { memory = 32GB }
«node C» { memory = 32GB }
group Sales { owner = A  availability_group Sales { replica A  replica B } }
group Stock { owner = A  availability_group Stock { replica A  replica B } }`,
  },
  {
    code: 'capacity/idle-reserve',
    what: 'a role that does not fit on its owner, and starts on the idle node',
    text: smallDesign(2, ['40@H1', '40@H1']),
    besides: 'capacity/node-overcommitted',
  },
  { code: 'capacity/idle-reserve', what: 'an empty design', text: sharedVolume() },
  {
    code: 'capacity/idle-reserve',
    what: 'groups that the placement policy distributes',
    text: sharedVolume() + group('MAIL', { owner: 'HostA' }) + group('ERP'),
  },
  {
    code: 'capacity/idle-reserve',
    what: 'a node that is paused or down',
    text:
      sharedVolume({
        HostA: 'memory = 32GB',
        HostB: 'memory = 32GB  state = paused',
        HostC: 'memory = 1GB  state = down',
      }) + group('MAIL', { owner: 'HostA' }),
  },
];

const uneven: readonly Row[] = [
  {
    code: 'capacity/uneven-load',
    what: 'one node is nearly full, the other is not',
    text:
      sharedVolume(small, free).replace('node HostA', '«node HostA»') +
      group('MAIL', { owner: 'HostA', memory: '10GB' }) +
      group('ERP', { owner: 'HostA', memory: '4GB' }) +
      group('WEB', { owner: 'HostB', memory: '4GB' }),
    says: ['The load is uneven: HostA uses 88% of its memory, and HostB 13%. Start MAIL on HostB.'],
  },
  {
    code: 'capacity/uneven-load',
    what: 'an idle node is reported by another rule',
    text: sharedVolume(small, free) + group('MAIL', { owner: 'HostA', memory: '14GB' }),
  },
  {
    code: 'capacity/uneven-load',
    what: 'the other node cannot take any group',
    text:
      sharedVolume(small, free) +
      group('MAIL', { owner: 'HostA', memory: '15GB', machine: ['possible_owners = [HostA]'] }) +
      group('WEB', { owner: 'HostB', memory: '4GB' }),
  },
  {
    code: 'capacity/uneven-load',
    what: 'the difference is small',
    text:
      sharedVolume(small, free) +
      group('MAIL', { owner: 'HostA', memory: '5GB' }) +
      group('ERP', { owner: 'HostA', memory: '4GB' }) +
      group('WEB', { owner: 'HostB', memory: '1GB' }),
  },
  {
    code: 'capacity/uneven-load',
    what: 'both nodes are nearly full',
    text:
      sharedVolume(small, free) +
      group('MAIL', { owner: 'HostA', memory: '14GB' }) +
      group('WEB', { owner: 'HostB', memory: '24GB' }),
  },
];

const four = { HostA: 'memory = 32GB  processors = 4', HostB: 'memory = 32GB  processors = 4' };

const processors: readonly Row[] = [
  {
    code: 'capacity/processors',
    what: 'more than eight for each on a node',
    besides: 'vm/too-many-processors',
    text:
      sharedVolume({ ...four, HostA: 'memory = 32GB  processors = «4»' }) +
      group('MAIL', { owner: 'HostA', processors: 33 }),
    says: ['HostA runs 33 virtual processors on 4 logical processors, more than the recommended 8 for each.'],
  },
  {
    code: 'capacity/processors',
    what: 'more than eight for each after a node failure',
    besides: 'vm/too-many-processors',
    text:
      sharedVolume(four, ['tolerates = «1»']) +
      group('MAIL', { owner: 'HostA', processors: 17 }) +
      group('ERP', { processors: 16 }),
    says: [
      'After 1 node failure, 33 virtual processors share 4 logical processors, more than the recommended 8 for each.',
    ],
  },
  {
    code: 'capacity/processors',
    what: 'more for each core than the design states',
    text:
      sharedVolume(four, ['tolerates = «1»', 'processors_per_core = 2.5']) +
      group('MAIL', { owner: 'HostA', processors: 3 }) +
      group('ERP', { processors: 3 }),
    says: [
      'After 1 node failure, 6 virtual processors share 2 cores, more than the processors_per_core of 2.5 for each.',
    ],
  },
  {
    code: 'capacity/processors',
    what: 'eight for each, also after a node failure',
    besides: 'vm/too-many-processors',
    text: sharedVolume(four) + group('MAIL', { owner: 'HostA', processors: 32 }),
  },
  {
    code: 'capacity/processors',
    what: 'the processors of a node are not declared',
    text: sharedVolume({ ...four, HostB: 'memory = 32GB' }) + group('MAIL', { owner: 'HostB', processors: 60 }),
  },
];

const enforced = ['tolerates = 0', 'cluster_enforced_anti_affinity = true'];
const inClass = (name: string, names: string): string =>
  group(name, { owner: 'HostA', group: [`anti_affinity_class_names = [${names}]`] });

/** Four nodes, and a worker on each of these owners. A marked owner marks its worker. */
function workers(owners: readonly string[], attributes = ''): string {
  const groups = owners.map((owner, index) => {
    const name = `Worker-${index + 1}`;
    const label = owner.startsWith('«') ? `«${name}»` : name;
    return `group ${name} { owner = ${owner.replaceAll(/[«»]/g, '')}  virtual_machine ${label} { memory = 1GB  ${attributes} } }\n`;
  });
  return `${sharedVolume()}node HostC { memory = 64GB }\nnode HostD { memory = 64GB }\n${groups.join('')}`;
}

const affinity: readonly Row[] = [
  {
    code: 'affinity/unsatisfiable',
    what: 'three groups on two nodes, with different capitals',
    text: sharedVolume(undefined, enforced) + inClass('A', '"DC"') + inClass('B', '"x", "dc"') + inClass('C', '«"DC"»'),
    says: ['C cannot run: the enforced anti-affinity class DC has 3 roles, but only 2 nodes can own them.'],
  },
  {
    code: 'affinity/unsatisfiable',
    what: 'a warning if it only happens after a node failure',
    text:
      sharedVolume(undefined, ['tolerates = 1', 'cluster_enforced_anti_affinity = true']) +
      inClass('A', '"DC"') +
      inClass('B', '«"DC"»'),
    says: ['After 1 node failure, only 1 of the 2 roles in the enforced anti-affinity class DC can run.'],
  },
  {
    code: 'affinity/unsatisfiable',
    what: 'as many groups as nodes',
    text: sharedVolume(undefined, enforced) + inClass('A', '"DC"') + inClass('B', '"DC"') + inClass('C', '"other"'),
  },
  {
    code: 'affinity/unsatisfiable',
    what: 'the class is not enforced',
    text: sharedVolume() + inClass('A', '"DC"') + inClass('B', '"DC"') + inClass('C', '"DC"'),
  },
  {
    code: 'affinity/unsatisfiable',
    what: 'one of the groups does not run',
    text:
      sharedVolume(undefined, enforced) +
      inClass('A', '"DC"') +
      inClass('B', '"DC"') +
      inClass('C', '"DC"').replace('owner =', 'state = offline\n  owner ='),
  },
  {
    code: 'affinity/family-together',
    what: 'two similar virtual machines on one node',
    text:
      sharedVolume() +
      group('DNS-1', { owner: 'HostA' }).replace('machine DNS-1', 'machine «DNS-1»') +
      group('DNS-2', { owner: 'HostA' }),
    says: ['DNS-1 and DNS-2 seem to back each other up, but all start on HostA'],
  },
  {
    code: 'affinity/family-together',
    what: 'two of three on one node, with only two nodes',
    text:
      sharedVolume() +
      group('DNS-1', { owner: 'HostA' }) +
      group('DNS-2', { owner: 'HostA' }) +
      group('DNS-3', { owner: 'HostB' }),
  },
  {
    code: 'affinity/family-together',
    what: 'two of three on one node, with a node for each',
    text: workers(['HostC', '«HostA»', 'HostA']),
    says: [
      'Worker-1, Worker-2 and Worker-3 seem to back each other up, but Worker-2 and Worker-3 start on HostA. If it fails, 2 of 3 are down.',
    ],
  },
  { code: 'affinity/family-together', what: 'two pairs, once', text: workers(['«HostB»', 'HostA', 'HostA', 'HostB']) },
  { code: 'affinity/family-together', what: 'each on its own node', text: workers(['HostA', 'HostB', 'HostC']) },
  {
    code: 'affinity/family-together',
    what: 'more members than nodes',
    text: workers(['HostA', 'HostA', 'HostB', 'HostC', 'HostD']),
  },
  {
    code: 'affinity/family-together',
    what: 'more members than nodes, but all on one',
    text: workers(['«HostA»', 'HostA', 'HostA', 'HostA', 'HostA']),
  },
  {
    code: 'affinity/family-together',
    what: 'more members than possible owners',
    text: workers(['HostA', 'HostA', 'HostB'], 'possible_owners = [HostA, HostB]'),
  },
  {
    code: 'affinity/family-together',
    what: 'different virtual machines',
    text: sharedVolume() + group('APP-1', { owner: 'HostA' }) + group('APP-2', { owner: 'HostA', memory: '4GB' }),
  },
  {
    code: 'affinity/family-together',
    what: 'already in one class',
    text:
      sharedVolume() +
      group('DC-A', { owner: 'HostA', group: apart }) +
      group('DC-B', { owner: 'HostA', group: apart }),
  },
  {
    code: 'affinity/family-together',
    what: 'names without a common part',
    text: sharedVolume() + group('VM1', { owner: 'HostA' }) + group('VM2', { owner: 'HostA' }),
  },
  {
    code: 'affinity/family-together',
    what: 'members of an NLB cluster, which has a rule of its own',
    text: `${sharedVolume()}${group('WEB-1', { owner: 'HostA' })}${group('WEB-2', { owner: 'HostA' })}nlb_cluster W { members = [WEB-1, WEB-2] }\n`,
  },
];

testPlaces([...overcommitted, ...reserve, ...uneven, ...processors, ...affinity]);
