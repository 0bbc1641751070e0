import * as vscode from 'vscode';
import { tolerancePanelType } from '../../../protocol/tolerance';
import { commands, registerCommand } from '../../infrastructure/commands';
import { registerDesignPages } from '../../infrastructure/design-pages';
import { createDisposables } from '../../infrastructure/disposables';
import type { Feature } from '../../infrastructure/services';
import { parseChoice } from './messages';
import { createTolerancePanel } from './panel';

/** Other questions that the page answers, under the names that users search the palette for. */
const questions = [commands.findSinglePoints, commands.estimateAvailability];

/** *Verify Failure Tolerance…*: simulates each failure, and shows in a table beside the editor what it does to each virtual machine. */
export const registerTolerance: Feature = (services) => {
  const disposables = createDisposables();
  const what = 'verify the failure tolerance';
  disposables.add(
    registerDesignPages(services, {
      command: commands.verifyTolerance,
      what,
      type: tolerancePanelType,
      title: 'Failure Tolerance',
      create: (panel, uri, owner, kept) => createTolerancePanel(services, panel, uri, owner, parseChoice(kept)),
    }),
  );
  const open = async (given: unknown): Promise<void> => {
    await vscode.commands.executeCommand(commands.verifyTolerance, given);
  };
  for (const command of questions) disposables.add(registerCommand(services.log, command, what, open));
  return disposables;
};
