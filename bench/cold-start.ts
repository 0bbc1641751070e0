import { join } from 'node:path';
import {
  DidOpenTextDocumentNotification,
  InitializedNotification,
  InitializeRequest,
  PublishDiagnosticsNotification,
  type ProtocolConnection,
} from 'vscode-languageserver/node';
import { debugMessageNotification } from '../src/protocol/simulation';
import { figureOf, type Figure } from './measure';
import { startServer, type ServerProcess } from './server-process';

/** Server processes that are started, and how long after the first diagnostics a session begins, ms: at once, and when somebody has had a look. */
const sizes = { processes: 3, waits_ms: [0, 1000] } as const;

const uri = 'file:///bench.hacluster';
const session = 'bench';

function published(connection: ProtocolConnection): Promise<void> {
  return new Promise((resolve) => {
    connection.onNotification(PublishDiagnosticsNotification.type, () => {
      resolve();
    });
  });
}

/** Sends the requests of a client that starts a session, until it is paused before its first event. */
function started(connection: ProtocolConnection, launch: object): Promise<void> {
  let seq = 0;
  const ask = (command: string, given = {}): void => {
    seq += 1;
    const message = { seq, type: 'request', command, arguments: given };
    void connection.sendNotification(debugMessageNotification.method, { session, message });
  };
  return new Promise((resolve, reject) => {
    connection.onNotification(debugMessageNotification.method, ({ message }: { message: Record<string, unknown> }) => {
      if (message['event'] === 'initialized') ask('configurationDone');
      if (message['event'] === 'stopped') resolve();
      if (message['success'] === false) reject(new Error(JSON.stringify(message)));
    });
    ask('initialize');
    ask('launch', launch);
  });
}

async function open({ connection, ended }: ServerProcess, text: string): Promise<void> {
  connection.listen();
  const initializationOptions = { knowsMethods: true, rulePages: 'file:///rules' };
  const starting = { processId: process.pid, rootUri: null, capabilities: {}, initializationOptions };
  await Promise.race([connection.sendRequest(InitializeRequest.type, starting), ended]);
  await connection.sendNotification(InitializedNotification.type, {});
  const diagnostics = published(connection);
  const textDocument = { uri, languageId: 'hacluster', version: 1, text };
  await connection.sendNotification(DidOpenTextDocumentNotification.type, { textDocument });
  await Promise.race([diagnostics, ended]);
}

/** Time from the launch request until the session is paused before its first event, in ms. */
async function startSession({ connection, ended }: ServerProcess, fault: string): Promise<number> {
  const start = performance.now();
  await Promise.race([started(connection, { program: uri, faults: [fault], stopOnEntry: true }), ended]);
  return performance.now() - start;
}

async function coldStart(script: string, text: string, fault: string, wait_ms: number): Promise<number> {
  const server = startServer(script);
  try {
    await open(server, text);
    if (wait_ms > 0) await new Promise((resolve) => setTimeout(resolve, wait_ms));
    return await startSession(server, fault);
  } finally {
    server.connection.dispose();
    server.child.kill();
  }
}

/** The first session over a design that has just been opened, each time in a new process of the real server: ms by the clock. */
export async function measureColdStarts(bundles: string, text: string, fault: string): Promise<readonly Figure[]> {
  const figures: Figure[] = [];
  for (const wait_ms of sizes.waits_ms) {
    const values: number[] = [];
    for (let count = 0; count < sizes.processes; count += 1)
      values.push(await coldStart(join(bundles, 'server.js'), text, fault, wait_ms));
    const when = wait_ms === 0 ? 'at once after' : `${wait_ms / 1000} s after`;
    figures.push(figureOf(`first start in a new server, ${when} its first diagnostics`, 'ms', values));
  }
  return figures;
}
