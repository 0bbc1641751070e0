import * as vscode from 'vscode';
import type { HighAvailabilityPlan } from '../../../protocol/high-availability';
import { methods } from '../../../protocol/server';
import { UserError } from '../../infrastructure/boundary';
import { commands, registerCommand } from '../../infrastructure/commands';
import { revealRange } from '../../infrastructure/designs';
import type { Feature } from '../../infrastructure/services';
import type { DesignServer } from '../../infrastructure/server';
import { applyFiles, openDocument } from '../../infrastructure/edits';
import { askForConfirmation } from './confirmation';
import { pickMachine } from './pick';

const showReport = 'Show Report';

/** Maximum number of phrases in the notification. The report contains all. */
const maxPhrases = 3;

async function openReport({ report }: HighAvailabilityPlan): Promise<void> {
  const document = await vscode.workspace.openTextDocument({ language: 'markdown', content: report });
  await vscode.window.showTextDocument(document, { viewColumn: vscode.ViewColumn.Beside });
}

function summarizePlan({ machine, summary }: HighAvailabilityPlan): string {
  const more = summary.length - maxPhrases;
  const shown = summary.slice(0, maxPhrases).join('. ');
  return `${machine} is now highly available. ${shown}.${more > 0 ? ` And ${String(more)} more.` : ''}`;
}

/**
 * Requests the plan for the current design. First opens the files that it changes, so that their versions can be
 * compared.
 */
async function planFor(uri: vscode.Uri, machine: string, server: DesignServer): Promise<HighAvailabilityPlan> {
  const ask = async (): Promise<HighAvailabilityPlan> => {
    const plan = await server.request(methods.highAvailabilityPlan, { uri: uri.toString(), machine });
    if (!plan) throw new UserError(`The design has no unclustered virtual machine ${machine}.`);
    return plan;
  };
  const plan = await ask();
  const closed = plan.files.filter((file) => !openDocument(file.uri));
  if (closed.length === 0) return plan;
  for (const file of closed) await vscode.workspace.openTextDocument(vscode.Uri.parse(file.uri));
  return ask();
}

async function makeHighlyAvailable(uri: vscode.Uri, machine: string, server: DesignServer): Promise<void> {
  for (let isChanged = false; ; isChanged = true) {
    const plan = await planFor(uri, machine, server);
    const answer = await askForConfirmation(plan, isChanged);
    if (answer?.kind === 'report') return openReport(plan);
    if (answer?.kind === 'go') {
      const { start, end } = answer.check.range;
      const range = new vscode.Range(start.line, start.character, end.line, end.character);
      return revealRange(vscode.Uri.parse(answer.check.uri), range);
    }
    if (!answer) return;
    if (await applyFiles(plan.files)) {
      const choice = await vscode.window.showInformationMessage(summarizePlan(plan), showReport);
      if (choice === showReport) await openReport(plan);
      return;
    }
  }
}

/**
 * Registers the wizard that adds a virtual machine and everything it needs to a group. The user selects a machine,
 * checks the changes and confirms.
 */
export const registerHighAvailability: Feature = ({ designs, log, server }) =>
  registerCommand(
    log,
    commands.makeHighlyAvailable,
    'make the virtual machine highly available',
    async (given, name) => {
      const uri = designs.pick(given);
      await vscode.workspace.openTextDocument(uri);
      const machine = typeof name === 'string' ? name : await pickMachine(uri, server);
      if (machine !== undefined) await makeHighlyAvailable(uri, machine, server);
    },
  );
