/**
 * Connects the debugger of VS Code to the simulations in the server: adapters, sessions, hovers and the debug console.
 */

import type { DebugProtocol } from '@vscode/debugprotocol';
import * as vscode from 'vscode';
import { isRecord } from '../../../protocol/parse';
import {
  debugEndNotification,
  debugMessageNotification,
  stepNotification,
  changedRunStop,
  clusterThread,
} from '../../../protocol/simulation';
import type { Disposable } from '../../shared/async';
import type { DesignServer } from '../../shared/client';
import { endSessions, mayKeepTextClosed, requestFromSession, startSimulation } from '../../shared/debugging';
import { filterByDesign, isTextVisible } from '../../shared/designs';
import { guard, UserError } from '../../shared/errors';
import type { Services } from '../../shared/services';
import { hasWholeWindow } from '../../shared/whole-window';
import { hoveredNameAt } from './hovered-name';
import { selectStoppedFrame } from './select-frame';

/** `vscode.DebugProtocolMessage` has no properties, so every object is one. */
function isMessage(value: unknown): value is vscode.DebugProtocolMessage {
  return typeof value === 'object' && value !== null;
}

type Stop = vscode.DebugProtocolMessage & DebugProtocol.StoppedEvent;

function isStop(message: vscode.DebugProtocolMessage): message is Stop {
  return isRecord(message) && message['event'] === 'stopped';
}

type StackTrace = vscode.DebugProtocolMessage & DebugProtocol.StackTraceResponse;

function isStackTrace(message: vscode.DebugProtocolMessage): message is StackTrace {
  return isRecord(message) && message['command'] === 'stackTrace' && message['success'] === true;
}

/** At each stop, VS Code opens the first frame that has a source. After a step it ignores the hint `deemphasize`. */
function withoutSources(response: StackTrace): StackTrace {
  const stackFrames = response.body.stackFrames.map(({ id, name }) => ({ id, name, line: 0, column: 0 }));
  return { ...response, body: { ...response.body, stackFrames } };
}

function withSelection(
  request: vscode.DebugProtocolMessage,
  selected: string | undefined,
): vscode.DebugProtocolMessage {
  if (!isRecord(request) || request['command'] !== 'stackTrace' || !isRecord(request['arguments'])) return request;
  return { ...request, arguments: { ...request['arguments'], selected } };
}

/** The message with which a session ends. Sent here if the server has stopped and cannot send it. */
const terminated: vscode.DebugProtocolMessage & DebugProtocol.Event = { seq: 0, type: 'event', event: 'terminated' };

/** Makes VS Code deselect a session: its thread has ended. VS Code then selects the next session that stops. */
const threadExited: vscode.DebugProtocolMessage & DebugProtocol.ThreadEvent = {
  seq: 0,
  type: 'event',
  event: 'thread',
  body: { reason: 'exited', threadId: clusterThread },
};

/** Forwards the messages of one debug session to the server, which runs the simulation, and back. */
class ServerAdapter extends vscode.Disposable implements vscode.DebugAdapter {
  private readonly sent = new vscode.EventEmitter<vscode.DebugProtocolMessage>();
  private readonly listening: readonly Disposable[];
  /** The server has stopped, so there is no session left to end. */
  private isGone = false;
  private lastStop: Stop | undefined;
  private awaitsSelection = false;
  /** Id of the element that the user has selected during this session. The call stack follows it. */
  private selected: string | undefined;
  readonly onDidSendMessage = this.sent.event;

  constructor(
    private readonly services: Services,
    private readonly session: string,
    private readonly mayKeepClosed: boolean,
    /** Returns the adapters of the other simulations that have stopped. */
    private readonly others: () => readonly ServerAdapter[],
  ) {
    super(() => {
      this.end();
    });
    const { selection, server } = services;
    this.listening = [
      selection.onDidChange(({ element }) => {
        this.selected = element;
      }),
      server.on(debugMessageNotification, (params) => {
        if (params.session === session && isMessage(params.message)) this.pass(params.message);
      }),
      server.onStopped(() => {
        this.isGone = true;
        this.sent.fire(terminated);
      }),
    ];
  }

