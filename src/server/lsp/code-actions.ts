/**
 * Code actions: quick fixes, fixing all findings at once, and switching between the short and the long form of a
 * virtual machine.
 */

import {
  CodeActionKind,
  type ClientCapabilities,
  type CodeAction,
  type CodeActionContext,
  type CodeActionParams,
  type Range,
  type TextDocumentEdit,
} from 'vscode-languageserver';
import { checkDesign } from '../../checks/check';
import { blocksSimulation } from '../../checks/codes';
import { useShortForm, expandShortForm } from '../../checks/edits/short-form';
import { indentationOf } from '../../checks/edits/text';
import { fixAll } from '../../checks/fix';
import { mergedAntiAffinityFinding } from '../../checks/merged-findings';
import { hasSyntaxErrors } from '../../checks/queries/syntax';
import { lacksAntiAffinityClass } from '../../checks/rules/application/alternatives-together';
import type { Edit, Finding } from '../../language/declaration';
import type { Document } from '../../language/document';
import { spanTouches } from '../../language/span';
import { readDesign, type Design } from '../../model/design';
import { machinesOf } from '../../model/owners';
import { isRecord } from '../../protocol/parse';
import type { ServerOptions } from '../../protocol/server';
import { unique } from '../../util/arrays';
import { wizardActions } from '../features/high-availability';
import type { Analysis, OpenDesign, Workspace } from '../workspace/workspace';
import { diagnosticOf, diagnosticSupport, type DiagnosticSupport } from './diagnostics';
import { editsTo, placedEdits, workspaceEditOf, type PlacedEdit, type VersionOf } from './edits';

/** Kind of the action that applies all preferred fixes. Users can add it to `editor.codeActionsOnSave`. */
const fixAllKind = `${CodeActionKind.SourceFixAll}.hacluster`;

/** Identifies an action until its edit is requested. */
interface FixAllData {
  readonly uri: string;
  /** Version of the file for which the action was offered. */
  readonly version: number;
}

/** Validates the data that the client returns with an action. */
export function isFixAllData(value: unknown): value is FixAllData {
  return isRecord(value) && typeof value['uri'] === 'string' && typeof value['version'] === 'number';
}

function isFixable({ fixes }: Finding): boolean {
  return fixes.some(({ preferred, snippet }) => preferred && snippet !== true);
}

/** Returns the action that applies all preferred fixes of a design, without its edit. */
function fixAllAction({ uri, version }: OpenDesign, kind: string): CodeAction {
  const data: FixAllData = { uri, version };
  return { title: 'Fix all', kind, data };
}

function errorsByCode(findings: readonly Finding[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { code, severity } of findings) {
    if (severity === 'error') counts.set(code, (counts.get(code) ?? 0) + 1);
  }
  return counts;
}

/** Checks whether the edit causes no new errors in another design that shares files with this one. */
function hasNoNewErrors({ documents }: Design, fixed: ReadonlyMap<Document, Document>): boolean {
  if (!documents.some((document) => fixed.has(document))) return true;
  const before = checkDesign(readDesign(documents));
  // A syntax error can hide other errors, which appear when it is fixed. They do not count as new.
  if (before.some(({ code }) => blocksSimulation(code))) return true;
  const after = checkDesign(readDesign(documents.map((document) => fixed.get(document) ?? document)));
  const old = errorsByCode(before);
  return [...errorsByCode(after)].every(([code, count]) => count <= (old.get(code) ?? 0));
}

/**
 * Adds the edit to an action: one change in all files of the first design that contains the file. Findings of rules
 * that the user has turned off are not fixed. The action stays without an edit if the file has changed since, or if
 * another design would get new errors.
 */
