import { expect, it } from 'vitest';
import { machineGroup as group, sharedVolume } from '../../support/shared-volume';
import { findingsOf } from '../support';
import { testPlaces, type Row } from './places';

const code = 'affinity/rule-without-effect';
const groups = ['A', 'B', 'C'].map((name) => group(name, { owner: 'HostA' })).join('');
const rule = (kind: string, names: string, name = 'R'): string =>
  `affinity_rule ${name} { kind = ${kind}  groups = ${names} }\n`;
const sites = { HostA: 'memory = 32GB  site = East', HostB: 'memory = 32GB  site = West' };
const inSites = `${sharedVolume(sites)}site East { }\nsite West { }\n${groups}`;

const atStart = 'affinity/broken-at-start';
/** Groups with these owners. */
const starting = (owners: Readonly<Record<string, string>>, lines: readonly string[] = []): string =>
  sharedVolume() +
  Object.entries(owners)
    .map(([name, owner]) => group(name, { owner, group: lines }))
    .join('');

const rows: readonly Row[] = [
  { code, what: 'two groups and two nodes', text: sharedVolume() + groups + rule('different_node', '[A, B]') },
  {
    code,
    what: 'a single group',
    text: sharedVolume() + groups + rule('same_node', '«[A, a]»'),
    says: ['R has only 1 role'],
  },
  {
    code,
    what: 'more groups than nodes',
    text: sharedVolume() + groups + rule('«different_node»', '[A, B, C]'),
    says: ['R needs 3 nodes, but the design has 2'],
  },
  { code, what: 'many groups on one node', text: sharedVolume() + groups + rule('same_node', '[A, B, C]') },
  {
    code,
    what: 'fault domains in a cluster without any',
    text: sharedVolume() + groups + rule('«same_fault_domain»', '[A, B]'),
    says: [['2 sites', 'has 0']],
  },
  {
    code,
    what: 'a single rack',
    text: `${sharedVolume()}rack R1 { }\n${groups}${rule('«same_fault_domain»', '[A, B]')}`,
    says: [['2 racks', 'has 1']],
  },
  { code, what: 'two sites', text: inSites + rule('different_fault_domain', '[A, B]') },
  {
    code,
    what: 'two rules that contradict each other',
    text: inSites + rule('same_node', '[A, B, C]') + rule('«different_fault_domain»', '[C, B]', 'S'),
    says: ['S wants B and C in different fault domains, but R wants them on the same node'],
  },
  {
    code,
    what: 'rules with one group in common, or that can both hold',
    text:
      inSites +
      rule('same_node', '[A, B]') +
      rule('different_node', '[B, C]', 'S') +
      rule('same_fault_domain', '[B, C]', 'T'),
  },
  {
    code: atStart,
    what: 'a rule that wants groups on different nodes',
    text: starting({ A: 'HostA', B: '«HostA»', C: 'HostB' }) + rule('different_node', '[A, B]'),
    says: [
      'A and B start on HostA, but affinity rule R wants them on different nodes. The cluster does not move running roles for this: start B on HostB',
    ],
  },
  {
    code: atStart,
    what: 'an anti-affinity class, whether enforced or not',
    text: starting({ A: 'HostB', B: '«HostB»' }, ['anti_affinity_class_names = ["Web"]']),
    says: [['A and B', 'HostB', 'anti-affinity class Web', 'different nodes']],
  },
  {
    code: atStart,
    what: 'a rule that wants groups on the same node',
    text: starting({ A: 'HostA', B: '«HostB»', C: 'HostA' }) + rule('same_node', '[A, B, C]'),
    says: ['A and B start on HostA and HostB, but affinity rule R wants them on the same node'],
  },
  {
    code: atStart,
    what: 'a rule about fault domains',
    text: inSites.replace('owner = HostA', 'owner = «HostB»') + rule('same_fault_domain', '[B, A]'),
    says: [['B and A', 'HostA and HostB', 'in the same fault domain']],
  },
  {
    code: atStart,
    what: 'a host with too little memory for the other group',
    text:
      sharedVolume({ HostA: 'memory = 32GB', HostB: 'memory = 8GB' }) +
      group('A', { owner: 'HostA', memory: '10GB' }) +
      group('B', { owner: '«HostA»', memory: '10GB' }) +
      rule('different_node', '[A, B]'),
    says: ['change the owner of one of them'],
  },
  {
    code: atStart,
    what: 'groups that are where they should be, or offline, or without an owner',
    text:
      starting({ A: 'HostA', B: 'HostB' }) +
      group('C', { owner: 'HostA', group: ['state = offline'] }) +
      group('D') +
      rule('different_node', '[A, B]') +
      rule('different_node', '[A, C]', 'S') +
      rule('same_node', '[A, D]', 'T'),
  },
  {
    code: atStart,
    what: 'more groups than nodes in an anti-affinity class: two of them share a node anyway',
    text: starting({ A: 'HostA', B: 'HostB', C: 'HostA' }, ['anti_affinity_class_names = ["Web"]']),
  },
  {
    code: 'affinity/family-together',
    what: 'kept apart by an affinity rule',
    text:
      sharedVolume() +
      group('DNS-1', { owner: 'HostA' }) +
      group('DNS-2', { owner: 'HostA' }) +
      rule('different_node', '[DNS-1, DNS-2]'),
  },
  {
    code: 'guest/members-together',
    what: 'kept apart by an affinity rule',
    text: `${sharedVolume()}${groups}${rule('different_node', '[A, B]')}nlb_cluster W { members = [A, B] }\n`,
  },
  {
    code: 'guest/members-together',
    what: 'not kept apart by a rule that keeps them together',
    text: `${sharedVolume()}${groups}${rule('same_node', '[A, B]')}nlb_cluster W { members = «[A, B]» }\n`,
  },
];

testPlaces(rows);

it.each([
  ['DC1', 'DC2', 'A', ['warning']],
  ['Alpha', 'Beta', 'A', ['warning']],
  ['Alpha', 'Beta', 'B', []],
])('the domain controllers %s on A and %s on %s: %j', (first, second, owner, severities) => {
  const { findings } = findingsOf(`cluster C { domain_controllers = [${first}, ${second}] }
node A { memory = 64GB }
node B { memory = 64GB }
group ${first} { owner = A  virtual_machine ${first} { memory = 4GB } }
group ${second} { owner = ${owner}  virtual_machine ${second} { memory = 4GB } }
`);
  const together = findings.filter((finding) => finding.code === 'affinity/family-together');
  expect(together.map(({ severity }) => severity)).toEqual(severities);
});
