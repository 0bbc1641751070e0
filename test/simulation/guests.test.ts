import { describe, expect, it } from 'vitest';
import { finalStateToJson } from '../../src/interchange/run-json';
import { problemsOfInput } from '../../src/run/input';
import type { Run } from '../../src/run/trace';
import { clusterOf } from '../support/design';
import { causesOfLike, eventsLike, expectEvents, expectInOrder } from '../support/events';
import { createTimeline } from '../support/timeline';
import { farmDesign, guestDesign, hostsOf } from './guests-support';
import { inputOf, runOf } from './support';

const three = guestDesign({ hosts: [1, 2, 3] });
const old = guestDesign({ version: '2008', hosts: [1, 2, 3] });

/** State and owner of the group App and of the guest cluster after the run. */
function endOf(design: string, lines: readonly string[], until_ms?: number): readonly unknown[] {
  const cluster = clusterOf(design);
  const { groups, guest_clusters } = finalStateToJson(cluster, runOf(cluster, lines, until_ms));
  return [groups['App']?.['state'], groups['App']?.['owner'], guest_clusters['FC']?.state];
}

function textsOf(run: Run): readonly string[] {
  return run.events.map(({ text }) => text);
}

describe('the effect of an action inside a guest cluster', () => {
  const cases: readonly (readonly [string, readonly string[], readonly unknown[], number?])[] = [
    ['a crash moves what the node had', ['0s crash virtual_machine A'], ['online', 'B', 'serving'], 10_000],
    ['a crash elsewhere moves nothing', ['0s crash virtual_machine B'], ['online', 'A', 'serving'], 10_000],
    ['a stop sends groups away in order', ['0s stop virtual_machine A'], ['online', 'B', 'serving'], 4000],
    ['a saved node is missed', ['0s save virtual_machine A'], ['online', 'B', 'serving'], 8000],
    [
      'a start brings a node back',
      ['0s stop virtual_machine A', '2m start virtual_machine A'],
      ['online', 'B', 'serving'],
    ],
    ['a group moves to a member', ['0s move group App to D'], ['online', 'D', 'serving']],
    ['a group moves to the best member', ['0s move group App'], ['online', 'B', 'serving']],
    ['a group goes offline', ['0s offline group App'], ['offline', 'A', 'running']],
    ['and online', ['0s offline group App', '1m online group App'], ['online', 'A', 'serving']],
    ['a resource goes offline', ['0s offline resource Svc'], ['offline', 'A', 'running']],
    ['and online', ['0s offline resource Svc', '1m online resource Svc'], ['online', 'A', 'serving']],
    ['a failed resource is restarted', ['0s fail resource Svc'], ['online', 'A', 'serving']],
    ['or moves on', ['0s fail resource Svc', '10s fail resource Svc'], ['online', 'B', 'serving']],
    ['one that fails for good ends failed', ['0s fail resource Svc permanently'], ['failed', 'D', 'running'], 120_000],
    [
      'repaired it comes back at its retry',
      ['0s fail resource Svc permanently', '5m repair resource Svc'],
      ['online', 'D', 'serving'],
      7_200_000,
    ],
    [
      'without a majority it stops',
      ['0s crash virtual_machine A', '0s crash virtual_machine B'],
      ['offline', 'A', 'stopped'],
      10_000,
    ],
    ['and forms again', ['0s crash virtual_machine A', '0s crash virtual_machine B'], ['online', 'A', 'serving']],
  ];

  it.each(cases.map(([says, lines, expected, until]) => ({ says, lines, expected, until })))('$says', (one) => {
    expect(endOf(three, one.lines, one.until)).toEqual(one.expected);
  });

  it('stops when a guest shuts down whose vote it needs', () => {
    const lines = ['0s stop virtual_machine A', '1m stop virtual_machine B'];
    expect(endOf(old, lines, 80_000)).toEqual(['offline', 'B', 'stopped']);
    expect(endOf(old, lines)).toEqual(['offline', 'B', 'stopped']);
    expect(textsOf(runOf(clusterOf(old), lines))).toContain('FC: B shuts down');
  });

  it('refuses a move to a node that is not a member', () => {
    const problems = problemsOfInput(clusterOf(three), inputOf(['0s move group App to HV-02', '0s move group A to B']));
    expect(problems.map(({ message }) => message)).toEqual([
      expect.stringContaining("member of FC called 'HV-02'"),
      expect.stringContaining("node 'B'"),
    ]);
  });

  it('refuses, as an event, a move to a member that is down', () => {
    const run = runOf(clusterOf(three), ['0s stop virtual_machine B', '2m move group App to B']);
    expectEvents(run.events.slice(-1), ['not_placed, group App, in FC: it is down']);
  });
});

