/**
 * Delivers findings to the client as diagnostics, pulled or pushed, and notifies it when an edit affects other files.
 */

import {
  DiagnosticSeverity,
  DiagnosticTag,
  type ClientCapabilities,
  type Connection,
  type Diagnostic,
  type DiagnosticRelatedInformation,
  type DocumentDiagnosticParams,
  type DocumentDiagnosticReport,
  type FullDocumentDiagnosticReport,
} from 'vscode-languageserver';
import { rulePageFile } from '../../checks/codes';
import { relatedInformationOf, type Finding, type Related, type Severity } from '../../language/declaration';
import type { Document } from '../../language/document';
import { designChangedNotification } from '../../protocol/diagram';
import type { ServerOptions } from '../../protocol/server';
import { paragraph } from '../../util/text';
import { stackTraceOf, type ErrorBoundary } from '../errors';
import type { ServerContext } from '../requests';
import type { Analysis, OpenDesign, Workspace } from '../workspace/workspace';

const severities: Readonly<Record<Severity, DiagnosticSeverity>> = {
  error: DiagnosticSeverity.Error,
  warning: DiagnosticSeverity.Warning,
  info: DiagnosticSeverity.Information,
  hint: DiagnosticSeverity.Hint,
};

const source = 'HA Cluster';

/** The parts of a diagnostic that the client can show. */
export interface DiagnosticSupport {
  readonly related: boolean;
  readonly tags: boolean;
  /** URI of the folder with the pages of the rules; undefined if the client has none. */
  readonly pages: string | undefined;
}

/**
 * Whether the client pulls its diagnostics. A client without refresh support (Neovim 0.10 and 0.11) would miss the
 * findings of simulations and those in other open files, so diagnostics are pushed to it.
 */
export function pullsDiagnostics({ textDocument, workspace }: ClientCapabilities): boolean {
  return textDocument?.diagnostic !== undefined && workspace?.diagnostics?.refreshSupport === true;
}

/** Reads from the capabilities of the client what it supports, for pushed and for pulled diagnostics. */
export function diagnosticSupport(
  { textDocument }: ClientCapabilities,
  { rulePages }: Pick<ServerOptions, 'rulePages'>,
): DiagnosticSupport {
  const modes = [textDocument?.diagnostic, textDocument?.publishDiagnostics];
  return {
    related: modes.some((mode) => mode?.relatedInformation === true),
    tags: modes.some((mode) => mode?.tagSupport !== undefined),
    pages: rulePages,
  };
}

function relatedInformation(
  documents: readonly Document[],
  related: readonly Related[],
): DiagnosticRelatedInformation[] {
  return related.flatMap(({ place, message }) => {
    const range = documents.map((document) => document.rangeOf(place)).find((found) => found !== undefined);
    return range ? [{ location: { uri: place.declaration.file, range }, message }] : [];
  });
}

/** Converts a finding to a diagnostic of the protocol; undefined if it is in another file of the design. */
export function diagnosticOf(
  finding: Finding,
  document: Document,
  documents: readonly Document[],
  support: DiagnosticSupport,
): Diagnostic | undefined {
  const range = document.rangeOf(finding.place);
  if (!range) return undefined;
  const { code, message, severity } = finding;
  const related = support.related ? relatedInformation(documents, relatedInformationOf(finding)) : [];
  return {
    range,
    severity: severities[severity],
    code,
    ...(support.pages !== undefined && { codeDescription: { href: `${support.pages}/${rulePageFile(code)}` } }),
    source,
    message: support.related ? message : paragraph(message, finding.detail),
    ...(related.length > 0 && { relatedInformation: related }),
    ...(finding.faded && support.tags && { tags: [DiagnosticTag.Unnecessary] }),
  };
}

/** All findings in one document. */
function lspDiagnosticsOf(
  { design, findings }: Analysis,
  document: Document,
  support: DiagnosticSupport,
): Diagnostic[] {
  return findings.flatMap((finding) => diagnosticOf(finding, document, design.documents, support) ?? []);
}

/** Returns a key that is the same for equal findings of different designs. */
function diagnosticKey({ code, range }: Diagnostic): string {
  return JSON.stringify([code, range]);
}

