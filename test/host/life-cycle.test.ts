import * as assert from 'node:assert/strict';
import type { DebugProtocol } from '@vscode/debugprotocol';
import * as vscode from 'vscode';
import { twoNodes, lineOf } from '../server/two-nodes-2008';
import { closeAll, showFile } from './support/designs';
import { diagramTabs } from './support/tabs';
import { activeSession, endSimulations, simulate } from './support/simulation';
import { until } from './support/until';

const failHostA = { faults: ['0s fail node HostA'] };

async function panelOpen(): Promise<void> {
  await until('the panel', () => diagramTabs().length > 0);
}

describe('the life cycle of simulations', () => {
  let design: vscode.Uri;

  beforeEach(async () => {
    design = (await showFile('life.hacluster', twoNodes)).document.uri;
  });
  afterEach(async () => {
    await endSimulations();
    await closeAll();
  });

  it('a stopped simulation is removed, and the next one begins at the start', async () => {
    const run = await simulate(design, failHostA);
    const first = await run.snapshot();
    await run.move('next');
    await run.finish('stop');
    await until('no session', () => activeSession() === undefined);
    await assert.rejects(async () => run.session.customRequest('next', { threadId: 1 }));
    assert.deepEqual(await (await simulate(design, failHostA)).snapshot(), first);
  });

  it('a simulation continues when its panel is closed, and a new panel shows it', async () => {
    const run = await simulate(design, failHostA);
    await panelOpen();
    await vscode.window.tabGroups.close(diagramTabs());
    await until('no panel', () => diagramTabs().length === 0);
    const { event } = await run.move('next');
    await vscode.commands.executeCommand('hacluster.showStorage', design);
    await panelOpen();
    assert.equal((await run.place()).event, event);
    await run.after('a step of the panel', () => vscode.commands.executeCommand('hacluster.stepBack', design));
    await run.move('continue');
    assert.equal(await run.evaluate('VM2.owner'), 'HostB');
  });

  it('simulations of two designs keep their positions, and the end of one does not affect the other', async () => {
    const one = await simulate(design, failHostA);
    const other = (await showFile('life-2.hacluster', twoNodes)).document.uri;
    const two = await simulate(other, { faults: ['0s fail node HostB'] });
    await one.move('continue');
    assert.equal(await one.evaluate('HostA.state'), 'down');
    assert.equal(await two.evaluate('HostA.state'), 'up');
    await two.after('a step of the command', () => vscode.commands.executeCommand('hacluster.stepForward', other));
    assert.equal(await one.evaluate('VM2.owner'), 'HostB');
    await one.finish('stop');
    await two.move('continue');
    assert.equal(await two.evaluate('VM1.owner'), 'HostA');
  });

  it('a simulation keeps its design while the text is edited, and restarts with the new one', async () => {
    const run = await simulate(design, failHostA);
    const editor = await vscode.window.showTextDocument(design);
    const line = lineOf(twoNodes, 'owner            = HostA');
    await editor.edit((edit) => {
      edit.replace(editor.document.lineAt(line).range, '  owner            = HostB');
    });
    assert.equal(await run.evaluate('VM2.owner'), 'HostA');
    await run.after('the restart', () => run.session.customRequest('restart'));
    assert.equal(await run.evaluate('VM2.owner'), 'HostB');
  });

  it('no simulation starts for a design with errors, and no session is left behind', async () => {
    const broken = (await showFile('life-3.hacluster', twoNodes.replace('[HostB, HostA]', '[HostB, Nobody]'))).document
      .uri;
    const configuration = { type: 'hacluster', request: 'launch', name: 'Broken', program: broken.toString() };
    const refused: string[] = [];
    const tracker = vscode.debug.registerDebugAdapterTrackerFactory('hacluster', {
      createDebugAdapterTracker: () => ({
        onDidSendMessage: (message: DebugProtocol.Response) => {
          if (message.type === 'response' && !message.success) refused.push(message.message ?? '');
        },
      }),
    });
    void vscode.debug.startDebugging(undefined, { ...configuration, ...failHostA }, { suppressSaveBeforeStart: true });
    assert.match(await until('the refusal', () => refused[0]), /No node is named Nobody/);
    tracker.dispose();
    await until('no session', () => activeSession() === undefined);
    assert.equal(await (await simulate(design, failHostA)).evaluate('HostA.state'), 'down');
  });
});