const missed = 'removed, node A, in FC, rule beats-from-the-fault';

describe('a paused virtual machine', () => {
  const paused = 'state_changed, node A, in FC, to down';
  const rejoins = 'removed, node A, in FC, rule frozen-node';

  it('is removed after a long pause and rejoins', () => {
    const run = runOf(clusterOf(old), ['0s move group A to HV-02']);
    expectInOrder(run, [paused, missed, rejoins]);
  });

  it('does so because of what happened to the machine, not to a workload in it', () => {
    const design = guestDesign({ version: '2008', hosts: [1, 2, 3], machine: 'workload "Web" { }' });
    const run = runOf(clusterOf(design), ['0s fail workload Web', '1m move group A to HV-02']);
    expectEvents(causesOfLike(run, paused).slice(0, 1), ['saving, resource A, on HV-01']);
    expectEvents(causesOfLike(run, rejoins), ['resource A, to online, on HV-02']);
  });

  it('resumes if the other members have not declared it down', () => {
    const guest = 'same_subnet_delay = 2s  same_subnet_threshold = 120';
    const design = guestDesign({ version: '2008', hosts: [1, 2, 3], guest });
    const run = runOf(clusterOf(design), ['0s move group A to HV-02']);
    expectInOrder(run, ['resource Svc, in FC, from offline, to online, on A']);
    expectEvents(eventsLike(run, 'removed'), []);
  });

  it('is gone where its memory is lost before it is restored', () => {
    const lines = ['0s save virtual_machine A', '5s fail node HV-01', '1m start virtual_machine A'];
    expect(endOf(three, lines)).toEqual(['online', 'B', 'serving']);
  });
});

describe('guests whose hosts cannot communicate', () => {
  const hosts = guestDesign({ hosts: [1, 2, 3], nodes: 3 });

  it.each([
    ['isolated', ['0s isolate node HV-01'], 'FC: A cannot communicate with the other members: the host is isolated'],
    [
      'parted',
      ['0s partition [HV-01] from [HV-02, HV-03]'],
      'FC: A cannot communicate with B and D: their hosts are in different partitions',
    ],
  ])('are %s too: the majority keeps running', (_, lines, text) => {
    const run = runOf(clusterOf(hosts), lines, 20_000);
    expect(textsOf(run)).toContain(text);
    expect(endOf(hosts, lines, 20_000)).toEqual(['online', 'B', 'serving']);
  });

  it('miss heartbeats as soon as their host is isolated, not only when it stops them', () => {
    expectEvents(eventsLike(runOf(clusterOf(hosts), ['0s isolate node HV-01'], 20_000), missed), ['5s']);
  });

  it('communicate again when the hosts do', () => {
    const lines = ['0s partition [HV-01] from [HV-02, HV-03]', '2s heal partition'];
    const run = runOf(clusterOf(hosts), lines, 20_000);
    expectInOrder(run, ['2s, networks_changed, guest_cluster FC: communicate again']);
    expect(endOf(hosts, lines, 20_000)).toEqual(['online', 'A', 'serving']);
  });
});

