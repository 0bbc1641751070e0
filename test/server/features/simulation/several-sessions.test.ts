import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createDocument } from '../../../../src/language/document';
import { readDesign } from '../../../../src/model/design';
import { differenceRequest, type DifferenceResult } from '../../../../src/protocol/branch';
import { diagramRequest } from '../../../../src/protocol/diagram';
import { isRecord } from '../../../../src/protocol/parse';
import { faultsRequest, moveTargetsRequest, movesRequest, textChangedEvent } from '../../../../src/protocol/simulation';
import { faultChoices } from '../../../../src/server/features/simulation/faults';
import { startClient, type TestClient } from '../../client';
import { twoNodes } from '../../two-nodes-2008';

const uri = 'file:///designs/two-nodes-2008.hacluster';

let client: TestClient;
let seq = 0;

beforeEach(async () => {
  client = await startClient();
  client.open(uri, twoNodes);
});

afterEach(() => {
  expect(client.logged).toEqual([]);
});

function ask(session: string, command: string, given: object = {}): void {
  seq += 1;
  client.debug(session, { seq, type: 'request', command, arguments: given });
}

/** Starts a session and waits for its first stop. */
async function begin(session: string, launch: object): Promise<void> {
  const before = client.stepNotifications.length;
  ask(session, 'initialize', { adapterID: 'hacluster', pathFormat: 'path' });
  ask(session, 'launch', { program: uri, ...launch });
  await expect.poll(() => sent(session)).toContain('initialized');
  ask(session, 'configurationDone');
  await expect.poll(() => client.stepNotifications.length).toBeGreaterThan(before);
}

/** Moves a session and waits until it has stopped. */
async function move(session: string, command: string, given: object = {}): Promise<void> {
  const before = client.stepNotifications.length;
  ask(session, command, { threadId: 1, ...given });
  await expect.poll(() => client.stepNotifications.length).toBeGreaterThan(before);
}

/** Returns the answered commands and the events of a session, in order. */
function sent(session: string): unknown[] {
  return client.debugMessages
    .filter((params) => params.session === session)
    .map(({ message }) => (isRecord(message) ? (message['command'] ?? message['event']) : undefined));
}

describe('two sessions of one design', () => {
  const compare = (lead: 'own' | 'other'): Promise<DifferenceResult> =>
    client.request(differenceRequest, { session: 'one', other: 'two', lead });

  it('are independent, and are compared at the time of the leading one', async () => {
    await begin('one', { faults: ['0s fail node HostA'], stopOnEntry: true });
    await begin('two', { branchOf: 'one' });
    expect(await compare('own')).toMatchObject({
      rows: [],
      same: 4,
      fork: null,
      own: { pausedAt: 0 },
      other: { pausedAt: 0 },
    });
    await move('two', 'inject', { action: 'crash virtual_machine VM1' });
    await move('two', 'continue');
    const atEnd = await compare('other');
    expect(atEnd?.other).toMatchObject({ pausedAt: atEnd?.other.comparedStep.steps });
    expect(atEnd?.own).toMatchObject({
      pausedAt: 0,
      comparedStep: { step: atEnd?.own.comparedStep.steps },
    });
    const atStart = await compare('own');
    expect(atStart).toMatchObject({ time_ms: 0, rows: [], same: 4, other: { comparedStep: { step: 0 } } });
    client.endDebug('two');
    expect(await compare('own')).toBeNull();
  });

  it('show differences in elements, key numbers and outages after an action in one of them', async () => {
    await begin('one', { faults: ['0s fail node HostA'] });
    await move('one', 'continue');
    await begin('two', { branchOf: 'one', startAt: 3 });
    await move('two', 'inject', { action: 'fail node HostB' });
    await move('two', 'continue');
    const found = await compare('other');
    expect(found?.rows).toEqual([
      { kind: 'node', name: 'HostB', own: { state: 'up', text: 'up' }, other: { state: 'down', text: 'down' } },
      ...['VM1'].map((name) => ({
        kind: 'group',
        name,
        own: { state: 'online', text: 'online on HostB' },
        other: { state: 'down', text: 'down on HostB' },
      })),
    ]);
    expect(found?.actions).toMatchObject([{ run: 'other', text: 'fail node HostB' }]);
    expect(found?.fork?.step).toBeGreaterThanOrEqual(3);
    expect(found?.metrics.find(({ label }) => label === 'Stays down')).toMatchObject({
      own: 'none',
      other: 'VM1 and VM2',
    });
    expect(found?.outages.map(({ name, other }) => [name, other.total]).toSorted()).toEqual([
      ['VM1', 'stays down'],
      ['VM2', 'stays down'],
    ]);
  });

  it('say since when a service is down if it stays down in both', async () => {
    await begin('one', { faults: ['0s fail node HostA', '0s fail node HostB'] });
    await begin('two', { faults: ['10m fail node HostA', '10m fail node HostB'] });
    expect((await compare('own'))?.outages.map(({ own, other }) => [own.total, other.total])).toEqual([
      ['down from 0 s', 'down from 10 min'],
      ['down from 0 s', 'down from 10 min'],
    ]);
  });
});