  handleMessage(message: vscode.DebugProtocolMessage): void {
    if (this.isGone) return;
    const { log, server } = this.services;
    void guard(log, 'send a request to the simulation', () =>
      server.notify(debugMessageNotification, {
        session: this.session,
        message: withSelection(message, this.selected),
      }),
    );
  }

  /** Whether the session has stopped at least once. */
  get hasStopped(): boolean {
    return this.lastStop !== undefined;
  }

  /** Whether the debugger may show the line of the current stop. Otherwise a text that the user has closed stays closed. */
  private get showsText(): boolean {
    // Showing the line would move the text cursor while the user is typing.
    if (this.lastStop?.body.reason === changedRunStop) return false;
    if (this.lastStop?.body.hitBreakpointIds !== undefined) return true;
    return !hasWholeWindow() && (!this.mayKeepClosed || isTextVisible());
  }

  /**
   * Without the hint, VS Code moves the focus to the text at each stop. All views should show the session that was moved
   * last, so the others do not count as stopped until this one is selected.
   */
  private pass(message: vscode.DebugProtocolMessage): void {
    if (isStackTrace(message)) return this.passFrames(this.showsText ? message : withoutSources(message));
    if (!isStop(message)) return this.sent.fire(message);
    this.lastStop = message;
    this.awaitsSelection = true;
    for (const other of this.others()) {
      other.awaitsSelection = false;
      other.sent.fire(threadExited);
    }
    this.sent.fire({ ...message, body: { ...message.body, preserveFocusHint: true } });
  }

  private passFrames(response: StackTrace): void {
    this.sent.fire(response);
    if (!this.awaitsSelection) return;
    this.awaitsSelection = false;
    const stop = this.lastStop;
    void guard(this.services.log, 'show the step', async () => {
      await selectStoppedFrame(response.body.stackFrames.some(({ source }) => source));
      if (stop === this.lastStop) for (const other of this.others()) other.repeatStop();
    });
  }

  /** Reports the last stop again, without asking VS Code to select the session. */
  private repeatStop(): void {
    if (!this.lastStop) return;
    const { reason, description, text } = this.lastStop.body;
    const body = {
      reason,
      description,
      text,
      threadId: clusterThread,
      allThreadsStopped: true,
      preserveFocusHint: true,
    };
    this.sent.fire({ ...this.lastStop, body });
  }

  private end(): void {
    const { log, server } = this.services;
    for (const one of this.listening) one.dispose();
    this.sent.dispose();
    if (this.isGone) return;
    void guard(log, 'end the simulation', () => server.notify(debugEndNotification, { session: this.session }));
  }
}

/** The debug adapters of the running simulations. */
export interface Adapters extends Disposable {
  create(session: vscode.DebugSession): ServerAdapter;
}

/**
 * If several simulations are running, debugger, panels and editors all show the same one: the one that was moved last,
 * or that the user has selected in the debug toolbar or the Call Stack view.
 */
export function createAdapters(services: Services): Adapters {
  const { log, server } = services;
  const adapters = new Map<string, ServerAdapter>();
  /** Id of the session that the panels show. */
  let shown: string | undefined;
  const listening = [
    server.on(stepNotification, ({ session, currentStep }) => {
      if (currentStep) shown = session;
    }),
    vscode.debug.onDidChangeActiveDebugSession((session) => {
      if (!session || session.id === shown || !adapters.get(session.id)?.hasStopped) return;
      void guard(log, 'show the simulation', () => requestFromSession(session, 'show'));
    }),
    vscode.debug.onDidTerminateDebugSession(({ id }) => adapters.delete(id)),
  ];
  return {
    create: (session) => {
      const { id } = session;
      const others = (): readonly ServerAdapter[] =>
        [...adapters].flatMap(([otherId, other]) => (otherId !== id && other.hasStopped ? other : []));
      const adapter = new ServerAdapter(services, id, mayKeepTextClosed(session), others);
      adapters.set(id, adapter);
      return adapter;
    },
    dispose: () => {
      for (const one of listening) one.dispose();
    },
  };
}

