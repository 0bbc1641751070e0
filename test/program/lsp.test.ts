import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import {
  CompletionRequest,
  createProtocolConnection,
  DidChangeTextDocumentNotification,
  DidOpenTextDocumentNotification,
  ErrorCodes,
  ExitNotification,
  HoverRequest,
  InitializedNotification,
  InitializeRequest,
  PublishDiagnosticsNotification,
  RenameRequest,
  ResponseError,
  ShutdownRequest,
  StreamMessageReader,
  StreamMessageWriter,
  type InitializeResult,
  type ProtocolConnection,
  type PublishDiagnosticsParams,
} from 'vscode-languageserver/node';
import { put, temporaryFolder } from '../cli/run';
import { bundleProgram } from './program';

const folder = temporaryFolder();
const program = path.join(folder, 'cli.js');
const parts = path.join(folder, 'parts');
mkdirSync(parts);
put(parts, 'disks.hacluster', 'storage SAN { }\ndisk LUN1 { storage = SANX }\n');
const uri = pathToFileURL(path.join(folder, 'whole.hacluster')).href;
const partUri = pathToFileURL(path.join(parts, 'disks.hacluster')).href;
const text = `cluster "C" { version = "2012" }
node A { memory = 8GB }
node B { memory = 8GB }
include "parts\\disks.hacluster"
group G { owner = A  physical_disk LUN1 }
`;

beforeAll(() => bundleProgram(folder));

interface Editor {
  readonly connection: ProtocolConnection;
  readonly initialized: InitializeResult;
  readonly pushed: PublishDiagnosticsParams[];
  /** Exit status of the program. */
  readonly ended: Promise<number | null>;
}

let child: ChildProcessWithoutNullStreams | undefined;

afterEach(() => {
  child?.kill();
});

/** Starts the program without sending anything. */
function connect(...args: readonly string[]): Pick<Editor, 'connection' | 'ended'> {
  const started = spawn(process.execPath, [program, 'lsp', ...args]);
  child = started;
  const ended = once(started, 'exit').then(() => started.exitCode);
  const connection = createProtocolConnection(
    new StreamMessageReader(started.stdout),
    new StreamMessageWriter(started.stdin),
  );
  return { connection, ended };
}

const hello = { processId: process.pid, rootUri: null, capabilities: {} };

async function startEditor(...args: readonly string[]): Promise<Editor> {
  const { connection, ended } = connect(...args);
  const pushed: PublishDiagnosticsParams[] = [];
  connection.onNotification(PublishDiagnosticsNotification.type, (params) => void pushed.push(params));
  connection.listen();
  const initialized = await connection.sendRequest(InitializeRequest.method, {
    processId: process.pid,
    rootUri: null,
    workspaceFolders: [{ uri: pathToFileURL(folder).href, name: 'designs' }],
    capabilities: { workspace: { workspaceEdit: { documentChanges: true } } },
  });
  await connection.sendNotification(InitializedNotification.type, {});
  return { connection, initialized: initialized as InitializeResult, pushed, ended };
}

