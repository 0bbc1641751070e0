import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { twoNodes } from '../server/two-nodes-2008';
import { closeAll, showFile, withChange } from './support/designs';
import { codeOf, finding } from './support/findings';
import { until } from './support/until';

const code = 'vm/storage-dependency-missing';
const withoutDisk = withChange(
  twoNodes,
  'depends_on    = "VM2 Configuration" and LUN2',
  'depends_on    = "VM2 Configuration"',
);

/** Changes a user setting. `undefined` restores its default. */
async function set(section: string, name: string, value: unknown): Promise<void> {
  await vscode.workspace.getConfiguration(section).update(name, value, vscode.ConfigurationTarget.Global);
}

describe('the settings for findings', () => {
  afterEach(async () => {
    await set('files', 'autoSave', undefined);
    await set('editor', 'codeActionsOnSave', undefined);
    await set('hacluster', 'rules', undefined);
    await closeAll();
  });

  it('fix all findings on save if that is turned on', async () => {
    // A workbench in a browser saves automatically after one second. That would skip the fixes on save.
    await set('files', 'autoSave', 'off');
    await set('editor', 'codeActionsOnSave', { 'source.fixAll.hacluster': 'explicit' });
    const { document } = await showFile('on-save.hacluster', twoNodes);
    const edit = new vscode.WorkspaceEdit();
    edit.replace(document.uri, new vscode.Range(0, 0, document.lineCount, 0), `${withoutDisk}\n# the end\n`);
    await vscode.workspace.applyEdit(edit);
    await finding(document.uri, code);
    await vscode.commands.executeCommand('workbench.action.files.save');
    await until(
      'the design to be saved',
      () => !document.isDirty,
      () => document.getText(),
    );
    assert.equal(document.getText(), `${twoNodes}\n# the end\n`);
  });

  it('change the severities of findings as soon as they are changed', async () => {
    const { document } = await showFile('taste.hacluster', withoutDisk);
    assert.equal((await finding(document.uri, code)).severity, vscode.DiagnosticSeverity.Error);
    const severity = (): vscode.DiagnosticSeverity | undefined =>
      vscode.languages.getDiagnostics(document.uri).find((one) => codeOf(one) === code)?.severity;
    const becomes = (what: string, wanted: vscode.DiagnosticSeverity | undefined): Promise<unknown> =>
      until(`the finding to be ${what}`, () => severity() === wanted, severity);
    await set('hacluster', 'rules', { [code]: 'warning' });
    await becomes('a warning', vscode.DiagnosticSeverity.Warning);
    await set('hacluster', 'rules', { [code]: 'off' });
    await becomes('gone', undefined);
    await set('hacluster', 'rules', undefined);
    await becomes('an error', vscode.DiagnosticSeverity.Error);
  });
});

describe('the code of a finding', () => {
  afterEach(closeAll);

  it('links to the command that opens its page', async () => {
    const { document } = await showFile('page.hacluster', withoutDisk);
    const found = await finding(document.uri, code);
    assert.ok(typeof found.code === 'object', 'The code has no link.');
    const { scheme, path, query } = found.code.target;
    assert.deepEqual([scheme, path, JSON.parse(query)], ['command', 'hacluster.openManual', [`rules/${code}.md`]]);
  });
});
