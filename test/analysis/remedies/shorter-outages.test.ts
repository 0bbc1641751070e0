import { describe, expect, it } from 'vitest';
import { findRemedies } from '../../../src/analysis/remedies/remedies';
import { shorterPeriod } from '../../../src/analysis/remedies/settings';
import { editedDocument } from '../../../src/checks/fix';
import { runToEnd } from '../../../src/util/slices';
import { inputOfScenario } from '../../../src/run/input';
import { remedyRow } from '../../../src/presentation/result/result';
import { simulate } from '../../../src/simulation/simulate';
import { headOf, machineGroup } from '../../simulation/support';
import { designOf } from '../../support/design';
import { runOf } from '../../support/result';

interface Tried {
  /** Title, line and outcome of each change, as shown on the result page. */
  readonly rows: readonly (readonly (string | null)[])[];
  /** The text of the design with each of the changes. */
  readonly texts: readonly string[];
}

/** Returns the changes that shorten the outages in the only scenario of a design. */
function triedIn(text: string): Tried {
  const { cluster, documents } = designOf(text);
  const [scenario] = cluster.scenarios.all;
  if (!scenario) throw new Error('The design of the test has no scenario.');
  const run = simulate(cluster, inputOfScenario(scenario));
  const tried = runToEnd(findRemedies({ documents, cluster, findings: [] }, run));
  return {
    rows: tried.map(remedyRow).map(({ title, line, outcome }) => [title, line, outcome]),
    texts: tried.map(({ remedy }) => documents.map((one) => editedDocument(one, remedy.edits).text()).join('\n')),
  };
}

interface Plan {
  readonly version?: string;
  readonly cluster?: string;
  /** Additional lines for the group of V. */
  readonly group?: string;
  readonly scenario: string;
}

/** Four hosts in two sites with one rack each. V and W run on the first host. */
function sites({ version = '2022', cluster = '', group = '', scenario }: Plan): string {
  const head = headOf({ nodes: 4, version, cluster, quorum: 'witness = "\\\\DC\\W"' });
  const placed = head.replaceAll(/node "HV-0(\d)" {/g, (node, digit) => `${node} rack = ${digit < '3' ? 'R1' : 'R2'} `);
  return [
    placed,
    'site North { }\nsite South { }\nrack R1 { site = North }\nrack R2 { site = South }',
    machineGroup({ name: 'V', group: `owner = HV-01  ${group}` }),
    machineGroup({ name: 'W', group: 'owner = HV-01' }),
    `scenario "S" { ${scenario} }`,
  ].join('\n');
}

const instead = 'Resiliency period of 10 s instead of';
const byDefault = 'resiliency_default_period = 10s';
const shorter = 'V is back after 1 min 52 s instead of 5 min 42 s';
const lost = 'at 0s fail node HV-01';

describe('a shorter resiliency period', () => {
  it.each<readonly [string, Plan, Tried['rows']]>([
    ['as installed', { scenario: lost }, [[`${instead} 4 min`, byDefault, shorter]]],
    [
      'a group has a longer one of its own',
      { group: 'resiliency_period = 6m', scenario: lost },
      [[`${instead} 6 min, also for V`, byDefault, 'V is back after 1 min 52 s instead of 7 min 42 s']],
    ],
    ...[
      // Nodes in different sites can miss 20 heartbeats, others 10.
      ['fail rack R1', '1 min 52 s', '42 s'],
      ['fail site North', '1 min 52 s', '42 s'],
      ['isolate node HV-01', '1 min 52 s', '42 s'],
      ['crash cluster_service on node HV-01', '1 min 32 s', '22 s'],
    ].flatMap(([action = '', outage = '', seconds = '']): (readonly [string, Plan, Tried['rows']])[] => [
      [
        action,
        { scenario: `at 0s ${action}` },
        [[`${instead} 4 min`, byDefault, `V is back after ${outage} instead of 5 min ${seconds}`]],
      ],
      [
        `${action}, a group has a longer one of its own`,
        { group: 'resiliency_period = 6m', scenario: `at 0s ${action}` },
        [[`${instead} 6 min, also for V`, byDefault, `V is back after ${outage} instead of 7 min ${seconds}`]],
      ],
    ]),
    [
      'only a group has a long one',
      { cluster: 'resiliency_default_period = 5s', group: 'resiliency_period = 6m', scenario: lost },
      [[`${instead} 6 min for V`, 'resiliency_period = 10s', 'V is back after 1 min 52 s instead of 7 min 42 s']],
    ],
    ['it is short already', { cluster: byDefault, scenario: lost }, []],
    ['releases without one', { version: '2012R2', scenario: lost }, []],
    ['a node that is stopped in order', { scenario: 'at 0s stop node HV-01' }, []],
    [
      'an expectation comes true with it',
      { scenario: `${lost}\n  expect V online on HV-02 within 2m` },
      [[`${instead} 4 min`, byDefault, shorter]],
    ],
  ])('%s', (_, plan, rows) => {
    expect(triedIn(sites(plan)).rows).toEqual(rows);
  });

  it('is written into the cluster and into groups with one of their own', () => {
    const { texts } = triedIn(sites({ group: 'resiliency_period = 6m', scenario: lost }));
    expect(texts.map((text) => text.match(/resiliency\w+ += \w+/g))).toEqual([[byDefault, 'resiliency_period = 10s']]);
  });
});

describe('a witness for a guest cluster', () => {
  const pair = (quorum: string): string =>
    [
      headOf({ nodes: 2, version: '2012R2' }),
      machineGroup({ name: 'A', group: 'owner = HV-01' }),
      machineGroup({ name: 'B', group: 'owner = HV-02' }),
      `guest_cluster SQL { members = [A, B]  ${quorum}  group DB { owner = A  generic_service Engine } }`,
      'scenario "S" { at 0s fail node HV-01 }',
    ].join('\n');

  it.each<readonly [string, string, Tried['rows']]>([
    [
      'it has none',
      '',
      [
        [
          'Use a file share witness on another server for SQL',
          'witness = "\\\\fileserver\\witness"',
          'SQL is back after 13 s instead of 1 min 40 s',
        ],
      ],
    ],
    ['it has one', 'quorum { witness = "\\\\DC\\SQL" }', []],
  ])('%s', (_, quorum, rows) => {
    expect(triedIn(pair(quorum)).rows).toEqual(rows);
  });
});

it('names the price of a shorter resiliency period', () => {
  const design = `cluster C { version = "2022"  quorum { witness = "account" } }
node HV-01 { memory = 64GB }
node HV-02 { memory = 64GB }
group V { owner = HV-01  virtual_machine V { memory = 8GB } }`;
  expect(shorterPeriod(...runOf(design, lost)).map(({ price }) => price)).toEqual([
    'A brief network fault then restarts VMs that it would only have paused.',
  ]);
});
