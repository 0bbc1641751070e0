import { CodeActionKind } from 'vscode-languageserver';
import type { CodeAction } from 'vscode-languageserver';
import { checkDesign } from '../../checks/check';
import { blocksSimulation } from '../../checks/codes';
import { fixAll } from '../../checks/fix';
import type { Document } from '../../language/document';
import type { Finding } from '../../language/finding';
import { readDesign } from '../../model/design';
import type { Design } from '../../model/design';
import { isRecord } from '../../protocol/parse';
import { editsTo } from './text-edits';
import { workspaceEditOf } from './workspace-edit';
import type { VersionOf } from './workspace-edit';
import type { Analysis, OpenDesign } from '../workspace';

/** Kind of the action that applies all preferred fixes. Users can add it to `editor.codeActionsOnSave`. */
export const fixAllKind = `${CodeActionKind.SourceFixAll}.hacluster`;

/** Identifies an action until its edit is requested. */
export interface FixAllData {
  readonly uri: string;
  /** Version of the file for which the action was offered. */
  readonly version: number;
  /** Code of the rule whose findings are fixed; undefined: all rules. */
  readonly code?: string;
}

/** Validates the data that the client returns with an action. */
export function isFixAllData(value: unknown): value is FixAllData {
  return (
    isRecord(value) &&
    typeof value['uri'] === 'string' &&
    typeof value['version'] === 'number' &&
    (value['code'] === undefined || typeof value['code'] === 'string')
  );
}

function isFixable({ fixes }: Finding): boolean {
  return fixes.some(({ preferred, snippet }) => preferred && snippet !== true);
}

/**
 * Returns the action that fixes all findings of a design, without its edit. Returns nothing if no finding has a
 * preferred fix.
 */
export function fixAllAction({ uri, version }: OpenDesign, { findings }: Analysis): CodeAction[] {
  if (!findings.some(isFixable)) return [];
  const data: FixAllData = { uri, version };
  return [{ title: 'Fix all findings of the design', kind: fixAllKind, data }];
}

/** For each code with several fixable findings, returns an action that fixes all of them, without its edit. */
export function fixAllOfKind(
  { uri, version }: OpenDesign,
  { findings }: Analysis,
  codes: ReadonlySet<string>,
): CodeAction[] {
  return [...codes].flatMap((code) => {
    const fixable = findings.filter((finding) => finding.code === code && isFixable(finding));
    if (fixable.length < 2) return [];
    const data: FixAllData = { uri, version, code };
    return [{ title: `Fix all: ${code}`, kind: CodeActionKind.QuickFix, data }];
  });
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
export function withFixAllEdit(
  action: CodeAction,
  { version, code }: FixAllData,
  open: OpenDesign,
  [{ design, hidden }, ...others]: readonly [Analysis, ...Analysis[]],
  versions: boolean,
  versionOf: VersionOf,
): CodeAction {
  if (open.version !== version) return action;
  const only = code ?? ((one: string): boolean => hidden?.has(one) !== true);
  const { documents } = fixAll(design.documents, only);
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
