import { describe, it } from 'vitest';
import { checkExample, designOf, onShare, type Example } from './membership-support';
import { machineGroup } from './support';

const watched = 'workload Shop { monitored = true }';

/** A virtual machine V on HV-01 of 1 GB, which is saved or restored in 13.8 s; `more`: what is in it. */
const machineOf = (version: string, more = ''): string => {
  const group = machineGroup({ name: 'V', group: 'owner = HV-01', machine: more, memory: '1GB' });
  return designOf({ version, nodes: 3, groups: [group] });
};
const watchedOnShare = designOf({
  version: '2019',
  nodes: 3,
  groups: [onShare('V', 'owner = HV-01').replace('memory = 4GB', `$&  ${watched}`)],
});
const watchedOnVolume = designOf({
  version: '2019',
  nodes: 3,
  groups: [
    'disk "CSV" { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V1" { } }',
    `group "V" { owner = HV-01  virtual_machine "V" { memory = 1GB  ${watched}  vhd "C:\\ClusterStorage\\V1\\V.vhd" } }`,
  ],
});

/** A virtual machine V of 4 GB on HV-01, and others outside any group. */
const beside = (...machines: readonly string[]): string => {
  return designOf({
    version: '2022',
    nodes: 3,
    groups: [machineGroup({ name: 'V', group: 'owner = HV-01' }), ...machines],
  });
};

