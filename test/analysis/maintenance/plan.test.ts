import { describe, expect, it } from 'vitest';
import type { Maintenance, MaintenanceStep } from '../../../src/analysis/maintenance/plan';
import { planMaintenance } from '../../../src/analysis/maintenance/planner';
import { describeRisk } from '../../../src/presentation/maintenance/sentences';
import { runToEnd } from '../../../src/util/slices';
import { headOf, machineGroup, nodeName } from '../../simulation/support';
import { clusterOf } from '../../support/design';
import { smallDesign, splitMemory } from '../small-design';

const update_ms = 1_200_000;

interface Plan {
  readonly hosts?: number;
  readonly version?: string;
  /** Memory of each virtual machine, and additional lines for its group. The first one is on the first host. */
  readonly machines: readonly (readonly [memory: string, group?: string])[];
  readonly order?: readonly string[];
}

function planned({ hosts = 3, version = '2022', machines, order }: Plan): Maintenance {
  const groups = machines.map(([memory, group = ''], index) =>
    machineGroup({ name: `VM${String(index + 1)}`, group: `owner = ${nodeName(index + 1)}  ${group}`, memory }),
  );
  const cluster = clusterOf([headOf({ nodes: hosts, version }), ...groups].join('\n'));
  return runToEnd(planMaintenance(cluster, { order, update_ms }));
}

/** Formats the steps: `HV-01: VM1 live`, then what no other host can run, and `!` if there is no reserve. */
function shortly({ steps }: Maintenance): readonly string[] {
  return steps.map(({ host, moves, stuck, risk }) => {
    const moved = moves.map(({ machine, mode }) => `${machine} ${mode}`);
    return `${host}: ${[...moved, ...stuck.map((name) => `${name} stuck`)].join(', ')}${risk ? ' !' : ''}`;
  });
}

