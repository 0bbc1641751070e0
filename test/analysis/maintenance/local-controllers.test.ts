import { expect, it } from 'vitest';
import { describeObstacles, groupInterruptions } from '../../../src/presentation/maintenance/sentences';
import { maintenanceScript } from '../../../src/presentation/maintenance/script';
import { clusterOf } from '../../support/design';
import { maintenanceOf } from '../../support/questions';

it.each([
  ['host = B', '', true],
  ['host = B', 'application Directory { needs = DC1 or DC2 }', true],
  ['host = B', 'application Licenses { needs = DC2 }', false],
  ['host = B', 'virtual_machine Print { host = A  memory = 4GB }', false],
  ['host = B  workload Files', '', false],
  ['host = B  state = off', '', false],
  ['host = A', '', false],
])(
  'a plan with a second local domain controller that has %j, and with %j, is possible: %s',
  (second, more, isPossible) => {
    const cluster = clusterOf(`cluster C { version = "2022"  domain_controllers = [DC1, DC2] }
    defaults { node { memory = 64GB } }
    node A  node B  node D
    virtual_machine DC1 { memory = 4GB  host = A }
    virtual_machine DC2 { memory = 4GB  ${second} }
    ${more}`);
    const { plan } = maintenanceOf(cluster);
    expect(plan.isPossible).toBe(isPossible);
    expect(describeObstacles(plan).length === 0).toBe(isPossible);
  },
);

const withGuests = (
  server: string,
  priority: string,
): string => String.raw`cluster C { version = "2022"  domain_controllers = [DC1, DC2] }
  defaults { node { memory = 64GB }  virtual_machine { memory = 8GB } }
  node A  node B  node D
  virtual_machine DC1 { host = A }
  virtual_machine DC2 { host = D }
  group S1 { owner = A  ${priority}  virtual_machine S1 }
  group S2 { owner = B  ${priority}  virtual_machine S2 }
  guest_cluster G { members = [S1, S2]  quorum { witness = "\\${server}\G" }  group R { generic_service Orders } }`;

it.each([
  ['DC1', 'low', ['A beforeFailback']],
  ['DC1', 'medium', ['A after']],
  ['DC2', 'low', ['D after']],
  ['FILES', 'low', []],
])('a plan with a guest witness on %s and members of %s priority waits for it: %j', (server, priority, expected) => {
  const { plan } = maintenanceOf(clusterOf(withGuests(server, `priority = ${priority}`)));
  const waits = plan.steps.flatMap(({ host, guestSteps }) =>
    Object.entries(guestSteps)
      .filter(([, steps]) => steps.some(({ action }) => action === 'wait_for_witness'))
      .map(([when]) => `${host} ${when}`),
  );
  expect(plan.isPossible).toBe(true);
  expect(waits).toEqual(expected);
});

it.each([
  ['2008', ''],
  ['2022', 'priority = low'],
])('the checklist of %s asks for what its plan relies on in guests', (version, priority) => {
  const cluster = clusterOf(withGuests('DC2', priority).replace('2022', version));
  const checklist = maintenanceScript(cluster, maintenanceOf(cluster).plan);
  expect(checklist).toContain('Check that the domain controller DC2 serves.');
  expect(checklist).toContain('Wait until the witness of G is online.');
  expect(checklist).toContain('Wait until all members and the witness of G are up');
});

it('the checklist waits for a guest witness before the failback interrupts a member', () => {
  const cluster = clusterOf(withGuests('DC1', 'priority = low'));
  const checklist = maintenanceScript(cluster, maintenanceOf(cluster).plan);
  expect(checklist).toMatch(/witness of G is online.*\s+.*Resume A.*\s+.*Resume-ClusterNode -Name 'A'/);
});

const pinned = 'group P { owner = A  virtual_machine P { possible_owners = [A] } }';