describe('hacluster lsp', () => {
  it('serves an editor over standard input and output, from hello to good-bye', async () => {
    const { connection, initialized, pushed, ended } = await startEditor();
    expect(initialized.capabilities).toMatchObject({ hoverProvider: true, renameProvider: { prepareProvider: true } });
    const opened = { uri, languageId: 'hacluster', version: 1, text };
    await connection.sendNotification(DidOpenTextDocumentNotification.type, { textDocument: opened });
    const codes = (of: string): unknown =>
      pushed
        .findLast((one) => one.uri === of)
        ?.diagnostics.filter(({ severity }) => severity === 1)
        .map(({ code, range }) => `${range.start.line} ${String(code)}`);
    await expect.poll(() => codes(uri), { timeout: 30_000 }).toEqual([]);
    await expect.poll(() => codes(partUri)).toEqual(['1 language/unresolved-reference']);

    const textDocument = { uri };
    const owner = { textDocument, position: { line: 4, character: 18 } };
    const offered = await connection.sendRequest(CompletionRequest.type, owner);
    const items = offered && 'items' in offered ? offered.items : (offered ?? []);
    expect(items.map(({ label }) => label)).toEqual(['A', 'B']);
    const hover = await connection.sendRequest(HoverRequest.type, owner);
    expect(JSON.stringify(hover?.contents)).toContain('**A**: node');
    const disk = { textDocument, position: { line: 4, character: 36 } };
    const edit = await connection.sendRequest(RenameRequest.type, { ...disk, newName: 'LUN7' });
    expect(edit?.documentChanges).toMatchObject([
      { textDocument: { uri: partUri, version: null }, edits: [{ newText: 'LUN7' }] },
      { textDocument: { uri, version: 1 }, edits: [{ newText: 'LUN7' }] },
    ]);

    const contentChanges = [
      { range: { start: { line: 4, character: 18 }, end: { line: 4, character: 19 } }, text: 'Z' },
    ];
    await connection.sendNotification(DidChangeTextDocumentNotification.type, {
      textDocument: { uri, version: 2 },
      contentChanges,
    });
    await expect.poll(() => codes(uri)).toEqual(['4 language/unresolved-reference']);
    await connection.sendRequest(ShutdownRequest.type);
    await connection.sendNotification(ExitNotification.type);
    expect(await ended).toBe(0);
  });

  it('takes the option that editors pass', async () => {
    const { initialized } = await startEditor('--stdio');
    expect(initialized.capabilities.hoverProvider).toBe(true);
  });

  it('refuses requests before it is initialized and after it is shut down', async () => {
    const { connection, ended } = connect();
    connection.listen();
    const codeOf = (method: string, params: object): Promise<unknown> =>
      connection.sendRequest(method, params).then(
        () => 'answered',
        (error: unknown) => (error instanceof ResponseError ? error.code : error),
      );
    const hover = { textDocument: { uri }, position: { line: 0, character: 0 } };
    await connection.sendNotification(DidOpenTextDocumentNotification.type, {
      textDocument: { uri, languageId: 'hacluster', version: 1, text },
    });
    for (const method of ['textDocument/hover', 'shutdown', 'hacluster/diagram', 'no/such']) {
      expect(await codeOf(method, hover)).toBe(ErrorCodes.ServerNotInitialized);
    }
    expect(await codeOf('initialize', hello)).toBe('answered');
    expect(await codeOf('textDocument/hover', hover)).toBe('answered');
    expect(await codeOf('initialize', hello)).toBe(ErrorCodes.InvalidRequest);
    await connection.sendRequest(ShutdownRequest.type);
    for (const method of ['textDocument/hover', 'shutdown', 'initialize', 'no/such']) {
      expect(await codeOf(method, hover)).toBe(ErrorCodes.InvalidRequest);
    }
    await connection.sendNotification(ExitNotification.type);
    expect(await ended).toBe(0);
  });

  it.each([
    ['--clientProcessId=N', (id: number) => [`--clientProcessId=${id}`], false],
    ['--clientProcessId N, before --stdio', (id: number) => ['--clientProcessId', String(id), '--stdio'], false],
    ['the processId of initialize', () => [], true],
  ])('ends with the process of %s', async (_, args, isSaid) => {
    const editor = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)']);
    const { connection, ended } = connect(...args(editor.pid ?? 0));
    connection.listen();
    await connection.sendRequest('initialize', { ...hello, processId: isSaid ? editor.pid : null });
    editor.kill();
    expect(await ended).toBe(1);
  });

  it.each([
    [
      'leaves without having said so',
      async ({ connection }: Editor) => connection.sendNotification(ExitNotification.type),
    ],
    ['is gone', () => child?.stdin.end()],
  ])('ends with status 1 when the editor %s', async (_, leave) => {
    const editor = await startEditor();
    await leave(editor);
    expect(await editor.ended).toBe(1);
  });
});
