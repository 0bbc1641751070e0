import { beforeEach, describe, expect, it } from 'vitest';
import { lineStatesRequest, type LineState } from '../../../src/protocol/simulation';
import { clinic } from '../../support/targets';
import { startClient, type TestClient } from '../client';
import { twoNodes, lineOf } from '../two-nodes-2008';

const uri = 'file:///designs/two-nodes-2008.hacluster';
const everything = [{ start: 0, end: 1000 }];
let client: TestClient;
let seq = 0;

beforeEach(async () => {
  client = await startClient();
  client.open(uri, twoNodes);
});

function ask(command: string, given: object = {}): void {
  seq += 1;
  client.debug('one', { seq, type: 'request', command, arguments: given });
}

/** Simulates the failure of HostA to the end, or only to the first event. */
async function simulate(toEnd: boolean): Promise<void> {
  ask('initialize', { adapterID: 'hacluster', pathFormat: 'path' });
  ask('launch', { program: uri, faults: ['0s fail node HostA'] });
  ask('configurationDone');
  await expect.poll(() => client.stepNotifications.length).toBeGreaterThan(0);
  if (!toEnd) return;
  const before = client.stepNotifications.length;
  ask('continue', { threadId: 1 });
  await expect.poll(() => client.stepNotifications.length).toBeGreaterThan(before);
}

async function statesIn(ranges = everything): Promise<readonly LineState[] | null> {
  return client.request(lineStatesRequest, { uri, ranges });
}

async function stateAt(text: string, design = twoNodes): Promise<LineState | undefined> {
  return (await statesIn())?.find(({ line }) => line === lineOf(design, text));
}

describe('states at the ends of lines', () => {
  it('are absent before and after a simulation', async () => {
    expect(await statesIn()).toBe(null);
    await simulate(false);
    expect(await statesIn()).not.toEqual([]);
    client.endDebug('one');
    expect(await statesIn()).toBe(null);
  });

  it('are absent for a file that is not open', async () => {
    expect(await client.request(lineStatesRequest, { uri: 'file:///designs/b.hacluster', ranges: everything })).toBe(
      null,
    );
  });

  it('include applications, with the causes of their outages', async () => {
    const design = `${clinic.replaceAll(/\bC\b(?!:)/g, 'HostA')}\n`;
    client = await startClient();
    client.open(uri, design);
    await simulate(true);
    const state = await stateAt('application Records', design);
    expect([state?.text, state?.because.at(-1)]).toEqual(['online', '0 s  fail node HostA']);
  });

  it('say at the first event that the node has just failed, and why', async () => {
    await simulate(false);
    expect(await stateAt('node "HostA"')).toMatchObject({ text: 'down', tone: 'out', changed: true });
    expect((await stateAt('node "HostA"'))?.because).toEqual(['0 s  HostA loses power', '0 s  fail node HostA']);
    expect(await stateAt('node "HostB"')).toMatchObject({ tone: 'well', changed: false, because: [] });
    expect((await stateAt('node "HostB"'))?.text).toMatch(/^up · \d+(?:\.\d)? GB free$/);
    expect((await stateAt('storage "SAN1"'))?.text).toBe('online');
    expect((await stateAt('cluster "HV-CLUSTER"'))?.text).toMatch(/^running · \d of 3 votes, 2 needed$/);
  });

  it('show the final owners and their causes at the end', async () => {
    await simulate(true);
    expect(await stateAt('group "VM2"')).toMatchObject({ text: 'online on HostB', tone: 'well' });
    expect(await stateAt('virtual_machine "VM2"')).toMatchObject({ text: 'online on HostB', tone: 'well' });
    expect(await stateAt('disk "LUN2"')).toMatchObject({ text: 'online on HostB' });
    const because = (await stateAt('group "VM2"'))?.because ?? [];
    expect(because[0]).toContain('VM2');
    expect(because.at(-1)).toBe('0 s  fail node HostA');
  });

  it('are only returned for the requested lines', async () => {
    await simulate(false);
    const line = lineOf(twoNodes, 'node "HostB"');
    expect((await statesIn([{ start: line, end: line }]))?.map((state) => state.line)).toEqual([line]);
    expect(await statesIn([{ start: -20, end: -10 }])).toEqual([]);
    expect(await statesIn([{ start: 5000, end: 5010 }])).toEqual([]);
  });

  it('follow the text while it is edited, also in the declaration itself', async () => {
    await simulate(false);
    const top = { start: { line: 0, character: 0 }, end: { line: 0, character: 0 } };
    client.change(uri, 2, [{ range: top, text: '# above\n\n' }]);
    const head = lineOf(twoNodes, 'node "HostA"') + 2;
    const inside = { line: head, character: 'node "HostA" { '.length };
    client.change(uri, 3, [{ range: { start: inside, end: inside }, text: 'processors = 4 ' }]);
    const states = await statesIn();
    expect(states?.find(({ line }) => line === head)).toMatchObject({ text: 'down', changed: true });
  });

  it('show one state for each line, of its first element', async () => {
    const states = async (): Promise<readonly number[]> => ((await statesIn()) ?? []).map(({ line }) => line);
    await simulate(false);
    const lines = await states();
    expect(lines).toEqual([...new Set(lines)].sort((a, b) => a - b));
    expect(lines.length).toBeGreaterThan(10);
  });
});