it.each([
  ['nothing else', '', 797, []],
  ['a role that needs the node', pinned, 0, ['wait_for_witness', 'move_member']],
  [
    'a storage repair',
    'storage Pool { kind = storage_spaces_direct  repair_time = 2h }  disk V { storage = Pool  shared_volume = true }',
    797,
    [],
  ],
  [
    'a role of another guest cluster that is off',
    `virtual_machine T1 { host = A }  group T2 { owner = B  virtual_machine T2 }
    guest_cluster H { members = [T1, T2]  group Q { generic_service Z { possible_owners = [T1] } } }`,
    797,
    [],
  ],
])('a member returns after its witness, beside %s', (_, more, paused_s, after) => {
  const { plan } = maintenanceOf(clusterOf(`${withGuests('DC1', 'priority = low').replace('2022', '2019')}\n${more}`));
  const step = plan.steps.find(({ host }) => host === 'A');
  expect(step && (step.resumed_ms - step.booted_ms) / 1000).toBe(paused_s);
  expect(step?.guestSteps.after.map(({ action }) => action)).toEqual(after);
  expect(plan.interrupted.filter(({ service }) => service.name === 'G')).toMatchObject([{ why: 'moved', ms: 8000 }]);
});

it('starts a role that it has stopped for memory, although a failback has to wait for a witness', () => {
  const cluster = clusterOf(String.raw`cluster C { version = "2019"  quorum { witness = "//NAS/W" } }
    defaults { node { memory = 64GB  memory_reserve = 4GB }  virtual_machine { memory = 4GB } }
    node A  node B
    virtual_machine FS { host = A }
    group ERP { owner = A  priority = high  virtual_machine ERP { memory = 32GB } }
    group X { owner = B  virtual_machine X { memory = 32GB  possible_owners = [B] } }
    group S1 { owner = A  priority = low  virtual_machine S1 }
    group S2 { owner = B  priority = low  virtual_machine S2 }
    guest_cluster G { members = [S1, S2]  quorum { witness = "\\FS\G" }  group R { generic_service Orders } }`);
  const { plan } = maintenanceOf(cluster);
  expect(plan.steps.find(({ host }) => host === 'A')).toMatchObject({
    stoppedFirst: [{ name: 'X' }],
    noFailback: 'guest_witness',
  });
  expect(plan.interrupted.filter(({ staysDown }) => staysDown)).toEqual([]);
});

it.each([
  ['', 'Wait until the witness of G is online.', "Resume-ClusterNode -Name 'A' -Failback Immediate"],
  [pinned, 'Resume A. The roles stay where they are', "Resume-ClusterNode -Name 'A' -Failback NoFailback"],
])('the checklist says how to resume a node beside %j', (more, line, command) => {
  const cluster = clusterOf(`${withGuests('DC1', 'priority = low')}\n${more}`);
  const { plan } = maintenanceOf(cluster);
  expect(maintenanceScript(cluster, plan)).toContain(line);
  expect(maintenanceScript(cluster, plan)).toContain(command);
});

it('says that a guest cluster loses quorum if a member moves together with its witness', () => {
  const server = 'group FS { owner = A  priority = low  virtual_machine FS }';
  const cluster = clusterOf([withGuests('FS', 'priority = low'), server, pinned].join('\n'));
  const { plan } = maintenanceOf(cluster);
  expect(describeObstacles(plan)).toContain('G loses quorum');
  expect(groupInterruptions(cluster, plan).at(-1)).toMatchObject({
    explanation:
      'A guest cluster loses quorum if too many members are interrupted together, or a member and its witness.',
    interruptions: [{ service: { name: 'G' }, why: 'member' }],
  });
});

it('says that only some nodes do not work for a controller without a host', () => {
  const { questions } = maintenanceOf(clusterOf(withGuests('FILES', 'priority = low').replace('{ host = D }', '')));
  expect(JSON.stringify(questions)).toContain('On at least one of them');
});

it('starts a stopped role where there is memory, if no failback frees its own node', () => {
  const cluster = clusterOf(`cluster C { version = "2022"  quorum { witness = "//NAS/W" } }
    defaults { node { memory = 64GB  memory_reserve = 4GB }  virtual_machine { memory = 8GB } }
    node A  node B
    group FS { owner = A  virtual_machine FS { memory = 40GB } }
    group ERP { owner = B  priority = high  virtual_machine ERP { memory = 30GB } }
    group S1 { owner = A  priority = low  virtual_machine S1 }
    group S2 { owner = B  priority = low  virtual_machine S2 }
    guest_cluster G { members = [S1, S2]  quorum { witness = "\\\\FS\\G" }  group R { generic_service Orders } }`);
  const { plan } = maintenanceOf(cluster);
  expect(plan.steps.at(-1)).toMatchObject({ stoppedFirst: [{ name: 'FS' }], noFailback: 'guest_witness' });
  expect(plan.interrupted.filter(({ staysDown }) => staysDown)).toEqual([]);
});
