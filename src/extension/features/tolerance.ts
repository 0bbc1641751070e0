import * as vscode from 'vscode';
import { isPosition, isRecord, isTexts } from '../../protocol/parse';
import {
  toleranceDetailsRequest,
  toleranceChangedNotification,
  verifyToleranceRequest,
  stopToleranceNotification,
  findToleranceNotification,
  toleranceOutdatedNotification,
  tolerancePanelType,
  type FailingKind,
  type FromTolerancePage,
  type ToleranceCellAt,
  type ToleranceChoice,
  type ToleranceDetails,
  type ToTolerancePage,
} from '../../protocol/tolerance';
import { createDisposables } from '../shared/async';
import { commands, registerCommand } from '../shared/commands';
import { revealLine } from '../shared/designs';
import { guard, messageOf, UserError } from '../shared/errors';
import { fileNameOf } from '../shared/files';
import { pageInPanel } from '../shared/page-html';
import { designPageIn, fillPanel, registerDesignPages, type DesignPage, type PageOwner } from '../shared/page-panel';
import type { Feature, Services } from '../shared/services';

/** Other questions that the page answers, under the names that users search the palette for. */
const questions = [commands.findSinglePoints, commands.estimateAvailability];

/** *Verify Failure Tolerance…*: simulates each failure, and shows in a table beside the editor what it does to each virtual machine. */
export const registerTolerance: Feature = (services) => {
  const disposables = createDisposables();
  const what = 'verify the failure tolerance';
  disposables.add(
    registerDesignPages(services, {
      command: commands.verifyTolerance,
      what,
      type: tolerancePanelType,
      title: 'Failure Tolerance',
      create: (panel, uri, owner, kept) => createTolerancePanel(services, panel, uri, owner, parseChoice(kept)),
    }),
  );
  const open = async (given: unknown): Promise<void> => {
    await vscode.commands.executeCommand(commands.verifyTolerance, given);
  };
  for (const command of questions) disposables.add(registerCommand(services.log, command, what, open));
  return disposables;
};

const kinds: Readonly<Record<FailingKind, true>> = {
  ...{ node: true, disk: true, storage: true, network: true },
  ...{ witness: true, site: true, rack: true },
};

function isKind(word: string): word is FailingKind {
  return Object.hasOwn(kinds, word);
}

const maxFailures = 3;

/** What is to be simulated, from a message or from what a page has kept; single failures for anything else. */
export function parseChoice({ failures, kinds: chosen }: Readonly<Record<string, unknown>>): ToleranceChoice {
  const count = isPosition(failures) ? Math.min(maxFailures, Math.max(1, failures)) : 1;
  return { failures: count, kinds: isTexts(chosen) ? chosen.filter(isKind) : undefined };
}

/** The message that a page sent; undefined for anything else. */
export function parseFromTolerance(value: unknown): FromTolerancePage | undefined {
  if (!isRecord(value)) return undefined;
  const { type, row, column, words, uri, line, message } = value;
  switch (type) {
    case 'ready':
    case 'stop':
      return { type };
    case 'verify':
      return { type, ...parseChoice(value) };
    case 'find':
      return typeof words === 'string' ? { type, words } : undefined;
    case 'details':
    case 'simulate':
    case 'save':
      return typeof row === 'string' && typeof column === 'string' ? { type, row, column } : undefined;
    case 'place':
      return typeof uri === 'string' && isPosition(line) ? { type, uri, line } : undefined;
    case 'problem':
      return typeof message === 'string' ? { type, message } : undefined;
    default:
      return undefined;
  }
}

/** Adds a scenario to the end of a design, where the user can see and undo it. */
async function appendScenario(uri: vscode.Uri, scenario: string): Promise<void> {
  const document = await vscode.workspace.openTextDocument(uri);
  const end = document.lineAt(document.lineCount - 1).range.end;
  const edit = new vscode.WorkspaceEdit();
  edit.insert(uri, end, `${end.character === 0 ? '\n' : '\n\n'}${scenario}`);
  if (!(await vscode.workspace.applyEdit(edit))) throw new UserError('The design cannot be changed.');
  const line = document.lineCount - scenario.split('\n').length;
  await revealLine(uri, line);
}

