import { createServer, type AddressInfo, type Server } from 'node:net';
import { DebugClient } from '@vscode/debugadapter-testsupport';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { SimulationSession } from '../../src/debug/session';
import { createDocument } from '../../src/language/document';
import { readDesign } from '../../src/model/design';
import { twoNodes } from '../server/two-nodes-2008';
import { runOf } from '../simulation/support';
import { clusterOf } from '../support/design';
import { at, beforeStart, role } from './example-session';
import { frameName } from './session-client';

/** The path of the design, as sent by clients that do not support URIs. */
const program = '/designs/two-nodes-2008.hacluster';
const launch = { program, faults: ['0s fail node HostA'] };
const thread = { threadId: 1 };

let server: Server;
let client: DebugClient;
const reported: string[] = [];

/** Starts a server that runs one simulation for each client, using the protocol over TCP. */
function serveSession(): Server {
  return createServer((socket) => {
    const document = createDocument(program, twoNodes);
    const session = new SimulationSession({
      open: () => ({
        uri: program,
        version: 1,
        cluster: readDesign([document]).cluster,
        documents: [document],
        findings: [],
        blockingErrors: [],
        scenarioErrors: () => [],
        locate: (place) => {
          const range = document.rangeOf(place);
          return range && { uri: program, range };
        },
        declarationAt: (_, line) => document.spotAt({ line, character: Number.MAX_SAFE_INTEGER }),
      }),
      branchFrom: () => undefined,
      defer: (work) => {
        setImmediate(work);
      },
      present: () => undefined,
      report: (what, error) => reported.push(`${what}: ${String(error)}`),
    });
    session.setRunAsServer(true);
    session.start(socket, socket);
  });
}

beforeEach(async () => {
  server = serveSession();
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
  client = new DebugClient('node', '', 'hacluster');
  await client.start((server.address() as AddressInfo).port);
});

afterEach(async () => {
  await client.stop();
  server.close();
  expect(reported).toEqual([]);
});

/** Launches a simulation and waits for its first stop. */
async function begin(settings: object = {}): Promise<void> {
  const stopped = client.waitForEvent('stopped');
  await Promise.all([client.configurationSequence(), client.launch({ ...launch, ...settings })]);
  await stopped;
}

async function top(): Promise<string> {
  const { body } = await client.stackTraceRequest(thread);
  return body.stackFrames[0]?.name ?? '';
}

/** Sends a request, waits for the next stop and returns the name of the top frame. */
async function after(request: () => Promise<unknown>): Promise<string> {
  const stopped = client.waitForEvent('stopped');
  await request();
  await stopped;
  return top();
}

describe('the adapter with the official client of the debug protocol', () => {
  it('stops at a breakpoint on a line, at the line', async () => {
    const line = at('group "VM2"');
    await client.hitBreakpoint({ ...launch, stopAt: 'end' }, { path: program, line });
    const { body } = await client.stackTraceRequest(thread);
    expect(body.stackFrames[0]).toMatchObject({ line, source: { path: program } });
  });

  it('steps over, in, out and back, and runs forwards and backwards', async () => {
    await begin();
    const first = await top();
    const second = await after(() => client.nextRequest(thread));
    expect(second).not.toBe(first);
    expect(await after(() => client.stepBackRequest(thread))).toBe(first);
    await after(() => client.stepInRequest(thread));
    await after(() => client.stepOutRequest(thread));
    await after(() => client.continueRequest(thread));
    expect(await after(() => client.reverseContinueRequest(thread))).toBe(beforeStart);
    expect(await after(() => client.customRequest('goToStep', { step: 1 }))).toMatch(/fail node HostA$/);
  });

  it('stops where the owner of a group changes, and where a group fails or no node can take it', async () => {
    await begin({ stopOnEntry: true });
    const { body } = await client.dataBreakpointInfoRequest({ name: 'VM2.owner' });
    await client.setDataBreakpointsRequest({ breakpoints: [{ dataId: body.dataId ?? '' }] });
    const moved = frameName(runOf(clusterOf(twoNodes), launch.faults), role.moved);
    expect(await after(() => client.continueRequest(thread))).toBe(moved);
    await client.setDataBreakpointsRequest({ breakpoints: [] });
    await client.setExceptionBreakpointsRequest({ filters: ['noPlacement', 'groupFailed', 'quorumLost'] });
    await client.evaluateRequest({ expression: 'fail node HostB', context: 'repl' });
    await after(() => client.continueRequest(thread));
    expect((await client.exceptionInfoRequest(thread)).body.breakMode).toBe('always');
  });

  it('shows scopes with variables, and evaluates watch expressions', async () => {
    await begin();
    const { body } = await client.stackTraceRequest(thread);
    const scopes = await client.scopesRequest({ frameId: body.stackFrames[0]?.id ?? 0 });
    const names = scopes.body.scopes.map(({ name }) => name);
    expect(names).toEqual(expect.arrayContaining(['Current step', 'Node HostA', 'Cluster', 'Votes', 'Timers']));
    const reference = scopes.body.scopes.find(({ name }) => name === 'Cluster')?.variablesReference ?? 0;
    const variables = await client.variablesRequest({ variablesReference: reference });
    expect(variables.body.variables.map(({ name }) => name)).toContain('Nodes');
    const watched = await client.evaluateRequest({ expression: 'group("VM2").owner', context: 'watch' });
    expect(watched.body.result).toBe('HostA');
    const typed = await client.completionsRequest({ text: 'fail no', column: 8 });
    expect(typed.body.targets.map(({ label }) => label)).toContain('node');
  });

  it('restarts, pauses at the end of the run, and terminates', async () => {
    const again: object = { ...launch, until: '5s' };
    await begin({ until: '5s' });
    const first = await top();
    await after(() => client.continueRequest(thread));
    expect(await after(() => client.restartRequest({ arguments: again }))).toBe(first);
    const ended = client.waitForEvent('terminated');
    await client.disconnectRequest();
    await ended;
  });
});
