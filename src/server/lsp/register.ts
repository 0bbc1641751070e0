/** Connects the standard requests of the Language Server Protocol to the language features. */

import {
  LSPErrorCodes,
  ResponseError,
  type CallHierarchyIncomingCall,
  type CallHierarchyItem,
  type CallHierarchyOutgoingCall,
  type ClientCapabilities,
  type CodeAction,
  type CodeActionParams,
  type CodeLens,
  type CompletionList,
  type Connection,
  type DocumentFormattingParams,
  type DocumentHighlight,
  type DocumentLink,
  type DocumentOnTypeFormattingParams,
  type DocumentRangeFormattingParams,
  type DocumentSymbol,
  type DocumentSymbolParams,
  type FoldingRange,
  type Hover,
  type InlayHint,
  type Location,
  type LocationLink,
  type SelectionRange,
  type SemanticTokens,
  type SemanticTokensDelta,
  type ServerCapabilities,
  type SymbolInformation,
  type TextEdit,
  type WorkspaceEdit,
} from 'vscode-languageserver';
import type { Position, Range } from '../../language/span';
import type { ServerOptions } from '../../protocol/server';
import { unique } from '../../util/arrays';
import type { ErrorBoundary } from '../errors';
import type { Workspace } from '../workspace/workspace';
import { codeActionKinds, createCodeActions, isFixAllData } from './code-actions';
import { lensesOf, resolveLens } from './code-lens';
import { completionAt } from './completion/completion';
import { workspaceEditOf } from './edits';
import { foldingOf, selectionRangesAt } from './folding';
import { editsWhileTyping, formattingOf, layoutTriggers } from './formatting';
import { hoverAt } from './hover';
import { inlayHintsIn } from './inlay-hints';
import type { NamedSubject } from './lookup';
import {
  definitionAt,
  dependencyCalls,
  dependencyItemsAt,
  dependentsOf,
  documentLinksOf,
  highlightsAt,
  referencesAt,
} from './navigation';
import { renameInAll, renameRangeAt } from './rename';
import { semanticTokenLegend, semanticTokensOf, tokenEdits } from './semantic-tokens';
import type {
  PositionParams,
  FeatureServices,
  RangeParams,
  DocumentParams,
  CallHierarchyParams,
  UriParams,
  SubjectOf,
  SubjectsOf,
} from './services';
import { symbolsOf, workspaceSymbols } from './symbols';

/** The server capabilities for the language features. */
export const featureCapabilities: ServerCapabilities = {
  completionProvider: { triggerCharacters: ['=', '"', '[', ',', '\\', ' '] },
  hoverProvider: true,
  definitionProvider: true,
  referencesProvider: true,
  documentHighlightProvider: true,
  renameProvider: { prepareProvider: true },
  workspaceSymbolProvider: true,
  foldingRangeProvider: true,
  selectionRangeProvider: true,
  semanticTokensProvider: { legend: semanticTokenLegend, full: { delta: true }, range: true },
  callHierarchyProvider: true,
  documentLinkProvider: {},
  codeLensProvider: { resolveProvider: true },
  documentOnTypeFormattingProvider: {
    firstTriggerCharacter: layoutTriggers.first,
    moreTriggerCharacter: layoutTriggers.more,
  },
  inlayHintProvider: true,
};

/** Registers the language features. All of them use the current version of the document. */
export function registerLanguageFeatures(services: FeatureServices): void {
  const { workspace } = services;
  const subjectOf = async (uri: string): Promise<NamedSubject | undefined> => {
    await workspace.ready(uri);
    const open = workspace.get(uri);
    return open && { document: open.document, design: workspace.analyse(open).design };
  };
  const subjectsOf = async (uri: string): Promise<readonly NamedSubject[]> => {
    await workspace.ready(uri);
    const open = workspace.get(uri);
    return open ? workspace.analyses(open).map(({ design }) => ({ document: open.document, design })) : [];
  };
  registerWriting(services, subjectOf);
  registerNavigation(services, subjectsOf);
  registerRename(services, subjectOf, subjectsOf);
  registerCallHierarchy(services, subjectOf);
  registerStructure(services);
  registerTokens(services);
}

