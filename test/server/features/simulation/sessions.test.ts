import { beforeEach, describe, expect, it } from 'vitest';
import { CodeLensRequest } from 'vscode-languageserver';
import type { Shape } from '../../../../src/diagram/diagram';
import { diagramRequest } from '../../../../src/protocol/diagram';
import { isRecord } from '../../../../src/protocol/parse';
import { startClient, type TestClient } from '../../client';
import { twoNodes, lineOf } from '../../two-nodes-2008';

const uri = 'file:///designs/two-nodes-2008.hacluster';
const path = '/designs/two-nodes-2008.hacluster';
let client: TestClient;
let seq = 0;

beforeEach(async () => {
  client = await startClient();
  client.open(uri, twoNodes);
});

function ask(session: string, command: string, given: object = {}): void {
  seq += 1;
  client.debug(session, { seq, type: 'request', command, arguments: given });
}

function begin(session: string, faults: readonly string[]): void {
  ask(session, 'initialize', { adapterID: 'hacluster', pathFormat: 'path' });
  ask(session, 'launch', { program: uri, faults });
  ask(session, 'configurationDone');
}

async function shape(id: string): Promise<Shape | undefined> {
  const result = await client.request(diagramRequest, { uri, view: 'storage', width: 540 });
  return result.kind === 'diagram' ? result.diagram.shapes.find((one) => one.id === id) : undefined;
}

/** Returns the answered commands and the events of a session, in order. */
function sent(session: string): unknown[] {
  return client.debugMessages
    .filter((params) => params.session === session)
    .map(({ message }) => (isRecord(message) ? (message['command'] ?? message['event']) : undefined));
}

