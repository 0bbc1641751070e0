import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { twoNodes } from '../server/two-nodes-2008';
import { closeAll, showFile } from './support/designs';
import { until } from './support/until';

/** Returns the completions at the marked position in a launch configuration. */
async function offeredIn(inside: string): Promise<readonly string[]> {
  const marked = `{
  "version": "0.2.0",
  "configurations": [
    { "type": "hacluster", "request": "launch", "name": "A", "program": "\${workspaceFolder}/launched.hacluster", ${inside} }
  ]
}`;
  const { document } = await showFile('.vscode/launch.json', marked.replace('|', ''));
  const position = document.positionAt(marked.indexOf('|'));
  const { items } = await vscode.commands.executeCommand<vscode.CompletionList>(
    'vscode.executeCompletionItemProvider',
    document.uri,
    position,
  );
  return items.map(({ label }) => (typeof label === 'string' ? label : label.label));
}

describe('launch configurations', () => {
  beforeEach(async () => {
    await showFile('launched.hacluster', twoNodes);
  });
  afterEach(async () => {
    await closeAll();
    const [folder] = vscode.workspace.workspaceFolders ?? [];
    if (folder) await vscode.workspace.fs.delete(vscode.Uri.joinPath(folder.uri, '.vscode'), { recursive: true });
  });

  it('complete the scenarios of the named design', async () => {
    const offered = await until('the scenarios', async () => {
      const all = await offeredIn('"scenario": "|"');
      return all.includes('HostA loses power') ? all : undefined;
    });
    assert.ok(!offered.some((one) => one.includes('fail node')));
  });

  it('complete the faults of that design', async () => {
    const offered = await until('what may fail', async () => {
      const all = await offeredIn('"faults": ["0s fail node HostA", "|"]');
      return all.includes('0s fail node HostB') ? all : undefined;
    });
    assert.ok(!offered.includes('HostA loses power'));
  });

  it('complete the granularity of steps', async () => {
    await until('the values', async () => {
      const all = await offeredIn('"stopAt": |');
      return ['phase', 'event', 'action', 'group', 'end'].every((value) => all.some((one) => one.includes(value)));
    });
  });
});
