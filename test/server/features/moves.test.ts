import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createDocument } from '../../../src/language/document';
import { readDesign } from '../../../src/model/design';
import { moveDetails } from '../../../src/presentation/moves';
import {
  moveDetailsRequest,
  stopMovesNotification,
  verifyMovesRequest,
  movesOutdatedNotification,
  movesTriedNotification,
  type MovesTriedParams,
  type MoveTable,
} from '../../../src/protocol/moves';
import { verdictIndex } from '../../../src/protocol/pages';
import { JobRunner } from '../../../src/server/jobs/runner';
import { headOf, machineGroup } from '../../simulation/support';
import { startClient, type TestClient } from '../client';

const uri = 'file:///designs/moves.hacluster';

const design = [
  headOf({ nodes: 3, version: '2022' }),
  machineGroup({ name: 'Big', group: 'owner = HV-01', memory: '20GB' }),
  machineGroup({ name: 'Other', group: 'owner = HV-02', memory: '20GB' }),
  machineGroup({ name: 'Tied', group: 'owner = HV-01', machine: 'possible_owners = [HV-01, HV-03]' }),
  machineGroup({ name: 'Idle', group: 'owner = HV-01  state = offline' }),
].join('\n');

const guid = '{b2c7a9d4-51aa-4f0e-8c11-7a44c0de0001}';
/** The path of its configuration file contains a volume GUID that only one node knows. */
const lost = `${headOf({ nodes: 2 })}
disk "LUN" { storage = SAN  volume { guid = "{6f1e1d0c-2f3b-4d0e-9a39-0d0ed1c1a001}"  guid_on HV-01 = "${guid}" } }
group "Lost" { owner = HV-01
  physical_disk LUN
  virtual_machine_configuration "Conf" { path = "\\\\?\\Volume${guid}\\vm.xml"  depends_on = LUN }
  virtual_machine "Lost" { memory = 2GB  configuration = Conf  depends_on = Conf and LUN }
}`;

/** Formats a row of the table as text. */
function formatRow({ rows, verdicts }: MoveTable, row: number, letters: string): string {
  const words = Array.from(letters, (letter) => verdicts[verdictIndex(letter, 0) ?? -1]?.word ?? 'unknown');
  return `${rows[row]?.group ?? '?'}: ${words.join(', ')}`;
}

/** Its jobs only end when they are canceled. */
class EndlessRunner extends JobRunner {
  protected execute(
    _name: unknown,
    _params: unknown,
    { signal }: { readonly signal: AbortSignal },
  ): Promise<'canceled'> {
    return new Promise((resolve) => signal.addEventListener('abort', () => resolve('canceled')));
  }
}

let client: TestClient;
let tried: MovesTriedParams[] = [];

beforeEach(async () => {
  tried = [];
  client = await startClient();
  client.connection.onNotification(movesTriedNotification, (params: MovesTriedParams) => void tried.push(params));
});

afterEach(() => {
  expect(client.logged).toEqual([]);
});

async function begin(text = design): Promise<MoveTable> {
  client.open(uri, text);
  const result = await client.request(verifyMovesRequest, { uri });
  if (result.kind !== 'table') throw new Error(`No table: ${JSON.stringify(result)}`);
  return result.table;
}