/** Returns the findings in a document that belongs to several designs, without duplicates. */
function diagnosticsOfAll(analyses: readonly Analysis[], document: Document, support: DiagnosticSupport): Diagnostic[] {
  const [first, ...others] = analyses;
  const found = first ? lspDiagnosticsOf(first, document, support) : [];
  for (const analysis of others) {
    const known = new Set(found.map(diagnosticKey));
    found.push(...lspDiagnosticsOf(analysis, document, support).filter((one) => !known.has(diagnosticKey(one))));
  }
  return found;
}

/** A file of a design that is not open in the editor, with the analyses of all designs that contain it. */
interface ClosedFile {
  readonly document: Document;
  readonly analyses: readonly Analysis[];
}

/** Returns the closed files in the designs of open files, by URI. Designs without closed files are not analyzed. */
function closedFiles(workspace: Workspace, open: readonly OpenDesign[]): ReadonlyMap<string, ClosedFile> {
  const isClosed = ({ file }: Document): boolean => workspace.get(file) === undefined;
  const analyses = open.flatMap((one) => (workspace.files(one).some(isClosed) ? workspace.analyses(one) : []));
  const parts = new Map<string, ClosedFile>();
  for (const analysis of new Set(analyses)) {
    for (const document of analysis.design.documents.filter(isClosed)) {
      const known = parts.get(document.file)?.analyses ?? [];
      parts.set(document.file, { document, analyses: [...known, analysis] });
    }
  }
  return parts;
}

type RelatedReports = Record<string, FullDocumentDiagnosticReport>;

function full(items: Diagnostic[]): FullDocumentDiagnosticReport {
  return { kind: 'full', items };
}

/** Answers clients that pull diagnostics. If they support related documents, they also get those of closed files. */
export function answerDiagnostics(
  connection: Connection,
  workspace: Workspace,
  boundary: ErrorBoundary<{ readonly textDocument: { readonly uri: string } }>,
  client: () => ClientCapabilities,
  support: () => DiagnosticSupport,
): void {
  /** URIs of the closed files whose diagnostics have been reported. */
  const given = new Set<string>();

  const related = (own: readonly Analysis[]): RelatedReports => {
    const closed = closedFiles(workspace, workspace.all());
    const reports: RelatedReports = {};
    for (const uri of given) {
      if (!closed.has(uri)) reports[uri] = full([]);
    }
    for (const uri of Object.keys(reports)) given.delete(uri);
    for (const [uri, { document, analyses }] of closed) {
      if (!analyses.some((analysis) => own.includes(analysis))) continue;
      reports[uri] = full(diagnosticsOfAll(analyses, document, support()));
      given.add(uri);
    }
    return reports;
  };

  const report = (open: OpenDesign, previousResultId: string | undefined): DocumentDiagnosticReport => {
    const analyses = workspace.analyses(open);
    const resultId = analyses.map(({ id }) => id).join(' ');
    if (previousResultId === resultId) return { kind: 'unchanged', resultId };
    const items = diagnosticsOfAll(analyses, open.document, support());
    const takesRelated = client().textDocument?.diagnostic?.relatedDocumentSupport === true;
    const relatedDocuments = takesRelated ? related(analyses) : {};
    return {
      ...full(items),
      resultId,
      ...(Object.keys(relatedDocuments).length > 0 && { relatedDocuments }),
    };
  };

  connection.languages.diagnostics.on(
    boundary.orElse<DocumentDiagnosticParams, DocumentDiagnosticReport>(
      'Diagnostics',
      full([]),
      async ({ textDocument, previousResultId }) => {
        await workspace.ready(textDocument.uri);
        await workspace.checked(textDocument.uri);
        const open = workspace.get(textDocument.uri);
        return open ? report(open, previousResultId) : full([]);
      },
    ),
  );
}

/** The files whose diagnostics are pushed: all, or only the closed ones, which the client does not pull. */
type PushedFiles = 'all files' | 'closed parts';

/** A file whose diagnostics are pushed, and the analyses that they come from. */
interface FileToPush {
  readonly document: Document;
  /** undefined for a file that is not open. */
  readonly version: number | undefined;
  readonly analyses: readonly Analysis[];
}

interface PushedFile extends FileToPush {
  readonly isEmpty: boolean;
}

