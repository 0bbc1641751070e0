import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import {
  toleranceDetailsRequest,
  findToleranceNotification,
  toleranceChangedNotification,
  verifyToleranceRequest,
  type ToleranceDetails,
  type ToleranceTable,
  type VerifyToleranceParams,
} from '../../../src/protocol/tolerance';
import { inputOfScenario } from '../../../src/run/input';
import { simulate } from '../../../src/simulation/simulate';
import { atOnce, headOf, machineGroup, runOf } from '../../simulation/support';
import { clusterOf } from '../../support/design';
import { startClient, type TestClient } from '../client';

const uri = 'file:///designs/tolerance.hacluster';

/** Without HV-01, no node has enough memory for Big. */
const design = [
  headOf({ nodes: 3, version: '2022', cluster: atOnce, node: 'mtbf = 700d  mttr = 4h' }),
  machineGroup({ name: 'Big', group: 'owner = HV-01', memory: '24GB' }),
  machineGroup({ name: 'Second', group: 'owner = HV-02', memory: '12GB' }),
  machineGroup({ name: 'Third', group: 'owner = HV-03', memory: '12GB' }),
  machineGroup({ name: 'Tied', group: 'owner = HV-03', machine: 'possible_owners = [HV-03]' }),
].join('\n');

let client: TestClient;
let tables: ToleranceTable[] = [];

beforeEach(async () => {
  tables = [];
  client = await startClient();
  client.connection.onNotification(
    toleranceChangedNotification,
    ({ table }: { readonly table: ToleranceTable }) => void tables.push(table),
  );
});

afterEach(() => {
  expect(client.logged).toEqual([]);
});

/** The table at the end of the work. */
async function verified(choice: Partial<VerifyToleranceParams> = {}, text = design): Promise<ToleranceTable> {
  client.open(uri, text);
  const result = await client.request(verifyToleranceRequest, { uri, failures: 1, kinds: undefined, ...choice });
  if (result.kind !== 'table') throw new Error(`No table: ${JSON.stringify(result)}`);
  await expect.poll(() => tables.at(-1)?.isWorking, { timeout: 20_000 }).toBe(false);
  const last = tables.at(-1);
  if (last?.id !== result.table.id) throw new Error('The table of this verification has not come.');
  return last;
}

/** Rows as lines: `HV-01: Big down`. */
function linesOf({ rows, columns }: ToleranceTable): readonly string[] {
  return rows.map(
    ({ name, cells }) =>
      `${name}: ${cells.map(({ column, tone }) => `${columns[column]?.name ?? '?'} ${tone}`).join(', ')}`,
  );
}

async function detailsOf(
  { id, rows, columns }: ToleranceTable,
  row: string,
  column: string,
): Promise<ToleranceDetails> {
  const [rowId = '', columnId = ''] = [
    rows.find(({ name }) => name === row)?.id,
    columns.find(({ name }) => name === column)?.id,
  ];
  const details = await client.request(toleranceDetailsRequest, { id, row: rowId, column: columnId });
  if (!details) throw new Error(`No details of ${row} and ${column}.`);
  return details;
}

