import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { twoNodes } from '../server/two-nodes-2008';
import { closeAll, showFile } from './support/designs';
import { activeSession, endSimulations, simulate } from './support/simulation';
import { until } from './support/until';

const scenario = 'HostA loses power';

function beside(uri: vscode.Uri, name: string): vscode.Uri {
  return vscode.Uri.joinPath(uri, '..', name);
}

/** Saves the run of a scenario in the folder of its design. */
async function savedTrace(design: vscode.Uri): Promise<vscode.Uri> {
  const run = await simulate(design, { scenario, stopOnEntry: true });
  const target = beside(design, 'saved.hatrace');
  await vscode.commands.executeCommand('hacluster.saveTrace', design, target);
  await run.finish('stop');
  return target;
}

async function session(): Promise<vscode.DebugSession> {
  return until('the session', activeSession);
}

async function eventOf(one: vscode.DebugSession): Promise<string> {
  const answer: unknown = await one.customRequest('stackTrace', { threadId: 1 });
  const { stackFrames } = answer as { readonly stackFrames: readonly { readonly name: string }[] };
  return stackFrames[0]?.name ?? '';
}

function customTabs(): readonly vscode.TabInputCustom[] {
  return vscode.window.tabGroups.all.flatMap(({ tabs }) =>
    tabs.flatMap(({ input }) => (input instanceof vscode.TabInputCustom ? [input] : [])),
  );
}

describe('saved traces', () => {
  afterEach(async () => {
    await endSimulations();
    await closeAll();
  });

  it('are written beside the design and opened again in a session', async () => {
    const { document } = await showFile('traced-1.hacluster', twoNodes);
    const target = await savedTrace(document.uri);
    const text = new TextDecoder().decode(await vscode.workspace.fs.readFile(target));
    assert.match(text, /"format": "hatrace"/);
    await vscode.commands.executeCommand('hacluster.openTrace', target);
    const opened = await session();
    assert.equal(opened.configuration['trace'], target.toString());
    await until('an event', async () => (await eventOf(opened)).includes('HostA'));
  });

  it('are opened by opening the file', async () => {
    const { document } = await showFile('traced-2.hacluster', twoNodes);
    const target = await savedTrace(document.uri);
    await vscode.commands.executeCommand('vscode.open', target);
    await until('the page', () => customTabs().some(({ viewType }) => viewType === 'hacluster.trace'));
    assert.equal((await session()).configuration['trace'], target.toString());
  });

  it('of an older design are shown as saved, and can be rerun with the current design', async () => {
    const editor = await showFile('traced-3.hacluster', twoNodes);
    const target = await savedTrace(editor.document.uri);
    await editor.edit((edit) => {
      edit.insert(new vscode.Position(0, 0), '# changed\n');
    });
    await vscode.commands.executeCommand('hacluster.openTrace', target);
    assert.equal((await session()).configuration['trace'], target.toString());
    await endSimulations();
    await vscode.commands.executeCommand('hacluster.runTraceAgain', target);
    const { configuration } = await session();
    assert.equal(configuration['trace'], undefined);
    assert.equal(configuration['scenario'], scenario);
  });

  it('that are damaged start nothing', async () => {
    const { document } = await showFile('traced-4.hacluster', twoNodes);
    const target = beside(document.uri, 'damaged.hatrace');
    await vscode.workspace.fs.writeFile(target, new TextEncoder().encode('{ "format": "hatrace", '));
    await vscode.commands.executeCommand('hacluster.openTrace', target);
    assert.equal(activeSession(), undefined);
  });
});