describe('the disks of a guest cluster', () => {
  const disk = 'disk "Data" { storage = SAN  volume "X:" { } }\ndisk "GW" { storage = SAN }\n';
  const quorum = 'model = node_and_disk_majority  witness = GW';
  const design =
    disk +
    guestDesign({ hosts: [1, 2, 3, 1], quorum })
      .replace('generic_service', 'physical_disk Data\n    generic_service')
      .replace('online_time = 2s', 'depends_on = Data  online_time = 2s');

  it('belong to the node that owns their group', () => {
    const cluster = clusterOf(design);
    const { disks } = finalStateToJson(cluster, runOf(cluster, ['0s crash virtual_machine A'], 30_000));
    expect([disks['Data'], disks['GW']?.['state']]).toEqual([{ owner: 'B', state: 'online' }, 'online']);
  });

  it('fail and recover in the guest cluster', () => {
    expect(endOf(design, ['0s fail disk Data'], 60_000).at(2)).toBe('running');
    expect(endOf(design, ['0s fail disk Data', '1m repair disk Data'], 7_200_000).at(2)).toBe('serving');
  });

  it('report when they stop responding and respond again', () => {
    const { events } = runOf(clusterOf(design), ['0s fail disk GW', '1m repair disk GW'], 120_000);
    const ofDisks = events.filter(({ kind }) => kind === 'disk');
    expectEvents(ofDisks, ['disk GW, to failed', 'disk GW, from failed, to online']);
  });

  it('are not disks of the host cluster', () => {
    const cluster = clusterOf(design);
    const owners = runOf(cluster, ['0s fail node HV-01']).events.filter(
      ({ kind, subject, node }) =>
        kind === 'disk' && (subject.name === 'Data' || subject.name === 'GW') && node?.startsWith('HV'),
    );
    expect(owners).toEqual([]);
  });

  it('are out of reach on a storage that the guest cluster does not name', () => {
    const other = `storage "ISCSI" { kind = iscsi }\n${design}`;
    const named = other.replace('members = [A, B, D, E]', 'members = [A, B, D, E]  storage = [ISCSI]');
    const cluster = clusterOf(named);
    expect(finalStateToJson(cluster, runOf(cluster, [], 0)).guest_clusters['FC']?.state).toBe('running');
  });
});

describe('the final state of guest clusters', () => {
  it('includes the name of the cluster', () => {
    const cluster = clusterOf(three);
    const final = finalStateToJson(cluster, runOf(cluster, []));
    expect(final.groups['App']).toEqual({ state: 'online', owner: 'A', cluster: 'FC' });
    expect(final.resources['Svc']).toEqual({ state: 'online', cluster: 'FC' });
    expect(final.guest_clusters).toEqual({
      FC: {
        state: 'serving',
        quorum: { votes: 3, present: 3, needed: 2 },
        nodes: { A: { state: 'up' }, B: { state: 'up' }, D: { state: 'up' } },
      },
    });
    expect(final.quorum).toEqual({ votes: 4, present: 4, needed: 3 });
  });

  it('names the guest cluster of a node, whose name a host may share', () => {
    const design = three.replaceAll('HV-01', 'A').replace('owner = A', 'owner = "A"');
    const cluster = clusterOf(design);
    const run = runOf(cluster, ['0s crash virtual_machine A'], 6000);
    const { nodes, guest_clusters } = finalStateToJson(cluster, run);
    expect([nodes['A'], guest_clusters['FC']?.nodes['A']]).toEqual([{ state: 'up' }, { state: 'down' }]);
    const subjects = run.events.filter(({ kind }) => kind === 'node').map(({ subject }) => subject);
    expect(subjects).toEqual([{ kind: 'node', name: 'A', cluster: 'FC' }]);
  });

  it('can be reached by applying the changes of the events, and undone again', () => {
    const run = runOf(clusterOf(three), ['0s fail node HV-01']);
    const timeline = createTimeline(run);
    const read = (): unknown => timeline.state.get('node', 'A', 'state', 'FC');
    expect(read()).toBe('up');
    timeline.goTo(run.events.findIndex(({ subject }) => subject.cluster === 'FC') + 1);
    expect(read()).toBe('down');
    timeline.goTo(0);
    expect(read()).toBe('up');
  });

  it('has an outage where it does not serve', () => {
    const { outages } = runOf(clusterOf(three), ['0s crash virtual_machine A']);
    expect(outages.find(({ subject }) => subject.kind === 'guest_cluster')).toMatchObject({
      subject: { kind: 'guest_cluster', name: 'FC' },
      from_ms: 0,
      to_ms: 7000,
    });
  });

  it('begins stopped where its machines do not run', () => {
    const design = guestDesign({ hosts: [1, 2, 3], machine: 'state = off' });
    expect(endOf(design, [])).toEqual(['offline', 'A', 'stopped']);
    const lines = ['0s start virtual_machine A', '0s start virtual_machine B'];
    expect(endOf(design, lines).at(2)).toBe('serving');
  });

  it('takes its heartbeat from its own settings, else from its release, and never from the host cluster', () => {
    const detected = (design: string): number | undefined =>
      runOf(clusterOf(design), ['0s crash virtual_machine A']).events.find(
        ({ kind, subject }) => kind === 'membership' && subject.cluster === 'FC',
      )?.time_ms;
    const host = three.replace('version = "2012"', 'version = "2012"  same_subnet_threshold = 7');
    expect([
      detected(three),
      detected(three.replace('members', 'version = "2022"  members')),
      detected(host),
      detected(host.replace('members', 'same_subnet_threshold = 6  members')),
    ]).toEqual([5000, 20_000, 5000, 6000]);
  });
});

