import { describe, expect, it } from 'vitest';
import { isRecord } from '../../../../src/protocol/parse';
import { openTraceRequest, saveTraceRequest, type OpenTraceResult } from '../../../../src/protocol/simulation';
import { startClient, type TestClient } from '../../client';
import { diskOf, type Disk } from '../../disk';
import { twoNodes } from '../../two-nodes-2008';

const folder = 'file:///designs';
const uri = `${folder}/two-nodes-2008.hacluster`;
const traceUri = `${folder}/runs/one.hatrace`;
const beside = `${folder}/one.hatrace`;
let seq = 0;

function started(files: Disk = diskOf({})): Promise<TestClient> {
  return startClient(undefined, { files, folder });
}

function ask(one: TestClient, session: string, command: string, given: object = {}): void {
  seq += 1;
  one.debug(session, { seq, type: 'request', command, arguments: given });
}

async function stopped(one: TestClient, times: number): Promise<void> {
  await expect
    .poll(() => one.stepNotifications.filter(({ currentStep }) => currentStep).length)
    .toBeGreaterThanOrEqual(times);
}

async function begin(one: TestClient, session: string, launch: object): Promise<void> {
  const before = one.stepNotifications.length;
  ask(one, session, 'initialize', { adapterID: 'hacluster', pathFormat: 'path' });
  ask(one, session, 'launch', { program: uri, stopOnEntry: true, ...launch });
  ask(one, session, 'configurationDone');
  await stopped(one, before + 1);
}

/** Returns the trace of a scenario as text. */
async function savedText(launch: object = { scenario: 'HostA loses power' }): Promise<string> {
  const one = await started();
  one.open(uri, twoNodes);
  await begin(one, 'first', launch);
  const saved = await one.request(saveTraceRequest, { uri, madeBy: 'Test 1' });
  one.stop();
  if (!saved) throw new Error('Nothing was saved.');
  return saved.text;
}

function opened(result: OpenTraceResult): Extract<OpenTraceResult, { readonly kind: 'trace' }> {
  if (result.kind !== 'trace') throw new Error(result.message);
  return result;
}

/** Steps through a session to its end and returns the text of every step. */
async function story(one: TestClient, session: string): Promise<readonly string[]> {
  const own = (): readonly string[] =>
    one.stepNotifications.flatMap((told) =>
      told.session === session && told.currentStep ? [told.currentStep.text] : [],
    );
  const steps = one.stepNotifications.at(-1)?.currentStep?.steps ?? 0;
  for (let step = 1; step <= steps; step += 1) {
    const before = one.stepNotifications.length;
    ask(one, session, 'stepIn', { threadId: 1 });
    await expect.poll(() => one.stepNotifications.length).toBeGreaterThan(before);
    if (one.stepNotifications.at(-1)?.currentStep?.step === steps) break;
  }
  return own();
}