describe('the table of moves', () => {
  it('is filled row by row: where each group starts, and why it does not', async () => {
    const table = await begin();
    expect(table).toMatchObject({ nodes: ['HV-01', 'HV-02', 'HV-03'], idle: 1 });
    expect(table.rows.map(({ detail }) => detail)).toEqual(['20 GB', '20 GB', '4 GB']);
    await expect.poll(() => tried.at(-1)?.state).toBe('done');
    const lines = tried.flatMap(({ first, rows }) =>
      rows.map((letters, index) => formatRow(table, first + index, letters)),
    );
    expect(lines).toEqual([
      'Big: is here, no memory, starts',
      'Other: no memory, is here, starts',
      'Tied: is here, not allowed, starts',
    ]);
    const title = '2 of 3 roles do not start on every possible owner';
    const verdict = { state: 'failed', title, detail: '2 of 5 moves fail.' };
    expect(tried.at(-1)?.progress).toEqual({ done: 5, total: 5, run: 3, failed: 2, failedRows: 2, verdict });
  });

  it.each<readonly [string, number, number, object, readonly string[]]>([
    [
      'a refusal with the memory it is about',
      0,
      1,
      {
        title: 'Big does not start on HV-02',
        sentence:
          'Role Big cannot be moved: HV-02 cannot run the role because it does not have enough free memory. It needs 20.1 GB; HV-02 has 9.9 GB free.',
        action: 'move group Big to HV-02',
      },
      ['role Big', 'node HV-02'],
    ],
    [
      'what bars a node',
      2,
      1,
      {
        title: 'Tied cannot be on HV-02',
        sentence: 'Tied can only be owned by HV-01 and HV-03. This move was not simulated.',
        action: null,
      },
      ['Tied', 'role Tied', 'node HV-02'],
    ],
    ['where it is now', 0, 0, { title: 'Big is on HV-01', action: null }, ['role Big', 'node HV-01']],
    [
      'how long a move takes',
      2,
      2,
      { title: 'Tied starts on HV-03', action: 'move group Tied to HV-03' },
      ['role Tied', 'node HV-03'],
    ],
  ])('explains a cell %s', async (_, row, column, details, links) => {
    const { id } = await begin();
    await expect.poll(() => tried.at(-1)?.state).toBe('done');
    const found = await client.request(moveDetailsRequest, { id, row, column });
    expect(found).toMatchObject(details);
    expect(found?.links.map(({ label }) => label)).toEqual(links);
    for (const { label, line } of found?.links ?? []) {
      const name = label.split(' ').at(-1) ?? '?';
      expect(design.split('\n')[line]).toContain(name);
    }
  });

  it('shows the owner node before the row is verified', () => {
    const { cluster } = readDesign([createDocument(uri, design)]);
    const [group, node] = [cluster.groups.get('big'), cluster.nodes.get('hv-01')];
    if (!group || !node) throw new Error('The design has lost its group or its node.');
    const details = moveDetails(cluster, { group, node, isHere: false }, () => undefined);
    expect(details).toMatchObject({ title: 'Big is on HV-01', action: null });
  });

  it('reports the outage of virtual machines in the group only', () => {
    // No node but HV-03 has enough memory for it, so it moves there after several attempts.
    const late = machineGroup({ name: 'Late', group: 'owner = HV-02', memory: '25GB' });
    const { cluster } = readDesign([createDocument(uri, `${design}\n${late}`)]);
    const [group, node] = [cluster.groups.get('tied'), cluster.nodes.get('hv-03')];
    if (!group || !node) throw new Error('The design has lost its group or its node.');
    const { sentence } = moveDetails(cluster, { group, node, isHere: false }, () => undefined);
    expect(sentence).toMatch(/, without an outage\.$/);
  });

  it('reports the first failure on the node with its resource', async () => {
    const { id } = await begin(lost);
    const found = await client.request(moveDetailsRequest, { id, row: 0, column: 1 });
    expect(found?.title).toBe('Lost does not start on HV-02');
    expect(found?.sentence).toMatch(/^Conf fails on HV-02: HV-02 does not have volume/);
    expect(found?.links.map(({ label }) => label)).toEqual(['Conf', 'role Lost', 'node HV-02']);
  });

  it('can be stopped before or after the work has begun, and is then discarded', async () => {
    client.stop();
    client = await startClient(undefined, { createRunner: () => new EndlessRunner() });
    client.connection.onNotification(movesTriedNotification, (params: MovesTriedParams) => void tried.push(params));
    const { id } = await begin();
    await client.connection.sendNotification(stopMovesNotification, { id, forget: false });
    await expect.poll(() => tried.at(-1)?.state).toBe('stopped');
    await client.connection.sendNotification(stopMovesNotification, { id, forget: true });
    expect(await client.request(moveDetailsRequest, { id, row: 0, column: 0 })).toBeNull();
  });

  it('cancels earlier work on the same design', async () => {
    const first = await begin();
    const again = await client.request(verifyMovesRequest, { uri });
    const second = again.kind === 'table' ? again.table.id : 0;
    await expect.poll(() => tried.at(-1)?.state).toBe('done');
    expect(tried.filter(({ state }) => state !== 'working').map(({ id }) => id)).toEqual([second]);
    expect(second).toBeGreaterThan(first.id);
  });

  it('reports once that an element has changed, but not for comments and scenarios', async () => {
    const outdated: unknown[] = [];
    client.connection.onNotification(movesOutdatedNotification, (params: unknown) => void outdated.push(params));
    const { id } = await begin();
    const start = { line: 0, character: 0 };
    const insert = (version: number, text: string): void => {
      client.change(uri, version, [{ range: { start, end: start }, text }]);
    };
    insert(2, '# \n');
    insert(3, 'scenario "Nothing" { at 0s fail node HV-01 }\n');
    await client.request(moveDetailsRequest, { id, row: 0, column: 1 });
    expect(outdated).toEqual([]);
    insert(4, 'network "A" { }\n');
    insert(5, 'network "B" { }\n');
    const found = await client.request(moveDetailsRequest, { id, row: 0, column: 1 });
    expect(outdated).toEqual([{ id, isOutdated: true }]);
    const line = design.split('\n').findIndex((one) => one.includes('group "Big"')) + 4;
    expect(found?.links[0]).toMatchObject({ label: 'role Big', line });
    client.change(uri, 6, [{ text: design }]);
    await expect.poll(() => outdated.at(-1)).toEqual({ id, isOutdated: false });
  });

  it('is refused for a design with errors, each with its line', async () => {
    client.open(uri, `${design}\ngroup "X" { owner = Nobody }`);
    const result = await client.request(verifyMovesRequest, { uri });
    expect(result).toMatchObject({ kind: 'refused', problems: [{ place: { uri } }] });
    expect(JSON.stringify(result)).toContain('Nobody');
    expect(await client.request(verifyMovesRequest, { uri: 'file:///other.hacluster' })).toEqual({ kind: 'unknown' });
  });
});
