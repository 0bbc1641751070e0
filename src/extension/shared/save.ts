import * as vscode from 'vscode';
import type { ReportOptions } from '../../protocol/result';
import { fileNameOf } from './files';
import { writeWhole } from './write';

/** Asks where to save a text that was made from a design, beside it at first, and saves it. Returns whether it was saved. */
export async function saveBeside(
  design: vscode.Uri,
  { label, ending }: { readonly label: string; readonly ending: string },
  text: string,
): Promise<boolean> {
  const name = fileNameOf(design).replace(/\.hacluster$/i, '');
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri;
  const beside = design.scheme === 'untitled' ? folder : vscode.Uri.joinPath(design, '..');
  const target = await vscode.window.showSaveDialog({
    ...(beside && { defaultUri: vscode.Uri.joinPath(beside, `${name}${ending}`) }),
    filters: { [label]: [ending.split('.').at(-1) ?? ''] },
  });
  if (target) await writeWhole(vscode.workspace.fs, target, new TextEncoder().encode(text));
  return target !== undefined;
}

const filters = { 'HTML page': ['html'], Markdown: ['md'] };

/** Asks where to save a report: at first beside the design or, if it was never saved, in the workspace. */
export async function askForReportFile(design: vscode.Uri, ending: string): Promise<vscode.Uri | undefined> {
  const name = `${fileNameOf(design).replace(/\.hacluster$/, '')}-${ending}.html`;
  const folder =
    design.scheme === 'untitled' ? vscode.workspace.workspaceFolders?.[0]?.uri : vscode.Uri.joinPath(design, '..');
  const beside = folder && { defaultUri: vscode.Uri.joinPath(folder, name) };
  return vscode.window.showSaveDialog({ title: 'Save Report', filters, ...beside });
}

/** Returns how a report for this file is written. */
export function reportOptions(target: vscode.Uri, version: string): ReportOptions {
  return {
    format: /\.(?:md|markdown)$/i.test(target.path) ? 'markdown' : 'html',
    origin: `Made with HA Cluster Designer ${version} on ${new Date().toISOString().slice(0, 10)}.`,
  };
}

async function offerToOpen(target: vscode.Uri): Promise<void> {
  const open = 'Open';
  const chosen = await vscode.window.showInformationMessage(`Saved ${fileNameOf(target)}.`, open);
  if (chosen === open) await vscode.env.openExternal(target);
}

/** Saves a report, and offers to open it. */
export async function saveReportFile(target: vscode.Uri, text: string): Promise<void> {
  await writeWhole(vscode.workspace.fs, target, new TextEncoder().encode(text));
  void offerToOpen(target);
}