describe('an NLB cluster', () => {
  const web = farmDesign({ hosts: [1, 2, 3], minimum: 2 });
  const farmAfter = (design: string, lines: readonly string[], until?: number): unknown => {
    const cluster = clusterOf(design);
    return finalStateToJson(cluster, runOf(cluster, lines, until)).nlb_clusters['WEB'];
  };

  const cases: readonly (readonly [string, readonly string[], string, number, number?])[] = [
    ['nothing', [], 'serving', 3],
    ['one stopped', ['0s stop virtual_machine A'], 'serving', 2],
    ['two stopped', ['0s stop virtual_machine A', '0s stop virtual_machine B'], 'partial_online', 1],
    ['all saved', ['A', 'B', 'D'].map((name) => `0s save virtual_machine ${name}`), 'offline', 0],
    ['one crashed and booting', ['0s crash virtual_machine A'], 'serving', 2, 60_000],
    ['one crashed and back', ['0s crash virtual_machine A'], 'serving', 3],
    ['one drained', ['0s drain nlb_host A'], 'serving', 2],
    ['one drained and started', ['0s drain nlb_host A', '1m start nlb_host A'], 'serving', 3],
    ['one started during its drain', ['0s drain nlb_host A', '2s start nlb_host A'], 'serving', 3],
    [
      'one started while it is saved',
      ['0s drain nlb_host A', '1m save virtual_machine A', '5m start nlb_host A', '6m start virtual_machine A'],
      'serving',
      2,
    ],
    ['one drained, while it finishes', ['0s drain nlb_host A'], 'serving', 3, 4000],
    [
      'one drained and started again',
      ['0s drain nlb_host A', '1m stop virtual_machine A', '3m start virtual_machine A'],
      'serving',
      3,
    ],
    ['one moved live', ['0s move group A to HV-02'], 'serving', 3],
    ['one whose disk has failed', ['0s fail disk "A disk"'], 'serving', 2, 10_000],
  ];

  it.each(cases.map(([says, lines, state, hosts, until]) => ({ says, lines, state, hosts, until })))('$says', (one) => {
    const { state, hosts } = one;
    expect(farmAfter(web, one.lines, one.until)).toEqual({ state, hosts });
  });

  it('misses a dead host after 5 s and has converged 5 s later', () => {
    const events = runOf(clusterOf(web), ['0s crash virtual_machine A']).events.filter(
      ({ kind, subject }) => kind === 'membership' && subject.kind === 'nlb_cluster',
    );
    expectEvents(events.slice(0, 2), ['5s, converging, nlb_cluster WEB, on A', '10s, converged, hosts B D']);
  });

  it('does not notice a saved host that is back in time', () => {
    const design = farmDesign({ version: '2008', hosts: [1, 2, 3], minimum: 3, memory: '64MB' });
    const run = runOf(clusterOf(design), ['0s save virtual_machine A', '2s start virtual_machine A']);
    expect(run.events.filter(({ kind, subject }) => kind === 'membership' && subject.name === 'WEB')).toEqual([]);
    expect(run.outages.filter(({ subject }) => subject.kind === 'nlb_cluster').length).toBe(1);
  });

  it.each([
    [
      'a machine of no farm',
      hostsOf({ hosts: [1] }),
      ['0s drain nlb_host A'],
      'A is not a member of an NLB cluster, so it cannot be drained',
    ],
    [
      'a host that is down',
      web,
      ['0s stop virtual_machine A', '2m drain nlb_host A'],
      'A receives no requests of NLB cluster WEB, so it cannot be drained',
    ],
    ['a host that was drained', web, ['0s drain nlb_host A', '1m drain nlb_host A'], 'A receives no requests'],
  ])('does not drain %s', (_, design, lines, text) => {
    expectEvents(runOf(clusterOf(design), lines).events.slice(-1), [`refused: ${text}`]);
  });
});

