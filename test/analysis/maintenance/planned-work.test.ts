// @module-tag slow

import { describe, expect, it } from 'vitest';
import type { Maintenance } from '../../../src/analysis/maintenance/plan';
import { planMaintenance } from '../../../src/analysis/maintenance/planner';
import { findWorkElements } from '../../../src/analysis/maintenance/work-element';
import { runToEnd } from '../../../src/util/slices';
import { violationsAmong } from '../../laws/law';
import { safetyOfWork } from '../../laws/subjects/plans';
import { clusterOf } from '../../support/design';

function machine(name: string, owner: string, gb: number, rest = '', volume = 'V1'): string {
  const files = `vhd "C:\\ClusterStorage\\${volume}\\${name}.vhdx"`;
  return `group ${name} { owner = ${owner}  ${rest}  virtual_machine ${name} { memory = ${gb}GB  ${files} } }`;
}

interface Rooms {
  readonly version?: string;
  readonly cluster?: string;
  readonly storage?: string;
  readonly roles?: readonly string[];
}

/** Two nodes in each room, with 100 GB each. The witness is in Hall. */
function rooms({ version = '2022', cluster = '', storage = 'site = Annex', roles = [] }: Rooms): string {
  return [
    `cluster C { version = "${version}"  quorum { witness = "\\\\FS\\W" }  ${cluster} }`,
    'site Hall\nsite Annex\nsite Third\nserver FS { site = Hall }\nserver Judge { site = Third }',
    'network LAN { speed = 10Gbps }\ndefaults { node { memory = 100GB  memory_reserve = 0GB } }',
    'node H1 { site = Hall }\nnode H2 { site = Hall }\nnode A1 { site = Annex }\nnode A2 { site = Annex }',
    `storage SAN { ${storage} }`,
    'disk V1 { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V1" }',
    ...roles,
  ].join('\n');
}

/** Two nodes with 64 GB each, and these attributes. */
function pair(cluster: string, first: string, second: string, ...rest: string[]): string {
  return [
    `cluster C { ${cluster} }`,
    'defaults { node { memory = 64GB  memory_reserve = 0GB } }',
    `node N1 { ${first} }\nnode N2 { ${second} }`,
    'disk V1 { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V1" }',
    ...(rest.some((line) => line.startsWith('storage SAN')) ? [] : ['storage SAN']),
    ...rest,
  ].join('\n');
}

const withCloud = 'version = "2022"  quorum { witness = "account" }';

function planFor(text: string, ...of: string[]): Maintenance {
  const cluster = clusterOf(text);
  const plan = runToEnd(planMaintenance(cluster, { of, order: undefined, update_ms: 4 * 3_600_000 }));
  expect(violationsAmong([...safetyOfWork(cluster, plan)])).toEqual([]);
  return plan;
}

function namesOf(services: readonly { readonly name: string }[]): string {
  return services.map(({ name }) => name).join(' ');
}

function actionsOf({ actions }: Maintenance, ...forms: string[]): string {
  return actions.flatMap(({ phrase, text }) => (forms.includes(phrase.form) ? text : [])).join(', ');
}

const full = [machine('R1', 'A1', 60), machine('R2', 'A2', 90)];