/** Registers completion, hover and inlay hints. */
function registerWriting(
  { connection, boundary, client, options, failureHoversOf }: FeatureServices,
  subjectOf: SubjectOf,
): void {
  connection.onCompletion(
    boundary.orElse<PositionParams, CompletionList | null>('Completion', null, async ({ textDocument, position }) => {
      const subject = await subjectOf(textDocument.uri);
      const snippets = client().textDocument?.completion?.completionItem?.snippetSupport === true;
      return subject ? completionAt(subject, position, { snippets, commands: options().knowsMethods === true }) : null;
    }),
  );
  connection.onHover(
    boundary.orElse<PositionParams, Hover | null>('Hover', null, async ({ textDocument, position }) => {
      const subject = await subjectOf(textDocument.uri);
      return subject ? hoverAt(subject, position, () => failureHoversOf(textDocument.uri)) : null;
    }),
  );
  connection.languages.inlayHint.on(
    boundary.orElse<RangeParams, InlayHint[]>('Inlay hints', [], async ({ textDocument, range }) => {
      const subject = await subjectOf(textDocument.uri);
      return subject ? inlayHintsIn(subject, range) : [];
    }),
  );
}

/** Registers definitions, references and highlights. */
function registerNavigation({ connection, boundary, client }: FeatureServices, subjectsOf: SubjectsOf): void {
  connection.onDefinition(
    boundary.orElse<PositionParams, LocationLink[] | Location[]>(
      'Definition',
      [],
      async ({ textDocument, position }) => {
        const subjects = await subjectsOf(textDocument.uri);
        const links = unique(
          subjects.flatMap((subject) => definitionAt(subject, position)),
          (link) => link,
        );
        if (client().textDocument?.definition?.linkSupport === true) return links;
        return links.map(({ targetUri, targetSelectionRange }) => ({ uri: targetUri, range: targetSelectionRange }));
      },
    ),
  );
  connection.onReferences(
    boundary.orElse<PositionParams & { readonly context: { readonly includeDeclaration: boolean } }, Location[]>(
      'References',
      [],
      async ({ textDocument, position, context }) => {
        const subjects = await subjectsOf(textDocument.uri);
        return unique(
          subjects.flatMap((subject) => referencesAt(subject, position, context.includeDeclaration)),
          (location) => location,
        );
      },
    ),
  );
  connection.onDocumentHighlight(
    boundary.orElse<PositionParams, DocumentHighlight[]>('Highlights', [], async ({ textDocument, position }) => {
      const subjects = await subjectsOf(textDocument.uri);
      return unique(
        subjects.flatMap((subject) => highlightsAt(subject, position)),
        ({ range }) => range,
      );
    }),
  );
}

/** Registers renaming. */
function registerRename(
  { connection, boundary, workspace, client }: FeatureServices,
  subjectOf: SubjectOf,
  subjectsOf: SubjectsOf,
): void {
  connection.onPrepareRename(
    boundary.orElse<PositionParams, { range: Range; placeholder: string } | null>(
      'Prepare rename',
      null,
      async ({ textDocument, position }) => {
        const subject = await subjectOf(textDocument.uri);
        return (subject && renameRangeAt(subject, position)) ?? null;
      },
    ),
  );
  connection.onRenameRequest(
    boundary.orFail<PositionParams & { readonly newName: string }, WorkspaceEdit | ResponseError | null>(
      'Renaming',
      async ({ textDocument, position, newName }) => {
        const subjects = await subjectsOf(textDocument.uri);
        if (subjects.length === 0) return null;
        const result = renameInAll(subjects, position, newName);
        if ('refused' in result) return new ResponseError(LSPErrorCodes.RequestFailed, result.refused);
        const versions = client().workspace?.workspaceEdit?.documentChanges === true;
        return workspaceEditOf(result.edits, versions, (uri) => workspace.get(uri)?.version ?? null);
      },
    ),
  );
}