/** Fills a webview panel, a new one or one that VS Code has restored, with the failure tolerance of a design. */
export function createTolerancePanel(
  { extensionUri, log, server }: Services,
  panel: vscode.WebviewPanel,
  uri: vscode.Uri,
  owner: PageOwner,
  firstChoice: ToleranceChoice,
): DesignPage {
  const address = uri.toString();
  let isClosed = false;
  let choice = firstChoice;
  /** Number of the verification that is shown. */
  let id: number | undefined;
  /** For a page that is loaded again. */
  let last: ToTolerancePage | undefined;
  let isOutdated = false;

  const page = pageInPanel<ToTolerancePage>(panel, {
    receive: (value) => {
      const message = parseFromTolerance(value);
      if (message) receive(message);
      else log.warn('The page of the failure tolerance sent an unknown message.');
    },
    activity: owner.activity,
    closed: () => {
      isClosed = true;
      void guard(log, 'stop the verification', () => stop(true));
      owner.closed();
    },
  });
  const show = (message: ToTolerancePage): void => {
    last = message;
    page.post(message);
  };
  const stop = async (forget: boolean): Promise<void> => {
    if (id !== undefined) await server.notify(stopToleranceNotification, { id, forget });
  };
  const verify = async (): Promise<void> => {
    void guard(log, 'stop the verification', () => stop(true));
    id = undefined;
    isOutdated = false;
    try {
      await vscode.workspace.openTextDocument(uri);
      const result = await server.request(verifyToleranceRequest, { uri: address, ...choice });
      if (result.kind === 'unknown') throw new Error('The design cannot be opened.');
      if (result.kind === 'table') ({ id } = result.table);
      // Closed meanwhile: nobody looks at the result.
      if (isClosed) await stop(true);
      else show(result.kind === 'table' ? { type: 'table', table: result.table } : { ...result, type: 'refused' });
    } catch (error) {
      log.error(`Failure tolerance of ${address}:`, error instanceof Error ? error : String(error));
      show({ type: 'failed', message: messageOf(error) });
    }
  };
  const look = async ({ row, column }: ToleranceCellAt): Promise<ToleranceDetails | null> =>
    id === undefined ? null : server.request(toleranceDetailsRequest, { id, row, column });
  const detailsOf = async (cell: ToleranceCellAt): Promise<ToleranceDetails> => {
    const details = await look(cell);
    if (!details) throw new UserError('This table is outdated. Verify again first.');
    return details;
  };
  const receive = (message: FromTolerancePage): void => {
    switch (message.type) {
      case 'ready':
        page.noteReady();
        if (last) page.post(last);
        if (isOutdated) page.post({ type: 'outdated' });
        return;
      case 'verify':
        choice = message;
        void verify();
        return;
      case 'stop':
        void guard(log, 'stop the verification', () => stop(false));
        return;
      case 'find': {
        const { words } = message;
        void guard(log, 'find a name', async () => {
          if (id !== undefined) await server.notify(findToleranceNotification, { id, words });
        });
        return;
      }
      case 'details': {
        const { row, column } = message;
        void guard(log, 'explain the failure', async () => {
          const details = await look(message);
          if (details) page.post({ type: 'details', row, column, details });
        });
        return;
      }
      case 'simulate':
        void guard(log, 'step through the failure', async () => {
          const { actions, name } = await detailsOf(message);
          if (actions.length > 0) await vscode.commands.executeCommand(commands.simulateFailover, uri, actions, name);
        });
        return;
      case 'save':
        void guard(log, 'save the scenario', async () => appendScenario(uri, (await detailsOf(message)).scenario));
        return;
      case 'place': {
        const { uri: file, line } = message;
        void guard(log, 'go to the declaration', () => revealLine(vscode.Uri.parse(file), line));
        return;
      }
      case 'problem':
        log.error(`The failure tolerance of ${address}: ${message.message}`);
    }
  };

  page.add(
    server.on(toleranceChangedNotification, ({ table }) => {
      if (table.id === id) show({ type: 'table', table });
    }),
  );
  page.add(
    server.on(toleranceOutdatedNotification, (params) => {
      if (params.id !== id) return;
      isOutdated = true;
      page.post({ type: 'outdated' });
    }),
  );
  page.add(
    server.onStopped(() => {
      if (last?.type === 'table' && last.table.isWorking) {
        show({ type: 'failed', message: 'The language server has stopped.' });
      }
      id = undefined;
    }),
  );
  fillPanel(panel, extensionUri, `Failure Tolerance: ${fileNameOf(uri)}`, 'tolerance', { uri: address });
  return designPageIn(panel, uri, verify);
}
