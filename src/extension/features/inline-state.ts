/** Shows the state of each element at the end of its line during a simulation. The hover shows the causes. */

import * as vscode from 'vscode';
import { languageId } from '../../protocol/server';
import { lineStatesRequest, stepNotification, type LineState, type StateTone } from '../../protocol/simulation';
import { createDisposables, latestOnly } from '../shared/async';
import { commands } from '../shared/commands';
import { isDesign } from '../shared/designs';
import { guard } from '../shared/errors';
import type { Feature } from '../shared/services';

/**
 * Number of lines above and below the visible ones for which states are requested, so that scrolling a little shows no
 * gap.
 */
const margin = 20;

const colours: Readonly<Record<StateTone, vscode.ThemeColor>> = {
  well: new vscode.ThemeColor('editorCodeLens.foreground'),
  changing: new vscode.ThemeColor('editorWarning.foreground'),
  out: new vscode.ThemeColor('editorError.foreground'),
};

/** Whether the user has enabled states at the ends of lines. */
function isWanted(): boolean {
  return vscode.workspace.getConfiguration(languageId).get<unknown>('simulation.inlineState') !== false;
}

function endOfLine(document: vscode.TextDocument, line: number): vscode.Range {
  const { end } = document.lineAt(line).range;
  return new vscode.Range(end, end);
}

function optionsFor(document: vscode.TextDocument, { line, text, tone, changed }: LineState): vscode.DecorationOptions {
  return {
    range: endOfLine(document, line),
    renderOptions: {
      after: { contentText: text, color: colours[tone], fontWeight: changed ? 'bold' : 'normal' },
    },
  };
}

/**
 * Returns a link that explains the state of the element in a line, with all causes and the nodes that were considered.
 */
function whyLink(uri: vscode.Uri, line: number): string {
  const source = uri.toString();
  const given = encodeURIComponent(JSON.stringify([source, { source, line }]));
  return `[Explain state](command:${commands.why}?${given} "Show all causes and the nodes considered")`;
}

/**
 * Returns the hover text: the state, a link to the complete explanation, and the latest causes. Event texts are in a
 * code block, so Markdown in them has no effect.
 */
function hoverFor(uri: vscode.Uri, { line, text, because }: LineState): vscode.MarkdownString {
  const hover = new vscode.MarkdownString().appendText(`Now: ${text}`);
  if (because.length === 0) return hover.appendMarkdown('\n\nUnchanged in this run.');
  hover.isTrusted = { enabledCommands: [commands.why] };
  return hover
    .appendMarkdown(` · ${whyLink(uri, line)}`)
    .appendMarkdown('\n\nBecause:')
    .appendCodeblock(because.join('\n'), 'text');
}

/** Registers the decorations and the hover. States are requested after each step, for the visible lines. */
export const registerInlineState: Feature = ({ log, server }) => {
  const disposables = createDisposables();
  const decoration = disposables.add(
    vscode.window.createTextEditorDecorationType({
      after: { margin: '0 0 0 3em', fontStyle: 'italic' },
      rangeBehavior: vscode.DecorationRangeBehavior.ClosedOpen,
    }),
  );
  /** Ids of the sessions that are paused at a step. */
  const sessions = new Set<string>();

  const show = (editor: vscode.TextEditor, states: readonly LineState[]): void => {
    const { document } = editor;
    const present = states.filter(({ line }) => line < document.lineCount);
    editor.setDecorations(
      decoration,
      present.map((state) => optionsFor(document, state)),
    );
  };
  const update = async (editor: vscode.TextEditor): Promise<void> => {
    const { document, visibleRanges } = editor;
    if (sessions.size === 0 || !isWanted()) {
      show(editor, []);
      return;
    }
    const ranges = visibleRanges.map(({ start, end }) => ({ start: start.line - margin, end: end.line + margin }));
    const { version } = document;
    const states = await server.request(lineStatesRequest, { uri: document.uri.toString(), ranges });
    // The lines may have changed since the request. The edit has already started another one.
    if (document.version === version) show(editor, sessions.size > 0 ? (states ?? []) : []);
  };
  const refresh = latestOnly(async () => {
    const editors = vscode.window.visibleTextEditors.filter(({ document }) => isDesign(document));
    await Promise.all(editors.map(update)).catch((error: unknown) => {
      log.error('Could not show states in the editor:', error instanceof Error ? error : String(error));
    });
  });
  const refreshWhileRunning = (): void => {
    if (sessions.size > 0) refresh();
  };

  disposables.add(
    server.on(stepNotification, ({ session, currentStep }) => {
      if (currentStep) sessions.add(session);
      else sessions.delete(session);
      refresh();
    }),
  );
  disposables.add(
    server.onStopped(() => {
      sessions.clear();
      refresh();
    }),
  );
  disposables.add(vscode.window.onDidChangeVisibleTextEditors(refreshWhileRunning));
  disposables.add(vscode.window.onDidChangeTextEditorVisibleRanges(refreshWhileRunning));
  disposables.add(
    vscode.workspace.onDidChangeTextDocument(({ document }) => {
      if (isDesign(document)) refreshWhileRunning();
    }),
  );
  disposables.add(
    vscode.workspace.onDidChangeConfiguration((change) => {
      if (change.affectsConfiguration(`${languageId}.simulation.inlineState`)) refreshWhileRunning();
    }),
  );
  disposables.add(
    vscode.languages.registerHoverProvider(languageId, {
      // Requested again instead of using the displayed states, because the hover also works if states at the ends of
      // lines are turned off.
      provideHover: async (document, { line }) => {
        if (sessions.size === 0) return undefined;
        const params = { uri: document.uri.toString(), ranges: [{ start: line, end: line }] };
        const states = await guard(log, 'show the states in the editor', () =>
          server.request(lineStatesRequest, params),
        );
        const state = states?.find((one) => one.line === line);
        return state && new vscode.Hover(hoverFor(document.uri, state), document.lineAt(line).range);
      },
    }),
  );
  return disposables;
};
