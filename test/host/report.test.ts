import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { twoNodes } from '../server/two-nodes-2008';
import { closeAll, showFile } from './support/designs';

async function saved(design: vscode.Uri, name: string, command = 'hacluster.saveReport'): Promise<string> {
  const target = vscode.Uri.joinPath(design, '..', name);
  await vscode.commands.executeCommand(command, design, target);
  return new TextDecoder().decode(await vscode.workspace.fs.readFile(target));
}

describe('the report of a design', () => {
  afterEach(closeAll);

  it('is saved as a page with a diagram, or as Markdown', async () => {
    const { document } = await showFile('reported.hacluster', twoNodes);
    const page = await saved(document.uri, 'report.html');
    assert.match(page, /^<!doctype html>[^]*<h1[^>]*>\S+ [^<]*the loss of[^]*<svg/);
    assert.match(await saved(document.uri, 'report.md'), /^# \S+: failover cluster report\n/);
  });

  it('has a runbook that is saved alone', async () => {
    const { document } = await showFile('reported.hacluster', twoNodes);
    assert.match(
      await saved(document.uri, 'runbook.md', 'hacluster.saveRunbook'),
      /^# \S+: runbook for .*\r\n[^]*Repair /,
    );
  });
});