describe('where memory is short', () => {
  it.each([
    ['nothing stops if all fits', [machine('M', 'H1', 30)], ''],
    [
      'one large role stops before two small ones',
      [machine('L', 'H1', 35), machine('S1', 'H1', 15), machine('S2', 'H2', 15)],
      'L',
    ],
    ['a role that would have to move stops, not one of its priority that runs', [machine('M', 'H1', 50)], 'M'],
    ['the lowest priority stops first', [machine('M', 'H1', 30), machine('Low', 'H2', 20, 'priority = low')], 'Low'],
    ['a high priority takes the place of a lower one', [machine('High', 'H1', 95, 'priority = high')], 'R2'],
    [
      'a low priority keeps running in what is left',
      [machine('M', 'H1', 50), machine('Low', 'H2', 20, 'priority = low')],
      'M',
    ],
    [
      'what a high priority needs counts as high',
      [
        machine('M', 'H1', 30),
        machine('Base', 'H2', 20, 'priority = low'),
        machine('High', 'H2', 5, 'priority = high  starts_after = [Base]'),
      ],
      'M',
    ],
  ])('%s', (_, roles, stopped) => {
    const plan = planFor(rooms({ roles: [...full, ...roles] }), 'site Hall');
    expect([namesOf(plan.stopped), plan.isPossible]).toEqual([stopped, stopped === '']);
    expect(namesOf(plan.interrupted.map(({ service }) => service))).toBe(stopped);
  });

  it('roles of the remaining nodes change places, so that only one role stops', () => {
    const low = 'priority = low';
    const roles = [
      [machine('ERP', 'H1', 64, 'priority = high'), machine('MES', 'H2', 39), machine('Lab', 'H2', 26, low)],
      [machine('File', 'A1', 26), machine('Build', 'A1', 19, low)],
      [machine('Print', 'A2', 13), machine('Wiki', 'A2', 7, low), machine('Demo', 'A2', 32, low)],
    ].flat();
    expect(namesOf(planFor(rooms({ roles }), 'site Hall').stopped)).toBe('Demo');
  });

  it.each([
    [
      'the sizes fit in another order',
      [
        machine('R1', 'A1', 18),
        machine('R2', 'A2', 18),
        ...[32, 24, 24, 32, 24, 24].map((gb, index) => machine(`M${index}`, index < 3 ? 'H1' : 'H2', gb)),
      ],
    ],
    ['a live move makes room', [machine('R1', 'A1', 40), machine('R2', 'A2', 40), machine('Big', 'H1', 80)]],
  ])('stops nothing if %s', (_, roles) => {
    expect(planFor(rooms({ roles }), 'site Hall').interrupted).toEqual([]);
  });

  it('stops a role that nothing needs before the file server of others', () => {
    const user = 'group User { owner = A1  virtual_machine User { memory = 60GB  vhd "\\\\Files\\VMs\\user.vhdx" } }';
    const roles = [user, machine('R2', 'A2', 90), machine('Files', 'H1', 30), machine('Other', 'H2', 20)];
    expect(namesOf(planFor(rooms({ roles }), 'site Hall').stopped)).toBe('Other');
  });

  const sharedServices = [
    ['a guest cluster', 'guest_cluster G { members = [M1, M2]  group R { generic_service S } }'],
    ['an NLB cluster', 'nlb_cluster G { members = [M1, M2] }'],
    ['an application', 'application G { needs = M1 or M2 }'],
  ];

  it.each(sharedServices)('a high priority does not take the place of the last member of %s', (_, service) => {
    const members = [machine('M1', 'H1', 70), machine('M2', 'A1', 70)];
    const roles = [...members, machine('High', 'H2', 60, 'priority = high'), machine('Other', 'A2', 50), service];
    expect(namesOf(planFor(rooms({ roles }), 'site Hall').stopped)).toBe('M1 Other');
  });

  it.each(sharedServices)('a member of %s takes the place of a role of its priority', (_, service) => {
    const roles = [...full, machine('M1', 'H1', 50), machine('M2', 'H2', 55), service];
    expect(namesOf(planFor(rooms({ roles }), 'site Hall').stopped)).toBe('R2 M2');
  });

  it.each(sharedServices)('a member of %s does not take the place of a higher priority', (_, service) => {
    const roles = [
      ...full,
      machine('M1', 'H1', 50, 'priority = low'),
      machine('M2', 'H2', 55, 'priority = low'),
      service,
    ];
    expect(namesOf(planFor(rooms({ roles }), 'site Hall').stopped)).toMatch(/^M1 M2( G)?$/);
  });

  it.each(sharedServices)('a second member of %s stops before a role without an alternative', (_, service) => {
    const members = [machine('M1', 'A1', 30), machine('M2', 'A2', 30)];
    const roles = [machine('R1', 'A1', 60), machine('R2', 'A2', 60), ...members, machine('Only', 'H1', 35), service];
    expect(namesOf(planFor(rooms({ roles }), 'site Hall').stopped)).toMatch(/^M[12]$/);
  });

  it('the passive member of a guest cluster stops, so that its role is not interrupted', () => {
    const guest = 'guest_cluster G { members = [M1, M2]  group R { owner = M1  generic_service S } }';
    const roles = [machine('R1', 'A1', 60), machine('R2', 'A2', 90), machine('M1', 'H1', 30), machine('M2', 'A1', 30)];
    const plan = planFor(rooms({ roles: [...roles, guest] }), 'site Hall');
    expect(namesOf(plan.interrupted.map(({ service }) => service))).toBe('M2');
  });

  it('the last domain controller takes the place of a higher priority', () => {
    const roles = [machine('R1', 'A1', 97), machine('R2', 'A2', 98), machine('DC', 'H1', 4, 'priority = low')];
    expect(namesOf(planFor(rooms({ cluster: 'domain_controllers = [DC]', roles }), 'site Hall').stopped)).toBe('R2');
  });

  it('stops one role that could stay, rather than a file server and its user', () => {
    const user = 'group User { owner = A2  virtual_machine User { memory = 4GB  vhd "\\\\Files\\VMs\\user.vhdx" } }';
    const roles = [...full, user, machine('Files', 'H1', 50)];
    expect(namesOf(planFor(rooms({ roles }), 'site Hall').stopped)).toBe('R2');
  });

  it('names the targets if a drain would waste the memory', () => {
    const roles = [machine('R1', 'A1', 40), machine('R2', 'A2', 60), machine('S', 'H1', 35), machine('L', 'H2', 55)];
    const plan = planFor(rooms({ roles }), 'site Hall');
    expect(plan.interrupted).toEqual([]);
    expect(actionsOf(plan, 'move group')).toBe('move group L to A1 live, move group L to H2 live');
  });
});

