import * as vscode from 'vscode';
import { noChoices } from '../../../protocol/interchange';
import type { ChosenFile, FromInterchangePage, ImportReview, InterchangeState } from '../../../protocol/interchange';
import { languageId, methods } from '../../../protocol/server';
import { guard } from '../../infrastructure/boundary';
import { commands } from '../../infrastructure/commands';
import type { Services } from '../../infrastructure/services';
import { chooseFiles, fileNamesOf, readAll } from './files';
import { openPage } from './page';
import type { PageOptions } from './page';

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
      const result = await server.request(methods.reviewImport, { uri: page.id, files, choices });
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
