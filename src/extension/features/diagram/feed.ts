/** Fetches the diagram, the lists and the simulation of one design for the page. Only one request of each kind runs at a time. */

import * as vscode from 'vscode';
import {
  diagramRequest,
  shapeDetailsRequest,
  type Diagram,
  type DiagramOptions,
  type DiagramResult,
  type Step,
} from '../../../protocol/diagram';
import type { ToPanel } from '../../../protocol/diagram-panel';
import { singleFaultsRequest, findingsRequest, partialFaultsNotification } from '../../../protocol/overview';
import {
  pointAtRunRemedyNotification,
  recoveryRequest,
  resultRequest,
  remediesRequest,
  runRemediesNotification,
} from '../../../protocol/result';
import {
  runRequest,
  runEventRequest,
  runEventsRequest,
  type RunFromPanel,
  type RunView,
} from '../../../protocol/timeline';
import { latestOnly, type Disposable } from '../../shared/async';
import { errorMessageOf } from '../../shared/errors';
import type { Services } from '../../shared/services';

export interface PanelFeed extends Disposable {
  readonly uri: vscode.Uri;
  /** Version of the document in the last diagram. */
  readonly version: number | null;
  readonly run: RunFeed;
  /** The last diagram that was sent. */
  readonly diagram: Diagram | undefined;
  /** Sends a diagram, and the details of the selected element. */
  draw(): void;
  /** Sends the findings and the outcomes of single faults, once the user has stopped typing. */
  list(): void;
  /** Sends the last diagram and the run again, after the page was reloaded. */
  repeat(): void;
}

/** Time without an edit after which the lists are requested, in ms. They take longer than a diagram. */
const typingPause_ms = 250;

/** Creates the feed of one design. `options` returns the choices of the page; undefined while it is not loaded. */
export function createPanelFeed(
  services: Services,
  uri: vscode.Uri,
  options: () => DiagramOptions | undefined,
  send: (message: ToPanel) => void,
): PanelFeed {
  const { log, server } = services;
  const address = uri.toString();
  let isDisposed = false;
  let last: Extract<ToPanel, { readonly type: 'diagram' }> | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const post = (message: ToPanel): void => {
    if (!isDisposed) send(message);
  };
  const run = createRunFeed(services, uri, post);

  /** Returns a function that starts a request. Its errors are logged, and passed to `onError`. */
  const request = (
    what: string,
    work: (chosen: DiagramOptions) => Promise<void>,
    onError?: (error: unknown) => void,
  ): (() => void) =>
    latestOnly(async () => {
      const chosen = options();
      try {
        if (chosen && !isDisposed) await work(chosen);
      } catch (error) {
        log.error(`${what} of ${address}:`, error instanceof Error ? error : String(error));
        onError?.(error);
      }
    });

  /** VS Code may have closed a document that no editor shows. It is opened again for a second attempt. */
  const fetchDiagram = async (
    params: DiagramOptions & { readonly anyway?: true },
  ): Promise<Exclude<DiagramResult, { readonly kind: 'unknown' }>> => {
    const first = await server.request(diagramRequest, { ...params, uri: address });
    if (first.kind !== 'unknown') return first;
    // VS Code would open an empty text in the place of one that was never saved.
    if (uri.scheme === 'untitled') throw new Error('The design was closed without being saved.');
    await vscode.workspace.openTextDocument(uri);
    const second = await server.request(diagramRequest, { ...params, uri: address });
    if (second.kind === 'unknown') throw new Error('The design cannot be opened.');
    return second;
  };

  const sendDetails = request('The details of an element', async ({ view, selected: id }) => {
    if (id === undefined) return;
    post({ type: 'details', id, details: await server.request(shapeDetailsRequest, { uri: address, view, id }) });
  });

  const sendResult = request('The lines of the result', () => run.repeatResult());

  const sendDiagram = async (chosen: DiagramOptions): Promise<void> => {
    // The first diagram of a large design is drawn before its checks have ended.
    const result = await fetchDiagram({ ...chosen, ...(!last && { anyway: true }) });
    // A file with a syntax error is drawn as far as it can be read, unless the page has this view already.
    const isPartial =
      result.kind === 'unreadable' && (last?.diagram.view !== chosen.view || last.currentStep !== undefined);
    const drawn = isPartial ? await fetchDiagram({ ...chosen, anyway: true }) : result;
    if (drawn.kind === 'diagram') {
      const { version, revision, diagram, currentStep } = drawn;
      const isEdited = last !== undefined && last.version !== version;
      last = { type: 'diagram', version, revision, diagram, currentStep };
      post(last);
      run.show(currentStep);
      sendDetails();
      if (isEdited) sendResult();
    }
    if (result.kind === 'unreadable') post({ type: 'unreadable', line: result.line, message: result.message });
  };

  const draw = request('The diagram', sendDiagram, (error) => {
    post({ type: 'failed', message: errorMessageOf(error) });
  });

  const sendFindings = request('The findings', async () => {
    const findings = await server.request(findingsRequest, { uri: address });
    if (findings) post({ type: 'findings', findings });
    // The last diagram may lack findings that have been computed since.
    draw();
  });

  /** The cards of these views say what their failure stops. */
  const drawLosses = (): void => {
    const view = options()?.view;
    if (view === 'dependencies' || view === 'network') draw();
  };

  const sendSingleFaults = request('The outcomes of single failures', async ({ view }) => {
    if (view === 'storage' || run.run !== undefined) return;
    try {
      const answer = await server.request(singleFaultsRequest, { uri: address });
      if (answer) post({ type: 'singleFaults', ...answer });
      drawLosses();
    } finally {
      post({ type: 'faultsEnded' });
    }
  });

  const partialFaults = server.on(partialFaultsNotification, ({ uri: design, ...early }) => {
    if (design !== address) return;
    post({ type: 'partialFaults', ...early });
    if (early.verdict) drawLosses();
  });

  const foundRemedies = server.on(runRemediesNotification, (found) => {
    if (found.uri === address) post({ type: 'remedies', run: found.run, remedies: found.remedies });
  });

  return {
    uri,
    get version() {
      return last?.version ?? null;
    },
    get diagram() {
      return last?.diagram;
    },
    run,
    draw,
    list: () => {
      clearTimeout(timer);
      timer = setTimeout(() => {
        sendFindings();
        sendSingleFaults();
      }, typingPause_ms);
    },
    repeat: () => {
      if (last) post(last);
      run.repeat();
    },
    dispose: () => {
      isDisposed = true;
      partialFaults.dispose();
      foundRemedies.dispose();
      clearTimeout(timer);
    },
  };
}

