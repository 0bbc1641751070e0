import { LSPErrorCodes, ResponseError } from 'vscode-languageserver';
import type {
  CallHierarchyIncomingCall,
  CallHierarchyItem,
  CallHierarchyOutgoingCall,
  CompletionList,
  DocumentHighlight,
  Hover,
  InlayHint,
  Location,
  LocationLink,
  WorkspaceEdit,
} from 'vscode-languageserver';
import type { Range } from '../../language/span';
import { unique } from '../unique';
import { workspaceEditOf } from '../editing/workspace-edit';
import { dependencyCalls, dependencyItemsAt, dependentsOf } from './call-hierarchy';
import { completionAt } from './completion';
import { hintsIn } from './hints';
import { hoverAt } from './hover';
import { definitionAt, highlightsAt, referencesAt } from './navigation';
import { renameInAll, renameRangeAt } from './rename';
import type { AtPosition, FeatureServices, InRange, OfItem, SubjectOf, SubjectsOf } from './services';

/** Registers completion, hover and inlay hints. */
export function registerWriting({ connection, boundary, client }: FeatureServices, subjectOf: SubjectOf): void {
  connection.onCompletion(
    boundary.orElse<AtPosition, CompletionList | null>('Completion', null, async ({ textDocument, position }) => {
      const subject = await subjectOf(textDocument.uri);
      const snippets = client().textDocument?.completion?.completionItem?.snippetSupport === true;
      return subject ? completionAt(subject, position, snippets) : null;
    }),
  );
  connection.onHover(
    boundary.orElse<AtPosition, Hover | null>('Hover', null, async ({ textDocument, position }) => {
      const subject = await subjectOf(textDocument.uri);
      return subject ? hoverAt(subject, position) : null;
    }),
  );
  connection.languages.inlayHint.on(
    boundary.orElse<InRange, InlayHint[]>('Inlay hints', [], async ({ textDocument, range }) => {
      const subject = await subjectOf(textDocument.uri);
      return subject ? hintsIn(subject, range) : [];
    }),
  );
}

/** Registers definitions, references and highlights. */
export function registerNavigation({ connection, boundary, client }: FeatureServices, subjectsOf: SubjectsOf): void {
  connection.onDefinition(
    boundary.orElse<AtPosition, LocationLink[] | Location[]>('Definition', [], async ({ textDocument, position }) => {
      const subjects = await subjectsOf(textDocument.uri);
      const links = unique(
        subjects.flatMap((subject) => definitionAt(subject, position)),
        (link) => link,
      );
      if (client().textDocument?.definition?.linkSupport === true) return links;
      return links.map(({ targetUri, targetSelectionRange }) => ({ uri: targetUri, range: targetSelectionRange }));
    }),
  );
  connection.onReferences(
    boundary.orElse<AtPosition & { readonly context: { readonly includeDeclaration: boolean } }, Location[]>(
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
    boundary.orElse<AtPosition, DocumentHighlight[]>('Highlights', [], async ({ textDocument, position }) => {
      const subjects = await subjectsOf(textDocument.uri);
      return unique(
        subjects.flatMap((subject) => highlightsAt(subject, position)),
        ({ range }) => range,
      );
    }),
  );
}

/** Registers renaming. */
export function registerRename(
  { connection, boundary, workspace, client }: FeatureServices,
  subjectOf: SubjectOf,
  subjectsOf: SubjectsOf,
): void {
  connection.onPrepareRename(
    boundary.orElse<AtPosition, { range: Range; placeholder: string } | null>(
      'Prepare rename',
      null,
      async ({ textDocument, position }) => {
        const subject = await subjectOf(textDocument.uri);
        return (subject && renameRangeAt(subject, position)) ?? null;
      },
    ),
  );
  connection.onRenameRequest(
    boundary.orFail<AtPosition & { readonly newName: string }, WorkspaceEdit | ResponseError | null>(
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
export function registerCallHierarchy({ connection, boundary }: FeatureServices, subjectOf: SubjectOf): void {
  connection.languages.callHierarchy.onPrepare(
    boundary.orElse<AtPosition, CallHierarchyItem[]>('Dependencies', [], async ({ textDocument, position }) => {
      const subject = await subjectOf(textDocument.uri);
      return subject ? dependencyItemsAt(subject, position) : [];
    }),
  );
  const outgoing = boundary.orElse<OfItem, CallHierarchyOutgoingCall[]>('Depends on', [], async ({ uri, item }) => {
    const subject = await subjectOf(uri);
    return subject ? dependencyCalls(subject.design, item) : [];
  });
  const incoming = boundary.orElse<OfItem, CallHierarchyIncomingCall[]>('Required by', [], async ({ uri, item }) => {
    const subject = await subjectOf(uri);
    return subject ? dependentsOf(subject.design, item) : [];
  });
  connection.languages.callHierarchy.onOutgoingCalls(({ item }) => outgoing({ uri: item.uri, item }));
  connection.languages.callHierarchy.onIncomingCalls(({ item }) => incoming({ uri: item.uri, item }));
}
