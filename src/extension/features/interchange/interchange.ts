import * as vscode from 'vscode';
import {
  compareRequest,
  reviewImportRequest,
  exportDesignRequest,
  interchangePanelTypes,
  noChoices,
  type ChosenFile,
  type DesignEdit,
  type FromInterchangePage,
  type ImportReview,
  type InterchangeState,
} from '../../../protocol/interchange';
import { languageId } from '../../../protocol/server';
import { createDisposables } from '../../shared/async';
import { commands, registerCommand } from '../../shared/commands';
import { isDesign, revealLine, sameUri } from '../../shared/designs';
import { guard, UserError } from '../../shared/errors';
import { columnOfPages } from '../../shared/page-panel';
import { saveBeside } from '../../shared/save';
import type { Feature, Services } from '../../shared/services';
import { chooseFiles, fileNamesOf, openPage, parseState, readAll, type PageOptions } from './page';

/** Formats of *Export Design…*. */
const formats = [
  { label: 'PowerShell', description: 'a script that builds the cluster', to: 'powershell', ending: '.ps1' },
  { label: 'JSON', description: 'the design as data, for other programs', to: 'json', ending: '.json' },
] as const;

async function exportDesign({ server }: Services, uri: vscode.Uri): Promise<void> {
  const format = await vscode.window.showQuickPick(formats, { placeHolder: 'Format' });
  if (!format) return;
  await vscode.workspace.openTextDocument(uri);
  const result = await server.request(exportDesignRequest, { uri: uri.toString(), to: format.to });
  if ('refused' in result) throw new UserError(result.refused);
  if (!(await saveBeside(uri, format, result.text))) return;
  if (result.missing.length > 0)
    void vscode.window.showInformationMessage(`The script does not do everything. ${result.missing.join(' ')}`);
}

/** Import, comparison and export of designs. */
export const registerInterchange: Feature = (services) => {
  const { designs, log } = services;
  const disposables = createDisposables();
  disposables.add(
    registerCommand(log, commands.importCluster, 'import the cluster', (given) => importCluster(services, given)),
  );
  disposables.add(
    registerCommand(log, commands.compareWith, 'compare the design', (given, files) =>
      compareWith(services, designs.pick(given), files),
    ),
  );
  disposables.add(
    registerCommand(log, commands.exportDesign, 'export the design', (given) =>
      exportDesign(services, designs.pick(given)),
    ),
  );
  // After the window is reloaded, the files are read again.
  disposables.add(
    vscode.window.registerWebviewPanelSerializer(interchangePanelTypes.import, {
      deserializeWebviewPanel: async (panel, kept: unknown) => {
        const state = parseState(kept);
        if (state) await showImport(services, panel, state);
        else panel.dispose();
      },
    }),
  );
  disposables.add(
    vscode.window.registerWebviewPanelSerializer(interchangePanelTypes.compare, {
      deserializeWebviewPanel: async (panel, kept: unknown) => {
        const state = parseState(kept);
        if (state?.design) await showComparison(services, panel, vscode.Uri.parse(state.design), state);
        else panel.dispose();
      },
    }),
  );
  return disposables;
};

const title = 'Compare with a Cluster or Design';

/** Changes a design as one step that can be undone. */
async function apply({ uri, range: { start, end }, newText }: DesignEdit): Promise<void> {
  const edit = new vscode.WorkspaceEdit();
  const range = new vscode.Range(start.line, start.character, end.line, end.character);
  edit.replace(vscode.Uri.parse(uri), range, newText);
  if (!(await vscode.workspace.applyEdit(edit))) throw new UserError('The design cannot be changed.');
}

