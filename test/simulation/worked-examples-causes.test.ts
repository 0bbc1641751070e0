import { describe, expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import { causesOfLike, eventsLike, expectEvents } from '../support/events';
import { guestDesign } from './guests-support';
import { designOf } from './membership-support';
import { headOf, machineGroup, runOf } from './support';

/** An event that happens once, and the event that it happens because of. */
interface Because {
  readonly says: string;
  readonly design: string;
  readonly lines: readonly string[];
  readonly event: string;
  readonly because: string;
}

/** Two guests that ask a file share, on hosts whose only network for clients is LAN. */
const guests = [
  'network "LAN" { role = cluster_and_client }',
  'network "Heartbeat" { role = cluster }',
  guestDesign({
    version: '2022',
    hosts: [1, 2],
    quorum: 'model = node_and_file_share_majority  witness = "\\\\DC\\G"',
  }),
].join('\n');

/** Two guests that share a disk on Fibre Channel storage. */
const sharing = [
  'storage "GS" { kind = fibre_channel }',
  'disk "GW" { storage = GS }',
  guestDesign({ version: '2022', hosts: [1, 2], quorum: 'model = node_and_disk_majority  witness = GW' }),
].join('\n');

const returning = [
  headOf({ version: '2022', nodes: 3 }),
  machineGroup({
    name: 'V',
    group:
      'owner = HV-01  preferred_owners = [HV-01, HV-02]  auto_failback = true  failback_window_start = 2  failback_window_end = 5',
  }),
].join('\n');

const bothReturn = [
  '10h fail node HV-02',
  '11h fail node HV-01',
  '15h repair node HV-01',
  '20h repair node HV-02',
] as const;

const networkIsBack =
  'networks_changed, guest_cluster FC: The hosts of all members have a working client network again';

const examples: readonly Because[] = [
  {
    says: 'guests have a network again since that works, whatever else happens at that instant',
    design: guests,
    lines: ['0s fail network LAN', '1m repair network LAN', '1m crash virtual_machine B'],
    event: networkIsBack,
    because: 'network LAN, to up',
  },
  {
    says: 'or since one of them has come to a host that has one',
    design: guests,
    lines: ['0s disconnect node HV-01 from network LAN', '1m move group A to HV-03 live'],
    event: networkIsBack,
    because: 'owner_changed, group A, on HV-03',
  },
  {
    says: 'a guest lacks the path to its storage since its host has lost that',
    design: sharing,
    lines: ['0s disconnect node HV-01 from storage GS', '0s crash virtual_machine B', '0s fail witness'],
    event: 'paths_changed, guest_cluster FC: A cannot access storage GS',
    because: 'action: disconnect node HV-01 from storage GS',
  },
  {
    says: 'a node that waited to join does so once the member it did not reach is declared down',
    design: designOf({ version: '2022', nodes: 5 }),
    lines: ['0s stop node HV-05', '10m fail node HV-01', '605s start node HV-05'],
    event: 'node HV-05, to up',
    because: '620s, removed, node HV-01',
  },
  {
    says: 'a group goes back for the return of the node it goes to, not of a lesser one before its window opened',
    design: returning,
    lines: bothReturn,
    event: 'placed, group V, on HV-01',
    because: 'node HV-01, to up',
  },
  {
    says: 'and for that of the lesser one where the better is gone again by then',
    design: returning,
    lines: [...bothReturn, '21h fail node HV-01'],
    event: 'placed, group V, on HV-02',
    because: 'node HV-02, to up',
  },
];

/** The state after a live migration was canceled. */
const givenUp: readonly (readonly [string, readonly string[], boolean])[] = [
  ['keeps running if its target is stopped', ['10s stop node HV-02'], true],
  ['stops if its own node is stopped', ['10s stop node HV-01'], false],
  ['stays paused if it was paused', ['5s fail disk CSV', '10s stop node HV-02'], false],
];

describe('worked examples of causes', () => {
  it.each(examples)('$says', ({ design, lines, event, because }) => {
    expectEvents(causesOfLike(runOf(clusterOf(design), lines), event), [because]);
  });

  it.each(givenUp)('7.4: a virtual machine whose live migration is canceled %s', (_, lines, keepsRunning) => {
    const design = [
      headOf({ version: '2022', nodes: 2 }),
      'disk "CSV" { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V1" { } }',
      'group "V" { owner = HV-01  virtual_machine "V" { memory = 4GB  vhd "C:\\ClusterStorage\\V1\\V.vhd" } }',
    ].join('\n');
    const run = runOf(clusterOf(design), ['0s drain node HV-01', ...lines]);
    expectEvents(eventsLike(run, 'migration_canceled'), ['group V: HV-02']);
    expect(eventsLike(run, 'migration_canceled: keeps running').length > 0).toBe(keepsRunning);
  });
});