function withFixAllEdit(
  action: CodeAction,
  { version }: FixAllData,
  open: OpenDesign,
  [{ design, hidden }, ...others]: readonly [Analysis, ...Analysis[]],
  versions: boolean,
  versionOf: VersionOf,
): CodeAction {
  if (open.version !== version) return action;
  const { documents } = fixAll(design.documents, (code) => hidden?.has(code) !== true);
  const fixed = new Map(
    documents.flatMap((document, index): [Document, Document][] => {
      const before = design.documents[index];
      return before && before !== document ? [[before, document]] : [];
    }),
  );
  if (fixed.size === 0 || !others.every((other) => hasNoNewErrors(other.design, fixed))) return action;
  const edits = [...fixed].flatMap(([before, document]) => editsTo(before, document.text()));
  return { ...action, edit: workspaceEditOf(edits, versions, versionOf) };
}

/** Provides quick fixes and refactorings. */
interface CodeActions {
  actions(params: CodeActionParams): Promise<CodeAction[]>;
  /** Adds the edit to an action that was offered without one. */
  resolve(action: CodeAction): Promise<CodeAction>;
}

/** The kinds of actions that the server announces. */
export const codeActionKinds: readonly string[] = [CodeActionKind.QuickFix, CodeActionKind.RefactorRewrite, fixAllKind];

/** Checks whether the client requests actions of a kind. It can name the kind, a parent of it, or no kind at all. */
function wants({ only }: CodeActionContext, kind: string): boolean {
  return only?.some((one) => one === '' || one === kind || kind.startsWith(`${one}.`)) ?? true;
}

/**
 * Creates the actions for open files. Edits that fix many findings are only computed when the user selects them, if the
 * client supports this.
 */
export function createCodeActions(
  workspace: Workspace,
  client: () => ClientCapabilities,
  options: () => ServerOptions,
): CodeActions {
  const versionOf = (uri: string): number | null => workspace.get(uri)?.version ?? null;
  const support = (): EditSupport & DiagnosticSupport => ({
    ...editSupport(client()),
    ...diagnosticSupport(client(), options()),
  });

  const fixes = (open: OpenDesign, range: Range): CodeAction[] => {
    const { document } = open;
    const own = support();
    const single = quickFixes(document, workspace.analyses(open), range, own, versionOf);
    if (!own.resolvesEdits) return single;
    const analysis = workspace.analyse(open);
    const hasMore =
      findingsAt(document, analysis, range).some(isFixable) && analysis.findings.filter(isFixable).length > 1;
    return hasMore ? [...single, fixAllAction(open, CodeActionKind.QuickFix)] : single;
  };
  const withEdit = (action: CodeAction): CodeAction => {
    const data: unknown = action.data;
    if (!isFixAllData(data)) return action;
    const open = workspace.get(data.uri);
    if (!open) return action;
    return withFixAllEdit(action, data, open, workspace.analyses(open), support().versions, versionOf);
  };
  /**
   * Only offered if the client requests this kind explicitly, not in the menu of all actions: computing it requires at
   * least one check of the whole design.
   */
  const all = (open: OpenDesign): CodeAction[] => {
    const offered = workspace.analyse(open).findings.some(isFixable) ? [fixAllAction(open, fixAllKind)] : [];
    return support().resolvesEdits ? offered : offered.map(withEdit).filter(({ edit }) => edit);
  };

  return {
    actions: async ({ textDocument, range, context }) => {
      await workspace.ready(textDocument.uri);
      await workspace.checked(textDocument.uri);
      const open = workspace.get(textDocument.uri);
      if (!open) return [];
      return [
        ...(wants(context, CodeActionKind.QuickFix) ? fixes(open, range) : []),
        ...(context.only && wants(context, fixAllKind) ? all(open) : []),
        ...(wants(context, CodeActionKind.RefactorRewrite)
          ? formActions(open, workspace.analyse(open), range, support().versions, versionOf)
          : []),
        ...(options().knowsMethods === true && wants(context, CodeActionKind.RefactorRewrite)
          ? wizardActions(open, workspace.analyse(open), range)
          : []),
      ];
    },
    resolve: async (action) => {
      const data: unknown = action.data;
      if (isFixAllData(data)) await workspace.ready(data.uri);
      return withEdit(action);
    },
  };
}

