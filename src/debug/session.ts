/** The debug adapter of a simulation. */

import { DebugSession, Event, Handles, Response, TerminatedEvent } from '@vscode/debugadapter';
import type { DebugProtocol } from '@vscode/debugprotocol';
import { DesignError, DebugUserError } from './launch';
import type { Playback, SessionHost } from './playback';
import { createPlayer } from './player';
import { numberingOf, forClient, fromClient, type VariableHandles } from './requests/convert';
import type { DebugAnswer } from './requests/handler';
import { createRequestHandler } from './requests/requests';

const defect = 'The simulation stopped because of an internal error. For details, run “HA Cluster: Show Log”.';

/** Requests that are still answered after the end, because clients send them to close a session. */
const closing: ReadonlySet<string> = new Set(['disconnect', 'terminate']);

/** Custom requests whose errors the extension shows. VS Code would show them a second time. */
const reportedByExtension: ReadonlySet<string> = new Set([
  'inject',
  'replaceLater',
  'append',
  'changeAction',
  'runAgain',
  'repeat',
]);

/** The button next to the error message. Without it, VS Code offers to open launch.json, where the error is not. */
const showProblems = { url: 'command:workbench.actions.view.problems', urlLabel: 'Show Problems' } as const;

/**
 * A simulation as a session of the Debug Adapter Protocol. Messages arrive through `handleMessage` and leave through
 * `onDidSendMessage`, without streams. The session only handles the protocol; the player controls the run.
 */
export class SimulationSession extends DebugSession {
  /** References for the lists of variables at the current step. They become invalid at the next one. */
  private readonly offered: VariableHandles = new Handles();
  private ended = false;
  private showsProgress = false;
  private counting = numberingOf({});
  private readonly player;
  private readonly answers;

  constructor(private readonly host: SessionHost) {
    super();
    const end = (): void => {
      this.end();
    };
    this.player = createPlayer(host, {
      send: (event) => {
        if (event.event === 'stopped') this.offered.reset();
        if (!this.ended) this.sendEvent(event);
      },
      showsProgress: () => this.showsProgress,
      end,
    });
    this.answers = createRequestHandler({
      player: this.player,
      offered: this.offered,
      initialize: (client) => {
        this.showsProgress = client['supportsProgressReporting'] === true;
        this.counting = numberingOf(client);
      },
      end,
    });
  }

  /** The run and its current position; undefined before the launch and after the end. */
  get playback(): Playback | undefined {
    return this.ended ? undefined : this.player.current;
  }

  /** Call this when the design has changed since the run started. */
  noteTextChange(): void {
    if (!this.ended) this.player.noteTextChange();
  }

  /** Handles a request. Every error becomes the answer to the request, so that the session continues to work. */
  protected override dispatchRequest(request: DebugProtocol.Request): void {
    const response: DebugProtocol.Response = new Response(request);
    if (this.ended) {
      this.replyAfterEnd(response);
      return;
    }
    const reply = (answer: () => DebugAnswer): void => {
      this.reply(response, answer);
    };
    try {
      this.answers(request.command, fromClient(request.arguments, this.counting), reply);
    } catch (error) {
      this.fail(response, error);
    }
  }

  override sendEvent(event: DebugProtocol.Event): void {
    if (event.body !== undefined) event.body = forClient(event.body, this.counting);
    super.sendEvent(event);
  }

  override dispose(): void {
    this.end();
    super.dispose();
  }

  private reply(response: DebugProtocol.Response, make: () => DebugAnswer): void {
    let answer: DebugAnswer;
    try {
      answer = make();
    } catch (error) {
      this.fail(response, error);
      return;
    }
    if (answer.body) response.body = forClient(answer.body, this.counting);
    this.sendResponse(response);
    try {
      answer.then?.();
    } catch (error) {
      this.host.report(`After “${response.command}”`, error);
      this.end();
    }
  }

  /** The client may not know yet that the session has ended, so the user does not see this error. */
  private replyAfterEnd(response: DebugProtocol.Response): void {
    if (closing.has(response.command)) this.sendResponse(response);
    else this.sendErrorResponse(response, { id: 2, format: 'The simulation has ended.', showUser: false });
  }

  private fail(response: DebugProtocol.Response, error: unknown): void {
    const known = error instanceof DebugUserError;
    if (!known) this.host.report(`The request “${response.command}”`, error);
    const words = known ? error.message : defect;
    const help = error instanceof DesignError ? showProblems : {};
    this.sendErrorResponse(response, {
      id: 1,
      format: '{_words}',
      variables: { _words: words },
      showUser: !reportedByExtension.has(response.command),
      ...help,
    });
  }

  end(): void {
    if (this.ended) return;
    this.player.cancel();
    this.ended = true;
    this.host.present(undefined);
    this.sendEvent(new TerminatedEvent());
    this.sendEvent(new Event('exited', { exitCode: 0 }));
  }
}
