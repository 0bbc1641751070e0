/** *Save Report…*: writes the report of a design as HTML or Markdown. */

import * as vscode from 'vscode';
import { designReportRequest } from '../../protocol/result';
import { commands, registerCommand } from '../shared/commands';
import { UserError } from '../shared/errors';
import { askForReportFile, reportOptions, saveReportFile } from '../shared/save';
import type { Feature, Services } from '../shared/services';

async function saveReport({ server, version }: Services, uri: vscode.Uri, given: unknown): Promise<void> {
  const target = given instanceof vscode.Uri ? given : await askForReportFile(uri, 'report');
  if (!target) return;
  const title = 'Simulating failures for the report…';
  const report = await vscode.window.withProgress({ location: vscode.ProgressLocation.Notification, title }, () =>
    server.request(designReportRequest, { uri: uri.toString(), ...reportOptions(target, version) }),
  );
  if ('refused' in report) throw new UserError(report.refused);
  await saveReportFile(target, report.text);
}

/** Registers the command that saves a report of the design, which can be read without this extension. */
export const registerReports: Feature = (services) =>
  registerCommand(services.log, commands.saveReport, 'save the report', (given, target) =>
    saveReport(services, services.designs.pick(given), target),
  );
