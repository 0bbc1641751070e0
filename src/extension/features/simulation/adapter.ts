import type { DebugProtocol } from '@vscode/debugprotocol';
import * as vscode from 'vscode';
import { isRecord } from '../../../protocol/parse';
import { methods } from '../../../protocol/server';
import { clusterThread } from '../../../protocol/sessions';
import { guard } from '../../infrastructure/boundary';
import type { Disposable } from '../../infrastructure/disposables';
import type { Services } from '../../infrastructure/services';
import { createConsoleKeyboard } from './console-keyboard';
import type { ConsoleKeyboard } from './console-keyboard';

/** `vscode.DebugProtocolMessage` has no properties, so every object is one. */
function isMessage(value: unknown): value is vscode.DebugProtocolMessage {
  return typeof value === 'object' && value !== null;
}

type Stop = vscode.DebugProtocolMessage & DebugProtocol.StoppedEvent;

function isStop(message: vscode.DebugProtocolMessage): message is Stop {
  return isRecord(message) && message['event'] === 'stopped';
}

/** The message with which a session ends. Sent here if the server has stopped and cannot send it. */
const terminated: vscode.DebugProtocolMessage & DebugProtocol.Event = { seq: 0, type: 'event', event: 'terminated' };

/** Makes VS Code deselect a session: its thread has ended. VS Code then selects the next session that stops. */
const letGo: vscode.DebugProtocolMessage & DebugProtocol.ThreadEvent = {
  ...{ seq: 0, type: 'event', event: 'thread' },
  body: { reason: 'exited', threadId: clusterThread },
};

/** Forwards the messages of one debug session to the server, which runs the simulation, and back. */
export class ServerAdapter extends vscode.Disposable implements vscode.DebugAdapter {
  private readonly sent = new vscode.EventEmitter<vscode.DebugProtocolMessage>();
  private readonly listening: readonly Disposable[];
  /** The server has stopped, so there is no session left to end. */
  private isGone = false;
  private lastStop: Stop | undefined;
  private readonly keyboard: ConsoleKeyboard;
  readonly onDidSendMessage = this.sent.event;

  constructor(
    private readonly services: Services,
    private readonly session: string,
    /** Returns the adapter of another simulation that the debugger has selected, if any. */
    private readonly inFront: () => ServerAdapter | undefined,
  ) {
    super(() => {
      this.end();
    });
    const { server } = services;
    this.keyboard = createConsoleKeyboard(session);
    this.listening = [
      server.on(methods.debugMessage, (params) => {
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
    this.keyboard.asked(message);
    void guard(log, 'send a request to the simulation', () =>
      server.notify(methods.debugMessage, { session: this.session, message }),
    );
  }

  /** Whether the session has stopped at least once. */
  get stands(): boolean {
    return this.lastStop !== undefined;
  }

  /**
   * When a session stops, VS Code keeps another one selected. All views should show the session that was moved last, so
   * the other one is deselected first.
   */
  private pass(message: vscode.DebugProtocolMessage): void {
    this.keyboard.told(message);
    if (!isStop(message)) {
      this.sent.fire(message);
      return;
    }
    this.lastStop = message;
    const other = this.inFront();
    other?.sent.fire(letGo);
    this.sent.fire(message);
    other?.standAgain();
  }

  /** Reports the last stop again, without asking VS Code to select the session. */
  private standAgain(): void {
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
    void guard(log, 'end the simulation', () => server.notify(methods.debugEnd, { session: this.session }));
  }
}
