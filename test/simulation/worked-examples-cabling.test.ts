import { describe, it } from 'vitest';
import { edited } from '../support/infrastructure';
import { checkCase, converged, switchless, twoPaths, type Case } from './infrastructure-designs';

const oneSwitch = edited(converged, ['switch = ToR2', 'switch = ToR1']);

const ownLanAdapters = edited(
  converged,
  ['[LAN, SMB1] }', '[LAN] }\nadapter NIC3 { switch = ToR1  networks = [SMB1] }'],
  ['[LAN, SMB2] }', '[LAN] }\nadapter NIC4 { switch = ToR2  networks = [SMB2] }'],
);

const bothLanAdapters = ['0s fail adapter NIC1 on node N1', '0s fail adapter NIC2 on node N1'];

const withCore = edited(
  converged,
  ['switch ToR1', 'switch Core\nswitch ToR1 { uplinks = [Core] }'],
  ['switch ToR2', 'switch ToR2 { uplinks = [Core] }'],
);

const migrations = ['migration_queued', 'migration_started', 'refused'];

const switches: readonly Case[] = [
  {
    says: 'one of two switches restarts without an outage',
    design: converged,
    actions: ['0s restart switch ToR1'],
    outages: {},
    events: ['0s, network SMB1, to down', '180s, switch ToR1, to up', '180s, network SMB1, to up'],
    never: ['removed', ...migrations, 'network LAN'],
    assumes: ['traffic-finds-path'],
  },
  {
    says: 'the cluster stops while its only switch restarts, and the virtual machine boots afterwards',
    design: oneSwitch,
    actions: ['0s restart switch ToR1'],
    outages: { ERP: [[0, 260.5]] },
    events: ['20s, cluster, to stopped', '180s, cluster, to running'],
    assumes: ['machines-stop-with-cluster'],
  },
  {
    says: 'a switch that is back before heartbeats are missed only cuts clients off',
    design: edited(oneSwitch, ['switch ToR1', 'switch ToR1 { boot_time = 5s }']),
    actions: ['0s restart switch ToR1'],
    outages: { ERP: [[0, 5]] },
    never: ['cluster, to stopped', ...migrations],
  },
  {
    says: 'a switchless cluster runs without its switch and witness, but clients cannot reach it',
    design: switchless,
    actions: ['0s restart switch Office'],
    outages: { POS: [[0, 120]] },
    events: ['0s, witness \\\\NAS\\Witness, to failed'],
    never: ['cluster, to stopped', ...migrations],
  },
  {
    says: 'a switchless cluster stops if a node fails while its switch restarts',
    design: switchless,
    actions: ['0s restart switch Office', '30s fail node A'],
    outages: { POS: [[0, 370.5]] },
    events: ['50s, cluster, to stopped', '120s, cluster, to running'],
  },
  {
    says: 'a direct cable fails at both ends',
    design: switchless,
    actions: ['0s fail adapter NIC2 on node A'],
    outages: {},
    events: ['0s, network Link1, to down'],
  },
  {
    says: 'a virtual machine moves live from a node that has lost its client adapters',
    design: ownLanAdapters,
    actions: bothLanAdapters,
    outages: { ERP: [[0, 15.729]] },
    events: ['15.729s, migrated, resource ERP, on N2'],
    never: ['removed'],
  },
  {
    says: 'before 2012 R2 it stays there',
    design: edited(
      ownLanAdapters,
      ['"2025"', '"2012"'],
      ['kind = storage_spaces_direct', ''],
      ['"cloud"', '"\\\\FS\\W"'],
    ),
    actions: bothLanAdapters,
    outages: { ERP: [[0, null]] },
  },
  {
    says: 'without the core switch the nodes keep their contact, and lose clients and the witness',
    design: withCore,
    actions: ['0s fail switch Core', '10m repair switch Core'],
    outages: { ERP: [[0, 780]] },
    events: ['0s, witness cloud, to failed'],
    never: ['removed'],
  },
  {
    says: 'a switch fails and returns with its rack',
    design: `${edited(switchless, ['boot_time = 2m', 'boot_time = 2m  rack = R1'])}rack R1`,
    actions: ['0s fail rack R1', '1m repair rack R1'],
    outages: { POS: [[0, 180]] },
  },
  {
    says: 'a switch that fails while it boots stays down',
    design: switchless,
    actions: ['0s restart switch Office', '1m fail switch Office', '5m restart switch Office'],
    outages: { POS: [[0, null]] },
    events: ['300s, refused, switch Office: has failed, and cannot restart'],
  },
  {
    says: 'a role without an address is out of service while its node has no client network',
    design: `${switchless}group Print { owner = B  generic_service Spooler }`,
    actions: ['0s fail adapter NIC1 on node B', '1m repair adapter NIC1 on node B'],
    outages: { Print: [[0, 60]] },
    events: [
      '0s, cut_off, group Print: Clients cannot use Print: B has lost network LAN',
      '60s, reachable, group Print: Clients can use Print again',
    ],
  },
];

