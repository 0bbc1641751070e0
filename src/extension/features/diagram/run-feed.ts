import type * as vscode from 'vscode';
import type { Step } from '../../../protocol/diagram';
import type { ToPanel } from '../../../protocol/panel';
import type { RunFromPanel, RunView } from '../../../protocol/run';
import { methods } from '../../../protocol/server';
import type { Services } from '../../infrastructure/services';

type Question = Extract<RunFromPanel, { readonly type: 'events' | 'event' | 'result' | 'savings' }>;

/** Sends a panel the data of a running simulation: the run once, and the answers to requests. */
export interface RunFeed {
  /** Id of the debug session; undefined if there is none, or if it is not known yet. */
  readonly session: string | undefined;
  /** Id of the displayed run. */
  readonly run: string | undefined;
  /** Call this with the step of each diagram; undefined if it shows no run. */
  show(moment: Step | undefined): void;
  /** Sends the run again, after the page was reloaded. */
  repeat(): void;
  /** Answers a request, unless the run has ended in the meantime. */
  answer(question: Question): Promise<void>;
}

/** Creates the feed of one panel. `post` sends a message to its page. */
export function createRunFeed({ log, server }: Services, uri: vscode.Uri, post: (message: ToPanel) => void): RunFeed {
  const address = uri.toString();
  let moment: Step | undefined;
  let view: RunView | undefined;
  /** Id of the run that was requested last. */
  let asked: string | undefined;

  const postView = (): void => {
    if (view) post({ type: 'run', run: view });
  };
  const fetchView = async (run: string): Promise<void> => {
    asked = run;
    try {
      const found = await server.request(methods.run, { uri: address, run });
      if (asked !== run || !found) return;
      view = found;
      postView();
    } catch (error) {
      asked = undefined;
      log.error(`The run ${run} of ${address}:`, error instanceof Error ? error : String(error));
    }
  };

  return {
    get session() {
      return view?.session;
    },
    get run() {
      return moment?.run;
    },
    show: (next) => {
      moment = next;
      if (!next) {
        view = undefined;
        asked = undefined;
        return;
      }
      if (asked !== next.run) void fetchView(next.run);
    },
    repeat: postView,
    answer: async (question) => {
      const run = moment?.run;
      if (run === undefined) return;
      if (question.type === 'events') {
        const { words, first, count } = question;
        const page = await server.request(methods.runEvents, { uri: address, run, words, first, count });
        if (page) post({ type: 'events', page });
      } else if (question.type === 'result') {
        const result = await server.request(methods.result, { uri: address, run });
        if (result) post({ type: 'result', result });
      } else if (question.type === 'savings') {
        const savings = await server.request(methods.savings, { uri: address, run });
        if (savings) post({ type: 'savings', run, savings });
      } else {
        const details = await server.request(methods.runEvent, { uri: address, run, step: question.step });
        if (details) post({ type: 'event', details });
      }
    },
  };
}
