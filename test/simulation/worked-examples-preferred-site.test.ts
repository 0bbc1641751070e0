import { describe, it } from 'vitest';
import { checkExample, type Example } from './membership-support';
import { atOnce, machineGroup } from './support';

/** Two sites of two nodes. The node with the most free memory is in the east. */
function sites(cluster: string, group = '', quorum = 'model = node_majority'): string {
  return [
    `cluster "C" { version = "2022" ${atOnce} ${cluster}  quorum { ${quorum} } }`,
    'site "East" { }',
    'site "West" { }',
    'storage "SAN" { }',
    'node "HV-01" { memory = 32GB  site = West }',
    'node "HV-02" { memory = 32GB  site = West }',
    'node "HV-03" { memory = 64GB  site = East }',
    'node "HV-04" { memory = 64GB  site = East }',
    machineGroup({ name: 'V', group }),
  ].join('\n');
}

const examples: readonly Example[] = [
  {
    id: 'PreferredSite of the cluster',
    says: 'a group without an owner starts there',
    design: sites('preferred_site = West'),
    lines: ['at 0s fail witness', 'expect V online on HV-01'],
  },
  {
    id: 'PreferredSite of the cluster',
    says: 'without it the group starts where most memory is free',
    design: sites(''),
    lines: ['at 0s fail witness', 'expect V online on HV-03'],
  },
  {
    id: 'PreferredSite of a group',
    says: 'goes before that of the cluster',
    design: sites('preferred_site = West', 'preferred_site = East'),
    lines: ['at 0s fail witness', 'expect V online on HV-03'],
  },
  {
    id: 'PreferredSite and votes',
    says: 'if the sites cannot communicate, the preferred one goes on',
    design: sites('preferred_site = East'),
    lines: [
      'at 0s partition [HV-01, HV-02] from [HV-03, HV-04]',
      'expect cluster running',
      'expect node HV-03 up always',
      'expect node HV-01 up',
    ],
    refuted: ['node HV-01 up'],
  },
  {
    id: 'witness_site',
    says: 'a site takes its share witness with it: with the half of the nodes, the majority is lost',
    design: sites('witness_site = East', '', String.raw`witness = "\\FS\W"`),
    lines: ['at 0s fail site East', 'expect V offline'],
  },
  {
    id: 'witness_site',
    says: 'the other site can be lost',
    design: sites('witness_site = West', '', String.raw`witness = "\\FS\W"`),
    lines: ['at 0s fail site East', 'expect V online on HV-01'],
  },
];

describe('sites of a cluster', () => {
  it.each(examples)('$id: $says', checkExample);
});
