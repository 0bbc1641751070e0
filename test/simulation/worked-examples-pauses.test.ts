import { describe, it } from 'vitest';
import { clusterOf } from '../support/design';
import { expectEvents } from '../support/events';
import { checkExample, share, type Example } from './membership-support';
import { headOf, runOf } from './support';

/** A virtual machine on a Cluster Shared Volume, with a workload, and one on the same host outside the cluster. */
function designOf(version: string, machine = ''): string {
  return [
    headOf({ version, nodes: 2, quorum: share }),
    'storage "Array" { }',
    'disk "CSV" { storage = Array  shared_volume = true  volume "C:\\ClusterStorage\\V1" { } }',
    'disk "Data" { storage = Array  clustered = false  volume "L:" { } }',
    `group "V" { owner = HV-01  virtual_machine "V" { memory = 1GB  ${machine}`,
    '  vhd "C:\\ClusterStorage\\V1\\V.vhdx"  workload "Orders" { online_time = 30s } } }',
    'virtual_machine "Local" { memory = 1GB  host = HV-01  vhd "L:\\Local.vhdx" }',
  ].join('\n');
}

const examples: readonly Example[] = [
  {
    id: 'half an hour',
    says: 'a shorter loss only pauses the virtual machine',
    design: designOf('2016'),
    lines: [
      'at 0s fail storage Array',
      'at 29m repair storage Array',
      'expect V serving within 0s',
      'expect Orders serving within 0s',
      'expect outage of V below 30m',
    ],
  },
  {
    id: 'half an hour',
    says: 'after a longer one it boots; its resource is offline meanwhile',
    design: designOf('2016'),
    lines: [
      'at 0s fail storage Array',
      'at 45m repair storage Array',
      'expect virtual_machine V serving within 79s',
      'expect virtual_machine V serving within 80s',
      'expect virtual_machine Local serving within 80s',
      'expect Orders serving within 110s',
      'expect V online at 29m',
      'expect V offline at 31m',
      'expect V online within 20s',
    ],
    refuted: ['virtual_machine V serving within 79s'],
  },
  {
    id: 'half an hour',
    says: 'once turned off, it is not moved live when its node is drained',
    design: designOf('2019'),
    lines: [
      'at 0s fail storage Array',
      'at 40m drain node HV-01',
      'expect group V owned by HV-02 within 1s',
      'expect V offline at 1h',
    ],
  },
  {
    id: 'half an hour',
    says: 'once ordered offline, it does not start with the storage',
    design: designOf('2019'),
    lines: [
      'at 0s fail storage Array',
      'at 40m offline group V',
      'at 45m repair storage Array',
      'expect V offline at 1h',
      'at 2h online group V',
      'expect V serving within 81s',
    ],
  },
  {
    id: 'half an hour',
    says: 'the time can be changed',
    design: designOf('2025', 'automatic_critical_error_action_timeout = 1h'),
    lines: ['at 0s fail storage Array', 'at 45m repair storage Array', 'expect V serving within 0s'],
  },
  {
    id: 'half an hour',
    says: 'each pause has its own',
    design: designOf('2022'),
    lines: [
      'at 0s fail storage Array',
      'at 20m repair storage Array',
      'at 21m fail storage Array',
      'at 45m repair storage Array',
      'expect V serving within 0s',
    ],
  },
  {
    id: 'before 2016',
    says: 'the virtual machine fails, and is tried again after its retry period',
    design: designOf('2012R2'),
    lines: [
      'at 0s fail storage Array',
      'expect group V failed at 10m',
      'at 45m repair storage Array',
      'expect V online within 20m',
    ],
  },
];

describe('virtual machines without storage', () => {
  it.each(examples)('$id: $says', checkExample);

  it.each([
    ['save virtual_machine V', 'refused, resource V: is not running, so it cannot be saved'],
    ['save virtual_machine Local', 'refused, virtual_machine Local: is not running'],
    ['stop virtual_machine V', 'refused, resource V: is not running, so it cannot be stopped'],
    ['start virtual_machine V', 'resource V, to online_pending, on HV-01'],
    ['start virtual_machine Local', 'refused, virtual_machine Local: its disk Data is unavailable'],
    ['online group V', 'resource V, to online_pending, on HV-01'],
  ])('are off after half an hour: %s | %s', (action, answer) => {
    const { events } = runOf(clusterOf(designOf('2019')), ['0s fail storage Array', `40m ${action}`]);
    const order = events.findLast(({ code }) => code === 'action');
    expectEvents(events.filter(({ cause }) => cause === order?.id).slice(0, 1), [answer]);
  });

  it('are turned off once, and nothing else happens until the storage returns', () => {
    const { events } = runOf(clusterOf(designOf('2019')), ['0s fail storage Array', '10h repair storage Array']);
    const later = events.filter(({ time_ms }) => time_ms > 20_000);
    expectEvents(later, [
      '1820s, turned_off, resource V: is turned off: it was paused for 30 min',
      '1820s, group V, to partial_online, on HV-01',
      '1820s, turned_off, virtual_machine Local',
      '36000s, action',
      '36000s, storage Array, to online',
      '36000s, disk CSV, to online',
      '36000s, disk Data, to online',
      '36000s, resource V, to online_pending, on HV-01',
      '36000s, group V, to pending, on HV-01',
      '36020s, virtual_machine Local, to starting, on HV-01',
      '36020s, resource V, to online, on HV-01',
      '36020s, group V, to online, on HV-01',
      '36080s, virtual_machine Local, to serving',
      '36080s, virtual_machine V, to serving',
      '36080s, workload Orders, to starting',
      '36110s, workload Orders, to serving',
    ]);
  });
});
