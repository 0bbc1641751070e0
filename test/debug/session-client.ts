/** A synchronous client of the debug adapter, for tests. */

import type { DebugProtocol } from '@vscode/debugprotocol';
import { isSameFile } from '../../src/util/file-key';
import type { Playback, PausedStep, SimulatedDesign } from '../../src/debug/playback';
import { SimulationSession } from '../../src/debug/session';
import { createDocument } from '../../src/language/document';
import { readDesign } from '../../src/model/design';
import { formatTime } from '../../src/model/duration';
import type { textChangedEvent, WhyAnswer } from '../../src/protocol/simulation';
import type { Run } from '../../src/run/trace';
import { eventsLike } from '../support/events';

export const uri = 'file:///designs/two-nodes-2008.hacluster';

/** The answers of a session, by request. */
interface Bodies {
  readonly initialize: DebugProtocol.Capabilities;
  readonly stackTrace: DebugProtocol.StackTraceResponse['body'];
  readonly scopes: DebugProtocol.ScopesResponse['body'];
  readonly variables: DebugProtocol.VariablesResponse['body'];
  readonly evaluate: DebugProtocol.EvaluateResponse['body'];
  readonly threads: DebugProtocol.ThreadsResponse['body'];
  readonly setBreakpoints: DebugProtocol.SetBreakpointsResponse['body'];
  readonly setFunctionBreakpoints: DebugProtocol.SetFunctionBreakpointsResponse['body'];
  readonly setDataBreakpoints: DebugProtocol.SetDataBreakpointsResponse['body'];
  readonly setExceptionBreakpoints: DebugProtocol.SetExceptionBreakpointsResponse['body'];
  readonly dataBreakpointInfo: DebugProtocol.DataBreakpointInfoResponse['body'];
  readonly breakpointLocations: DebugProtocol.BreakpointLocationsResponse['body'];
  readonly exceptionInfo: DebugProtocol.ExceptionInfoResponse['body'];
  readonly completions: DebugProtocol.CompletionsResponse['body'];
  readonly gotoTargets: DebugProtocol.GotoTargetsResponse['body'];
  readonly inject: { readonly text: string };
  readonly why: WhyAnswer;
}

/** The events of a session. */
interface Events {
  readonly stopped: DebugProtocol.StoppedEvent;
  readonly output: DebugProtocol.OutputEvent;
  readonly terminated: DebugProtocol.TerminatedEvent;
  readonly breakpoint: DebugProtocol.BreakpointEvent;
  readonly progressStart: DebugProtocol.ProgressStartEvent;
  readonly progressUpdate: DebugProtocol.ProgressUpdateEvent;
  readonly progressEnd: DebugProtocol.ProgressEndEvent;
  readonly [textChangedEvent]: DebugProtocol.Event;
}

/** A debug session and its output. Everything is synchronous, without streams. */
export interface SessionClient {
  readonly presented: (PausedStep | undefined)[];
  readonly reported: string[];
  /** Sends a request that may be answered later. */
  send(command: string, given?: object): void;
  /** Returns the last answer to requests of this name. */
  answered(command: string): DebugProtocol.Response | undefined;
  /** Sends a request and returns its answer. Throws if there is none. */
  ask(command: string, given?: object): DebugProtocol.Response;
  /** Sends a request and returns the body of its answer. Throws if the request fails. */
  body<C extends keyof Bodies>(command: C, given?: object): Bodies[C];
  /** Returns the events of one kind since the last call. */
  events<K extends keyof Events>(kind: K): Events[K][];
  /** Initializes the session, launches it, sets breakpoints and starts it. */
  start(launch?: object, breakpoints?: readonly DebugProtocol.SourceBreakpoint[]): void;
  /** Returns the stack frames: the current event first, then its causes. */
  frames(): DebugProtocol.StackFrame[];
  /** Returns the name that the frame of an event has. */
  readonly nameOf: (pattern: string) => string;
  /** Returns the variables of a scope, or of a list in the cluster, as `name = value`. */
  scope(name: string): string[];
  /** Moves and returns the name of the top frame. */
  move(command: 'next' | 'stepIn' | 'stepOut' | 'stepBack' | 'continue' | 'reverseContinue'): string | undefined;
  evaluate(expression: string): string;
  /** Returns the current run and position, so that another session can branch from it. */
  playback(): Playback | undefined;
  /** Reports that the design has changed. */
  noteTextChange(): void;
  dispose(): void;
}

/** Returns the name of the stack frame of the only event that matches a pattern of `eventsLike`. */
export function frameName(run: Run | undefined, pattern: string): string {
  const [event, other] = run ? eventsLike(run, pattern) : [];
  if (!event || other) throw new Error(`Not exactly one event: ${pattern}`);
  return `${formatTime(event.time_ms)}  ${event.text}`;
}

