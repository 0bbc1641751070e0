import { describe, it } from 'vitest';
import { checkExample, share, type Example } from './membership-support';
import { headOf } from './support';

interface Plan {
  readonly nodes?: number;
  /** The networks for clients of each node; the last one counts for the others. */
  readonly clients: readonly string[];
}

/** A role with an IP address on each of the first two nodes, in a network for clients; heartbeats have a network of their own. */
function rolesOn({ nodes = 2, clients }: Plan): string {
  const networkOf = (node: number): string => clients[Math.min(node, clients.length) - 1] ?? '';
  const head = headOf({ version: '2019', nodes, quorum: share }).replace(
    /node "HV-0(\d)" \{/g,
    (text, node: string) => `${text} networks = [${networkOf(Number(node))}, Ring] `,
  );
  const roles = [1, 2].map(
    (node) => `group "S${node}" { owner = HV-0${node}
      ip_address "S${node} address" { network = ${networkOf(node)} }
      network_name "S${node} name" { depends_on = "S${node} address" }
    }`,
  );
  const networks = [...new Set(clients)].map((name) => `network ${name} { role = cluster_and_client }`);
  return [head, ...networks, 'network Ring { role = cluster }', ...roles].join('\n');
}

const examples: readonly Example[] = [
  {
    id: 'one subnet',
    says: 'roles leave the node that clients can no longer reach',
    design: rolesOn({ clients: ['LAN'] }),
    lines: [
      'at 1m disconnect node HV-01 from network LAN',
      'expect S1 online on HV-02 within 2m',
      'expect S2 online on HV-02 always',
    ],
  },
  {
    id: 'one subnet',
    says: 'a short loss between two health checks is not noticed',
    design: rolesOn({ clients: ['LAN'] }),
    lines: [
      'at 61s disconnect node HV-01 from network LAN',
      'at 62s connect node HV-01 to network LAN',
      'expect S1 online on HV-01 always',
    ],
  },
  {
    id: 'one subnet',
    says: 'without the network no role is online anywhere; it can be brought online afterwards',
    design: rolesOn({ clients: ['LAN'] }),
    lines: [
      'at 1m fail network LAN',
      'expect group S1 failed at 10m',
      'expect group S2 failed at 10m',
      'at 11m repair network LAN',
      'at 12m online group S1',
      'expect S1 online within 1m',
    ],
  },
  {
    id: 'a subnet for each site',
    says: 'with two nodes the roles of both fail',
    design: rolesOn({ clients: ['East', 'West'] }),
    lines: [
      'at 1m disconnect node HV-01 from network East',
      'expect group S1 failed at 10m',
      'expect group S2 failed at 10m',
    ],
  },
  {
    id: 'a subnet for each site',
    says: 'with a third node only the roles of the disconnected one are concerned',
    design: rolesOn({ nodes: 3, clients: ['East', 'West'] }),
    lines: [
      'at 1m disconnect node HV-01 from network East',
      'expect group S1 failed at 10m',
      'expect S2 online on HV-02 always',
    ],
  },
  {
    id: 'a subnet for each site',
    says: 'a node that has lost power does not take the address of the other with it',
    design: rolesOn({ clients: ['East', 'West'] }),
    lines: ['at 1m fail node HV-01', 'expect S2 online on HV-02 always'],
  },
];

/** One role with an address for each of two subnets; the second and third node share a subnet. */
function overSubnets(nodes: number): string {
  const role = `group "SQL" { owner = HV-01
    ip_address "A East" { network = East }
    ip_address "A West" { network = West }
    network_name "SQL name" { depends_on = "A East" or "A West" }
  }`;
  return [rolesOn({ nodes, clients: ['East', 'West'] }), role].join('\n');
}

const whileCut = ['at 1m disconnect node HV-01 from network East', 'at 10m connect node HV-01 to network East'];

const alternatives: readonly Example[] = [
  {
    id: 'several subnets',
    says: 'with two nodes the role stays failed when the network is back, until its next retry',
    design: overSubnets(2),
    lines: [...whileCut, 'expect group SQL failed at 60m', 'expect group SQL online at 62m'],
  },
  {
    id: 'several subnets',
    says: 'or until someone brings it online',
    design: overSubnets(2),
    lines: [...whileCut, 'at 20m online group SQL', 'expect group SQL online within 1m'],
  },
  {
    id: 'several subnets',
    says: 'only the address of the own subnet is online',
    design: overSubnets(3),
    lines: [
      'expect group SQL online at 10s',
      'expect "A East" online at 10s',
      'expect "A West" offline at 10s',
      'at 1m move group SQL to HV-02',
      'expect group SQL online within 1m',
      'expect "A East" offline',
      'expect "A West" online',
    ],
  },
  {
    id: 'several subnets',
    says: 'the role moves to the other subnet when its own fails',
    design: overSubnets(3),
    lines: [
      'at 1m fail network East',
      'expect group SQL online within 2m',
      'expect "A East" offline',
      'expect "A West" online',
      'expect SQL owned by HV-03',
    ],
  },
];

describe('IP addresses in a network that fails', () => {
  it.each([...examples, ...alternatives])('$id: $says', checkExample);
});