/** The debug sessions of the running simulations. */
export interface Sessions extends Disposable {
  add(session: vscode.DebugSession): void;
  /** Returns the session with the id or, without an id, that of the design. Throws a UserError if there is none. */
  pick(uri: vscode.Uri, id: unknown): Promise<vscode.DebugSession>;
  /** Returns the session with the id. Throws a UserError if it has ended. */
  in(id: string): vscode.DebugSession;
  /** Returns the session of the design that contains a file: the active one, or else the one that was started last. */
  of(uri: vscode.Uri): Promise<vscode.DebugSession | undefined>;
  /**
   * Starts a simulation, and then ends the earlier ones of its design that were started this way. A branch needs its
   * origin and a run without pauses ends by itself, so these end nothing.
   */
  start(uri: vscode.Uri, configuration: vscode.DebugConfiguration, options?: vscode.DebugSessionOptions): Promise<void>;
}

/** Marks the sessions that commands have started, unlike those of launch configurations, tests and saved runs. */
const fromCommand = 'fromCommand';

function programOf({ configuration }: vscode.DebugSession): unknown {
  return configuration['program'];
}

/** Starts to track the debug sessions. */
export function createSessions(server: DesignServer): Sessions {
  const sessions = new Map<string, vscode.DebugSession>();
  const ended = vscode.debug.onDidTerminateDebugSession(({ id }) => sessions.delete(id));
  const of = async (uri: vscode.Uri): Promise<vscode.DebugSession | undefined> => {
    const own = await filterByDesign(server, uri, [...sessions.values()], programOf);
    return own.find(({ id }) => id === vscode.debug.activeDebugSession?.id) ?? own.at(-1);
  };
  const found = (session: vscode.DebugSession | undefined): vscode.DebugSession => {
    if (!session) throw new UserError('No simulation of this design is running. Start one with Simulate Failover.');
    return session;
  };
  return {
    add: (session) => {
      sessions.set(session.id, session);
    },
    of,
    start: async (uri, configuration, options) => {
      const earlierIds = new Set(sessions.keys());
      const hasStarted = await startSimulation(uri, { ...configuration, [fromCommand]: true }, options);
      // VS Code does not report the end of a session whose launch was refused.
      for (const { id, name } of hasStarted ? [] : sessions.values())
        if (!earlierIds.has(id) && name === configuration.name) sessions.delete(id);
      if (!hasStarted || configuration['branchOf'] !== undefined) return;
      if (options?.noDebug === true || configuration['noDebug'] === true) return;
      const own: vscode.DebugSession[] = [];
      // One at a time, because sessions of the same file would hide those of the other files of the design.
      for (const session of [...sessions.values()].filter((one) => one.configuration[fromCommand] === true))
        own.push(...(await filterByDesign(server, uri, [session], programOf)));
      await endSessions(own.slice(0, -1));
    },
    pick: async (uri, id) => found(typeof id === 'string' ? sessions.get(id) : await of(uri)),
    in: (id) => found(sessions.get(id)),
    dispose: () => {
      ended.dispose();
    },
  };
}

/**
 * Shows the state of the element under the pointer during a simulation. By default, VS Code would split a name with a
 * hyphen.
 */
export const hoveredNames: vscode.EvaluatableExpressionProvider = {
  provideEvaluatableExpression: (document, position) => {
    const { line, character } = position;
    const found = hoveredNameAt(document.lineAt(line).text, character);
    return (
      found && new vscode.EvaluatableExpression(new vscode.Range(line, found.start, line, found.end), found.expression)
    );
  },
};
