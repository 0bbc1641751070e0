import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { twoNodes, lineOf } from '../server/two-nodes-2008';
import { closeAll, showFile } from './support/designs';
import { endSimulations, simulate } from './support/simulation';
import { until } from './support/until';

const failHostA = { faults: ['0s fail node HostA'] };

/** Returns the hover text about the state of the element in a line. */
async function stateAt(uri: vscode.Uri, line: number): Promise<string | undefined> {
  const { end } = (await vscode.workspace.openTextDocument(uri)).lineAt(line).range;
  const hovers = await vscode.commands.executeCommand<vscode.Hover[]>('vscode.executeHoverProvider', uri, end);
  const texts = hovers.flatMap(({ contents }) =>
    contents.flatMap((one) => (one instanceof vscode.MarkdownString ? [one.value] : [])),
  );
  return texts.find((text) => text.includes('Now:'));
}

describe('states at the ends of lines', () => {
  afterEach(async () => {
    await endSimulations();
    await closeAll();
  });

  it('appear with a simulation, follow its steps and the text, and disappear when it ends', async () => {
    const editor = await showFile('states.hacluster', twoNodes);
    const { uri } = editor.document;
    const line = lineOf(twoNodes, 'node "HostA"');
    assert.equal(await stateAt(uri, line), undefined);

    const run = await simulate(uri, { ...failHostA, stopOnEntry: true });
    await until('the state before', async () => (await stateAt(uri, line))?.includes('up'));
    await run.move('next');
    const down = await until('the state after', async () => {
      const text = await stateAt(uri, line);
      return text?.includes('down') === true && text;
    });
    assert.match(down, /HostA loses power/);
    assert.match(down, /\[Explain state\]\(command:hacluster\.why\?/);

    await editor.edit((edit) => {
      edit.insert(new vscode.Position(0, 0), '# a line above\n');
    });
    await until('the state a line further down', async () => (await stateAt(uri, line + 1))?.includes('down'));

    await run.finish('stop');
    await until('no state', async () => (await stateAt(uri, line + 1)) === undefined);
  });
});