describe('a simulation in the server', () => {
  it('answers over the connection and reports where it pauses', async () => {
    begin('one', ['0s fail node HostA']);
    await expect.poll(() => client.stepNotifications).toHaveLength(1);
    expect(sent('one')).toEqual(
      expect.arrayContaining(['initialize', 'initialized', 'launch', 'configurationDone', 'stopped']),
    );
    expect(client.stepNotifications.at(-1)).toMatchObject({
      uri,
      session: 'one',
      currentStep: { run: 'one', step: 2, time_ms: 0, text: 'HostA loses power' },
    });
  });

  it('is shown in the diagram only while it runs', async () => {
    expect((await shape('node:HostA'))?.state).toBe('up');
    begin('one', ['0s fail node HostA']);
    const result = await client.request(diagramRequest, { uri, view: 'storage', width: 540 });
    expect(result).toMatchObject({ kind: 'diagram', version: 1, currentStep: { run: 'one', step: 2 } });
    expect((await shape('node:HostA'))?.state).toBe('down');
    client.endDebug('one');
    expect((await shape('node:HostA'))?.state).toBe('up');
    await expect.poll(() => client.stepNotifications.at(-1)).toEqual({ uri, session: 'one', currentStep: null });
  });

  it('takes the code lenses away while it runs', async () => {
    client = await startClient(undefined, { initializationOptions: { knowsMethods: true } });
    client.open(uri, twoNodes);
    const lenses = () => client.connection.sendRequest(CodeLensRequest.type, { textDocument: { uri } });
    begin('one', ['0s fail node HostA']);
    await expect.poll(lenses).toEqual([]);
    client.endDebug('one');
    await expect.poll(lenses).not.toEqual([]);
  });

  it('shows the disk with its new owner at the end', async () => {
    expect((await shape('disk:LUN2'))?.accessibleName).toContain('HostA');
    begin('one', ['0s fail node HostA']);
    ask('one', 'continue', { threadId: 1 });
    expect((await shape('disk:LUN2'))?.accessibleName).toContain('HostB');
    expect((await shape('disk:LUN2'))?.state).toBe('online');
  });

  it('keeps its own text while the design is edited, and reports lines of the new text', async () => {
    begin('one', ['0s fail node HostA']);
    const top = { start: { line: 0, character: 0 }, end: { line: 0, character: 0 } };
    client.change(uri, 2, [{ range: top, text: '# a line above\n\n' }]);
    ask('one', 'stackTrace', { threadId: 1 });
    await expect.poll(() => sent('one').includes('stackTrace')).toBe(true);
    const answer = client.debugMessages.at(-1)?.message;
    expect(answer).toMatchObject({ body: { stackFrames: [{ line: lineOf(twoNodes, 'node "HostA"') + 3 }, {}] } });
    expect(await client.request(diagramRequest, { uri, view: 'storage', width: 540 })).toMatchObject({ version: 1 });
  });

  it('binds a breakpoint named by path to the design named by URI', async () => {
    ask('one', 'initialize', { adapterID: 'hacluster', pathFormat: 'path' });
    ask('one', 'launch', { program: uri, faults: ['0s fail node HostA'] });
    const line = lineOf(twoNodes, 'group "VM2"') + 1;
    ask('one', 'setBreakpoints', { source: { path }, breakpoints: [{ line }] });
    await expect.poll(() => sent('one').includes('setBreakpoints')).toBe(true);
    expect(client.debugMessages.at(-1)?.message).toMatchObject({ body: { breakpoints: [{ verified: true, line }] } });
  });

  it('refuses a design with a blocking error, and names the line', async () => {
    client.change(uri, 2, [{ text: twoNodes.replace('lun     = 2', 'lun     = ') }]);
    ask('one', 'initialize', { adapterID: 'hacluster', pathFormat: 'path' });
    ask('one', 'launch', { program: uri, faults: ['0s fail node HostA'] });
    await expect.poll(() => sent('one').includes('launch')).toBe(true);
    const line = lineOf(twoNodes, 'lun     = 2') + 1;
    const answer = client.debugMessages.find(
      ({ message }) => isRecord(message) && message['command'] === 'launch',
    )?.message;
    expect(answer).toMatchObject({ success: false });
    expect(isRecord(answer) && answer['message']).toContain(`Line ${line}:`);
  });

  it('runs beside another one of the same design; the last one that moved is shown', async () => {
    begin('one', ['0s fail node HostA']);
    begin('two', ['0s fail node HostB']);
    expect([(await shape('node:HostA'))?.state, (await shape('node:HostB'))?.state]).toEqual(['up', 'down']);
    ask('one', 'next', { threadId: 1 });
    expect([(await shape('node:HostA'))?.state, (await shape('node:HostB'))?.state]).toEqual(['down', 'up']);
  });

  it.each([
    ['stepBack', 'the last step'],
    ['reverseContinue', 'the last step'],
    ['goToStep', 'the last step'],
    ['show', 'the last step'],
    ['inject', 'the last step'],
    ['restart', 'the last step'],
    ['evaluate', 'the last step'],
    ['stepBack', 'its end in the editor'],
    ['next', 'its end in the editor'],
  ])('stays ended when %s arrives after %s', async (late, end) => {
    begin('one', ['0s fail node HostA']);
    ask('one', 'continue', { threadId: 1 });
    if (end === 'the last step') ask('one', 'continue', { threadId: 1 });
    else client.endDebug('one');
    ask('one', late, {
      threadId: 1,
      step: 3,
      action: 'fail node HostB',
      expression: 'fail node HostB',
      context: 'repl',
    });
    await expect.poll(() => sent('one').filter((one) => one === late).length).toBeGreaterThan(0);
    client.endDebug('one');
    client.change(uri, 2, [{ text: twoNodes.replaceAll('HostA', 'HostNew') }]);
    expect((await shape('node:HostNew'))?.state).toBe('up');
    const answer = client.debugMessages.findLast(
      ({ message }) => isRecord(message) && message['command'] === late,
    )?.message;
    expect(answer).toMatchObject({ success: false });
  });

  it('ignores an invalid message', async () => {
    client.debug('one', { hello: true });
    expect(await client.request(diagramRequest, { uri, view: 'storage', width: 540 })).toMatchObject({
      kind: 'diagram',
    });
    expect(client.debugMessages).toEqual([]);
  });
});
