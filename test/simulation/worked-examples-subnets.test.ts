import { describe, expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import { checkExample, designOf, share, type Example } from './membership-support';
import { runOf } from './support';

/** SQL Server on two subnets: each node can own the address of its own subnet only. */
const resources = ['ip_address IP1 { possible_owners = [HV-01] }', 'ip_address IP2 { possible_owners = [HV-02] }'];
const oneName = [...resources, 'network_name SQL { depends_on = IP1 or IP2 }'];
const twoNames = [
  ...resources,
  'network_name N1 { depends_on = IP1 }',
  'network_name N2 { depends_on = IP2 }',
  'resource SQL { type = "SQL Server"  depends_on = N1 or N2 }',
];

const designWith = (parts: readonly string[]): string =>
  designOf({
    version: '2019',
    nodes: 2,
    quorum: share,
    groups: [`group G { owner = HV-01\n${parts.join('\n')}\n}`],
  });

const examples: readonly Example[] = [
  {
    id: 'IP address resource considerations',
    says: 'the group is online although one address is offline',
    design: designWith(oneName),
    lines: ['expect G online on HV-01', 'expect IP1 online', 'expect IP2 offline'],
  },
  {
    id: 'IP address resource considerations',
    says: 'the group fails over to the other subnet and uses the address there',
    design: designWith(oneName),
    lines: ['at 0s fail node HV-01', 'expect G online on HV-02 within 1m', 'expect IP1 offline', 'expect IP2 online'],
  },
  {
    id: 'IP address resource considerations',
    says: 'an address that failed on the first node does not make the group fail on the second',
    design: designWith(oneName),
    lines: ['at 0s fail resource IP1 permanently', 'expect G online on HV-02 within 1m', 'expect IP1 offline'],
  },
  {
    id: 'IP address resource considerations',
    says: 'a network name whose only address is on the other subnet stays offline with it',
    design: designWith(twoNames),
    lines: [
      'at 0s move group G to HV-02',
      'expect G online on HV-02 within 1m',
      'expect N1 offline',
      'expect N2 online',
    ],
  },
];

/** "SQL Server Multi-Subnet Clustering": https://learn.microsoft.com/en-us/sql/sql-server/failover-clusters/windows/sql-server-multi-subnet-clustering-sql-server */
describe('a role over several subnets', () => {
  it.each(examples)('$says', checkExample);

  it('reports that an address cannot be brought online on the wrong subnet', () => {
    const { events } = runOf(clusterOf(designWith(oneName)), ['at 0s online resource IP2']);
    expect(events.map(({ text }) => text)).toContain(
      'IP2 cannot be brought online: HV-01 cannot own it or a resource it depends on',
    );
  });
});
