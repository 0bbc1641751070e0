import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { twoNodes } from '../server/two-nodes-2008';
import { closeAll, showFile } from './support/designs';
import { until } from './support/until';

interface Manifest {
  readonly contributes: { readonly commands: readonly { readonly command: string; readonly title: string }[] };
}

function theExtension(): vscode.Extension<unknown> {
  const found = vscode.extensions.getExtension('ha-cluster-designer.ha-cluster-designer');
  if (!found) throw new Error('The extension is not installed.');
  return found;
}

describe('activation', () => {
  after(closeAll);

  it('happens in a folder with designs, so that their scenarios are found before one is opened', async () => {
    await until('the extension to be active', () => theExtension().isActive);
    const editor = await showFile('activation.hacluster', twoNodes);
    assert.equal(editor.document.languageId, 'hacluster');
  });

  it('registers every command that the manifest names', async () => {
    const { contributes } = theExtension().packageJSON as Manifest;
    const registered = new Set(await vscode.commands.getCommands(true));
    const wanted = contributes.commands.map(({ command }) => command);
    assert.ok(wanted.length > 0);
    assert.deepEqual(
      wanted.filter((command) => !registered.has(command)),
      [],
    );
  });

  it('opens a section of the manual, as the link of an assumption does', async () => {
    await vscode.commands.executeCommand('hacluster.openManual', 'assumptions.md#placement');
    const titles = () => vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs.map(({ label }) => label));
    await until('the page', () => titles().some((title) => title.includes('assumptions.md')));
  });

  it('shows the user what to do if no design is open', async () => {
    await closeAll();
    await vscode.commands.executeCommand('hacluster.showStorage');
    assert.deepEqual(
      vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs),
      [],
    );
  });
});
