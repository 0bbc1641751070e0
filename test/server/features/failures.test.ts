/** The requests of the page *Failures*, through the server. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { type FailuresQuery, failuresQueryRequest } from '../../../src/protocol/failures';
import { planActionRequest, planRequest, stopPlanNotification } from '../../../src/protocol/planning';
import { findRemediesRequest, remedyCellsRequest } from '../../../src/protocol/remedies';
import { inputOfScenario } from '../../../src/run/input';
import { simulate } from '../../../src/simulation/simulate';
import { atOnce, headOf, machineGroup } from '../../simulation/support';
import { clusterOf } from '../../support/design';
import { cardIn, failuresPageOf, gridOf, linesOfGrid } from '../../support/grid';
import { keptApart } from '../../support/remedies';
import { startClient, type TestClient } from '../client';

const uri = 'file:///designs/failures.hacluster';

/** Without HV-01, no node has enough memory for Big. */
const design = [
  headOf({ nodes: 3, version: '2022', cluster: atOnce, node: 'mtbf = 700d  mttr = 4h' }),
  machineGroup({ name: 'Big', group: 'owner = HV-01', memory: '24GB' }),
  machineGroup({ name: 'Second', group: 'owner = HV-02', memory: '12GB' }),
  machineGroup({ name: 'Third', group: 'owner = HV-03', memory: '12GB' }),
  machineGroup({ name: 'Tied', group: 'owner = HV-03', machine: 'possible_owners = [HV-03]' }),
].join('\n');

const address = { service: 'virtual_machine second', column: 'node hv-02' };
const withError = `${design}\ngroup "X" { owner = Nobody }`;

async function clientWith(text: string): Promise<TestClient> {
  const client = await startClient();
  client.open(uri, text);
  return client;
}

function ask(client: TestClient, query: FailuresQuery) {
  return client.request(failuresQueryRequest, { uri, values: {}, query });
}

describe('the answer', () => {
  it('has the verdict, the grid and the card of the gravest cell', async () => {
    const client = await clientWith(design);
    expect(await client.request(planRequest, { uri, part: 'failures', values: {} })).toMatchObject({
      verdict: { state: 'failed', title: 'Does not survive the loss of HV-01, nor of SAN' },
      grid: { gravest: { row: 'virtual_machine big', column: 'node hv-01' } },
      card: { address: { service: 'virtual_machine big', column: 'node hv-01' } },
      remedies: { page: 'tolerance' },
      lacksPatchNight: false,
    });
  });

  it('shows what each node does to each virtual machine', () => {
    const { grid } = failuresPageOf(design);
    const groups = grid.groups.filter(({ folded }) => folded?.label === 'Worst of 3 nodes');
    expect(linesOfGrid({ ...grid, groups }).toSorted()).toEqual([
      'Big: HV-01 red 64m',
      'Second: HV-02 green 1.7m',
      'Third: HV-03 green 1.7m',
      'Tied: HV-03 amber 4.1h',
    ]);
  });

  it('fails switches and adapters in place of the networks that they carry', () => {
    const kinds = gridOf(readFileSync('examples/two-switches.hacluster', 'utf8')).columns.map(({ kind }) => kind);
    expect(kinds).toEqual(expect.arrayContaining(['switch', 'adapter']));
    expect(kinds).not.toContain('network');
  });

  it.each(['failures', 'availability'] as const)('of the page %s is refused for a design with errors', async (part) => {
    const client = await clientWith(withError);
    expect(await client.request(planRequest, { uri, part, values: {} })).toHaveProperty('refused');
  });
});

describe('a query', () => {
  it.each<readonly [FailuresQuery, object]>([
    [{ topic: 'card', address }, { card: { address, actions: ['0s fail node HV-02'] } }],
    [{ topic: 'search', words: 'second' }, { grid: { rows: [{ label: 'Second' }] } }],
    [
      { topic: 'combinations', failures: 2, kinds: ['node'], words: 'HV-03' },
      { combinations: { losses: [{ address: { column: 'node hv-02\nnode hv-03' } }] } },
    ],
  ])('%j has its reply', async (query, reply) => {
    expect(await ask(await clientWith(design), query)).toMatchObject({ topic: query.topic, ...reply });
  });

  it.each([
    ['a service that is gone', design, { ...address, service: 'virtual_machine gone' }],
    ['a node that is gone', design, { ...address, column: 'node gone' }],
    ['a design with errors', withError, address],
  ])('about %s has none', async (_, text, asked) => {
    expect(await ask(await clientWith(text), { topic: 'card', address: asked })).toBeNull();
  });

  it('is ended by a newer one on its topic, and by no other', async () => {
    const client = await clientWith(design);
    const replies = await Promise.all([
      ask(client, { topic: 'search', words: 's' }),
      ask(client, { topic: 'card', address }),
      ask(client, { topic: 'search', words: 'se' }),
    ]);
    expect(replies.map((reply) => reply?.topic)).toEqual([undefined, 'card', 'search']);
  });

  it('is ended when the page stops', async () => {
    const client = await clientWith(design);
    const reply = ask(client, { topic: 'combinations', failures: 3, kinds: ['node', 'disk'], words: '' });
    await client.connection.sendNotification(stopPlanNotification, { uri, parts: ['failures'] });
    expect(await reply).toBeNull();
  });
});

describe('a card', () => {
  it.each([
    ['Big', 'HV-01', false],
    ['Second', 'HV-02', true],
  ])('of %s and %s has a scenario, which passes if the service is back by itself', (row, column, passes) => {
    const cluster = clusterOf(`${design}\n${cardIn(design, row, column).scenario}`);
    const verdicts = cluster.scenarios.all.flatMap((scenario) => simulate(cluster, inputOfScenario(scenario)).verdicts);
    expect(verdicts.map(({ passed }) => passed)).toEqual([passes]);
  });

  it('offers to accept a single point of failure, but only once', () => {
    const text = design.replace(/^storage "SAN"/m, '# hacluster-disable-next-line design/single-point-of-failure\n$&');
    expect([design, text].map((own) => cardIn(own, 'Big', 'SAN').fixes)).toEqual([
      [{ action: 'acceptPoint', kind: 'storage', name: 'SAN' }],
      [],
    ]);
  });

  it.each([
    ['stepThroughCell', { kind: 'simulate', actions: ['0s fail node HV-02'] }],
    ['addCellScenario', { kind: 'edit', files: [{ uri }] }],
  ] as const)('has the button %s', async (action, result) => {
    const client = await clientWith(design);
    const press = (column: string) =>
      client.request(planActionRequest, { uri, action, values: {}, texts: [address.service, column] });
    expect(await press(address.column)).toMatchObject(result);
    expect(await press('node gone')).toHaveProperty('refused');
  });
});

it('a remedy shows the cells that it changes, until the design changes', async () => {
  const client = await clientWith(keptApart);
  const params = { uri, page: 'tolerance', title: 'Make Apart a soft rule' } as const;
  expect(await client.request(remedyCellsRequest, params)).toBeNull();

  await client.request(findRemediesRequest, { uri, search: 1, question: { page: 'tolerance' } });
  const { grid } = (await client.request(remedyCellsRequest, params)) ?? {};
  expect(grid && linesOfGrid(grid)).toEqual(['WEB1: A green 6m', 'WEB2: B green 6m']);
  expect(grid?.rows[0]?.cells['node a']).toHaveProperty('before');

  client.open(uri, keptApart.replace('8GB', '60GB'));
  expect(await client.request(remedyCellsRequest, params)).toBeNull();
});
