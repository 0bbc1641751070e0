import { describe, expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import { guestDesign } from './guests-support';
import { designOf } from './membership-support';
import { headOf, machineGroup, runOf } from './support';

/** An event by its text, which happens once, and the text of the event that it happens because of. */
interface Because {
  readonly says: string;
  readonly design: string;
  readonly lines: readonly string[];
  readonly text: string;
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

const goesBackTo = (node: string): string => `Role V fails back to ${node}, a more preferred owner`;

const examples: readonly Because[] = [
  {
    says: 'guests have a network again since that works, whatever else happens at that instant',
    design: guests,
    lines: ['0s fail network LAN', '1m repair network LAN', '1m crash virtual_machine B'],
    text: 'FC: The hosts of all members have a working client network again',
    because: 'Network LAN is up again on all its nodes',
  },
  {
    says: 'or since one of them has come to a host that has one',
    design: guests,
    lines: ['0s disconnect node HV-01 from network LAN', '1m move group A to HV-03 live'],
    text: 'FC: The hosts of all members have a working client network again',
    because: 'Role A is now owned by HV-03',
  },
  {
    says: 'a guest lacks the path to its storage since its host has lost that',
    design: sharing,
    lines: ['0s disconnect node HV-01 from storage GS', '0s crash virtual_machine B', '0s fail witness'],
    text: 'FC: A cannot access storage GS: its host has no path to it',
    because: 'disconnect node HV-01 from storage GS',
  },
  {
    says: 'a node that waited to join does so once the member it did not reach is declared down',
    design: designOf({ version: '2022', nodes: 5 }),
    lines: ['0s stop node HV-05', '10m fail node HV-01', '605s start node HV-05'],
    text: 'HV-05 rejoins the cluster',
    because: 'HV-01 missed 20 heartbeats and is removed from the cluster membership',
  },
  {
    says: 'a group goes back for the return of the node it goes to, not of a lesser one before its window opened',
    design: returning,
    lines: bothReturn,
    text: goesBackTo('HV-01'),
    because: 'HV-01 rejoins the cluster',
  },
  {
    says: 'and for that of the lesser one where the better is gone again by then',
    design: returning,
    lines: [...bothReturn, '21h fail node HV-01'],
    text: goesBackTo('HV-02'),
    because: 'HV-02 rejoins the cluster',
  },
];

/** The state after a live migration was canceled. */
const givenUp: readonly (readonly [string, readonly string[], string])[] = [
  ['keeps running if its target is stopped', ['10s stop node HV-02'], '; V keeps running on its node'],
  ['stops if its own node is stopped', ['10s stop node HV-01'], ''],
  ['stays paused if it was paused', ['5s fail disk CSV', '10s stop node HV-02'], ''],
];

describe('worked examples of causes', () => {
  it.each(examples)('$says', ({ design, lines, text, because }) => {
    const { events } = runOf(clusterOf(design), lines);
    const causes = events.filter((event) => event.text === text).map(({ cause }) => events[(cause ?? 0) - 1]?.text);
    expect(causes).toEqual([because]);
  });

  it.each(givenUp)('7.4: a virtual machine whose live migration is canceled %s', (_, lines, end) => {
    const design = [
      headOf({ version: '2022', nodes: 2 }),
      'disk "CSV" { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V1" { } }',
      'group "V" { owner = HV-01  virtual_machine "V" { memory = 4GB  vhd "C:\\ClusterStorage\\V1\\V.vhd" } }',
    ].join('\n');
    const { events } = runOf(clusterOf(design), ['0s drain node HV-01', ...lines]);
    const texts = events
      .map(({ text }) => text)
      .filter((text) => text.includes('live migration of V to HV-02 is canceled'));
    expect(texts).toEqual([`The live migration of V to HV-02 is canceled${end}`]);
  });
});