type PageRequest = Extract<
  RunFromPanel,
  { readonly type: 'events' | 'event' | 'result' | 'recovery' | 'remedies' | 'pointAtRemedy' }
>;

/** Sends a panel the data of a running simulation: the run once, and the answers to requests. */
interface RunFeed {
  /** Id of the debug session; undefined if there is none, or if it is not known yet. */
  readonly session: string | undefined;
  /** Id of the displayed run. */
  readonly run: string | undefined;
  /** Whether the design has changed since that run started. */
  readonly isOutdated: boolean;
  /** Call this with the step of each diagram; undefined if it shows no run. */
  show(currentStep: Step | undefined): void;
  /** Sends the run again, after the page was reloaded. */
  repeat(): void;
  /** Sends the result again if the page has it, because its lines follow the text. */
  repeatResult(): Promise<void>;
  /** Answers a request, unless the run has ended in the meantime. */
  answer(request: PageRequest): Promise<void>;
}

/** Creates the feed of one panel. `post` sends a message to its page. */
function createRunFeed({ log, server }: Services, uri: vscode.Uri, post: (message: ToPanel) => void): RunFeed {
  const address = uri.toString();
  let currentStep: Step | undefined;
  let view: RunView | undefined;
  /** Id of the run that was requested last. */
  let requested: string | undefined;
  /** Id of the run whose result the page has. */
  let withResult: string | undefined;

  const postView = (): void => {
    if (view) post({ type: 'run', run: view });
  };
  const fetchView = async (run: string): Promise<void> => {
    requested = run;
    try {
      const found = await server.request(runRequest, { uri: address, run });
      if (requested !== run || !found) return;
      view = found;
      postView();
    } catch (error) {
      requested = undefined;
      log.error(`The run ${run} of ${address}:`, error instanceof Error ? error : String(error));
    }
  };
  const sendResult = async (run: string): Promise<void> => {
    const result = await server.request(resultRequest, { uri: address, run });
    if (!result) return;
    withResult = run;
    post({ type: 'result', result });
  };

  return {
    get session() {
      return view?.session;
    },
    get run() {
      return currentStep?.run;
    },
    get isOutdated() {
      return currentStep?.outdated === true;
    },
    show: (next) => {
      currentStep = next;
      if (!next) {
        view = undefined;
        requested = undefined;
        return;
      }
      if (requested !== next.run) void fetchView(next.run);
    },
    repeat: postView,
    repeatResult: async () => {
      if (withResult !== undefined && withResult === currentStep?.run) await sendResult(withResult);
    },
    answer: async (request) => {
      const run = currentStep?.run;
      if (run === undefined) return;
      if (request.type === 'events') {
        const { words, first, count } = request;
        const page = await server.request(runEventsRequest, { uri: address, run, words, first, count });
        if (page) post({ type: 'events', page });
      } else if (request.type === 'result') {
        await sendResult(run);
      } else if (request.type === 'recovery') {
        const found = await server.request(recoveryRequest, { uri: address, run });
        if (found) post({ type: 'recovery', run, ...found });
      } else if (request.type === 'remedies') {
        const remedies = await server.request(remediesRequest, { uri: address, run, isIdle: request.isIdle });
        if (remedies) post({ type: 'remedies', run, remedies });
      } else if (request.type === 'pointAtRemedy') {
        await server.notify(pointAtRunRemedyNotification, { uri: address, run, title: request.title });
      } else {
        const details = await server.request(runEventRequest, { uri: address, run, step: request.step });
        if (details) post({ type: 'event', details });
      }
    },
  };
}
