/** Saves scripts and reports that were made from a design. */

import * as vscode from 'vscode';
import type { ReportOptions } from '../../protocol/result';
import { revealLine } from './designs';
import { fileNameOfUri } from './files';
import { showMarkdown } from './manual';
import { columnOfPages } from './page-panel';
import { describeUnfinished, writeWhole } from './write';

/** Asks where to save a text that was made from a design, beside it at first, saves it and opens it. Returns the file; undefined if the user cancels. */
export async function saveBeside(
  design: vscode.Uri,
  { label, suffix }: { readonly label: string; readonly suffix: string },
  text: string,
): Promise<vscode.Uri | undefined> {
  const name = fileNameOfUri(design).replace(/\.hacluster$/i, '');
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri;
  const beside = design.scheme === 'untitled' ? folder : vscode.Uri.joinPath(design, '..');
  const target = await vscode.window.showSaveDialog({
    ...(beside && { defaultUri: vscode.Uri.joinPath(beside, `${name}${suffix}`) }),
    filters: { [label]: [suffix.split('.').at(-1) ?? ''] },
  });
  if (!target) return undefined;
  await writeWhole(vscode.workspace.fs, target, new TextEncoder().encode(text));
  await revealLine(target, 0);
  return target;
}

/** A file that was cut off can look complete. */
export async function warnOfUnfinishedWrite(uri: vscode.Uri): Promise<void> {
  const message = await describeUnfinished(vscode.workspace.fs, uri);
  if (message !== undefined) void vscode.window.showWarningMessage(message);
}

const reportPanelType = 'hacluster.report';

/** Asks where to save a document: at first beside the design or, if it was never saved, in the workspace. */
async function askForFile(
  design: vscode.Uri,
  ending: string,
  options: vscode.SaveDialogOptions,
): Promise<vscode.Uri | undefined> {
  const name = `${fileNameOfUri(design).replace(/\.hacluster$/, '')}-${ending}`;
  const folder =
    design.scheme === 'untitled' ? vscode.workspace.workspaceFolders?.[0]?.uri : vscode.Uri.joinPath(design, '..');
  const beside = folder && { defaultUri: vscode.Uri.joinPath(folder, name) };
  return vscode.window.showSaveDialog({ ...options, ...beside });
}

export function askForReportFile(
  design: vscode.Uri,
  suffix: string,
  title = 'Save Report',
): Promise<vscode.Uri | undefined> {
  const filters = { 'HTML page': ['html'], Markdown: ['md'] };
  return askForFile(design, `${suffix}.html`, { title, filters });
}

export function askForRunbookFile(design: vscode.Uri): Promise<vscode.Uri | undefined> {
  return askForFile(design, 'runbook.md', { title: 'Save Runbook', filters: { Markdown: ['md'] } });
}

export function isMarkdown({ path }: vscode.Uri): boolean {
  return /\.(?:md|markdown)$/i.test(path);
}

function today(): string {
  return new Date().toISOString().slice(0, 10);
}

/** Says what a document was made with, and when. */
export function originOf(version: string): string {
  return `Made with HA Cluster Designer ${version} on ${today()}.`;
}

/** Returns how a report for this file is written. */
export function reportOptions(target: vscode.Uri, version: string): ReportOptions & { readonly date: string } {
  return { date: today(), format: isMarkdown(target) ? 'markdown' : 'html', origin: originOf(version) };
}

/** Shows an HTML report in a tab. It cannot load files. Its content security policy allows only the script that steps through a run. */
function showHtmlReport(target: vscode.Uri, html: string): void {
  const options = { enableScripts: true, enableForms: false, enableFindWidget: true, localResourceRoots: [] };
  const { webview } = vscode.window.createWebviewPanel(
    reportPanelType,
    fileNameOfUri(target),
    columnOfPages(),
    options,
  );
  webview.html = html;
}

/**
 * Characters with which `openExternal` does not find a file: those outside ASCII on Windows (microsoft/vscode#88273),
 * and those that have a meaning in a URL.
 */
const notOpenable = /[^ -~]|[#?%]/;

/** A tab cannot print. Only a desktop can pass a local file to the browser, or show it in its folder. */
async function offerBrowser(target: vscode.Uri): Promise<void> {
  const { uiKind, remoteName } = vscode.env;
  if (uiKind !== vscode.UIKind.Desktop || remoteName !== undefined || target.scheme !== 'file') return;
  const canOpen = !notOpenable.test(target.authority + target.path);
  const action = canOpen ? 'Open in Browser' : 'Show in Folder';
  const chosen = await vscode.window.showInformationMessage(`Saved ${fileNameOfUri(target)}.`, action);
  if (chosen !== action) return;
  if (!canOpen || !(await vscode.env.openExternal(target)))
    await vscode.commands.executeCommand('revealFileInOS', target);
}

/** Saves a report, and shows it rendered. */
export async function saveReportFile(target: vscode.Uri, text: string): Promise<void> {
  await writeWhole(vscode.workspace.fs, target, new TextEncoder().encode(text));
  if (isMarkdown(target)) return showMarkdown(target);
  showHtmlReport(target, text);
  void offerBrowser(target);
}
