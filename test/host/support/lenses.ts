/** Reads the results of scenarios from the code lenses. */

import * as vscode from 'vscode';
import { until } from './until';

/** Returns the titles of all code lenses in a design. */
async function titlesOf(uri: vscode.Uri): Promise<readonly string[]> {
  const lenses = await vscode.commands.executeCommand<vscode.CodeLens[]>('vscode.executeCodeLensProvider', uri, 100);
  return lenses.flatMap(({ command }) => command?.title ?? []);
}

/** Returns the results shown above the scenarios of a design, in order. */
export async function verdictsOf(uri: vscode.Uri): Promise<readonly string[]> {
  return (await titlesOf(uri)).filter((title) => title.startsWith('$('));
}

/** Waits until this number of scenarios have a result. */
export async function verdicts(uri: vscode.Uri, count: number): Promise<readonly string[]> {
  let last: readonly string[] = [];
  await until(
    `${String(count)} verdicts`,
    async () => {
      last = await verdictsOf(uri);
      return last.length >= count;
    },
    () => last,
  );
  return last;
}
