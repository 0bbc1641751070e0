import { spawn, type ChildProcess } from 'node:child_process';
import {
  createProtocolConnection,
  StreamMessageReader,
  StreamMessageWriter,
  type ProtocolConnection,
} from 'vscode-languageserver/node';

/** A language server in a process of its own, and a connection to it that does not listen yet. */
export interface ServerProcess {
  readonly connection: ProtocolConnection;
  /** Rejected when the process ends: what waits for an answer races it. */
  readonly ended: Promise<never>;
  readonly child: ChildProcess;
}

/** Starts a script that serves over standard input and output. */
export function startServer(script: string): ServerProcess {
  const child = spawn(process.execPath, [script, '--stdio'], { stdio: ['pipe', 'pipe', 'ignore'] });
  const ended = new Promise<never>((_, reject) => {
    child.once('error', reject);
    child.once('exit', (code) => {
      reject(new Error(`the server ended with ${code ?? 'a signal'}`));
    });
  });
  ended.catch(() => undefined);
  const connection = createProtocolConnection(
    new StreamMessageReader(child.stdout),
    new StreamMessageWriter(child.stdin),
  );
  return { connection, ended, child };
}
