import { CodeActionKind } from 'vscode-languageserver';
import type { ClientCapabilities, CodeAction, Range, TextDocumentEdit } from 'vscode-languageserver';
import type { Document } from '../../language/document';
import type { Finding } from '../../language/finding';
import { diagnosticOf } from '../diagnostics/diagnostics';
import type { DiagnosticSupport } from '../diagnostics/diagnostics';
import { placed } from '../placed';
import { unique } from '../unique';
import { workspaceEditOf } from './workspace-edit';
import type { PlacedEdit, VersionOf } from './workspace-edit';
import type { Analysis } from '../workspace';

/** The features of edits that the client supports. */
export interface EditSupport {
  /** Edits can contain the version of the document. */
  readonly versions: boolean;
  readonly snippets: boolean;
  /** The edit of an action can be requested when the user selects the action. */
  readonly later: boolean;
}

/** Reads the supported features from the capabilities of the client. */
export function editSupport({ workspace, textDocument }: ClientCapabilities): EditSupport {
  const edit = workspace?.workspaceEdit;
  const action = textDocument?.codeAction;
  return {
    versions: edit?.documentChanges === true,
    snippets: edit?.snippetEditSupport === true,
    later: action?.dataSupport === true && action.resolveSupport?.properties.includes('edit') === true,
  };
}

function asSnippet({ range, newText }: PlacedEdit): TextDocumentEdit['edits'][number] {
  return { range, snippet: { kind: 'snippet', value: newText } };
}

function touchesRange(one: Range, other: Range): boolean {
  const before = (a: Range, b: Range): boolean =>
    a.end.line < b.start.line || (a.end.line === b.start.line && a.end.character < b.start.character);
  return !before(one, other) && !before(other, one);
}

function actionsFor(
  finding: Finding,
  document: Document,
  analysis: Analysis,
  support: EditSupport & DiagnosticSupport,
  versionOf: VersionOf,
): CodeAction[] {
  const diagnostic = diagnosticOf(finding, document, analysis.design.documents, support);
  return finding.fixes
    .filter(({ snippet }) => snippet !== true || (support.snippets && support.versions))
    .flatMap((fix): CodeAction[] => {
      const edits = placed(fix.edits, analysis.design.documents);
      if (!edits) return [];
      return [
        {
          title: fix.title,
          kind: CodeActionKind.QuickFix,
          isPreferred: fix.preferred,
          ...(diagnostic && { diagnostics: [diagnostic] }),
          edit: workspaceEditOf(edits, support.versions, versionOf, fix.snippet ? asSnippet : undefined),
        },
      ];
    });
}

/** Returns the findings that touch a range in one file of the design. */
export function findingsAt(document: Document, { findings }: Analysis, range: Range): readonly Finding[] {
  return findings.filter(({ place }) => {
    const at = document.rangeOf(place);
    return at !== undefined && touchesRange(at, range);
  });
}

/**
 * Returns the fixes of all findings that touch the range. If several designs offer the same fix, it is returned once.
 * Fixes with placeholders are left out if the client does not support snippets.
 */
export function quickFixes(
  document: Document,
  analyses: readonly Analysis[],
  range: Range,
  support: EditSupport & DiagnosticSupport,
  versionOf: VersionOf,
): CodeAction[] {
  const actions = analyses.flatMap((analysis) =>
    findingsAt(document, analysis, range).flatMap((finding) =>
      actionsFor(finding, document, analysis, support, versionOf),
    ),
  );
  return analyses.length > 1 ? unique(actions, ({ title, edit }) => [title, edit]) : actions;
}
