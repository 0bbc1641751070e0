/** Starts simulations as debug sessions, and controls them as a user would. */

import * as vscode from 'vscode';
import type { DebugProtocol } from '@vscode/debugprotocol';
import { languageId } from '../../../src/protocol/server';
import { clusterThread } from '../../../src/protocol/simulation';
import { until } from './until';

/** A message from the debug adapter to VS Code. */
type Message = DebugProtocol.ProtocolMessage;

/** The event at which the session is paused, and its line (from 0). */
export interface Place {
  readonly event: string;
  readonly line: number;
}

/** The position with everything the Variables view shows about the cluster. This takes one request for each element. */
export interface Snapshot extends Place {
  readonly cluster: Readonly<Record<string, readonly string[]>>;
}

/** A debug session with the buttons and views that a user has. */
export interface Simulation {
  readonly session: vscode.DebugSession;
  /** The current position. */
  place(): Promise<Place>;
  /** The current position and all variables. */
  snapshot(): Promise<Snapshot>;
  /** Runs `act` and waits until the session has paused again. */
  after(what: string, act: () => Thenable<unknown>): Promise<Place>;
  /** Presses a button and waits until the session has paused again. */
  move(command: 'next' | 'stepBack' | 'continue' | 'reverseContinue'): Promise<Place>;
  /** Presses a button and waits until the session has ended. */
  finish(command: 'continue' | 'stop'): Promise<void>;
  /** The reason for the last stop. */
  reason(): string | undefined;
  /** The lines of the debug console. */
  console(): readonly string[];
  evaluate(expression: string): Promise<string>;
}

function isEvent(messages: Message, name: string): boolean {
  return messages.type === 'event' && 'event' in messages && messages.event === name;
}

const isStopped = (messages: Message): messages is DebugProtocol.StoppedEvent => isEvent(messages, 'stopped');
const isOutput = (messages: Message): messages is DebugProtocol.OutputEvent => isEvent(messages, 'output');

function simulationOf(session: vscode.DebugSession, messages: readonly Message[], isOver: () => boolean): Simulation {
  const thread = { threadId: clusterThread };
  const ask = async <T extends DebugProtocol.Response & { body: unknown }>(
    command: string,
    given: object,
  ): Promise<T['body']> => (await session.customRequest(command, given)) as T['body'];
  const stops = (): number => messages.filter(isStopped).length;

  const variablesOf = async (variablesReference: number): Promise<readonly DebugProtocol.Variable[]> =>
    (await ask<DebugProtocol.VariablesResponse>('variables', { variablesReference })).variables;

  const topFrame = async (): Promise<DebugProtocol.StackFrame> => {
    const { stackFrames } = await ask<DebugProtocol.StackTraceResponse>('stackTrace', thread);
    const [top] = stackFrames;
    if (!top) throw new Error('The session has no stack frame.');
    return top;
  };
  const placeOf = ({ name, line }: DebugProtocol.StackFrame): Place => ({ event: name, line: line - 1 });
  const place = async (): Promise<Place> => placeOf(await topFrame());

  const snapshot = async (): Promise<Snapshot> => {
    const top = await topFrame();
    const { scopes } = await ask<DebugProtocol.ScopesResponse>('scopes', { frameId: top.id });
    const inside = await variablesOf(scopes.find(({ name }) => name === 'Cluster')?.variablesReference ?? 0);
    const lists = [...scopes, ...inside].map(async ({ name, variablesReference }) => {
      const variables = await variablesOf(variablesReference);
      return [name, variables.map((variable) => `${variable.name} = ${variable.value}`)] as const;
    });
    return { ...placeOf(top), cluster: Object.fromEntries(await Promise.all(lists)) };
  };

  const after = async (what: string, act: () => Thenable<unknown>): Promise<Place> => {
    const before = stops();
    await act();
    await until(
      `a stop after ${what}`,
      () => stops() > before,
      () => messages.at(-1),
    );
    return place();
  };

  return {
    session,
    place,
    snapshot,
    after,
    move: (command) => after(command, () => session.customRequest(command, thread)),
    finish: async (command) => {
      if (command === 'stop') await vscode.debug.stopDebugging(session);
      else await session.customRequest(command, thread);
      await until(`the end after ${command}`, isOver, () => messages.at(-1));
    },
    reason: () => messages.filter(isStopped).at(-1)?.body.reason,
    console: () => messages.filter(isOutput).map(({ body }) => body.output.trimEnd()),
    evaluate: async (expression) => (await ask<DebugProtocol.EvaluateResponse>('evaluate', { expression })).result,
  };
}

/** Starts a simulation that steps by event unless `launch` says otherwise, and waits for its first stop. */
export async function simulate(program: vscode.Uri, launch: object): Promise<Simulation> {
  const messages: Message[] = [];
  let started: vscode.DebugSession | undefined;
  let over = false;
  const tracker = vscode.debug.registerDebugAdapterTrackerFactory(languageId, {
    createDebugAdapterTracker: (session) => {
      // Other sessions can start while this one runs.
      if (started && started.id !== session.id) return undefined;
      started = session;
      return { onDidSendMessage: (message: Message) => messages.push(message) };
    },
  });
  const end = vscode.debug.onDidTerminateDebugSession(({ id }) => {
    if (id !== started?.id) return;
    over = true;
    tracker.dispose();
    end.dispose();
  });
  const configuration = {
    type: languageId,
    request: 'launch',
    name: 'Simulation',
    program: program.toString(),
    stopAt: 'event',
  };
  // As the extension's own commands do. Otherwise VS Code asks for a file name if the design is untitled.
  const options = { suppressSaveBeforeStart: true };
  if (!(await vscode.debug.startDebugging(undefined, { ...configuration, ...launch }, options))) {
    throw new Error('The simulation did not start.');
  }
  const session = await until('the session', () => started);
  await until(
    'the first stop',
    () => messages.some(isStopped),
    () => messages,
  );
  return simulationOf(session, messages, () => over);
}

const ended = new Set<string>();
vscode.debug.onDidTerminateDebugSession(({ id }) => ended.add(id));

/** Returns the active session. VS Code can activate one that has ended again, and keep it for minutes. */
export function activeSession(): vscode.DebugSession | undefined {
  const { activeDebugSession: session } = vscode.debug;
  return session && !ended.has(session.id) ? session : undefined;
}

/** Ends any simulation that a failed test has left running. */
export async function endSimulations(): Promise<void> {
  await vscode.debug.stopDebugging();
  await until('no session', async () => {
    const left = activeSession();
    if (left) await vscode.debug.stopDebugging(left);
    return left === undefined;
  });
  vscode.debug.removeBreakpoints(vscode.debug.breakpoints);
}