/** Virtual machines as their users see them: what was under way when their state was kept, and what is in them. */
const examples: readonly Example[] = [
  {
    says: 'its failure is noticed after the virtual machine was saved and restored on another node, too',
    design: machineOf('2012R2', watched),
    lines: [
      'at 0s fail workload Shop',
      'at 2s move group V quick',
      'expect V online within 31s',
      'expect V failed within 36s',
      'expect Shop serving within 2m',
    ],
  },
  {
    says: 'a virtual machine that is paused is not failed for it before it goes on',
    design: watchedOnVolume,
    lines: [
      'at 0s fail workload Shop',
      'at 2s fail disk CSV',
      'at 11s repair disk CSV',
      'expect V online at 14s',
      'expect V failed within 4s',
      'expect Shop serving within 2m',
    ],
  },
  {
    says: 'nobody notices that a workload fails on an isolated node until its virtual machine is monitored again',
    design: watchedOnShare,
    lines: [
      'at 0s isolate node HV-01',
      'at 20s fail workload Shop',
      'expect V online at 64s',
      'at 1m rejoin node HV-01',
      'expect V online at 64s',
      'expect V failed within 5s',
      'expect Shop serving within 2m',
    ],
  },
  {
    says: 'nor does anybody if the node is not back in time: the virtual machine starts elsewhere then',
    design: watchedOnShare,
    lines: [
      'at 0s isolate node HV-01',
      'at 20s fail workload Shop',
      'expect V online at 249s',
      'expect outage of V below 82s',
    ],
  },
  {
    says: 'what was left of a boot when the virtual machine was saved follows once it is restored',
    design: machineOf('2012R2', 'workload Shop { online_time = 10s }'),
    lines: [
      'at 0s crash virtual_machine V',
      'at 30s move group V quick',
      'expect V online within 31s',
      'expect Shop serving within 90s',
      'expect Shop serving within 93s',
    ],
    refuted: ['Shop serving within 90s'],
  },
  {
    says: 'so does what was left of the start of a workload',
    design: machineOf('2012R2', 'boot_time = 0s  workload Shop { online_time = 1m }'),
    lines: [
      'at 0s crash virtual_machine V',
      'at 30500ms save virtual_machine V',
      'at 1m start virtual_machine V',
      'expect V online within 14s',
      'expect Shop serving within 63s',
      'expect Shop serving within 64s',
    ],
    refuted: ['Shop serving within 63s'],
  },
  {
    says: 'a virtual machine outside any group starts when its host has free memory for it, and not before',
    design: beside('virtual_machine "L" { host = HV-01  memory = 28GB  state = off }'),
    lines: [
      'at 0s start virtual_machine L',
      'expect L offline at 5m',
      'at 5m move group V to HV-02',
      'at 10m start virtual_machine L',
      'expect L serving within 80s',
    ],
  },
  {
    says: 'nor where a group on its way to its host needs the memory',
    design: beside('virtual_machine "L" { host = HV-02  memory = 28GB  state = off }'),
    lines: [
      'at 0s move group V to HV-02 quick',
      'at 1s start virtual_machine L',
      'expect V online on HV-02 within 3m',
      'expect L offline always',
    ],
  },
  {
    says: 'when a host boots its virtual machines start in the order of the file, as long as there is free memory',
    design: beside(
      'virtual_machine "L" { host = HV-03  memory = 20GB }',
      'virtual_machine "M" { host = HV-03  memory = 20GB  state = off }',
      'virtual_machine "N" { host = HV-03  memory = 8GB }',
    ),
    lines: [
      'at 0s fail node HV-03',
      'at 1s start virtual_machine M',
      'at 1m repair node HV-03',
      'expect L serving within 80s',
      'expect N serving within 80s',
      'expect M offline always',
    ],
  },
  {
    says: 'when a run begins those run that fit, in the order of the file, and the others are off',
    design: beside(
      'virtual_machine "L" { host = HV-03  memory = 20GB }',
      'virtual_machine "M" { host = HV-03  memory = 20GB }',
      'virtual_machine "N" { host = HV-03  memory = 8GB }',
    ),
    lines: [
      'expect L serving always',
      'expect M offline at 0s',
      'expect N serving always',
      'at 1m stop virtual_machine N',
      'at 2m start virtual_machine M',
      'expect M offline always',
    ],
    refuted: ['N serving always'],
  },
  {
    says: 'a saved virtual machine outside any group is restored and serves at once, whether it was saved in the run or before',
    design: beside(
      'virtual_machine "L" { host = HV-03  memory = 1GB }',
      'virtual_machine "M" { host = HV-03  memory = 1GB  state = saved }',
    ),
    lines: [
      'at 0s save virtual_machine L',
      'at 1m start virtual_machine L',
      'at 1m start virtual_machine M',
      'expect L serving within 14s',
      'expect M serving within 14s',
    ],
  },
  {
    says: 'a virtual machine that is just being restored when its node is stopped stays saved, and goes on in its boot later',
    design: machineOf('2022'),
    lines: [
      'at 0s crash virtual_machine V',
      'at 30s move group V to HV-02 quick',
      'at 50s stop node HV-02',
      'expect V online within 17s',
      'expect V serving within 67s',
      'expect V serving within 68s',
    ],
    refuted: ['V serving within 67s'],
  },
  {
    says: 'what found no free memory to be restored in stays saved when it is set offline',
    design: [
      machineOf('2008').replaceAll('owner = HV-01', '$&  failover_threshold = 0'),
      machineGroup({ name: 'W', group: 'owner = HV-02', memory: '29GB' }),
    ].join('\n'),
    lines: [
      'at 0s move group V to HV-02',
      'expect V failed at 5m',
      'at 10m offline group V',
      'at 11m move group V to HV-03',
      'at 12m online group V',
      'expect V serving within 17s',
    ],
  },
  {
    says: 'until a virtual machine outside any group has shut down, its memory is not free',
    design: beside(
      'virtual_machine "L" { host = HV-03  memory = 28GB }',
      'virtual_machine "M" { host = HV-03  memory = 28GB  state = off }',
    ),
    lines: [
      'at 0s stop virtual_machine L',
      'at 29s start virtual_machine M',
      'expect M offline at 5m',
      'at 5m start virtual_machine M',
      'expect M serving within 80s',
    ],
  },
  {
    says: 'a virtual machine outside any group that is down with its host cannot crash or be saved, and starts with it again',
    design: beside('virtual_machine "L" { host = HV-03  memory = 1GB }'),
    lines: [
      'at 0s fail node HV-03',
      'at 30s crash virtual_machine L',
      'at 40s save virtual_machine L',
      'at 1m repair node HV-03',
      'expect L serving within 80s',
    ],
  },
  {
    says: 'a virtual machine that crashes while it shuts down is off at once, and stays so',
    design: machineOf('2012R2'),
    lines: ['at 0s stop virtual_machine V', 'at 5s crash virtual_machine V', 'expect V offline always'],
  },
  {
    says: 'one that crashes while it is saved for a move boots on the other node',
    design: machineOf('2012R2'),
    lines: [
      'at 0s move group V to HV-02 quick',
      'at 5s crash virtual_machine V',
      'expect V offline within 0s',
      'expect V online on HV-02 within 24s',
      'expect V serving within 82s',
      'expect V serving within 83s',
    ],
    refuted: ['V serving within 82s'],
  },
  {
    says: 'one whose shutdown is a failure is restarted when it crashes meanwhile',
    design: machineOf('2012R2', 'shutdown_action = failed'),
    lines: [
      'at 0s stop virtual_machine V',
      'at 5s crash virtual_machine V',
      'expect V failed within 0s',
      'expect V online within 21s',
    ],
  },
];

describe('worked examples of virtual machines as their users see them', () => {
  it.each(examples)('$says', checkExample);
});