/** The page that shows what differs between a design and a real cluster or another design. */
export async function showComparison(
  services: Services,
  place: PageOptions['place'],
  uri: vscode.Uri,
  start: InterchangeState,
): Promise<void> {
  const { server, log } = services;
  let state = start;
  let script = '';
  /** Those for the text as it is; none if it has changed. */
  let edits: readonly DesignEdit[] = [];
  let textChanges = 0;
  const compare = (changes: Partial<InterchangeState> = {}): Promise<void> => {
    state = { ...state, ...changes };
    const { files, choices } = state;
    return page.show(state, async () => {
      edits = [];
      await vscode.workspace.openTextDocument(uri);
      const chosen = await readAll(files);
      const before = textChanges;
      const params = { uri: uri.toString(), files: chosen, other: choices.cluster };
      const result = await server.request(compareRequest, params);
      if ('refused' in result) return { type: 'refused', message: result.refused };
      ({ script } = result);
      if (textChanges === before) ({ edits } = result);
      return { type: 'comparison', file: fileNamesOf(files), comparison: result.comparison };
    });
  };
  const change = async (index: number): Promise<void> => {
    const edit = edits[index];
    if (!edit) throw new UserError('The design has changed since the comparison. Compare again first.');
    await apply(edit);
    await compare();
  };
  const receive = (message: FromInterchangePage): void => {
    switch (message.type) {
      case 'again':
        void compare();
        return;
      case 'choose':
        void compare({ choices: message.choices });
        return;
      case 'files':
        void guard(log, 'open the files', async () => {
          const files = await chooseFiles(title, undefined, ['hacluster']);
          if (files) await compare({ files, choices: noChoices });
        });
        return;
      case 'place': {
        const { uri: file, line } = message;
        void guard(log, 'go to the declaration', () => revealLine(vscode.Uri.parse(file), line));
        return;
      }
      case 'copy':
        void guard(log, 'copy the command', async () => {
          await vscode.env.clipboard.writeText(message.text);
        });
        return;
      case 'edit':
        void guard(log, 'change the design', () => change(message.edit));
        return;
      case 'saveFixes':
        void guard(log, 'save the fixes', () => saveBeside(uri, { label: 'PowerShell', ending: '-fixes.ps1' }, script));
        return;
      case 'simulate':
        void guard(log, 'simulate the failure', () =>
          vscode.commands.executeCommand(commands.simulateFailover, uri, [message.action]),
        );
        return;
      case 'ready':
      case 'create':
    }
  };
  const changes = vscode.workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
    if (contentChanges.length === 0 || !isDesign(document)) return;
    textChanges += 1;
    edits = [];
    if (sameUri(document.uri, uri)) page.post({ type: 'outdated' });
  });
  const closed = (): void => {
    changes.dispose();
  };
  const page = openPage(services, { kind: 'compare', title: 'Compare', place, receive, closed });
  await compare();
}

/** *Compare with…* */
export async function compareWith(services: Services, uri: vscode.Uri, given: unknown): Promise<void> {
  const files = await chooseFiles(title, given, ['hacluster']);
  if (!files) return;
  const start: InterchangeState = { files, choices: noChoices, design: uri.toString() };
  await showComparison(services, columnOfPages(), uri, start);
}

const simulate = 'Simulate Failover…';
const importTitle = 'Import Cluster';

/** Opens the imported design without saving it, and says whether one host may fail. */
async function createDesign({ text, verdict }: ImportReview): Promise<void> {
  const document = await vscode.workspace.openTextDocument({ language: languageId, content: text });
  await vscode.window.showTextDocument(document);
  const message = `${verdict.title}. ${verdict.detail}`;
  const actions = verdict.state === 'pending' ? [] : [simulate];
  // Not awaited: the message can stay for a long time.
  void vscode.window.showInformationMessage(message, ...actions).then(async (chosen) => {
    if (chosen === simulate) await vscode.commands.executeCommand(commands.simulateFailover, document.uri);
  });
}

/** The page that shows what files contain before a design is made from them. */
export async function showImport(
  services: Services,
  place: PageOptions['place'],
  start: InterchangeState,
): Promise<void> {
  const { server, log } = services;
  let state = start;
  let files: readonly ChosenFile[] | undefined;
  let shown: ImportReview | undefined;
  const review = (changes: Partial<InterchangeState>): Promise<void> => {
    state = { ...state, ...changes };
    const { choices } = state;
    if (changes.files) files = undefined;
    shown = undefined;
    return page.show(state, async () => {
      files ??= await readAll(state.files);
      const result = await server.request(reviewImportRequest, { uri: page.id, files, choices });
      if ('refused' in result) return { type: 'refused', message: result.refused };
      shown = result;
      return { type: 'review', files: fileNamesOf(state.files), review: result, choices };
    });
  };
  const receive = (message: FromInterchangePage): void => {
    if (message.type === 'choose') void review({ choices: message.choices });
    if (message.type === 'files')
      void guard(log, 'open the files', async () => {
        const others = await chooseFiles(importTitle, undefined);
        if (others) await review({ files: others, choices: noChoices });
      });
    const design = shown;
    if (message.type === 'create' && design)
      void guard(log, 'create the design', async () => {
        page.close();
        await createDesign(design);
      });
  };
  const page = openPage(services, { kind: 'import', title: importTitle, place, receive });
  await review({});
}

/** *Import Cluster…* */
export async function importCluster(services: Services, given: unknown): Promise<void> {
  const files = await chooseFiles(importTitle, given);
  if (files) await showImport(services, vscode.ViewColumn.Active, { files, choices: noChoices, design: null });
}