describe('if the only domain controller cannot run', () => {
  const ownStorage =
    'storage NAS { site = Hall }\ndisk V2 { storage = NAS  shared_volume = true  volume "C:\\ClusterStorage\\V2" }';

  it.each([
    ['is not clustered', 'virtual_machine DC { host = H1  memory = 4GB }'],
    ['has its files in the site', `${ownStorage}\n${machine('DC', 'H1', 4, '', 'V2')}`],
    ['runs elsewhere, with its files in the site', `${ownStorage}\n${machine('DC', 'A1', 4, '', 'V2')}`],
  ])('because it %s, the others move live in both directions', (_, controller) => {
    const roles = [controller, machine('M', 'H1', 8), machine('Low', 'H2', 8, 'priority = low')];
    const plan = planFor(rooms({ cluster: 'domain_controllers = [DC]', roles }), 'site Hall');
    expect(namesOf(plan.interrupted.map(({ service }) => service))).toBe('DC');
  });

  const local = 'virtual_machine DC { host = H1  memory = 4GB }';
  const planWith = (...roles: string[]) => planFor(rooms({ cluster: 'domain_controllers = [DC]', roles }), 'site Hall');

  it('a role with a network name moves while it still runs', () => {
    const role = 'group FS { owner = H1  ip_address Address  network_name Name { depends_on = Address } }';
    expect(namesOf(planWith(local, role).stopped)).toBe('DC');
  });

  it('a role that can never move live is not said to lack the domain', () => {
    const { interrupted } = planWith(local, machine('M', 'H1', 8, 'generic_service S'));
    expect(interrupted.map(({ service, why }) => `${service.name} ${why}`)).toEqual(['DC stopped', 'M saved']);
  });

  it('it does not preempt another role while a moved one has its memory', () => {
    const controller = machine('DC', 'A1', 16, 'priority = high', 'V2').replace(
      'memory =',
      'possible_owners = [A1, A2]  memory =',
    );
    const roles = [machine('R1', 'A1', 50, 'priority = low'), machine('R2', 'A2', 90), machine('M', 'H1', 40)];
    const { interrupted } = planWith(ownStorage, controller, ...roles);
    expect(interrupted.map(({ service, why }) => `${service.name} ${why}`)).toEqual(['DC stopped', 'M no_domain']);
  });
});