const bothSwitches = ['0s restart switch SAN1', '0s restart switch SAN2'];

const fastSwitches = edited(twoPaths, ['switch SAN1', 'switch SAN1 { boot_time = 15s }']);

const withoutScaleOut = twoPaths.slice(0, twoPaths.indexOf('group Files'));

const paths: readonly Case[] = [
  {
    says: 'I/O that continues within the path timeout is no outage',
    design: fastSwitches,
    actions: bothSwitches,
    outages: {},
    events: [
      '0s, paths_changed: H1, H2 and H3 have no path to Array',
      '15s, paths_changed: H1, H2 and H3 have a path to Array',
    ],
    assumes: ['held-io'],
  },
  {
    says: 'after the timeout virtual machines are paused, and their outage counts from the loss of the path',
    design: withoutScaleOut,
    actions: bothSwitches,
    outages: { APP: [[0, 180]] },
    events: ['20s, paused, virtual_machine APP', '180s, resumed, virtual_machine APP'],
  },
  {
    says: 'on 2012 R2 they fail instead',
    design: edited(withoutScaleOut, ['"2019"', '"2012R2"']),
    actions: ['0s fail switch SAN1', '0s fail switch SAN2'],
    outages: { APP: [[0, null]] },
    events: ['25s, resource APP, to failed, on H1'],
  },
  {
    says: 'a node without paths redirects its I/O',
    design: twoPaths,
    actions: ['0s fail adapter NIC3 on node H1', '0s fail adapter NIC4 on node H1'],
    outages: {},
    events: ['20s, paths_changed, storage Array: H1 is disconnected', '20s, owner_changed, disk, on H2'],
    never: migrations,
  },
  {
    says: 'a single iSCSI path holds I/O for a minute',
    design: edited(withoutScaleOut, ['networks = [iSCSI-A, iSCSI-B]', 'networks = [iSCSI-A]']),
    actions: ['0s fail network iSCSI-A', '59s repair network iSCSI-A'],
    outages: {},
  },
  {
    says: 'a path that was disconnected by hand stays so when its network returns',
    design: edited(withoutScaleOut, ['kind = iscsi', 'kind = iscsi  nodes = [H1]']),
    actions: [...bothSwitches, '1m disconnect node H1 from storage Array', '5m connect node H1 to storage Array'],
    outages: { APP: [[0, 300]] },
  },
  {
    says: 'a scale-out file server has no outage when its owner fails',
    design: twoPaths,
    actions: ['1m fail node H2'],
    outages: {},
    events: ['60s, reachable, group Files, rule scale-out'],
    assumes: ['scale-out'],
  },
  {
    says: 'its clients wait for a minute without its volume',
    design: twoPaths,
    actions: ['1m fail disk CSV1', '110s repair disk CSV1', '10m fail disk CSV1', '12m repair disk CSV1'],
    outages: {
      APP: [
        [60, 110],
        [600, 720],
      ],
      Files: [[600, 720]],
    },
  },
  {
    says: 'that minute includes the time for which I/O was held',
    design: twoPaths,
    actions: ['0s fail network iSCSI-A', '0s fail network iSCSI-B', '75s repair network iSCSI-A'],
    outages: { APP: [[0, 75]], Files: [[0, 75]] },
  },
  {
    says: 'it is out of service when it is taken offline',
    design: twoPaths,
    actions: ['1m offline group Files'],
    outages: { Files: [[60, null]] },
  },
];

describe('switches and adapters', () => it.each(switches)('$says', checkCase));

describe('storage paths and scale-out file servers', () => it.each(paths)('$says', checkCase));
