import { describe, expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import { eventsLike, expectEvents } from '../support/events';
import { checkExample, none, type Example } from './membership-support';
import { atOnce, headOf, machineGroup, runOf } from './support';

function onVolume(nodes: string, version = '2022'): string {
  return [
    headOf({ version, nodes: 3, quorum: none }),
    `storage "T" { nodes = [${nodes}] }`,
    'disk "CSV" { storage = T  shared_volume = true  volume "C:\\ClusterStorage\\V1" { } }',
    'group "V" { owner = HV-02  virtual_machine "V" { memory = 1GB  vhd "C:\\ClusterStorage\\V1\\V.vhd" } }',
  ].join('\n');
}

function withFile(path: string): string {
  const group = `group "V" { owner = HV-01  virtual_machine "V" { memory = 1GB  vhd ${path} } }`;
  return [headOf({ version: '2022', nodes: 2 }), group].join('\n');
}

const local = [
  headOf({ version: '2022', nodes: 1, quorum: none }),
  'disk "L" { storage = SAN  volume "L:" { } }',
  'virtual_machine "V" { host = HV-01  memory = 1GB  vhd "L:\\V.vhd" }',
].join('\n');

/** A machine X outside any group on HV-01, with its file on a Cluster Shared Volume, and Y on the disk of a group. */
const outside = [
  headOf({ version: '2022', nodes: 3, quorum: none }),
  'disk "CSV" { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V1" { } }',
  'disk "L" { storage = SAN  volume "L:" { } }',
  'group "G" { owner = HV-01  physical_disk L }',
  'virtual_machine "X" { host = HV-01  memory = 1GB  vhd "C:\\ClusterStorage\\V1\\X.vhd" }',
  'virtual_machine "Y" { host = HV-01  memory = 1GB  vhd "L:\\Y.vhd" }',
].join('\n');

const mounted = [
  headOf({ version: '2022', nodes: 2, cluster: atOnce }),
  'disk "L" { storage = SAN  volume "L:" { } }',
  'disk "M" { storage = SAN  volume "L:\\mnt" { } }',
  'group "V" { owner = HV-01',
  '  physical_disk M',
  '  physical_disk L { online_time = 1m }',
  '  virtual_machine "V" { memory = 1GB  vhd "L:\\mnt\\V.vhd"  depends_on = M }',
  '}',
].join('\n');

const examples: readonly Example[] = [
  {
    says: 'a virtual machine outside any group is paused while its host is no member and so lacks its shared volume',
    design: outside,
    lines: [
      'at 0s crash cluster_service on node HV-01',
      'expect X serving at 19s',
      'expect X offline at 20s',
      'at 2m rejoin node HV-01',
      'expect X serving within 0s',
    ],
  },
  {
    says: 'nor does it go on, or start, while another node has the disk its files are on',
    design: outside,
    lines: [
      'at 0s move group G to HV-02',
      'expect Y offline at 5s',
      'at 1m stop virtual_machine Y',
      'at 2m start virtual_machine Y',
      'expect Y offline at 5m',
      'at 5m move group G to HV-01',
      'expect Y serving within 82s',
    ],
  },
  {
    says: 'a file on a drive of the node stays behind, though all nodes have such a drive',
    design: withFile('"C:\\V.vhd"'),
    lines: ['at 0s fail node HV-01', 'expect V online on HV-02', 'expect group V failed'],
    refuted: ['V online on HV-02'],
  },
  {
    says: 'so does the parent of a differencing disk',
    design: [
      headOf({ version: '2022', nodes: 2 }),
      machineGroup({ name: 'V', group: 'owner = HV-01' }).replace(
        'vhd "V:\\V.vhd"',
        'vhd "V:\\V.vhd" { kind = differencing  parent = "C:\\base.vhd" }',
      ),
    ].join('\n'),
    lines: ['at 0s move group V to HV-02 quick', 'expect V online on HV-01', 'expect outage of V below 10s'],
    refuted: ['outage of V below 10s'],
  },
  {
    says: 'and what is on a volume that no disk declares',
    design: withFile('"\\\\?\\Volume{11111111-2222-3333-4444-555555555555}\\V.vhd"'),
    lines: ['at 0s fail node HV-01', 'expect group V failed'],
  },
  {
    says: 'a shared volume is lost with the last node that reaches it, and is back with it',
    design: onVolume('HV-01'),
    lines: [
      'at 0s fail node HV-01',
      'at 10m repair node HV-01',
      'expect outage of V below 10m',
      'expect outage of V below 9m',
    ],
    refuted: ['outage of V below 9m'],
  },
  {
    says: 'a virtual machine does not come online on a volume that was lost while it started',
    design: onVolume('HV-01, HV-02, HV-03'),
    lines: ['at 0s crash virtual_machine V', 'at 5s fail disk CSV', 'expect V online within 1h'],
    refuted: ['V online within 1h'],
  },
  {
    says: 'a virtual machine that lost the share of its node goes on where it is moved to',
    design: [
      headOf({ version: '2022', nodes: 2 }),
      'storage "F" { kind = smb }',
      'disk "X" { storage = F  volume "\\\\f\\x" { } }',
      'group "V" { owner = HV-01  virtual_machine "V" { memory = 1GB  vhd "\\\\f\\x\\V.vhd" } }',
    ].join('\n'),
    lines: [
      'at 0s disconnect node HV-01 from storage F',
      'at 1m move group V to HV-02',
      'expect outage of V below 90s',
      'expect outage of V below 1m',
    ],
    refuted: ['outage of V below 1m'],
  },
  {
    says: 'a group goes to a node that reaches the file share of its virtual machine, where there is one',
    design: [
      headOf({ version: '2022', nodes: 3, cluster: atOnce }),
      'storage "F" { kind = smb  nodes = [HV-01, HV-03] }',
      'disk "X" { storage = F  volume "\\\\f\\x" { } }',
      'group "V" { owner = HV-01  virtual_machine "V" { memory = 1GB  vhd "\\\\f\\x\\V.vhd" } }',
    ].join('\n'),
    lines: ['at 0s fail node HV-01', 'expect V online on HV-03 within 41s'],
  },
  {
    says: 'it waits for free memory on that, and does not fail on one that does not reach the share',
    design: [
      headOf({ version: '2022', nodes: 3 }),
      'storage "F" { kind = smb  nodes = [HV-01, HV-02] }',
      'disk "X" { storage = F  volume "\\\\f\\x" { } }',
      'group "V" { owner = HV-01  virtual_machine "V" { memory = 20GB  vhd "\\\\f\\x\\V.vhd" } }',
      'group "K" { owner = HV-02  virtual_machine "K" { memory = 20GB  offline_action = turn_off } }',
    ].join('\n'),
    lines: ['at 0s fail node HV-01', 'at 5m offline group K', 'expect V online on HV-02 within 1m'],
  },
  {
    says: 'a disk that is mounted in a folder of another one comes online after that, without a dependency',
    design: mounted,
    lines: ['at 0s fail node HV-01', 'expect M online within 1m', 'expect M online within 2m'],
    refuted: ['M online within 1m'],
  },
  {
    says: 'and it is lost with that',
    design: mounted,
    lines: ['at 0s fail disk L', 'expect V online', 'expect M online'],
    refuted: ['V online', 'M online'],
  },
  {
    says: 'a virtual machine outside any group is paused while its disk does not answer',
    design: local,
    lines: ['at 0s fail disk L', 'at 10m repair disk L', 'expect outage of V below 11m', 'expect outage of V below 9m'],
    refuted: ['outage of V below 9m'],
  },
  {
    says: 'one that is started meanwhile boots once the disk answers, and not before',
    design: local,
    lines: [
      'at 0s fail disk L',
      'at 1m stop virtual_machine V',
      'at 2m start virtual_machine V',
      'at 10m repair disk L',
      'expect V online at 9m',
      'expect V online at 12m',
    ],
    refuted: ['V online at 9m'],
  },
  {
    says: 'nor does it run on a shared volume that nobody reaches any more',
    design: `${onVolume('HV-01')}\nvirtual_machine "X" { host = HV-03  memory = 1GB  vhd "C:\\ClusterStorage\\V1\\X.vhd" }`,
    lines: ['at 0s fail node HV-01', 'expect no outage of X'],
    refuted: ['no outage of X'],
  },
  {
    says: 'a dependent is not carried by a provider that is only about to come online',
    design: [
      headOf({ nodes: 1, quorum: none }),
      'group "G" { owner = HV-01',
      '  ip_address "I1" { online_time = 1m }',
      '  ip_address "I2"',
      '  network_name "N" { depends_on = I1 or I2 }',
      '}',
    ].join('\n'),
    lines: [
      'at 0s fail resource I1',
      'at 10s fail resource I2',
      'expect N offline within 0s',
      'expect N online within 1m',
    ],
  },
  {
    says: 'starting a resource starts what it needs, not what needs it',
    design: [
      headOf({ version: '2022', nodes: 1, quorum: none }),
      'group "G" { owner = HV-01',
      '  generic_service "P"',
      '  generic_service "D" { depends_on = P }',
      '  generic_service "E" { depends_on = P }',
      '}',
    ].join('\n'),
    lines: [
      'at 0s offline resource P',
      'expect D offline at 5m',
      'at 10m online resource D',
      'expect P online',
      'expect D online',
      'expect E offline',
    ],
  },
  {
    says: 'what depends on a virtual machine that is stopped outside the cluster goes offline with it',
    design: [
      headOf({ version: '2022', nodes: 1, quorum: none }),
      'group "V" { owner = HV-01  virtual_machine "V" { memory = 1GB }  generic_script "S" { depends_on = V } }',
    ].join('\n'),
    lines: [
      'at 0s stop virtual_machine V',
      'expect S offline at 1m',
      'at 5m start virtual_machine V',
      'expect S online',
    ],
  },
];

describe('worked examples of storage that is lost, and of files that stay behind', () => {
  it.each(examples)('$says', (example) => {
    checkExample(example);
  });

  it.each(['restart_threshold = 7', 'restart_threshold = 1  restart_period = 1m'])(
    'restarts that never reach their threshold end the run: %s',
    (restarts) => {
      const service = `generic_service "S" { online_time = 4m  pending_timeout = 179s  ${restarts} }`;
      const design = [headOf({ nodes: 1, quorum: none }), `group "S" { owner = HV-01  ${service} }`].join('\n');
      const { bounded, waiting } = runOf(clusterOf(design), ['0s fail resource S']);
      expect([bounded, waiting]).toEqual([false, ['S is restarted repeatedly']]);
    },
  );

  it.each([
    ['0s disconnect node HV-01 from storage T', '0s disconnect node HV-02 from storage T'],
    ['0s disconnect node HV-01 from storage T', '0s fail node HV-02'],
  ])('gives a shared volume to no node that fails at the same instant: %s, %s', (...lines) => {
    const { events } = runOf(clusterOf(onVolume('HV-01, HV-02, HV-03')), lines);
    const owners = events.filter(({ kind, subject }) => kind === 'disk' && subject.name === 'CSV');
    expectEvents(owners, ['owner_changed, on HV-03']);
  });

  it('gives a file share to no node', () => {
    const share = 'storage "F" { kind = smb }\ndisk "X" { storage = F  volume "\\\\f\\x" { } }';
    const { events } = runOf(clusterOf(`${headOf({ nodes: 2 })}\n${share}`), [
      '0s disconnect node HV-01 from storage F',
    ]);
    expect(events.filter(({ kind }) => kind === 'disk')).toEqual([]);
  });

  it('reports only disks that were unavailable as available again', () => {
    const design = [
      headOf({ nodes: 1, quorum: none }),
      'disk "D1" { storage = SAN }',
      'disk "D2" { storage = SAN }',
      'group "G" { owner = HV-01  physical_disk "D1" }',
    ].join('\n');
    const { events } = runOf(clusterOf(design), ['0s fail resource D1 permanently', '1m fail disk D2']);
    const ofDisks = events.filter(({ kind }) => kind === 'disk');
    expectEvents(ofDisks, ['disk D2, to failed']);
  });

  it('reports no failure of a disk that is going offline', () => {
    const design = [headOf({ nodes: 2 }), machineGroup({ name: 'V', group: 'owner = HV-01' })].join('\n');
    const lines = ['0s crash virtual_machine V', '0s disconnect node HV-01 from storage SAN', '0s fail disk Witness'];
    const told = (more: readonly string[]) =>
      eventsLike(runOf(clusterOf(design), [...lines, ...more]), 'disk V disk', 'resource V disk').map(
        ({ code, to, node }) => [code, to, node],
      );
    expect(told(['1500ms repair disk Witness'])).toEqual(told([]));
  });
});