describe('quorum', () => {
  const forms = ['remove witness', 'add witness', 'give vote', 'take vote', 'stop cluster'];
  it.each([
    ['is left alone if it holds', {}, 'site Hall', ''],
    ['is left alone for the server of the witness', {}, 'server FS', ''],
    [
      'gets other votes if it is not dynamic',
      { cluster: 'dynamic_quorum = false' },
      'site Hall',
      'take vote from node H1, take vote from node H2, give vote to node H2, give vote to node H1',
    ],
    ['cannot be kept by a release without weights', { version: '2008' }, 'site Hall', 'stop cluster'],
  ])('%s', (_, design, element, expected) => {
    expect(actionsOf(planFor(rooms({ ...design, roles: [machine('M', 'H1', 8)] }), element), ...forms)).toBe(expected);
  });
});

describe('a mirror', () => {
  const design = rooms({ storage: 'mirrored = [Hall, Annex]  arbiter = Judge', roles: [machine('M', 'H1', 8)] });
  it.each([
    [['array SAN in Hall'], ''],
    [['array SAN in Hall', 'array SAN in Annex'], ''],
    [['site Annex', 'site Hall'], ''],
    [['server Judge'], ''],
    [['storage SAN'], 'M'],
  ])('without %s interrupts "%s"', (elements, interrupted) => {
    expect(namesOf(planFor(design, ...elements).interrupted.map(({ service }) => service))).toBe(interrupted);
  });
});

it('shuts an array down before its room, and restores the votes before the array has caught up', () => {
  const design = rooms({
    cluster: 'dynamic_quorum = false',
    storage: 'mirrored = [Hall, Annex]  arbiter = FS',
    roles: [machine('M', 'H1', 8)],
  });
  const plan = planFor(design, 'site Hall');
  expect(actionsOf(plan, 'shutdown array', 'shutdown site', 'start array')).toBe(
    'shutdown array SAN in Hall, shutdown site Hall',
  );
  expect(plan.actions.at(-1)?.time_ms).toBeLessThan((plan.steps[0]?.started_ms ?? 0) + 600_000);
});

it('drains the node that a switch cuts off, although all nodes lose something with it', () => {
  const adapters = (lan: string, backup: string): string =>
    `adapter L { switch = ${lan}  networks = [LAN] }  adapter B { switch = ${backup}  networks = [Backup] }`;
  const design = `cluster C { version = "2022"  quorum { witness = "cloudaccount" } }
    switch SW1\nswitch SW2\nnetwork LAN\nnetwork Backup { role = none }
    node N1 { memory = 64GB  ${adapters('SW1', 'SW2')} }\nnode N2 { memory = 64GB  ${adapters('SW2', 'SW1')} }
    storage SAN\ndisk V1 { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V1" }
    ${machine('M', 'N1', 8)}`;
  const plan = planFor(design, 'switch SW1');
  expect([actionsOf(plan, 'shutdown node'), plan.interrupted]).toEqual(['shutdown node N1', []]);
});

it('drains only the node that would drop out of the cluster, although another loses the same network', () => {
  const adapters = (heartbeat: string, lan: string): string =>
    `adapter H { switch = ${heartbeat}  networks = [Heartbeat] }  adapter L { switch = SW2  networks = [${lan}] }`;
  const design = `cluster C { version = "2022" }
    switch SW1 { uplinks = [SW2] }\nswitch SW2\nnetwork LAN\nnetwork Far\nnetwork Heartbeat { role = cluster }
    node N1 { ${adapters('SW2', 'LAN')} }\nnode N2 { ${adapters('SW1', 'Far')} }\nnode N3 { ${adapters('SW1', 'LAN')} }`;
  expect(actionsOf(planFor(design, 'switch SW1'), 'shutdown node')).toBe('shutdown node N2');
});

