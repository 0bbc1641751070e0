// @module-tag slow

import { describe, expect, it } from 'vitest';
import { readDesign } from '../../../src/model/design';
import { inputOfScenario } from '../../../src/run/input';
import { simulate } from '../../../src/simulation/simulate';
import { poolDesign, type PoolPlan } from '../../simulation/pool-design';
import { headOf, machineGroup } from '../../simulation/support';
import { designOf } from '../../support/design';
import { type FoundRemedy, remediesOfScenario } from '../../support/remedies';

/** Several tests ask about the same design. */
const foundByText = new Map<string, readonly FoundRemedy[]>();

function remediesOf(text: string) {
  const found = foundByText.get(text) ?? remediesOfScenario(text);
  foundByText.set(text, found);
  return { found, texts: found.map((remedy) => remedy.text) };
}

const full = [
  headOf({ nodes: 3, version: '2012R2' }),
  machineGroup({ name: 'ERP', group: 'owner = HV-01', memory: '24GB' }),
  machineGroup({ name: 'FILE', group: 'owner = HV-02', memory: '12GB' }),
  machineGroup({ name: 'MAIL', group: 'owner = HV-03', memory: '12GB' }),
  'scenario "S" { at 0s fail node HV-01  expect ERP online within 10m }',
].join('\n');

const overfull = full.replaceAll('12GB', '16GB');

describe('remedies for the outages of a run', () => {
  it('add no node with which the loss of another site stops the cluster', () => {
    const { found } = remediesOf(`cluster C { version = "2019"  quorum { witness = "account" } }
site North
site South
defaults { node { memory = 64GB } }
${['North', 'North', 'South', 'South'].map((site, at) => `node N${at} { site = ${site} }`).join('\n')}
group Files { owner = N0  resource Service { type = "Generic Service" } }
scenario S { at 0s fail witness  at 0s fail site North }`);
    expect(found.map((remedy) => remedy.title).filter((title) => title.startsWith('Add node'))).toEqual([]);
  });

  it.each<readonly [string, string, readonly string[]]>([
    [
      'nothing was lost: nothing is looked for',
      `${headOf({ nodes: 2 })}\n${machineGroup({ name: 'VM1' })}\nscenario "S" { at 0s fail node HV-01 }`,
      [],
    ],
    [
      'no node has room: the smallest purchase, and then the free changes',
      full,
      ['Give all nodes 48 GB', 'Give ERP the priority high', 'Move FILE to HV-03'],
    ],
    [
      'no free change helps: more memory, one more node, a smaller guest',
      overfull,
      ['Give all nodes 48 GB', 'Add node HV-04', 'Reduce ERP to 13 GB'],
    ],
    [
      'a node that may not own the machine',
      [
        headOf({ nodes: 4, version: '2012R2' }),
        machineGroup({ name: 'ERP', group: 'owner = HV-01', machine: 'possible_owners = [HV-01, HV-02]' }),
        'scenario "S" {\n  at 0s fail node HV-01\n  at 0s fail node HV-02\n}',
      ].join('\n'),
      ['Allow HV-03 to own ERP', 'Add node HV-05'],
    ],
    [
      'two nodes without a witness lose quorum',
      [
        headOf({ nodes: 2, version: '2008R2', quorum: 'model = node_majority' }),
        machineGroup({ name: 'ERP', group: 'owner = HV-01' }),
        'scenario "S" { at 0s fail node HV-01  expect ERP online within 10m }',
      ].join('\n'),
      ['Use a file share witness on another server', 'Use disk Witness as the witness', 'Add node HV-03'],
    ],
    [
      'a machine that is not restarted when it fails',
      [
        headOf({ nodes: 2, version: '2012R2' }),
        machineGroup({ name: 'ERP', group: 'owner = HV-01', machine: 'restart_action = none' }),
        'scenario "S" { at 0s crash virtual_machine ERP  expect ERP online within 10m }',
      ].join('\n'),
      ['Restart ERP, then fail over if that does not help'],
    ],
  ])('%s', (_, text, titles) => {
    expect(remediesOf(text).found.map((remedy) => remedy.title)).toEqual(titles);
  });

  it('a priority names who is preempted', () => {
    expect(remediesOf(full).found[1]?.remark).toContain('A failover can then preempt FILE.');
  });

  it('a remedy is an edit after which the same run loses nothing', () => {
    const { found, texts } = remediesOf(full);
    expect(found.length).toBeGreaterThan(0);
    for (const text of texts) {
      const { cluster } = readDesign(designOf(text).documents);
      const [scenario] = cluster.scenarios.all;
      const run = scenario && simulate(cluster, inputOfScenario(scenario));
      expect(run?.verdicts.every(({ passed }) => passed)).toBe(true);
    }
  });

  it('a new node is added to the lists that name the node it is copied from', () => {
    const text = `storage "SAN2" { nodes = [HV-01, HV-02, HV-03] }\n${overfull}`;
    const { found, texts } = remediesOf(text);
    const last = texts[found.findIndex((remedy) => remedy.title.startsWith('Add node'))];
    expect(last).toContain('nodes = [HV-01, HV-02, HV-03, HV-04]');
    expect(last).toMatch(/node "HV-04" \{ memory = 32GB +\}/);
  });
});

describe('the remedy that adds a node', () => {
  it('copies the largest node, even if the last one is too small', () => {
    const text = overfull.replace(/^scenario/m, 'node SMALL { memory = 8GB }\nscenario');
    expect(remediesOf(text).found.map((remedy) => remedy.title)).toContain('Add node HV-04 with 32 GB');
  });
});

describe('remedies in a pool of two nodes', () => {
  const unstated = (plan: Partial<PoolPlan>): string =>
    poolDesign({ nodes: 2, ...plan }).replace('resiliency = two_way_mirror', '');
  const nested = 'Use a nested two-way mirror for V';
  const parity = 'Use nested mirror-accelerated parity for V';
  const again = 'A volume that exists must be created again. Nested resiliency rules out a third node.';
  const slower = again.replace('Nested', 'It writes more slowly than a mirror. Nested');

  it.each<readonly [Partial<PoolPlan>, readonly (readonly string[])[]]>([
    [
      {},
      [
        [nested, `That takes more space in the pool. ${again}`],
        [parity, `That takes more space in the pool. ${slower}`],
      ],
    ],
    [
      { size: '5TB' },
      [
        [nested, `Each node needs 6 drives instead of 4. ${again}`],
        [parity, `Each node needs 5 drives instead of 4. ${slower}`],
      ],
    ],
    [{ version: '2016' }, []],
  ])('for a failed drive while a node is away, with %j', (plan, expected) => {
    const { found } = remediesOf(`${unstated(plan)}\nscenario S { at 0s fail node N2  at 1h fail drive on node N1 }`);
    expect(found.map((remedy) => [remedy.title, remedy.remark])).toEqual(expected);
  });

  const tooFull = `${unstated({}).replace('memory = 1GB', 'memory = 40GB')}
group Other { owner = N2  virtual_machine Other { memory = 40GB } }
scenario S { at 0s fail node N2 }`;

  it('say that a further node changes the resiliency', () => {
    const added = remediesOf(tooFull).found.find(({ text }) => text.includes('node N3'));
    expect(added?.remark).toContain('must be created again, as three-way mirrors');
  });

  it('add no node to nested volumes', () => {
    const { texts } = remediesOf(tooFull.replace('size = 1TB', 'size = 1TB  resiliency = nested_two_way_mirror'));
    expect(texts.filter((text) => text.includes('node N3'))).toEqual([]);
  });
});