function isSame(one: FileToPush, other: FileToPush): boolean {
  return (
    one.version === other.version &&
    one.analyses.length === other.analyses.length &&
    one.analyses.every(({ id }, index) => id === other.analyses[index]?.id)
  );
}

/** Returns the files whose diagnostics are pushed, by URI. */
function filesToPush(workspace: Workspace, pushed: PushedFiles): ReadonlyMap<string, FileToPush> {
  const open = workspace.all();
  const closed = [...closedFiles(workspace, open)].map(([uri, part]): [string, FileToPush] => [
    uri,
    { ...part, version: undefined },
  ]);
  if (pushed === 'closed parts') return new Map(closed);
  const own = open.map((one): [string, FileToPush] => [
    one.uri,
    { document: one.document, version: one.version, analyses: workspace.analyses(one) },
  ]);
  return new Map([...own, ...closed]);
}

/**
 * Pushes diagnostics after each change. Changes that arrive together cause one push; unchanged diagnostics are not sent
 * again.
 */
export function pushDiagnostics(
  { connection, workspace, after }: ServerContext,
  pushed: PushedFiles,
  support: () => DiagnosticSupport,
): void {
  const sent = new Map<string, PushedFile>();
  let isWaiting = false;

  const send = (uri: string, file: FileToPush): void => {
    const known = sent.get(uri);
    if (known && isSame(known, file)) return;
    const { document, version, analyses } = file;
    const diagnostics = diagnosticsOfAll(analyses, document, support());
    const isEmpty = diagnostics.length === 0;
    sent.set(uri, { ...file, isEmpty });
    if (isEmpty && version === undefined && known?.isEmpty !== false) return;
    void connection.sendDiagnostics({ uri, ...(version !== undefined && { version }), diagnostics });
  };
  const push = async (): Promise<void> => {
    isWaiting = false;
    await workspace.allReady();
    await workspace.allChecked();
    const files = filesToPush(workspace, pushed);
    for (const [uri, file] of files) send(uri, file);
    for (const [uri, { version, isEmpty }] of [...sent]) {
      if (files.has(uri)) continue;
      sent.delete(uri);
      if (!isEmpty || version !== undefined) void connection.sendDiagnostics({ uri, diagnostics: [] });
    }
  };

  workspace.onDidChange(() => {
    if (isWaiting) return;
    isWaiting = true;
    after(0, () => {
      push().catch((error: unknown) => {
        const open = workspace.all().map(({ uri, version }) => `${uri}, version ${version}`);
        connection.console.error(`Diagnostics for ${open.join('; ')}: ${stackTraceOf(error)}`);
      });
    });
  });
}

/** Changes within this time lead to one notification. In ms; too short for a person to notice. */
const debounce_ms = 100;

/** Calls `notify` once, shortly after a series of changes, with the other open files that they may affect. */
function afterChanges(
  { connection, workspace, after }: ServerContext,
  notify: (uris: string[]) => Promise<unknown>,
): void {
  const touched = new Set<string>();
  const begin = (): void => {
    const uris = [...touched];
    touched.clear();
    notify(uris).catch((error: unknown) => {
      connection.console.error(`Reporting changes in ${uris.join(', ')}: ${stackTraceOf(error)}`);
    });
  };
  workspace.onDidChange(({ others }) => {
    if (others.length === 0) return;
    if (touched.size === 0) after(debounce_ms, begin);
    for (const uri of others) touched.add(uri);
  });
}

/** Notifies the extension of files whose diagrams may have changed because another file of their design was edited. */
export function notifyChangedFiles(context: ServerContext): void {
  afterChanges(context, (uris) => context.connection.sendNotification(designChangedNotification, { uris }));
}

/** Asks the client to refresh diagnostics and inlay hints when another file of a design was edited. */
export function refreshAffectedFiles(context: ServerContext, client: ClientCapabilities): void {
  const { diagnostics, inlayHint } = client.workspace ?? {};
  if (diagnostics?.refreshSupport === true) {
    afterChanges(context, () => context.connection.languages.diagnostics.refresh());
  }
  if (inlayHint?.refreshSupport === true) {
    afterChanges(context, () => context.connection.languages.inlayHint.refresh());
  }
}