describe('a run that is saved', () => {
  it.each([
    ['a scenario', { scenario: 'HostA loses power' }, 'HostA loses power, fail disk LUN2'],
    ['typed faults', { faults: ['0s fail node HostA'] }, 'fail node HostA, fail disk LUN2'],
  ])('is named after all faults: %s and an injected one', async (_, launch, name) => {
    const one = await started();
    one.open(uri, twoNodes);
    await begin(one, 'first', launch);
    const before = one.stepNotifications.length;
    ask(one, 'first', 'inject', { action: 'fail disk LUN2' });
    await stopped(one, before + 1);
    expect(await one.request(saveTraceRequest, { uri, madeBy: 'Test 1' })).toMatchObject({ name });
  });

  it('is null while no simulation runs', async () => {
    const one = await started();
    one.open(uri, twoNodes);
    expect(await one.request(saveTraceRequest, { uri, madeBy: 'Test 1' })).toBe(null);
  });

  it('is opened again beside its design or elsewhere in the workspace, and is not stale', async () => {
    const text = await savedText();
    const one = await started(diskOf({ [uri]: twoNodes, [traceUri]: text, [beside]: text }));
    for (const address of [traceUri, beside]) {
      expect(opened(await one.request(openTraceRequest, { uri: address }))).toMatchObject({ program: uri });
    }
    one.open(uri, twoNodes);
    expect(await one.request(openTraceRequest, { uri: beside, program: uri })).toMatchObject({
      kind: 'trace',
      cluster: 'HV-CLUSTER',
      file: 'two-nodes-2008.hacluster',
      stale: false,
      madeBy: 'Test 1',
      scenario: 'HostA loses power',
      written: true,
      faults: expect.arrayContaining(['0s fail node HostA']) as unknown,
      until: null,
    });
  });

  it('has no design if no file with that name is found', async () => {
    const one = await started(diskOf({ [beside]: await savedText() }));
    expect(opened(await one.request(openTraceRequest, { uri: beside })).program).toBe(null);
  });

  it('is replayed event by event', async () => {
    const text = await savedText();
    const one = await started(diskOf({ [uri]: twoNodes, [beside]: text }));
    one.open(uri, twoNodes);
    await one.request(openTraceRequest, { uri: beside });
    await begin(one, 'anew', { scenario: 'HostA loses power' });
    const anew = await story(one, 'anew');
    await begin(one, 'saved', { trace: beside });
    expect(await story(one, 'saved')).toEqual(anew);
    expect(anew.length).toBeGreaterThan(5);
  });

  it('is stale when the text has changed, and still shows the saved events', async () => {
    const text = await savedText({ faults: ['0s fail node HostA'], until: '2h' });
    const one = await started(diskOf({ [beside]: text }));
    one.open(uri, twoNodes.replace('node "HostA" { memory = 32GB', 'node "HostA" { memory = 1GB'));
    expect(opened(await one.request(openTraceRequest, { uri: beside, program: uri }))).toMatchObject({
      stale: true,
      written: false,
      faults: ['0s fail node HostA'],
      until: '2h',
    });
    await begin(one, 'saved', { trace: beside });
    const told = await story(one, 'saved');
    expect(told).toContain('HostA loses power');
    expect(told).toContain('Role VM2 is online on HostB');
  });

  it('is saved again as it was, also after the design has changed', async () => {
    const text = await savedText();
    const client = await started(diskOf({ [beside]: text }));
    client.open(uri, twoNodes.replace('node "HostA" { memory = 32GB', 'node "HostA" { memory = 1GB'));
    await client.request(openTraceRequest, { uri: beside, program: uri });
    await begin(client, 'saved', { trace: beside });
    const again = await client.request(saveTraceRequest, { uri, madeBy: 'another release' });
    expect(JSON.parse(again?.text ?? '')).toEqual(JSON.parse(text));
  });

  it('can be shown although its design can no longer be simulated', async () => {
    const text = await savedText();
    const one = await started(diskOf({ [beside]: text }));
    one.open(uri, twoNodes.replace('witness = Witness', 'witness = '));
    await one.request(openTraceRequest, { uri: beside, program: uri });
    await begin(one, 'saved', { trace: beside });
    expect(one.stepNotifications.at(-1)).toMatchObject({ currentStep: { scenario: 'HostA loses power', step: 0 } });
  });

  it('is refused by a session if it has not been opened', async () => {
    const one = await started();
    one.open(uri, twoNodes);
    ask(one, 'saved', 'initialize', { adapterID: 'hacluster', pathFormat: 'path' });
    ask(one, 'saved', 'launch', { program: uri, trace: beside });
    const answer = (): unknown =>
      one.debugMessages.find(({ message }) => isRecord(message) && message['command'] === 'launch')?.message;
    await expect
      .poll(answer)
      .toMatchObject({ success: false, message: expect.stringContaining('not open') as unknown });
  });

  it.each([
    ['a file that is not there', undefined, /cannot be read: there is no such file/],
    ['another file', '{}', /is not a trace of HA Cluster Designer/],
    ['half a trace', '{ "format": "hatrace", ', /line 1, column/],
  ])('is reported as damaged: %s', async (_, text, message) => {
    const one = await started(diskOf(text === undefined ? {} : { [beside]: text }));
    expect(await one.request(openTraceRequest, { uri: beside })).toMatchObject({
      kind: 'damaged',
      message: expect.stringMatching(message) as unknown,
    });
  });
});