describe('planMaintenance', () => {
  it('names a virtual machine that starts on a host during its drain, and then cannot leave', () => {
    const groups = [
      ['A', 1, '20GB'],
      ['B', 1, '20GB'],
      ['C', 2, '6GB'],
    ] as const;
    const design = groups.map(([name, host, memory]) =>
      machineGroup({ name, group: `owner = ${nodeName(host)}`, memory }),
    );
    const cluster = clusterOf([headOf({ nodes: 2, version: '2022' }), ...design].join('\n'));
    const { steps, interrupted } = runToEnd(planMaintenance(cluster, { order: ['HV-02'], update_ms }));
    expect(steps[0]?.stuck).toContain('B');
    expect(interrupted.filter(({ service }) => service.name === 'B').map(({ why }) => why)).toEqual(['stuck']);
  });

  it.each<readonly [string, Plan, readonly string[], readonly string[]]>([
    [
      'moves virtual machines live',
      { machines: [['4GB'], ['4GB']] },
      ['HV-01: VM1 live', 'HV-02: VM2 live', 'HV-03: '],
      [],
    ],
    [
      'saves those of low priority',
      { machines: [['4GB', 'priority = low']] },
      ['HV-01: VM1 saved', 'HV-02: ', 'HV-03: '],
      ['VM1 saved'],
    ],
    [
      'begins with the hosts that have the fewest groups of high priority',
      { machines: [['4GB', 'priority = high'], ['4GB']] },
      ['HV-02: VM2 live', 'HV-03: ', 'HV-01: VM1 live'],
      [],
    ],
    ['keeps to a given order', { machines: [['4GB']], order: ['hv-03', 'HV-01'] }, ['HV-03: ', 'HV-01: VM1 live'], []],
    [
      'names what has no other host',
      { hosts: 2, machines: [['20GB'], ['20GB']] },
      ['HV-01: VM1 stuck !', 'HV-02: VM2 stuck !'],
      ['VM1 stuck', 'VM2 stuck'],
    ],
    [
      // Without dynamic quorum, two of three nodes are not enough.
      'stops the cluster service on releases that cannot drain, and nothing returns by itself',
      { version: '2008', machines: [['4GB']] },
      ['HV-01: VM1 saved !', 'HV-02: VM1 saved !', 'HV-03: VM1 saved !'],
      ['VM1 saved'],
    ],
  ])('%s', (_, plan, steps, interrupted) => {
    const found = planned(plan);
    expect(shortly(found)).toEqual(steps);
    expect(found.interrupted.map(({ service, why }) => `${service.name} ${why}`)).toEqual(interrupted);
  });

  it('handles one host after the other, and moves its groups back', () => {
    const { steps, actions } = planned({ machines: [['4GB'], ['4GB']] });
    for (const [index, { from_ms, drained_ms, resumed_ms, to_ms }] of steps.entries()) {
      expect([from_ms, drained_ms, resumed_ms, to_ms]).toEqual(
        [from_ms, drained_ms, resumed_ms, to_ms].toSorted((a, b) => a - b),
      );
      expect(resumed_ms - drained_ms).toBe(update_ms);
      expect(from_ms).toBeGreaterThanOrEqual(steps[index - 1]?.to_ms ?? 0);
    }
    expect(actions.map(({ text }) => text).slice(0, 4)).toEqual([
      'drain node HV-01',
      'shutdown node HV-01',
      'start node HV-01',
      'resume node HV-01 failback',
    ]);
  });

  it('does not wait for groups that cannot run on another host, nor count the start of the host twice', () => {
    const node = (name: string, generation: string): string =>
      `node ${name} { memory = 32GB  boot_time = 5m  processor_generation = "${generation}" }`;
    const cluster = clusterOf(
      [
        'cluster C { version = "2022"  quorum { witness = "\\\\DC\\Witness" } }\nstorage SAN',
        node('A', 'Old'),
        node('B', 'New'),
        machineGroup({ name: 'V', group: 'owner = A  priority = low' }),
      ].join('\n'),
    );
    const [first] = runToEnd(planMaintenance(cluster, { order: ['A'], update_ms })).steps;
    expect(first?.stuck).toEqual(['V']);
    expect(first?.to_ms).toBeLessThan(2 * update_ms);
  });

  it('stops groups before the drain if saved virtual machines would preempt them, and starts them again', () => {
    const cluster = clusterOf(
      [
        headOf({ nodes: 2, version: '2019' }),
        machineGroup({ name: 'High', group: 'owner = HV-01  priority = high', memory: '20GB' }),
        machineGroup({ name: 'Bound', group: 'owner = HV-01', machine: 'possible_owners = [HV-01]' }),
        machineGroup({ name: 'Other', group: 'owner = HV-02', memory: '20GB' }),
      ].join('\n'),
    );
    const plan = runToEnd(planMaintenance(cluster, { order: ['HV-01'], update_ms }));
    expect(plan.steps).toMatchObject([
      { stoppedFirst: [{ name: 'Other' }], moves: [{ machine: 'High', to: 'HV-02', mode: 'live' }], stuck: ['Bound'] },
    ]);
    expect(plan.actions.map(({ text }) => text)).toEqual([
      'stop virtual_machine Other',
      'offline group Other',
      'drain node HV-01',
      'shutdown node HV-01',
      'start node HV-01',
      'resume node HV-01 failback',
      'online group Other',
    ]);
    expect(plan.interrupted.map(({ service, why }) => `${service.name} ${why}`)).toEqual([
      'Bound stuck',
      'Other preempted',
    ]);
    expect(plan.displaced).toEqual([]);
  });

  it('names the shortage for which it stops a role', () => {
    const cluster = clusterOf(smallDesign(2, ['40@H1', '40@H2']).replace('owner = H1', 'owner = H1  priority = high'));
    const plan = runToEnd(planMaintenance(cluster, { order: ['H1'], update_ms }));
    expect(plan.steps).toMatchObject([{ stoppedFirst: [{ name: 'V2' }], shortage: { groups: ['V1'] } }]);
  });

  it('gives each reason for which a virtual machine is interrupted, with its time', () => {
    const cluster = clusterOf(
      [
        'cluster C { version = "2022"  quorum { witness = "\\\\DC\\Witness" } }',
        'node A { memory = 48GB }\nnode B { memory = 32GB }\nnode C { memory = 32GB }',
        'group High { owner = A  virtual_machine High { memory = 24GB } }',
        'group Low { owner = B  priority = low  virtual_machine Low { memory = 16GB } }',
        'group Other { owner = C  virtual_machine Other { memory = 20GB } }',
      ].join('\n'),
    );
    const { steps, interrupted } = runToEnd(planMaintenance(cluster, { order: ['A', 'B'], update_ms }));
    expect(steps.map(({ preempted, stoppedFirst }) => [...preempted, ...stoppedFirst].map(({ name }) => name))).toEqual(
      [['Low'], []],
    );
    expect(interrupted.map(({ service, why }) => `${service.name} ${why}`)).toEqual(['Low preempted', 'Low saved']);
    expect(interrupted.every(({ ms }) => ms > 0)).toBe(true);
  });

  it.each([
    ['2008', [{ group: 'VM1', host: 'HV-02' }]],
    ['2022', []],
  ])('lists the groups that are on another host afterwards: %s', (version, displaced) => {
    expect(planned({ version, machines: [['4GB']], order: ['HV-01'] }).displaced).toEqual(displaced);
  });

  it('waits until a host has started, although the updates take less time', () => {
    const cluster = clusterOf(
      [
        'cluster C { version = "2022"  quorum { witness = "\\\\DC\\Witness" } }',
        'node A { memory = 32GB  boot_time = 10m }',
        'node B { memory = 32GB  boot_time = 10m }',
        'group VM { owner = A  virtual_machine VM { memory = 4GB } }',
      ].join('\n'),
    );
    const { steps, interrupted } = runToEnd(planMaintenance(cluster, { order: undefined, update_ms: 60_000 }));
    expect(steps.map(({ drained_ms, resumed_ms }) => resumed_ms - drained_ms >= 600_000)).toEqual([true, true]);
    expect(steps.map(({ stuck }) => stuck)).toEqual([[], []]);
    expect(interrupted).toEqual([]);
  });

  it('waits until storage pools are repaired before it takes the next host down', () => {
    const cluster = clusterOf(
      [
        'cluster "C" { version = "2022"  quorum { witness = "\\\\FILES\\Witness" } }',
        'node "A" { memory = 32GB }',
        'node "B" { memory = 32GB }',
        'storage "Pool" { kind = storage_spaces_direct  repair_time = 45m }',
        'disk "V" { storage = Pool  shared_volume = true  volume "C:\\ClusterStorage\\V" { } }',
        'group "VM" { owner = A  virtual_machine "VM" { memory = 4GB  vhd "C:\\ClusterStorage\\V\\vm.vhdx" } }',
      ].join('\n'),
    );
    const { steps, interrupted } = runToEnd(planMaintenance(cluster, { order: undefined, update_ms }));
    expect(steps.map(({ resumed_ms, to_ms }) => (to_ms - resumed_ms) / 60_000)).toEqual([45, 45]);
    expect(steps.map(({ risk, to_ms }) => risk?.until_ms === to_ms)).toEqual([true, true]);
    expect(interrupted).toEqual([]);
  });

  it.each<readonly [string, string, readonly string[]]>([
    [
      'storage that needs both hosts, until it is repaired',
      `storage Pool { kind = storage_spaces_direct  repair_time = 45m }
disk V { storage = Pool  shared_volume = true  resiliency = two_way_mirror  volume "C:\\ClusterStorage\\V" }
group VM { owner = HV-01  virtual_machine VM { memory = 4GB  vhd "C:\\ClusterStorage\\V\\vm.vhdx" } }`,
      ['off: HV-02, virtual_machine disk', 'repair: HV-02, virtual_machine disk', 'until to_ms'],
    ],
    [
      'memory, which is there again during the storage repair',
      `storage Pool { kind = storage_spaces_direct  repair_time = 45m }
${[1, 2, 3].map((index) => `group G${String(index)} { owner = HV-0${String(index)}  virtual_machine V${String(index)} { memory = 15GB } }`).join('\n')}
${[1, 2].map((index) => `group S${String(index)} { owner = HV-0${String(index)}  virtual_machine T${String(index)} { memory = 9GB } }`).join('\n')}`,
      ['off: HV-02, virtual_machine memory', 'until resumed_ms'],
    ],
    [
      'the last host of a file server',
      `storage SAN
disk D { storage = SAN  volume "D:" }
group FS { owner = HV-01  physical_disk D { possible_owners = [HV-01, HV-02] }  file_server Files { depends_on = D } }`,
      ['off: HV-02, group not_possible_owner', 'until resumed_ms'],
    ],
  ])('warns of a second failure that is not survived: %s', (_, text, expected) => {
    const cluster = clusterOf(
      [headOf({ nodes: 4, version: '2022', cluster: 'auto_balancer_mode = off' }), text].join('\n'),
    );
    const [step] = runToEnd(planMaintenance(cluster, { order: ['HV-01'], update_ms })).steps;
    const say = (when: string, risk: MaintenanceStep['risk']): readonly string[] =>
      risk ? [`${when}: ${risk.host}, ${risk.lost.map(({ service, why }) => `${service.kind} ${why}`).join()}`] : [];
    const until = (['resumed_ms', 'to_ms'] as const).find((time) => step?.[time] === step?.risk?.until_ms);
    expect([...say('off', step?.risk), ...say('repair', step?.repairRisk), `until ${until ?? ''}`]).toEqual(expected);
  });

  it('warns of the second host whose failure is worst, and names the others', () => {
    const machines = ['HV-02 20GB', 'HV-03 14GB', 'HV-03 14GB'].map((one, index) => {
      const [owner = '', memory = ''] = one.split(' ');
      return machineGroup({ name: `VM${String(index + 1)}`, group: `owner = ${owner}`, memory });
    });
    const cluster = clusterOf([headOf({ nodes: 3, version: '2022' }), ...machines].join('\n'));
    const [step] = runToEnd(planMaintenance(cluster, { order: ['HV-01'], update_ms })).steps;
    expect(step?.risk && describeRisk(step.risk)).toBe(
      'If HV-03 fails meanwhile, 2 VMs stay down: no node has enough free memory (VM2 needs 14.1 GB, and at most 9.9 GB is free); HV-02 must not fail either',
    );
  });

  it.each([
    ['20GB', '1 more VM stays down'],
    ['4GB', '2 VMs stay down: no node is left'],
  ])('counts a second failure on top of what is off anyway: two VMs of %s', (memory, expected) => {
    const machines = ['HV-01', 'HV-02'].map((owner) =>
      machineGroup({ name: `VM-${owner}`, group: `owner = ${owner}`, memory }),
    );
    const cluster = clusterOf([headOf({ nodes: 2, version: '2022' }), ...machines].join('\n'));
    const [step] = runToEnd(planMaintenance(cluster, { order: ['HV-01'], update_ms })).steps;
    expect(step?.risk && describeRisk(step.risk)).toContain(`If HV-02 fails meanwhile, ${expected}`);
  });

  it('does not overlook the last host of a file server where most pairs of hosts need no simulation', () => {
    const text = `storage SAN
disk D { storage = SAN  volume "D:" }
group FS { owner = HV-01  physical_disk D { possible_owners = [HV-01, HV-02] }  file_server Files { depends_on = D } }`;
    const cluster = clusterOf([headOf({ nodes: 6, version: '2022' }), text].join('\n'));
    const [step] = runToEnd(planMaintenance(cluster, { order: ['HV-01'], update_ms })).steps;
    expect(step?.risk).toMatchObject({ host: 'HV-02', down: [{ machine: undefined }] });
  });

  it('counts virtual machines that are not clustered', () => {
    const local = 'virtual_machine "Print" { host = HV-01  memory = 4GB  state = running }';
    const cluster = clusterOf([headOf({ nodes: 3, version: '2022' }), local].join('\n'));
    const { steps, interrupted } = runToEnd(planMaintenance(cluster, { order: undefined, update_ms }));
    expect(steps.map(({ stuck }) => stuck)).toEqual([['Print'], [], []]);
    expect(interrupted.map(({ service, why }) => `${service.name} ${why}`)).toEqual(['Print stuck']);
  });

  const pool = `storage S { kind = storage_spaces_direct }
disk V { storage = S  shared_volume = true  volume "C:\\ClusterStorage\\V" }
group VM { owner = H1  virtual_machine VM { memory = 8GB  vhd "C:\\ClusterStorage\\V\\vm.vhdx" } }`;
  const role = (owners: string): string =>
    `group FS { owner = H1  file_server Files { possible_owners = [${owners}] } }`;
  const low = smallDesign(3, ['8@H1', '8@H2']).replace('owner = H1', 'owner = H1  priority = low');
  const apart = smallDesign(2, ['8@H1', '16@H1', '12@H2'])
    .replaceAll('owner =', 'anti_affinity_class_names = ["A"]  owner =')
    .replace('quorum', 'cluster_enforced_anti_affinity = true  quorum');

  it.each<readonly [string, string, boolean, readonly string[]]>([
    ['a role moves offline', smallDesign(2, [], role('H1, H2')), true, ['FS moved']],
    ['a role has no other node', smallDesign(2, [], role('H1')), false, ['FS stuck']],
    [
      'an NLB cluster loses a host',
      `${low}\nnlb_cluster N { members = [V1, V2]  minimum = 2 }`,
      true,
      ['V1 saved', 'N member'],
    ],
    [
      'a pool that lacks a node refuses the drains',
      smallDesign(2, [], `node H3 { memory = 64GB  state = down }\n${pool}`),
      false,
      [],
    ],
    [
      'the cluster loses quorum',
      smallDesign(2, ['8@H1']).replace(/quorum \{.*?\}/, 'dynamic_quorum = false'),
      false,
      ['V1 quorum'],
    ],
    [
      'a Cluster Shared Volume loses its only path',
      smallDesign(3, [], pool.replace('kind = storage_spaces_direct', 'nodes = [H1]')),
      false,
      ['VM storage'],
    ],
    ['one does not come back', apart, false, ['V1 stuck, stays down: affinity', 'V2 stuck', 'V3 stuck']],
    [
      'the load balancer takes the memory for a later drain',
      smallDesign(4, ['40@H1', '16@H1', '16@H2', '8@H3', '48@H4', '4@H4']),
      false,
      ['V5 stuck'],
    ],
  ])('says whether it is possible, and why services are interrupted: %s', (_, text, isPossible, reasons) => {
    const plan = runToEnd(planMaintenance(clusterOf(text), { order: undefined, update_ms }));
    const found = plan.interrupted.map(
      ({ service, why, staysDown }) => `${service.name} ${why}${staysDown ? `, stays down: ${staysDown}` : ''}`,
    );
    expect([plan.isPossible, found]).toEqual([isPossible, reasons]);
  });

  const split = smallDesign(3, splitMemory);
  const withSetting = (text: string, machine: string, setting: string): string =>
    text.replace(`virtual_machine ${machine} {`, `virtual_machine ${machine} { ${setting} `);

  it.each<readonly [string, string, readonly string[], readonly string[]]>([
    ['nothing if the drain finds memory', smallDesign(3, ['20@H1', '20@H2', '20@H3']), [], []],
    ['another one away from the target', split, ['V2 H3', 'V1 H2'], []],
    [
      'the same instead of stopping one of lower priority',
      split.replace('owner = H1', 'owner = H1  priority = high'),
      ['V2 H3', 'V1 H2'],
      [],
    ],
    [
      'the largest before those that would take its memory',
      smallDesign(3, ['10@H1', '36@H1', '20@H2', '44@H3']).replace('owner = H1', 'owner = H1  priority = high'),
      ['V2 H2'],
      [],
    ],
    ['none that may not run elsewhere', withSetting(split, 'V2', 'possible_owners = [H2]'), ['V3 H3', 'V1 H2'], []],
    [
      'none to a node with a role of its anti-affinity class',
      split.replaceAll(/group V[24] \{/g, '$& anti_affinity_class_names = ["A"] '),
      ['V3 H3', 'V1 H2'],
      [],
    ],
    [
      'what helps, although another one stays',
      withSetting(smallDesign(3, [...splitMemory, '4@H1']), 'V5', 'possible_owners = [H1]'),
      ['V2 H3', 'V1 H2'],
      ['V5'],
    ],
    ['nothing if no move helps', smallDesign(3, ['40@H1', '36@H2', '36@H3']), [], ['V1']],
    [
      'nothing if the simulation refuses the move',
      split
        .replace('H3 { memory', 'H3 { processor_generation = "New"  memory')
        .replaceAll(/(H[12]) \{ memory/g, '$1 { processor_generation = "Old"  memory'),
      [],
      ['V1'],
    ],
  ])('moves live before a drain: %s', (_, text, moves, interrupted) => {
    const plan = runToEnd(planMaintenance(clusterOf(text), { order: ['H1'], update_ms: 600_000, moveFirst: true }));
    expect(plan.steps[0]?.memoryMoves.map(({ group, to }) => `${group.name} ${to.name}`)).toEqual(moves);
    expect(plan.interrupted.map(({ service }) => service.name)).toEqual(interrupted);
    expect([plan.isPossible, plan.displaced]).toEqual([interrupted.length === 0, []]);
  });

  it('finds the risk for a virtual machine whose clients have yet to reconnect', () => {
    const text = `
      cluster C { version = "2022"  quorum { witness = "\\\\FILES\\Witness" } }
      site East { }
      site West { }
      network EastLAN { subnet = "10.1.0.0/24"  site = East }
      network WestLAN { subnet = "10.2.0.0/24"  site = West }
      node H1 { memory = 32GB  site = East }
      node H2 { memory = 32GB  site = West }
      storage SAN { }
      disk CSV { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" }
      group V1 {
        owner = H1
        virtual_machine V1 { memory = 2GB  reconnect_time = 80m  vhd "C:\\ClusterStorage\\Volume1\\V1.vhd" }
      }`;
    const { steps, interrupted } = runToEnd(planMaintenance(clusterOf(text), { order: ['H1'], update_ms }));
    expect([interrupted[0]?.why, steps[0]?.risk?.host]).toEqual(['reconnect', 'H2']);
  });

  it('sees that the load balancer takes the reserve while a host is off', () => {
    const text = smallDesign(4, ['49@H2', '13@H1', '40@H1']);
    const risks = [10, 45].map((minutes) => {
      const request = { order: ['H4'], update_ms: minutes * 60_000 };
      const { steps, otherStart } = runToEnd(planMaintenance(clusterOf(text), request));
      return { host: steps[0]?.risk?.host, inOtherStart: otherStart?.hostsWithoutReserve };
    });
    // The short update ends before the load balancer first runs, so only the later start shows its risk.
    expect(risks).toEqual([
      { host: 'H2', inOtherStart: ['H4'] },
      { host: 'H2', inOtherStart: [] },
    ]);
  });

  it.each([
    [47, false],
    [48, true],
  ])(
    'finds the risks late in a long plan: %i virtual machines on each of 4 nodes',
    { tags: 'slow' },
    (count, isRisky) => {
      // Two nodes hold 190 of them.
      const machines = Array.from({ length: 4 * count }, (_, index) => `4@H${(index % 4) + 1}`);
      const cluster = clusterOf(smallDesign(4, machines).replaceAll('64GB', '388GB'));
      const order = Array.from({ length: 12 }, (_, index) => `H${(index % 4) + 1}`);
      const { steps } = runToEnd(planMaintenance(cluster, { order, update_ms }));
      expect(steps.map(({ risk }) => risk?.lost[0]?.why)).toEqual(order.map(() => (isRisky ? 'memory' : undefined)));
    },
  );
});
