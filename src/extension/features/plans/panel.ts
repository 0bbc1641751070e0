import * as vscode from 'vscode';
import { designChangedNotification } from '../../../protocol/diagram';
import {
  planRequest,
  stopPlanNotification,
  planProgressNotification,
  planActionRequest,
  type FromPlanPage,
  type PlanAction,
  type PlanPart,
  type PlanValues,
  type ToPlanPage,
} from '../../../protocol/planning';
import { languageId } from '../../../protocol/server';
import { commands } from '../../shared/commands';
import { applyFiles, revealLine, sameUri } from '../../shared/designs';
import { guard, messageOf, UserError } from '../../shared/errors';
import { fileNameOf } from '../../shared/files';
import { pageInPanel } from '../../shared/page-html';
import { designPageIn, fillPanel, type DesignPage, type PageOwner } from '../../shared/page-panel';
import { saveBeside } from '../../shared/save';
import type { Services } from '../../shared/services';
import { parseFromPlan } from './messages';

/** How long to wait after an edit of the design, ms. */
const pause = 400;

/** One of the planning pages. */
export interface PlanPage {
  readonly view: 'capacity' | 'maintenance';
  readonly title: string;
  /** What it asks the server, in this order. */
  readonly parts: readonly PlanPart[];
}

/** Fills a panel with a planning page. Its answers follow the values on the page and the text of the design. */
export function createPlanPanel(
  { extensionUri, log, server }: Services,
  { view, title, parts }: PlanPage,
  panel: vscode.WebviewPanel,
  uri: vscode.Uri,
  owner: PageOwner,
  first: PlanValues,
): DesignPage {
  const address = uri.toString();
  let values = first;
  let last: readonly ToPlanPage[] = [];
  let newest = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const tell = (message: ToPlanPage): void => {
    last = [...last, message];
    page.post(message);
  };
  const answer = async (): Promise<void> => {
    newest += 1;
    const own = newest;
    // A page that is loaded again needs the answers until others have come.
    last = [...last.filter(({ type }) => type === 'answer').slice(-parts.length), { type: 'working', values }];
    page.post({ type: 'working', values });
    try {
      await vscode.workspace.openTextDocument(uri);
      for (const part of parts) {
        const result = await server.request(planRequest, { uri: address, part, values });
        if (own !== newest) return;
        if (result === null) continue;
        if ('refused' in result) {
          tell({ type: 'refused', message: result.refused });
          return;
        }
        tell({ type: 'answer', answer: result });
      }
      tell({ type: 'done' });
    } catch (error) {
      if (own !== newest) return;
      log.error(`${title} of ${address}:`, error instanceof Error ? error : String(error));
      tell({ type: 'refused', message: messageOf(error) });
    }
  };
  const answerLater = (): void => {
    clearTimeout(timer);
    timer = setTimeout(() => void answer(), pause);
  };
  const stop = async (): Promise<void> => {
    newest += 1;
    await server.notify(stopPlanNotification, { uri: address });
  };
  const act = async (action: PlanAction, host: string | undefined): Promise<void> => {
    const asked = host === undefined ? values : { ...values, order: [host] };
    const result = await server.request(planActionRequest, { uri: address, action, values: asked });
    if ('refused' in result) throw new UserError(result.refused);
    if (result.kind === 'edit') {
      for (const file of result.files) await vscode.workspace.openTextDocument(vscode.Uri.parse(file.uri));
      if (!(await applyFiles(result.files))) throw new UserError('The design has changed. Try again.');
      const [file] = result.files;
      const edit = file?.edits[0];
      if (!file || !edit) return;
      const line = edit.range.start.line + edit.newText.search(/[^\n]/);
      await revealLine(vscode.Uri.parse(file.uri), line);
      return;
    }
    if (result.kind === 'save') {
      await saveBeside(uri, result, result.text);
      return;
    }
    const { name, text, actions } = result;
    const design =
      text === null ? uri : (await vscode.workspace.openTextDocument({ language: languageId, content: text })).uri;
    await vscode.commands.executeCommand(commands.simulateFailover, design, actions, name);
  };
  const receive = (message: FromPlanPage): void => {
    switch (message.type) {
      case 'ready':
        page.noteReady();
        for (const one of last) page.post(one);
        return;
      case 'change':
        ({ values } = message);
        void answer();
        return;
      case 'stop':
        tell({ type: 'stopped' });
        void guard(log, 'stop the calculation', stop);
        return;
      case 'again':
        void answer();
        return;
      case 'act':
        void guard(log, 'use the plan', () => act(message.action, message.host));
    }
  };
  const page = pageInPanel<ToPlanPage>(panel, {
    receive: (value) => {
      const message = parseFromPlan(value);
      if (message) receive(message);
      else log.warn(`The page "${title}" sent an unknown message.`);
    },
    activity: owner.activity,
    closed: () => {
      clearTimeout(timer);
      void guard(log, 'stop the calculation', stop);
      owner.closed();
    },
  });
  page.add(
    vscode.workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      if (contentChanges.length > 0 && sameUri(document.uri, uri)) answerLater();
    }),
  );
  page.add(
    server.on(planProgressNotification, ({ uri: design, done, total }) => {
      if (design === address) page.post({ type: 'progress', done, total });
    }),
  );
  page.add(
    server.on(designChangedNotification, ({ uris }) => {
      if (uris.some((one) => sameUri(vscode.Uri.parse(one), uri))) answerLater();
    }),
  );
  fillPanel(panel, extensionUri, `${title}: ${fileNameOf(uri)}`, 'plans', { uri: address, view });
  return designPageIn(panel, uri, answer);
}