it('shuts down only those of the nodes behind a switch that have roles to lose', () => {
  const behind = 'adapter L { switch = SW1  networks = [LAN] }';
  const design = `cluster C { version = "2022"  auto_balancer_mode = off  quorum { witness = "cloudaccount" } }
    switch SW1 { uplinks = [SW2] }\nswitch SW2\nnetwork LAN\nnetwork Heartbeat { role = cluster }
    defaults { node { memory = 64GB  adapter H { switch = SW2  networks = [Heartbeat] } } }
    node N1 { ${behind} }\nnode N2 { ${behind} }\nnode N3 { ${behind.replace('SW1', 'SW2')} }\nnode N4 { ${behind.replace('SW1', 'SW2')} }
    group R { owner = N1  preferred_owners = [N1, N3]  ip_address A { network = LAN  possible_owners = [N1, N3] } }`;
  expect(actionsOf(planFor(design, 'switch SW1'), 'shutdown node')).toBe('shutdown node N1');
});

it.each([
  ['N1', 'N2'],
  ['N2', 'N1'],
])('keeps %s, on which a role has to stay, if a switch splits the cluster', (owner, other) => {
  const design = `cluster C { version = "2022"  quorum { witness = "cloudaccount" } }
    switch SW1\nswitch SW2\nnetwork Heartbeat { role = cluster }\nnetwork LAN1\nnetwork LAN2
    defaults { node { adapter H { switch = SW1  networks = [Heartbeat] } } }
    node N1 { adapter L { switch = SW2  networks = [LAN1] } }\nnode N2 { adapter L { switch = SW2  networks = [LAN2] } }
    group R { owner = ${owner}  generic_service S { possible_owners = [${owner}] } }`;
  const plan = planFor(design, 'switch SW1');
  expect([actionsOf(plan, 'shutdown node'), plan.interrupted]).toEqual([`shutdown node ${other}`, []]);
});

it('does not try to start a virtual machine on a shared volume of a cluster that cannot form', () => {
  const user = 'virtual_machine User { host = H2  memory = 1GB  configuration_path = "C:\\ClusterStorage\\V1\\User" }';
  const design = rooms({
    version: '2008R2',
    cluster: 'domain_controllers = [DC]',
    roles: [machine('DC', 'H1', 4), user],
  });
  expect(actionsOf(planFor(design, 'cluster'), 'start virtual_machine')).toBe('');
});

it('shuts one node of a virtual SAN down before the switch between both, so that it does not split', () => {
  const design = `cluster C { version = "2022"  quorum { witness = "cloudaccount" } }
    switch SW\nnetwork LAN\ndefaults { node { memory = 64GB  adapter A { switch = SW  networks = [LAN] } } }
    node N1\nnode N2\nstorage SAN { mirrored = [N1, N2]  arbiter = none }
    disk V1 { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V1" }
    ${machine('M', 'N1', 8)}`;
  const plan = planFor(design, 'switch SW');
  expect([actionsOf(plan, 'shutdown node'), plan.dataAtRisk]).toEqual(['shutdown node N2', []]);
});

it.each(['priority = low', 'priority = high'])(
  'waits for a domain controller with %s that has moved to another subnet',
  (priority) => {
    const controller = machine('DC', 'N1', 4, priority).replace('memory =', 'reconnect_time = 5m  memory =');
    const networks =
      'site East\nsite West\nnetwork EastLAN { site = East }\nnetwork WestLAN { site = West }\nnetwork Link { role = cluster }';
    const design = pair(
      `${withCloud}  domain_controllers = [DC]  maximum_parallel_migrations = 1`,
      'site = East',
      'site = West',
      networks,
      controller,
      machine('M', 'N1', 8),
    );
    expect(planFor(design, 'node N1').steps[0]?.moves).toMatchObject([
      { mode: 'live' },
      { machine: 'M', mode: 'live' },
    ]);
  },
);

it('leaves a replica alone whose source only has a paused node', () => {
  const storages = 'server Other\nstorage Source { nodes = [N1] }\nstorage Copy { nodes = [N2] }';
  const design = pair(withCloud, 'state = paused', '', storages, 'disk D { storage = Source  replica Copy }');
  expect(actionsOf(planFor(design, 'server Other'), 'switch over')).toBe('');
});

it('resumes a paused node to take its roles back, and pauses it again', () => {
  const design = rooms({ roles: [machine('M', 'H1', 8)] }).replace('node H1 {', 'node H1 { state = paused');
  const plan = planFor(design, 'node H1');
  expect([actionsOf(plan, 'resume node', 'pause node'), plan.displaced]).toEqual([
    'resume node H1 failback, pause node H1',
    [],
  ]);
});

