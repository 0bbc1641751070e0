import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { planningPanelType } from '../../src/protocol/pages';
import { twoNodes } from '../server/two-nodes-2008';
import { closeAll, showFile } from './support/designs';
import { tabsOf } from './support/tabs';
import { activeSession, endSimulations, simulate } from './support/simulation';
import { until } from './support/until';

describe('verifying moves', () => {
  afterEach(async () => {
    await endSimulations();
    await closeAll();
  });

  it('shows one table for a design, beside the text, which keeps the focus', async () => {
    const { document } = await showFile('moves.hacluster', twoNodes);
    await vscode.commands.executeCommand('hacluster.verifyMoves', document.uri);
    const [tab] = await until('the table', () =>
      tabsOf(planningPanelType).length > 0 ? tabsOf(planningPanelType) : undefined,
    );
    assert.equal(tab?.label, 'Planning: moves');
    assert.equal(vscode.window.activeTextEditor?.document.uri.toString(), document.uri.toString());
    await vscode.commands.executeCommand('hacluster.verifyMoves', document.uri);
    assert.equal(tabsOf(planningPanelType).length, 1);
  });

  it('is offered for a design that no editor shows', async () => {
    const { document } = await showFile('moves.hacluster', twoNodes);
    await vscode.commands.executeCommand('workbench.action.closeActiveEditor');
    await vscode.commands.executeCommand('hacluster.verifyMoves', document.uri);
    await until('the table', () => tabsOf(planningPanelType).length === 1);
  });
});

describe('a branch', () => {
  afterEach(async () => {
    await endSimulations();
    await closeAll();
  });

  it('ends together with the original run when their design is closed', async () => {
    const design = (await showFile('branch.hacluster', twoNodes)).document.uri;
    const run = await simulate(design, { faults: ['0s fail node HostA'], name: 'Fail HostA' });
    let branch: vscode.DebugSession | undefined;
    const started = vscode.debug.onDidStartDebugSession((one) => {
      if (one.configuration['branchOf'] === run.session.id) branch = one;
    });
    await vscode.commands.executeCommand('hacluster.branchHere', design, run.session.id, []);
    const other = await until('the branch', () => branch);
    started.dispose();
    await until('the branch to stand', () =>
      other.customRequest('evaluate', { expression: 'HostB.state' }).then(
        () => true,
        () => false,
      ),
    );
    await vscode.commands.executeCommand('workbench.action.closeAllEditors');
    await until('the end of both', () => activeSession() === undefined);
  });
});
