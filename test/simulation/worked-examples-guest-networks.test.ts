import { describe, it } from 'vitest';
import { farmDesign, guestDesign, type GuestPlan } from './guests-support';
import { checkExample, share, type Example } from './membership-support';

const networks = 'network LAN { role = client  virtual_switches = ["Production"] }\nnetwork Ring { role = cluster }\n';

/** Guest nodes on virtual switch Production, which stay on their hosts. */
const staying = { version: '2019', machine: 'virtual_switches = ["Production"]  protected_network = false' };

function onSwitch(plan: GuestPlan): string {
  return networks + guestDesign({ ...staying, ...plan });
}

const two = onSwitch({ hosts: [1, 2], quorum: share });

/** The same with a network of their own for heartbeats; group App has an IP address. */
const withHeartbeats = [
  'network Beats { role = none  virtual_switches = ["Private"] }',
  onSwitch({
    hosts: [1, 2],
    quorum: share,
    group: 'owner = A  preferred_owners = [A]  auto_failback = true  ip_address IP { }',
    service: 'depends_on = IP',
    machine: 'virtual_switches = ["Production", "Private"]  protected_network = false',
  }),
].join('\n');

const examples: readonly Example[] = [
  ...['A', 'B'].map((owner) => ({
    id: 'lost at all hosts',
    says: `the member that keeps quorum cannot serve the address of ${owner}`,
    design: onSwitch({ hosts: [1, 2], group: `owner = ${owner}  ip_address IP { }`, service: 'depends_on = IP' }),
    lines: ['at 0s fail network LAN', 'expect group App failed at 5m'],
  })),
  {
    id: 'heartbeats on another network',
    says: 'the IP address fails, its group fails over, and returns with the network',
    design: withHeartbeats,
    lines: [
      'at 0s disconnect node HV-01 from network LAN',
      'expect Svc online on B within 10s',
      'expect node HV-01 up always',
      'at 10m connect node HV-01 to network LAN',
      'expect Svc online on A within 10s',
    ],
  },
  {
    id: 'heartbeats on another network',
    says: 'lost at all hosts, the address fails everywhere, as on the hosts themselves',
    design: withHeartbeats.replace('auto_failback = true', ''),
    lines: [
      'at 0s fail network LAN',
      'at 10m repair network LAN',
      'expect group App failed at 20m',
      'at 30m online group App',
      'expect Svc online within 10s',
    ],
  },
  {
    id: 'lost at one host',
    says: 'the other members miss the active node and take its group over',
    design: two,
    lines: [
      'at 0s disconnect node HV-01 from network LAN',
      'expect App owned by A at 25s',
      'expect Svc online on B within 29s',
      'expect guest_cluster FC serving',
    ],
  },
  {
    id: 'lost at one host',
    says: 'it rejoins when the network is back',
    design: two,
    lines: [
      'at 0s disconnect node HV-01 from network LAN',
      'at 10m connect node HV-01 to network LAN',
      'at 11m move group App to A',
      'expect Svc online on A within 10s',
      'expect guest_cluster FC serving',
    ],
  },
  {
    id: 'lost at one host',
    says: 'a short loss is not noticed',
    design: two,
    lines: [
      'at 0s disconnect node HV-01 from network LAN',
      'at 5s connect node HV-01 to network LAN',
      'expect App owned by A always',
    ],
  },
  {
    id: 'lost at one host',
    says: 'a witness disk stays with the node that owns it, where clients cannot reach the group',
    design: `disk "GW" { storage = SAN }\n${onSwitch({ hosts: [1, 2], quorum: 'model = node_and_disk_majority  witness = GW' })}`,
    lines: [
      'at 0s disconnect node HV-01 from network LAN',
      'expect App owned by A always',
      'expect guest_cluster FC serving',
    ],
    refuted: ['guest_cluster FC serving'],
  },
  {
    id: 'lost at one host',
    says: 'members on the same host still communicate and keep the majority',
    design: onSwitch({ hosts: [1, 1, 2] }),
    lines: ['at 0s disconnect node HV-01 from network LAN', 'expect App owned by A always'],
  },
  {
    id: 'lost at one host',
    says: 'a member that moves live in time is not missed',
    design: onSwitch({ hosts: [1, 2], quorum: share, memory: '64MB', machine: 'virtual_switches = ["Production"]' }),
    lines: [
      'at 0s disconnect node HV-01 from network LAN',
      'expect A online on HV-03 within 5s',
      'expect App owned by A always',
      'expect guest_cluster FC serving',
    ],
  },
  {
    id: 'lost at all hosts',
    says: 'without a majority the guest cluster stops, and forms again with the network',
    design: onSwitch({ hosts: [1, 2, 3] }),
    lines: [
      'at 0s fail network LAN',
      'expect Svc offline at 20s',
      'at 10m repair network LAN',
      'expect guest_cluster FC serving within 10s',
    ],
  },
  {
    id: 'lost at all hosts',
    says: 'a group that is still online has an outage, too',
    design: onSwitch({ hosts: [1, 2], quorum: share }),
    lines: [
      'at 0s fail network LAN',
      'at 5s repair network LAN',
      'expect Svc online always',
      'expect no outage of App',
      'expect outage of App below 6s',
      'expect no outage of Svc',
    ],
    refuted: ['no outage of App', 'no outage of Svc'],
  },
  {
    id: 'another network',
    says: 'members do not need the cluster network of their hosts',
    design: networks + farmDesign({ ...staying, version: '2012R2', hosts: [1, 2], minimum: 2 }),
    lines: ['at 0s isolate node HV-01', 'expect nlb_cluster WEB serving at 4s'],
  },
];

describe('guest nodes whose host loses the network of their virtual switch', () => {
  it.each(examples)('$id: $says', checkExample);
});
