import { describe, it } from 'vitest';
import { checkExample, type Example } from './membership-support';
import { headOf } from './support';

const volume = [
  headOf({ version: '2022', nodes: 2 }),
  'disk "CSV" { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V1" { } }',
  ...['A', 'B'].map(
    (name, index) =>
      `group "${name}" { owner = HV-0${index + 1}  virtual_machine "${name}" { memory = 64MB  vhd "C:\\ClusterStorage\\V1\\${name}.vhd" } }`,
  ),
].join('\n');

/** Two members of a guest cluster on one Cluster Shared Volume, with a separate disk as witness. */
const guests = [
  volume,
  'storage "Guests" { kind = iscsi }',
  'disk "GW" { storage = Guests }',
  'guest_cluster "FC" { members = [A, B]  quorum { model = node_and_disk_majority  witness = GW }',
  '  group "App" { owner = A  generic_service "Svc" { online_time = 2s } }',
  '}',
].join('\n');

/** The same virtual machines as an NLB cluster. */
const farm = `${volume}\nnlb_cluster "WEB" { members = [A, B]  minimum = 1 }`;

/** Guests that are paused with their virtual machines, and continue before their absence is detected. */
const examples: readonly Example[] = [
  {
    says: 'a group that does not start by itself goes on with the guest it was started on',
    design: guests.replace('owner = A  generic', 'owner = A  priority = no_auto_start  generic'),
    lines: [
      'at 0s online group App',
      'at 1m fail disk CSV',
      'at 65s repair disk CSV',
      'expect Svc online at 30s',
      'expect Svc online on A',
    ],
  },
  {
    says: 'what had failed in guests that were all paused is tried again when it was to be',
    design: guests,
    lines: [
      'at 0s fail resource Svc permanently',
      'at 1m fail disk CSV',
      'at 65s repair disk CSV',
      'at 2m repair resource Svc',
      'expect Svc online at 9m',
      'expect Svc online at 11m',
    ],
    refuted: ['Svc online at 9m'],
  },
  {
    says: 'so it is in a member that was paused alone',
    design: guests,
    lines: [
      'at 0s fail resource Svc permanently',
      'at 1m move group B to HV-01 quick',
      'at 2m repair resource Svc',
      'expect Svc online on B at 61m',
    ],
  },
  {
    says: 'and as soon as they go on, where it was to be tried again meanwhile',
    design: guests.replaceAll('memory = 64MB', 'memory = 64MB  automatic_critical_error_action_timeout = 1d'),
    lines: [
      'at 0s fail resource Svc permanently',
      'at 1m fail disk CSV',
      'at 2m repair resource Svc',
      'at 2h repair disk CSV',
      'expect Svc online at 121m',
    ],
  },
  {
    says: 'their witness disk is not lost since nobody looks at it',
    design: guests,
    lines: ['at 0s fail disk CSV', 'at 5s repair disk CSV', 'expect disk GW online always'],
  },
  {
    says: 'a witness that is repaired while all are paused votes again when they go on',
    design: guests,
    lines: [
      'at 0s fail disk GW',
      'at 10s fail disk CSV',
      'at 1m repair disk GW',
      'at 2m repair disk CSV',
      'at 1h crash virtual_machine A',
      'expect Svc online on B at 61m',
    ],
  },
  {
    says: 'one that fails meanwhile is missed then, so that the loss of a member stops the cluster',
    design: guests,
    lines: [
      'at 0s fail disk CSV',
      'at 5s fail disk GW',
      'at 10s repair disk CSV',
      'at 1m save virtual_machine B',
      'expect guest_cluster FC serving at 59s',
      'expect guest_cluster FC serving at 2m',
    ],
    refuted: ['guest_cluster FC serving at 2m'],
  },
  {
    says: 'one that failed at the instant at which all were paused lends nobody its vote',
    design: guests,
    lines: [
      'at 0s fail disk CSV',
      'at 0s fail disk GW',
      'at 10s repair disk CSV',
      'at 1m crash virtual_machine A',
      'expect guest_cluster FC serving at 75s',
    ],
    refuted: ['guest_cluster FC serving at 75s'],
  },
  {
    says: 'a member that has lost its path to the disk that alone votes leaves when it goes on',
    design: guests
      .replace('kind = iscsi', '')
      .replace('node_and_disk_majority  witness = GW', 'disk_only  witness = GW'),
    lines: [
      'at 0s fail disk CSV',
      'at 5s disconnect node HV-01 from storage Guests',
      'at 10s repair disk CSV',
      'expect Svc online on B at 1m',
    ],
  },
  {
    says: 'hosts of an NLB cluster that are all paused do not miss each other, and resume',
    design: farm,
    lines: ['at 0s fail disk CSV', 'at 8s repair disk CSV', 'expect nlb_cluster WEB serving at 9s'],
  },
  {
    says: 'one that does not go on with the others is missed only from then on',
    design: farm.replace('minimum = 1', 'minimum = 2'),
    lines: [
      'at 0s save virtual_machine A',
      'at 2s fail disk CSV',
      'at 20s repair disk CSV',
      'at 22s start virtual_machine A',
      'expect nlb_cluster WEB serving at 25s',
    ],
  },
];

describe('worked examples of briefly paused guests', () => {
  it.each(examples)('$says', checkExample);
});
