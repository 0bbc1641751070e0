import type {
  ClientCapabilities,
  CodeAction,
  CodeActionParams,
  Connection,
  DocumentFormattingParams,
  DocumentRangeFormattingParams,
  DocumentSymbol,
  DocumentSymbolParams,
  ServerCapabilities,
  TextEdit,
} from 'vscode-languageserver';
import type { ServerOptions } from '../../protocol/server';
import type { ErrorBoundary } from '../boundary';
import { codeActionKinds, createCodeActions } from './code-actions';
import { isFixAllData } from './fix-all';
import { formattingOf } from './formatting';
import type { RequestTask } from '../own-requests';
import { symbolsOf } from './symbols';
import type { Workspace } from '../workspace';

/** The server capabilities for quick fixes, formatting and the outline. */
export const editingCapabilities: ServerCapabilities = {
  codeActionProvider: { codeActionKinds: [...codeActionKinds], resolveProvider: true },
  documentSymbolProvider: true,
  documentFormattingProvider: true,
  documentRangeFormattingProvider: true,
};

interface EditingServices {
  readonly connection: Connection;
  readonly boundary: ErrorBoundary<RequestTask>;
  readonly workspace: Workspace;
  readonly client: () => ClientCapabilities;
  readonly options: () => ServerOptions;
}

/** Registers quick fixes, formatting and the outline. */
export function registerEditing({ connection, boundary, workspace, client, options }: EditingServices): void {
  const codeActions = createCodeActions(workspace, client, options);
  connection.onCodeAction(
    boundary.orElse<CodeActionParams, CodeAction[]>('Quick fixes', [], (params) => codeActions.actions(params)),
  );
  const resolveAction = boundary.orFail('The edit of an action', ({ action }: { uri: string; action: CodeAction }) =>
    codeActions.resolve(action),
  );
  connection.onCodeActionResolve((action) => {
    const data: unknown = action.data;
    return isFixAllData(data) ? resolveAction({ uri: data.uri, action }) : action;
  });
  connection.onDocumentSymbol(
    boundary.orElse<DocumentSymbolParams, DocumentSymbol[]>('The outline', [], ({ textDocument }) => {
      const open = workspace.get(textDocument.uri);
      return open ? symbolsOf(open.document) : [];
    }),
  );
  connection.onDocumentFormatting(
    boundary.orElse<DocumentFormattingParams, TextEdit[]>('Formatting', [], ({ textDocument }) => {
      const open = workspace.get(textDocument.uri);
      return open ? formattingOf(open.document) : [];
    }),
  );
  connection.onDocumentRangeFormatting(
    boundary.orElse<DocumentRangeFormattingParams, TextEdit[]>('Formatting', [], ({ textDocument, range }) => {
      const open = workspace.get(textDocument.uri);
      return open ? formattingOf(open.document, range) : [];
    }),
  );
}
