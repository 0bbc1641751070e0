import * as vscode from 'vscode';
import {
  moveDetailsRequest,
  stopMovesNotification,
  verifyMovesRequest,
  movesOutdatedNotification,
  movesTriedNotification,
  movesPanelType,
  type FromMovesPage,
  type MovesTriedParams,
  type MoveTable,
  type ToMovesPage,
} from '../../protocol/moves';
import { isPosition, isRecord } from '../../protocol/parse';
import { commands } from '../shared/commands';
import { revealLine } from '../shared/designs';
import { guard, messageOf, UserError } from '../shared/errors';
import { fileNameOf } from '../shared/files';
import { pageInPanel } from '../shared/page-html';
import { designPageIn, fillPanel, registerDesignPages, type DesignPage, type PageOwner } from '../shared/page-panel';
import type { Feature, Services } from '../shared/services';

/** *Verify Moves*: moves each group to each of its possible owners, and shows the results in a table beside the editor. */
export const registerMoves: Feature = (services) =>
  registerDesignPages(services, {
    type: movesPanelType,
    title: 'Moves',
    command: commands.verifyMoves,
    what: 'verify the moves',
    create: (panel, uri, owner) => createMovesPanel(services, panel, uri, owner),
  });

/** The message a page sent, or undefined for anything that is none. */
export function parseFromMoves(value: unknown): FromMovesPage | undefined {
  if (!isRecord(value)) return undefined;
  const { type, row, column, uri, line, message } = value;
  switch (type) {
    case 'ready':
    case 'stop':
    case 'again':
      return { type };
    case 'details':
    case 'simulate':
      return isPosition(row) && isPosition(column) ? { type, row, column } : undefined;
    case 'place':
      return typeof uri === 'string' && isPosition(line) ? { type, uri, line } : undefined;
    case 'problem':
      return typeof message === 'string' ? { type, message } : undefined;
    default:
      return undefined;
  }
}

/** What a reloaded page needs: the table, its results, and whether the text has changed since. */
interface Kept {
  first: ToMovesPage | undefined;
  rows: string[];
  last: MovesTriedParams | undefined;
  outdated: boolean;
}

/** Fills a webview panel, a new one or one that VS Code has brought back. */
export function createMovesPanel(
  { extensionUri, log, server }: Services,
  panel: vscode.WebviewPanel,
  uri: vscode.Uri,
  owner: PageOwner,
): DesignPage {
  const address = uri.toString();
  let isClosed = false;
  let table: MoveTable | undefined;
  let kept: Kept = { first: undefined, rows: [], last: undefined, outdated: false };

  const page = pageInPanel<ToMovesPage>(panel, {
    receive: (value) => {
      const message = parseFromMoves(value);
      if (message) receive(message);
      else log.warn('The page of moves sent an unknown message.');
    },
    activity: owner.activity,
    closed: () => {
      isClosed = true;
      void guard(log, 'stop the verification of moves', () => stop(true));
      owner.closed();
    },
  });
  const { post } = page;
  const repeat = (): void => {
    const { first, rows, last, outdated } = kept;
    if (first) post(first);
    if (last) post({ ...last, type: 'tried', first: 0, rows });
    if (outdated) post({ type: 'outdated' });
  };
  const begin = (message: ToMovesPage): void => {
    kept = { first: message, rows: [], last: undefined, outdated: false };
    post(message);
  };
  const stop = async (forget: boolean): Promise<void> => {
    if (table) await server.notify(stopMovesNotification, { id: table.id, forget });
  };
  const verify = async (): Promise<void> => {
    void guard(log, 'stop the verification of moves', () => stop(true));
    table = undefined;
    try {
      await vscode.workspace.openTextDocument(uri);
      const result = await server.request(verifyMovesRequest, { uri: address });
      if (result.kind === 'unknown') throw new Error('The design cannot be opened.');
      if (result.kind === 'table') table = result.table;
      // Closed meanwhile: nobody looks at what would be tried.
      if (isClosed) await stop(true);
      else begin(result.kind === 'table' ? { type: 'table', table: result.table } : { ...result, type: 'refused' });
    } catch (error) {
      log.error(`Moves of ${address}:`, error instanceof Error ? error : String(error));
      begin({ type: 'failed', message: messageOf(error) });
    }
  };
  const tell = async (row: number, column: number): Promise<void> => {
    const details = table && (await server.request(moveDetailsRequest, { id: table.id, row, column }));
    if (details) post({ type: 'details', row, column, details });
  };
  const simulate = async (row: number, column: number): Promise<void> => {
    const details = table && (await server.request(moveDetailsRequest, { id: table.id, row, column }));
    if (!details) throw new UserError('This table is outdated. Verify the moves again first.');
    if (details.action === null) return;
    await vscode.commands.executeCommand(commands.simulateFailover, uri, [details.action]);
  };
  const receive = (message: FromMovesPage): void => {
    switch (message.type) {
      case 'ready':
        page.noteReady();
        repeat();
        return;
      case 'again':
        void verify();
        return;
      case 'stop':
        void guard(log, 'stop the verification of moves', () => stop(false));
        return;
      case 'details':
        void guard(log, 'load the details of the move', () => tell(message.row, message.column));
        return;
      case 'simulate':
        void guard(log, 'step through the move', () => simulate(message.row, message.column));
        return;
      case 'place': {
        const { uri: file, line } = message;
        void guard(log, 'go to the declaration', () => revealLine(vscode.Uri.parse(file), line));
        return;
      }
      case 'problem':
        log.error(`The moves of ${address}: ${message.message}`);
    }
  };

  page.add(
    server.on(movesTriedNotification, (params) => {
      if (params.id !== table?.id) return;
      kept.rows.push(...params.rows);
      kept.last = params;
      post({ ...params, type: 'tried' });
    }),
  );
  page.add(
    server.on(movesOutdatedNotification, ({ id }) => {
      if (id !== table?.id) return;
      kept.outdated = true;
      post({ type: 'outdated' });
    }),
  );
  page.add(
    server.onStopped(() => {
      if (table && (kept.last?.state ?? 'working') === 'working') {
        begin({ type: 'failed', message: 'The language server has stopped.' });
      }
      table = undefined;
    }),
  );
  fillPanel(panel, extensionUri, `Moves: ${fileNameOf(uri)}`, 'moves', { uri: address });
  return designPageIn(panel, uri, verify);
}
