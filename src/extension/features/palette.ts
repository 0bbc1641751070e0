/** *Analyze…* and *Export…*: two entries of the command palette, which list the commands of the menus of the same names. */

import * as vscode from 'vscode';
import { languageId } from '../../protocol/server';
import { commands, registerCommand, type CommandId } from '../shared/commands';
import type { Feature } from '../shared/services';

interface CommandChoice extends vscode.QuickPickItem {
  readonly command: CommandId;
}

export const analysisChoices: readonly CommandChoice[] = [
  {
    command: commands.verifyTolerance,
    label: 'Verify Failure Tolerance',
    detail: 'What each failure stops, for how long, and whether your RTO and RPO are met',
  },
  { command: commands.planCapacity, label: 'Plan Capacity', detail: 'Which nodes and how much storage to buy' },
  {
    command: commands.planMaintenance,
    label: 'Plan Maintenance',
    detail: 'How to drain and update all nodes, and who will notice',
  },
  { command: commands.verifyMoves, label: 'Verify Moves', detail: 'Whether each role starts on its other nodes' },
  { command: commands.estimateAvailability, label: 'Estimate Availability', detail: 'The downtime in a year' },
];

export const exportChoices: readonly CommandChoice[] = [
  { command: commands.saveReport, label: 'Save Report…', detail: 'The design document, as HTML or Markdown' },
  { command: commands.exportPicture, label: 'Export Diagram…', detail: 'The view as SVG, PNG, Mermaid or DOT' },
  {
    command: commands.exportDesign,
    label: 'Export as PowerShell or JSON…',
    detail: 'A script that builds the cluster, or data for other programs',
  },
  { command: commands.saveRunbook, label: 'Save Runbook…', detail: 'The steps for an outage' },
  { command: commands.saveTrace, label: 'Save Trace…', detail: 'The running simulation, to step through it later' },
];

function isAvailable({ command }: CommandChoice): boolean {
  return command !== commands.saveTrace || vscode.debug.activeDebugSession?.type === languageId;
}

async function chooseCommand(
  choices: readonly CommandChoice[],
  placeHolder: string,
  design: vscode.Uri,
): Promise<void> {
  const chosen = await vscode.window.showQuickPick(choices.filter(isAvailable), { placeHolder, matchOnDetail: true });
  if (chosen) await vscode.commands.executeCommand(chosen.command, design);
}

export const registerPalette: Feature = ({ log, designs }) =>
  vscode.Disposable.from(
    registerCommand(log, commands.chooseAnalysis, 'analyze the design', (given) =>
      chooseCommand(analysisChoices, 'What do you want to know?', designs.pick(given)),
    ),
    registerCommand(log, commands.chooseExport, 'export the design', (given) =>
      chooseCommand(exportChoices, 'What do you want to save?', designs.pick(given)),
    ),
  );
