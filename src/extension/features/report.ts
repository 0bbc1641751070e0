/** *Save Report…* and *Save Runbook…*: write documents about a design that can be read without this extension. */

import * as vscode from 'vscode';
import { designReportRequest, reportProgressNotification, type DesignReportResult } from '../../protocol/result';
import { runbookRequest } from '../../protocol/runbook';
import { withWindowsLineEnds } from '../../util/text';
import { commands, registerCommand } from '../shared/commands';
import { UserError } from '../shared/errors';
import { showMarkdown } from '../shared/manual';
import { askForReportFile, askForRunbookFile, reportOptions, saveReportFile } from '../shared/save';
import type { Feature, Services } from '../shared/services';
import { writeWhole } from '../shared/write';

async function textOf(
  title: string,
  request: (progress: vscode.Progress<{ message: string }>) => Promise<DesignReportResult>,
): Promise<string> {
  const result = await vscode.window.withProgress({ location: vscode.ProgressLocation.Notification, title }, request);
  if ('refused' in result) throw new UserError(result.refused);
  return result.text;
}

async function saveReport({ server, version }: Services, uri: vscode.Uri, given: unknown): Promise<void> {
  const target = given instanceof vscode.Uri ? given : await askForReportFile(uri, 'report');
  if (!target) return;
  const params = { uri: uri.toString(), ...reportOptions(target, version) };
  const text = await textOf('Calculating the report', async (progress) => {
    const listener = server.on(reportProgressNotification, ({ uri: design, part }) => {
      if (design === params.uri) progress.report({ message: part });
    });
    try {
      return await server.request(designReportRequest, params);
    } finally {
      listener.dispose();
    }
  });
  await saveReportFile(target, text);
}

async function saveRunbook({ server, version }: Services, uri: vscode.Uri, given: unknown): Promise<void> {
  const target = given instanceof vscode.Uri ? given : await askForRunbookFile(uri);
  if (!target) return;
  const params = { uri: uri.toString(), origin: reportOptions(target, version).origin };
  const text = await textOf('Simulating failures for the runbook…', () => server.request(runbookRequest, params));
  await writeWhole(vscode.workspace.fs, target, new TextEncoder().encode(withWindowsLineEnds(text)));
  await showMarkdown(target);
}

export const registerReports: Feature = (services) => {
  const { log, designs } = services;
  return vscode.Disposable.from(
    registerCommand(log, commands.saveReport, 'save the report', (given, target) =>
      saveReport(services, designs.pick(given), target),
    ),
    registerCommand(log, commands.saveRunbook, 'save the runbook', (given, target) =>
      saveRunbook(services, designs.pick(given), target),
    ),
  );
};