describe('the text', () => {
  it('may change while sessions run, and each session reports that once', async () => {
    await begin('one', { faults: ['0s fail node HostA'] });
    const edit = (version: number): void => {
      const start = { line: 0, character: 0 };
      client.change(uri, version, [{ range: { start, end: start }, text: '# \n' }]);
    };
    edit(2);
    edit(3);
    await expect.poll(() => sent('one')).toContain(textChangedEvent);
    await move('one', 'continue');
    expect(sent('one').filter((what) => what === textChangedEvent)).toHaveLength(1);
  });
});

describe('the diagram of a design', () => {
  it('is the same after a simulation as before', async () => {
    const shown = async (): Promise<unknown> => {
      const result = await client.request(diagramRequest, { uri, view: 'storage', width: 540 });
      return result.kind === 'diagram' ? result.diagram : result.kind;
    };
    // The diagram marks this finding, which needs simulations and arrives later than the others.
    const codes = async (): Promise<unknown[]> => (await client.findings(uri)).map(({ code }) => code);
    await expect.poll(codes).toContain('design/single-point-of-failure');
    const before = await shown();
    await begin('one', { faults: ['0s fail node HostA'] });
    await move('one', 'continue');
    expect(await shown()).not.toEqual(before);
    client.endDebug('one');
    expect(await shown()).toEqual(before);
  });
});

describe('a design with errors', () => {
  it('is refused with a list of all errors', async () => {
    const broken = 'file:///designs/broken.hacluster';
    client.open(broken, `${twoNodes}\ngroup "X" {\n  owner = Nobody\n}\ngroup "Y" {\n  owner = Nobody\n}\n`);
    ask('one', 'initialize');
    ask('one', 'launch', { program: broken, faults: ['0s fail node HostA'] });
    await expect.poll(() => sent('one')).toContain('launch');
    const answers = client.debugMessages.map(({ message }) => (isRecord(message) ? message : {}));
    const launch = answers.find(({ command }) => command === 'launch');
    expect(launch).toMatchObject({ success: false });
    expect(String(launch?.['message'])).toMatch(/Line 71: .*Nobody\.\nLine 74: .*Nobody\./);
  });
});

describe('moves', () => {
  it('start from the current owners of the groups', async () => {
    expect(await client.request(movesRequest, { uri })).toEqual([
      { group: 'VM1', written: 'VM1', owner: 'HostB' },
      { group: 'VM2', written: 'VM2', owner: 'HostA' },
    ]);
    await begin('one', { faults: ['0s fail node HostA'] });
    await move('one', 'continue');
    const [, second] = await client.request(movesRequest, { uri });
    expect(second?.owner).toBe('HostB');
    expect(await client.request(moveTargetsRequest, { uri, group: 'VM2' })).toEqual([
      { node: 'HostA', written: 'HostA', state: 'down', possible: true },
    ]);
    expect(await client.request(moveTargetsRequest, { uri, group: 'VM9' })).toEqual([]);
  });
});

describe('the fault picker', () => {
  const choices = async (context: object): Promise<readonly string[]> => {
    const all = await client.request(faultsRequest, { uri, ...context });
    const strikes = all.filter(({ group }) => group !== 'scenario');
    return strikes.map(({ label, near }) => (near ? `${label}, near` : label));
  };

  it.each([
    ['fail node HostA', 'HostA fails', 'HostA is running again'],
    ['fail witness', 'The witness fails', 'The witness is available again', 'next'],
    ['fail disk LUN2', 'Disk LUN2 fails', 'Disk LUN2 is available again'],
    ['fail network LAN', 'Network LAN fails', 'Network LAN is up again'],
  ])('offers the repair after %s, but only in a simulation', async (action, before, after, step = '') => {
    await begin('one', { faults: [`0s ${action}`] });
    if (step !== '') await move('one', step);
    const then = await choices({ session: 'one' });
    expect(then).toContain(after);
    expect(then).not.toContain(before);
    expect(await choices({})).toContain(before);
  });

  it('begins with the dependencies of a group if one is named', async () => {
    const all = await choices({ group: 'vm2' });
    expect(all.slice(0, 5)).toEqual([
      'HostA fails, near',
      'Disk LUN2 fails, near',
      'Storage SAN1 fails, near',
      'HostA is disconnected from SAN1, near',
      'VM2 crashes, near',
    ]);
    expect(all).toContain('Move VM2 to HostB, near');
    expect(new Set(all.map((label) => label.replace(', near', ''))).size).toBe(all.length);
    expect(await choices({ group: 'nobody' })).toEqual(await choices({}));
  });

  const folder = path.resolve(__dirname, '../../../../examples');
  const farms = readdirSync(folder)
    .filter((file) => file.endsWith('.hacluster'))
    .map((file) => readDesign([createDocument(file, readFileSync(path.join(folder, file), 'utf8'))]).cluster)
    .filter(({ nlbClusters }) => nlbClusters.all.length > 0);

  it('includes hosts of NLB clusters', () => {
    expect(farms.length).toBeGreaterThan(0);
    for (const cluster of farms) {
      const drained = faultChoices(cluster).filter(({ group }) => group === 'nlb_host');
      const hosts = cluster.nlbClusters.all.flatMap(({ values }) => values.members ?? []);
      expect(drained.map(({ action }) => action)).toEqual(hosts.map(({ name }) => `drain nlb_host ${name}`));
    }
  });
});