describe('the table of failures', () => {
  it('shows what each failure does to each virtual machine', async () => {
    const table = await verified();
    expect(table.kinds.map(({ kind }) => kind)).toEqual(['node', 'disk', 'storage']);
    expect(linesOf(table)).toEqual([
      'HV-01: Big down',
      'SAN: Big down, Second down, Third down, Tied down',
      'Big disk: Big down',
      'Second disk: Second down',
      'Third disk: Third down',
      'Tied disk: Tied down',
      'HV-03: Tied unprotected, Third restarts',
      'HV-02: Second restarts',
      'Witness: ',
    ]);
    expect(table.verdict.title).toBe('Does not survive the loss of HV-01, nor of SAN');
    expect(table.verdict.state).toBe('failed');
    expect(table.singlePoints.facts.map(({ name, text }) => `${name}: ${text}`)).toEqual([
      'SAN: All 4 VMs stay down',
      'HV-01: Big stays down: manual steps recover it',
    ]);
    expect(table.singlePoints.facts.map(({ causes }) => causes.join(' '))).toEqual([
      expect.stringMatching(
        /^After the loss of storage SAN with its 5 disks, .* stays down: disk Big disk is unavailable\. Mirror its data/,
      ),
      'After the loss of node HV-01, Big stays down: no node has enough free memory.',
    ]);
    expect(table.singlePoints.facts.map(({ fixes }) => fixes[0]?.action)).toEqual(['acceptPoint', undefined]);
    expect(table.downtimes.rows.map(({ members }) => members).join()).toContain('Big');
    expect(table.verdict.detail).toBe(
      'If HV-01 fails, Big stays down because no node has enough free memory; manual steps recover it; Tied is not protected.',
    );
  });

  it('marks an accepted single point, and does not offer to accept it again', async () => {
    const text = design.replace(/^storage "SAN"/m, '# hacluster-disable-next-line design/single-point-of-failure\n$&');
    const { singlePoints } = await verified({}, text);
    expect(singlePoints.facts[0]).toMatchObject({ name: 'SAN', text: 'All 4 VMs stay down · accepted', fixes: [] });
  });

  it('explains a cell: reason, memory, declarations and the smallest sets', async () => {
    const details = await detailsOf(await verified(), 'HV-01', 'Big');
    expect(details.title).toBe('HV-01 fails: Big stays down');
    expect(details.sentences).toEqual([
      'Reason: no node has enough free memory.',
      expect.stringMatching(
        /^It needs 24\.1 GB\. Free memory when the cluster tried to place it: HV-02 .* GB and HV-03 .* GB\.$/,
      ),
      'It needs an administrator: manual steps recover it.',
    ]);
    expect(details.links.map(({ label }) => label)).toEqual(['node HV-01', 'role Big']);
    expect(details.sets).toEqual(['HV-01', 'SAN', 'Big disk']);
  });

  it.each<readonly [string, string, readonly string[]]>([
    ['HV-02', 'Second', ['Second has booted and is available']],
    ['HV-02', 'Big', []],
    ['HV-01', 'Big', []],
  ])('lists the steps of an outage that ends: %s and %s', async (row, column, last) => {
    const { steps } = await detailsOf(await verified(), row, column);
    expect(steps.slice(-1).map(({ text }) => text)).toEqual(last);
  });

  it.each([
    ['HV-01', 'Big', 'Big', false],
    ['HV-02', 'Second', 'Second', true],
    ['HV-02', 'Big', 'no outage', true],
  ])('offers a scenario for %s and %s, which the design passes if it survives', async (row, column, about, passes) => {
    const { scenario, actions } = await detailsOf(await verified(), row, column);
    expect(scenario).toContain(about);
    const cluster = clusterOf(`${design}\n${scenario}`);
    expect(cluster.scenarios.all).toHaveLength(1);
    const run = runOf(cluster, actions);
    const [saved] = cluster.scenarios.all;
    expect(saved && simulate(cluster, inputOfScenario(saved)).verdicts.map(({ passed }) => passed)).toEqual([passes]);
    expect(run.outages.some(({ subject, to_ms }) => subject.name === column && to_ms === null)).toBe(!passes);
  });

  it('finds a virtual machine or a failure by its name', async () => {
    const { id } = await verified();
    await client.connection.sendNotification(findToleranceNotification, { id, words: 'second' });
    await expect.poll(() => tables.at(-1)?.columns.map(({ name }) => name)).toEqual(['Second']);
    await client.connection.sendNotification(findToleranceNotification, { id, words: 'hv-01' });
    await expect
      .poll(() => linesOf(tables.at(-1) ?? ({ rows: [], columns: [] } as never)))
      .toEqual(['HV-01: Big down']);
  });

  it('simulates the kinds and the number of failures that are selected', async () => {
    const table = await verified({ failures: 2, kinds: ['node'] });
    expect(table.total).toBe(6);
    expect(table.rows.map(({ name }) => name)).toContain('HV-02 + HV-03');
  });

  it.each<readonly [string, Partial<VerifyToleranceParams>, string]>([
    ['the default', {}, 'pending'],
    ['nodes only', { kinds: ['node'] }, 'online'],
    ['the storage only', { kinds: ['storage'] }, 'pending'],
    ['two failures at once', { failures: 2, kinds: ['node', 'storage'] }, 'pending'],
  ])('warns of the storage if any one node is survived: %s', async (_, choice, state) => {
    const small = design.replace('24GB', '4GB').replace('possible_owners = [HV-03]', '');
    expect((await verified(choice, small)).verdict.state).toBe(state);
  });

  it('fails switches and adapters in place of the networks that they carry', async () => {
    const { kinds } = await verified({}, readFileSync('examples/two-switches.hacluster', 'utf8'));
    expect(kinds.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['switch', 'adapter']));
    expect(kinds.map(({ kind }) => kind)).not.toContain('network');
  });

  it('is refused for a design with errors', async () => {
    client.open(uri, `${design}\ngroup "X" { owner = Nobody }`);
    const result = await client.request(verifyToleranceRequest, { uri, failures: 1, kinds: undefined });
    expect(result).toMatchObject({ kind: 'refused', problems: [{ place: { uri } }] });
  });
});
