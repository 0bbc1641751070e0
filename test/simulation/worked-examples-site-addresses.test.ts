import { describe, it } from 'vitest';
import { checkExample, share, type Example } from './membership-support';
import { headOf } from './support';

/** A role with an IP address on each node; each site has a subnet for clients, and all share a ring for heartbeats. */
function sites(nodes: number, role = ''): string {
  const head = headOf({ version: '2019', nodes, quorum: share }).replace(
    /node "HV-0(\d)" \{/g,
    (text, node: string) => `${text} networks = [${Number(node) % 2 === 1 ? 'East' : 'West'}, Ring] `,
  );
  return [
    head,
    'network East { subnet = "10.1.0.0/16" }',
    'network West { subnet = "10.2.0.0/16" }',
    'network Ring { role = cluster }',
    ...['10.1.0.9', '10.2.0.9'].map(
      (address, index) => `group "S${String(index + 1)}" { owner = HV-0${String(index + 1)}
        ip_address "A${String(index + 1)}" { address = "${address}" ${role} }
      }`,
    ),
  ].join('\n');
}

const addresses: readonly Example[] = [
  {
    id: 'two sites',
    says: 'addresses belong to the network of their subnet; with one node in each site both fail',
    design: sites(2),
    lines: [
      'at 1m disconnect node HV-01 from network East',
      'expect group S1 failed at 10m',
      'expect group S2 failed at 10m',
      'at 11m connect node HV-01 to network East',
      'at 12m online group S2',
      'expect S2 online within 1m',
    ],
  },
  {
    id: 'two sites',
    says: 'with two nodes in each, the other site keeps its addresses, and the group finds the other node',
    design: sites(4),
    lines: [
      'at 1m disconnect node HV-01 from network East',
      'expect S1 online on HV-03 within 2m',
      'expect S2 online on HV-02 always',
    ],
  },
  {
    id: 'two sites',
    says: 'with two nodes in each, but only one left, both fail',
    design: sites(4),
    lines: [
      'at 0s fail node HV-03',
      'at 0s fail node HV-04',
      'at 10m disconnect node HV-01 from network East',
      'expect group S1 failed at 20m',
      'expect group S2 failed at 20m',
    ],
  },
  {
    id: 'two sites',
    says: 'a node without any connection is not a partner: the other one keeps its address',
    design: sites(3),
    lines: ['at 1m isolate node HV-01', 'expect S2 online on HV-02 always', 'expect S1 online on HV-03 within 5m'],
  },
  {
    id: 'isolated with quorum',
    says: 'clients do not reach a node that keeps the cluster but has lost all its networks',
    design: [
      headOf({ version: '2012R2', nodes: 2, quorum: 'model = node_and_disk_majority  witness = Witness' }),
      'network LAN { }',
      'group S { owner = HV-01  ip_address A { network = LAN } }',
    ].join('\n'),
    lines: ['at 1m isolate node HV-01', 'expect node HV-01 up at 10m', 'expect group S failed at 10m'],
  },
];

describe('IP addresses of sites with separate subnets', () => {
  it.each(addresses)('$id: $says', checkExample);
});
