import * as vscode from 'vscode';
import { methods } from '../../../protocol/server';
import { UserError } from '../../infrastructure/boundary';
import { editorOf } from '../../infrastructure/designs';
import { askForReportFile, reportOptions, saveReportFile } from '../../infrastructure/reports';
import type { Services } from '../../infrastructure/services';

/** URI scheme of the read-only documents that show a suggested change. */
const scheme = 'hacluster-change';

/** Opens documents from the result page of a panel. */
export interface ResultDocuments {
  /** Shows the design with a suggested change next to the current text. Nothing is changed. */
  showSaving(uri: vscode.Uri, run: string, saving: number, title: string): Promise<void>;
  /** Saves the result as a report. */
  report(uri: vscode.Uri, run: string): Promise<void>;
  dispose(): void;
}

const over = 'This simulation is over. Run it again to see its result.';

/** Creates the provider of these documents. */
export function createResultDocuments({ server, version }: Pick<Services, 'server' | 'version'>): ResultDocuments {
  const texts = new Map<string, string>();
  const provider = vscode.workspace.registerTextDocumentContentProvider(scheme, {
    provideTextDocumentContent: (address) => texts.get(address.toString()) ?? '',
  });
  const closed = vscode.workspace.onDidCloseTextDocument((document) => {
    texts.delete(document.uri.toString());
  });
  let number = 0;
  const compare = async (
    uri: vscode.Uri,
    title: string,
    files: readonly { readonly uri: string; readonly text: string }[],
  ): Promise<void> => {
    // Do not open them on top of the panel.
    const viewColumn = editorOf(uri)?.viewColumn ?? vscode.ViewColumn.One;
    for (const file of files) {
      const before = vscode.Uri.parse(file.uri);
      number += 1;
      const after = before.with({ scheme, query: String(number) });
      texts.set(after.toString(), file.text);
      await vscode.commands.executeCommand('vscode.diff', before, after, title, { preview: true, viewColumn });
    }
  };
  return {
    showSaving: async (uri, run, saving, title) => {
      const files = await server.request(methods.savingChange, { uri: uri.toString(), run, saving });
      if (!files) throw new UserError(over);
      await compare(uri, title, files);
    },
    report: async (uri, run) => {
      const target = await askForReportFile(uri, 'result');
      if (!target) return;
      const params = { uri: uri.toString(), run, ...reportOptions(target, version) };
      const text = await server.request(methods.resultReport, params);
      if (text === null) throw new UserError(over);
      await saveReportFile(target, text);
    },
    dispose: () => {
      provider.dispose();
      closed.dispose();
    },
  };
}