describe('a virtual machine on a node with other processors', () => {
  it.each([
    ['of another generation', 'processor_generation', '', 'M restarted'],
    ['of another manufacturer', 'processor_vendor', 'processor_compatibility = true', 'M restarted'],
    ['of another generation, with compatibility', 'processor_generation', 'processor_compatibility = true', ''],
  ])('%s moves, and returns', (_, attribute, setting, interrupted) => {
    const role = machine('M', 'N1', 8).replace('memory =', `${setting}  memory =`);
    const plan = planFor(pair(withCloud, `${attribute} = amd`, `${attribute} = intel`, role), 'node N1');
    expect(plan.interrupted.map(({ service, why }) => `${service.name} ${why}`).join()).toBe(interrupted);
    expect([plan.isPossible, plan.stopped, plan.displaced]).toEqual([true, [], []]);
  });

  const mixed = (...roles: string[]): string =>
    pair(withCloud, 'processor_vendor = amd', 'processor_vendor = intel', ...roles);

  it('only restarts when the one before it serves again', () => {
    const slow = (name: string): string =>
      machine(name, 'N1', 8).replace('memory =', `workload On${name} { start_time = 5m }  memory =`);
    const plan = planFor(mixed(slow('A'), slow('B'), 'application Web { needs = OnA or OnB }'), 'node N1');
    expect(plan.applications).toMatchObject([{ name: 'Web', outages: [] }]);
  });

  it('only restarts when the one before it is back in its NLB cluster', () => {
    const plan = planFor(
      mixed(machine('A', 'N1', 8), machine('B', 'N1', 8), 'nlb_cluster Web { members = [A, B] }'),
      'node N1',
    );
    expect(namesOf(plan.interrupted.map(({ service }) => service))).toBe('A B');
  });

  it('hands the roles of its guest cluster over before each restart, on the way back too', () => {
    const guest =
      'guest_cluster G { members = [A, B]  quorum { witness = "account" }  group R { owner = A  generic_service S } }';
    const plan = planFor(mixed(machine('A', 'N1', 8), machine('B', 'N1', 8), guest), 'node N1');
    const ofGuest = plan.interrupted.filter(({ service }) => service.name === 'G');
    expect(ofGuest.map(({ why }) => why)).toEqual(['moved']);
  });

  it('moves live if a lower priority can restart instead', () => {
    const roles = [machine('High', 'N3', 40, 'priority = high'), machine('Low', 'N1', 40, 'priority = low')];
    const plan = planFor(mixed('node N3 { processor_vendor = amd }', ...roles), 'node N3');
    expect([namesOf(plan.interrupted.map(({ service }) => service)), plan.isPossible, plan.displaced]).toEqual([
      'Low',
      true,
      [],
    ]);
  });

  it('is stopped after the users of its shares, and not restarted under them', () => {
    const user = 'group User { owner = N2  virtual_machine User { memory = 4GB  vhd "\\\\Files\\VMs\\user.vhdx" } }';
    const plan = planFor(mixed(machine('Files', 'N1', 8), user), 'node N1');
    expect(actionsOf(plan, 'stop virtual_machine')).toBe('stop virtual_machine User, stop virtual_machine Files');
  });

  it('is moved by hand if a drain would fill the only node with its processors', () => {
    const roles = [machine('A', 'N1', 16), machine('B', 'N1', 16), machine('Full', 'N3', 40)];
    const design = pair(withCloud, 'processor_vendor = amd', 'processor_vendor = intel', 'node N3', ...roles);
    expect(planFor(design, 'node N1').stopped).toEqual([]);
  });
});