function designOf(text: string, version: number, blockingErrors: readonly string[]): SimulatedDesign {
  const document = createDocument(uri, text);
  return {
    uri,
    version,
    cluster: readDesign([document]).cluster,
    documents: [document],
    findings: [],
    blockingErrors: blockingErrors,
    scenarioErrors: () => [],
    locate: (place) => {
      const range = document.rangeOf(place);
      return range && { uri, range };
    },
    declarationAt: (source, line) =>
      isSameFile(source, uri) ? document.spotAt({ line, character: Number.MAX_SAFE_INTEGER }) : undefined,
  };
}

/** Optional conditions of a test. */
export interface Surroundings {
  readonly blockingErrors?: readonly string[];
  /** The runs of other sessions, by session id. */
  readonly others?: Readonly<Record<string, () => Playback | undefined>>;
  /** If set, postponed work is collected here and not done. */
  readonly postponed?: (() => void)[];
  /** The run of the only saved trace. */
  readonly saved?: Run;
}

/** Creates a session for a design. `textNow` returns the text of the design each time a run starts. */
export function sessionOver(
  textNow: () => string,
  { blockingErrors = [], others = {}, postponed, saved }: Surroundings = {},
): SessionClient {
  const presented: (PausedStep | undefined)[] = [];
  const reported: string[] = [];
  let version = 0;
  const session = new SimulationSession({
    open: (program) => (isSameFile(program, uri) ? designOf(textNow(), (version += 1), blockingErrors) : undefined),
    branchFrom: (other) => others[other]?.(),
    savedRun: (_, design) => saved && { design, run: saved },
    defer: (work) => {
      if (postponed) postponed.push(work);
      else work();
    },
    present: (presentation) => presented.push(presentation),
    report: (what, error) => reported.push(`${what}: ${String(error)}`),
  });
  let messages: DebugProtocol.ProtocolMessage[] = [];
  let seq = 0;
  session.onDidSendMessage((message) => messages.push(message as DebugProtocol.ProtocolMessage));

  const send = (command: string, given: object = {}): void => {
    seq += 1;
    const request: DebugProtocol.Request = { seq, type: 'request', command, arguments: given };
    session.handleMessage(request);
  };
  const answered = (command: string): DebugProtocol.Response | undefined =>
    messages
      .filter((message): message is DebugProtocol.Response => message.type === 'response')
      .findLast((response) => response.command === command);
  const ask = (command: string, given: object = {}): DebugProtocol.Response => {
    send(command, given);
    const answer = answered(command);
    if (answer?.request_seq !== seq) throw new Error(`No answer to ${command}.`);
    return answer;
  };
  /** Sends a request that is expected to succeed. */
  const done = (command: string, given?: object): DebugProtocol.Response => {
    const answer = ask(command, given);
    if (!answer.success) throw new Error(answer.message);
    return answer;
  };
  const body = <C extends keyof Bodies>(command: C, given?: object): Bodies[C] =>
    done(command, given).body as Bodies[C];
  const events = <K extends keyof Events>(kind: K): Events[K][] => {
    const isWanted = (message: DebugProtocol.ProtocolMessage): message is Events[K] =>
      message.type === 'event' && 'event' in message && message.event === kind;
    const found = messages.filter(isWanted);
    messages = messages.filter((message) => !isWanted(message));
    return found;
  };
  const frames = (): DebugProtocol.StackFrame[] => body('stackTrace', { threadId: 1 }).stackFrames;
  const list = (variablesReference: number): string[] =>
    body('variables', { variablesReference }).variables.map(({ name, value }) => `${name} = ${value}`);

  return {
    presented,
    reported,
    send,
    answered,
    ask,
    body,
    events,
    start: (launch = {}, breakpoints = []) => {
      ask('initialize', { adapterID: 'hacluster', pathFormat: 'path' });
      done('launch', { program: uri, ...launch });
      if (breakpoints.length > 0)
        ask('setBreakpoints', { source: { path: '/designs/two-nodes-2008.hacluster' }, breakpoints });
      done('configurationDone');
    },
    frames,
    nameOf: (pattern) => frameName(session.playback?.recording.run, pattern),
    scope: (name) => {
      const frameId = frames()[0]?.id ?? 0;
      const { scopes } = body('scopes', { frameId });
      const own = scopes.find((scope) => scope.name === name);
      if (own) return list(own.variablesReference);
      const cluster = scopes.find((scope) => scope.name === 'Cluster')?.variablesReference ?? 0;
      const inside = body('variables', { variablesReference: cluster }).variables;
      return list(inside.find((variable) => variable.name === name)?.variablesReference ?? 0);
    },
    move: (command) => {
      done(command, { threadId: 1 });
      return frames()[0]?.name;
    },
    evaluate: (expression) => body('evaluate', { expression }).result,
    playback: () => session.playback,
    noteTextChange: () => {
      session.noteTextChange();
    },
    dispose: () => {
      session.dispose();
    },
  };
}
