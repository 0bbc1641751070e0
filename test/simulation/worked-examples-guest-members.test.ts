import { describe, it } from 'vitest';
import { guestDesign } from './guests-support';
import { checkExample, networks, share, type Example } from './membership-support';
import { headOf } from './support';

const three = guestDesign({ version: '2022', hosts: [1, 2, 3] });
/** Two members and a share: any two of the three have a majority. */
const witnessed = guestDesign({ version: '2008', hosts: [1, 2], quorum: share });

/** Two members with a witness disk, on hosts that wait longer for each other than they do. */
const patient = [
  guestDesign({
    version: '2016',
    hosts: [1, 2],
    memory: '64MB',
    guest: 'version = "2008"',
    quorum: 'model = node_and_disk_majority  witness = GW',
  }),
  'storage "Guests" { kind = iscsi }',
  'disk "GW" { storage = Guests }',
].join('\n');

/** Two members outside any group, of which only A has a vote. */
const outside = [
  headOf({ version: '2012R2', nodes: 2 }),
  'virtual_machine "A" { host = HV-01  memory = 1GB }',
  'virtual_machine "B" { host = HV-02  memory = 1GB }',
  'guest_cluster "FC" { members = [A, B]  quorum { model = node_majority }',
  '  group "App" { owner = A  generic_service "Svc" { online_time = 2s  offline_time = 1s } }',
  '}',
].join('\n');

/** Members of a guest cluster that come and go with their virtual machines. */
const examples: readonly Example[] = [
  {
    says: 'a member that was shut down while it still booted takes groups again when it is back',
    design: three,
    lines: [
      'at 0s crash virtual_machine B',
      'at 40s stop virtual_machine B',
      'at 2m start virtual_machine B',
      'at 5m move group App to B',
      'expect Svc online on B within 10s',
    ],
  },
  {
    says: 'a member outside any group hands over its vote and its groups when it is shut down, too',
    design: outside,
    lines: ['at 0s stop virtual_machine A', 'expect Svc online on B within 3s', 'expect guest_cluster FC serving'],
  },
  {
    says: 'a member that comes back with a majority declares the last one down, which has been paused for too long',
    design: witnessed,
    lines: [
      'at 0s stop virtual_machine B',
      'at 1m save virtual_machine A',
      'at 2m start virtual_machine B',
      'expect Svc online on B within 82s',
      'at 5m start virtual_machine A',
      'expect Svc online on B always',
    ],
  },
  {
    says: 'not before it has missed its heartbeats',
    design: witnessed,
    lines: [
      'at 0s stop virtual_machine B',
      'at 2m start virtual_machine B',
      'at 198s save virtual_machine A',
      'expect App owned by A at 202s',
      'expect App owned by B at 203s',
    ],
  },
  {
    says: 'a member that waits already does so, too, when the last one is paused',
    design: patient,
    lines: [
      'at 0s partition [HV-01] from [HV-02, HV-03]',
      'at 6s save virtual_machine A',
      'at 9s heal partition',
      'expect App owned by A at 64s',
      'expect Svc online on B at 67s',
    ],
  },
  {
    says: 'also where the last one is paused on an isolated host',
    design: patient,
    lines: ['at 0s isolate node HV-01', 'expect App owned by A at 64s', 'expect Svc online on B at 67s'],
  },
  {
    says: 'or when the witness gives it the majority',
    design: `${networks}\n${witnessed}`,
    lines: [
      'at 0s stop virtual_machine B',
      'at 1m save virtual_machine A',
      'at 2m start virtual_machine B',
      'at 150s fail network LAN',
      'at 5m repair network LAN',
      'expect App owned by A at 299s',
      'expect Svc online on B at 302s',
    ],
  },
  {
    says: 'but not with the vote of a witness that was lost at the instant at which the last one was paused',
    design: patient,
    lines: [
      'at 0s partition [HV-01] from [HV-02, HV-03]',
      'at 6s fail disk GW',
      'at 6s save virtual_machine A',
      'at 9s heal partition',
      'at 70s start virtual_machine A',
      'expect Svc online on A at 72s',
    ],
  },
  {
    says: 'members reach it as their hosts would: over a network that serves clients',
    design: `${networks}\n${witnessed}`,
    lines: ['at 0s fail network LAN', 'at 1m crash virtual_machine A', 'expect guest_cluster FC serving at 80s'],
    refuted: ['guest_cluster FC serving at 80s'],
  },
];

describe('worked examples of members of a guest cluster', () => {
  it.each(examples)('$says', checkExample);
});