describe('everything returns', () => {
  const local = (name: string, gb: number): string => `virtual_machine ${name} { host = N1  memory = ${gb}GB }`;
  const prefersFirst = 'auto_failback = true  preferred_owners = [N1]';
  it.each([
    [
      'a machine that is not clustered, before a failback takes its memory',
      pair(withCloud, '', '', local('Own', 30), machine('M', 'N2', 40, prefersFirst)),
      'node N1',
      ['start virtual_machine', 'resume node'],
      'start virtual_machine Own, resume node N1 failback',
    ],
    [
      'a domain controller that the cluster needs to start',
      pair('version = "2008R2"  domain_controllers = [DC, M]', '', '', local('DC', 4), machine('M', 'N2', 8)),
      'cluster',
      ['start virtual_machine', 'start cluster'],
      'start virtual_machine DC, start cluster',
    ],
    [
      'a virtual SAN whose other node is down',
      pair(withCloud, '', 'state = down', 'storage SAN { mirrored = [N1, N2] }', machine('M', 'N1', 8)),
      'cluster',
      ['force failover'],
      'force failover of SAN to N1',
    ],
    [
      'a cluster whose witness is on one of its virtual machines',
      pair('version = "2022"  quorum { witness = "\\\\M\\W" }', '', 'state = down', machine('M', 'N1', 8)),
      'cluster',
      ['remove witness', 'stop virtual_machine', 'add witness'],
      'remove witness, stop virtual_machine M, add witness',
    ],
    [
      'a role of a paused node that boots last',
      pair(withCloud, 'state = paused  boot_time = 5m', '', machine('M', 'N1', 40), machine('Other', 'N2', 40)),
      'cluster',
      ['resume node', 'move group', 'pause node'],
      'resume node N1 no_failback, move group M to N1, pause node N1',
    ],
  ])('%s', (_, design, element, forms, expected) => {
    const plan = planFor(design, element);
    expect([actionsOf(plan, ...forms), plan.interrupted.filter(({ staysDown }) => staysDown)]).toEqual([expected, []]);
  });

  it('a guest cluster, although a failback would take its last member away from its network', () => {
    const design = pair(
      withCloud,
      'site = East',
      'site = West',
      'site East\nsite West\nnetwork LAN { subnet = "10.0.0.0/24"  site = East }\nnetwork Far',
      machine('G1', 'N1', 4, 'auto_failback = true  preferred_owners = [N2]'),
      machine('G2', 'N2', 4),
      'guest_cluster G { members = [G1, G2]  group R { ip_address A { address = "10.0.0.11" } } }',
    );
    expect(actionsOf(planFor(design, 'node N2'), 'resume node')).toBe('resume node N2 no_failback');
  });

  it('a role that has stopped together with that of a guest cluster which cannot form again', () => {
    const design = String.raw`cluster C { version = "2012"  domain_controllers = [G1]  quorum { witness = Q } }
      network LAN
      network Heartbeat { role = cluster }
      switch Core
      switch A { uplinks = [Core] }
      defaults { node { memory = 64GB  adapter NIC { switch = A  networks = [LAN, Heartbeat] } } }
      node N1
      node N2
      storage SAN
      disk Q { storage = SAN }
      group G1 { virtual_machine G1 { memory = 4GB  state = off } }
      group G2 { virtual_machine G2 { memory = 4GB } }
      group G3 { virtual_machine G3 { memory = 4GB  shutdown_action = failed } }
      group M { virtual_machine M { memory = 4GB } }
      guest_cluster G { members = [G1, G2, G3]  quorum { witness = "\\FS\G" }  group R { ip_address IP { network = LAN } } }`;
    const request = { of: ['cluster'], order: undefined, update_ms: 3_600_000 };
    const { interrupted } = runToEnd(planMaintenance(clusterOf(design), request));
    expect(namesOf(interrupted.filter(({ staysDown }) => staysDown).map(({ service }) => service))).toBe('G');
  });

  it('a role with one possible owner, which it shares with another against their affinity rule', () => {
    const tied = machine('Tied', 'N2', 4).replace('memory =', 'possible_owners = [N2]  memory =');
    const rule = 'affinity_rule Apart { kind = different_node  groups = [Tied, Free] }';
    expect(planFor(pair(withCloud, '', '', tied, machine('Free', 'N2', 4), rule), 'cluster').isPossible).toBe(true);
  });

  it('a role whose memory the load balancer has given away', () => {
    const other = [
      'storage Other',
      'disk V2 { storage = Other  shared_volume = true  volume "C:\\ClusterStorage\\V2" }',
    ];
    const roles = [machine('M', 'N1', 60), machine('A', 'N2', 30, '', 'V2'), machine('B', 'N2', 30, '', 'V2')];
    const plan = planFor(pair(withCloud, '', '', ...other, ...roles), 'storage SAN');
    expect([plan.isBalanced, plan.displaced, namesOf(plan.stopped)]).toEqual([true, [], 'M']);
  });
});

