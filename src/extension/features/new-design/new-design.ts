import * as vscode from 'vscode';
import { languageId } from '../../../protocol/server';
import { createDisposables } from '../../shared/async';
import { commands, registerCommand } from '../../shared/commands';
import type { Feature } from '../../shared/services';
import {
  releases,
  storageFor,
  defaults,
  readHosts,
  readMachines,
  designText,
  type StorageKind,
  type Answers,
} from './template';

/** Registers the commands for a new design, for the log, and for restarting the language server. */
export const registerDesigns: Feature = ({ log, server }) => {
  const disposables = createDisposables();
  disposables.add(
    registerCommand(log, commands.newDesign, 'create a design', async () => {
      const answers = await askForDesign();
      if (!answers) return;
      const content = designText(answers);
      const document = await vscode.workspace.openTextDocument({ language: languageId, content });
      await vscode.window.showTextDocument(document);
      // This completes the step in the walkthrough, which then takes the focus, so it must come last.
      await vscode.commands.executeCommand('setContext', 'hacluster.hasNewDesign', true);
    }),
  );
  disposables.add(
    registerCommand(log, commands.showLog, 'show the log', () => {
      log.show();
    }),
  );
  disposables.add(registerCommand(log, commands.restartServer, 'restart the language server', () => server.restart()));
  return disposables;
};

const storageNames: Readonly<Record<StorageKind, Pick<vscode.QuickPickItem, 'label' | 'detail'>>> = {
  csv: { label: 'SAN with Cluster Shared Volumes', detail: 'Every host runs virtual machines from the same volumes.' },
  direct: { label: 'Storage Spaces Direct', detail: 'Pools the local disks of 2 to 16 hosts.' },
  disks: { label: 'SAN with a disk for each virtual machine', detail: 'Each disk moves with its virtual machine.' },
};

/**
 * Shows a question until the user answers or closes it. After an answer, it remains open until the next question
 * replaces it. Otherwise the focus would return to the page below, such as the walkthrough.
 */
async function ask<I extends vscode.InputBox | vscode.QuickPick<vscode.QuickPickItem>, T>(
  input: I,
  step: number,
  answerOf: (input: I) => T | undefined,
): Promise<T | undefined> {
  Object.assign(input, { title: `New Design (${step} of 4)`, ignoreFocusOut: true });
  const answer = await new Promise<T | undefined>((resolve) => {
    input.onDidAccept(() => {
      const given = answerOf(input);
      if (given !== undefined) resolve(given);
    });
    input.onDidHide(() => {
      resolve(undefined);
      input.dispose();
    });
    input.show();
  });
  if (answer !== undefined && step === 4) input.hide();
  return answer;
}

/** Asks the user to select an item. The first one is the default. */
async function pick<T extends vscode.QuickPickItem>(
  step: number,
  placeholder: string,
  items: readonly T[],
): Promise<T | undefined> {
  const list = vscode.window.createQuickPick<T>();
  Object.assign(list, { placeholder, items });
  return ask(list, step, ({ activeItems: [first] }) => first);
}

/** Asks the user for a text until it is valid. `read` returns an error message if it is not. */
async function enter<T extends object | number>(
  step: number,
  prompt: string,
  value: string,
  read: (text: string) => T | string,
): Promise<T | undefined> {
  const box = vscode.window.createInputBox();
  Object.assign(box, { prompt, value });
  const result = (): T | undefined => {
    const found = read(box.value);
    box.validationMessage = typeof found === 'string' ? found : undefined;
    return typeof found === 'string' ? undefined : found;
  };
  box.onDidChangeValue(result);
  return ask(box, step, result);
}

/** Asks the four questions for a new design, each with a default. undefined if the user cancels. */
export async function askForDesign(): Promise<Answers | undefined> {
  const picked = await pick(
    1,
    'Windows Server release of the hosts',
    releases.map((release) => ({ label: release.name, release })),
  );
  if (!picked) return undefined;
  const { release } = picked;
  const hosts = await enter(2, 'Number of hosts and the memory of each', defaults.hosts, (text) =>
    readHosts(text, release),
  );
  if (!hosts) return undefined;
  const kinds = storageFor(release, hosts.hosts).map((storage) => ({ ...storageNames[storage], storage }));
  const chosen = await pick(3, 'Storage of the virtual machines', kinds);
  if (!chosen) return undefined;
  const machines = await enter(4, 'Number of virtual machines', defaults.machines, (text) =>
    readMachines(text, release, hosts),
  );
  if (machines === undefined) return undefined;
  return { release: release.version, ...hosts, storage: chosen.storage, machines };
}