describe('a workload that fails in a virtual machine', () => {
  const shop = (version: string, watched: boolean, more: string): string =>
    `${hostsOf({ version, hosts: [1], machine: `workload Shop { monitored = ${String(watched)} }` })}\n${more}`;
  const farm = 'nlb_cluster "WEB" { members = [A] }';
  const fc = 'guest_cluster "FC" { members = [A] }';
  const unnoticed =
    'Shop fails in A, which keeps running: the workload is not monitored, so the host cluster does not detect the failure';

  it.each([
    ['2022', false, '', unnoticed],
    ['2008', true, '', 'Shop fails in A; an alert is raised, but the cluster takes no action'],
    ['2012', true, '', 'Shop fails in A; the cluster monitors it and treats this as a failure of A'],
    [
      '2022',
      false,
      `${farm}\n${fc}`,
      `${unnoticed}; it is not a resource of guest cluster FC, which does not detect the failure either; NLB cluster WEB keeps sending it requests`,
    ],
  ])('%s, monitored %s %s', (version, watched, more, text) => {
    const run = runOf(clusterOf(shop(version, watched, more)), ['0s fail workload Shop']);
    const event = run.events.find(({ kind }) => kind === 'workload');
    expect(event?.text).toBe(text);
    expect(event?.details?.noticed).toBe(watched);
    expect(event?.details?.alert !== undefined).toBe(version === '2008');
  });

  it('leaves its host in the NLB cluster, which keeps sending it requests', () => {
    const cluster = clusterOf(shop('2022', false, farm));
    const run = runOf(cluster, ['0s fail workload Shop']);
    expect(finalStateToJson(cluster, run).nlb_clusters['WEB']).toEqual({ state: 'offline', hosts: 0 });
    expect(run.events.filter(({ kind }) => kind === 'membership')).toEqual([]);
    const repaired = runOf(cluster, ['0s fail workload Shop', '1m repair workload Shop']);
    expect(finalStateToJson(cluster, repaired).nlb_clusters['WEB']).toEqual({ state: 'serving', hosts: 1 });
  });

  it('cannot fail where it does not run', () => {
    const run = runOf(clusterOf(shop('2022', false, '')), ['0s stop virtual_machine A', '1m fail workload Shop']);
    expect(textsOf(run).at(-1)).toBe('Shop is not running, so it cannot fail');
  });
});

describe('a guest cluster with addresses on two networks', () => {
  const design = `cluster C { version = "2022"  quorum { witness = "\\\\FS\\Witness" } }
network LAN { subnet = "10.0.0.0/24" }
network DMZ { subnet = "10.0.9.0/24" }
node H1 { memory = 64GB }
node H2 { memory = 64GB }
group A { owner = H1  virtual_machine A { memory = 4GB } }
group B { owner = H2  virtual_machine B { memory = 4GB } }
guest_cluster FC {
  members = [A, B]
  group App { owner = A  ip_address Outer { address = "10.0.9.6" } }
  group Files { owner = A  ip_address Inner { address = "10.0.0.6" } }
}`;

  it.each([
    ['0s fail network DMZ', ['failed', 'online on A']],
    ['0s disconnect node H1 from network DMZ', ['online on B', 'online on A']],
    ['0s fail network DMZ; 1m repair network DMZ', ['online on B', 'online on A']],
  ])('%s', (actions, expected) => {
    const cluster = clusterOf(design);
    const { groups } = finalStateToJson(cluster, runOf(cluster, actions.split('; ')));
    const ends = [groups['App'], groups['Files']].map((group) =>
      group?.['state'] === 'online' ? `online on ${String(group['owner'])}` : group?.['state'],
    );
    expect(ends).toEqual(expected);
  });
});