describe('a guest cluster keeps running', () => {
  it('if it keeps quorum while two of its three members shut down', () => {
    const other = [
      'storage Other',
      'disk V2 { storage = Other  shared_volume = true  volume "C:\\ClusterStorage\\V2" }',
    ];
    const members = [machine('G1', 'N1', 4, '', 'V2'), machine('G2', 'N1', 4), machine('G3', 'N2', 4)];
    const guest = 'guest_cluster G { members = [G1, G2, G3]  group R { owner = G1  generic_service S } }';
    expect(namesOf(planFor(pair(withCloud, '', '', ...other, ...members, guest), 'storage SAN').stopped)).toBe('G2 G3');
  });

  it('with the vote of a member that is only cut off from clients', () => {
    const design = pair(
      withCloud,
      'adapter A { switch = SW1  networks = [LAN] }',
      'adapter A { switch = SW2  networks = [LAN] }',
      'switch SW1\nswitch SW2\nnetwork LAN\nnetwork Heartbeat { role = cluster }\nserver FS { switch = SW2 }',
      machine('G1', 'N1', 4),
      'virtual_machine G2 { host = N2  memory = 4GB }',
      'guest_cluster G { members = [G1, G2]  quorum { witness = "\\\\FS\\G" }  group R { generic_service S } }',
    );
    const plan = planFor(design, 'switch SW2');
    expect([namesOf(plan.stopped), actionsOf(plan, 'stop virtual_machine')]).toEqual(['G2', '']);
  });
});

describe('what cannot run', () => {
  it('stops before what it needs, domain controllers last, and starts in reverse', () => {
    const roles = [machine('DC', 'H1', 4), machine('DB', 'H1', 8), machine('Web', 'H2', 8, 'starts_after = [DB]')];
    const plan = planFor(rooms({ cluster: 'domain_controllers = [DC]', roles }), 'cluster');
    expect(actionsOf(plan, 'stop virtual_machine', 'online group')).toBe(
      'stop virtual_machine Web, stop virtual_machine DB, stop virtual_machine DC, online group DC, online group DB, online group Web',
    );
    expect([plan.isPossible, plan.breakdowns]).toEqual([true, []]);
  });

  it.each([
    ['a virtual machine that is not clustered', 'virtual_machine Local { host = H1  memory = 4GB }', 'Local'],
    [
      'a role with one possible owner',
      'group One { owner = H1  virtual_machine One { memory = 4GB  possible_owners = [H1] } }',
      'One',
    ],
    ['not a low priority, which moves live', machine('Low', 'H1', 4, 'priority = low'), ''],
  ])('without its node is %s', (_, role, stopped) => {
    const plan = planFor(rooms({ roles: [role] }), 'node H1');
    expect(plan.interrupted.map(({ service, why }) => `${service.name} ${why}`).join()).toBe(
      stopped && `${stopped} stopped`,
    );
  });

  it('makes the plan for a cluster impossible that needs its own domain controller to start', () => {
    const design = rooms({ version: '2008R2', cluster: 'domain_controllers = [DC]', roles: [machine('DC', 'H1', 4)] });
    expect(planFor(design, 'cluster').isPossible).toBe(false);
  });
});

it.each([
  ['site hall', 'site Hall'],
  ['SAN', 'storage SAN'],
  ['array  SAN in Annex', 'array SAN in Annex'],
  ['node "H1"', 'node H1'],
  ['Cluster', 'cluster'],
  ['switch H1', ''],
])('the element "%s" is %s', (text, found) => {
  const cluster = clusterOf(rooms({ storage: 'mirrored = [Hall, Annex]' }));
  expect(
    findWorkElements(cluster, text)
      .map((element) => element.text)
      .join(),
  ).toBe(found);
});