/** The features of edits that the client supports. */
interface EditSupport {
  /** Edits can contain the version of the document. */
  readonly versions: boolean;
  readonly snippets: boolean;
  /** The edit of an action can be requested when the user selects the action. */
  readonly resolvesEdits: boolean;
}

/** Reads the supported features from the capabilities of the client. */
function editSupport({ workspace, textDocument }: ClientCapabilities): EditSupport {
  const edit = workspace?.workspaceEdit;
  const action = textDocument?.codeAction;
  return {
    versions: edit?.documentChanges === true,
    snippets: edit?.snippetEditSupport === true,
    resolvesEdits: action?.dataSupport === true && action.resolveSupport?.properties.includes('edit') === true,
  };
}

/** The editor indents the further lines of a snippet like the line in which it begins. */
function withoutIndentation({ place, newText }: Edit): Edit {
  const indentation = indentationOf(place.declaration.text, place.span.start);
  return { place, newText: newText.replaceAll(`\n${indentation}`, '\n') };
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
      const edits = placedEdits(fix.snippet ? fix.edits.map(withoutIndentation) : fix.edits, analysis.design.documents);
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
function findingsAt(document: Document, { findings }: Analysis, range: Range): readonly Finding[] {
  return findings.filter(({ place }) => {
    const at = document.rangeOf(place);
    return at !== undefined && touchesRange(at, range);
  });
}

/** Adds the fix for all alike findings of the design to the first such finding among some. */
function withMergedFix(some: readonly Finding[], { design, findings }: Analysis): readonly Finding[] {
  const part = some.find(lacksAntiAffinityClass);
  const merged = part && mergedAntiAffinityFinding(design.cluster, findings);
  if (!merged) return some;
  return some.map((finding) => (finding === part ? { ...part, fixes: [...part.fixes, ...merged.fixes] } : finding));
}

/**
 * Returns the fixes of all findings that touch the range. If several findings or designs offer the same fix, it is returned once.
 * Fixes with placeholders are left out if the client does not support snippets.
 */
function quickFixes(
  document: Document,
  analyses: readonly Analysis[],
  range: Range,
  support: EditSupport & DiagnosticSupport,
  versionOf: VersionOf,
): CodeAction[] {
  const actions = analyses.flatMap((analysis) =>
    withMergedFix(findingsAt(document, analysis, range), analysis).flatMap((finding) =>
      actionsFor(finding, document, analysis, support, versionOf),
    ),
  );
  return unique(actions, ({ title, edit }) => [title, edit]);
}

/**
 * Returns the actions that change virtual machines to the short form, or write out what it implies: for the virtual
 * machine at a range, or for all in the group there. Only offered if the meaning of the design does not change.
 */
function formActions(
  { document }: OpenDesign,
  { design }: Analysis,
  range: Range,
  versions: boolean,
  versionOf: VersionOf,
): CodeAction[] {
  const { cluster, documents } = design;
  const { declaration, offset } = document.spotAt(range.start);
  const group = cluster.groups.all.find(
    (one) => one.declaration === declaration && spanTouches(one.block.span, offset),
  );
  if (!group || hasSyntaxErrors(declaration)) return [];
  const all = machinesOf(group);
  const here = all.filter(({ block }) => spanTouches(block.span, offset));
  const machines = here.length > 0 ? here.slice(0, 1) : all;
  const action = (title: string, edits: readonly Edit[] | undefined): CodeAction[] => {
    const own = edits && placedEdits(edits, documents);
    if (!own) return [];
    return [{ title, kind: CodeActionKind.RefactorRewrite, edit: workspaceEditOf(own, versions, versionOf) }];
  };
  const isShort = ({ shortForm }: (typeof machines)[number]): boolean => shortForm !== undefined;
  return [
    ...action('Write out configuration and dependencies', expandShortForm(cluster, group, machines.filter(isShort))),
    ...action(
      "Use the wizard's defaults",
      useShortForm(
        cluster,
        documents,
        group,
        machines.filter((one) => !isShort(one)),
      ),
    ),
  ];
}