/** Registers the call hierarchy, which shows the dependencies between resources. */
function registerCallHierarchy({ connection, boundary }: FeatureServices, subjectOf: SubjectOf): void {
  connection.languages.callHierarchy.onPrepare(
    boundary.orElse<PositionParams, CallHierarchyItem[]>('Dependencies', [], async ({ textDocument, position }) => {
      const subject = await subjectOf(textDocument.uri);
      return subject ? dependencyItemsAt(subject, position) : [];
    }),
  );
  const outgoing = boundary.orElse<CallHierarchyParams, CallHierarchyOutgoingCall[]>(
    'Depends on',
    [],
    async ({ uri, item }) => {
      const subject = await subjectOf(uri);
      return subject ? dependencyCalls(subject.design, item) : [];
    },
  );
  const incoming = boundary.orElse<CallHierarchyParams, CallHierarchyIncomingCall[]>(
    'Required by',
    [],
    async ({ uri, item }) => {
      const subject = await subjectOf(uri);
      return subject ? dependentsOf(subject.design, item) : [];
    },
  );
  connection.languages.callHierarchy.onOutgoingCalls(({ item }) => outgoing({ uri: item.uri, item }));
  connection.languages.callHierarchy.onIncomingCalls(({ item }) => incoming({ uri: item.uri, item }));
}

/** Registers features that only need the syntax tree. They do not wait for included files. */
function registerStructure({
  connection,
  boundary,
  workspace,
  options,
  verdictOf,
  isSimulated,
}: FeatureServices): void {
  connection.onFoldingRanges(
    boundary.orElse<DocumentParams, FoldingRange[]>('Folding', [], ({ textDocument }) => {
      const open = workspace.get(textDocument.uri);
      return open ? foldingOf(open.document) : [];
    }),
  );
  connection.onSelectionRanges(
    boundary.orElse<DocumentParams & { readonly positions: Position[] }, SelectionRange[]>(
      'Selection',
      [],
      ({ textDocument, positions }) => {
        const open = workspace.get(textDocument.uri);
        return open ? selectionRangesAt(open.document, positions) : [];
      },
    ),
  );
  connection.onCodeLens(
    boundary.orElse<DocumentParams, CodeLens[]>('Code lenses', [], ({ textDocument }) => {
      const open = workspace.get(textDocument.uri);
      return open && options().knowsMethods === true && !isSimulated(open.uri)
        ? lensesOf(open.document, verdictOf)
        : [];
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
    boundary.orElse<DocumentParams, DocumentLink[]>('Links', [], ({ textDocument }) => {
      const open = workspace.get(textDocument.uri);
      return open ? documentLinksOf(open.document) : [];
    }),
  );
  const symbols = boundary.orElse<UriParams & { readonly query: string }, SymbolInformation[]>(
    'Symbols',
    [],
    ({ query }) => workspaceSymbols([...new Set(workspace.all().flatMap((open) => workspace.files(open)))], query),
  );
  connection.onWorkspaceSymbol(async ({ query }) => {
    await workspace.allReady();
    return symbols({ uri: 'all open designs', query });
  });
}

/** Registers semantic highlighting. The last tokens are stored, so that only the differences are sent after an edit. */
function registerTokens({ connection, boundary, workspace }: FeatureServices): void {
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
    boundary.orElse<DocumentParams, SemanticTokens>('Colouring', noTokens, ({ textDocument }) =>
      send(textDocument.uri),
    ),
  );
  connection.languages.semanticTokens.onDelta(
    boundary.orElse<DocumentParams & { readonly previousResultId: string }, SemanticTokens | SemanticTokensDelta>(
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
    boundary.orElse<RangeParams, SemanticTokens>('Colouring', noTokens, ({ textDocument, range }) => {
      const open = workspace.get(textDocument.uri);
      return open ? semanticTokensOf(open.document, range) : noTokens;
    }),
  );
}

/** The server capabilities for quick fixes, formatting and the outline. */
export const editingCapabilities: ServerCapabilities = {
  codeActionProvider: { codeActionKinds: [...codeActionKinds], resolveProvider: true },
  documentSymbolProvider: true,
  documentFormattingProvider: true,
  documentRangeFormattingProvider: true,
};

interface EditingServices {
  readonly connection: Connection;
  readonly boundary: ErrorBoundary<DocumentParams | UriParams>;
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
