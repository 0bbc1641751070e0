import type {
  CodeLens,
  DocumentLink,
  DocumentOnTypeFormattingParams,
  FoldingRange,
  SelectionRange,
  SemanticTokens,
  SemanticTokensDelta,
  SymbolInformation,
  TextEdit,
} from 'vscode-languageserver';
import type { Position } from '../../language/span';
import { foldingOf } from './folding';
import { lensesOf, resolveLens } from './lenses';
import { documentLinksOf } from './links';
import { selectionRangesAt } from './selection';
import { semanticTokensOf, tokenEdits } from './semantic-tokens';
import type { FeatureServices, InRange, OfDocument, OfUri } from './services';
import { editsWhileTyping } from './typing';
import { workspaceSymbols } from './workspace-symbols';

/** Registers features that only need the syntax tree. They do not wait for included files. */
export function registerStructure({ connection, boundary, workspace, options, verdictOf }: FeatureServices): void {
  connection.onFoldingRanges(
    boundary.orElse<OfDocument, FoldingRange[]>('Folding', [], ({ textDocument }) => {
      const open = workspace.get(textDocument.uri);
      return open ? foldingOf(open.document) : [];
    }),
  );
  connection.onSelectionRanges(
    boundary.orElse<OfDocument & { readonly positions: Position[] }, SelectionRange[]>(
      'Selection',
      [],
      ({ textDocument, positions }) => {
        const open = workspace.get(textDocument.uri);
        return open ? selectionRangesAt(open.document, positions) : [];
      },
    ),
  );
  connection.onCodeLens(
    boundary.orElse<OfDocument, CodeLens[]>('Code lenses', [], ({ textDocument }) => {
      const open = workspace.get(textDocument.uri);
      return open && options().knowsMethods === true ? lensesOf(open.document, verdictOf) : [];
    }),
  );
  connection.onCodeLensResolve(resolveLens);
  connection.onDocumentOnTypeFormatting(
    boundary.orElse<DocumentOnTypeFormattingParams, TextEdit[]>(
      'Format on type',
      [],
      ({ textDocument, position, ch }) => {
        const open = workspace.get(textDocument.uri);
        return open ? editsWhileTyping(open.document, position, ch) : [];
      },
    ),
  );
  connection.onDocumentLinks(
    boundary.orElse<OfDocument, DocumentLink[]>('Links', [], ({ textDocument }) => {
      const open = workspace.get(textDocument.uri);
      return open ? documentLinksOf(open.document) : [];
    }),
  );
  const symbols = boundary.orElse<OfUri & { readonly query: string }, SymbolInformation[]>('Symbols', [], ({ query }) =>
    workspaceSymbols([...new Set(workspace.all().flatMap((open) => workspace.files(open)))], query),
  );
  connection.onWorkspaceSymbol(async ({ query }) => {
    await workspace.allReady();
    return symbols({ uri: 'all open designs', query });
  });
}

/** Registers semantic highlighting. The last tokens are stored, so that only the differences are sent after an edit. */
export function registerTokens({ connection, boundary, workspace }: FeatureServices): void {
  const noTokens: SemanticTokens = { data: [] };
  const sent = new Map<string, SemanticTokens>();
  const send = (uri: string): SemanticTokens => {
    const open = workspace.get(uri);
    if (!open) return noTokens;
    const tokens = { resultId: String(open.version), ...semanticTokensOf(open.document) };
    sent.set(uri, tokens);
    return tokens;
  };
  workspace.documents.onDidClose(({ document }) => sent.delete(document.uri));
  connection.languages.semanticTokens.on(
    boundary.orElse<OfDocument, SemanticTokens>('Colouring', noTokens, ({ textDocument }) => send(textDocument.uri)),
  );
  connection.languages.semanticTokens.onDelta(
    boundary.orElse<OfDocument & { readonly previousResultId: string }, SemanticTokens | SemanticTokensDelta>(
      'Colouring',
      noTokens,
      ({ textDocument, previousResultId }) => {
        const before = sent.get(textDocument.uri);
        const { resultId, data } = send(textDocument.uri);
        if (resultId === undefined) return { data };
        if (before?.resultId !== previousResultId) return { resultId, data };
        return { resultId, edits: tokenEdits(before.data, data) };
      },
    ),
  );
  connection.languages.semanticTokens.onRange(
    boundary.orElse<InRange, SemanticTokens>('Colouring', noTokens, ({ textDocument, range }) => {
      const open = workspace.get(textDocument.uri);
      return open ? semanticTokensOf(open.document, range) : noTokens;
    }),
  );
}
